/** Texts for the frame of the Network page, and words that its panels share. */

import type { ShownName } from "../../../shared/display-name.ts";
import { phrase } from "../../phrase.ts";

export const page = {
  title: <Part>(name: Part) => ["The network, as ", name, " sees it"],
  openLab: "Open the lab",
  filter: (name: ShownName) => phrase`Only about ${name}`,
  showAll: "Show all naras",
  panels: "Panels",
  tabs: { log: "Events", opinions: "Opinions", map: "Map", memory: "Memory" },
  /** The names of the memory tiers (src/nara/ledger/eviction-tiers.ts), and of the log's filters. */
  tiers: {
    stranger: "news of strangers",
    ping: "pings",
    sighting: "sightings",
    social: "small talk",
    presence: "comings and goings",
    milestone: "milestones",
  },
  forgottenFirst: "forgotten first",
  keptLongest: "kept longest",
  /** The specification's four principles, each of which one panel demonstrates. */
  principles: {
    social: "Memory is social.",
    derived: "State is derived.",
    subjective: "Truth is subjective.",
    hazy: "Memory is hazy.",
  },
};
