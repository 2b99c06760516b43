import type * as english from "../en/settings.ts";

export const settings: typeof english.settings = {
  title: "Ajustes",
  nickname: "Apodo",
  nicknameHint: "Todos lo ven antes que el nombre.",
  saved: "Guardado.",
  notSaved: "Cambiado, pero sin guardar. Dura hasta que cierres esta página.",
  manners: "Lo que hace por su cuenta",
  teasesOthers: { label: "Hacer bromas" },
  followsTrends: { label: "Seguir modas" },
  quietHours: { label: "Horas de silencio", meaning: "Sin bromas, modas nuevas ni notificaciones" },
  fromMinute: "Desde",
  toMinute: "Hasta",
  sameTimes: "Elige dos horas distintas.",
  thisDevice: "En este dispositivo",
  language: "Idioma",
  languageNotStored: "Este navegador no puede guardar tu elección. Cambia el idioma del navegador.",
  "without-eyes": { label: "Sin ojos", meaning: "Como los primeros naras" },
  sound: { label: "Sonidos suaves" },
  vibration: { label: "Vibración" },
  keeping: "Conserva a tu nara",
  whyBackup: "No compartas el archivo de tu copia: quien lo tenga puede ser tu nara.",
  saveBackup: "Guardar una copia",
  startOver: "Empezar de cero",
};

export const sync: typeof english.sync = {
  title: "Sincronización",
  toggle: { label: "Respaldar y sincronizar", meaning: "Con cifrado de extremo a extremo" },
  synced: (ago) => `Última copia: ${ago}`,
  states: {
    empty: "Aún no hay nada que respaldar",
    syncing: "Guardando la copia…",
    offline: "Ahora no se puede guardar la copia. Tu nara seguirá intentándolo.",
    quota:
      "Tu copia en el servidor está llena, así que los últimos cambios solo están en este dispositivo. Las cartas nuevas siguen llegando, pero tus amigos no las verán como entregadas hasta que haya espacio o desactives la sincronización.",
    off: "La sincronización está desactivada. Todo se queda en este dispositivo.",
    unsupported: "Este sitio no ofrece sincronización. Todo se queda en este dispositivo.",
  },
  deleting:
    "La sincronización está desactivada. La copia del servidor se borrará en cuanto haya conexión.",
  turnOffWarning:
    "Esto borra la copia del servidor y detiene la sincronización en todos tus dispositivos. Cada carta llegará a un solo dispositivo. Tu llave de acceso, tu enlace de recuperación y la recuperación automática dejarán de funcionar. No se borra nada de este dispositivo.",
  turnOff: "Desactivar y borrar",
};

export const name: typeof english.name = {
  tooLong: (most) => `Usa ${most} caracteres como máximo.`,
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
  newName: "Nombre nuevo",
  newNameHint: "Usa minúsculas, números y guiones, como en oso-ruidoso-189.",
  preview: "Vista previa",
  startOverAs: (name) => `Empezar de cero como ${name}`,
  undoHint:
    "Tienes un día para deshacerlo, pero sus recuerdos se perderán. Te llevas tus ajustes y una copia del álbum.",
  replacedNaras: "Naras reemplazados",
  aboutReplaced:
    "Tienes un día para recuperar a un nara que hayas reemplazado aquí, aunque sin sus recuerdos. Si está abierto en otro dispositivo, allí se cerrará.",
  bringBack: (name) => `Recuperar a ${name}`,
  replacedWhen: (ago) => `reemplazado ${ago}`,
};

export const backup: typeof english.backup = {
  downloaded: (file) => `${file} está en tus descargas.`,
  file: "Archivo de la copia",
  pasted: "O su texto",
  name: "Nombre",
  nameHint: "Déjalo vacío para usar el nombre con el que nació.",
  check: "Comprobar",
  tooLarge: "Este archivo es demasiado grande para ser una copia. Elige otro.",
  nothingChosen: "Elige el archivo de una copia o pega su texto.",
  whose: (name) => `Este es ${name}.`,
  brokenBond: "Antes tenía otro nombre, así que quizá los demás no lo reconozcan.",
  same: "Este es tu nara actual. No hay nada que restaurar.",
  replaces: (name) =>
    `Esto reemplaza a ${name}. Puedes recuperarlo durante un día, pero sin sus recuerdos. Después, solo con su copia.`,
  onlySoul:
    "No se pudieron leer tus amigos, tus cartas, tu nota ni tu álbum, así que no están en ella.",
  friendsStay:
    "Tus amigos, tus cartas, tu nota y tu álbum pertenecen a tu nara actual. Guarda su copia para conservarlos.",
  savePresent: (name) => `Guardar una copia de ${name}`,
  confirm: (name) => `Restaurar a ${name}`,
};

export const unreadable: typeof english.unreadable = {
  title: "No se puede leer tu nara guardado",
  nothingChanges: "Nada cambia hasta que restaures una copia o crees un nara nuevo.",
  stored: "Texto guardado",
  importTitle: "Restaura una copia",
  createTitle: "O crea un nara nuevo",
  warning: "Esto sobrescribe el texto guardado. Cópialo antes por si lo necesitas.",
  confirm: "Sobrescribir y crear",
};
