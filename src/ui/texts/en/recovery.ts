/** Fetching the events that the nara missed. */
import { withThinSpaces } from "../amounts.ts";

const neighbours = (count: number): string => (count === 1 ? "1 neighbour" : `${count} neighbours`);

export const recoveryTexts = {
  topic: "recovery" as const,
  starting: "Fetching memories…",
  waiting: (events: number) => `Fetching memories: ${withThinSpaces(events)} so far, next try soon`,
  progress: (events: number, wanted: number, sources: number) =>
    `Fetching memories: ${withThinSpaces(events)} of ${withThinSpaces(wanted)} events from ${neighbours(sources)}`,
  nothingMissed: "No neighbour had events that your nara missed.",
  fetched: (events: number, sources: number) =>
    `Your nara fetched ${withThinSpaces(events)} missed ${events === 1 ? "event" : "events"} from ${neighbours(sources)}.`,
};
