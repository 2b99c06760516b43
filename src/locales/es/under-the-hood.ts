import type * as english from "../en/under-the-hood.ts";
import { withThinSpaces } from "../formats.ts";
import { common, dates } from "./common.ts";
import { kindNames } from "./nara.ts";

export const memoryBrowser: typeof english.memoryBrowser = {
  title: "Todos los recuerdos",
  loading: "Cargando…",
  total: (count) => (count === 1 ? "1 recuerdo" : `${withThinSpaces(count)} recuerdos`),
  matching: (count, all) =>
    `${count === 1 ? "Coincide" : "Coinciden"} ${withThinSpaces(count)} de ${withThinSpaces(all)} ${all === 1 ? "recuerdo" : "recuerdos"}`,
  showNewer: "Mostrar los nuevos",
  tryAgain: "Reintentar",
  search: "Buscar",
  searchHint: "Nombre o palabra",
  nothingFound: "No se encontraron recuerdos.",
  withOthers: (matching, count) =>
    `${matching}. ${count === 1 ? "1 resultado más" : `${count} resultados más`}.`,
  onlyOthers: (count) => (count === 1 ? "1 resultado" : `${count} resultados`),
  searchWords: { game: "partidas juegos", trend: "modas", postcard: "postales" },
  inDiary: "En el diario y en las postales",
  inMemory: "En la memoria de tu nara",
  postcardUnderWay: "tu postal está en camino",
  openPostcard: (message, hidden) => ["Abrir la postal", hidden(` «${message}»`)],
  list: "Recuerdos, primero los más recientes",
  tooLong: "La lista es demasiado larga para mostrar el resto. Elige un tipo o un nombre.",
  kinds: "Tipos de recuerdos",
  allKinds: "Todos los tipos",
};

export const event: typeof english.event = {
  title: "Qué pasó",
  notFound: "Tu nara no recuerda esto. Si un vecino lo cuenta, lo verás aquí.",
  visit: (name) => ["Visitar a ", name],
  originTitle: "Cómo lo sabe tu nara",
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
  effectsTitle: "Qué piensa ahora tu nara",
  thoughts: {
    isOnline: (name) => `${name} está en línea.`,
    isAway: (name) => `${name} no está.`,
    firstSeen: (name, ago) => `A ${name} lo vieron por primera vez ${ago}.`,
    wokeUp: (name, ago) => `${name} se despertó por última vez ${ago}.`,
    thinksMoreOf: (name) => `Tu nara respeta un poco más a ${name}.`,
    thinksLessOf: (name) => `Tu nara respeta un poco menos a ${name}.`,
  },
  details: "Detalles",
  id: "Id",
  source: "El evento con su firma, tal como lo envían los naras:",
};

export const opinions: typeof english.opinions = {
  beliefs: {
    online: "Estado de conexión",
    "start-time": "Visto por primera vez",
    restarts: "Reinicios",
    "last-restart": "Último reinicio",
    uptime: "Tiempo despierto",
    clout: "Cuánto le gusta a tu nara",
  },
  cloutOfEvent: "fama por este evento",
  status: {
    kept: "se lo cree",
    outlier: "demasiado distinto",
    superseded: "reemplazado",
    untrusted: "aún sin confianza",
  },
  statusMeaning: {
    kept: "La opinión de tu nara lo tiene en cuenta.",
    outlier: "Es muy distinto de lo que dicen los demás, así que se ignora.",
    superseded: "Lo reemplazó algo más reciente o mejor probado.",
    untrusted: "Tu nara conoce a este testigo desde hace muy poco.",
  },
  unknown: "no se sabe",
  never: "nunca",
  online: "en línea",
  notOnline: "sin conexión",
  manyWitnesses: "muchos testigos",
};

const naras = (count: number): string => (count === 1 ? "1 nara" : `${common.count(count)} naras`);

export const checkpoints: typeof english.checkpoints = {
  title: (name) => ["Actas de ", name],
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
  ballotTitle: "Votación sobre tu nara",
  noBallot:
    "No hubo ninguna votación desde que tu nara empezó. Debe haber seis vecinos en línea, y cinco deben estar de acuerdo.",
  ask: "Pedir un acta",
  nextVoteIn: (minutes) => `Puedes pedir otra en ${minutes} min.`,
  firstVoteWithin: (minutes) =>
    `Tu nara acaba de empezar. Podrá pedirla en ${minutes} min como máximo, y a menudo mucho antes.`,
  asked: "Pediste a tus vecinos que voten.",
  proposed: (figures) => `Tu nara propuso: ${figures}.`,
  firstRound: (votes, expected) => `Votos: ${votes} de ${expected}.`,
  secondRound: (votes, expected) =>
    `Segunda ronda, sobre el promedio de la primera. Votos: ${votes} de ${expected}.`,
  secondsLeft: (seconds) => `${seconds === 1 ? "queda" : "quedan"} ${seconds} s`,
  agreed: (count) => `${naras(count)} ${count === 1 ? "estuvo" : "estuvieron"} de acuerdo.`,
  agreedOtherwise: (count) =>
    `${naras(count)} coincidieron entre sí, en cifras distintas de las de tu nara.`,
  failed: (why) => `No hay acta nueva: ${why}.`,
  progress: "Votos",
  voteList: "Votos sobre tu nara",
  agrees: "está de acuerdo",
  doesNotCount: "no conoce el primer día, así que su voto no cuenta",
  disagrees: (figures) => `no está de acuerdo: ${figures}`,
  ownVotesTitle: "Votos de tu nara",
  ownVoteFor: (ago, round, figures) =>
    `${ago}, ronda ${round}: tu nara estuvo de acuerdo: ${figures}`,
  ownVoteAgainst: (ago, round, figures) =>
    `${ago}, ronda ${round}: tu nara no estuvo de acuerdo: ${figures}`,
  chainTitle: "Actas",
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
  you: "(tu nara)",
};

export const flair: typeof english.flair = {
  legend: "Significado de las insignias",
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

export const connection: typeof english.connection = {
  address: "Dirección",
  plaza: {
    title: "Plaza",
    introduction: (strong) => [
      "La ",
      strong("plaza"),
      " es donde los naras hablan en público. Todos los que están en ella reciben cada mensaje.",
    ],
    connectedFor: (duration) => `Conectado desde hace ${duration}`,
    notConnected: (reason) => `Sin conexión: ${reason}.`,
    ofThisPage: "La plaza de esta página",
    another: "Otra plaza",
    addressHint: "Un bróker MQTT con WebSocket. La dirección empieza por wss:// o ws://.",
    warning:
      "Tu nara conserva su alma, pero olvida sus recuerdos. Su nota se queda con sus amigos de la plaza anterior.",
    saved: "Guardado. Tu nara se conecta ahora a esta plaza.",
  },
  badUrl: {
    empty: "Escribe la dirección de la plaza.",
    unreadable: "Esto no es una dirección. Escribe una como wss://plaza.example:9001/mqtt.",
    plainMqtt:
      "Una página solo puede llegar a un bróker por WebSocket. Pide la dirección wss:// o ws:// a quien lo administra.",
    otherProtocol: "La dirección debe empezar por wss:// o ws://.",
  },
  mesh: {
    title: "Malla",
    introduction: (strong) => [
      "En la ",
      strong("malla"),
      ", los naras se llaman directamente, por ejemplo para intercambiar noticias, recuerdos y postales. Un repetidor recibe las llamadas para tu nara.",
    ],
    noAddress: "ninguna",
    canCall: "Puede llamar a",
    neighbours: (count) => (count === 1 ? "1 vecino" : `${withThinSpaces(count)} vecinos`),
    newsSent: "Noticias enviadas",
    newsReceived: "Noticias recibidas",
    lastNews: (ago) => `, la última ${ago}`,
    missingTitle: "En este momento:",
    missing: {
      calls: "Otros naras no pueden llamarlo.",
      zines: "No intercambia noticias.",
      memories: "No recupera los eventos que se perdió.",
      messages: "No envía mensajes a naras concretos.",
      plaza: "No usa la plaza.",
    },
    transportsTitle: "Conexiones",
    transports: {
      auto: "Automático: ambas, o solo la plaza mientras no puedan llamar a tu nara",
      hybrid: "Ambas: la plaza y las llamadas directas",
      mqtt: "Solo la plaza",
      gossip: "Solo llamadas directas",
    },
  },
  webApi: {
    title: "API web",
    label: "API web pública",
    meaning:
      "cualquiera puede leer a qué naras conoce el tuyo y qué recuerda, por ejemplo con un panel",
    notOpenYet: "Se abre cuando otros naras puedan llamar al tuyo.",
    openAt: (url) => ["Abierta en ", url],
  },
  rejected: {
    title: "Mensajes rechazados",
    introduction:
      "Tu nara comprueba cada mensaje y rechaza los que no son válidos o no sirven. Esta tabla cuenta los que parecen dañados o falsificados.",
    none: "Todavía no se ha rechazado ningún mensaje.",
    reason: "Motivo",
    messages: "Mensajes",
  },
};

export const drops: typeof english.drops = {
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
    too_many_introduced: "un vecino presentó a demasiados naras nuevos",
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
    not_as_observed: "este nara observó otra cosa",
    known_fact: "otro nara ya contó lo mismo",
    stash_full: "no hay lugar para más notas de otros naras",
    too_many_neighbours: "este nara ya conoce a todos los naras que puede recordar",
    needless: "no contiene nada nuevo para este nara",
    no_handler: "ningún servicio de este nara se ocupa de él",
  },
};

const events = (count: number): string =>
  count === 1 ? "1 evento" : `${withThinSpaces(count)} eventos`;

export const memory: typeof english.memory = {
  kind: (kind) => kindNames[kind],
  introduction:
    "Tu nara olvida todos los eventos cuando cierras la página, y los menos importantes cuando se llena su memoria. Puedes exportar los eventos a un archivo.",
  fullness: (held, capacity) => [held, ` de ${events(capacity)}`],
  notSigned: (count) => `${withThinSpaces(count)} de ellos sin firmar`,
  size: {
    title: "Tamaño",
    automatic: "Automático",
    automaticMode: {
      short: "aquí, pequeña",
      medium: "aquí, mediana",
      hog: "aquí, grande",
      custom: "aquí, a medida",
    },
    modes: {
      short: "Pequeña: 20 000 eventos, unos 12 MB",
      medium: "Mediana: 80 000 eventos, unos 50 MB",
      hog: "Grande: 320 000 eventos, unos 200 MB",
      custom: "Otra cantidad",
    },
    number: "Cantidad de eventos",
    numberHint: "Un evento ocupa unos 600 bytes.",
    badNumber: (least, most) =>
      `Escribe un número entero entre ${withThinSpaces(least)} y ${withThinSpaces(most)}.`,
    saved: (capacity) => `Guardado. Hay espacio para ${events(capacity)}.`,
  },
  forgotten: {
    title: "Eventos olvidados",
    none: "Ninguno todavía.",
    total: (count) => `${events(count)} desde que tu nara se inició.`,
    kindColumn: "Tipo",
    keptColumn: "Guardados",
    forgottenColumn: "Olvidados",
    reasons: {
      capacity: "no quedaba espacio",
      compaction: "el mismo nara ya había contado bastante sobre eso",
      removed: "su nara fue olvidado",
    },
  },
  file: {
    title: "Exportar e importar",
    introduction:
      "El archivo tiene un evento en cada línea. Al importar solo se añaden los eventos válidos.",
    export: "Exportar recuerdos",
    exported: (count, file) => `El archivo ${file}, con ${events(count)}, está en tus descargas.`,
    import: "Importar recuerdos",
    importing: "Importando…",
    imported: (strong, remembered, known, rejected) => [
      strong(`Recordados: ${withThinSpaces(remembered)}`),
      `, ya conocidos: ${withThinSpaces(known)}, rechazados: ${withThinSpaces(rejected)}.`,
    ],
    reasonColumn: "Motivo",
    eventsColumn: "Eventos",
    firstBadLine: (line) => `La línea ${line} es la primera que no es un evento.`,
  },
};

const neighbours = (count: number): string => (count === 1 ? "1 vecino" : `${count} vecinos`);

export const recovery: typeof english.recovery = {
  starting: "Recuperando recuerdos…",
  waiting: (events) =>
    `Recuperando recuerdos: ${withThinSpaces(events)} por ahora, pronto habrá otro intento`,
  progress: (events, wanted, sources) =>
    `Recuperando recuerdos: ${withThinSpaces(events)} de ${withThinSpaces(wanted)} eventos, de ${neighbours(sources)}`,
  nothingMissed: "Ningún vecino tenía eventos que le faltaran a tu nara.",
  fetched: (events, sources) =>
    `Tu nara recuperó ${withThinSpaces(events)} ${events === 1 ? "evento" : "eventos"} de ${neighbours(sources)}.`,
};

export const network: typeof english.network = {
  table: "Tabla de vecinos",
  columns: {
    name: "Nombre",
    status: "Estado",
    lastSeen: "Visto",
    mood: "Ánimo",
    age: "Edad",
    restarts: "Reinicios",
  },
  unknown: "no se sabe",
  measuring: "Tu nara aún está midiendo a qué distancia están sus vecinos.",
  you: "tu nara",
  mapList: "Vecinos, el más cercano primero",
  estimated: (roundTrip) => `aprox. ${roundTrip}`,
  mapHelp: "Cuanto más cerca está un vecino, antes le llega un mensaje.",
  mapLine: "Las flechas muestran el camino de tu última postal.",
};

export const facts: typeof english.facts = {
  details: "Detalles",
  traits: {
    agreeableness: "Amabilidad",
    sociability: "Sociabilidad",
    chill: "Calma",
    chattiness: "Locuacidad",
  },
  lastSeen: "Visto por última vez",
  memory: "Memoria",
  version: "Versión",
  publicKey: "Clave pública",
  id: "Id",
  unknown: "no se sabe",
};

export const beliefs: typeof english.beliefs = {
  believes: "Lo que cree tu nara",
  believed: "Tu nara mira atrás",
  moment: "Desliza para ver el pasado",
  moments: {
    now: "ahora",
    hour: "hace una hora",
    sixHours: "hace 6 horas",
    day: "hace un día",
    week: "hace una semana",
  },
  why: "¿Por qué?",
  noReasons:
    "Ningún evento recordado lo dice. Puede venir de un periódico, de un hola o de un evento olvidado.",
  noCloutReasons: "Tu nara no recuerda nada que lo cambie.",
  nothingFromThen: "Tu nara no recuerda ningún evento sobre este nara de ese momento.",
  noReasonsThen: "Tu nara no recuerda ningún evento de ese momento que lo pruebe.",
  whyUnknown:
    "Tu nara no tiene ningún informe confiable sobre esto. Lo aprende de los vecinos que conoce desde hace un tiempo.",
  replacedReasons: (count) =>
    `Eventos más recientes o mejor probados reemplazaron ${count === 1 ? "1 evento" : `${count} eventos`}.`,
  eventsAloneSay: (value) => [
    "Estos eventos por sí solos dicen ",
    value,
    ". Los periódicos y los holas también cuentan, pero no están en esta lista.",
  ],
  reasons: "Razones",
  olderReasons: (count) =>
    count === 1 ? "Hay 1 evento más antiguo." : `Hay ${count} eventos más antiguos.`,
  reasonWhen: (ago, isSigned) => (isSigned ? ago : `${ago}, sin firma`),
};
