import type * as english from "../../en/network/rewind.ts";
import { phrase, plain } from "../../phrase.ts";

export const rewind: typeof english.rewind = {
  title: "Rebobinar",
  slider: "Momento",
  now: "Ahora",
  lastDays: ["Hoy", "Ayer"],
  hint: "Arrastra para mirar atrás",
  live: "En vivo",
  forgotten: "olvidado",
  states: {
    remembered: (me) => phrase`Según lo que recuerda ${me}.`,
    partial: (me) =>
      phrase`Según lo que recuerda ${me}, que no basta para saber quién iba en cabeza.`,
    forgotten: (me) => phrase`Olvidado: ${me} no sabe quién tenía fama entonces.`,
    incomplete: (me) => phrase`${me} aún espera los eventos más antiguos.`,
  },
  led: (name, others, points) =>
    phrase`${name} ${plain(others > 0 ? `y ${others} más iban` : "iba")} en cabeza, con ${plain(points)}.`,
  youLed: (points) => `Ibas en cabeza, con ${points}.`,
  opinions:
    "Las filas de los demás naras son aproximadas. Una celda vacía indica que no se recuerda nada.",
  noEvents: (me, subject) =>
    phrase`${me} no recuerda nada que contara para ${subject} hasta entonces.`,
  presentPanels: {
    map: "El mapa muestra el presente.",
    memory: "El gráfico de la memoria muestra el presente.",
  },
  presentOnly: "Estos detalles son del presente.",
};
