/**
 * The remembered events in the order in which a page may show them. The gate tells some events only
 * by their day (gate/visit-times.ts). A cut or an order by their real time would reveal it, so here
 * they are at the start of that day, in the order of their ids.
 *
 * Each day is indexed when it is first read, and again after it has changed.
 */

import { msOf, nsOfMs } from "../../../nara/base/nanoseconds.ts";
import type { SyncEvent } from "../../../nara/events/sync-event.ts";
import type { ReaderDeps } from "../../../nara/runtime/service.ts";
import { activityOf } from "../../activity/event-activity.ts";
import { admitEvent } from "../../activity/shown-activity.ts";
import { categoryOf, type EventCategory } from "../../base/event-categories.ts";
import { dayMs } from "../../gate/days.ts";
import type { NaraGate } from "../gate.ts";

/** A place in the timeline. */
export interface Position {
  /** The time that a page shows. */
  readonly atNs: bigint;
  readonly id: string;
}

export interface TimelineEntry extends Position {
  readonly event: SyncEvent;
  readonly atMs: number;
  readonly category: EventCategory;
  /** Whether a page learns only the day. */
  readonly isBlurred: boolean;
}

export interface Timeline {
  /** Iterates over the events that the gate admits, newest first, from behind a position on. */
  after(position?: Position): Iterable<TimelineEntry>;
  /** Returns the events of the day that contains a time, newest first. */
  dayAt(atMs: number): readonly TimelineEntry[];
}

/** What the gate knows about a nara may also change without notice. */
const indexTtlMs = 300_000;

/** Returns the position before all events up to and including a time. */
export const positionAt = (atMs: number): Position => ({ atNs: nsOfMs(atMs + 1) - 1n, id: "" });

const newestFirst = (a: Position, b: Position): number =>
  a.atNs === b.atNs ? Number(a.id > b.id) - Number(a.id < b.id) : a.atNs > b.atNs ? -1 : 1;

const startOfDay = (atMs: number): number => new Date(atMs).setHours(0, 0, 0, 0);
const endOfDay = (atMs: number): number => new Date(atMs).setHours(24, 0, 0, 0);

export function createTimeline(
  nara: ReaderDeps<"clock" | "ignoredEvents" | "ledger">,
  gate: Pick<NaraGate, "onChange" | "open">,
): Timeline {
  const { clock, ignoredEvents, ledger } = nara;
  const days = new Map<number, readonly TimelineEntry[]>();
  /** Null for an event that the gate omits. */
  let entries = new WeakMap<SyncEvent, TimelineEntry | null>();
  let ignored: readonly SyncEvent[] = [];
  let expiresAtMs = 0;

  const invalidate = ({ event }: { readonly event: SyncEvent }): void => {
    if (days.size > 0) days.delete(startOfDay(msOf(event.tsNs)));
  };
  ledger.onAdd(invalidate);
  ledger.onRemove(invalidate);
  gate.onChange(() => {
    expiresAtMs = 0;
  });

  const dropOutdated = (): void => {
    const nowMs = msOf(clock.nowNs());
    if (nowMs >= expiresAtMs) {
      days.clear();
      entries = new WeakMap();
      expiresAtMs = nowMs + indexTtlMs;
    }
    const [before, now] = [new Set(ignored), ignoredEvents.all()];
    for (const event of now) if (!before.delete(event)) invalidate({ event });
    for (const event of before) invalidate({ event });
    ignored = now;
  };

  const indexDay = (startMs: number): readonly TimelineEntry[] => {
    const [fromNs, upToNs] = [nsOfMs(startMs), nsOfMs(endOfDay(startMs)) - 1n];
    const read = (limit: number): readonly SyncEvent[] => {
      const events = ledger.newest(limit, undefined, { upToNs });
      return (events[limit - 1]?.tsNs ?? fromNs - 1n) < fromNs ? events : read(8 * limit);
    };
    const judge = gate.open();
    const toEntry = (event: SyncEvent): TimelineEntry | null => {
      const shown = admitEvent(activityOf(event, nara), judge, {});
      if (shown === undefined) return null;
      const isBlurred = shown.atMs !== msOf(event.tsNs);
      const atNs = isBlurred ? fromNs : event.tsNs;
      return {
        event,
        id: event.id,
        atNs,
        atMs: shown.atMs,
        category: categoryOf(shown),
        isBlurred,
      };
    };
    const day = [...read(64), ...ignored.filter(({ id }) => !ledger.has(id))]
      .filter(({ tsNs }) => tsNs >= fromNs && tsNs <= upToNs)
      .flatMap((event) => {
        if (!entries.has(event)) entries.set(event, toEntry(event));
        return entries.get(event) ?? [];
      })
      .sort(newestFirst);
    days.set(startMs, day);
    return day;
  };

  const dayFrom = (startMs: number) => days.get(startMs) ?? indexDay(startMs);

  /** Returns the start of the last day with events before the midnight `endMs`. */
  const findDayBefore = (endMs: number): number | undefined => {
    const upToNs = nsOfMs(endMs) - 1n;
    const timesMs = [...ledger.newest(1, undefined, { upToNs }), ...ignored]
      .filter(({ tsNs }) => tsNs <= upToNs)
      .map(({ tsNs }) => Math.min(msOf(tsNs), endMs - 1));
    return timesMs.length === 0 ? undefined : startOfDay(Math.max(...timesMs));
  };

  return {
    *after(position = { atNs: 2n ** 63n, id: "" }) {
      dropOutdated();
      let startMs = findDayBefore(endOfDay(msOf(position.atNs)));
      for (; startMs !== undefined; startMs = findDayBefore(startMs)) {
        const day = dayFrom(startMs);
        const first = day.findIndex((entry) => newestFirst(position, entry) < 0);
        if (first >= 0) yield* day.slice(first);
      }
    },
    dayAt(atMs) {
      dropOutdated();
      return dayFrom(startOfDay(atMs));
    },
  };
}

export type TimelineView = ReturnType<typeof describeTimeline>;

const barCount = 56;

/**
 * Describes the remembered time, and counts its events in periods of equal length, without pings.
 *
 * A ledger keeps milestones and first greetings far longer than interactions. So the time reaches
 * back to the first event only if nothing can have been forgotten between that and the first
 * interaction. Otherwise it begins with that interaction.
 */
export function describeTimeline(
  timeline: Timeline,
  { clock, ledger }: ReaderDeps<"clock" | "ledger">,
) {
  const toMs = msOf(clock.nowNs());
  const all = [...timeline.after(positionAt(toMs))];
  const firstMs = all.findLast(({ isBlurred }) => !isBlurred)?.atMs ?? toMs;
  const firstInteractionMs = all.findLast(({ category }) => category === "social")?.atMs;
  const interactionsFromMs = firstInteractionMs ?? Math.max(firstMs, toMs - dayMs);
  const hasForgotten =
    ledger.count() >= ledger.capacity || (firstInteractionMs ?? toMs) - firstMs >= dayMs;
  const fromMs = hasForgotten ? interactionsFromMs : Math.min(firstMs, interactionsFromMs);
  const barAt = (atMs: number): number =>
    Math.min(barCount - 1, Math.floor((barCount * (atMs - fromMs)) / (toMs - fromMs || 1)));
  const counts = Array<number>(barCount).fill(0);
  for (const { atMs, category, isBlurred } of all) {
    const last = barAt(isBlurred ? atMs + dayMs - 1 : atMs);
    if (category === "ping" || last < 0) continue;
    // An event that is known only by its day counts evenly for all of that day.
    const first = Math.max(0, barAt(atMs));
    for (let bar = first; bar <= last; bar++)
      counts[bar] = (counts[bar] ?? 0) + 1 / (last - first + 1);
  }
  return { fromMs, toMs, counts, hasForgotten };
}
