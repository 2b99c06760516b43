import type { quips as english } from "../en/quips.ts";

export const quips: typeof english = {
  "high-restarts": [
    "{} se apaga y se enciende como un faro",
    "{} se ha despertado más veces que el gallo del barrio",
    "¿otra siesta, {}? tu almohada ya te llama por tu nombre",
    "dicen que {} lleva un calendario de sus reinicios",
  ],
  "nice-number": [
    "ese número merece que le enciendan una vela",
    "{} contó hasta ahí sin perder un dedo",
    "que alguien haga un pastel, {} llegó a un número redondo",
    "hasta la luna miró dos veces ese número tuyo, {}",
  ],
  comeback: [
    "miren quién encontró el camino a casa: {}",
    "{} vuelve con polvo en las botas y sin explicaciones",
    "casi regalamos tu silla, {}",
    "a calentar el agua, que {} volvió de la niebla",
  ],
  "trend-abandon": [
    "{} dejó el desfile justo cuando mejor sonaban los tambores",
    "así que {} ya está por encima de esas cosas",
    "{} cambió de abrigo antes que la estación",
    "la moda te va a extrañar, {}, un minuto o dos",
  ],
  newcomer: [
    "¡bienvenido, {}! estás pisando mis flores",
    "{} es tan nuevo que aún lleva la etiqueta",
    "cuidado, {} acaba de salir del horno",
    "¿quién pidió un {}?",
  ],
  random: [
    "encontré tu tornillo. me lo quedo",
    "aún te sonrojas",
    "una piedrita, lanzada con cariño",
    "el caracol te ganó. iba dormido",
  ],
};
