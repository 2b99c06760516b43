import type * as english from "../en/settings.ts";

export const me: typeof english.me = {
  links: {
    nara: { label: "Perfil", meaning: "Personalidad y novedades" },
    album: { label: "Álbum", meaning: "Sueños y recuerdos" },
    notebook: { label: "Cuaderno", meaning: "Una nota privada" },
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
  unsavedText: "Texto sin guardar de tu cuaderno",
  draftWarning: "Tienes texto sin guardar en el cuaderno. Cópialo antes para no perderlo.",
  earlierFound: "Hay una nota anterior",
  earlierWillBeDeleted: "Se borrará al guardar, así que úsala o cópiala antes.",
  useEarlier: "Usar esta nota",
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

export const sync: typeof english.sync = {
  title: "Sincronización",
  toggle: { label: "Guardar y sincronizar", meaning: "Con cifrado de extremo a extremo" },
  synced: (ago) => `Última copia: ${ago}`,
  states: {
    empty: "Aún no hay nada que guardar",
    syncing: "Guardando la copia…",
    waiting: "El servidor está ocupado. La copia continuará automáticamente.",
    incomplete:
      "No se puede leer parte de tu copia en línea, así que aquí pueden faltar cosas. Para repararla, abre tu nara en un dispositivo que ya hayas usado. Si no tienes ninguno, desactiva y activa la sincronización para sustituir la copia por lo que hay en este dispositivo.",
    offline: "Ahora no se puede guardar la copia. Tu nara seguirá intentándolo.",
    quota:
      "Este sitio no tiene más espacio para tu copia en línea: los últimos cambios solo están en este dispositivo. Se ha llenado el sitio o la parte que te corresponde. Las cartas que recibas no constarán como entregadas hasta que haya espacio o desactives la sincronización.",
    off: "La sincronización está desactivada. Todo se queda en este dispositivo.",
    unsupported: "Este sitio no ofrece sincronización. Todo se queda en este dispositivo.",
  },
  deleting:
    "La sincronización está desactivada. Lo que quede de tu copia en línea se borrará en cuanto haya conexión con el servidor.",
  turnOffWarning:
    "Se borrará tu copia en línea y tus dispositivos dejarán de sincronizarse. Cada carta llegará solo a uno, y tu llave de acceso, tu enlace de recuperación y la recuperación automática dejarán de funcionar. No se borrará nada de este dispositivo.",
  turnOff: "Desactivar y borrar",
};

export const name: typeof english.name = {
  tooLong: (max) => `Usa ${max} caracteres como máximo.`,
  blank: "Usa al menos un carácter visible.",
  badName: {
    empty: "Escribe un nombre.",
    capitals: "Usa minúsculas, números y guiones.",
    spaces: "Usa guiones (-) en vez de espacios.",
    hyphenFirst: "Empieza con una letra o un número.",
    otherCharacters: "Usa solo a–z, 0–9 y guiones (-).",
  },
  whatChanges:
    "Con otro nombre, tu nara tendrá otro cuerpo y otro carácter, así que nadie lo reconocerá.",
  whatStays:
    "Tus otros dispositivos, tu llave de acceso y tu enlace de recuperación seguirán vinculados a tu nara anterior.",
  whatStaysWithoutSync: "Tus otros dispositivos seguirán vinculados a tu nara anterior.",
  newName: "Nombre nuevo",
  newNameHint: "Usa minúsculas, números y guiones, como en oso-ruidoso-189.",
  preview: "Vista previa",
  startOverAs: (name) => `Empezar de cero como ${name}`,
  undoHint:
    "Puedes deshacerlo en Ajustes, pero sus recuerdos se perderán. Te llevas tus ajustes y una copia del álbum.",
  replacedNaras: "Naras reemplazados",
  aboutReplaced:
    "Un nara reemplazado se queda en este dispositivo hasta que lo quites. Puedes recuperarlo con sus amigos y cartas, aunque sin sus recuerdos. Si está abierto en otro dispositivo, allí se cerrará.",
  bringBack: (name) => `Recuperar a ${name}`,
  remove: "Quitar",
  removeWarning: (name) =>
    `Puede que esta sea la única copia de ${name} y de sus amigos, cartas, nota y álbum. Si la quitas, no podrás deshacerlo.`,
  friendCount: (count) => `${count} ${count === 1 ? "amigo" : "amigos"}`,
  replacedWhen: (ago) => `se reemplazó ${ago}`,
};

export const backup: typeof english.backup = {
  downloaded: (file) => `Descarga iniciada. Comprueba que tienes ${file}.`,
  file: "Copia de seguridad",
  pasted: "O pega su contenido",
  nameNeeded: "Esta copia no indica de qué nara es. Escribe su nombre en la red para continuar.",
  name: "Nombre en la red",
  nameHint:
    "El nombre que elegiste, como quiet-fern. Si nunca elegiste uno, revisa si la copia tiene erratas.",
  wrongName:
    "Ese nombre no coincide con esta copia. Revisa los dos. Con otro nombre, tu nara tendrá otro aspecto y puede que nadie sepa quién es.",
  useNameAnyway: "Usar este nombre de todos modos",
  chooseAnother: "Elegir otra copia",
  damage: (entries) =>
    entries === "unknown"
      ? "Falta una parte de esta copia, o se ha modificado. Usa el archivo original si lo tienes."
      : `${entries === 1 ? "Se omitirá 1 entrada de esta copia que ha cambiado" : `Se omitirán ${entries} entradas de esta copia que han cambiado`}, por ejemplo por la codificación de un editor. Usa el archivo original si lo tienes.`,
  restIsIntact: "Aun así puedes restaurar el resto.",
  soulIsIntact:
    "Aún puedes continuar solo con tu nara. Tus amigos, cartas, nota y álbum solo volverán si estaban sincronizados.",
  unreadable: "No se pudo abrir ese archivo. Vuelve a elegirlo.",
  check: "Comprobar",
  tooLarge: "Ese archivo es demasiado grande para ser una copia. Elige otro.",
  nothingChosen: "Elige una copia de seguridad o pega su contenido.",
  brokenBond: "Antes se llamaba de otra forma, así que puede que nadie sepa quién es.",
  onlySoul: "La copia no incluye tus amigos, cartas, nota ni álbum, porque no se pudieron leer.",
  friendsStay:
    "Tus amigos, cartas, nota y álbum se quedan con tu nara actual. Guarda una copia para no perderlos.",
  savePresent: (name) => `Guardar una copia de ${name}`,
};

export const unreadable: typeof english.unreadable = {
  title: "No se pudo leer tu nara",
  nothingChanges: "No cambiará nada hasta que inicies sesión o crees un nara nuevo.",
  stored: "Datos guardados",
  createTitle: "O crea un nara nuevo",
  warning: "Se sobrescribirán los datos guardados. Cópialos antes, por si acaso.",
  confirm: "Sobrescribir y crear",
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
  noNicknames: "Las webs nunca muestran apodos, porque nadie revisa lo que la gente escribe.",
  sleepsWhileClosed: "El nara duerme mientras su página está cerrada.",
  noPats: "Aun así pueden acariciarlo, y aquí verás cuántas veces.",
  pats: (count) =>
    `Las visitas han acariciado a tu nara ${count === 1 ? "una vez" : `${count} veces`}.`,
  aboutVillage:
    "Cada persona que lee tu web aparece como un nara que puede saludar, bromear y jugar. No hay apodos ni se puede escribir, así que no hay nada que moderar.",
  villageLink: "Conoce a los naras",
  notOffered: "Este sitio no permite insertar naras.",
  notAName: "Este enlace no indica ningún nara.",
};
