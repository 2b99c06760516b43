import type * as english from "../en/clout-chart.ts";
import { phrase, plain } from "../phrase.ts";
import { common } from "./common.ts";

export const chart: typeof english.chart = {
  title: "La fama con el tiempo",
  now: "Ahora",
  endOfDay: (day) => `Al final del ${day}`,
  earlier: "Antes",
  later: "Después",
  median: "mediana del pueblo",
  hint: "Toca un día para ver quién iba en cabeza, o un punto para ver qué pasó.",
  origin: "Según lo que recuerda tu nara.",
  nothing: "Tu nara aún no recuerda nada con que trazar una línea.",
  deed({ topic, change }, target) {
    if (topic === "tease")
      return phrase`una broma a ${target}${plain(change < 0 ? ", sin gracia" : "")}`;
    const words = {
      postcard: "una postal de viaje",
      "lost-postcard": "una postal perdida",
      "kept-note": "un favor: guardar la nota de un vecino",
      news: "novedades",
      earlier: "lo que hizo antes pasó a contar más",
    };
    return plain(words[topic]);
  },
  noEffect: "demasiado poco para notarse, o por encima de un límite",
  points: (points) => `Fama: ${points}.`,
  leader: (names, points, isNow) =>
    phrase`${common.listNames(names)} ${plain(isNow ? "va" : "iba")}${plain(names.length > 1 ? "n" : "")} en cabeza, con ${plain(points)}.`,
  youLead: (isNow) => (isNow ? "Vas en cabeza." : "Ibas en cabeza."),
  table: { title: "Ver como tabla", columns: ["Cuándo", "Qué", "Fama", "Mediana"] },
  moved: (places) => `${places > 0 ? "sube" : "baja"} ${Math.abs(places)} desde ayer`,
  movesHelp: "▲ y ▼ cuentan los puestos desde ayer a esta hora.",
};
