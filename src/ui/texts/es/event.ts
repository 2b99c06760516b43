import type { eventTexts } from "../en/event.ts";
import { listNames } from "./postcards.ts";

export const event: typeof eventTexts = {
  topic: "event",
  title: "Qué pasó",
  notFound: "Tu nara no recuerda este evento. Si un vecino lo cuenta, lo verás aquí.",
  visit: (name) => ["Visitar a ", name],
  originTitle: "Cómo lo sabe tu nara",
  signedBy: (author) => `${author} lo firmó, y la firma es correcta.`,
  signedBySeveral: "Varios naras lo firmaron, y sus firmas son correctas.",
  notSigned: "Nadie lo firmó.",
  toldBy: (names) =>
    `Su autor no lo firmó, pero ${listNames(names)} lo ${names.length === 1 ? "contó" : "contaron"}.`,
  arrival: {
    forgotten: "Tu nara olvidó cómo se enteró.",
    own: "Lo dijo tu propio nara.",
    plaza: "Tu nara lo oyó en la plaza.",
    direct: "Se lo enviaron directamente a tu nara.",
    "ledger-response": "Un vecino lo contó cuando tu nara pidió noticias.",
    zine: (from) => `Tu nara lo leyó en un fanzine de ${from}.`,
    sync: (from) => `Tu nara le pidió noticias a ${from}.`,
    import: "Viene de un archivo o de otro dispositivo.",
  },
  effectsTitle: "Qué se deduce",
  details: "Detalles",
  id: "Id",
  source: "El evento con su firma, tal como lo envían los naras:",
};
