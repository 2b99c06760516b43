/** Texts for the panel that shows what a nara remembers and has forgotten. */

import type { MemoryView } from "../../../app/view/view.ts";
import { common } from "../common.ts";
import { events } from "./phrases.ts";

export const memory = {
  title: "Memory",
  chart: "Chart",
  table: "Table",
  resize: "Change size",
  about: <Part>(name: Part) => ["About ", name, ": "],
  totals: (remembered: number, forgotten: number, isPartial: boolean) =>
    `${events(remembered)} remembered, ${isPartial ? "at least " : ""}${common.count(forgotten)} forgotten.`,
  /** Takes the names of all tiers, from forgotten first to kept longest. */
  order: (tiers: readonly string[]) =>
    `When memory is full, it forgets ${tiers[0]} first, then ${tiers[1]}. It keeps ${tiers.at(-1)}, such as restarts, longest.`,
  chartLabel: "Chart of remembered and forgotten events by age. The table has the same data.",
  tick: (ageMs: number) => (ageMs === 0 ? "now" : `${common.duration(ageMs)} ago`),
  remembered: "Remembered",
  forgotten: "Forgotten",
  eventsPerDot: (count: number) =>
    count === 1 ? "One dot per event" : `Up to ${events(count)} per dot`,
  tableLabel: "Events by type, from forgotten first to kept longest",
  kind: "Type",
  /** Formats one age, or a range of two. */
  ages: (ages: readonly string[]) => `${ages.join(" to ")} old`,
  fullness: ({ held, capacity, hearsay }: MemoryView) =>
    `Ages are approximate. In all, the memory holds ${common.count(held)} of ${events(capacity)}, ${common.count(hearsay)} unsigned. New pings and reports replace old ones, which does not count as forgetting. Events about newcomers share a quarter of a full memory, so they can go earlier or later.`,
  recovery: {
    waiting: "Memory starts empty, and fills from the neighbours.",
    noMesh: "Without the mesh, neighbours can return few past events, if any.",
    running: (count: number) => `Asking the neighbours: ${events(count)} recovered so far…`,
    finished: (count: number, sources: number) =>
      `Started empty, and recovered ${events(count)} from ${sources} ${sources === 1 ? "neighbour" : "neighbours"}.`,
  },
};
