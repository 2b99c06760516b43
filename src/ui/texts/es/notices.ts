import type { noticesTexts } from "../en/notices.ts";
import { common } from "./common.ts";

const { duration } = common;

export const notices: typeof noticesTexts = {
  topic: "notices",
  notUpToDate: (why) => `Esta página no está al día. ${why}`,
  offThePlaza: "Tu nara no está en la plaza.",
  noConnection: "Sin conexión.",
  noConnectionBecause: (reason) => `Sin conexión: ${reason}.`,
  offlineOnPurpose: "Lo elegiste en los ajustes.",
  nextTryIn: (offlineMs, waitMs) =>
    `Sin conexión desde hace ${duration(offlineMs)}. Próximo intento en ${duration(waitMs)}.`,
  nextTryNow: (offlineMs) => `Sin conexión desde hace ${duration(offlineMs)}. Reintentando ahora.`,
  changePlazaChoice: "Cambiarlo",
  chooseAnotherPlaza: "Elegir otra plaza",
  wrongClock: (skewMs) =>
    `El reloj de este dispositivo va ${duration(Math.abs(skewMs))} ${skewMs > 0 ? "adelantado" : "atrasado"} respecto a los de los vecinos. Ponlo en hora, porque los vecinos rechazan los mensajes con una hora equivocada.`,
  replaced: (present, former) => ["Ahora vive aquí ", present, ", en lugar de ", former, "."],
  bringBack: (former) => ["Traer de vuelta a ", former],
  dismiss: "Ocultar",
  newVersion: "Hay una versión nueva.",
  update: "Actualizar",
  updateAnyway: "Actualizar de todos modos",
  updating: "Actualizando…",
  lastVisit: (ago) => `Tu última visita, ${ago}`,
  onlineAtLastVisit: "Estos vecinos estaban en línea entonces:",
  newsOfLastVisit: "Las últimas noticias fueron:",
  whileAway: "Mientras no estabas…",
  listeningForNews: "Tu nara está atento a las noticias…",
  noNewsWhileAway: "Tu nara no ha oído ninguna noticia de ese tiempo.",
  myStyle: (wearer, wearers) =>
    wearers === 1
      ? `${wearer} ahora lleva tu estilo`
      : `tu estilo triunfa: lo llevan ${common.countInWords(wearers)} vecinos`,
  newTrend: (wearer, founder) =>
    wearer === founder
      ? `${founder} ha lanzado una moda nueva`
      : `una moda nueva: ${wearer} lleva el estilo de ${founder}`,
  newPostcard: (writer) => `tu nara pasó la postal de ${writer}`,
  closeWhileAway: "Entendido",
};
