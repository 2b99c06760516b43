import type * as english from "../../en/views/devices.ts";
import { hasNara } from "../devices.ts";

export const devices: typeof english.devices = {
  code: {
    label: "Código",
    orLink: "Código o enlace de recuperación",
    invalid: "El código no es correcto. Revisa sus 21 caracteres.",
    enterInstead: "Introducir un código",
    showInstead: "Mostrar un código",
    scan: "Escanear",
    camera: "Cámara",
    noCamera: "No se pudo usar la cámara. Escribe el código.",
    picture: "Código QR para el otro dispositivo",
  },
  add: {
    title: "Añadir un dispositivo",
    onlyThisComputer: (host) => `${host} solo funciona en este equipo.`,
    useLan: (command) => [
      "Para usar un teléfono, añade ",
      command,
      " al comando del servidor y abre la dirección que aparezca.",
    ],
    trust:
      "Añade solo dispositivos de confianza. Podrás cerrar su sesión más adelante, pero quien haya copiado a tu nara desde allí lo conservará.",
    scanThere: "Escanea este código con tu otro dispositivo para usar tu nara también allí.",
    preparing: "Generando un código…",
    spent: "El código ya se ha usado o ha caducado.",
    newCode: "Generar otro código",
    typeThere: (address) => ["Para escribir el código, abre ", address, " en tu otro dispositivo:"],
    openHere: (host) => `Abrir ${host} en este dispositivo`,
    warning:
      "El código es de un solo uso y caduca en cinco minutos. No lo compartas: quien lo tenga puede quedarse con tu nara.",
    enterCode:
      "Escanea o escribe el código que aparece en tu otro dispositivo. Nunca uses uno de un mensaje o de una web: quien lo envió se quedaría con tu nara.",
    send: "Enviar",
    sending: "Enviando a tu nara…",
    sent: "Enviado. Continúa en tu otro dispositivo.",
    notSynced:
      "Tus últimos cambios aún no se han sincronizado, así que tardarán en aparecer en tu otro dispositivo.",
    noSync:
      "La sincronización está desactivada, así que tus amigos, tus cartas y tu álbum no se transferirán. Para llevártelos, guarda una copia y restáurala en el otro dispositivo.",
  },
  mainDomain: {
    title: "Dirección principal",
    address: (origin) => ["La dirección principal de este sitio es ", origin, "."],
    withSync:
      "Para usar tu nara allí, elige «Añadir un dispositivo». Tendrás que volver a configurar las llaves de acceso y las notificaciones.",
    withoutSync:
      "Para usar tu nara allí, guarda una copia, abre ese enlace y elige «Usar una copia de seguridad».",
  },
  signIn: {
    title: hasNara,
    passkey: "Iniciar sesión con llave de acceso",
    file: "Usar una copia de seguridad",
    openThere: "En tu otro dispositivo, ve a Yo › Ajustes › Añadir un dispositivo.",
    enterThere: "Elige allí «Introducir un código» y escanea o escribe este:",
    stillInSafari:
      "¿Tienes tu nara en Safari? Ábrelo allí, ve a Yo › Ajustes › Añadir un dispositivo, copia el código y pégalo aquí.",
    linkOpened: "Este enlace solo sirve una vez. Úsalo en el navegador donde quieras tu nara.",
    useLink: "Añadir este dispositivo",
    continue: "Continuar",
    looking: "Buscando a tu nara…",
  },
  found: {
    title: "Nara encontrado",
    caution:
      "Continúa solo si este enlace, código o archivo es tuyo. Si te lo ha enviado alguien, podría leer todo lo que escribas, aunque el nombre coincida.",
    same: "Ya estás usando este nara aquí.",
    replaces: (name) =>
      `Este nara no es ${name}, el que usas aquí. Reemplazará a ${name}, que podrás recuperar en Ajustes con sus amigos y sus cartas.`,
    accept: (name) => `Continuar como ${name}`,
    cancel: "Cancelar",
  },
  list: {
    kind: (browser, system) =>
      browser && system
        ? `${browser} en ${system}`
        : (browser ?? system ?? "Dispositivo desconocido"),
    confirm: "Cerrar su sesión",
    working: "Cerrando su sesión…",
    notYet: "Sesión aún abierta: falta que el servidor lo confirme",
    thisDevice: "Este dispositivo",
    lastUsed: (ago) => `Último uso: ${ago}`,
    warning:
      "La próxima vez que se conecte, ese dispositivo borrará a tu nara y sus datos. Sus notificaciones cesan al momento. Se perderá lo que aún no haya sincronizado.",
    limits:
      "Cerrar una sesión no recupera las copias: quien haya copiado tu alma o una copia de seguridad sigue siendo tu nara. Un dispositivo que no vuelva a conectarse conserva lo que tiene.",
    done: "Se ha cerrado la sesión de ese dispositivo. Si tenía tu enlace de recuperación o una llave de acceso, sustitúyelos o quítalos abajo.",
    otherWays: "Otras formas de volver a entrar",
    backup: "Con una copia de seguridad siempre podrás volver a entrar, quites lo que quites aquí.",
    needsSync: "Para ver tus dispositivos y cerrar sus sesiones hace falta la sincronización.",
  },
  recovery: {
    withPasskey:
      "Con una llave de acceso o un enlace de recuperación puedes recuperar a tu nara en cualquier dispositivo, con tus amigos y tus cartas.",
    withLink:
      "Con un enlace de recuperación puedes recuperar a tu nara en cualquier dispositivo, con tus amigos y tus cartas.",
    notOffered:
      "Este sitio no ofrece llaves de acceso ni enlaces de recuperación. Guarda una copia de seguridad.",
    needsSync:
      "Las llaves de acceso y los enlaces de recuperación necesitan la sincronización. Actívala o guarda una copia.",
    link: "Enlace de recuperación",
    passkey: (domain) => (domain ? `Llave de acceso para ${domain}` : "Llave de acceso"),
    created: (date) => `Se creó el ${date}`,
    replace: "Sustituir",
    remove: "Quitar",
    warnings: {
      link: "Este enlace dejará de funcionar, esté donde esté guardado. La sesión seguirá abierta en tus dispositivos, y una copia de seguridad seguirá sirviendo.",
      passkey:
        "Esta llave de acceso dejará de funcionar. La sesión seguirá abierta en tus dispositivos, y una copia de seguridad seguirá sirviendo.",
    },
    removed: "Ya no funciona.",
    addPasskey: "Crear una llave de acceso",
    passkeyAdded:
      "Tu llave de acceso está lista. Solo funciona en esta dirección, así que guarda también el enlace de recuperación.",
    showLink: "Mostrar el enlace de recuperación",
    keepLink:
      "Guarda este enlace en un lugar seguro, como un gestor de contraseñas. Quien lo tenga puede usar tu nara y leer tus cartas.",
  },
  signOut: {
    title: "Cerrar sesión",
    anyway: "Cerrar sesión de todos modos",
    explanation:
      "Tu nara y todos sus datos se borrarán de este dispositivo. La sesión seguirá abierta en los demás.",
    otherAddresses:
      "Si has usado tu nara en otra dirección de este sitio, cierra la sesión allí también. Una llave de acceso solo funciona en la dirección donde la creaste.",
    syncing: "Sincronizando…",
    risks: {
      none: "Todo está guardado. Para volver a entrar necesitarás tu llave de acceso o tu enlace de recuperación.",
      onlyCopy:
        "Puede que tu nara solo exista aquí. Sin una copia de seguridad, lo perderás para siempre.",
      unsynced:
        "Tus últimos cambios solo están en este dispositivo. Sin una copia de seguridad, los perderás.",
      onlyLink: "Guarda primero este enlace. Lo necesitarás para volver a entrar.",
      noWayBack:
        "No tienes enlace de recuperación, ni consta ninguna llave de acceso para esta dirección. Sin otro dispositivo o una copia de seguridad, quizá no puedas volver a entrar.",
      unknown:
        "Se perderán los cambios que este dispositivo no haya sincronizado. Para comprobarlo, elige antes «Usar aquí».",
    },
    alsoReplaced:
      "También se borrarán los naras que reemplazaste en este dispositivo, así que guarda antes sus datos en Ajustes:",
  },
  erase: {
    title: "Eliminar mi nara",
    everywhere: (name) =>
      `Se eliminará a ${name} del servidor y de este dispositivo, junto con tu lista de amigos, tus cartas, tu álbum y tu nota. También dejará de funcionar en tus otros dispositivos.`,
    onlyHere: (name) =>
      `Se eliminará a ${name} de este dispositivo, junto con tu lista de amigos, tus cartas, tu álbum y tu nota. Este sitio no guarda ninguna copia, así que no afecta a otros dispositivos ni a tus copias de seguridad.`,
    untilRestart: (name) =>
      `Se eliminará a ${name} del servidor y de este dispositivo, junto con tu lista de amigos, tus cartas, tu álbum y tu nota. Este sitio no guarda datos de forma permanente, así que podría volver más adelante desde otro dispositivo o una copia de seguridad.`,
    unknownScope: (name) =>
      `Se eliminará a ${name} del servidor y de este dispositivo, junto con tu lista de amigos, tus cartas, tu álbum y tu nota. Puede ser definitivo, aunque tengas una copia de seguridad, pero este sitio no lo ha confirmado.`,
    final:
      "No se puede deshacer, ni siquiera con una copia de seguridad, una llave de acceso o un enlace de recuperación.",
    others: "Tus amigos conservarán tus cartas, y recibirán las que ya hayas enviado.",
    othersHere: "Tus amigos conservarán las cartas que ya hayan recibido.",
    alsoReplaced:
      "También se eliminarán, de la misma forma, los naras que reemplazaste en este dispositivo. Para conservar alguno, guarda antes sus datos y quítalo en «Naras reemplazados»:",
    confirm: "Entiendo que perderé a mi nara para siempre",
    confirmHere: "Entiendo que esta puede ser la única copia de mi nara",
    button: (name) => `Eliminar a ${name}`,
    deleting: "Eliminando…",
  },
  erased: {
    title: (name) => `Se ha eliminado a ${name}`,
    explanation:
      "Este nara se eliminó desde otro dispositivo, o lo eliminó quien administra este sitio. Ya no se puede usar aquí, ni siquiera con una copia de seguridad.",
    stillHere:
      "Las cartas, la nota y el álbum que haya en este dispositivo pueden ser la última copia. Puedes guardarlos en un archivo.",
    save: "Guardar sus datos",
    remove: "Quitar de este dispositivo",
  },
  noNara: {
    reasons: {
      unavailable:
        "No se puede conectar con el servidor. Si tenías un nara en este navegador, volverá en cuanto haya conexión.",
      "not-found":
        "Tenías un nara en este navegador, pero no se encuentra su copia. Inténtalo más tarde o inicia sesión de otra forma.",
      erased: "Tu nara se ha eliminado.",
      "by-other-device":
        "La sesión de este dispositivo se cerró desde otro, así que el nara y sus datos se han borrado de aquí.",
    },
    newHere: "¿Es tu primera vez? Un nara es una criaturita que vive en tu navegador.",
    startAnew: "Empezar con un nara nuevo",
  },
  otherDevice: {
    title: "Tu nara está abierto en otro dispositivo",
    explanation: (name) => `${name} solo puede estar en un dispositivo a la vez.`,
    linkedTitle: "Dispositivo añadido",
    linked: (name) =>
      `${name} ya está también en tu otro dispositivo. Solo se despierta en uno a la vez: el último que hayas usado.`,
    unsent: {
      changes:
        "Por ahora, tus últimos cambios solo están en este dispositivo. Deja esta página abierta y se enviarán en cuanto haya conexión.",
      mail: "Tus últimas cartas aún no se han enviado. Deja esta página abierta y se enviarán en cuanto haya conexión.",
      quota:
        "Tus últimos cambios solo están en este dispositivo, porque tu copia en línea está llena.",
    },
    syncOff:
      "La sincronización está desactivada. Cada carta llega a un solo dispositivo. Tus cambios y las postales sin enviar se quedan en este.",
    useHere: "Usar aquí",
  },
  otherTab: {
    title: (name) => `${name} ya está en otra pestaña`,
    explanation: "Cierra la otra pestaña para seguir aquí.",
  },
};
