import type { notebookTexts } from "../en/notebook.ts";

export const notebook: typeof notebookTexts = {
  topic: "notebook",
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
