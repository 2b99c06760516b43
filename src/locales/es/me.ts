import type * as english from "../en/me.ts";

export const me: typeof english.me = {
  character: (traits, mood) => `${traits.join(", ")}; ahora ${mood}`,
  places: {
    nara: { label: "Su vida", meaning: "Sus días y sus amigos" },
    album: { label: "Álbum", meaning: "Postales, sellos y partidas" },
    settings: { label: "Ajustes", meaning: "Apodo, idioma, copia de seguridad" },
    about: { label: "Ayuda", meaning: "¿Qué es un nara?" },
    hood: { label: "Bajo el capó", meaning: "Eventos, conexión, cuaderno" },
  },
};

export const notebook: typeof english.notebook = {
  title: "Cuaderno",
  open: "Abrir el cuaderno",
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
    {
      question: "¿Quién puede leer mis cartas?",
      answer:
        "Tú y tu amigo. El servidor solo las guarda cifradas. Con la sincronización activada, una cookie recupera a tu nara si el navegador lo borra. El secreto de esa cookie pasa por el servidor, así que tienes que confiar en quien administra este sitio.",
    },
  ],
  cannotInstall:
    "Esta página no se puede instalar como aplicación, porque su dirección no empieza por https. Pide una dirección así a quien la administra.",
};
