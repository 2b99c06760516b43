import type { kindNames as englishKindNames, eventTexts } from "../en/events.ts";

export const kindNames: typeof englishKindNames = {
  chau: "Despedidas",
  checkpoint: "Actas",
  "hey-there": "Llegadas",
  observation: "Quién está despierto",
  ping: "Distancias",
  seen: "Encuentros",
  social: "Bromas, saludos y correo",
};

export const events: typeof eventTexts = {
  said: { "hey-there": "buenas", chau: "chau" },
  heyThere: (name) => ({ text: `${name} anuncia su llegada`, detail: "una silla más" }),
  chau: (name) => ({ text: `${name} dice chau`, detail: "hasta luego" }),
  checkpoint: (name, voters, restarts, hours) => ({
    text: `${voters} naras acordaron cuánto ha estado despierto ${name}`,
    detail: `acta: ${restarts} ${restarts === 1n ? "reinicio" : "reinicios"}, ${hours || "menos de 1"} h despierto`,
  }),
  restart: (name, count) => ({
    text: `${name} despertó de nuevo`,
    detail: count > 1n ? `por ${count}.ª vez` : "siempre hay una primera vez",
  }),
  backfill: (name) => ({ text: `alguien recuerda a ${name}`, detail: "de antes" }),
  firstSeen: (name) => ({
    text: `${name} es nuevo por aquí`,
    detail: "nadie lo había visto antes",
  }),
  state: {
    ONLINE: (name) => ({
      text: `${name} está aquí`,
      detail: "la lámpara vuelve a estar encendida",
    }),
    OFFLINE: (name) => ({ text: `${name} no está`, detail: "las persianas están bajadas" }),
    MISSING: (name) => ({ text: `${name} ha desaparecido`, detail: "nadie ha oído ni un paso" }),
  },
  stillHere: (name) => ({ text: `${name} sigue aquí`, detail: "una luz en la ventana" }),
  ping: (actor, target, ms, distance) => ({
    text: `${actor} midió la distancia hasta ${target}`,
    detail: `${ms} ms, ${distances[distance]}`,
  }),
  seen: (actor, target, via) => ({
    text: `${actor} se cruzó con ${target}`,
    detail: channels.get(via) ?? `por medio de ${via}`,
  }),
  social: {
    tease: (actor, target) => `${actor} le hace una broma a ${target}`,
    wave: (actor, target) => `${actor} saluda a ${target}`,
    stamp: (actor, target) => `${actor} responde a la postal de ${target}`,
    online: (_, target) => `${target} está aquí`,
    offline: (_, target) => `${target} se fue`,
    "journey-pass": (actor, target) => `${actor} pasó una postal de ${target}`,
    "journey-complete": (_, target) => `volvió una postal de ${target}`,
    "journey-timeout": (_, target) => `no se volvió a ver una postal de ${target}`,
    "stash-stored": (actor, target) => `${actor} guarda una nota de ${target}`,
    other: (actor, target) => `${actor} habla de ${target}`,
  },
  noticed: (actor) => `lo notó ${actor}`,
};

const distances = [
  "tan cerca como para compartir abrigo",
  "a tiro de piedra",
  "en la aldea de al lado",
  "más allá de las colinas",
  "al otro lado del mar",
];

const channels: ReadonlyMap<string, string> = new Map([
  ["zine", "entre las líneas de un fanzine"],
  ["mesh", "por la malla"],
  ["ping", "por su eco"],
  ["sync", "en los recuerdos de alguien"],
]);
