import type * as english from "../../app/base/english.ts";

export * from "./host.ts";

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

export const commandErrors: typeof english.commandErrors = {
  readOnly: "Tu nara está en modo de solo lectura. Desactívalo en Yo › Ajustes › Red y memoria.",
  notConnected: "Tu nara no tiene conexión. Inténtalo en un minuto.",
  saidSame: "Acabas de decir eso. Inténtalo más tarde.",
  notSent: "No se pudo enviar. Inténtalo más tarde.",
  cannotReach: (name) => `No se puede contactar con ${name}. Inténtalo en un minuto.`,
  notMet: (name) => `Aún no conoces a ${name}. Inténtalo cuando se despierte.`,
  teasesItself: "No puedes hacerte una broma a ti. Elige a un vecino.",
  justTeased: (name, minutes) =>
    `Acabas de hacerle una broma a ${name}. Inténtalo en ${minutes} min.`,
  tooManyTeases: "Demasiadas bromas. Inténtalo en un minuto.",
  tooManyWaves: "Demasiados saludos. Inténtalo en un minuto.",
  noteNotReplicated:
    "Tu nota aún no está a salvo. No cierres esta página hasta que un vecino la guarde.",

  emptyPostcard: "La postal está en blanco. Escribe algo primero.",
  longPostcard: (max, over) => `En una postal caben ${max} caracteres. Quita ${over}.`,
  noWayHome: "Ahora mismo la postal no podría volver. Inténtalo en un minuto.",
  noCarrier: "Ahora mismo nadie puede llevar tu postal. Inténtalo en un minuto.",
  notTaken: "Nadie ha recogido tu postal. Inténtalo en un minuto.",
  forgottenPostcard: "Esa postal ya no está disponible. Elige otra.",

  invalidInput: "No es válido o es demasiado grande. Cámbialo y vuelve a intentarlo.",
  stopped: "Tu nara se ha detenido. Recarga la página.",

  stillVoting: "Ya hay una votación en curso. Espera al resultado.",
  justStarted: "Este nara acaba de arrancar. Inténtalo en unos minutos.",
  notReportedYet:
    "Ningún vecino ha informado aún de cuándo vio a este nara por primera vez. Inténtalo en unos minutos.",
  wasDisconnected: "Este nara ha estado sin conexión. Inténtalo en unos minutos.",
  hasCheckpoint: "Este nara ya tiene un checkpoint reciente. Inténtalo en diez minutos.",
  tooFewOnline: (needed, online) =>
    `Para votar hacen falta ${needed} vecinos en línea y hay ${online}. Inténtalo más tarde.`,
  voteCutOff: "se perdió la conexión con la plaza durante la votación",
  noVotes: "no votó ningún vecino de confianza. Puede que aún no conozcan a este nara",
  tooFewVotes: (votes, needed) => `solo hubo ${votes} de los ${needed} votos necesarios`,
  noAgreement: (votes, needed) =>
    `tras dos rondas, menos de ${needed} de los ${votes} votos eran válidos y coincidían`,
  invalidResult: "el resultado acordado no es válido",
};

export const rockPaperScissors: typeof english.rockPaperScissors = {
  played: (name, mine, theirs, outcome) => ({
    text: `tu nara jugó a piedra, papel o tijera con ${name}`,
    detail: `${handNames[mine]} contra ${theirs ? handNames[theirs] : "nada"}: ${ends[outcome]}`,
  }),
  unknownPlayer: (name) => `Podrás jugar cuando conozcas a ${name}.`,
  notAPlayer: (name) => `${name} no sabe jugar.`,
  stillPlaying: (name) => `Termina primero tu partida con ${name}.`,
  tooManyGames: "Demasiadas partidas. Inténtalo en un minuto.",
  silentPlayer: (name) => `${name} no responde. Prueba con otro vecino.`,
  unreachablePlayer: (name) => `No se puede contactar con ${name}. Inténtalo en un minuto.`,
  unwillingPlayer: (name) => `${name} no tiene ganas de jugar. Inténtalo más tarde.`,
};

const handNames = { rock: "piedra", paper: "papel", scissors: "tijera" };
const ends = { won: "victoria", lost: "derrota", drawn: "empate", forfeited: "se rindió" };

export const friends: typeof english.friends = {
  noFriend: "Aún no es tu amigo. Envíale antes una invitación.",
  tooManyFriends: (max) => `Has llegado al límite de ${max} amigos. Quita a alguno primero.`,
  tooManyInvitations: (max) => `Tienes ${max} invitaciones pendientes. Retira alguna primero.`,
  tooManyBlocked: (max) => `Has bloqueado a ${max} naras. Desbloquea a uno primero.`,
  isBlocked: "Has bloqueado a esta persona. Desbloquéala primero.",
  reportErrors: {
    unavailable:
      "No hay conexión con el servidor y la denuncia no se ha enviado. Inténtalo en un momento.",
    quota: "El servidor no admite más denuncias por hoy. Inténtalo mañana.",
    unsupported: "Este sitio no admite denuncias.",
    invalid: "Ya no se puede denunciar este contenido.",
  },
  erasedRecipient: (name) => `Se ha eliminado a ${name}.`,
  tooManyRequests: (name) =>
    `${name} tiene demasiadas solicitudes pendientes. Inténtalo más tarde o envíale una invitación.`,
  unknownInvitation:
    "Esta invitación ha caducado o se ha retirado, o el enlace está incompleto. Pide una nueva.",
  requestsAreOff:
    "Las solicitudes de amistad están desactivadas en este servidor. Comparte un enlace de invitación.",
  notAUser: (name) => `${name} no recibe solicitudes de amistad.`,
  damagedInvitation:
    "Esta invitación está incompleta. Pide que te envíen otra vez el enlace entero.",
  ownInvitation: "Esta invitación es tuya. Envíasela a un amigo.",
  falseInvitation: (name) => `Esta invitación no es del ${name} que vive aquí. Pide una nueva.`,
  unknownInviter: (name) =>
    `Aquí no hay nadie que se llame ${name}. Pídele que abra su nara e inténtalo de nuevo.`,
  expiredInvitation: "Esta invitación ha caducado. Pide una nueva.",
  withdrawnInvitation: "Esta invitación se ha retirado. Pide una nueva.",
  emptyLetter: "La carta está en blanco. Escribe algo primero.",
  longLetter: (max, over) => `En una carta caben ${max} caracteres. Quita ${over}.`,
  stillOnItsWay: "Tu último envío sigue en camino. Inténtalo cuando se entregue.",
  theirTurn: "Le toca a tu amigo.",
  serverFull: "El servidor no tiene espacio para más amistades por ahora. Inténtalo otro día.",
};

export const userData: typeof english.userData = {
  readFailed: "No se pueden leer tus datos. No se ha borrado nada. Recarga la página.",
  writeFailed:
    "No se pudo guardar. Comprueba que tu dispositivo tenga espacio y vuelve a intentarlo.",
  onlyOnDevice:
    "La sincronización está desactivada o no está disponible aquí, así que tus cambios solo están en este dispositivo.",
  notStored:
    "La sincronización está desactivada y este dispositivo no tiene almacenamiento, así que tus cambios no se guardan.",
  tooLarge: "Es demasiado largo para guardarlo. Acórtalo.",
  quota:
    "Este sitio no tiene más espacio para tu copia en línea: los últimos cambios solo están en este dispositivo. Guarda una copia en un archivo.",
  damagedBackup: "Esta copia está dañada o su formato no es compatible. Prueba con otra.",
  foreignBackup: "Esta copia es de otro nara. Prueba con otra.",
};

export const unreachable: typeof english.unreachable = {
  offPlaza: "la plaza está desactivada",
  refused: (code) => connackReasons[code] ?? `la plaza rechazó la conexión (código ${code})`,
  noBroker: () => connackReasons[3],
  noResponse: (address) => `${address} no responde`,
  timeout: (address) => `se agotó el tiempo de conexión con ${address}`,
  silentPlaza: "la plaza dejó de responder",
  goingAway: "el servidor de la plaza se está apagando",
  restarting: () => "el servidor de la plaza se está reiniciando",
  closedByPlaza: () => "la plaza cerró la conexión",
  lost: () => "se perdió la conexión con la plaza",
  noMesh: () => "este nara no está conectado a la malla",
};

const connackReasons = [
  undefined,
  "la plaza no admite MQTT 3.1.1",
  "la plaza rechazó el ID de cliente",
  "el servidor no puede conectar con su bróker",
  "usuario o contraseña incorrectos",
  "sin autorización: el usuario o la contraseña faltan o son incorrectos",
] as const;
