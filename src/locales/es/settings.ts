import type * as english from "../en/settings.ts";

export const settings: typeof english.settings = {
  title: "Ajustes",
  tabs: {
    soul: "Copia de seguridad",
    name: "Nombre",
    devices: "Dispositivos",
    flair: "Insignias",
    manners: "Conducta",
    connection: "Conexión",
    memory: "Memoria",
  },
  cannotInstall:
    "Tu navegador no puede instalar esta página como aplicación, porque su dirección no empieza por https. Pide una dirección así a quien administra este servidor.",
  saved: "Guardado.",
  aboutBadges: (strong) => [
    "Todos los vecinos ven las ",
    strong("insignias"),
    " de tu nara. Cambian solas.",
  ],
  noBadges: "Todavía no tiene insignias.",
};

export const name: typeof english.name = {
  nickname: "Apodo",
  nicknameHint: (most) => `Los demás lo ven junto al nombre. Hasta ${most} caracteres, o nada.`,
  nicknameSaved: "Guardado. Tus vecinos lo verán en unos segundos.",
  tooLong: (most) => `Usa ${most} caracteres como máximo.`,
  badName: {
    empty: "Escribe un nombre.",
    capitals: "Usa minúsculas, cifras y guiones.",
    spaces: "Usa guiones (-) en vez de espacios.",
    hyphenFirst: "Empieza con una letra o una cifra.",
    otherCharacters: "Usa solo a–z, 0–9 y guiones (-).",
  },
  startOver: "Empezar de cero con otro nombre",
  whatChanges:
    "El cuerpo y el carácter de un nara dependen de su nombre. Con otro nombre, el tuyo tendrá otro cuerpo, otro carácter y otra clave. Para los demás será un desconocido, y nadie podrá leer la nota que guardan sus amigos.",
  newName: "Nombre nuevo",
  newNameHint: "Usa minúsculas, cifras y guiones, como en oso-ruidoso-189.",
  preview: "Vista previa",
  startOverAs: (name) => ["Empezar de cero como ", name],
  undoHint:
    "Puedes deshacerlo durante un día, pero los recuerdos se pierden. El álbum se conserva.",
  before: "Ahora",
  after: "Después",
  replacedNaras: "Naras reemplazados",
  aboutReplaced:
    "Durante un día puedes recuperar a un nara que se reemplazó aquí, pero sin sus recuerdos. Si ahora vive en otro dispositivo, allí se detiene.",
  bringBack: (name) => ["Recuperar a ", name],
  replacedWhen: (ago) => `reemplazado ${ago}`,
};

export const manners: typeof english.manners = {
  title: "Conducta",
  switches: {
    readOnly: {
      label: "Solo escuchar",
      meaning: "tu nara dice chau y luego oye a los demás sin decir nada",
    },
    stealth: {
      label: "Privado",
      meaning:
        "los demás conocen su nombre y su aspecto, pero nada de su máquina, su ánimo, su memoria ni su lugar",
    },
    teasesOthers: {
      label: "Hacer bromas",
      meaning: "sin esto, tu nara solo hace bromas cuando se lo pides",
    },
    followsTrends: {
      label: "Seguir modas",
      meaning: "sin esto, tu nara no empieza ni sigue ninguna moda nueva",
    },
  },
  quietHours: {
    label: "Horas de silencio",
    meaning: "sin bromas, sin modas nuevas y con las noticias justas",
  },
  from: "Desde",
  to: "Hasta",
  sameTimes: "Elige dos horas distintas.",
  timesHint: "Cada día, según el reloj de este dispositivo.",
};

export const sound: typeof english.sound = {
  title: "En este dispositivo",
  sound: "Sonidos suaves",
  vibration: "Vibración",
  help: "Cuando tocas a tu nara, y cuando un vecino lo saluda o le hace una broma. Los cambios se aplican al instante.",
};

export const soul: typeof english.soul = {
  introduction: (strong, name) => [
    "La ",
    strong("clave secreta (alma)"),
    " de ",
    name,
    " solo está en este navegador, así que guarda una copia en un lugar seguro. No se la muestres a nadie, porque quien la tenga puede hacerse pasar por tu nara.",
  ],
  saveAsFile: "Guardar como archivo",
  copy: "Copiar",
  show: "Mostrar",
  hide: "Ocultar",
  publicKey: "Clave pública",
  id: "Id",
  bond: "Nombre y alma",
  validBond: "El alma se creó para este nombre",
  brokenBond: "El alma se creó para otro nombre",
  importAnother: "Importar otra alma…",
  copied:
    "Copiada. Pégala en un lugar seguro y luego copia otra cosa, para que no quede en el portapapeles.",
  cannotCopy: "Este navegador no permite copiar. Muestra el alma y cópiala tú.",
  downloaded: (file) => `${file} está en tus descargas.`,
  importing: {
    title: "Importar un alma",
    file: "Archivo del alma",
    pasted: "O su texto",
    name: "Nombre",
    nameHint: "Déjalo vacío para usar el nombre con el que nació el alma.",
    check: "Comprobar",
    tooLarge: "Este archivo es demasiado grande para un alma. Elige otro.",
    nothingChosen: "Elige el archivo de un alma o pega su texto.",
    found: "Alma para importar",
    whose: (name) => ["Este es ", name],
    validBond: "El nombre y el alma se corresponden.",
    brokenBond: "Esta alma se creó para otro nombre, así que los demás verían la insignia 👤.",
    same: "Este es tu nara actual. No hay nada que importar.",
    replaces: (name) => ["Esto reemplaza a ", name, "."],
    wayBack:
      "Puedes recuperarlo durante un día, pero sin sus recuerdos. Guarda antes su alma por si lo quieres más adelante.",
    savePresent: (name) => ["Guardar el alma de ", name],
    confirm: (name) => ["Importar a ", name],
  },
  unreadable: {
    title: "No se puede leer la clave secreta (alma) de tu nara",
    nothingChanges: "Nada cambia hasta que importes un alma o crees un nara nuevo.",
    stored: "Texto guardado",
    importTitle: "Importa una copia",
    createTitle: "O crea un nara nuevo",
    warning: "Esto sobrescribe el texto guardado. Cópialo antes por si lo necesitas.",
    create: "Crear un nara nuevo…",
    confirm: "Sobrescribir y crear",
  },
};
