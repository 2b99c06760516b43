import type * as english from "../en/post.ts";
import { common } from "./common.ts";

export const postcards: typeof english.postcards = {
  title: "Postales",
  introduction:
    "Una postal es pública y no tiene destinatario. Viaja de nara en nara. Cada uno la firma y la sella, y el último te la trae de vuelta.",
  message: "Mensaje",
  messagePlaceholder: "Saludos desde…",
  address: ["Una vuelta por la aldea", "y de regreso a"],
  everybodyReads: "Todos los naras del camino pueden leerla.",
  emptyMessage: "Escribe primero un mensaje.",
  tooLong: (over) =>
    `Al mensaje le ${over === 1 ? "sobra 1 carácter" : `sobran ${over} caracteres`}.`,
  lengthSlash: " de ",
  send: "Enviar",
  sending: "Enviando…",
  accepted: "Tu nara tiene tu postal.",
  underWayTitle: "Aún no han vuelto",
  waits: "Espera hasta que tu nara alcance a un vecino. Entonces tu nara la enviará.",
  notBack: "No ha vuelto. Quizá nadie la recibió.",
  sendAgain: "Enviar de nuevo",
  discard: "Borrar",
  perhapsLost: (since) => `Lleva ${since} fuera. Quizá se perdió, pero aún puede volver.`,
  seenBy: (since, names) => `Lleva ${since} en camino, vista por ${common.listNames(names)}.`,
  takenBy: (since, name) => `Lleva ${since} en camino, recogida por ${name}.`,
  underWay: (since) => `Lleva ${since} en camino.`,
  returnedTitle: "De vuelta",
  watchJourney: "Mira el viaje de tu última postal",
  returnedList: "Postales que volvieron, la más reciente primero",
  journey: (hops, tookMs) => {
    const count = hops === 1 ? "1 parada" : `${hops} paradas`;
    if (tookMs === undefined) return count;
    return `${count} en ${tookMs < 1000 ? "menos de 1 s" : common.duration(tookMs)}`;
  },
  returned: (journey, ago) => `${journey}, volvió ${ago}`,
  answersAfter: "Respuestas después de esta postal:",
  stamp: "Sello",
  signed: "firmada",
  signaturesChecked: (count) =>
    `Cada nara firmó el mensaje y todas las paradas anteriores a la suya. Tu nara comprobó ${count === 1 ? "la firma" : `las ${count} firmas`}.`,
  carriedTitle: "Postales de otros",
  carriedHelp: "Tu nara las leyó y las pasó.",
  from: (sender, ago) => ["De ", sender, `, ${ago}`],
  answeredWith: (stamp) => ["Respondiste con ", stamp],
  answerWithStamp: "Responder con un sello",
  sheetTitle: "Postal",
  notFound:
    "Tu nara no recuerda esta postal, y no está en tu álbum. Solo el nara que la envió puede mostrarla.",
  cannotReturn: "Ahora una postal no encontraría el camino de vuelta.",
  keptInAlbum: (albumLink) => [
    "Tu ",
    albumLink("álbum"),
    " guarda todas las postales que vuelven.",
  ],
};

export const album: typeof english.album = {
  title: "Álbum",
  empty: (postLink) => [
    "El álbum está vacío. ",
    postLink("Envía una postal"),
    " o juega con un vecino.",
  ],
  list: "Souvenirs, el más reciente primero",
  showMore: "Mostrar más",
  room: (count) =>
    `En el álbum caben ${count} souvenirs de cada tipo. Después, uno nuevo reemplaza al más antiguo.`,
  postcardTitle: (journey) => `Postal, ${journey}`,
  stampFor: (name) => `Sello para ${name}`,
  stampFrom: (name) => `Sello de ${name}`,
  stampGiven: (writer, message, stamp) =>
    `${writer} escribió: «${message}»\nRespondiste con ${stamp}`,
  stampReceived: (name, stamp) => `${name} respondió a tu postal con ${stamp}`,
  gameTitle: (name) => `Partida con ${name}`,
  description: (text, names) => `${text} Con matasellos de ${common.listNames(names)}.`,
  introduction: "Postales, sellos, partidas y diplomas. Tu nara olvida, pero el álbum los guarda.",
  certificateTitle: (signers) =>
    `Diploma, firmado por ${signers === 1 ? "1 nara" : `${signers} naras`}`,
  certificateText: (awakeMs) => `Los vecinos confirman: despierto durante ${common.age(awakeMs)}.`,
  share: (title, hidden) => ["Compartir", hidden(` como imagen: ${title}`)],
};
