import type * as english from "../en/quips.ts";

export const quips: typeof english.quips = {
  "high-restarts": [
    "{} se apaga y se enciende como un faro",
    "{} se ha despertado más veces que el gallo del barrio",
    "¿otra siesta, {}? tu almohada ya te llama por tu nombre",
    "dicen que {} lleva un calendario de sus reinicios",
  ],
  "nice-number": [
    "ese número se merece una vela",
    "{} llegó hasta ahí contando con los dedos",
    "que alguien haga un pastel, {} llegó a un número redondo",
    "hasta la luna miró dos veces ese número tuyo, {}",
  ],
  comeback: [
    "dichosos los ojos, {}",
    "{} vuelve con polvo en las botas y sin explicaciones",
    "por poco pierdes la silla, {}",
    "pon la cafetera, que {} ha vuelto de la niebla",
  ],
  "trend-abandon": [
    "{} dejó el desfile justo cuando mejor sonaban los tambores",
    "así que {} ya está por encima de esas cosas",
    "{} cambió de abrigo antes de temporada",
    "la moda te va a extrañar, {}, un minuto o dos",
  ],
  random: [
    "encontré el tornillo que te falta. me lo quedo",
    "aún te sonrojas",
    "una piedrita, lanzada con cariño",
    "el caracol te ganó. iba dormido",
  ],
};

export const said: typeof english.said = { "hey-there": "buenas", chau: "chau" };
