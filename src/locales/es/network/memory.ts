import type * as english from "../../en/network/memory.ts";
import { common } from "../common.ts";
import { events } from "./phrases.ts";

export const memory: typeof english.memory = {
  title: "Memoria",
  chart: "Gráfico",
  table: "Tabla",
  resize: "Cambiar tamaño",
  about: (name) => ["Sobre ", name, ": "],
  totals: (remembered, forgotten, isPartial) =>
    `${events(remembered)} en la memoria, ${isPartial ? "al menos " : ""}${common.count(forgotten)} en el olvido.`,
  order: (tiers) =>
    `Si se llena, olvida primero ${tiers[0]} y luego ${tiers[1]}. Lo que más dura: ${tiers.at(-1)}, como los reinicios.`,
  chartLabel:
    "Gráfico de eventos recordados y olvidados por antigüedad. La tabla tiene los mismos datos.",
  tick: (ageMs) => (ageMs === 0 ? "ahora" : `hace ${common.duration(ageMs)}`),
  remembered: "Recordados",
  forgotten: "Olvidados",
  eventsPerDot: (count) =>
    count === 1 ? "Un punto por evento" : `Hasta ${events(count)} por punto`,
  tableLabel: "Eventos por tipo, en el orden en que se olvidan",
  kind: "Tipo",
  ages: (ages) => `de hace ${ages.join(" a ")}`,
  fullness: ({ held, capacity, hearsay }) =>
    `La antigüedad es aproximada. En total, la memoria guarda ${common.count(held)} de ${events(capacity)}, ${common.count(hearsay)} sin firmar. Los pings y los informes nuevos sustituyen a los antiguos, lo que no cuenta como olvido. Los eventos sobre recién llegados comparten un cuarto de una memoria llena, así que pueden irse antes o después.`,
  recovery: {
    waiting: "La memoria empieza vacía y se llena gracias a los vecinos.",
    noMesh: "Sin la malla, los vecinos apenas pueden devolver eventos pasados.",
    running: (count) => `Preguntando a los vecinos: ${events(count)} por ahora…`,
    finished: (count, sources) =>
      `Empezó vacía y recuperó ${events(count)} de ${sources} ${sources === 1 ? "vecino" : "vecinos"}.`,
  },
};
