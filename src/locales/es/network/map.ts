import type * as english from "../../en/network/map.ts";
import { common, dates } from "../common.ts";

const counted = (count: number, noun: string): string =>
  `${common.count(count)} ${noun}${count === 1 ? "" : "s"}`;

export const map: typeof english.map = {
  title: "Mapa",
  modes: { map: "Mapa", table: "Tabla" },
  plaza: { open: "plaza", connecting: "plaza · conectando", offline: "plaza · sin conexión" },
  mesh: (peers) => `malla · ${counted(peers, "nara")}`,
  noMesh: "sin malla",
  principle: {
    general: "No hay un historial central: los naras solo saben lo que se cuentan.",
    zines: ({ sent, received }) =>
      `Los naras intercambian lotes de eventos, los fanzines. El tuyo ha enviado ${common.count(sent)} y recibido ${common.count(received)}.`,
  },
  naras: "Naras en el mapa",
  you: "tú",
  milliseconds: (ms) => `${Number(ms.toFixed(ms < 10 ? 1 : 0))} ms`,
  notMeasured: "sin medir",
  statuses: {
    ONLINE: "en línea",
    OFFLINE: "desconectado",
    MISSING: "sin respuesta",
    UNKNOWN: "estaba en línea",
    NOT_SEEN: "nunca visto",
  },
  legend: {
    traffic: "onda: difusión en la plaza · cometa: mensaje por la malla",
    toScale: "anillos: latencia desde tu nara (≈ estimada)",
    notToScale: "separados para que quepan, no a escala",
    noDistances: "sin latencias medidas: las posiciones son arbitrarias",
    dashed: "a trazos: sin medir",
    alone: "Aún no hay vecinos.",
    omitted: (count) => `${common.count(count)} más en la tabla`,
  },
  messages: {
    "hey-there": "saludo",
    newspaper: "estado",
    social: "evento social",
    observation: "observación",
    zine: "fanzine",
    sync: "sincronización",
    ledger: "sincronización",
    postcard: "postal",
    journey: "postal de vuelta",
    stash: "copia",
    "checkpoint:propose": "propuesta",
    "checkpoint:vote": "voto",
    coordinates: "coordenadas",
    peer: "búsqueda",
    acquaintances: "conocidos",
    clout: "encuesta",
    unknown: "mensaje",
  },
  withEvents: (message, count) => `${message} · ${counted(count, "evento")}`,
  remarks: {
    tease: (name) => `bromea con ${name}`,
    wave: (name) => `saluda a ${name}`,
  },
  table: {
    title: "Tabla de vecinos",
    empty: "No hay vecinos que mostrar.",
    name: "Nombre",
    status: "Estado",
    roundTrip: "Latencia",
    lastMessage: "Último mensaje",
    lastSeen: "Última vez",
    firstSeen: "Primera vez",
    restarts: "Reinicios",
    buzz: "Actividad",
    barrio: "Barrio",
    unknown: "sin datos",
    sent: (message) => `enviado: ${message}`,
    received: (message) => `recibido: ${message}`,
  },
  invitation: "Prueba una acción y mira cómo viajan los mensajes.",
  starting: "Enviando…",
  details: "Detalles",
  unavailable: {
    offline: "Tu nara no tiene conexión.",
    alone: "Hacen falta vecinos, y no hay ninguno en línea.",
    noMesh: "Hacen falta conexiones directas (la malla), y tu nara no tiene ninguna.",
    noPlaza: "Se vota en la plaza, y tu nara no está conectado a ella.",
    noQuorum: (needed, online) =>
      `Para votar hacen falta ${needed} vecinos en línea (ahora hay ${online}).`,
    searching: "Tu nara aún está preguntando a sus vecinos por una copia anterior.",
    voting: (seconds) => `La votación termina en ${seconds} s como mucho.`,
    nextVoteIn: (minutes) => `Podrás proponer otro en ${minutes} min.`,
    firstVoteWithin: (minutes) => `El arranque termina en ${minutes} min como mucho.`,
  },
  postcard: {
    start: "Enviar postal",
    explanation: "Una postal viaja de nara en nara y vuelve a casa. Cada uno la firma.",
    message: "¡Hola desde el mapa!",
    underWay: "Tu postal está en camino. Verás su ruta cuando vuelva.",
    unconfirmed: "Ningún vecino ha confirmado aún tu postal.",
    lost: "Tu postal no ha vuelto y puede haberse perdido.",
    home: (carriers) => `Tu postal volvió, firmada por ${counted(carriers, "nara")}.`,
    carrier: "la llevó",
    stop: (number) => `parada ${number}`,
  },
  checkpoint: {
    start: "Proponer checkpoint",
    explanation:
      "Un checkpoint registra los reinicios y el tiempo en línea de un nara, con la firma de al menos otros cinco.",
    stats: ({ restarts, uptimeS, firstSeenAtMs }) =>
      [
        counted(restarts, "reinicio"),
        uptimeS === 0
          ? "tiempo en línea desconocido"
          : `${common.duration(uptimeS * 1000)} en línea`,
        firstSeenAtMs === 0
          ? "fecha de inicio desconocida"
          : `visto por primera vez el ${dates.date(firstSeenAtMs)}`,
      ].join(", "),
    proposed: (stats) => `Tu nara propuso: ${stats}.`,
    firstRound: (votes, expected) => `Votos: ${votes} de ${expected}.`,
    secondRound: (votes, expected) =>
      `Segunda ronda, sobre la media de la primera. Votos: ${votes} de ${expected}.`,
    agreed: (count) =>
      `Checkpoint creado: ${counted(count, "nara")} confirmaron el tiempo en línea de tu nara.`,
    agreedOtherwise: (count) =>
      `Checkpoint creado: ${counted(count, "nara")} acordaron sus propias cifras para tu nara.`,
    failed: (reason) => `No se creó el checkpoint: ${reason}.`,
    verdicts: { agrees: "a favor", disagrees: "discrepa", notCounted: "no cuenta" },
  },
  stash: {
    start: "Guardar copias",
    check: "Comprobar copias",
    explanation:
      "Tres vecinos, los confidentes, guardan una copia cifrada de tu nota privada. Está vacía hasta que escribas una.",
    held: (count, wanted) =>
      `${count} de ${wanted} confidentes ${count === 1 ? "guarda" : "guardan"} una copia cifrada de tu nota.`,
    unconfirmed: "Esperando a que un vecino confirme una copia…",
    confidant: "confidente",
  },
};
