import type * as english from "../en/me.ts";

export const me: typeof english.me = {
  character: (traits, mood) => `${traits.join(", ")}; ahora ${mood}`,
  places: {
    nara: { label: "Su vida", meaning: "Sus días y sus amigos" },
    album: { label: "Álbum", meaning: "Postales, sellos y partidas" },
    notebook: { label: "Cuaderno", meaning: "Un secreto que te guardan tus amigos" },
    settings: { label: "Ajustes", meaning: "Apodo, idioma, copia de seguridad" },
    about: { label: "Ayuda", meaning: "¿Qué es un nara?" },
    hood: { label: "Bajo el capó", meaning: "Para curiosos" },
  },
};

export const notebook: typeof english.notebook = {
  title: "Cuaderno",
  introduction: "Los amigos de tu nara te guardan esta nota. Solo tú puedes leerla.",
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
    onlyHere:
      "Tu nota está guardada en este dispositivo. Tus amigos la recibirán cuando tu nara los encuentre.",
    notKept:
      "Ningún amigo guarda tu nota en este momento. Deja la página abierta hasta que alguno lo haga, o la nota se perderá.",
    keptByFew: (count, wanted) =>
      `${count} de ${wanted} amigos ${count === 1 ? "guarda" : "guardan"} tu nota. Buscando más.`,
    safe: "Tu nota está a salvo con estos amigos.",
  },
  unsavedText: "Texto sin guardar de tu cuaderno",
  draftWarning: "Tu cuaderno tiene texto sin guardar. Cópialo antes, o podría perderse.",
  earlierFound: "Se encontró una nota anterior",
  earlierIsNotKept: "Úsala o cópiala. Se borrará cuando guardes.",
  useEarlier: "Usar esta nota",
  friendsTitle: "Amigos que guardan la nota",
  howSafe: "Tu nota también se guarda en tus dispositivos y en tus copias de seguridad.",
  keptForOthers: (owners) =>
    owners === 0
      ? ""
      : `Tu nara también guarda ${owners === 1 ? "una nota" : `${owners} notas`} de otros.`,
};

export const moving: typeof english.moving = {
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
    scanThere:
      "Escanea este código con el otro dispositivo. Tu nara se muda allí con sus recuerdos y sus souvenirs.",
    packing: "Haciendo las maletas…",
    newCode: "Mostrar un código nuevo",
    typeThere: (isSecondWay) =>
      `${isSecondWay ? "O abre" : "Abre"} esta página en el otro dispositivo, elige Yo › Ajustes › Traer un nara aquí y escribe este código:`,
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
    scanThere:
      "En el otro dispositivo, abre Yo › Ajustes › Mudar a otro dispositivo y escanea allí este código.",
    typeThere: "O escribe allí este código:",
    enterCode: "Si el otro dispositivo muestra un código, escanéalo o escríbelo aquí.",
    fetch: "Traer",
    looking: "Buscando a tu nara…",
    nothingThere: (host) =>
      `No hay ningún nara con este código en ${host}. Usa un código nuevo y abre la misma dirección en los dos dispositivos.`,
  },
  arrived: {
    title: "Nara que llega",
    ready: (name) =>
      `${name} está listo para mudarse aquí. Acéptalo solo si tú iniciaste esta mudanza en tu otro dispositivo.`,
    plaza: (url) => ["Se encuentra con sus vecinos en ", url, "."],
    replaces: (name) => `Reemplaza a ${name}. Durante un día puedes deshacerlo en los ajustes.`,
    accept: (name) => `Traer aquí a ${name}`,
    done: (name) => `${name} ya vive aquí. Se trajo sus recuerdos y sus souvenirs.`,
    close: "Aceptar",
    souvenirsNotStored: "Sus souvenirs no se pudieron guardar aquí. Siguen en el otro dispositivo.",
  },
  kept: {
    title: "Quédate con esta criatura",
    nothingThere: "La criatura no llegó. Vuelve a elegir «Quedármela» en el sitio web.",
    ready: (name) =>
      `${name} puede vivir en esta página desde ahora. Quédatela solo si tú elegiste «Quedármela» en un sitio web. Conserva su nombre, así que ese sitio aún puede reconocerla.`,
    accept: (name) => `Quedarme con ${name}`,
  },
  startAnew: "Empezar con un nara nuevo",
  noNara: {
    introduction:
      "Un nara es una pequeña criatura que vive en tu navegador. Mientras esta página está abierta, conoce a otros.",
    noneYet: "Todavía no tengo un nara",
    stillInSafari:
      "Tu nara sigue en Safari. Ábrelo allí, elige Yo › Ajustes › Mudar a otro dispositivo y copia el código que hay debajo del QR. Luego pégalo aquí.",
  },
  otherDevice: {
    title: "Tu nara está ahora en otro dispositivo",
    explanation: (name) =>
      `${name} vive en el último dispositivo en el que lo abriste. Cuando lo traes de vuelta, allí se detiene.`,
    withMemories: "Traerlo con sus recuerdos",
    withoutMemories: "Traerlo sin los recuerdos nuevos",
  },
  otherTab: {
    title: (name) => `${name} está en otra pestaña`,
    explanation: "Tu nara solo puede estar en una pestaña. Seguirá aquí cuando cierres la otra.",
  },
};

export const meetingPlace: typeof english.meetingPlace = {
  noConnection: "No se puede llegar al servidor. Revisa la conexión y vuelve a intentarlo.",
  notSupported:
    "El servidor de esta página no puede trasladar naras. Guarda una copia en los ajustes y restáurala en el otro dispositivo.",
  codeUsed: "Este código ya se usó. Usa uno nuevo.",
  tooManyFromNetwork:
    "Se han mudado demasiados naras desde esta red. Vuelve a intentarlo en unos minutos.",
  tooManyNow: "Hay demasiados naras mudándose ahora. Vuelve a intentarlo en unos minutos.",
};

export const about: typeof english.about = {
  whatItIs:
    "Un nara es una pequeña criatura que vive en esta página. Nadie más tiene a este. Conoce a otros naras, les hace bromas, lleva sus postales y recuerda lo que oye, vagamente.",
  questions: [
    {
      question: "¿Qué tengo que hacer?",
      answer:
        "Nada. Tiene sus propias ideas y no pasa hambre. Tócalo, ponle un apodo, saluda a un vecino o envía una postal.",
    },
    {
      question: "¿Los vecinos son personas?",
      answer:
        "Algunos son los naras de personas como tú. Su nombre aparece en una etiqueta de color, y van primero. Los demás son residentes. Los residentes son programas: no hay ninguna persona detrás de lo que dicen.",
    },
    {
      question: "¿Y si cierro la página?",
      answer:
        "Tu nara duerme hasta que vuelvas. Entonces los vecinos le cuentan lo que se perdió. En los ajustes puedes ver si tiene una copia de seguridad.",
    },
  ],
  cannotInstall:
    "Esta página no se puede instalar como aplicación, porque su dirección no empieza por https. Pide una dirección así a quien la administra.",
  bringNara: "Ya tengo un nara",
};
