import type * as english from "../en/me.ts";

export const me: typeof english.me = {
  character: (traits, mood) => `${traits.join(", ")} · ${mood}`,
  places: {
    nara: { label: "Perfil", meaning: "Cómo te ven los vecinos" },
    album: { label: "Álbum", meaning: "Sueños, regalos y postales" },
    settings: { label: "Ajustes", meaning: "Nombre, idioma, copia de seguridad" },
    about: { label: "Ayuda", meaning: "¿Qué es un nara?" },
    hood: { label: "Entre bastidores", meaning: "Eventos, conexión, cuaderno" },
  },
};

export const notebook: typeof english.notebook = {
  title: "Cuaderno",
  open: "Abrir el cuaderno",
  introduction: "Una nota privada. Tus vecinos guardan copias cifradas que solo tú puedes leer.",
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
    notKept:
      "No hay ninguna copia de tu nota. No cierres esta página hasta que un vecino la guarde, o la perderás.",
    keptByFew: (count, wanted) => `Copias guardadas: ${count} de ${wanted}. Buscando más vecinos…`,
    safe: "Tu nota está a salvo con estos vecinos.",
  },
  unsavedText: "Texto sin guardar de tu cuaderno",
  draftWarning: "Tienes texto sin guardar en el cuaderno. Cópialo antes para no perderlo.",
  earlierFound: "Hay una nota anterior",
  earlierIsNotKept: "Se borrará al guardar, así que úsala o cópiala antes.",
  useEarlier: "Usar esta nota",
  friendsTitle: "Confidentes",
  keptForOthers: (owners) =>
    owners === 0
      ? ""
      : `Tu nara cuida ${owners === 1 ? "una nota ajena" : `${owners} notas ajenas`}.`,
};

export const about: typeof english.about = {
  whatItIs:
    "Un nara es una criaturita que vive en esta página, y no hay otro como el tuyo. Bromea con los vecinos, les lleva las postales y se acuerda de todo, más o menos.",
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
    {
      question: "¿Los vecinos son personas de verdad?",
      answer:
        "Los que llevan el nombre en una etiqueta de color, sí. Los demás son residentes, personajes que viven en la aldea. Cuando te tomen confianza, te contarán su historia y te traerán algún que otro regalo.",
    },
    {
      question: "¿Quién puede leer mis cartas?",
      answer:
        "Tú y quien las recibe, salvo que se denuncie una carta. El servidor solo las guarda cifradas. Con la sincronización activada, una cookie recupera a tu nara si el navegador lo borra. El secreto de esa cookie pasa por el servidor, así que tienes que confiar en quien administra este sitio.",
    },
  ],
  cannotInstall:
    "Este sitio no usa https, así que no se puede instalar como app. Pide a quien lo administra que lo active.",
};
