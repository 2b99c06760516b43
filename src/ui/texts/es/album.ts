import type { albumTexts } from "../en/album.ts";
import { naras } from "./checkpoints.ts";
import { listNames } from "./postcards.ts";

const thisOne = {
  postcard: "esta postal",
  stamp: "este sello",
  game: "esta partida",
  checkpoint: "esta acta",
};

export const album: typeof albumTexts = {
  topic: "album",
  title: "Álbum",
  introduction:
    "Postales que volvieron, respuestas con un sello, partidas que jugaste y actas. Tu nara puede olvidarlas, pero este navegador las guarda.",
  notStored: "Este navegador no guarda souvenirs. Desaparecen cuando tu nara se detiene.",
  empty: (postLink) => [
    "El álbum está vacío. ",
    postLink("Envía una postal"),
    " o juega con un vecino.",
  ],
  list: "Souvenirs, el más reciente primero",
  showMore: "Mostrar más",
  room: (count) =>
    `En el álbum caben ${count} souvenirs de cada tipo. Después, uno nuevo reemplaza al más antiguo.`,
  share: (kind, hidden) => ["Compartir", hidden(` ${thisOne[kind]} como imagen`)],
  postcardTitle: (journey) => `Postal, ${journey}`,
  stampFor: (name) => `Sello para ${name}`,
  stampFrom: (name) => `Sello de ${name}`,
  stampGiven: (writer, message, stamp) =>
    `${writer} escribió: «${message}»\nRespondiste con ${stamp}`,
  stampReceived: (name, stamp) => `${name} respondió a tu postal con ${stamp}`,
  gameTitle: (name) => `Partida con ${name}`,
  checkpointTitle: (signers) => `Acta, firmada por ${naras(signers)}`,
  checkpointText: (figures) => `Los vecinos confirman: ${figures}.`,
  description: (text, names) => `${text} Con matasellos de ${listNames(names)}.`,
};
