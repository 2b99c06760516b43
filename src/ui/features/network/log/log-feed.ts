/**
 * The contents of the event log: a window onto the newest part of the ledger, merged by time with
 * the latest drops and messages.
 *
 * The trace never changes the list directly. Its changes are buffered, and applied on a tick at
 * which the user is not reading. Whenever the changes are incomplete (after a gap in the trace, or
 * an overflow of the buffer) or the window has grown too large, the window is reloaded instead.
 */

import { isWholeDay } from "../../../../app/gate/days.ts";
import type { LogFilter } from "../../../../app/services/recall/event-filter.ts";
import type { TraceBatch } from "../../../../app/view/trace-view.ts";
import type { EventQuery, RecalledPage } from "../../../../app/view/view.ts";
import { BoundedMap } from "../../../../nara/base/bounded-map.ts";
import type { TracedMessage, TracedOrigin } from "../../../../nara/runtime/trace.ts";
import type { ShownResult } from "../../../connection/nara-client.ts";
import { type LogItem, type TracedDrop, toDroppedItem, toRecalledItem } from "./log-items.ts";
import { matchesItem } from "./log-search.ts";

export interface LogState {
  /** Newest first. */
  readonly items: readonly LogItem[];
  /** The number of items that the nara has supplied from its memory. */
  readonly storedCount: number;
  /** How much of the ledger has been searched. */
  readonly loaded: "nothing" | "part" | "all";
  /** The number of matching items that have arrived, but are not listed yet. */
  readonly newCount: number;
  /** The paths by which further copies of an item have arrived, by its key. */
  readonly copies: ReadonlyMap<string, readonly TracedOrigin[]>;
  /** The error of the last request, if it failed. */
  readonly error: string | undefined;
}

export interface LogFeedDeps {
  fetchPage(query: EventQuery): Promise<ShownResult<RecalledPage>>;
  /** Returns whether the user's search, if there is one, lists an item. */
  isFound(item: LogItem): boolean;
  /** Returns whether the list must hold still. */
  isHeld(): boolean;
  onChange(state: LogState): void;
}

export interface LogFeed {
  /**
   * Loads the newest matching events, even if the list is held. If only the moment has changed, the
   * old items stay until then, so that the list does not flicker during a drag.
   */
  search(filter: LogFilter): Promise<void>;
  /** Appends older events. Does nothing during another request. */
  loadMore(): Promise<void>;
  /** Lists the buffered changes, even if the list is held. */
  flush(): void;
  record(batch: TraceBatch): void;
  /** Reports that entries of the trace were missed. */
  invalidate(): void;
  /**
   * Discards what the nara has sent so far, because it may no longer be shown. The reader keeps their
   * place: the listed events are read again, and none is added among them.
   */
  reset(): Promise<void>;
  /** Updates the list or, if it is held, only the number of new items. Call it periodically. */
  tick(): Promise<void>;
  /** Returns a recent drop or message, whether or not it matches the filter. */
  findUnstored(key: string): LogItem | undefined;
}

export const emptyLog: LogState = {
  items: [],
  storedCount: 0,
  loaded: "nothing",
  newCount: 0,
  copies: new Map(),
  error: undefined,
};

const pageSize = 500;
/** A drag loads a first page for each frame. */
const rewoundPageSize = 100;
/** The capacity of the buffer, and of the window unless the user scrolls further. */
export const maxLiveEvents = 5000;
const maxDrops = 500;
const maxMessagesPerKind = 50;
const maxCopies = 3;
/** Spaces out automatic reloads in proportion to their cost. */
const cooldownTicksPerRequest = 3;

/** The order of arrival would hint at the real times of events that are known only by their day. */
const newestFirst = (a: LogItem, b: LogItem): number =>
  b.atMs - a.atMs || (isWholeDay(a.atMs) ? Number(a.key > b.key) - Number(a.key < b.key) : 0);

export function createLogFeed({ fetchPage, isFound, isHeld, onChange }: LogFeedDeps): LogFeed {
  let state = emptyLog;
  let filter: LogFilter = {};
  const stored = new Map<string, LogItem>();
  /** Where the window ends. Undefined if it reaches the oldest event. */
  let end: { readonly cursor: string; readonly atMs: number } | undefined;
  /** The buffered changes to `stored`. Undefined stands for a removal. */
  const changes = new Map<string, LogItem | undefined>();
  // The capacities are separate, so that everyday drops cannot displace a forgery.
  const drops = {
    ignored: new BoundedMap<string, LogItem>(maxDrops),
    rejected: new BoundedMap<string, LogItem>(maxDrops),
  };
  /** The latest messages of each kind, so that frequent kinds cannot displace a rare one. */
  const messages = new Map<string, readonly LogItem[]>();
  let messageCount = 0;
  let listedUnstored: readonly LogItem[] = [];
  const copies = new BoundedMap<string, readonly TracedOrigin[]>(maxLiveEvents);
  let newCount = 0;
  let hasArrivals = false;
  let isStale = false;
  let cooldownTicks = 0;
  let activeRead: symbol | undefined;

  const publish = (change: Partial<LogState>): void => {
    state = { ...state, ...change, newCount, copies };
    onChange(state);
  };

  const publishItems = (): void =>
    publish({
      items: [...stored.values(), ...listedUnstored.filter(({ key }) => !stored.has(key))]
        .filter(({ atMs }) => end === undefined || atMs >= end.atMs)
        .sort(newestFirst),
      storedCount: stored.size,
      loaded: end === undefined ? "all" : "part",
    });

  const listUnstored = (): readonly LogItem[] =>
    [...drops.rejected.values(), ...drops.ignored.values(), ...messages.values()].flat();

  const applyChanges = (): void => {
    for (const [id, item] of changes) {
      if (item === undefined) stored.delete(id);
      else stored.set(id, item);
    }
    changes.clear();
    listedUnstored = listUnstored().filter((item) => matchesItem(item, filter));
    newCount = 0;
    hasArrivals = false;
    // Each change arranges the whole window anew, and that of a search may be the whole ledger.
    cooldownTicks = Math.max(cooldownTicks, Math.floor(stored.size / maxLiveEvents));
    publishItems();
  };

  /**
   * Reads at least `count` events, and all from the time `downToMs` on. Returns undefined if that
   * fails, or if a later read has started.
   */
  const read = async (
    start: string | undefined,
    count: number,
    downToMs = Infinity,
  ): Promise<RecalledPage | undefined> => {
    const thisRead = Symbol();
    activeRead = thisRead;
    cooldownTicks = 0;
    let page: RecalledPage = { entries: [], cursor: start };
    let result: ShownResult<RecalledPage>;
    do {
      result = await fetchPage({
        ...filter,
        cursor: page.cursor,
        limit: Math.min(count, pageSize),
      });
      if (activeRead !== thisRead) return undefined;
      cooldownTicks += cooldownTicksPerRequest;
      if (!result.ok) break;
      page = { ...result.value, entries: [...page.entries, ...result.value.entries] };
    } while (
      page.cursor !== undefined &&
      (page.entries.length < count || (page.entries.at(-1)?.atMs ?? 0) >= downToMs)
    );
    // The items of another moment must not stay in place of those that have failed to load.
    if (!result.ok && state.loaded === "nothing") publish(emptyLog);
    publish({ error: result.ok ? undefined : String(result.error) });
    activeRead = undefined;
    isStale ||= !result.ok;
    return result.ok ? page : undefined;
  };

  const append = ({ entries, cursor }: RecalledPage): void => {
    for (const event of entries) stored.set(event.id, toRecalledItem(event));
    end = cursor === undefined ? undefined : { cursor, atMs: entries.at(-1)?.atMs ?? 0 };
  };

  const isTooLarge = (): boolean => stored.size > maxLiveEvents && !filter.isSearch;

  const mustHold = (): boolean => state.loaded !== "nothing" && isHeld();

  const reload = async (): Promise<void> => {
    isStale = false;
    changes.clear();
    const page = await read(undefined, filter.untilMs === undefined ? pageSize : rewoundPageSize);
    if (page === undefined) return;
    if (mustHold()) {
      isStale = true;
      return;
    }
    stored.clear();
    append(page);
    applyChanges();
  };

  const countArrival = (item: LogItem): void => {
    hasArrivals = true;
    if (isFound(item)) newCount += 1;
  };

  const recordCopy = (key: string, origin: TracedOrigin): void => {
    const known = copies.get(key) ?? [];
    const isSame = (other: TracedOrigin) => JSON.stringify(other) === JSON.stringify(origin);
    if (known.length < maxCopies && !known.some(isSame)) copies.set(key, [...known, origin]);
  };

  const recordDrop = (drop: TracedDrop): void => {
    const item = toDroppedItem(drop);
    if (item !== undefined && !drops[item.outcome].has(item.key)) {
      drops[item.outcome].set(item.key, item);
      if (matchesItem(item, filter)) countArrival(item);
    } else if ("event" in drop && drop.reason !== "own_echo") {
      recordCopy(item?.key ?? drop.event.id, drop.origin);
    }
  };

  const recordMessage = (
    outcome: "sent" | "received",
    atMs: number,
    message: TracedMessage,
  ): void => {
    messageCount += 1;
    const item = { key: `message.${atMs}.${messageCount}`, atMs, outcome, message };
    const earlier = messages.get(message.kind) ?? [];
    messages.set(message.kind, [item, ...earlier].slice(0, maxMessagesPerKind));
    if (matchesItem(item, filter)) countArrival(item);
  };

  const recordStored = (item: LogItem): void => {
    if (!matchesItem(item, filter)) return;
    changes.set(item.key, item);
    if (!stored.has(item.key)) countArrival(item);
  };

  const recordRemoval = (id: string): void => {
    changes.set(id, undefined);
    drops.ignored.delete(id);
  };

  return {
    search(newFilter) {
      const isMove =
        JSON.stringify({ ...filter, untilMs: 0 }) === JSON.stringify({ ...newFilter, untilMs: 0 });
      const keepsItems = isMove && filter.untilMs !== newFilter.untilMs;
      filter = newFilter;
      newCount = 0;
      publish(keepsItems ? { loaded: "nothing" } : emptyLog);
      return reload();
    },
    async loadMore() {
      if (activeRead !== undefined || state.loaded !== "part") return;
      // A search doubles its window, so that it arranges the ledger only a few times.
      const page = await read(end?.cursor, Math.max(pageSize, filter.isSearch ? stored.size : 0));
      if (page === undefined) return;
      append(page);
      publishItems();
    },
    flush() {
      if (state.loaded !== "nothing") applyChanges();
    },
    record({ entries, omitted }) {
      for (const entry of entries) {
        if (entry.type === "dropped") recordDrop(entry);
        if (entry.type === "sent" || entry.type === "received")
          recordMessage(entry.type, entry.atMs, entry.message);
        if (entry.type === "forgotten") recordRemoval(entry.event.id);
        if (entry.type === "stored")
          recordStored(toRecalledItem({ ...entry.event, arrival: entry.origin }));
      }
      const hasOverflowed = changes.size > maxLiveEvents;
      if (hasOverflowed) changes.clear();
      isStale ||= hasOverflowed || omitted > 0;
    },
    invalidate() {
      isStale = true;
    },
    async reset() {
      for (const items of [changes, drops.ignored, drops.rejected, messages, copies]) items.clear();
      listedUnstored = [];
      isStale = true;
      if (state.loaded === "nothing") {
        publish(emptyLog);
        return reload();
      }
      const endMs = end?.atMs ?? -Infinity;
      const page = await read(undefined, pageSize, endMs);
      if (page === undefined) return;
      const listed = new Set(stored.keys());
      stored.clear();
      append(page);
      // The window now ends further down, and what lies there moves no row.
      for (const [key, { atMs }] of stored)
        if (!listed.has(key) && atMs >= endMs) stored.delete(key);
      publishItems();
    },
    async tick() {
      cooldownTicks -= 1;
      if (mustHold() || activeRead !== undefined) publish({});
      else if ((isStale || isTooLarge()) && cooldownTicks <= 0) await reload();
      else if (
        state.loaded === "nothing" ||
        (filter.isSearch && stored.size > maxLiveEvents && cooldownTicks > 0)
      )
        return;
      else if (changes.size > 0 || hasArrivals) applyChanges();
    },
    findUnstored: (key) => listUnstored().find((item) => item.key === key),
  };
}
