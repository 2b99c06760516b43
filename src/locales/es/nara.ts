import type * as english from "../en/nara.ts";

export const kindNames: typeof english.kindNames = {
  chau: "Despedidas",
  checkpoint: "Actas",
  "hey-there": "Llegadas",
  observation: "Quién está despierto",
  ping: "Distancias",
  seen: "Encuentros",
  social: "Bromas, saludos y correo",
};

export const events: typeof english.events = {
  said: { "hey-there": "buenas", chau: "chau" },
  heyThere: (name) => ({ text: `${name} anuncia su llegada`, detail: "una silla más" }),
  chau: (name) => ({ text: `${name} dice chau`, detail: "hasta luego" }),
  checkpoint: (name, voters, restarts, hours) => ({
    text: `${voters} naras acordaron cuánto ha estado despierto ${name}`,
    detail: `${restarts} ${restarts === 1n ? "reinicio" : "reinicios"}, ${hours || "menos de 1"} h despierto`,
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

const styleOf = (founder: string): string =>
  founder ? `el estilo de ${founder}` : "tu propio estilo";

export const timeline: typeof english.timeline = {
  plazaOpen: { text: "llegas a la plaza", detail: "" },
  plazaLost: { text: "no se puede llegar a la plaza", detail: "" },
  met: (name) => ({ text: `ves a ${name}`, detail: "" }),
  howdySent: (name) => ({ text: `dices hola a ${name}`, detail: "" }),
  howdy: (name, friends) => ({
    text: `${name} dice hola`,
    detail: ["y saluda", "y habla de un amigo"][friends] ?? `y habla de ${friends} amigos`,
  }),
  keyConflict: (name) => ({
    text: `alguien más se hace llamar ${name}`,
    detail: "tiene otra clave, así que tu nara lo ignora",
  }),
  trend: {
    join: (founder) => ({
      text: `copias ${styleOf(founder)}`,
      detail: "otros lo llevan",
    }),
    start: () => ({ text: "estrenas un estilo propio", detail: "alguien tiene que empezar" }),
    leave: (founder) => ({
      text: `dejas ${styleOf(founder)}`,
      detail: "fue divertido",
    }),
  },
  game: (name, mine, theirs, outcome) => ({
    text: `tu nara jugó a piedra, papel o tijera con ${name}`,
    detail: `${handNames[mine]} contra ${theirs ? handNames[theirs] : "nada"}: ${ends[outcome]}`,
  }),
};

const handNames = { rock: "piedra", paper: "papel", scissors: "tijera" };
const ends = { won: "victoria", lost: "derrota", drawn: "empate", forfeited: "se rindió" };

export const refusals: typeof english.refusals = {
  readOnly: "Tu nara solo escucha. Puedes cambiarlo en Yo › Bajo el capó › Conexión.",
  notConnected: "Tu nara no está conectado. Inténtalo de nuevo en un minuto.",
  saidSame: "Tu nara acaba de decir lo mismo. Inténtalo más tarde.",
  notSent: "Tu nara no pudo enviarlo. Inténtalo más tarde.",
  cannotReach: (name) => `Tu nara no puede llegar a ${name}. Inténtalo de nuevo en un minuto.`,
  notMet: (name) => `Tu nara aún no conoce a ${name}. Inténtalo cuando esté en línea.`,
  teasesItself: "Tu nara no puede hacerse una broma a sí mismo. Elige a un vecino.",
  justTeased: (name, minutes) =>
    `Tu nara ya le hizo una broma a ${name}. Inténtalo de nuevo en ${minutes} min.`,
  tooManyTeases: "Tu nara ha hecho demasiadas bromas. Inténtalo de nuevo en un minuto.",
  tooManyWaves: "Tu nara ha enviado demasiados saludos. Inténtalo de nuevo en un minuto.",
  nobodyKeepsNote:
    "Tu nota aún no está a salvo. Deja esta página abierta hasta que tus amigos la guarden.",

  emptyPostcard: "La postal está vacía. Escribe primero un mensaje.",
  longPostcard: (most, over) =>
    `En una postal caben ${most} caracteres. Quita ${over} de tu mensaje.`,
  noWayHome: "Ahora la postal no podría volver a tu nara. Inténtalo de nuevo en un minuto.",
  noCarrier: "Ahora ningún vecino puede llevar una postal. Inténtalo de nuevo en un minuto.",
  notTaken: (name) => `${name} no aceptó la postal. Inténtalo de nuevo en un minuto.`,
  forgottenPostcard: "Tu nara ha olvidado esta postal. Elige otra.",

  unknownPlayer: (name) => `Espera a que tu nara conozca a ${name}.`,
  stillPlaying: (name) => `Termina primero tu partida con ${name}.`,
  tooManyGames: "Demasiadas partidas. Espera un minuto.",
  silentPlayer: (name) => `${name} no responde. Juega con otro vecino.`,
  unreachablePlayer: (name) => `No se puede llegar a ${name}. Inténtalo de nuevo en un minuto.`,
  unwillingPlayer: (name) => `${name} no quiere jugar ahora. Inténtalo más tarde.`,
  stopped: "Tu nara se ha detenido. Recarga la página.",

  stillVoting: "Ya hay una votación sobre tu nara. Espera el resultado.",
  justStarted: "Tu nara acaba de empezar. Inténtalo de nuevo en unos minutos.",
  notReportedYet:
    "Tu nara aún no sabe cuándo lo vieron sus vecinos por primera vez. Inténtalo de nuevo en unos minutos.",
  wasDisconnected: "Tu nara estuvo desconectado. Inténtalo de nuevo en unos minutos.",
  hasCheckpoint: "Tu nara ya tiene un acta nueva. Inténtalo de nuevo en diez minutos.",
  tooFewOnline: (needed, online) =>
    `Una votación necesita ${needed} vecinos, pero hay ${online} en línea. Inténtalo más tarde.`,
  voteCutOff: "se perdió la conexión con la plaza durante la votación",
  noVotes: "ningún vecino de confianza votó. Quizá los vecinos aún no conocen a tu nara",
  tooFewVotes: (votes, needed) => `solo hubo ${votes} de los ${needed} votos necesarios`,
  noAgreement: (votes, needed) =>
    `dos veces, menos de ${needed} de ${votes} votos fueron válidos e iguales`,
  invalidResult: "el resultado acordado no es válido",
};

export const friends: typeof english.friends = {
  noFriend: "Este nara no es tu amigo. Invítalo primero.",
  tooManyFriends: (most) => `Tienes ${most} amigos y no caben más. Quita uno primero.`,
  tooManyInvitations: (most) => `Tienes ${most} invitaciones abiertas. Retira una primero.`,
  tooManyMuted: (most) => `Has silenciado a ${most} naras. Deja de silenciar a uno primero.`,
  tooManyRequests: (name) =>
    `${name} tiene demasiadas solicitudes pendientes. Inténtalo más tarde o envíale una invitación.`,
  unknownInvitation:
    "Esta invitación ha caducado o se ha retirado, o el enlace está incompleto. Pide una nueva.",
  noPerson: (name) =>
    `${name} vive en un servidor y no se le puede preguntar. Si tiene una persona, envíale una invitación.`,
  damagedInvitation:
    "Esta invitación está incompleta. Pide que te envíen otra vez el enlace entero.",
  ownInvitation: "Esta invitación es tuya. Envíasela a un amigo.",
  falseInvitation: (name) => `Esta invitación no es del ${name} que vive aquí. Pide una nueva.`,
  unknownInviter: (name) =>
    `Aquí no hay nadie que se llame ${name}. Pídele que abra su nara e inténtalo de nuevo.`,
  expiredInvitation: "Esta invitación ha caducado. Pide una nueva.",
  withdrawnInvitation: "Esta invitación se ha retirado. Pide una nueva.",
  emptyLetter: "La carta está vacía. Escribe algo primero.",
  longLetter: (most, over) => `En una carta caben ${most} caracteres. Acorta la tuya en ${over}.`,
  stillOnItsWay: "Lo último sigue en camino. Inténtalo cuando haya llegado.",
  theirTurn: "Le toca a tu amigo. Espera su respuesta.",
  serverFull: "El servidor no tiene espacio para más amigos ahora. Inténtalo mañana.",
};

export const userData: typeof english.userData = {
  readFailed:
    "Ahora no se pueden leer tus datos en este dispositivo. No se ha borrado nada. Recarga la página.",
  writeFailed:
    "No se pudo guardar en tu dispositivo. Comprueba que tenga espacio e inténtalo de nuevo.",
  notStored:
    "La sincronización está desactivada y este dispositivo no tiene almacenamiento, así que tus cambios no se guardan.",
  tooLarge: "Es demasiado largo para guardarlo. Acórtalo.",
  quota:
    "Tu copia en el servidor está llena, así que los últimos cambios solo están en este dispositivo. Guarda una copia en un archivo.",
  damagedBackup: "Esta copia está dañada. Prueba con otra.",
  foreignBackup: "Esta copia es de otro nara. Prueba con otra.",
};

export const host: typeof english.host = {
  error: "Hubo un error. Los detalles están en la consola del navegador. Inténtalo de nuevo.",
  invalidInput:
    "No es posible: lo que indicaste no es válido o es demasiado grande. Cámbialo e inténtalo de nuevo.",
  starting: "Tu nara está arrancando. Espera un momento.",
  noNara: "Aún no hay ningún nara. Importa un alma o crea un nara nuevo.",
  useOtherTab: (name) => `${name} está en otra pestaña. Usa esa pestaña o ciérrala.`,
  closeOtherTab: (name) => `${name} está en otra pestaña. Ciérrala primero.`,
  onOtherDevice: (name) => `${name} está ahora en otro dispositivo. Tráelo de vuelta primero.`,
  storedMeanwhile: "Otra pestaña guardó un alma mientras tanto, así que aquí no cambió nada.",

  emptySoul: "Esto no es un alma, porque está vacío.",
  soulLength: (length) =>
    `Esto no es un alma. Un alma tiene unos 55 caracteres, y esto tiene ${length}.`,
  soulCharacter: (character) =>
    `Esto no es un alma. Un alma no puede contener «${character}» (base58).`,
  badName: (name) =>
    `«${name}» no puede ser un nombre. Usa de 1 a 63 minúsculas (a–z), cifras y guiones, y no empieces con un guion.`,
  genericName: (name) => `Muchas máquinas se llaman «${name}». Elige otro nombre.`,
  takenName: (name) => `Uno de tus vecinos se llama ${name}. Elige otro nombre.`,
  hiddenName: (name) =>
    `Los lectores de los sitios web solo ven nombres generados, así que nadie vería a ${name}.`,
  tooLate: "Es demasiado tarde. El nara anterior ya se borró. Importa su alma si la guardaste.",
  tooManyReplaced: (most) =>
    `Este navegador ya guarda ${most} naras reemplazados, cada uno por un día. Recupera uno o inténtalo más tarde.`,
  signOutOffline:
    "Para cerrar sesión hace falta conexión; si no, tu nara podría volver solo. Inténtalo cuando tengas conexión, o borra los datos y las cookies de este sitio en el navegador.",
  signOutFailed:
    "No se pudo quitar a tu nara de este dispositivo. Borra los datos de este sitio en el navegador.",
  badWrappedSoul:
    "El servidor envió un nara que no se puede leer. Recarga la página y vuelve a intentarlo.",

  cannotRead: "No se puede leer el almacenamiento de este navegador.",
  notASoul: "Lo que está guardado no es un alma con nombre.",
  importStopped: "La importación se detuvo antes del final del archivo. Inténtalo de nuevo.",
  outboxFull: (most) => `${most} postales aún no han vuelto. Espéralas o borra una.`,

  badAddress: "Esta no es la dirección de una plaza. Revisa también el usuario y la contraseña.",
  hashInAddress: (address) => `La dirección «${address}» no puede contener «#». Quita esa parte.`,
  insecureAddress: (address) =>
    `Esta página usa https, así que la dirección «${address}» debe empezar con wss://.`,
};

export const unreachable: typeof english.unreachable = {
  offPlaza: "elegiste no usar la plaza",
  refused: (code) => connackReasons[code] ?? `la plaza rechazó la conexión (código ${code})`,
  noBroker: () => connackReasons[3],
  nobodyAnswers: (address) => `nadie responde en ${address}`,
  timeout: (address) => `${address} no respondió a tiempo`,
  silentPlaza: "la plaza dejó de responder",
  goingAway: "el servidor de la plaza se está apagando",
  restarting: () => "el servidor de la plaza se está reiniciando",
  closedByPlaza: () => "la plaza cerró la conexión",
  lost: () => "se perdió la conexión con la plaza",
  noMesh: () => "este nara no está conectado a la malla",
};

const connackReasons = [
  undefined,
  "la plaza no habla MQTT 3.1.1",
  "la plaza no acepta este nombre",
  "el servidor no puede llegar a su bróker",
  "usuario o contraseña incorrectos",
  "la plaza no nos deja entrar: el usuario o la contraseña faltan o son incorrectos",
] as const;
