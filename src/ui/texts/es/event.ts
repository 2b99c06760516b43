import type { eventTexts } from "../en/event.ts";
import { listNames } from "./postcards.ts";

export const event: typeof eventTexts = {
  topic: "event",
  title: "Qué pasó",
  notFound: "Tu nara no recuerda esto. Si un vecino lo cuenta, lo verás aquí.",
  visit: (name) => ["Visitar a ", name],
  originTitle: "Cómo lo sabe tu nara",
  signedBy: (author) => `De verdad viene de ${author}: tu nara lo comprobó.`,
  signedBySeveral: "Varios naras están de acuerdo: tu nara lo comprobó.",
  notSigned: "Es solo un rumor.",
  toldBy: (names) => `Es solo un rumor, contado por ${listNames(names)}.`,
  arrival: {
    forgotten: "Tu nara olvidó cómo se enteró.",
    own: "Lo dijo tu propio nara.",
    plaza: "Se dijo en voz alta, para todos los naras.",
    direct: "A tu nara se lo dijeron en persona.",
    "ledger-response": "Un vecino lo contó cuando tu nara pidió noticias.",
    zine: (from) => `Venía en las noticias que trajo ${from}.`,
    sync: (from) => `${from} lo contó cuando tu nara pidió noticias.`,
    import: "Viene de un archivo o de otro dispositivo.",
  },
  noEffects: "Este evento no cambia ninguna de sus opiniones.",
  effectsTitle: "Qué piensa ahora tu nara",
  thoughts: {
    isOnline: (name) => `${name} está en línea.`,
    isAway: (name) => `${name} no está.`,
    firstSeen: (name, ago) => `A ${name} lo vieron por primera vez ${ago}.`,
    wokeUp: (name, ago) => `${name} se despertó por última vez ${ago}.`,
    thinksMoreOf: (name) => `Tu nara respeta un poco más a ${name}.`,
    thinksLessOf: (name) => `Tu nara respeta un poco menos a ${name}.`,
  },
  details: "Detalles",
  id: "Id",
  source: "El evento con su firma, tal como lo envían los naras:",
};
