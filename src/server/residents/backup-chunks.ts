/**
 * A long list in a table of the store, as lines of text in chunks by time. Old items rarely change, so most
 * chunks are not written again. A key is `PREFIX/PERIOD/PART`, such as `main/events/2026-05-17/0`.
 */
import { createHash } from "node:crypto";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import type { Table } from "../store/store.ts";

export interface ChunkedListParts<Item> {
  readonly table: Table;
  readonly prefix: string;
  readonly clock: Pick<Clock, "nowNs">;
  /** Unix ms. */
  timeOf(item: Item): number;
  /** A short text that changes when the item changes. */
  versionOf(item: Item): string;
  /** Without a line feed. */
  encode(item: Item): string;
  /** Undefined for a damaged line. */
  decode(line: string): Item | undefined;
}

export interface ChunkedList<Item> {
  /** The oldest chunks first. After a crash, an item may be in two of them. To be called once, before `write`. */
  read(): Promise<{ readonly items: readonly Item[]; readonly damaged: number }>;
  /** Replaces the list. One call at a time. @returns false if the store has refused a chunk */
  write(items: readonly Item[]): Promise<boolean>;
}

/** A longer part is ended. With one more line, it is still below the 1 MiB that a value in NATS may have. */
const partBytes = 500_000;
const dayMs = 86_400_000;

export function createChunkedList<Item>(parts: ChunkedListParts<Item>): ChunkedList<Item> {
  const { table, prefix, clock, timeOf, versionOf, encode, decode } = parts;
  /** For each period in the table, the digest of its items. */
  const stored = new Map<string, string>();
  /** The keys that could not be read. They are neither replaced nor deleted, so the next start can try again. */
  const unread = new Set<string>();
  const periodIn = (key: string): string => key.slice(prefix.length + 1, key.lastIndexOf("/"));
  const digestOf = (items: readonly Item[]): string =>
    createHash("sha256").update(items.map(versionOf).sort().join()).digest("base64");

  const writePeriod = async (period: string, items: readonly Item[]): Promise<boolean> => {
    const start = `${prefix}/${period}/`;
    const surplus = new Set((await table.list(start)).filter((key) => !unread.has(key)));
    let part = 0;
    for (const text of inParts(
      items.toSorted((a, b) => timeOf(a) - timeOf(b)),
      encode,
    )) {
      while (unread.has(`${start}${part}`)) part += 1;
      const key = `${start}${part++}`;
      if ((await table.put(key, utf8(text))) !== "stored") return false;
      surplus.delete(key);
    }
    for (const key of surplus) await table.delete(key);
    return true;
  };

  return {
    async read() {
      const periods = new Map<string, Item[]>();
      let damaged = 0;
      for (const key of (await table.list(`${prefix}/`)).toSorted()) {
        const bytes = await table.get(key);
        if (bytes === undefined) unread.add(key);
        const items = listAt(periods, periodIn(key));
        for (const line of fromUtf8(bytes ?? new Uint8Array()).split("\n")) {
          const item = line === "" ? undefined : decode(line);
          if (item !== undefined) items.push(item);
          else if (line !== "") damaged += 1;
        }
      }
      for (const [period, items] of periods) stored.set(period, damaged ? "" : digestOf(items));
      return { items: [...periods.values()].flat(), damaged: damaged + unread.size };
    },
    async write(items) {
      const periodOf = periodsAt(msOf(clock.nowNs()));
      const periods = new Map<string, Item[]>();
      for (const item of items) listAt(periods, periodOf(timeOf(item))).push(item);
      // An item that moves is first written to its new place: a later period, or one that replaces shorter ones.
      const emptied = [...stored.keys()].filter((period) => !periods.has(period));
      for (const period of [...[...periods.keys()].sort().reverse(), ...emptied]) {
        const inPeriod = periods.get(period) ?? [];
        const digest = digestOf(inPeriod);
        if (stored.get(period) === digest) continue;
        stored.set(period, "");
        if (!(await writePeriod(period, inPeriod))) return false;
        if (inPeriod.length === 0) stored.delete(period);
        else stored.set(period, digest);
      }
      return true;
    },
  };
}

/**
 * Names the period of a time: ten minutes since yesterday, a day in the last 90 days, and a year before that.
 * So there are few periods, whatever the times are.
 */
function periodsAt(nowMs: number): (atMs: number) => string {
  const todayMs = nowMs - (nowMs % dayMs);
  return (atMs) => {
    const ageDays = (todayMs - atMs) / dayMs;
    const precision = ageDays <= 1 ? "2026-05-17T12:3" : ageDays <= 90 ? "2026-05-17" : "2026";
    return new Date(atMs).toISOString().slice(0, precision.length);
  };
}

function* inParts<Item>(items: readonly Item[], encode: (item: Item) => string): Generator<string> {
  let [text, bytes] = ["", 0];
  for (const item of items) {
    const line = `${encode(item)}\n`;
    text += line;
    bytes += Buffer.byteLength(line);
    if (bytes < partBytes) continue;
    yield text;
    [text, bytes] = ["", 0];
  }
  if (text !== "") yield text;
}

function listAt<Item>(lists: Map<string, Item[]>, key: string): Item[] {
  const list = lists.get(key) ?? [];
  lists.set(key, list);
  return list;
}
