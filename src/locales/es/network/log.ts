import type * as english from "../../en/network/log.ts";
import { withThinSpaces } from "../../formats.ts";
import { listOf, phrase, plain } from "../../phrase.ts";
import { common } from "../common.ts";
import { drops } from "../views/connection.ts";
import { counted, events } from "./phrases.ts";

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

const traitNames = { chill: "calma", agreeableness: "amabilidad", sociability: "sociabilidad" };

export const log: typeof english.log = {
  dropMeanings: drops.meanings,
  title: "Eventos",
  principle: (name, count) =>
    phrase`${name} calcula lo que cree a partir de ${plain(count === 1 ? "1 evento" : `${withThinSpaces(count)} eventos`)}. Abre uno para ver su efecto.`,
  modes: {
    live: "en vivo",
    held: "en espera",
    paused: "en pausa",
    past: "repetición",
    offline: "sin conexión",
    busy: "servidor ocupado",
  },
  pause: "Pausar",
  resume: "Reanudar",
  newItems: (count) => (count === 1 ? "1 nuevo" : `${withThinSpaces(count)} nuevos`),
  search: "Buscar",
  searchLabel: "Buscar eventos",
  categories: "Categorías de eventos",
  list: "Eventos, de más reciente a más antiguo",
  loading: "Cargando…",
  empty: "Todavía no hay eventos.",
  nothingRemembered: "No se recuerda nada anterior a este momento.",
  sometime: "sin hora",
  nothingFound: "No hay resultados.",
  found: (count, hasMore) =>
    count === 1 ? "1 resultado" : `${withThinSpaces(count)} resultados${hasMore ? " o más" : ""}`,
  notFound: (name) =>
    phrase`${name} no recuerda este evento. Puede que aún no le haya llegado, o que lo haya ignorado u olvidado.`,
  dismiss: "Cerrar",

  reports: {
    goodbye: ({ actor }) => phrase`${actor} dice chau y se va`,
    online: ({ observer, actor }) => phrase`${observer} vio conectarse a ${actor}`,
    offline: ({ observer, actor }) => phrase`${observer} vio desconectarse a ${actor}`,
    missing: ({ observer, actor }) => phrase`${observer} perdió de vista a ${actor}`,
    restart: ({ observer, actor }) => phrase`${observer} vio reiniciarse a ${actor}`,
    "first-seen": ({ observer, actor }) => phrase`${observer} conoció a ${actor}`,
    backfill: ({ observer, actor }) => phrase`${observer} recuerda a ${actor}`,
    "postcard-return": ({ actor, target }) =>
      phrase`${actor} vio llegar una postal a casa de ${target}`,
    "postcard-lost": ({ actor, target }) =>
      phrase`${actor} perdió el rastro de una postal para ${target}`,
  },
  remarks: {
    arrival: "una silla más",
    goodbye: "hasta luego",
    heartbeat: "una luz en la ventana",
    online: "la lámpara vuelve a estar encendida",
    offline: "las persianas están bajadas",
    missing: "no dice ni pío",
    "first-seen": "una cara nueva",
    backfill: "de otros tiempos",
  },
  restart: (count) => (count > 1 ? `por ${count}.ª vez` : "siempre hay una primera vez"),
  checkpoint: (restarts, hours) =>
    `${counted(restarts, "reinicio")}, ${hours || "menos de 1"} h en línea`,
  ping: (ms, distance) => `${ms} ms, ${distances[distance]}`,
  seen: (via) => channels.get(via) ?? `vía ${via}`,
  travelling: (author) => phrase`Una postal para ${author} pasó de mano en mano`,
  together: {
    arrival: (count) => `${count} residentes saludan`,
    goodbye: (count) => `${count} residentes dicen chau`,
    online: (count) => `Se ve a ${count} residentes en línea`,
    offline: (count) => `Se informa de la ausencia de ${count} residentes`,
    checkpoint: (count) => `Los vecinos acordaron el tiempo en línea de ${count} naras`,
  },
  rememberedCount: (count) => events(count),
  unknownRoute: "desconocida, porque solo consta en la propia postal",
  hearsay: (sentence) => phrase`Rumor: ${sentence}`,
  overheard: (sentence) => phrase`Oído de pasada: ${sentence}`,
  claim: (sentence) => phrase`Supuestamente, ${sentence}`,
  message: (kind, sender) =>
    phrase`Mensaje${plain(kind === "unknown" ? "" : ` «${kind}»`)} de ${sender ?? plain("un remitente sin verificar")}`,
  sentMessage: (kind, recipient) =>
    phrase`Mensaje «${plain(kind)}» para ${recipient ?? plain("todos")}`,
  messages: "mensajes",
  noMessages: "Sin resultados. Los mensajes no se guardan: solo verás los que pasen desde ahora.",
  routine: "pings y latidos",
  ignored: (reason) => `ignorado: ${reason}`,
  rejected: (reason) => `rechazado: ${reason}`,
  remembered: "enviado, y lo recuerda",
  notRemembered: (trait, isOwn) => `${isOwn ? "enviado, pero " : ""}no lo recuerda: ${trait}`,
  unsignedHistory: {
    sentence: "Aquí los naras de Go comparten su historial sin firmas",
    note: "necesita la malla",
    effect: "ninguno: estos eventos solo se pueden verificar si llegan por la malla",
  },
  traits: {
    chill: "demasiada calma",
    agreeableness: "demasiado amable",
    sociability: "poco sociable",
  },

  paths: {
    own: () => "creado aquí",
    plaza: () => "plaza",
    direct: () => "directo",
    "ledger-response": () => "registro de un vecino",
    zine: (from) => phrase`fanzine de ${from}`,
    sync: (from) => phrase`sincronizado de ${from}`,
    import: () => "de recuerdos guardados",
  },
  laterPaths: {
    plaza: () => "en la plaza",
    direct: () => "en un mensaje directo",
    "ledger-response": () => "en el registro de un vecino",
    zine: (from) => phrase`en el fanzine de ${from}`,
    sync: (from) => phrase`al sincronizar con ${from}`,
    import: () => "en recuerdos guardados",
  },
  thenAgain: (first, later) => phrase`${plain(first)}, y de nuevo ${listOf("es", later)}`,
  unknownPath: "ya no se sabe",
  transports: { plaza: "plaza", mesh: "malla" },

  folded: "Un mensaje de alguien que no conoces",
  quote: (joke) => phrase`«${joke}»`,
  facts: { signature: "Firma", route: "Ruta", effect: "Efecto", fades: "Se atenúa", date: "Fecha" },
  signatures: {
    valid: (author) => phrase`válida, de ${author}`,
    voted: "válida, de varios naras",
    vouched: (vouchers) => phrase`ninguna; recibido a través de ${common.listNames(vouchers)}`,
    unchecked: "sin comprobar, porque el evento se ignoró antes",
    unproven: "sin verificar, así que cualquiera pudo escribirlo",
  },
  effects: {
    clout: (name, points, me) => phrase`${plain(points)} de fama para ${name}, en opinión de ${me}`,
    beliefs: {
      online: (name) => phrase`estado de ${name}`,
      "start-time": (name) => phrase`primer inicio de ${name}`,
      restarts: (name) => phrase`reinicios de ${name}`,
      "last-restart": (name) => phrase`último reinicio de ${name}`,
      uptime: (name) => phrase`tiempo en línea de ${name}`,
    },
    inSummary: "ya se tuvo en cuenta",
    online: "en línea",
    offline: "sin conexión",
    unknown: "sin datos",
    none: "no cambia la fama, el estado ni el tiempo en línea",
    scripted: "ninguno: las bromas de los residentes a las visitas siguen un guion, y no dan fama",
    forgotten: "este evento ya no está en la memoria",
    dropped: (reason) => `no se guardó: ${reason}`,
    filtered: (me, trait, value) =>
      phrase`ninguno: con ${value} sobre 100 de ${plain(traitNames[trait])}, ${me} no guarda eventos como este. Otros naras quizá sí`,
  },
  halfLife: (duration) => `a la mitad tras ${duration}`,
  select: (name) => phrase`Seleccionar a ${name}`,
  source: "Evento sin procesar",
};
