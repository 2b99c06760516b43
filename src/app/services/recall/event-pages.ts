/** Lists the events of the timeline page by page. */

import * as v from "valibot";
import { wholeNumber } from "../../../nara/base/schemas.ts";
import type { SyncEvent } from "../../../nara/events/sync-event.ts";
import type { ReaderDeps } from "../../../nara/runtime/service.ts";
import { shortText } from "../../../nara/runtime/service-api.ts";
import type { Ingestion } from "../../../nara/trust/ingestion.ts";
import { findObjectingTrait } from "../../../nara/trust/personality-filter.ts";
import { activityOf } from "../../activity/event-activity.ts";
import {
  type LogFilter,
  matchesCategory,
  matchesFilter,
  type RecalledEvent,
} from "./event-filter.ts";
import { type Position, positionAt, type Timeline } from "./timeline.ts";

export interface EventQuery extends LogFilter {
  /** The cursor returned with the previous page. Absent for the first page. */
  readonly cursor?: string | undefined;
  /** The maximum number of entries to return. */
  readonly limit: number;
}

export interface RecalledPage {
  /** The entries, in the order of the timeline. Any page can be short, or even empty. */
  readonly entries: readonly RecalledEvent[];
  /** The cursor for the next page. Undefined on the last page. */
  readonly cursor: string | undefined;
}

type RecallDeps = ReaderDeps<"ledger" | "personality"> & {
  readonly ingestion: Pick<Ingestion, "arrivalOf">;
};

/** A time in Unix milliseconds that an event can have. */
export const moment = v.pipe(wholeNumber(0), v.maxValue(9e12));

export const eventQuery: v.GenericSchema<EventQuery> = v.object({
  categories: v.optional(v.array(shortText)),
  nara: v.optional(shortText),
  isSearch: v.optional(v.boolean()),
  untilMs: v.optional(moment),
  cursor: v.optional(shortText),
  limit: wholeNumber(1),
});

/** The maximum page size, because a page of results is sent as a single message. */
const maxPageSize = 500;
/** The number of events that one request examines, so that it does not index all days at once. */
const maxExamined = 4000;

/** Returns one page of the events that match a query. */
export function eventPage(query: EventQuery, timeline: Timeline, deps: RecallDeps): RecalledPage {
  const { untilMs, limit } = query;
  let last = parseCursor(query.cursor) ?? (untilMs === undefined ? undefined : positionAt(untilMs));
  let examined = 0;
  const entries: RecalledEvent[] = [];
  for (const next of timeline.after(last)) {
    if (examined === maxExamined || entries.length === Math.min(limit, maxPageSize))
      return { entries, cursor: `${last?.atNs}+${last?.id}` };
    examined += 1;
    last = next;
    const entry = matchesCategory(next.category, query) && recallEvent(next.event, deps);
    if (entry && matchesFilter(entry, query)) entries.push(entry);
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

function parseCursor(text = ""): Position | undefined {
  const [, atNs, id] = /^(-?\d{1,19})\+(\w+)$/.exec(text) ?? [];
  return atNs === undefined || id === undefined ? undefined : { atNs: BigInt(atNs), id };
}
