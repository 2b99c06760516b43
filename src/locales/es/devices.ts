import type * as english from "../en/devices.ts";

export const devices: typeof english.devices = {
  code: {
    label: "Código",
    invalid: "Revisa que el código esté bien escrito. Tiene 21 letras y cifras.",
    enterInstead: "Introducir un código",
    showInstead: "Mostrar un código",
    scan: "Escanear",
    camera: "Cámara",
    noCamera: "No se puede usar la cámara. Escribe el código.",
    picture: "Código QR para el otro dispositivo",
  },
  add: {
    title: "Añadir un dispositivo",
    onlyThisComputer: (host, command) => [
      `Un teléfono no puede abrir esta página en ${host}, porque esa dirección solo funciona en este equipo. El servidor debe ejecutarse con `,
      command,
      ". En el teléfono, abre la dirección que muestra.",
    ],
    scanThere: "Escanea este código con el otro dispositivo para usar tu nara también allí.",
    preparing: "Preparando…",
    newCode: "Mostrar un código nuevo",
    typeThere: (isSecondWay) =>
      `${isSecondWay ? "O abre" : "Abre"} esta página en el otro dispositivo, elige «Ya tengo un nara» y escribe este código:`,
    warning:
      "El código sirve una vez, durante cinco minutos. No lo compartas: quien lo tenga se queda con tu nara.",
    enterCode:
      "Si el otro dispositivo muestra un código, escanéalo o escríbelo aquí. Nunca escribas un código de un mensaje o de un sitio web: quien lo envió se quedaría con tu nara.",
    send: "Enviar",
    sending: "Enviando a tu nara…",
    sent: "Enviado. Continúa en el otro dispositivo.",
    notSynced:
      "Tus últimos cambios no están guardados en el servidor, así que por ahora no aparecerán en el otro dispositivo.",
    noSync:
      "La sincronización está desactivada, así que tus amigos, tus cartas y tu álbum no se transferirán. Para llevártelos, guarda una copia y restáurala en el otro dispositivo.",
  },
  signIn: {
    title: "Ya tengo un nara",
    passkey: "Entrar con una llave de acceso",
    link: "Usar un enlace de recuperación",
    device: "Usar otro dispositivo",
    file: "Usar una copia de seguridad",
    pasteLink: "Pega tu enlace de recuperación",
    openThere: "En el otro dispositivo, abre Yo › Ajustes › Añadir un dispositivo.",
    enterThere: "Elige allí «Introducir un código» y escanea o escribe este:",
    enterHere: "Luego escanea o escribe aquí su código.",
    stillInSafari:
      "¿Tu nara está en Safari? Ábrelo allí, elige Yo › Ajustes › Añadir un dispositivo y copia el código. Luego pégalo aquí.",
    continue: "Continuar",
    looking: "Buscando a tu nara…",
  },
  found: {
    title: "Nara encontrado",
    ready: (name) =>
      `Este es ${name}. Continúa solo si es tuyo. Si alguien te envió este enlace o código, podría leer todo lo que escribas.`,
    replaces: (name) =>
      `Reemplaza a ${name} en este dispositivo. Durante un día puedes deshacerlo en Ajustes.`,
    accept: (name) => `Continuar como ${name}`,
    cancel: "Cancelar",
  },
  kept: {
    title: "Quédate con esta criatura",
    nothingThere: "La criatura no llegó. Vuelve a elegir «Quedármela» en el sitio web.",
    ready: (name) =>
      `${name} puede vivir en esta página desde ahora. Quédatela solo si tú elegiste «Quedármela» en un sitio web. Conserva su nombre, así que ese sitio aún puede reconocerla.`,
    accept: (name) => `Quedarme con ${name}`,
  },
  offer: {
    why: "Asegúrate de poder recuperar a tu nara si pierdes este dispositivo.",
    setUp: "Configurar la recuperación",
    saveBackup: "Guardar una copia",
    decline: "No, gracias",
  },
  recovery: {
    withPasskey:
      "Con una llave de acceso o un enlace de recuperación, tu nara vuelve en cualquier dispositivo, con sus amigos y sus cartas.",
    withLink:
      "Con un enlace de recuperación, tu nara vuelve en cualquier dispositivo, con sus amigos y sus cartas.",
    needsSync:
      "Las llaves de acceso y los enlaces de recuperación solo funcionan con la sincronización activada. Guarda una copia en su lugar.",
    passkeys: (count) => `Has creado ${count === 1 ? "una llave" : `${count} llaves`} de acceso.`,
    addPasskey: "Crear una llave de acceso",
    passkeyAdded:
      "Tu llave de acceso está lista. Guarda también el enlace de recuperación, por si la pierdes.",
    showLink: "Mostrar el enlace de recuperación",
    keepLink:
      "Guarda este enlace en un lugar seguro, como un gestor de contraseñas. Quien lo tenga puede usar tu nara y leer tus cartas.",
  },
  signOut: {
    title: "Cerrar sesión",
    anyway: "Cerrar sesión de todos modos",
    explanation:
      "Tu nara y todos sus datos se borrarán de este dispositivo. La sesión seguirá abierta en los demás.",
    syncing: "Sincronizando…",
    risks: {
      none: "Todo está guardado. Para volver a entrar necesitarás tu llave de acceso o tu enlace de recuperación.",
      onlyCopy:
        "Puede que tu nara solo exista aquí. Sin una copia de seguridad, lo perderás para siempre.",
      unsynced:
        "Tus últimos cambios solo están en este dispositivo. Sin una copia de seguridad, los perderás.",
      onlyLink: "Guarda primero este enlace. Lo necesitarás para volver a entrar.",
      noWayBack:
        "No tienes llave de acceso ni enlace de recuperación. Sin otro dispositivo o una copia de seguridad, no podrás volver a entrar.",
      unknown:
        "Se perderán los cambios que este dispositivo no haya sincronizado. Para comprobarlo, elige antes «Usar aquí».",
    },
    alsoReplaced: "También se borrarán los naras que reemplazaste en este dispositivo.",
  },
  noNara: {
    reasons: {
      requested:
        "Un nara es una pequeña criatura que vive en tu navegador. Mientras esta página está abierta, conoce a otros.",
      unavailable:
        "No se puede conectar con el servidor. Si tenías un nara en este navegador, espera: volverá en cuanto haya conexión.",
      "not-found":
        "Este navegador tenía un nara, pero el servidor no encontró su copia. Inténtalo más tarde o entra de otra forma.",
    },
    startAnew: "Empezar con un nara nuevo",
  },
  otherDevice: {
    title: "Tu nara está abierto en otro dispositivo",
    explanation: (name) => `${name} solo puede estar en un dispositivo a la vez.`,
    syncOff: "La sincronización está desactivada. Cada carta llega a un solo dispositivo.",
    useHere: "Usar aquí",
  },
  otherTab: {
    title: (name) => `${name} está en otra pestaña`,
    explanation: "Tu nara solo puede estar en una pestaña. Seguirá aquí cuando cierres la otra.",
  },
  errors: {
    noConnection: "No se puede conectar con el servidor. Revisa la conexión y vuelve a intentarlo.",
    busy: "El servidor está ocupado. Vuelve a intentarlo en unos minutos.",
    codeUsed: "Este código ya se usó. Genera uno nuevo.",
    unknownCode: (host) =>
      `Este código es incorrecto, ya se usó o caducó. Genera uno nuevo y comprueba que tienes abierto ${host} en los dos dispositivos.`,
    badLink: "El enlace está incompleto. Comprueba que lo copiaste entero.",
    notFound:
      "El servidor no tiene ninguna copia de este nara. Puede que se haya desactivado la sincronización. Usa otro dispositivo o una copia de seguridad.",
    passkeyCancelled:
      "La solicitud de la llave de acceso se canceló o falló. Vuelve a intentarlo o usa un enlace de recuperación.",
    passkeyUnsupported:
      "Este proveedor de llaves de acceso no es compatible con nara. Usa un enlace de recuperación.",
  },
};
