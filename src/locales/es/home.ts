import type * as english from "../en/home.ts";
import { phrase, plain } from "../phrase.ts";
import { common, dates } from "./common.ts";

export const auraNames: typeof english.auraNames = {
  title: "Aura",
  hues: {
    rose: "carmín",
    coral: "coral",
    orange: "naranja",
    gold: "oro",
    lime: "lima",
    green: "verde",
    mint: "menta",
    turquoise: "turquesa",
    sky: "celeste",
    blue: "azul",
    violet: "violeta",
    orchid: "orquídea",
    pink: "rosa",
  },
  both: (first, second) => `${first} y ${second}`,
};

export const aura: typeof english.aura = {
  ...auraNames,
  origin: "Los colores de su alma y su personalidad",
  primary: (hue) =>
    `El ${hue} le viene del alma y del nombre. Cuanto más sociable es un nara, más vivo es su color.`,
  secondary: (hue) =>
    `El ${hue} le viene del carácter. Los naras amables suelen ir a juego, y los tercos, llevar la contraria.`,
  shift: (age) =>
    `Cuanto más tiempo pasa despierto un nara, más se tiñen sus colores: de luz cálida de farola o de luz fría de luna. El tuyo lleva despierto ${age}.`,
};

export const birth: typeof english.birth = {
  steps: {
    stirring: "está naciendo un nara…",
    condensing: "la luz envuelve un alma recién estrenada",
    waking: "abre los ojos y te ve",
    "in-character": "ya sabe lo que le gusta",
  },
  skip: "Saltar la animación",
  postcardStep: {
    reason: "Saluda a la aldea. Tu postal volverá sellada, y con tu primera fama.",
    action: "Escribir una postal",
  },
  friendStep: {
    reason: "¿Conoces a alguien que quiera un nara? Los amigos pueden escribirse y jugar.",
    action: "Invitar a alguien",
  },
  namePrompt: {
    question: "¿Cómo quieres que llamen a tu nara?",
    placeholder: "Apodo",
    done: "Listo",
    skip: "Omitir",
  },
};

const neighbours = (count: number): string => `${common.countInWords(count)} vecinos`;

const hands = { rock: "piedra", paper: "papel", scissors: "tijera" };
const outcomes = { won: "victoria", lost: "derrota", drawn: "empate", forfeited: "se rindió" };

export const diary: typeof english.diary = {
  title: "Diario",
  missedNews: "Por si te lo perdiste",
  today: "Hoy",
  yesterday: "Ayer",
  earlierDay: (ms) => dates.dateWithWeekday(ms).replace(/^./, (first) => first.toUpperCase()),
  now: "ahora",
  start: (name) => ({ text: phrase`${name} despierta`, detail: "y mira quién anda por aquí" }),
  presence: {
    howdy: {
      one: (name) => phrase`${name} dice hola`,
      many: (count) => `${neighbours(count)} dicen hola`,
      detail: "y saluda",
    },
    arrival: {
      one: (name) => phrase`${name} llega de visita`,
      many: (count) => `llegan ${neighbours(count)}`,
      detail: "que traigan otra silla",
    },
    goodbye: {
      one: (name) => phrase`${name} se va a dormir`,
      many: (count) => `${neighbours(count)} se van a dormir`,
      detail: "dulces sueños",
    },
  },
  byYou: {
    tease: (name) => phrase`le haces una broma a ${name}`,
    wave: (name) => phrase`saludas a ${name}`,
    stamp: (name) => phrase`respondes a la postal de ${name}`,
  },
  byOther: {
    tease: (name, target) =>
      target === null
        ? phrase`${name} te hace una broma`
        : phrase`${name} le hace una broma a ${target}`,
    wave: (name, target) =>
      target === null ? phrase`${name} te saluda` : phrase`${name} saluda a ${target}`,
    stamp: (name, target) =>
      phrase`${name} responde a ${target === null ? plain("tu postal") : phrase`la postal de ${target}`}`,
  },
  quoted: (words) => phrase`«${words}»`,
  ownIdea: (joke) => phrase`por su cuenta: ${joke}`,
  folded: (count, areResidents) =>
    `${count} ${count === 1 ? "cosa" : "cosas"} de ${areResidents ? "los residentes" : "otros naras"}`,
  flood: "muchas bromas y saludos de gente nueva",
  postcardHome: "volvió tu postal",
  postcardPassedOn: (name) => phrase`una postal reenviada por ${name}`,
  postcardFrom: (name) => phrase`una postal de ${name}`,
  noteRecovered: { text: "has recuperado tu nota", detail: "te la guardaba un vecino" },
  trend: {
    start: "alguien tenía que empezar",
    join: "es lo que se lleva",
    leave: "fue bonito mientras duró",
  },
  game: ({ mine, theirs, outcome }) =>
    `${hands[mine]} contra ${theirs ? hands[theirs] : "nada"}: ${outcomes[outcome]}`,
  gameWith: (name) => phrase`una partida con ${name}`,
};

const { duration } = common;

export const missedNews: typeof english.missedNews = {
  postcards: (count) => (count === 1 ? "1 postal por leer" : `${count} postales por leer`),
  title: "Mientras no estabas",
  gestures: {
    tease: (name) => phrase`${name} te hizo una broma`,
    wave: (name) => phrase`${name} te saludó`,
    stamp: (name) => phrase`${name} respondió a tu postal`,
  },
  answers: { tease: "Bromear", wave: "Saludar" },
  recipient: (name) => phrase`: ${name}`,
  folded: (count, areMore) =>
    count === 1
      ? "Otro nara te dejó algo"
      : `${count ?? "Muchos"} naras ${areMore ? "más " : ""}te dejaron algo`,
};

export const notices: typeof english.notices = {
  notUpToDate: (reason) => `Puede que esta página no esté al día. ${reason}`,
  switchedOff: "Tu nara está desconectado.",
  busy: "El servidor está ocupado. Tu nara se conectará automáticamente.",
  busyTryAgain: "El servidor está ocupado. Inténtalo en un minuto.",
  noConnection: "Sin conexión.",
  loginRequired: "Este sitio necesita que vuelvas a identificarte.",
  logIn: "Identificarse",
  redirected: "Este sitio ha cambiado de dirección o necesita que vuelvas a identificarte.",
  backUpBeforeMove:
    "Si ha cambiado, allí verás un nara nuevo. Para conservar el tuyo, guarda ahora una copia y no la compartas. Luego elige Yo › Ajustes › Ya tengo un nara.",
  saveBackup: "Guardar una copia",
  followRedirect: "Continuar",
  updateFailing:
    "No se ha podido actualizar la app. Seguiremos intentándolo. Si continúa, pausa tu bloqueador de anuncios o avisa a quien administra este sitio.",
  refused: () =>
    "El servidor ha rechazado la conexión. Puede que haya demasiados naras aquí o en tu red.",
  nameRefused: {
    taken: {
      reason:
        "Otro nara tiene el nombre del tuyo, así que el tuyo estará desconectado hasta que tenga uno nuevo.",
      outlook: "Cambiará de aspecto, pero no perderás amistades, cartas ni nada más.",
    },
    full: {
      reason: "Este sitio está lleno y ahora no admite naras nuevos.",
      outlook: "El tuyo seguirá desconectado hasta que haya espacio.",
    },
    quota: {
      reason: "Se han unido demasiados naras nuevos desde tu red.",
      outlook: "Usa otra red o inténtalo otro día.",
    },
    failed: {
      reason:
        "Este sitio tiene un problema de almacenamiento y ahora no puede dejar entrar a tu nara.",
      outlook: "Tu nara seguirá intentándolo.",
    },
  },
  takeNextName: "Obtener un nombre nuevo",
  renamed: (formerName, name) =>
    `El nombre ${formerName} ya estaba en uso, así que tu nara ahora es ${name} y tiene otro aspecto. Todo lo que has creado sigue aquí.`,
  blocked: (contact) =>
    `Se te ha bloqueado el acceso a este sitio.${contact ? ` Si crees que es un error, contacta con ${contact}` : ""}`,
  twoNotes: "Tu nota tiene dos versiones. Compáralas en el cuaderno.",
  failedPostcard: "Una de tus postales no ha vuelto.",
  offlineOnPurpose: "Puedes volver a conectarlo en Ajustes.",
  nextTryIn: (waitMs) => `Se reintentará en ${duration(waitMs)}.`,
  nextTryNow: "Reintentando…",
  checkConnection: "Detalles de la conexión",
  replaced: (present, former) => ["Ahora vive aquí ", present, " en lugar de ", former, "."],
  bringBack: (former) => ["Recuperar a ", former],
  dismiss: "Ocultar",
};

export const install: typeof english.install = {
  offer: "¿Quieres añadir tu nara a la pantalla de inicio?",
  install: "Instalar",
  showHow: "Ver cómo",
  decline: "No, gracias",
  howToOnIos: "Para instalar la app, toca Compartir y luego «Añadir a pantalla de inicio».",
  moveWithBackup:
    "Para llevarte tu nara, guarda una copia de seguridad en Yo › Ajustes y restáurala en la app.",
  moveWithCode: "Si te pide un código, lo tienes aquí, en Yo › Ajustes › Añadir un dispositivo.",
};

export const storage: typeof english.storage = {
  denied:
    "Tu navegador bloquea el almacenamiento, así que perderás a tu nara al cerrar esta página. Para conservarlo, guarda una copia, permite las cookies de este sitio y restáurala.",
  full: "Tu navegador se ha quedado sin espacio y no puede guardar cambios. Libera espacio antes de cerrar esta página o podrías perder a tu nara.",
  damaged:
    "El almacenamiento de tu navegador está dañado o contiene otro nara. Guarda una copia antes de cerrar esta página o podrías perder el tuyo.",
  unreadable:
    "Algunos de tus datos no se muestran porque no se pudieron leer. No se ha borrado nada. Recarga la página.",
  cleared:
    "Tu navegador ha borrado los datos de tu nara. Recupéralos para seguir guardando cambios.",
  newer:
    "Una versión más reciente de esta aplicación ha actualizado tus datos. Recarga la página para seguir guardando cambios.",
  unreadableRecords: (count) =>
    count === 1
      ? "No se pudo leer 1 elemento guardado en este dispositivo, así que puede faltar algo. No se ha borrado."
      : `No se pudieron leer ${count} elementos guardados en este dispositivo, así que puede faltar algo. No se han borrado.`,
  storeAgain: "Recuperar los datos",
  save: "Guardar una copia",
  notNow: "Ahora no",
};

export const villageNews: typeof english.villageNews = {
  keeper: "guardián",
  pinned: "Fijada",
  read: "Entendido",
  closed: (name) => `${name} ha cerrado. Tu nara vive ahora en una aldea abierta.`,
  removed: (name) => `Ya no eres miembro de ${name}. Tu nara vive ahora en una aldea abierta.`,
};
