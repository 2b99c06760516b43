import type * as english from "../../en/views/post.ts";
import { phrase, plain } from "../../phrase.ts";
import { common } from "../common.ts";

export const postcards: typeof english.postcards = {
  title: "Postales",
  introduction:
    "Manda una postal a dar la vuelta a la aldea. Volverá con un sello de cada nara que se encuentre.",
  staysOnServer: "Por ahora, las tuyas solo llegan a los naras de este servidor.",
  message: "Mensaje",
  messagePlaceholder: "Saludos desde…",
  address: ["Una vuelta por la aldea", "y de regreso a"],
  keptForAWeek: "Tu aldea la guarda una semana, y allí cualquiera puede leerla.",
  keptWhileAwake:
    "Cualquiera puede leerla hasta una semana, mientras siga en marcha un nara que la tenga.",
  weekTitle: "Postales de esta semana",
  isNew: "nueva",
  kept: (day) => `Guardada hasta el ${day}.`,
  replaces: (beginning) => `Guarda tres tuyas, así que esta sustituye a «${beginning}».`,
  keptForNow: "Guardada mientras otros naras sigan en marcha.",
  notKeptYet: "Aún no está guardada.",
  takeBack: "Retirar",
  takenBack: "Retirada. Quien ya la leyó puede recordarla.",
  earnsNothing: (time, hasOutsiders) =>
    `Hasta las ${time}, las siguientes no dan fama${hasOutsiders ? ", salvo que las sellen naras de fuera" : ""}.`,
  emptyMessage: "Escribe algo primero.",
  tooLong: (over) =>
    `Al mensaje le ${over === 1 ? "sobra 1 carácter" : `sobran ${over} caracteres`}.`,
  lengthSlash: " de ",
  send: "Enviar",
  sending: "Enviando…",
  accepted: "Tu nara se encarga del resto.",
  underWayTitle: "Aún no han vuelto",
  waits: "Saldrá en cuanto un vecino pueda llevarla.",
  notBack: "No ha vuelto, y puede que se haya perdido.",
  sendAgain: "Reenviar",
  discard: "Borrar",
  perhapsLost: (since) =>
    `Lleva ${since} fuera. Puede que se haya perdido, pero aún podría aparecer.`,
  seenBy: (since, names) =>
    phrase`Enviada hace ${plain(since)}. Ha pasado por ${common.listNames(names)}.`,
  takenBy: (since, name) => phrase`Enviada hace ${plain(since)}. La recogió ${name}.`,
  underWay: (since) => `Enviada hace ${since}.`,
  returnedTitle: "De vuelta en casa",
  watchJourney: "Mira el viaje de tu última postal",
  returnedList: "Postales que han vuelto, de más reciente a más antigua",
  journey: (hops, tookMs) => {
    const count = hops === 1 ? "1 parada" : `${hops} paradas`;
    if (tookMs === undefined) return count;
    return `${count} en ${tookMs < 1000 ? "menos de 1 s" : common.duration(tookMs)}`;
  },
  returned: (journey, ago) => `${journey}, volvió ${ago}`,
  repliesLabel: "Respuestas:",
  stamp: "Sello",
  signed: "firmada",
  carriedTitle: "De paso",
  from: (sender, ago) => ["De ", sender, `, ${ago}`],
  passedOnBy: (carrier, ago) => ["Autor desconocido. Reenviada por ", carrier, `, ${ago}`],
  folded: "Una postal de alguien que no conoces",
  repliedWith: (stamp) => ["Respondiste con ", stamp],
  replyWithStamp: "Responder con un sello",
  sheetTitle: "Postal",
  notFound: "Esta postal no está en tu álbum. Solo puede verla quien la envió.",
  notOffered: "Este sitio no ofrece postales.",
  cannotReturn: "Ahora mismo las postales no pueden volver hasta ti.",
  savedInAlbum: (albumLink) => [
    "Las postales que vuelven se guardan en tu ",
    albumLink("álbum"),
    ".",
  ],
};

export const album: typeof english.album = {
  title: "Álbum",
  collected: (count, total) => `${count} de ${total}`,
  empty: "Aún no hay nada. Tu nara trae sueños y recuerdos, por ejemplo tras una partida.",
  postcards: "Postales",
  keepsakes: "Recuerdos",
  showMore: "Ver más",
  showJourney: "Ver su viaje",
  share: "Compartir",
  postcardFrom: (name) => phrase`Postal de ${name}`,
  postcardTitle: (journey) => `Postal, ${journey}`,
  stampFor: (name) => phrase`Sello para ${name}`,
  stampFrom: (name) => phrase`Sello de ${name}`,
  quoteOf: (writer, message) => `${writer} escribió: «${message}»`,
  stampGiven: (stamp) => `Respondiste con ${stamp}`,
  stampReceived: (name, stamp) => `${name} respondió a tu postal con ${stamp}`,
  gameTitle: (name) => phrase`Partida con ${name}`,
  description: (text, names) => `${text} Con matasellos de ${common.listNames(names)}.`,
  certificateTitle: (signers) =>
    `Diploma, firmado por ${signers === 1 ? "1 nara" : `${signers} naras`}`,
  certificateText: (awakeMs) => `Los vecinos confirman: ${common.age(awakeMs)} en pie.`,
};
