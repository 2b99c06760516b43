/** Texts for the panel that shows what a nara remembers and has forgotten. */

import type { MemoryView } from "../../../app/view/view.ts";
import { common } from "../common.ts";
import type { page } from "./page.ts";
import { events } from "./phrases.ts";

export const memory = {
  title: "Memory",
  chart: "Chart",
  table: "Table",
  resize: "Change size",
  about: <Part>(name: Part) => ["About ", name, ": "],
  totals: (remembered: number, forgotten: number, isPartial: boolean) =>
    `${events(remembered)} remembered, ${isPartial ? "at least " : ""}${common.count(forgotten)} forgotten.`,
  order: ({ stranger, ping, milestone }: typeof page.tiers) =>
    `When memory is full, it forgets ${stranger} first, then ${ping}. It keeps ${milestone}, such as restarts, longest.`,
  reasons: {
    capacity: "memory full",
    removed: "nara removed or its key changed",
    replaced: "replaced by newer ones",
  },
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
    `Ages are approximate. In all, the memory holds ${common.count(held)} of ${events(capacity)}, ${common.count(hearsay)} unsigned.`,
  recovery: {
    waiting: "Memory starts empty, and fills from the neighbours.",
    noMesh: "Without the mesh, neighbours can return few past events, if any.",
    running: (count: number) => `Asking the neighbours: ${events(count)} recovered so far…`,
    finished: (count: number, sources: number) =>
      `Started empty, and recovered ${events(count)} from ${sources} ${sources === 1 ? "neighbour" : "neighbours"}.`,
    unanswered: "Started empty. No neighbour sent its memories.",
  },
};
