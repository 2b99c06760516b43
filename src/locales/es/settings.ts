import type * as english from "../en/settings.ts";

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
    "Si no lo eliminas, tu nara anterior seguirá en el servidor con su apodo, y sus amigos podrán seguir escribiéndole. Tus otros dispositivos, tu llave de acceso y tu enlace de recuperación seguirán vinculados a él.",
  whatStaysWithoutSync:
    "Si no lo eliminas, tu nara anterior seguirá en este dispositivo. Tus otros dispositivos seguirán vinculados a él.",
  deleteEverywhere: "Eliminar en todas partes",
  comesAlong: "Te llevas tus ajustes y una copia del álbum.",
  newName: "Nombre nuevo",
  newNameHint: "Usa minúsculas, números y guiones, como en oso-ruidoso-189.",
  preview: "Vista previa",
  startOverAs: (name) => `Empezar de cero como ${name}`,
  undoHint: "Puedes deshacerlo en Ajustes, pero sus recuerdos se perderán.",
  replacedNaras: "Naras reemplazados",
  aboutReplaced:
    "Un nara reemplazado se queda en este dispositivo hasta que lo quites. Puedes recuperarlo con sus amigos y cartas, aunque sin sus recuerdos. Si está abierto en otro dispositivo, allí se cerrará.",
  bringBack: (name) => `Recuperar a ${name}`,
  remove: "Quitar",
  removeWarning: (name) =>
    `Puede que esta sea la única copia de ${name} y de sus amigos, cartas, nota y álbum. Si la quitas, no podrás deshacerlo, y no se eliminará del servidor ni de otros dispositivos.`,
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
