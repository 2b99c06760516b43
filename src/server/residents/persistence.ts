/**
 * Persists the state of the residents, the naras that the server runs itself
 * (`--persist-residents`). The state consists of their events and of one summary per known nara,
 * with its public key and its life (online state, start time, restarts and uptime). A nara normally
 * recovers this from its neighbours, but all residents restart together.
 *
 * Invariants:
 * - Each village has one stored state, which holds each event once and one summary per nara.
 * - The summaries are never older than the events, so a restored event is not counted twice.
 * - What a resident confirms is stored first: an event in the journal (journal.ts), and a note in
 *   an entry of its own (stored-notes.ts). The journal is emptied once the state covers it.
 * - A stored event stays stored until all residents have been restored. A failed read is retried.
 * - Nothing is restored with a time in the future, except that an author's clock may be as fast as
 *   ingestion allows. A short run with a slow clock neither loses nor backdates stored data
 *   (future-state.ts).
 * - A run without a plugin does not lose that plugin's events.
 * - The signer of an event is stored before or with the event, which reserves its name
 *   (signer-names.ts).
 */

import pLimit from "p-limit";
import { maxFutureNs } from "../../nara/base/limits.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { BootstrapPeer, Cancel, Clock, ErasedNaras, Log } from "../../nara/base/ports.ts";
import { labelOf } from "../../nara/events/service-event.ts";
import {
  carriedKeyOf,
  decodeSyncEvent,
  embedsKey,
  encodeSyncEvent,
  isLasting,
  mentionsOf,
  namesIn,
  type SyncEvent,
} from "../../nara/events/sync-event.ts";
import { type LifeSummary, livenessTtlMs } from "../../nara/life/evidence.ts";
import { isHeartbeatEvent } from "../../nara/life/go-naras.ts";
import type { Nara } from "../../nara/nara.ts";
import { stashService } from "../../nara/services/stash/stash.ts";
import type { EventArchive } from "../../nara/sync/dump.ts";
import {
  type Acquaintance,
  listAcquaintances,
  medianEntries,
  pinAcquaintance,
} from "../../nara/trust/acquaintances.ts";
import type { NameOwner } from "../../relay/base/name-registry.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { createChunkedList } from "../store/chunked-list.ts";
import { ignoreStoreError, retryOnStoreError } from "../store/failures.ts";
import type { NameRow } from "../store/name-row.ts";
import type { NameRows } from "../store/name-rows.ts";
import type { Store, Table, WriteResult } from "../store/store.ts";
import { tables } from "../store/tables.ts";
import { decodeSummary, encodeSummary, locateBackup } from "../store/village-state.ts";
import {
  clampLife,
  type FutureState,
  latestMsIn,
  probationMs,
  reinstateLife,
  withStoredTimes,
} from "./future-state.ts";
import { openJournal } from "./journal.ts";
import { findGoNaras } from "./migrate-summaries.ts";
import { openSignerNames } from "./signer-names.ts";
import { openNoteArchive } from "./stored-notes.ts";

type SavedResident = Pick<Nara, "name" | "runtime" | "useEventStorage"> & EventArchive;

export interface ResidentStateDeps {
  /**
   * If true, a resident that was online moments ago is assumed to have moved here from another
   * server. Such a move does not count as a restart of the resident.
   */
  readonly isInCluster?: boolean;
  readonly store: Store;
  readonly rows: NameRows;
  /** Defaults to the first village. */
  readonly village?: number;
  readonly clock: Pick<Clock, "nowNs" | "monotonicMs" | "after" | "yieldToEventLoop">;
  readonly log: Log;
  readonly erasures?: Pick<ErasedNaras, "has">;
  /** The names and keys of all residents that will be restored. */
  readonly residents: readonly BootstrapPeer[];
}

/** The persisted events and acquaintances of one village's residents. */
export interface ResidentState {
  /**
   * Restores a resident. Await it before the resident starts: all keys, lives and notes are
   * restored by then. A large set of events continues to load in the background, and the resident serves no
   * history until it has all of them.
   */
  restore(resident: SavedResident): Promise<void>;
  /**
   * Writes the changes, after all earlier writes have ended. Failures are logged.
   *
   * @param residents the residents that have started
   */
  write(residents: readonly SavedResident[]): Promise<void>;
  /** Returns whether the last run believed a nara in full (projections/clout-limits.ts). */
  wasBelieved(name: string, publicKey: string | undefined): boolean;
  /** Releases a name that a crash has left reserved, although its events are gone. */
  reviewName(name: string, row: NameRow): NameRow;
  /**
   * Stops all retries and writes, including one in progress. Call it after the last write, or
   * when another server has taken over the village.
   */
  abandon(): void;
}

/**
 * How long a resident's start waits for its events to be restored. It is short, so that users do
 * not find an empty plaza.
 */
const maxRestoreWaitMs = 2000;
const eventsPerBatch = 2000;

/**
 * The first write of the state waits until the residents have connected and sent their hey_there.
 */
const firstWriteMs = 20_000;
/** The interval between writes of the state. A crash loses at most the unconfirmed events of one. */
export const writeIntervalMs = 60_000;

/** Calls `write` soon after the residents' start, and then periodically until it is cancelled. */
export function scheduleWrites(clock: Pick<Clock, "after">, write: () => unknown): Cancel {
  const writeAfter = (delayMs: number): Cancel =>
    clock.after(delayMs, () => {
      cancel = writeAfter(writeIntervalMs);
      write();
    });
  let cancel = writeAfter(firstWriteMs);
  return () => cancel();
}

/**
 * Opens the stored state of a village. Returns immediately, and reads the state in the background.
 */
export function openResidentState(deps: ResidentStateDeps): ResidentState {
  const { village = firstVillage, clock, residents: keys } = deps;
  const log = (level: "info" | "warn" | "error", text: string): void =>
    deps.log({ level, service: "persistence", text });
  const { table: villageTable, prefix } = locateBackup(deps.store, village);
  const abandoned = new AbortController();
  const { signal } = abandoned;
  const table = writableUntil(signal, villageTable);
  const noteTable = writableUntil(signal, deps.store.table(tables.stashes));
  const journal = openJournal({ table, prefix, clock });
  const summaryList = createChunkedList<Acquaintance>({
    table,
    clock,
    prefix: `${prefix}/summaries`,
    timeOf: ({ life }) => life.lastSeenMs,
    versionOf: encodeSummary,
    encode: encodeSummary,
    decode: decodeSummary,
  });
  const eventList = createChunkedList<SyncEvent>({
    table,
    clock,
    prefix: `${prefix}/events`,
    timeOf: ({ tsNs }) => msOf(tsNs),
    // The id of a checkpoint stays the same when votes are added, so its version also includes the
    // voters.
    versionOf: (event) =>
      event.kind === "checkpoint" ? `${event.id} ${event.payload.voter_ids}` : event.id,
    encode: encodeSyncEvent,
    decode(line) {
      const decoded = decodeSyncEvent(line);
      return decoded.ok ? decoded.value : undefined;
    },
  });

  const signerNames = openSignerNames({ ...deps, village });

  const isResident = (name: string): boolean => keys.some((key) => key.name === name);
  /**
   * The names of residents whose public key differs from the stored key. The stored summary and
   * events for such a name are not restored.
   */
  const rekeyed = new Set<string>();

  const hasStopped = ({ name, life }: Acquaintance, nowMs: number): boolean =>
    isResident(name) && !(deps.isInCluster && afterDowntime(life, nowMs).online === "ONLINE");

  /** The last moment of earlier runs. Whatever this run observes is later. */
  const restoredUntilMs = msOf(clock.nowNs()) - 1;
  const openedAtMs = clock.monotonicMs();
  const future: FutureState = { summaries: [], events: [] };

  /** Returns the items that are dated in the future, and warns of them. */
  const findFuture = <Item>(
    label: string,
    items: readonly Item[],
    timeOf: (item: Item) => number,
  ) => {
    const found = items.filter((item) => timeOf(item) > restoredUntilMs);
    const latestMs = found.reduce((maxMs, item) => Math.max(maxMs, timeOf(item)), 0);
    const aheadS = Math.round((latestMs - restoredUntilMs) / 1000);
    if (aheadS > 0)
      log(
        "warn",
        `stored ${label} (${found.length}) are dated up to ${aheadS} s in the future; if the clock is slow, correct it within an hour, or they are lost`,
      );
    return found;
  };

  /** Applies erasures to the state from the future, and ends its probation when that is due. */
  const reviewFuture = async (residents: readonly SavedResident[], isComplete: boolean) => {
    const keysByName = new Map((await summaries).map(({ name, publicKey }) => [name, publicKey]));
    const isErased = (name: string) => deps.erasures?.has(name, keysByName.get(name));
    future.summaries = future.summaries.filter(({ name }) => !isErased(name));
    future.events = future.events.filter((event) => !namesIn(event).some(isErased));
    const runningMs = clock.monotonicMs() - openedAtMs;
    const correctedOpeningMs = msOf(clock.nowNs()) - runningMs;
    // A time that this run has lived through cannot belong to an earlier run: its clock was fast.
    future.summaries = future.summaries.filter(({ life }) => {
      const aheadMs = latestMsIn(life) - correctedOpeningMs;
      return aheadMs <= 0 || aheadMs > runningMs;
    });
    if (!isComplete || runningMs < probationMs) return;
    // A more recent event would count as evidence of the present.
    const untilMs = msOf(clock.nowNs()) - livenessTtlMs;
    for (const resident of residents) {
      for (const entry of future.summaries)
        if (latestMsIn(entry.life) < untilMs) reinstateLife(resident.runtime, entry);
      await restoreInBatches(
        resident,
        future.events.filter(({ tsNs }) => msOf(tsNs) < untilMs),
      );
    }
    [future.summaries, future.events] = [[], []];
  };

  /** The events that an earlier run has confirmed after its last write of the state. */
  let journalled: readonly SyncEvent[] = [];

  const believedKeys = new Map<string, string>();

  const readSummaries = async () => {
    const { items, damaged } = await summaryList.read();
    if (damaged > 0) log("warn", `ignored corrupt summaries (${damaged})`);
    const recent = await journal.read();
    if (recent.damaged > 0) log("warn", `ignored corrupt lines of the journal (${recent.damaged})`);
    journalled = recent.events;
    const entries = withNewKeys(medianEntries(items), recent.summaries);
    for (const { name, publicKey } of entries)
      if (keys.some((key) => key.name === name && key.publicKey !== publicKey)) rekeyed.add(name);
    const nowMs = msOf(clock.nowNs());
    const valid = entries.filter(({ name }) => !rekeyed.has(name));
    for (const { name, publicKey, isBelievedInFull } of valid)
      if (isBelievedInFull) believedKeys.set(name, publicKey);
    future.summaries = findFuture("summaries", valid, ({ life }) => latestMsIn(life));
    return valid.map((entry) => ({
      ...entry,
      life: clampLife(afterDowntime(entry.life, nowMs), restoredUntilMs),
      stoppedByMs: hasStopped(entry, nowMs) ? nowMs : undefined,
    }));
  };

  const readEvents = async (): Promise<readonly SyncEvent[]> => {
    const { items, damaged } = await eventList.read();
    if (damaged > 0) log("warn", `ignored corrupt events (${damaged})`);
    // Restore the newest events first, because a user who reconnects immediately needs those.
    // Events that carry a public key go before all others.
    const newestFirst = [...items, ...journalled]
      .filter((event) => !mentionsOf(event).some((name) => rekeyed.has(name)))
      .reverse();
    const ordered = [
      ...newestFirst.filter(embedsKey),
      ...newestFirst.filter((event) => !embedsKey(event)),
    ];
    // A visitor's clock may be fast. Withholding its withdrawal would bring the older entry back.
    const timeOf = (event: SyncEvent): number =>
      msOf(event.tsNs - (isLasting(event) && !isResident(event.emitter) ? maxFutureNs : 0n));
    future.events = findFuture("events", ordered, timeOf);
    return ordered.filter((event) => timeOf(event) <= restoredUntilMs);
  };

  /** Yields nothing if the state is abandoned first, which is safe because no write follows. */
  const readWithRetries = async <Item>(read: () => Promise<readonly Item[]>) =>
    (await retryOnStoreError(clock, read, signal)) ?? [];

  const summaries = readWithRetries(readSummaries);
  /**
   * The stored events that the ledgers may lack: all of them until every resident is restored, and
   * then the service events of the kinds that no resident declares. Undefined until they are read.
   */
  let unrestored: readonly SyncEvent[] | undefined;
  /** Every resident is given these, so the residents need not offer them to each other. */
  const restoredToAll = new WeakSet<SyncEvent>();
  const eventsRead = summaries.then(async () => {
    const events = await readWithRetries(readEvents);
    const signers = signersOf([...events, ...future.events], await summaries);
    const authors = signersOf(journalled.filter(isServiceEvent), []);
    journalled = [];
    await retryOnStoreError(clock, () => signerNames.restore(signers, authors), signal);
    for (const event of events) restoredToAll.add(event);
    unrestored = events;
  });
  /** The residents whose keys and lives are restored, and those that also have their events. */
  const prepared: SavedResident[] = [];
  const restored: SavedResident[] = [];
  const writeMutex = pLimit(1);

  const findUndeclared = (all: readonly SyncEvent[], { runtime }: SavedResident) => {
    const declared = runtime.serviceKinds.labels();
    const found = all
      .filter(isServiceEvent)
      .filter(({ payload }) => !declared.includes(labelOf(payload)));
    const labels = [...new Set(found.map(({ payload }) => labelOf(payload)))].join(", ");
    if (found.length > 0)
      log(
        "warn",
        `no plugin declares ${labels}, so these events (${found.length}) stay stored, but are not served`,
      );
    return found;
  };

  const restoreEvents = async (resident: SavedResident): Promise<void> => {
    await eventsRead;
    const all = unrestored ?? [];
    for (const name of findGoNaras(await summaries, all))
      resident.runtime.lives.recordGoStatus(name);
    await restoreInBatches(resident, all);
    restored.push(resident);
    if (restored.length < keys.length) return;
    unrestored = findUndeclared(all, resident);
    log("info", `restored ${(await summaries).length} summaries and ${all.length} events`);
  };

  /**
   * Returns the events to persist, without duplicates. The residents trust every restored event, so
   * this omits events that they would share with no peer, such as unsigned events and
   * observations by untrusted naras.
   */
  const sharedEvents = async (
    residents: readonly SavedResident[],
    stored: readonly SyncEvent[],
  ) => {
    const byId = new Map<string, SyncEvent>();
    // A resident that was restored during a shutdown has not started, but holds stored events.
    for (const { dumpEvents, runtime } of new Set([...residents, ...restored])) {
      for (const event of dumpEvents())
        if (!byId.has(event.id) && (event.kind === "service" || runtime.ledger.mayExport(event)))
          byId.set(event.id, event);
      await clock.yieldToEventLoop();
    }
    for (const event of [...future.events, ...stored])
      if (!byId.has(event.id)) byId.set(event.id, event);
    const futureIds = new Set(future.summaries.map(({ id }) => id));
    const isKnown = (id: string): boolean =>
      futureIds.has(id) ||
      residents.some(({ runtime }) => runtime.keyring.ownersOfId(id).length > 0);
    return [...byId.values()].map((event) => withKnownVotes(event, isKnown));
  };

  /**
   * Merges the summaries of all residents. For a nara that is itself a resident, only its own
   * summary of itself is used, because the other residents may have missed its hey_there.
   */
  const mergedSummaries = async (residents: readonly SavedResident[]) => {
    const started = new Set(residents.map(({ name }) => name));
    const entries: Acquaintance[] = [];
    for (const resident of residents) {
      const known = listAcquaintances(resident.runtime);
      entries.push(...known.filter(({ name }) => name === resident.name || !started.has(name)));
      await clock.yieldToEventLoop();
    }
    return withStoredTimes(medianEntries(entries), future.summaries);
  };

  const writeEvents = async (events: readonly SyncEvent[], known: readonly Acquaintance[]) => {
    const signers = signersOf(events, known);
    const isWritten = (await signerNames.hold(signers)) && (await eventList.write(events));
    if (isWritten && !signal.aborted) await signerNames.keepOnly(signers);
    return isWritten;
  };

  /** Resolves with whether the events have been written. */
  const write = async (residents: readonly SavedResident[]): Promise<boolean> => {
    if (residents.length === 0) return false;
    const emptyJournal = journal.mark();
    const isComplete = restored.length === keys.length && residents.length === keys.length;
    if (future.summaries.length + future.events.length > 0)
      await reviewFuture(residents, isComplete);
    unrestored &&= unrestored.filter(
      (event) => !deps.erasures?.has(event.emitter, carriedKeyOf(event)),
    );
    const shared = unrestored && (await sharedEvents(residents, unrestored));
    const merged = await mergedSummaries(residents);
    const isWritten =
      (await summaryList.write(merged)) &&
      (shared === undefined || (await writeEvents(shared, merged)));
    if (!isWritten) log("error", "the residents' state cannot be written");
    if (!isWritten || shared === undefined) return false;
    await emptyJournal().catch(ignoreStoreError);
    return true;
  };

  /** Restores a resident's notes, and from then on stores all that it confirms. */
  const connectStorage = async ({ runtime, useEventStorage }: SavedResident): Promise<void> => {
    const onDamaged = () => log("warn", "ignored a corrupt note");
    const { keyring, me } = runtime;
    const readNotes = () =>
      openNoteArchive({ table: noteTable, clock, keyring, publicKey: me.publicKey, onDamaged });
    const archive = await retryOnStoreError(clock, readNotes, signal);
    if (archive !== undefined) runtime.apiOf(stashService).useArchive(archive);
    useEventStorage({
      saveEvent(event) {
        const names = namesIn(event).filter((name) => !isResident(name) && runtime.lives.has(name));
        // Without its heartbeat, a nara would pass for a Go nara, and delay the residents' return.
        const events = names.flatMap(
          (name) => runtime.ledger.targeting("social", name).findLast(isHeartbeatEvent) ?? [],
        );
        return journal.append(event, { summaries: listAcquaintances(runtime, names), events });
      },
      saveLedger: () => writeMutex(() => write([...prepared])),
      restoredTo: (name) => (isResident(name) ? restoredToAll : undefined),
    });
  };

  return {
    async restore(resident: SavedResident): Promise<void> {
      const { directory, lives } = resident.runtime;
      for (const entry of await summaries)
        if (pinAcquaintance(directory, entry))
          lives.restore(entry.name, entry.life, entry.stoppedByMs);
      await connectStorage(resident);
      prepared.push(resident);
      await new Promise<void>((resolve) => {
        const cancel = clock.after(maxRestoreWaitMs, resolve);
        void resident.whileRestoring(restoreEvents(resident)).then(cancel).then(resolve);
      });
    },
    async write(residents: readonly SavedResident[]): Promise<void> {
      await writeMutex(() => write([...residents]));
    },
    wasBelieved: (name, publicKey = "") => believedKeys.get(name) === publicKey,
    reviewName: signerNames.review,
    abandon() {
      abandoned.abort();
    },
  };
}

/**
 * Returns a table whose writes fail once `signal` has aborted. So does a write that ends after that,
 * because the village's next server may already have read the table.
 */
function writableUntil(signal: AbortSignal, table: Table): Table {
  const guard = async (write: () => Promise<WriteResult>): Promise<WriteResult> => {
    const result = signal.aborted ? "failed" : await write();
    return signal.aborted ? "failed" : result;
  };
  return {
    ...table,
    put: (key, value) => guard(() => table.put(key, value)),
    create: (key, value) => guard(() => table.create(key, value)),
    delete: async (key) => !signal.aborted && table.delete(key),
  };
}

/**
 * Adds the journal's summaries of the naras and keys that the state lacks. The others are ignored,
 * because they are the view of a single resident.
 */
function withNewKeys(stored: readonly Acquaintance[], recent: readonly Acquaintance[]) {
  const byName = new Map(stored.map((entry) => [entry.name, entry]));
  for (const entry of recent)
    if (byName.get(entry.name)?.publicKey !== entry.publicKey) byName.set(entry.name, entry);
  return [...byName.values()];
}

const isServiceEvent = (event: SyncEvent) => event.kind === "service";

/** Returns the signers of the events. A key is in a summary, or in one of the signer's events. */
function signersOf(events: readonly SyncEvent[], summaries: readonly Acquaintance[]): NameOwner[] {
  const known = new Map(summaries.map(({ name, publicKey }) => [name, publicKey]));
  const keys = new Map<string, string>();
  for (const event of events) {
    const publicKey = known.get(event.emitter) ?? carriedKeyOf(event);
    if (publicKey !== undefined) keys.set(event.emitter, publicKey);
  }
  return Array.from(keys, ([name, publicKey]) => ({ name, publicKey }));
}

/**
 * Reports are about half of a village's events, and expire while it is not running. The ledger would
 * refuse those only after their verification, so they are left out here.
 */
async function restoreInBatches(resident: SavedResident, events: readonly SyncEvent[]) {
  const { hazyPast } = resident.runtime;
  const isWanted = (event: SyncEvent): boolean =>
    event.kind !== "observation" || hazyPast.remainsOf(event) !== undefined;
  for (let from = 0; from < events.length; from += eventsPerBatch) {
    await resident.restoreEvents(events.slice(from, from + eventsPerBatch).filter(isWanted));
  }
}

/**
 * Resets a nara's online state to unknown if the nara was last seen so long ago that it may have
 * left while the server was down. If that time is far in the future, the downtime is unknown.
 */
const afterDowntime = (life: LifeSummary, nowMs: number): LifeSummary =>
  life.online === "ONLINE" && Math.abs(nowMs - life.lastSeenMs) > livenessTtlMs
    ? { ...life, online: undefined }
    : life;

/**
 * Removes the votes of unknown naras from a checkpoint. Such a vote cannot be verified. It also
 * contains the voter's id, which must not stay in the store if the voter's data has been erased.
 */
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
