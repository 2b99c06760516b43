import type * as english from "../../nara/base/english.ts";

export const events: typeof english.events = {
  said: { "hey-there": "buenas", chau: "chau" },
  heyThere: (name) => ({ text: `${name} anuncia su llegada`, detail: "una silla más" }),
  chau: (name) => ({ text: `${name} dice chau`, detail: "hasta luego" }),
  checkpoint: (name, voters, restarts, hours) => ({
    text: `${voters} naras confirmaron el tiempo en línea de ${name}`,
    detail: `${restarts} ${restarts === 1n ? "reinicio" : "reinicios"}, ${hours || "menos de 1"} h despierto`,
  }),
  restart: (name, count) => ({
    text: `${name} volvió a despertarse`,
    detail: count > 1n ? `por ${count}.ª vez` : "siempre hay una primera vez",
  }),
  backfill: (name) => ({ text: `alguien recuerda a ${name}`, detail: "de otros tiempos" }),
  firstSeen: (name) => ({
    text: `${name} es nuevo por aquí`,
    detail: "una cara nueva",
  }),
  state: {
    ONLINE: (name) => ({
      text: `${name} está aquí`,
      detail: "la lámpara vuelve a estar encendida",
    }),
    OFFLINE: (name) => ({ text: `${name} no está`, detail: "las persianas están bajadas" }),
    MISSING: (name) => ({ text: `no se sabe nada de ${name}`, detail: "no dice ni pío" }),
  },
  stillHere: (name) => ({ text: `${name} sigue aquí`, detail: "una luz en la ventana" }),
  ping: (actor, target, ms, distance) => ({
    text: `${actor} le hizo ping a ${target}`,
    detail: `${ms} ms, ${distances[distance]}`,
  }),
  seen: (actor, target, via) => ({
    text: `${actor} se cruzó con ${target}`,
    detail: channels.get(via) ?? `vía ${via}`,
  }),
  social: {
    tease: (actor, target) => `${actor} le hace una broma a ${target}`,
    wave: (actor, target) => `${actor} saluda a ${target}`,
    stamp: (actor, target) => `${actor} responde a la postal de ${target}`,
    online: (_, target) => `${target} está aquí`,
    offline: (_, target) => `${target} se fue`,
    "journey-pass": (actor, target) => `${actor} llevó una postal para ${target}`,
    "journey-complete": (_, target) => `Una postal llegó a casa de ${target}`,
    "journey-timeout": (_, target) => `Se perdió una postal para ${target}`,
    "stash-stored": (actor, target) => `${actor} le guarda una nota a ${target}`,
    other: (actor, target) => `${actor} habla de ${target}`,
  },
  noticed: (actor) => `lo vio ${actor}`,
};

const distances = [
  "como para compartir abrigo",
  "a tiro de piedra",
  "en la aldea de al lado",
  "más allá de las colinas",
  "al otro lado del mar",
];

const channels: ReadonlyMap<string, string> = new Map([
  ["zine", "entre líneas, en un fanzine"],
  ["mesh", "en persona"],
  ["ping", "por su eco"],
  ["sync", "en los recuerdos de alguien"],
]);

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

const styleOf = (founder: string | undefined): string =>
  founder ? `el estilo de ${founder}` : "tu propio estilo";

export const timeline: typeof english.timeline = {
  plazaOpen: { text: "llegas a la plaza", detail: "" },
  noteRecovered: { text: "has recuperado tu nota", detail: "te la guardaba un vecino" },
  plazaLost: { text: "se ha perdido la conexión con la plaza", detail: "" },
  met: (name) => ({ text: `ves a ${name}`, detail: "" }),
  howdySent: (name) => ({ text: `le dices hola a ${name}`, detail: "" }),
  howdy: (name, friends) => ({
    text: `${name} dice hola`,
    detail: ["y saluda", "y menciona a un vecino"][friends] ?? `y menciona a ${friends} vecinos`,
  }),
  keyConflict: (name) => ({
    text: `alguien se hace pasar por ${name}`,
    detail: "su clave no coincide, así que tu nara lo ignora",
  }),
  trend: {
    join: (founder) => ({
      text: `copias ${styleOf(founder)}`,
      detail: "es lo que se lleva",
    }),
    start: () => ({ text: "estrenas un estilo propio", detail: "alguien tenía que empezar" }),
    leave: (founder) => ({
      text: `dejas ${styleOf(founder)}`,
      detail: "fue bonito mientras duró",
    }),
  },
};

export const rockPaperScissors: typeof english.rockPaperScissors = {
  played: (name, mine, theirs, outcome) => ({
    text: `tu nara jugó a piedra, papel o tijera con ${name}`,
    detail: `${handNames[mine]} contra ${theirs ? handNames[theirs] : "nada"}: ${ends[outcome]}`,
  }),
};

const handNames = { rock: "piedra", paper: "papel", scissors: "tijera" };
const ends = { won: "victoria", lost: "derrota", drawn: "empate", forfeited: "se rindió" };
