/**
 * The backup of the residents: their events, as lines of a dump, and their summaries of all lives, with the keys.
 * All residents restart together, so no neighbour could give them these back.
 *
 * - There is one backup for each village. It has each event once, and one summary for each nara.
 * - The summaries are never older than the events. So a restored event is not counted again.
 * - Nothing is replaced before it has been restored.
 */

import { createHash } from "node:crypto";
import pLimit from "p-limit";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Outcome } from "../../nara/base/outcome.ts";
import type { Clock, Guide, Log } from "../../nara/base/ports.ts";
import { decodeGo, encodeGo } from "../../nara/codec/go-types.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import {
  bringsKey,
  decodeSyncEvent,
  encodeSyncEvent,
  mentionsOf,
  type SyncEvent,
} from "../../nara/events/sync-event.ts";
import { type LifeSummary, provenOnlineMs } from "../../nara/life/fold.ts";
import type { Nara } from "../../nara/nara.ts";
import {
  type Acquaintance,
  acquaintanceType,
  listAcquaintances,
  medianEntries,
  pinAcquaintance,
} from "../../nara/trust/acquaintances.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { dayMs } from "../base/limits.ts";
import { type Store, type Table, tables } from "../store/store.ts";

type SavedResident = Pick<Nara, "name" | "runtime" | "memories" | "remember">;

export interface BackupDeps {
  /** Then residents that were online just now go on at this server, and have not restarted. */
  readonly isInCluster?: boolean;
  readonly store: Store;
  /** The default is the first one. */
  readonly village?: number;
  readonly clock: Pick<Clock, "nowNs" | "after" | "yieldToEventLoop">;
  readonly log: Log;
  /** All residents that will be restored. */
  readonly residents: readonly Guide[];
}

export type ResidentsBackup = ReturnType<typeof openBackup>;

/** A resident waits this long for its events. Visitors should not find an empty plaza. */
const maxRestoreWaitMs = 2000;
const eventsPerBatch = 2000;

/** Returns at once, and reads the backup in the background. */
export function openBackup(deps: BackupDeps) {
  const { village = firstVillage, clock, residents: keys } = deps;
  const log = (level: "info" | "warn" | "error", text: string): void =>
    deps.log({ level, service: "backup", text });
  // Anybody can cause new villages, so they cannot take the room of the first one. That one opens both tables,
  // because a cluster cannot create a table later while one of its nodes is away.
  const ofFirst = deps.store.table(tables.backup);
  const ofOthers = deps.store.table(tables.villageBackups);
  const [kept, prefix] = village === firstVillage ? [ofFirst, "main"] : [ofOthers, `${village}`];
  let isAbandoned = false;
  const table: Table = {
    ...kept,
    put: async (key, value) => (isAbandoned ? "failed" : kept.put(key, value)),
    delete: async (key) => !isAbandoned && kept.delete(key),
  };
  const summaryList = createChunkedList<Acquaintance>({
    table,
    clock,
    prefix: `${prefix}/summaries`,
    timeOf: ({ life }) => life.lastSeenMs,
    versionOf: encodeSummary,
    encode: encodeSummary,
    decode: (line) => valueIn(decodeGo(acquaintanceType, line)),
  });
  const eventList = createChunkedList<SyncEvent>({
    table,
    clock,
    prefix: `${prefix}/events`,
    timeOf: ({ tsNs }) => msOf(tsNs),
    // The id of a checkpoint does not cover its votes.
    versionOf: (event) =>
      event.kind === "checkpoint" ? `${event.id} ${event.payload.voter_ids}` : event.id,
    encode: encodeSyncEvent,
    decode: (line) => valueIn(decodeSyncEvent(line)),
  });

  const isResident = (name: string): boolean => keys.some((key) => key.name === name);
  /** The names of residents that had another soul before. These do not inherit its life and events. */
  const reborn = new Set<string>();

  const hasStopped = ({ name, life }: Acquaintance, nowMs: number): boolean =>
    isResident(name) &&
    !(deps.isInCluster && life.online === "ONLINE" && nowMs - life.lastSeenMs <= provenOnlineMs);

  const readSummaries = async () => {
    const { items, damaged } = await summaryList.read();
    if (damaged > 0) log("warn", `damaged summaries are ignored (${damaged})`);
    const entries = medianEntries(items);
    for (const { name, publicKey } of entries)
      if (keys.some((key) => key.name === name && key.publicKey !== publicKey)) reborn.add(name);
    const nowMs = msOf(clock.nowNs());
    return entries
      .filter(({ name }) => !reborn.has(name))
      .map((entry) => ({
        ...entry,
        life: afterDowntime(entry.life, nowMs),
        stoppedByMs: hasStopped(entry, nowMs) ? nowMs : undefined,
      }));
  };

  const readEvents = async (): Promise<readonly SyncEvent[]> => {
    const { items, damaged } = await eventList.read();
    if (damaged > 0) log("warn", `damaged events are ignored (${damaged})`);
    // A visitor that returns at once needs the newest events first.
    const kept = items.filter((one) => !mentionsOf(one).some((name) => reborn.has(name))).reverse();
    return [...kept.filter(bringsKey), ...kept.filter((event) => !bringsKey(event))];
  };

  const summaries = readSummaries();
  /** Undefined when all residents have them. */
  let events: Promise<readonly SyncEvent[]> | undefined = summaries.then(readEvents);
  let notRestored = keys.length;
  const writeMutex = pLimit(1);

  const restoreEvents = async (resident: SavedResident): Promise<void> => {
    const all = (await events) ?? [];
    for (let from = 0; from < all.length; from += eventsPerBatch)
      await resident.remember(all.slice(from, from + eventsPerBatch));
    notRestored -= 1;
    if (notRestored > 0) return;
    events = undefined;
    log("info", `${(await summaries).length} lives and ${all.length} events are restored`);
  };

  /** Without hearsay, and without the reports of strangers, which would come back as the residents' own word. */
  const sharedEvents = async (residents: readonly SavedResident[]): Promise<SyncEvent[]> => {
    const byId = new Map<string, SyncEvent>();
    for (const { memories, runtime } of residents) {
      for (const event of memories())
        if (!byId.has(event.id) && runtime.ledger.mayShare(event)) byId.set(event.id, event);
      await clock.yieldToEventLoop();
    }
    const isKnown = (id: string): boolean =>
      residents.some(({ runtime }) => runtime.keyring.ownersOfId(id).length > 0);
    return [...byId.values()].map((event) => withKnownVotes(event, isKnown));
  };

  /** A resident knows its own life best: one that joined later may not have its hey_there yet. */
  const mergedSummaries = async (residents: readonly SavedResident[]) => {
    const started = new Set(residents.map(({ name }) => name));
    const entries: Acquaintance[] = [];
    for (const resident of residents) {
      const known = listAcquaintances(resident.runtime);
      entries.push(...known.filter(({ name }) => name === resident.name || !started.has(name)));
      await clock.yieldToEventLoop();
    }
    return medianEntries(entries);
  };

  const write = async (residents: readonly SavedResident[]): Promise<void> => {
    if (residents.length === 0) return;
    const isComplete = notRestored === 0 && residents.length === keys.length;
    const shared = isComplete ? await sharedEvents(residents) : undefined;
    const isWritten =
      (await summaryList.write(await mergedSummaries(residents))) &&
      (shared === undefined || (await eventList.write(shared)));
    if (!isWritten) log("error", "the backup cannot be written");
  };

  return {
    /**
     * To be awaited before the resident starts. Then it has all keys and lives. If there are many events, it gets
     * the rest while it runs.
     */
    async restore(resident: SavedResident): Promise<void> {
      const { keyring, lives } = resident.runtime;
      for (const entry of await summaries)
        if (pinAcquaintance(keyring, entry))
          lives.restore(entry.name, entry.life, entry.stoppedByMs);
      await new Promise<void>((resolve) => {
        const cancel = clock.after(maxRestoreWaitMs, resolve);
        void restoreEvents(resident).then(cancel).then(resolve);
      });
    },
    /** Writes what has changed, after all earlier calls. Logs a failure. @param residents those that have started */
    write(residents: readonly SavedResident[]): Promise<void> {
      return writeMutex(() => write([...residents]));
    },
    /** Another server has the backup now. So a write that is under way goes no further. */
    abandon() {
      isAbandoned = true;
    },
  };
}

/** Whether a nara is still online is unknown if its last evidence has timed out during the downtime. */
const afterDowntime = (life: LifeSummary, nowMs: number): LifeSummary =>
  life.online === "ONLINE" && nowMs - life.lastSeenMs > provenOnlineMs
    ? { ...life, online: "" }
    : life;

/** A vote contains the id of its voter, which must not outlive an erased or forgotten nara. Nobody could verify it either. */
function withKnownVotes(event: SyncEvent, isKnown: (id: string) => boolean): SyncEvent {
  if (event.kind !== "checkpoint") return event;
  const { voter_ids: ids, signatures } = event.payload;
  if (!ids || !signatures || ids.every(isKnown)) return event;
  const payload = {
    ...event.payload,
    voter_ids: ids.filter(isKnown),
    signatures: signatures.filter((_, index) => isKnown(ids[index] ?? "")),
  };
  return { ...event, payload };
}

const encodeSummary = (entry: Acquaintance): string => encodeGo(acquaintanceType, entry);

const valueIn = <Value>(decoded: Outcome<Value, unknown>): Value | undefined =>
  decoded.ok ? decoded.value : undefined;

export interface ChunkedListDeps<Item> {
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

/** A longer part is ended. With one more line, it is still below the 1 MiB that a value in NATS may have. */
const partBytes = 500_000;

/**
 * A long list in a table of the store, as lines of text in chunks by time. Old items rarely change, so most
 * chunks are not written again. A key is `PREFIX/PERIOD/PART`, such as `main/events/2026-05-17/0`.
 */
export function createChunkedList<Item>(deps: ChunkedListDeps<Item>) {
  const { table, prefix, clock, timeOf, versionOf, encode, decode } = deps;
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
    for (const text of joinIntoChunks(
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
    /** The oldest chunks first. After a crash, an item may be in two of them. To be called once, before `write`. */
    async read(): Promise<{ readonly items: readonly Item[]; readonly damaged: number }> {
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
    /** Replaces the list. One call at a time. @returns false if the store has refused a chunk */
    async write(items: readonly Item[]): Promise<boolean> {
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

function* joinIntoChunks<Item>(
  items: readonly Item[],
  encode: (item: Item) => string,
): Generator<string> {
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
