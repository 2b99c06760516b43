import type * as english from "../en/under-the-hood.ts";
import { withThinSpaces } from "../formats.ts";
import { common, dates } from "./common.ts";

const statuses = {
  ONLINE: "en línea",
  OFFLINE: "desconectado",
  MISSING: "sin respuesta",
  UNKNOWN: "estaba en línea",
  NOT_SEEN: "nunca visto",
};

export const hood: typeof english.hood = {
  tabs: {
    nara: "Nara",
    events: "Eventos",
    table: "Tabla",
    map: "Mapa",
    connection: "Conexión",
    memory: "Memoria",
  },
  inspected: "Inspeccionar",
  uptime: "Tiempo en línea",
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
  soul: "Alma (clave privada)",
  show: "Mostrar",
  hide: "Ocultar",
  soulWarning: "Quien la tenga puede hacerse pasar por tu nara.",
  unknown: "sin datos",
  statuses,
  table: "Tabla de vecinos",
  noNeighbours: "Aún no hay vecinos.",
  columns: {
    name: "Nombre",
    status: "Estado",
    lastSeen: "Última vez",
    firstSeen: "Primera vez",
    restarts: "Reinicios",
    mood: "Actividad",
    barrio: "Barrio",
  },
};

export const map: typeof english.map = {
  notOffered: "Este sitio no tiene malla, así que no se puede medir la latencia.",
  measuring: "Midiendo la latencia…",
  help: "Cuanto más cerca, menor latencia.",
  arrows: "Las flechas marcan la ruta de tu última postal.",
  list: "Vecinos, de más cerca a más lejos",
  neighbour: "Vecino",
  roundTrip: "Latencia (RTT)",
};

const events = (count: number): string =>
  count === 1 ? "1 evento" : `${withThinSpaces(count)} eventos`;

export const eventList: typeof english.eventList = {
  search: "Buscar por nombre o palabra",
  kinds: "Tipos de evento",
  loading: "Cargando…",
  total: events,
  matching: (count, all) => `${withThinSpaces(count)} de ${events(all)}`,
  refresh: "Actualizar",
  nothingFound: "No hay resultados.",
  list: "Eventos, de más reciente a más antiguo",
  tooLong: "Hay demasiados eventos. Filtra por tipo o por nombre.",
};

export const event: typeof english.event = {
  title: "Qué pasó",
  notFound: "Tu nara no lo recuerda. Aparecerá aquí si algún vecino se lo cuenta.",
  visit: (name) => `Visitar a ${name}`,
  unsigned: "sin firmar",
  signedBy: (author) => `Firma de ${author} verificada.`,
  signedBySeveral: "Firmas de varios naras verificadas.",
  notSigned: "Solo es un rumor.",
  relayedBy: (names) => `Sin firmar, recibido a través de ${common.listNames(names)}.`,
  arrival: {
    forgotten: "Origen desconocido.",
    own: "Creado por tu nara.",
    plaza: "Difundido en la plaza.",
    direct: "Recibido por mensaje directo.",
    "ledger-response": "Recibido al consultar el registro de un vecino.",
    zine: (from) => `Recibido en un fanzine de ${from}.`,
    sync: (from) => `Sincronizado desde ${from}.`,
    import: "Importado de un archivo o de otro dispositivo.",
  },
  noEffects: "No afecta a las opiniones de tu nara.",
  source: "Evento sin procesar:",
};

export const opinions: typeof english.opinions = {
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
  beliefs: {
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
  statuses,
  notOnline: "sin conexión",
};

const naras = (count: number): string => (count === 1 ? "1 nara" : `${common.count(count)} naras`);

export const checkpoints: typeof english.checkpoints = {
  title: "Checkpoints",
  introduction:
    "Un checkpoint registra los reinicios y el tiempo en línea de un nara, con la firma de al menos otros cinco.",
  stats: ({ restarts, uptimeS, firstSeenAtMs }) =>
    [
      restarts === 1 ? "1 reinicio" : `${common.count(restarts)} reinicios`,
      uptimeS === 0 ? "tiempo en línea desconocido" : `${common.duration(uptimeS * 1000)} en línea`,
      firstSeenAtMs === 0
        ? "fecha de inicio desconocida"
        : `visto por primera vez el ${dates.date(firstSeenAtMs)}`,
    ].join(", "),
  request: "Solicitar un checkpoint",
  nextVoteIn: (minutes) => `Podrás solicitar otro en ${minutes} min.`,
  firstVoteWithin: (minutes) =>
    `Tu nara acaba de arrancar. Estará disponible en ${minutes} min como mucho.`,
  proposed: (stats) => `Tu nara propuso: ${stats}.`,
  firstRound: (votes, expected) => `Votos: ${votes} de ${expected}.`,
  secondRound: (votes, expected) =>
    `Segunda ronda, sobre la media de la primera. Votos: ${votes} de ${expected}.`,
  secondsLeft: (seconds) => `${seconds === 1 ? "queda" : "quedan"} ${seconds} s`,
  agreed: (count) => `${naras(count)} ${count === 1 ? "estuvo" : "estuvieron"} de acuerdo.`,
  agreedOtherwise: (count) => `${naras(count)} acordaron cifras distintas de las de tu nara.`,
  failed: (reason) => `No se creó el checkpoint: ${reason}.`,
  voteList: "Votos sobre tu nara",
  agrees: "está de acuerdo",
  doesNotCount: "no cuenta: le falta la fecha de inicio",
  disagrees: (stats) => `no está de acuerdo: ${stats}`,
  ownVoteFor: (ago, round, stats) => `${ago}, ronda ${round}: tu nara estuvo de acuerdo: ${stats}`,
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
};

export const flair: typeof english.flair = {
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
};

export const plaza: typeof english.plaza = {
  title: "Plaza",
  introduction: "El canal MQTT público. Cada mensaje llega a todos los naras conectados.",
  connecting: "Conectando…",
  connectedFor: (duration) => `Conectado desde hace ${duration}`,
  notConnected: (reason) => `Sin conexión: ${reason}.`,
  village: (number) => `Tu nara está en la aldea ${number} de este servidor.`,
  another: "Plaza personalizada",
  addressHint:
    "La URL de un bróker MQTT (wss://… o ws://…). Déjala en blanco para usar la predeterminada.",
  connect: "Conectar",
  warning:
    "Al cambiar, tu nara pierde sus recuerdos, pero no su alma. Los vecinos que guardan tu nota se quedan en la plaza anterior.",
};

export const mesh: typeof english.mesh = {
  title: "Malla",
  introduction:
    "Conexiones directas para fanzines, eventos y postales. Un relay recibe las peticiones dirigidas a tu nara.",
  address: "Dirección",
  peers: "Naras accesibles",
  zinesSent: "Fanzines enviados",
  zinesReceived: "Fanzines recibidos",
  missing: {
    calls: "Sin conexiones entrantes.",
    zines: "Sin intercambio de fanzines.",
    memories: "Sin recuperación de eventos.",
    messages: "Sin mensajes directos.",
    plaza: "Sin usar la plaza.",
  },
  transport: "Transporte",
  transports: {
    auto: "Automático",
    hybrid: "Plaza y malla",
    mqtt: "Solo plaza",
    gossip: "Solo malla",
  },
};

export const privacy: typeof english.privacy = {
  title: "Privacidad",
  readOnly: { label: "Modo de solo lectura", meaning: "Dice chau y se limita a escuchar" },
  stealth: {
    label: "Modo discreto",
    meaning: "Oculta su máquina, su ánimo, su memoria y sus coordenadas",
  },
  webApi: {
    label: "API web pública",
    meaning: "Cualquiera puede ver a quién conoce y qué recuerda",
  },
  notOpenYet: "La API web estará disponible cuando tu nara tenga dirección en la malla.",
  openAt: (url) => ["Disponible en ", url],
};

export const drops: typeof english.drops = {
  title: "Mensajes rechazados",
  introduction: "Mensajes que no superaron la validación.",
  none: "Ninguno todavía.",
  reason: "Motivo",
  count: "Cantidad",
  meanings: {
    retained: "retenido por el bróker",
    too_large: "mensaje demasiado grande",
    too_deep: "demasiados niveles de anidación",
    too_many_entries: "lista demasiado larga",
    too_long: "cadena demasiado larga",
    malformed: "mensaje mal formado",
    mistyped: "campo de tipo incorrecto",
    invalid: "incumple el protocolo",
    out_of_range: "número o fecha fuera de rango",
    bad_name: "nombre no válido",
    unknown_kind: "tipo de mensaje desconocido",
    unsupported_version: "versión no compatible",
    wrong_topic: "enviado a un topic incorrecto",
    unsigned: "falta la firma",
    invalid_signature: "firma no válida",
    repeated_voter: "votante duplicado",
    false_about_me: "dato falso sobre este nara",
    not_its_author: "el remitente usó el nombre de otro nara",
    key_conflict: "el nombre pertenece a otra clave",
    id_conflict: "el ID pertenece a otra clave u otro nombre",
    id_mismatch: "el ID no coincide con el contenido",
    future: "fecha en el futuro",
    broken_seal: "la jugada revelada no es la comprometida",
    unknown_sender: "clave del autor aún desconocida",
    unknown_subject: "trata de un nara aún desconocido",
    unknown_voter: "clave de un votante aún desconocida",
    too_few_voters: "votos insuficientes",
    untrusted_voters: "votantes no fiables",
    repeated_checkpoint: "ya hay un checkpoint de ese nara y esa fecha",
    stale: "demasiado antiguo",
    duplicate: "ya recibido",
    own_echo: "eco de un mensaje propio",
    not_for_me: "dirigido a otro nara",
    rate_limited: "límite de frecuencia superado",
    filtered: "filtrado por la personalidad",
    inbox_full: "cola de entrada llena",
    ledger_full: "registro lleno de eventos más prioritarios",
    outdated: "superado por eventos más recientes o mejor verificados",
    stash_full: "sin capacidad para más notas ajenas",
    redundant: "redundante",
    set_aside: "no se pudo procesar; se reintentará",
    no_handler: "ningún servicio lo procesa",
  },
};

export const memory: typeof english.memory = {
  title: "Registro de eventos",
  introduction:
    "Los eventos están en memoria hasta que cierras la página. Si el registro se llena, se descartan los menos importantes. Cada uno ocupa unos 600 bytes.",
  fullness: (held, capacity, unsigned) =>
    `${withThinSpaces(held)} de ${events(capacity)}, ${withThinSpaces(unsigned)} sin firmar`,
  size: "Tamaño",
  modes: {
    auto: "Automático",
    short: "Pequeño (12 MB)",
    medium: "Mediano (50 MB)",
    hog: "Grande (200 MB)",
    custom: "Personalizado",
  },
  number: "Número de eventos",
  kindColumn: "Tipo",
  storedColumn: "Guardados",
  evictedColumn: "Descartados",
  reasons: {
    capacity: "registro lleno",
    compaction: "compactados",
    removed: "nara eliminado",
  },
  file: {
    title: "Exportar e importar",
    introduction: "Un evento por línea. Al importar se omiten los que no son válidos.",
    export: "Exportar eventos",
    exported: (count, file) => `Se ha descargado ${file} (${events(count)}).`,
    import: "Importar eventos",
    importing: "Importando…",
    imported: (stored, known, rejected) =>
      `Importados: ${withThinSpaces(stored)}. Ya conocidos: ${withThinSpaces(known)}. Rechazados: ${withThinSpaces(rejected)}.`,
    firstBadLine: (line) => `Primera línea no válida: ${line}.`,
  },
};

const neighbours = (count: number): string => (count === 1 ? "1 vecino" : `${count} vecinos`);

export const recovery: typeof english.recovery = {
  progress: (count) => `Recuperando eventos: ${withThinSpaces(count)} por ahora…`,
  nothingMissed: "No faltaba ningún evento.",
  fetched: (count, sources) => `Tu nara recuperó ${events(count)} de ${neighbours(sources)}.`,
};
