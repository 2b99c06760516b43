/** Searches the ledger and the ignored events page by page, newest event first. */

import * as v from "valibot";
import { wholeNumber } from "../../../nara/base/schemas.ts";
import type { SyncEvent } from "../../../nara/events/sync-event.ts";
import type { ReaderDeps } from "../../../nara/runtime/service.ts";
import { shortText } from "../../../nara/runtime/service-api.ts";
import type { Ingestion } from "../../../nara/trust/ingestion.ts";
import { findObjectingTrait } from "../../../nara/trust/personality-filter.ts";
import { activityOf } from "../../activity/event-activity.ts";
import { type LogFilter, matchesFilter, type RecalledEvent } from "./event-filter.ts";

export interface EventQuery extends LogFilter {
  /** The cursor returned with the previous page. Absent for the first page. */
  readonly cursor?: string | undefined;
  /** The maximum number of entries to return. */
  readonly limit: number;
}

export interface RecalledPage {
  /** The entries, newest first by event timestamp. Any page can be short, or even empty. */
  readonly entries: readonly RecalledEvent[];
  /** The cursor for the next page. Undefined on the last page. */
  readonly cursor: string | undefined;
}

type RecallDeps = ReaderDeps<"ignoredEvents" | "ledger" | "personality"> & {
  readonly ingestion: Pick<Ingestion, "arrivalOf">;
};

const textList = v.array(shortText);

export const eventQuery: v.GenericSchema<EventQuery> = v.object({
  categories: v.optional(textList),
  nara: v.optional(shortText),
  terms: v.optional(v.array(v.object({ word: shortText, names: textList, keys: textList }))),
  cursor: v.optional(shortText),
  limit: wholeNumber(1),
});

/** The maximum page size, because a page of results is sent as a single message. */
const maxPageSize = 500;
/** The number of events that one request examines, so that a search never blocks the event loop. */
const maxExamined = 4000;

/** Returns one page of the events that match a query. */
export function eventPage(query: EventQuery, deps: RecallDeps): RecalledPage {
  const { nara, cursor, limit } = query;
  const start = cursor === undefined ? undefined : parseCursor(cursor);
  const skipped = start?.examined ?? 0;
  const stored = deps.ledger.newest(skipped + maxExamined + 1, undefined, {
    upToNs: start?.tsNs,
    named: nara === undefined ? undefined : (name) => name === nara,
  });
  const ignored = deps.ignoredEvents.all().filter(({ tsNs }) => tsNs <= (start?.tsNs ?? tsNs));
  const candidates = [...stored, ...ignored]
    // The sort is stable, so events with equal timestamps have the same order on every page.
    .sort((a, b) => Number(b.tsNs - a.tsNs))
    // Compare the timestamp too, because the events at the cursor may have been evicted.
    .filter(({ tsNs }, index) => index >= skipped || tsNs !== start?.tsNs);
  const entries: RecalledEvent[] = [];
  for (const [index, event] of candidates.entries()) {
    if (index === maxExamined || entries.length === Math.min(limit, maxPageSize))
      return { entries, cursor: cursorAfter(candidates.slice(0, index), start) };
    const entry = recallEvent(event, deps);
    if (matchesFilter(entry, query)) entries.push(entry);
  }
  return { entries, cursor: undefined };
}

/** Describes an event, how it arrived, and why it is not in the ledger if it was ignored. */
export const recallEvent = (event: SyncEvent, deps: RecallDeps): RecalledEvent => ({
  ...activityOf(event, deps),
  // After a restart, a nara's own events come back from its peers.
  arrival:
    deps.ingestion.arrivalOf(event.id) ??
    (event.emitter === deps.me.name ? { path: "own" } : undefined),
  objection: deps.ledger.has(event.id) ? undefined : findObjectingTrait(deps.personality, event),
});

/** The timestamp of the last event examined, and how many events with that timestamp were. */
interface Cursor {
  readonly tsNs: bigint;
  readonly examined: number;
}

function parseCursor(text: string): Cursor | undefined {
  const match = /^(-?\d{1,19})\+(\d{1,9})$/.exec(text);
  if (match === null) return undefined;
  return { tsNs: BigInt(match[1] ?? 0), examined: Number(match[2]) };
}

function cursorAfter(examined: readonly SyncEvent[], start: Cursor | undefined): string {
  const tsNs = examined.at(-1)?.tsNs ?? 0n;
  const withSameTime = examined.filter((event) => event.tsNs === tsNs).length;
  const before = start?.tsNs === tsNs ? start.examined : 0;
  return `${tsNs}+${before + withSameTime}`;
}
