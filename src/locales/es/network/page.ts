import type * as english from "../../en/network/page.ts";
import { phrase } from "../../phrase.ts";

export const page: typeof english.page = {
  title: (name) => ["La red, según ", name],
  openLab: "Abrir el laboratorio",
  filter: (name) => phrase`Solo sobre ${name}`,
  showAll: "Ver todos los naras",
  panels: "Paneles",
  tabs: { log: "Eventos", opinions: "Opiniones", map: "Mapa", memory: "Memoria" },
  tiers: {
    stranger: "noticias de extraños",
    ping: "pings",
    sighting: "encuentros",
    social: "charla",
    presence: "idas y venidas",
    milestone: "hitos",
  },
  forgottenFirst: "se olvida primero",
  keptLongest: "dura más",
  principles: {
    social: "La memoria es social.",
    derived: "El estado se deduce.",
    subjective: "La verdad es subjetiva.",
    hazy: "La memoria es borrosa.",
  },
};
