/** Stores lists that are too long for one value of a table. */
import { createHash } from "node:crypto";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { dayMs } from "../../relay/base/limits.ts";
import { onStoreError } from "./failures.ts";
import type { Table } from "./store.ts";

export interface ChunkedListDeps<Item> {
  readonly table: Table;
  readonly prefix: string;
  readonly clock: Pick<Clock, "nowNs" | "yieldToEventLoop">;
  /** Returns the item's timestamp in Unix milliseconds, which selects its chunk. */
  timeOf(item: Item): number;
  /** Returns a short string that changes whenever the item changes. */
  versionOf(item: Item): string;
  /** Encodes an item as one line, without a line feed. */
  encode(item: Item): string;
  /** Decodes a line. Returns undefined if the line is corrupt. */
  decode(line: string): Item | undefined;
}

/**
 * A chunk ends once it reaches this size. Even with the last line, it stays below the 1 MiB limit
 * for a value in NATS.
 */
export const chunkBytes = 500_000;

/**
 * Stores a long list in a table as lines of text, in chunks that are partitioned by time. Old items
 * rarely change, so a write skips most chunks. Keys have the form `PREFIX/PERIOD/INDEX`, such as
 * `main/events/2026-05-17/0`.
 */
export function createChunkedList<Item>(deps: ChunkedListDeps<Item>) {
  const { table, prefix, clock, timeOf, versionOf, encode, decode } = deps;
  /**
   * The digest of the stored items of each period. A period without a digest must be written again.
   */
  const stored = new Map<string, string | undefined>();
  const periodIn = (key: string): string => key.slice(prefix.length + 1, key.lastIndexOf("/"));
  const byTime = (a: Item, b: Item): number => timeOf(a) - timeOf(b);
  const digestOf = (items: readonly Item[]): string =>
    createHash("sha256").update(items.map(versionOf).sort().join()).digest("base64");

  /**
   * Items shift between chunks, so a stored chunk is overwritten only by the last new one. The others
   * take unused keys, and a crash at any point leaves each item in some chunk.
   */
  const writePeriod = async (period: string, items: readonly Item[]): Promise<boolean> => {
    const start = `${prefix}/${period}/`;
    const surplus = (await table.list(start)).toSorted();
    let part = 0;
    const takeUnusedKey = (): string => {
      const key = `${start}${part++}`;
      return surplus.includes(key) ? takeUnusedKey() : key;
    };
    for (const { text, isLast } of joinIntoChunks(items.toSorted(byTime), encode)) {
      const key = (isLast && surplus.shift()) || takeUnusedKey();
      if ((await table.put(key, utf8(text))) !== "stored") return false;
    }
    for (const key of surplus) await table.delete(key);
    return true;
  };

  return {
    /**
     * Reads all items, oldest first, and counts corrupt lines. After a crash, an item may
     * appear twice. It must have succeeded before `write` is called.
     */
    async read(): Promise<{ readonly items: readonly Item[]; readonly damaged: number }> {
      const periods = new Map<string, Item[]>();
      let damaged = 0;
      for (const key of (await table.list(`${prefix}/`)).toSorted()) {
        // A read from SQLite resolves within the same turn, and decoding a chunk takes milliseconds.
        await clock.yieldToEventLoop();
        const bytes = await table.get(key);
        const items = listAt(periods, periodIn(key));
        for (const line of fromUtf8(bytes ?? new Uint8Array()).split("\n")) {
          const item = line === "" ? undefined : decode(line);
          if (item !== undefined) items.push(item);
          else if (line !== "") damaged += 1;
        }
      }
      for (const [period, items] of periods)
        stored.set(period, damaged ? undefined : digestOf(items));
      return { items: [...periods.values()].flatMap((items) => items.sort(byTime)), damaged };
    },
    /**
     * Replaces the list. Must not be called concurrently. Returns false if a chunk could not be
     * stored.
     */
    async write(items: readonly Item[]): Promise<boolean> {
      const periodOf = periodsAt(msOf(clock.nowNs()));
      const periods = new Map<string, Item[]>();
      for (const item of items) listAt(periods, periodOf(timeOf(item))).push(item);
      // For crash safety, an item that moves to another period is written there before it is
      // removed from its old period. So later periods are written first, and emptied periods last.
      const emptied = [...stored.keys()].filter((period) => !periods.has(period));
      for (const period of [...[...periods.keys()].sort().reverse(), ...emptied]) {
        await clock.yieldToEventLoop();
        const inPeriod = periods.get(period) ?? [];
        const digest = digestOf(inPeriod);
        if (stored.get(period) === digest) continue;
        stored.set(period, undefined);
        if (!(await writePeriod(period, inPeriod).catch(onStoreError(() => false)))) return false;
        if (inPeriod.length === 0) stored.delete(period);
        else stored.set(period, digest);
      }
      return true;
    },
  };
}

/**
 * Returns a function that maps a timestamp to the name of its period. A period is ten minutes long
 * for timestamps since yesterday, one day long for the last 90 days, and one year long for anything
 * older. This keeps the number of periods small for any distribution of timestamps.
 */
function periodsAt(nowMs: number): (atMs: number) => string {
  const todayMs = nowMs - (nowMs % dayMs);
  return (atMs) => {
    const ageDays = (todayMs - atMs) / dayMs;
    const precision = ageDays <= 1 ? "2026-05-17T12:3" : ageDays <= 90 ? "2026-05-17" : "2026";
    return new Date(atMs).toISOString().slice(0, precision.length);
  };
}

function* joinIntoChunks<Item>(
  items: readonly Item[],
  encode: (item: Item) => string,
): Generator<{ readonly text: string; readonly isLast: boolean }> {
  let [text, bytes] = ["", 0];
  for (const [index, item] of items.entries()) {
    const line = `${encode(item)}\n`;
    text += line;
    bytes += Buffer.byteLength(line);
    const isLast = index === items.length - 1;
    if (bytes < chunkBytes && !isLast) continue;
    yield { text, isLast };
    [text, bytes] = ["", 0];
  }
}

function listAt<Item>(lists: Map<string, Item[]>, key: string): Item[] {
  const list = lists.get(key) ?? [];
  lists.set(key, list);
  return list;
}
