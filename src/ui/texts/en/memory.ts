/** The settings of the memory. */
import type { EventKindName } from "../../../nara/events/event-kinds.ts";
import { kindNames } from "../../../nara/texts/en/events.ts";
import { withThinSpaces } from "../amounts.ts";

const events = (count: number): string =>
  count === 1 ? "1 event" : `${withThinSpaces(count)} events`;

export const memoryTexts = {
  topic: "memory" as const,
  kind: (kind: EventKindName) => kindNames[kind],
  introduction:
    "Your nara forgets all events when you close the page, and the least important ones when its memory is full. You can export events to a file.",
  fullness: <Part>(held: Part, capacity: number) => [held, ` of ${events(capacity)}`],
  notSigned: (count: number) => `${withThinSpaces(count)} of them not signed`,
  size: {
    title: "Size",
    automatic: "Automatic",
    automaticMode: {
      short: "small here",
      medium: "medium here",
      hog: "large here",
      custom: "custom here",
    },
    modes: {
      short: "Small: 20 000 events, about 12 MB",
      medium: "Medium: 80 000 events, about 50 MB",
      hog: "Large: 320 000 events, about 200 MB",
      custom: "Custom number",
    },
    number: "Number of events",
    numberHint: "One event needs about 600 bytes.",
    badNumber: (least: number, most: number) =>
      `Enter a whole number from ${withThinSpaces(least)} to ${withThinSpaces(most)}.`,
    saved: (capacity: number) => `Saved. There is room for ${events(capacity)}.`,
  },
  forgotten: {
    title: "Forgotten events",
    none: "None yet.",
    total: (count: number) => `${events(count)} since your nara started.`,
    kindColumn: "Kind",
    keptColumn: "Kept",
    forgottenColumn: "Forgotten",
    reasons: {
      capacity: "there was no more room",
      compaction: "the same nara reported enough about it",
      removed: "its nara was forgotten",
    },
  },
  file: {
    title: "Export and import",
    introduction: "The file has one event in each line. An import adds only events that are valid.",
    export: "Export memories",
    exported: (count: number, file: string) =>
      `${events(count)} ${count === 1 ? "is" : "are"} in the file ${file}, in your downloads.`,
    import: "Import memories",
    importing: "Importing…",
    imported: <Part>(
      strong: (words: string) => Part,
      remembered: number,
      known: number,
      rejected: number,
    ) => [
      strong(`${withThinSpaces(remembered)} remembered`),
      `, ${withThinSpaces(known)} known already, ${withThinSpaces(rejected)} rejected.`,
    ],
    reasonColumn: "Reason",
    eventsColumn: "Events",
    firstBadLine: (line: number) => `Line ${line} is the first one that is not an event.`,
  },
};
