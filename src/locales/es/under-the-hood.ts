import type * as english from "../en/under-the-hood.ts";
import { withThinSpaces } from "../formats.ts";
import { common, dates } from "./common.ts";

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
  character: "Carácter",
  traits: {
    agreeableness: "Amabilidad",
    sociability: "Sociabilidad",
    chill: "Calma",
    chattiness: "Locuacidad",
  },
  keys: "Claves",
  publicKey: "Clave pública",
  id: "Id",
  version: "Versión",
  keyConflicts: "Usos rechazados de este nombre con otra clave",
  soul: "Alma (clave secreta)",
  show: "Mostrar",
  hide: "Ocultar",
  soulWarning: "Quien la tenga puede hacerse pasar por tu nara.",
  unknown: "no se sabe",
  table: "Tabla de vecinos",
  noNeighbours: "Tu nara aún no conoce a ningún vecino.",
  columns: {
    name: "Nombre",
    status: "Estado",
    lastSeen: "Última vez",
    firstSeen: "Primera vez",
    restarts: "Reinicios",
    mood: "Ánimo",
    barrio: "Barrio",
  },
};

export const map: typeof english.map = {
  measuring: "Tu nara aún está midiendo a qué distancia están sus vecinos.",
  help: "Cuanto más cerca está un vecino, antes le llega un mensaje.",
  arrows: "Las flechas muestran el camino de tu última postal.",
  list: "Vecinos, primero el más cercano",
  neighbour: "Vecino",
  roundTrip: "Ida y vuelta",
};

const events = (count: number): string =>
  count === 1 ? "1 evento" : `${withThinSpaces(count)} eventos`;

export const eventList: typeof english.eventList = {
  search: "Buscar un nombre o una palabra",
  kinds: "Tipos de eventos",
  loading: "Cargando…",
  total: events,
  matching: (count, all) => `${withThinSpaces(count)} de ${events(all)}`,
  refresh: "Actualizar",
  nothingFound: "No se encontraron eventos.",
  list: "Eventos, primero los más recientes",
  tooLong: "La lista es demasiado larga para mostrar el resto. Elige un tipo o un nombre.",
};

export const event: typeof english.event = {
  title: "Qué pasó",
  notFound: "Tu nara no recuerda esto. Si un vecino lo cuenta, lo verás aquí.",
  visit: (name) => `Visitar a ${name}`,
  unsigned: "sin firma",
  signedBy: (author) => `De verdad viene de ${author}: tu nara lo comprobó.`,
  signedBySeveral: "Varios naras están de acuerdo: tu nara lo comprobó.",
  notSigned: "Es solo un rumor.",
  toldBy: (names) => `Es solo un rumor, contado por ${common.listNames(names)}.`,
  arrival: {
    forgotten: "Tu nara olvidó cómo se enteró.",
    own: "Lo dijo tu propio nara.",
    plaza: "Se dijo en voz alta, para todos los naras.",
    direct: "A tu nara se lo dijeron en persona.",
    "ledger-response": "Un vecino lo contó cuando tu nara pidió noticias.",
    zine: (from) => `Venía en las noticias que trajo ${from}.`,
    sync: (from) => `${from} lo contó cuando tu nara pidió noticias.`,
    import: "Viene de un archivo o de otro dispositivo.",
  },
  noEffects: "Este evento no cambia ninguna de sus opiniones.",
  source: "El evento con su firma, tal como lo envían los naras:",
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
    own: (time, value) => `El resumen de tu nara hasta ${time} dice: ${value}.`,
    guides: (time, value) => `El resumen de los residentes hasta ${time} dice: ${value}.`,
    reports: (time, value) => `Los informes de otras naras hasta ${time} dicen: ${value}.`,
  },
  since: (value) => `Con lo que tu nara ha oído desde entonces: ${value}.`,
  inSummary: "en el resumen",
  noReasons: "Tu nara no recuerda ningún evento sobre esto.",
  unlisted: (count) => `No aparecen: ${events(count)}.`,
  beliefs: {
    online: "Estado de conexión",
    "start-time": "Visto por primera vez",
    restarts: "Reinicios",
    "last-restart": "Último reinicio",
    uptime: "Tiempo despierto",
    clout: "Fama",
  },
  unknown: "no se sabe",
  never: "nunca",
  online: "en línea",
  notOnline: "sin conexión",
};

const naras = (count: number): string => (count === 1 ? "1 nara" : `${common.count(count)} naras`);

export const checkpoints: typeof english.checkpoints = {
  title: "Actas",
  introduction:
    "En un acta, al menos cinco naras confirman cuántas veces se reinició otro y cuánto tiempo estuvo despierto.",
  figures: ({ restarts, uptimeS, firstSeenAtMs }) =>
    [
      restarts === 1 ? "1 reinicio" : `${common.count(restarts)} reinicios`,
      uptimeS === 0
        ? "tiempo despierto desconocido"
        : `despierto ${common.duration(uptimeS * 1000)} en total`,
      firstSeenAtMs === 0
        ? "primer día desconocido"
        : `visto por primera vez el ${dates.date(firstSeenAtMs)}`,
    ].join(", "),
  ask: "Pedir un acta",
  nextVoteIn: (minutes) => `Puedes pedir otra en ${minutes} min.`,
  firstVoteWithin: (minutes) =>
    `Tu nara acaba de empezar. Podrá pedirla en ${minutes} min como máximo, y a menudo mucho antes.`,
  proposed: (figures) => `Tu nara propuso: ${figures}.`,
  firstRound: (votes, expected) => `Votos: ${votes} de ${expected}.`,
  secondRound: (votes, expected) =>
    `Segunda ronda, sobre el promedio de la primera. Votos: ${votes} de ${expected}.`,
  secondsLeft: (seconds) => `${seconds === 1 ? "queda" : "quedan"} ${seconds} s`,
  agreed: (count) => `${naras(count)} ${count === 1 ? "estuvo" : "estuvieron"} de acuerdo.`,
  agreedOtherwise: (count) =>
    `${naras(count)} coincidieron entre sí, en cifras distintas de las de tu nara.`,
  failed: (why) => `No hay acta nueva: ${why}.`,
  voteList: "Votos sobre tu nara",
  agrees: "está de acuerdo",
  doesNotCount: "no conoce el primer día, así que su voto no cuenta",
  disagrees: (figures) => `no está de acuerdo: ${figures}`,
  ownVoteFor: (ago, round, figures) =>
    `${ago}, ronda ${round}: tu nara estuvo de acuerdo: ${figures}`,
  ownVoteAgainst: (ago, round, figures) =>
    `${ago}, ronda ${round}: tu nara no estuvo de acuerdo: ${figures}`,
  noCheckpoints: "Tu nara aún no conoce actas de este nara.",
  chainList: "Actas, la más reciente primero",
  signedBy: (count) => `Tu nara verificó las firmas de ${naras(count)} de su confianza`,
  isFirst: "Esta es la primera acta",
  previousUnknown: "No se conoce el acta anterior",
  previous: (atMs) => `El acta anterior es del ${dates.dateAndTime(atMs)}`,
  signerList: "Firmantes",
  unknownSigner: "Nara desconocido",
  signerIsSubject: "el propio nara",
  signerVerified: "verificado",
};

export const flair: typeof english.flair = {
  title: "Insignias",
  marks: {
    "🧑‍🚀": "tiene el nombre de su máquina",
    "🍓": "vive en una Raspberry Pi",
    "❄️": "vive en NixOS",
    "🐳": "vive en un clúster de contenedores",
    "🪟": "vive en un navegador",
    "📱": "vive en un teléfono o una tableta",
    "🧓": "el mayor de todos los presentes",
    "👑": "cree que es el mayor de su barrio",
    "🐤": "el más joven de todos los presentes",
    "🐦": "cree que es el más joven de su barrio",
    "🔁": "nadie de aquí se ha reiniciado más veces",
    "🤔": "aún no sabe qué edad tiene",
    "💬": "tiene ganas de hablar",
    "📈": "su máquina está ocupada",
    "🆒": "su máquina está desocupada",
    "👶": "despierto desde hace menos de seis horas",
    "📡": "se despertó hace menos de dos minutos",
    "🌙": "tiene horas de silencio",
    "👤": "su alma se creó para otro nombre",
  },
  gemstone: "su alma se creó para su nombre",
  liking: "lo que le gusta",
};

export const plaza: typeof english.plaza = {
  title: "Plaza",
  introduction:
    "Donde los naras hablan en público. Todos los que están en ella reciben cada mensaje.",
  connecting: "Conectando…",
  connectedFor: (duration) => `Conectado desde hace ${duration}`,
  notConnected: (reason) => `Sin conexión: ${reason}.`,
  village: (number) => `Tu nara vive en la aldea ${number} de este servidor.`,
  another: "Otra plaza",
  addressHint: "Un bróker MQTT en wss://… o ws://…, o nada para usar la plaza de esta página.",
  connect: "Conectar",
  warning:
    "Tu nara conserva su alma, pero olvida sus recuerdos. Su nota se queda con sus amigos de la plaza anterior.",
};

export const mesh: typeof english.mesh = {
  title: "Malla",
  introduction:
    "Donde los naras se llaman directamente, para intercambiar fanzines, recuerdos y postales. Un repetidor recibe las llamadas para tu nara.",
  address: "Dirección",
  peers: "Naras a su alcance",
  zinesSent: "Fanzines enviados",
  zinesReceived: "Fanzines recibidos",
  missing: {
    calls: "Otros naras no pueden llamarlo.",
    zines: "No intercambia noticias.",
    memories: "No recupera los eventos que se perdió.",
    messages: "No envía mensajes a naras concretos.",
    plaza: "No usa la plaza.",
  },
  transport: "Usar",
  transports: {
    auto: "Lo que funcione",
    hybrid: "Plaza y malla",
    mqtt: "Solo la plaza",
    gossip: "Solo la malla",
  },
};

export const privacy: typeof english.privacy = {
  title: "Lo que saben los demás",
  readOnly: { label: "Solo escuchar", meaning: "Dice chau, y luego nada más" },
  stealth: {
    label: "Privado",
    meaning: "No cuenta nada de su máquina, su ánimo, su memoria ni su lugar",
  },
  webApi: {
    label: "API web pública",
    meaning: "Cualquiera puede leer a quién conoce y qué recuerda",
  },
  notOpenYet: "La API web se abre cuando otros naras puedan llamar al tuyo.",
  openAt: (url) => ["Abierta en ", url],
};

export const drops: typeof english.drops = {
  title: "Mensajes rechazados",
  introduction: "Tu nara comprueba cada mensaje. Estos parecían dañados o falsificados.",
  none: "Ninguno todavía.",
  reason: "Motivo",
  count: "Cantidad",
  meanings: {
    retained: "el bróker lo tenía guardado, pero los naras nunca guardan mensajes en el bróker",
    too_large: "es más grande que cualquier mensaje de un nara",
    too_deep: "sus listas tienen más niveles que las de cualquier mensaje de un nara",
    too_many_entries: "contiene una lista más larga que las que envían los naras",
    too_long: "contiene un texto más largo que los que envían los naras",
    malformed: "no es un mensaje de nara que se pueda leer",
    mistyped: "un campo tiene un valor del tipo equivocado",
    invalid: "se puede leer, pero su contenido rompe las reglas del protocolo",
    out_of_range: "contiene un número o una hora imposible",
    bad_name: "contiene un nombre que no está permitido",
    unknown_kind: "este nara no conoce este tipo de mensaje",
    unsupported_version: "este nara no conoce esta versión del mensaje",
    wrong_topic: "se envió al tema equivocado",
    unsigned: "no está firmado",
    invalid_signature: "la firma no es de su autor",
    repeated_voter: "cuenta al mismo votante más de una vez",
    false_about_me: "contiene algo falso sobre este nara",
    not_its_author: "su remitente usó el nombre de otro nara",
    key_conflict: "este nombre pertenece a otra clave",
    id_conflict: "este id pertenece a otra clave o a otro nombre",
    id_mismatch: "su id no coincide con su contenido",
    future: "su hora está en el futuro",
    broken_seal: "el jugador mostró una mano distinta de la que había elegido",
    unknown_sender: "aún no se conoce la clave de su autor",
    unknown_subject: "trata de un nara que aún no se conoce",
    unknown_voter: "aún no se conoce la clave de uno de sus votantes",
    too_few_voters: "lo votaron muy pocos naras",
    untrusted_voters: "este nara no conoce lo bastante a los naras que lo votaron",
    repeated_checkpoint: "ya se conoce otra acta del mismo nara y de la misma hora",
    stale: "es demasiado antiguo",
    duplicate: "ya se había recibido",
    own_echo: "lo envió este mismo nara",
    not_for_me: "se envió a otro nara",
    rate_limited: "llegaron demasiados mensajes de este tipo en poco tiempo",
    filtered: "la personalidad de este nara ignora estos eventos",
    inbox_full: "llegaron más mensajes de los que este nara pudo leer",
    ledger_full: "la memoria está llena de eventos más importantes",
    outdated: "ya se conocen eventos del mismo tipo más nuevos o mejor probados",
    stash_full: "no hay lugar para más notas de otros naras",
    needless: "no contiene nada nuevo para este nara",
    no_handler: "ningún servicio de este nara se ocupa de él",
  },
};

export const memory: typeof english.memory = {
  title: "Eventos recordados",
  introduction:
    "Tu nara olvida todos los eventos cuando cierras la página, y los menos importantes cuando se llena su memoria. Un evento ocupa unos 600 bytes.",
  fullness: (held, capacity, unsigned) =>
    `${withThinSpaces(held)} de ${events(capacity)}, ${withThinSpaces(unsigned)} sin firmar`,
  size: "Tamaño",
  modes: {
    auto: "Automático",
    short: "Pequeña (12 MB)",
    medium: "Mediana (50 MB)",
    hog: "Grande (200 MB)",
    custom: "A medida",
  },
  number: "Cantidad de eventos",
  kindColumn: "Tipo",
  keptColumn: "Guardados",
  forgottenColumn: "Olvidados",
  reasons: {
    capacity: "no quedaba espacio",
    compaction: "el mismo nara ya había contado bastante",
    removed: "su nara fue olvidado",
  },
  file: {
    title: "Exportar e importar",
    introduction: "El archivo tiene un evento en cada línea. Solo se importan los eventos válidos.",
    export: "Exportar recuerdos",
    exported: (count, file) => `${file}, con ${events(count)}, está en tus descargas.`,
    import: "Importar recuerdos",
    importing: "Importando…",
    imported: (remembered, known, rejected) =>
      `Recordados: ${withThinSpaces(remembered)}, ya conocidos: ${withThinSpaces(known)}, rechazados: ${withThinSpaces(rejected)}.`,
    firstBadLine: (line) => `La línea ${line} es la primera que no es un evento.`,
  },
};

const neighbours = (count: number): string => (count === 1 ? "1 vecino" : `${count} vecinos`);

export const recovery: typeof english.recovery = {
  progress: (count) => `Recuperando recuerdos: ${withThinSpaces(count)} por ahora…`,
  nothingMissed: "Ningún vecino tenía eventos que le faltaran a tu nara.",
  fetched: (count, sources) => `Tu nara recuperó ${events(count)} de ${neighbours(sources)}.`,
};
