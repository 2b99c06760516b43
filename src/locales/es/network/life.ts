import type * as english from "../../en/network/life.ts";
import { common, dates } from "../common.ts";

const events = (count: number): string =>
  count === 1 ? "1 evento" : `${common.count(count)} eventos`;

export const life: typeof english.life = {
  deselect: "Ver todos los naras",
  status: "Estado",
  noEvidence: "Tu nara no recuerda cuándo estuvo en línea este nara.",
  unsigned: "Evento sin firmar, de autor no verificado",
  reportedBy: (name) => ["según ", name],
  byDay: "Tiempo en línea por día",
  timeline: {
    span: "Periodo",
    spans: { hour: "Hora", day: "Día", week: "Semana", all: "Todo" },
    ago: (ms) => `hace ${common.duration(ms)}`,
    now: "ahora",
    states: {
      online: "en línea",
      presumed: "probablemente en línea",
      offline: "desconectado",
      summarised: "resumido en un checkpoint",
      unknown: "sin datos",
    },
    list: "Cronología, de más reciente a más antiguo",
    milestones: {
      firstSeen: "Visto por primera vez",
      restart: "Se reinició",
      arrival: "Visto en línea",
      departure: "Se desconectó",
      checkpoint: "Checkpoint",
    },
    basis: (count) => (count === 0 ? "sin eventos" : events(count)),
    signatures: (count) => (count === 1 ? "1 firma" : `${count} firmas`),
    noEvents:
      "Tu nara no guarda ningún evento sobre esto. Lo sabe por un resumen o por un largo silencio.",
    showAll: (count) => `Mostrar los ${count}`,
    showFewer: "Mostrar menos",
  },
  beliefs: {
    title: "Lo que cree tu nara",
    moment: "Momento",
    moments: {
      now: "ahora",
      hour: "hace una hora",
      sixHours: "hace 6 horas",
      day: "hace un día",
      week: "hace una semana",
    },
    summary: {
      own: (time, value) => `Resumen de tu nara hasta el ${time}: ${value}.`,
      bootstrapPeers: (time, value) => `Resumen de los residentes hasta el ${time}: ${value}.`,
      reports: (time, value) => `Informes de otros naras hasta el ${time}: ${value}.`,
    },
    since: (value) => `Con los eventos posteriores: ${value}.`,
    inSummary: "en el resumen",
    noReasons: "No hay eventos relacionados.",
    unlisted: (count) => `${events(count)} sin mostrar.`,
    names: {
      online: "Estado de conexión",
      "start-time": "Visto por primera vez",
      restarts: "Reinicios",
      "last-restart": "Último reinicio",
      uptime: "Tiempo en línea",
      clout: "Fama",
    },
    unknown: "sin datos",
    never: "nunca",
    online: "en línea",
    statuses: {
      ONLINE: "en línea",
      OFFLINE: "desconectado",
      MISSING: "sin respuesta",
      UNKNOWN: "estaba en línea",
      NOT_SEEN: "nunca visto",
    },
    notOnline: "sin conexión",
  },
  checkpoints: {
    title: "Checkpoints",
    introduction:
      "Un checkpoint registra los reinicios y el tiempo en línea de un nara, con la firma de al menos otros cinco.",
    stats: ({ restarts, uptimeS, firstSeenAtMs }) =>
      [
        restarts === 1 ? "1 reinicio" : `${common.count(restarts)} reinicios`,
        uptimeS === 0
          ? "tiempo en línea desconocido"
          : `${common.duration(uptimeS * 1000)} en línea`,
        firstSeenAtMs === 0
          ? "fecha de inicio desconocida"
          : `visto por primera vez el ${dates.date(firstSeenAtMs)}`,
      ].join(", "),
    ownVoteFor: (ago, round, stats) =>
      `${ago}, ronda ${round}: tu nara estuvo de acuerdo: ${stats}`,
    ownVoteAgainst: (ago, round, stats) =>
      `${ago}, ronda ${round}: tu nara no estuvo de acuerdo: ${stats}`,
    noCheckpoints: "Aún no hay checkpoints.",
    chainList: "Checkpoints, de más reciente a más antiguo",
    signedBy: (count) => `Firmas verificadas de naras de confianza: ${common.count(count)}`,
    isFirst: "Primer checkpoint",
    previousUnknown: "Checkpoint anterior desconocido",
    previous: (atMs) => `Checkpoint anterior: ${dates.dateAndTime(atMs)}`,
    signerList: "Firmantes",
    unknownSigner: "Nara desconocido",
    signerIsSubject: "el propio nara",
    signerVerified: "verificado",
  },
  facts: {
    character: "Personalidad",
    traits: {
      agreeableness: "Amabilidad",
      sociability: "Sociabilidad",
      chill: "Calma",
      chattiness: "Locuacidad",
    },
    keys: "Identidad",
    publicKey: "Clave pública",
    id: "ID",
    version: "Versión",
    keyConflicts: "Conflictos de clave",
    name: "Nombre en el protocolo",
    memoryMode: "Memoria",
    barrio: "Barrio",
    unknown: "sin datos",
  },
  flair: {
    title: "Insignias",
    marks: {
      "🧑‍🚀": "se llama como su máquina",
      "🍓": "vive en una Raspberry Pi",
      "❄️": "vive en NixOS",
      "🐳": "vive en un clúster de contenedores",
      "🪟": "vive en un navegador",
      "📱": "vive en un teléfono o una tableta",
      "🧓": "el mayor de por aquí",
      "👑": "cree que es el mayor de su barrio",
      "🐤": "el más joven de por aquí",
      "🐦": "cree que es el más joven de su barrio",
      "🔁": "el que más se ha reiniciado",
      "🤔": "aún no sabe qué edad tiene",
      "💬": "tiene ganas de hablar",
      "📈": "su máquina está ocupada",
      "🆒": "su máquina está ociosa",
      "👶": "despierto desde hace menos de seis horas",
      "📡": "se despertó hace menos de dos minutos",
      "🌙": "en modo «No molestar»",
      "👤": "su alma está vinculada a otro nombre",
    },
    gemstone: "su alma está vinculada a su nombre",
    liking: "sus cosas favoritas",
  },
};
