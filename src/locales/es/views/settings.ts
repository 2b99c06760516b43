import type * as english from "../../en/views/settings.ts";

export const me: typeof english.me = {
  links: {
    nara: { label: "Perfil", meaning: "Personalidad y novedades" },
    village: { label: "Aldea", meaning: "Dónde vives, y con quién" },
    album: { label: "Álbum", meaning: "Sueños y recuerdos" },
    notebook: { label: "Cuaderno", meaning: "Una nota privada" },
    devices: { label: "Dispositivos", meaning: "Dónde tienes la sesión abierta" },
    settings: { label: "Ajustes", meaning: "Nombre, idioma, copia de seguridad" },
  },
};

export const notebook: typeof english.notebook = {
  title: "Cuaderno",
  introduction: "Una nota privada. Tus vecinos guardan copias cifradas que solo tú puedes leer.",
  introductionWithoutMesh: "Una nota privada que se queda en este dispositivo.",
  note: "Tu nota",
  tooLong: (bytes) => `A la nota le ${bytes === 1 ? "sobra 1 byte" : `sobran ${bytes} bytes`}.`,
  notSaved: "Cambios sin guardar",
  discard: "Descartar cambios",
  saving: "Guardando…",
  saved: "Guardada.",
  safety: {
    offline: "Sin conexión. Tu nara buscará tu nota cuando vuelva a conectarse.",
    searching: "Pidiendo tu nota a los vecinos…",
    noNote: "No hay ninguna nota guardada.",
    onlyHere: "Guardada en este dispositivo. Los vecinos recibirán una copia cuando aparezcan.",
    noLocalNote: "Aún no hay ninguna nota en este dispositivo.",
    onDevice: "Guardada en este dispositivo.",
    onlyInPage: "Tu navegador no puede guardar tu nota. Cópiala antes de cerrar esta página.",
    notBackedUp:
      "No hay ninguna copia de tu nota. No cierres esta página hasta que un vecino la guarde, o la perderás.",
    tooFewCopies: (count, wanted) =>
      `Copias guardadas: ${count} de ${wanted}. Buscando más vecinos…`,
    safe: "Tu nota está a salvo con estos vecinos.",
  },
  unsavedText: "Tu texto sin terminar",
  draftWarning:
    "Tienes una nota, una carta o una postal sin terminar. Cópiala antes para no perderla.",
  otherVersion: "Otra versión de tu nota",
  otherVersionStays: "Las dos versiones se conservan hasta que borres una.",
  useOther: "Usar esta nota",
  deleteOther: "Borrar esta versión",
  deleteWarning: "Esa versión se borrará en todos tus dispositivos. No se puede deshacer.",
  confirmDelete: "Borrar",
  confidantsTitle: "Confidentes",
  storedForOthers: (owners) =>
    `Tu nara cuida ${owners === 1 ? "una nota ajena" : `${owners} notas ajenas`}.`,
};

export const about: typeof english.about = {
  whatItIs:
    "Un nara es una criaturita que vive en esta página, y no hay otro como el tuyo. Bromea con los vecinos, les lleva las postales y se acuerda de todo, más o menos.",
  whatItIsWithoutMesh:
    "Un nara es una criaturita que vive en esta página, y no hay otro como el tuyo. Bromea con los vecinos, sigue sus modas y se acuerda de todo, más o menos.",
  questions: [
    {
      question: "¿Qué tengo que hacer?",
      answer:
        "Nada. No pasa hambre y se entretiene solo. Acarícialo, saluda a un vecino o invita a alguien con quien cartearte.",
    },
    {
      question: "¿Qué pasa si cierro la página?",
      answer:
        "Tu nara se duerme y sueña con lo que ha vivido. Cada día que vuelvas tendrás un sueño nuevo para tu álbum. Tarda lo que quieras: no te pierdes nada.",
    },
  ],
  origin: {
    question: "¿Qué es nara, en realidad?",
    answer:
      "Un sistema distribuido con una memoria borrosa. Cada criatura es un nodo, y el tuyo funciona en este navegador. Los naras se cuentan lo que ven, olvidan una parte y se forman su propia opinión, así que ninguno conoce toda la historia.",
    licences: "Créditos y licencias",
    credit: (original) => ["La idea y el protocolo vienen del proyecto original, ", original, "."],
  },
  neighbours: {
    question: "¿Los vecinos son personas de verdad?",
    answer: "Los que llevan el nombre en una etiqueta de color, sí.",
    residents:
      "Los residentes son personajes que viven en la aldea. Cuando te tomen confianza, te contarán su historia y te traerán algún que otro regalo.",
    programs: "Si hay otros, son programas que funcionan solos.",
  },
  privacy: {
    question: "¿Quién puede leer mis cartas?",
    answer: "Solo tú y quien las recibe.",
    answerWithReports: "Tú y quien las recibe, salvo que se denuncie una carta.",
    mailboxes: "El servidor solo las guarda cifradas.",
    withSync:
      "Con la sincronización activada y HTTPS, una cookie recupera a tu nara si el navegador lo borra. El secreto de esa cookie pasa por el servidor, así que tienes que confiar en quien administra este sitio.",
    withoutSync:
      "Este sitio no guarda ninguna copia de tu nara. Aun así, la app viene de él, así que tienes que confiar en quien lo administra.",
  },
  memory: {
    question: "¿Se olvida todo?",
    answer:
      "Tu nara solo guarda en la memoria los eventos que ve, pero los demás naras recuerdan lo que hace en público.",
    residents:
      "Los residentes, además, guardan sus eventos en el servidor, salvo que quien lo administra lo haya desactivado. Si este pueblo no se comparte con otros servidores, olvida al cabo de un día cuándo entraste y saliste.",
    link: "Qué sabe de ti el servidor (en inglés)",
  },
  cannotInstall:
    "Este sitio no usa https, así que no se puede instalar como app. Pide a quien lo administra que lo active.",
};

export const embedding: typeof english.embedding = {
  choice: "Qué mostrar en tu web",
  myNara: "Mi nara",
  thisNara: "Este nara",
  village: "Aldea",
  badge: "Insignia",
  look: "Aspecto",
  looks: { landscape: "Paisaje", bare: "Sin fondo", corner: "Esquina" },
  preview: "Vista previa",
  grounds: { light: "Vista previa en una página clara", dark: "Vista previa en una página oscura" },
  searching: "Buscando a este nara…",
  unknown: "Ahora mismo no se encuentra a este nara, así que no se puede insertar.",
  pasteMarkdown: "Markdown, para un README",
  aboutBadge:
    "La insignia muestra la fama del nara: su reputación entre los residentes de la aldea.",
  aboutHost: "El nara aparece en el centro en las webs que haya añadido quien lo cuida.",
  aboutOwnHost: "Añade tu web más abajo; si no, tu nara no aparecerá en su aldea.",
  offline: "La vista previa necesita conexión.",
  paste: "Pega esto en tu web",
  noNicknames:
    "Solo los sitios de su dueño pueden mostrar un apodo, porque nadie revisa lo que la gente escribe.",
  sleepsWhileClosed: "En otros sitios, el nara duerme mientras su página está cerrada.",
  noPats: "Aun así pueden acariciarlo, y aquí verás cuántas veces.",
  pats: (count) =>
    `Las visitas han acariciado a tu nara ${count === 1 ? "una vez" : `${count} veces`}.`,
  aboutVillage:
    "Cada persona que lee tu web aparece como un nara que puede saludar, bromear y jugar. No hay apodos ni se puede escribir, así que no hay nada que moderar.",
  villageLink: "Conoce a los naras",
  notOffered: "Este sitio no permite insertar naras.",
  notAName: "Este enlace no indica ningún nara.",
};

export const settings: typeof english.settings = {
  title: "Ajustes",
  nickname: "Apodo de tu nara",
  nicknameHint: "Así te conocen vecinos y amigos. Cualquiera puede verlo.",
  saved: "Guardado.",
  notSaved: "No se pudo guardar. El cambio durará hasta que cierres la página.",
  preferences: "Comportamiento",
  teasesOthers: { label: "Bromear con los vecinos" },
  followsTrends: { label: "Seguir modas" },
  quietHours: {
    label: "No molestar",
    meaning: "Sin bromas, modas nuevas ni notificaciones",
    meaningWithoutPush: "Sin bromas ni modas nuevas",
  },
  fromMinute: "Desde",
  toMinute: "Hasta",
  sameTimes: "La hora de inicio y la de fin deben ser distintas.",
  thisDevice: "En este dispositivo",
  language: "Idioma",
  languageNotStored: "No se pudo guardar el idioma. Cámbialo en los ajustes del navegador.",
  "without-eyes": { label: "Sin ojos", meaning: "Como los primeros naras" },
  sound: { label: "Sonidos" },
  vibration: { label: "Vibración" },
  network: "Red y memoria",
  soul: {
    title: "Alma (clave privada)",
    show: "Mostrar",
    hide: "Ocultar",
    warning: "Quien la tenga puede hacerse pasar por tu nara.",
  },
  backupAndDevices: "Copia de seguridad y dispositivos",
  backupWarning: "No compartas tu copia: quien la tenga podrá usar tu nara.",
  saveBackup: "Guardar una copia",
  startOver: "Empezar de cero",
};
