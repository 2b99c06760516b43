import type * as english from "../en/me.ts";

export const me: typeof english.me = {
  moodAndUptime: (mood, uptime) => `${mood}, despierto desde hace ${uptime}`,
  aboutBarrio: "Su barrio depende de lo rápido que responden sus vecinos, así que puede cambiar.",
  itsLife: "Su vida",
  belongings: "Lo que guarda",
  album: "Álbum",
  albumContents: "postales, sellos, partidas, actas",
  clout: "Fama",
  checkpoints: "Actas",
  voting: "votación en curso",
  notebook: "Cuaderno",
  noteInDanger: "no está a salvo",
  noteKeptBy: (confidants) => (confidants === 1 ? "lo guarda 1" : `lo guardan ${confidants}`),
  memories: "Todos los recuerdos",
  settings: "Ajustes",
  backup: "Copia de seguridad",
  backupContents: "clave secreta",
  name: "Nombre",
  devices: "Dispositivos",
  manners: "Conducta",
  connection: "Conexión",
  memory: "Memoria",
  language: "Idioma",
  languageNotStored:
    "Este navegador no deja que la página guarde tu elección. Cambia el idioma del navegador.",
};

export const notebook: typeof english.notebook = {
  title: "Cuaderno",
  introduction:
    "Tus amigos te guardan esta nota. Está cifrada con tu alma, así que no pueden leerla. No se guarda en este navegador. Con tu alma puedes leerla en cualquier parte. Se pierde si todos estos amigos se detienen mientras tu nara no está, por ejemplo cuando su servidor se reinicia.",
  note: "Tu nota",
  tooLong: (bytes) => `A la nota le ${bytes === 1 ? "sobra 1 byte" : `sobran ${bytes} bytes`}.`,
  notSaved: "Aún sin guardar.",
  discard: "Descartar cambios",
  saving: "Guardando…",
  saved: "Guardada.",
  safety: {
    offline: "Sin conexión. Cuando vuelva, tu nara pedirá tu nota a tus amigos.",
    searching: "Pidiendo tu nota a tus amigos…",
    noNote: "Ningún amigo te guarda una nota.",
    unreachable:
      "Tu nara no puede contactar con sus amigos. Deja la página abierta, por si han perdido tu nota.",
    notKept:
      "Ningún amigo guarda tu nota en este momento. Deja la página abierta hasta que alguno lo haga, o la nota se perderá.",
    keptByFew: (count, wanted) =>
      `${count} de ${wanted} amigos ${count === 1 ? "guarda" : "guardan"} tu nota. Buscando más.`,
    safe: "Tu nota está a salvo mientras uno de estos amigos siga en línea.",
  },
  unsavedText: "Texto sin guardar de tu cuaderno",
  beforeLoss: {
    draft: "Tu cuaderno tiene texto sin guardar. Cópialo antes, o podría perderse.",
    earlier: "Tu cuaderno muestra una nota anterior. Cópiala antes, o podría perderse.",
    onlyCopy:
      "Puede que tu nara tenga la única copia de tu nota. Copia antes el texto del cuaderno, o podría perderse.",
  },
  earlierFound: "Se encontró una nota anterior",
  earlierIsNotKept: "Úsala o cópiala. Si no, podría perderse cuando cierres la página.",
  useEarlier: "Usar esta nota",
  friendsTitle: "Amigos que la guardan",
  friendsCount: (count, wanted) => `${count} de ${wanted}`,
  friendsList: "Amigos que guardan la nota",
  noFriends: "Ninguno en este momento.",
  confirmed: (ago) => `confirmó ${ago}`,
  keptForOthers: (owners, room) => {
    if (owners === 0) return `Tu nara no guarda notas de otros. Tiene espacio para ${room}.`;
    const notes = owners === 1 ? "la nota de otro nara" : `las notas de otros ${owners} naras`;
    return `Tu nara guarda ${notes}, que solo su dueño puede leer. Tiene espacio para ${room}.`;
  },
};

export const moving: typeof english.moving = {
  introduction: (name) => [
    name,
    " vive en un solo dispositivo a la vez: el último en el que lo abriste. Cuando se muda, se lleva sus recuerdos y sus souvenirs.",
  ],
  moveAway: "Mudar a otro dispositivo",
  bringHere: "Traer un nara aquí",
  code: {
    label: "Código",
    invalid: "Un código tiene 20 letras y cifras.",
    scan: "Escanear",
    camera: "Cámara",
    noCamera: "No se puede usar la cámara. Escribe el código.",
    picture: "Código QR para el otro dispositivo",
  },
  away: {
    onlyThisComputer: (host, command) => [
      `Un teléfono no puede abrir esta página en ${host}, porque esa dirección solo funciona en este equipo. El servidor debe ejecutarse con `,
      command,
      ". En el teléfono, abre la dirección que muestra.",
    ],
    scanThere: "Escanea este código con la cámara del otro dispositivo.",
    packing: "Haciendo las maletas…",
    newCode: "Mostrar un código nuevo",
    typeThere: (italic, isSecondWay) => [
      `${isSecondWay ? "O abre" : "Abre"} esta página en el otro dispositivo, elige `,
      italic("Yo"),
      ", ",
      italic("Dispositivos"),
      ", ",
      italic("Traer un nara aquí"),
      " y escribe este código:",
    ],
    warning:
      "El código sirve una vez, durante cinco minutos. No se lo muestres a nadie más, porque quien lo tenga se queda con tu nara.",
    enterCode:
      "Si el otro dispositivo muestra un código, escanéalo o escríbelo aquí. Nunca escribas un código de un mensaje o de un sitio web: quien lo envió se quedaría con tu nara.",
    send: "Enviar",
    sending: "Enviando a tu nara…",
    sent: "Enviado. Continúa en el otro dispositivo.",
  },
  here: {
    title: "Trae aquí a tu nara",
    scanThere: (italic) => [
      "En el otro dispositivo, abre ",
      italic("Yo"),
      ", ",
      italic("Dispositivos"),
      ", ",
      italic("Mudar a otro dispositivo"),
      " y escanea allí este código.",
    ],
    typeThere: "O escribe allí este código:",
    enterCode: "Si el otro dispositivo muestra un código, escanéalo o escríbelo aquí.",
    fetch: "Traer",
    looking: "Buscando a tu nara…",
    nothingThere: (host) =>
      `No hay ningún nara con este código en ${host}. Usa un código nuevo y abre la misma dirección en los dos dispositivos.`,
  },
  arrived: {
    title: "Nara que llega",
    ready: (name) => [
      name,
      " está listo para mudarse aquí. Acéptalo solo si tú iniciaste esta mudanza en tu otro dispositivo.",
    ],
    plaza: (url) => ["Se encuentra con otros en la plaza ", url, "."],
    replaces: (italic, name) => [
      "Reemplaza a ",
      name,
      ". Puedes deshacerlo durante un día (",
      italic("Yo"),
      ", ",
      italic("Nombre"),
      ").",
    ],
    accept: (name) => ["Traer aquí a ", name],
    done: (name) => [name, " ya vive aquí. Se trajo sus recuerdos y sus souvenirs."],
    close: "Aceptar",
    souvenirsNotStored: "Sus souvenirs no se pudieron guardar aquí. Siguen en el otro dispositivo.",
  },
  kept: {
    title: "Quédate con esta criatura",
    nothingThere: "La criatura no llegó. Vuelve a elegir «Quedármela» en el sitio web.",
    ready: (name) => [
      name,
      " puede vivir en esta página desde ahora. Quédatela solo si tú elegiste «Quedármela» en un sitio web. Conserva su nombre, así que ese sitio aún puede reconocerla.",
    ],
    accept: (name) => ["Quedarme con ", name],
  },
  startAnew: "Empezar con un nara nuevo",
  noNara: {
    introduction:
      "Un nara es una pequeña criatura que vive en tu navegador. Mientras esta página está abierta, conoce a otros.",
    noneYet: "Todavía no tengo un nara",
    stillInSafari: (italic) => [
      "Tu nara sigue en Safari. Ábrelo allí, elige ",
      italic("Yo"),
      ", ",
      italic("Dispositivos"),
      ", ",
      italic("Mudar a otro dispositivo"),
      " y copia el código que hay debajo del QR. Luego pégalo aquí.",
    ],
  },
  otherDevice: {
    title: "Tu nara está ahora en otro dispositivo",
    explanation: (name) => [
      name,
      " vive en el último dispositivo en el que lo abriste. Cuando lo traes de vuelta, allí se detiene.",
    ],
    withMemories: "Traerlo con sus recuerdos",
    withoutMemories: "Traerlo sin los recuerdos nuevos",
  },
  otherTab: {
    title: (name) => [name, " está en otra pestaña"],
    explanation: "Tu nara solo puede estar en una pestaña. Seguirá aquí cuando cierres la otra.",
  },
};

export const meetingPlace: typeof english.meetingPlace = {
  noConnection: "No se puede llegar al servidor. Revisa la conexión y vuelve a intentarlo.",
  notSupported:
    "El servidor de esta página no puede trasladar naras. Guarda la clave secreta (alma) de tu nara como archivo e impórtala en el otro dispositivo (Yo, Copia de seguridad).",
  codeUsed: "Este código ya se usó. Usa uno nuevo.",
  tooManyFromNetwork:
    "Se han mudado demasiados naras desde esta red. Vuelve a intentarlo en unos minutos.",
  tooManyNow: "Hay demasiados naras mudándose ahora. Vuelve a intentarlo en unos minutos.",
};

export const about: typeof english.about = {
  whatItIs: (nara) => [
    "Esto es un ",
    nara,
    ", una pequeña criatura con alma propia. Vive en esta página, y nadie más tiene a este. Va a la plaza, dice hola, conoce a naras de otras máquinas y recuerda lo que oye, vagamente.",
  ],
  howItLives: (chau) => [
    "No tienes que hacer nada. Vive mientras la página está abierta. Cuando la cierras, dice ",
    chau,
    ", conserva su alma y olvida el resto hasta que los demás se lo vuelven a contar.",
  ],
  bringNara: "Ya tengo un nara",
};
