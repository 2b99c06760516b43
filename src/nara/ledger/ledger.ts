/**
 * The ledger: a nara's bounded, in-memory store of events.
 *
 * It accepts only validated events (`CheckedEvent`). When full, it evicts the least trusted events
 * first, then the least important, then the oldest (docs/reference/protocol/events-and-ledger.md
 * §5; for deviations from the Go implementation, see docs/reference/differences.md, Ledger).
 *
 * An event is either "proven" by signatures or is "hearsay": an unsigned event that is stored on
 * the word of the peers that sent it, its "vouchers".
 *
 * | file | purpose |
 * |---|---|
 * | `event-store.ts` | storage and indexes |
 * | `event-trust.ts` | who attests to an event |
 * | `retention.ts` | how bookkeeping replaces itself |
 * | `eviction.ts` | what a full ledger evicts |
 * | `eviction-tiers.ts`, `tier-tracker.ts` | that order as users see it, and the counts for it |
 * | `service-share.ts` | the part that holds the events of services |
 * | `untrusted-limits.ts` | quotas for untrusted naras |
 * | `queries.ts` | queries for proven events and checkpoints |
 */

import { createListeners, type ErrorLog } from "../base/listeners.ts";
import type { Cancel, Clock } from "../base/ports.ts";
import { err, ok, type Result } from "../base/result.ts";
import { isTrustedTier } from "../base/tiers.ts";
import {
  type EventKindName,
  isSigned,
  mentionsOf,
  retentionOf,
  type SyncEvent,
  type SyncEventOf,
  targetOf,
} from "../events/sync-event.ts";
import {
  createEventStore,
  type EventStore,
  isLarge,
  provenTrust,
  type SamplePool,
  type SequencedEvent,
} from "./event-store.ts";
import {
  alreadyChecked,
  attestersOf,
  type CheckedEvent,
  type EventTrust,
  isTrusted,
  trustAll,
} from "./event-trust.ts";
import type { KnownNaras } from "./eviction.ts";
import type { MemoryTier } from "./eviction-tiers.ts";
import { attestations, type Contender, selectLoser } from "./retention.ts";
import { createCheckpointLimit, createNameLimit, maxLargeEvents } from "./untrusted-limits.ts";

export type AddOptions =
  | { readonly proof?: "proven" }
  | {
      readonly proof: "vouched";
      /** The name of the peer that sent the event. Absent for an unproven checkpoint. */
      readonly voucher?: string;
    };

export interface AddedEvent extends EventTrust {
  readonly event: SyncEvent;
  /** The event that was evicted or replaced by this one, if any. */
  readonly removed: SyncEvent | undefined;
}

/**
 * Why an event was removed from the ledger.
 *
 * | reason | meaning |
 * |---|---|
 * | capacity | the ledger was full, or its capacity was reduced |
 * | expired | it showed when a person was online, and a village has forgotten that after a day. Or it was a kept postcard or its stamp, and is a week old |
 * | removed | a nara that it mentions was removed, or a new key was pinned for its signer or voucher |
 * | replaced | a newer or better-attested event took the place of this heartbeat, greeting, ping, observation, service event or unproven checkpoint |
 *
 * @category Trace
 */
export type RemovalReason = "capacity" | "expired" | "removed" | "replaced";

export interface RemovedEvent extends EventTrust {
  readonly event: SyncEvent;
  /** `exchanged` is no loss: a copy of the event with other attestations is added next. */
  readonly reason: RemovalReason | "exchanged";
}

/**
 * Why the ledger rejected an event:
 *
 * | error | meaning |
 * |---|---|
 * | duplicate | the ledger already has an equal or better copy |
 * | ledger_full | all stored events are more important, or the quota for large events is used up |
 * | outdated | the event is replaceable, and its series is full of newer or better-attested events. Or it has expired |
 */
export type AddError = "duplicate" | "ledger_full" | "outdated";
type AddResult = Result<AddedEvent, AddError>;

/** Filters that are answered from an index, without reading each event. */
export interface NewestFilter {
  /** Matches events up to and including this time, in Unix nanoseconds. */
  readonly upToNs?: bigint | undefined;
  /**
   * Matches events whose actor, target or emitter satisfies this predicate. The predicate is called
   * once per distinct name.
   */
  readonly named?: ((name: string) => boolean) | undefined;
}

interface LedgerOptions extends KnownNaras {
  /** Maximum number of events. */
  readonly capacity: number;
  /**
   * Returns what the ledger may still hold of an event: the event, nothing, or a copy with fewer
   * votes. By default, nothing expires.
   */
  readonly remainsOf?: (event: SyncEvent) => SyncEvent | undefined;
  /** Receives exceptions thrown by listeners. */
  readonly log?: ErrorLog;
}

/** Maximum number of vouchers per event. Beyond it, only trusted vouchers are added. */
const maxVouchers = 64;

/**
 * Maximum number of events that one call of `trim` evicts. Including the listeners, that takes a
 * few milliseconds.
 */
const maxTrimmedEvents = 250;

/**
 * A nara's bounded store of events. Each query returns a new array, in order of arrival unless
 * stated otherwise.
 */
export interface Ledger {
  /**
   * Maximum number of events. After a reduction, the ledger may exceed it until trimming has
   * finished, but does not grow meanwhile.
   */
  readonly capacity: number;
  /** Changes the capacity and calls `trim` once. */
  setCapacity(newCapacity: number): void;
  /**
   * Evicts up to a few hundred events if the ledger is over capacity, and returns whether it is
   * now within capacity. The batch is small so that a large ledger does not block the event loop;
   * see {@link trimInSteps}.
   */
  trim(): boolean;
  /**
   * Adds an event, as `proven` by default, and calls the listeners synchronously. Never throws.
   */
  add(event: CheckedEvent, options?: AddOptions): AddResult;
  /** Returns whether `add` would reject a new, proven event as `outdated`. */
  isOutdated(event: SyncEvent): boolean;
  /**
   * Removes all events that mention or are signed by any of these naras, and returns the number
   * removed. Makes a single pass over the ledger, regardless of the number of names.
   *
   * @param isSpared selects events that stay nevertheless
   */
  removeNaras(names: readonly string[], isSpared?: EventPredicate): number;
  /** Reduces these stored events to what remains of them now. */
  expire(events: readonly SyncEvent[]): void;
  /** Removes the replaceable events that are later than `tsNs`, which would keep newer ones out. */
  removeReplaceableAfter(tsNs: bigint): void;
  /**
   * Call this when a key is pinned for a name, so that the new key does not inherit the events of
   * a previous key. Unless it is the key of the stored events in that name, removes all that the nara has
   * signed or vouched for. An observation stays if another nara also vouches for it.
   */
  purgeOnNewKey(name: string, publicKey: string): void;
  /** Returns the service events that a base64 key has signed, oldest first. */
  serviceEventsBy(publicKey: string): readonly SyncEventOf<"service">[];
  /** Returns the key that has signed the stored events in this name, if there are any. */
  authorKeyOf(name: string): string | undefined;
  has(id: string): boolean;
  get(id: string): SyncEvent | undefined;
  /** Returns how the authorship of a stored event is established. */
  trustOf(id: string): EventTrust | undefined;
  /**
   * Returns the vouchers of hearsay, or otherwise the signer. Empty if the event is not in the
   * ledger.
   */
  attestersOf(id: string): readonly string[];
  /** Returns whether the event is in the ledger and has a trusted signer or voucher. */
  isTrusted(id: string): boolean;
  /** Returns where an event now stands in the order of eviction. It need not be stored. */
  memoryTierOf(event: SyncEvent, trust: EventTrust): MemoryTier;
  /** Returns whether a stored event may be forwarded to any peer. A service event may not. */
  mayShare(event: SyncEvent): boolean;
  /**
   * Like `mayShare`, but regardless of blocks: for copies, which must be whole after an unblock, and
   * for the reports from which Go naras learn that a blocked nara has left.
   */
  mayExport(event: SyncEvent): boolean;
  /** Returns whether an event mentions a nara that the operator has blocked. */
  mentionsBlocked(event: SyncEvent): boolean;
  /** Returns how many blocks have ended that had kept an event from being shared. */
  countUnblocks(): number;
  events(): readonly SyncEvent[];
  /** Iterates over the events from a sequence number on. The ledger must not change meanwhile. */
  arrivalsFrom(sequence: number): Iterable<SequencedEvent>;
  /** Returns the sequence number that the next event will get. */
  nextSequence(): number;
  /** Returns the events that may be forwarded to peers, as a pool to sample from. */
  sharedSamplePool(): SamplePool;
  ofKind<Kind extends EventKindName>(kind: Kind): readonly SyncEventOf<Kind>[];
  /** Returns all events whose actor or target has this name. */
  about(name: string): readonly SyncEvent[];
  /** Returns all events of one kind whose target has this name. */
  targeting<Kind extends EventKindName>(kind: Kind, name: string): readonly SyncEventOf<Kind>[];
  /**
   * Returns up to `limit` events later than `tsNs` that satisfy `wanted`, oldest first. Events
   * with equal timestamps are in order of arrival.
   */
  since(tsNs: bigint, limit?: number, wanted?: EventPredicate): readonly SyncEvent[];
  /**
   * Returns up to `limit` events that satisfy `wanted`, newest first. Events with equal
   * timestamps are in reverse order of arrival.
   */
  newest(limit: number, wanted?: EventPredicate, filter?: NewestFilter): readonly SyncEvent[];
  count(): number;
  /** Returns the number of hearsay events. */
  vouchedCount(): number;
  /** Returns the number of events per kind, omitting kinds without events. */
  countsByKind(): ReadonlyMap<EventKindName, number>;
  /** Returns the number of events with priority 0: checkpoints, restarts and first sightings. */
  criticalCount(): number;
  /**
   * Returns a counter that increases whenever events are removed, but not when events are added.
   */
  version(): number;
  /** Calls `listener` for each added event, until cancelled. */
  onAdd(listener: (added: AddedEvent) => void): Cancel;
  /**
   * Calls `listener` for each removed event, until cancelled. If a new event displaces an old
   * event, the removal is reported before the addition.
   */
  onRemove(listener: (removed: RemovedEvent) => void): Cancel;
}

export function createLedger(options: LedgerOptions): Ledger {
  const { capacity: initialCapacity, log, remainsOf = (event) => event, ...naras } = options;
  const store = createEventStore(naras);
  let capacity = initialCapacity;
  let version = 0;
  /** The number of vouchers across all events, excluding each event's first voucher. */
  let extraVoucherCount = 0;
  const addListeners = createListeners<AddedEvent>(log);
  const removeListeners = createListeners<RemovedEvent>(log);
  const { tierOf = trustAll } = naras;
  const isTrustedNara = (name: string): boolean => isTrustedTier(tierOf(name));

  /**
   * Ranks copies of the same event. A trusted copy beats an untrusted one, and the stronger proof
   * breaks ties.
   */
  const rankOfCopy = (event: SyncEvent, trust: EventTrust): number =>
    (isTrusted(event, trust, tierOf) ? trustBonus : 0) + proofRankOf(event, trust);

  const removeAll = (
    slots: Iterable<number>,
    reason: RemovedEvent["reason"],
  ): readonly RemovedEvent[] => {
    const removed: RemovedEvent[] = [];
    for (const slot of slots) {
      const trust = store.trustAt(slot);
      const event = store.remove(slot);
      extraVoucherCount -= Math.max(0, trust.vouchers.length - 1);
      removed.push({ event, reason, ...trust });
    }
    if (removed.length > 0) version++;
    return removed;
  };

  const removeAndNotify = (slots: Iterable<number>, reason: RemovalReason): number => {
    const removed = removeAll(slots, reason);
    for (const removal of removed) removeListeners.notify(removal);
    return removed.length;
  };

  const removeSlot = (slot: number, reason: RemovedEvent["reason"]): RemovedEvent | undefined =>
    removeAll([slot], reason)[0];

  const removeEvent = ({ id }: Pick<SyncEvent, "id">, reason: RemovalReason) =>
    readById(id, (slot) => removeSlot(slot, reason));

  const insert = (
    event: SyncEvent,
    trust: EventTrust,
    removed: RemovedEvent | undefined,
  ): AddResult => {
    store.add(event, trust);
    const { proof, vouchers } = trust;
    const added = { event, removed: removed?.event, proof, vouchers };
    if (removed !== undefined) removeListeners.notify(removed);
    addListeners.notify(added);
    return ok(added);
  };

  const vouch = (slot: number, voucher: string): void => {
    const { vouchers } = store.trustAt(slot);
    // Storing a voucher takes almost as much memory as storing an event, so the number of vouchers
    // in the whole ledger is bounded too.
    const hasCapacity = vouchers.length < maxVouchers && extraVoucherCount < capacity / 2;
    if (vouchers.includes(voucher) || !(hasCapacity || isTrustedNara(voucher))) return;
    extraVoucherCount += 1;
    store.setVouchers(slot, [...vouchers, voucher]);
  };

  /**
   * Handles an event whose id is already in the ledger. The two copies can differ, because the id
   * is a hash of only some fields. For example, two naras' observations of the same restart have
   * the same id.
   *
   * If the new copy is better attested and its series admits it, it replaces the stored copy and its
   * vouchers. Otherwise, if the stored copy is hearsay, the new copy's vouchers are added to it.
   *
   * @param exceedsLargeLimit whether the quota for large events forbids storing the new copy
   */
  const addCopy = (
    slot: number,
    event: SyncEvent,
    trust: EventTrust,
    exceedsLargeLimit: boolean,
  ): AddResult => {
    const storedTrust = store.trustAt(slot);
    const storedRank = rankOfCopy(store.eventAt(slot), storedTrust);
    if (
      !exceedsLargeLimit &&
      storedRank < bestRankOfCopy &&
      rankOfCopy(event, trust) > storedRank
    ) {
      const loser = loserInSeries(event, trust, slot);
      if (loser !== event) {
        if (loser !== undefined) readById(loser.id, (old) => removeAndNotify([old], "replaced"));
        return insert(event, trust, removeSlot(slot, "exchanged"));
      }
    }
    if (storedTrust.proof === "vouched") for (const voucher of trust.vouchers) vouch(slot, voucher);
    return err("duplicate");
  };

  const toContender = (event: SyncEvent, trust: EventTrust): Contender => {
    const { proven, trustedHearsay, untrustedHearsay } = attestations;
    if (trust.proof === "proven") return { event, attestation: proven };
    return {
      event,
      attestation: isTrusted(event, trust, tierOf) ? trustedHearsay : untrustedHearsay,
    };
  };

  /**
   * Returns the event that must give way if a new event's series is full. It may be the new one.
   *
   * @param copySlot the slot of a stored copy that the new event would replace
   */
  const loserInSeries = (
    event: SyncEvent,
    trust: EventTrust,
    copySlot?: number,
  ): SyncEvent | undefined => {
    const retention = retentionOf(event);
    if (retention.class === "regular" || store.rivalCount(event) < retention.limit)
      return undefined;
    const slots = [...store.rivalsOf(event)].filter((slot) => slot !== copySlot);
    const takesOverPlace = slots.length < store.rivalCount(event) && !isSigned(event);
    if (takesOverPlace || slots.length < retention.limit) return undefined;
    const rivals = slots.map((slot) => toContender(store.eventAt(slot), store.trustAt(slot)));
    return selectLoser(toContender(event, trust), rivals, retention, () =>
      hasCheckpoint(store, targetOf(event)),
    );
  };

  const isCheckpointAboutUntrusted = ({ kind, payload }: SyncEvent): boolean =>
    kind === "checkpoint" && !isTrustedNara(payload.subject);
  const checkpointLimitFor = (proof: EventTrust["proof"]) =>
    createCheckpointLimit(
      (checkpoint) =>
        isCheckpointAboutUntrusted(checkpoint) &&
        readById(checkpoint.id, store.trustAt)?.proof === proof,
    );
  /**
   * Proven and unproven checkpoints have separate quotas, so that hearsay never displaces a proven
   * checkpoint.
   */
  const checkpointLimits = {
    proven: checkpointLimitFor("proven"),
    vouched: checkpointLimitFor("vouched"),
  };

  const countAndPickSurplus = createNameLimit(store, naras);

  /**
   * Removes the event that a new one displaces from a full series, quota or ledger, if any. Fails if
   * the new event is the one to give way.
   */
  const freeSlotFor = (
    event: CheckedEvent,
    trust: EventTrust,
  ): Result<RemovedEvent | undefined, AddError> => {
    const loser = loserInSeries(event, trust);
    if (loser === event) return err("outdated");
    const oldCheckpoint = isCheckpointAboutUntrusted(event) && checkpointLimits[trust.proof](event);
    if (oldCheckpoint) return ok(removeEvent(oldCheckpoint, "capacity"));
    if (loser !== undefined) return ok(removeEvent(loser, "replaced"));
    const share = event.kind === "service" && store.serviceShares.of(event);
    if (share && share.size() >= share.maxSize(capacity)) {
      const evicted = share.selectLoser(event) ?? event;
      return evicted === event ? err("ledger_full") : ok(removeEvent(evicted, "capacity"));
    }
    if (store.size() < capacity) return ok(undefined);
    const isWeakest = event.kind !== "service" && store.wouldBeEvictedFirst(event, trust);
    const evicted = isWeakest ? undefined : store.nextToEvict();
    return evicted === undefined ? err("ledger_full") : ok(removeSlot(evicted, "capacity"));
  };

  const add = (offered: CheckedEvent, options = noOptions): AddResult => {
    const remains = remainsOf(offered);
    if (remains === undefined) return err("outdated");
    const event = alreadyChecked(remains);
    if (event.kind === "checkpoint") removeAndNotify(supersededHearsay(store, event), "replaced");
    const slot = store.find(event.id);
    const trust = trustFor(options);
    const isUntrusted = !isTrusted(event, trust, tierOf);
    const exceedsLargeLimit = isUntrusted && store.largeSize() >= maxLargeEvents && isLarge(event);
    if (slot !== undefined) return addCopy(slot, event, trust, exceedsLargeLimit);
    if (exceedsLargeLimit) return err("ledger_full");
    if (isUntrusted) removeAndNotify(countAndPickSurplus(event, capacity), "capacity");
    const displaced = freeSlotFor(event, trust);
    return displaced.ok ? insert(event, trust, displaced.value) : displaced;
  };

  const trim = (): boolean => {
    removeAndNotify(slotsToTrim(store, capacity), "capacity");
    return nextToTrim(store, capacity) === undefined;
  };

  const expireSlot = (slot: number): void => {
    const [event, trust] = [store.eventAt(slot), store.trustAt(slot)];
    const remains = remainsOf(event);
    if (remains === undefined) removeAndNotify([slot], "expired");
    else if (remains !== event) insert(remains, trust, removeSlot(slot, "exchanged"));
  };

  const purgeOnNewKey = (name: string, publicKey: string): void => {
    if (store.authorKeyOf(name) === publicKey) return;
    const outdated = [...store.byActor(name)].filter(
      (slot) => store.eventAt(slot).emitter === name,
    );
    for (const removed of removeAll([...outdated, ...store.vouchedBy(name)], "removed")) {
      const others = removed.vouchers.filter((voucher) => voucher !== name);
      removeListeners.notify(others.length > 0 ? { ...removed, reason: "exchanged" } : removed);
      const event = alreadyChecked(removed.event);
      for (const voucher of others) add(event, { proof: "vouched", voucher });
    }
  };

  const eventsAt = (slots: Iterable<number>): readonly SyncEvent[] =>
    Array.from(slots, store.eventAt);

  /**
   * Applies `read` to the slot of an event. Returns undefined if the event is not in the ledger.
   */
  const readById = <Value>(id: string, read: (slot: number) => Value): Value | undefined => {
    const slot = store.find(id);
    return slot === undefined ? undefined : read(slot);
  };
  const attestersAt = (slot: number) => attestersOf(store.eventAt(slot), store.trustAt(slot));
  const isTrustedAt = (slot: number) => isTrusted(store.eventAt(slot), store.trustAt(slot), tierOf);

  return {
    get capacity() {
      return capacity;
    },
    setCapacity(newCapacity) {
      capacity = newCapacity;
      trim();
    },
    trim,
    add,
    isOutdated: (event) =>
      remainsOf(event) === undefined || loserInSeries(event, provenTrust) === event,
    expire(events) {
      for (const event of events) if (remainsOf(event) !== event) readById(event.id, expireSlot);
    },
    removeNaras(names, isSpared = () => false) {
      const slots = slotsNaming(store, names).filter((slot) => !isSpared(store.eventAt(slot)));
      return removeAndNotify(slots, "removed");
    },
    removeReplaceableAfter(tsNs) {
      const isReplaceable = (slot: number) => retentionOf(store.eventAt(slot)).class !== "regular";
      removeAndNotify([...store.since(tsNs)].filter(isReplaceable), "removed");
    },
    purgeOnNewKey,
    serviceEventsBy: (key) =>
      store.serviceShares.all
        .flatMap((share) => share.by(key))
        .sort((a, b) => Number(a.tsNs - b.tsNs)),
    authorKeyOf: store.authorKeyOf,

    has: (id) => store.find(id) !== undefined,
    get: (id) => readById(id, store.eventAt),
    trustOf: (id) => readById(id, store.trustAt),
    attestersOf: (id) => readById(id, attestersAt) ?? [],
    isTrusted: (id) => readById(id, isTrustedAt) ?? false,
    memoryTierOf: store.memoryTierOf,
    mayShare: ({ id }) => readById(id, store.mayShareAt) ?? false,
    mayExport: ({ id }) => readById(id, store.mayExportAt) ?? false,
    mentionsBlocked: store.mentionsBlocked,
    countUnblocks: store.countUnblocks,
    events: store.events,
    arrivalsFrom: store.arrivalsFrom,
    nextSequence: store.nextSequence,
    sharedSamplePool: store.sharedSamplePool,
    ofKind: <Kind extends EventKindName>(kind: Kind) =>
      eventsAt(store.ofKind(kind)) as readonly SyncEventOf<Kind>[],
    about: (name) => eventsAt(store.about(name)),
    targeting: <Kind extends EventKindName>(kind: Kind, name: string) =>
      // Checkpoints have their own index, because every incoming checkpoint triggers this lookup
      // even before it is verified.
      eventsAt(kind === "checkpoint" ? store.checkpointsOf(name) : store.targeting(name)).filter(
        (event) => event.kind === kind,
      ) as readonly SyncEvent[] as readonly SyncEventOf<Kind>[],
    since: (tsNs, limit = Number.POSITIVE_INFINITY, wanted) =>
      takeFirst(limit, store.since(tsNs), store.eventAt, wanted),
    newest(limit, wanted, { upToNs, named } = {}) {
      const isNamed = named && store.matchNames(named);
      return takeFirst(limit, store.newestFirst(upToNs), store.eventAt, wanted, isNamed);
    },

    count: store.size,
    vouchedCount: store.vouchedSize,
    countsByKind: store.sizesByKind,
    criticalCount: store.criticalSize,
    version: () => version,
    onAdd: addListeners.add,
    onRemove: removeListeners.add,
  };
}

type EventPredicate = (event: SyncEvent) => boolean;

const noOptions: AddOptions = {};

const trustFor = (options: AddOptions): EventTrust =>
  options.proof === "vouched"
    ? { proof: "vouched", vouchers: options.voucher === undefined ? [] : [options.voucher] }
    : provenTrust;

const proofRank = { hearsay: 0, unsigned: 1, signed: 2 };
/** Exceeds every `proofRank`, so that trust always outweighs the kind of proof. */
const trustBonus = 3;
const bestRankOfCopy = trustBonus + proofRank.signed;

/**
 * Ranks the proof of an event. Signed events rank highest, because peers can verify them too. A
 * proven checkpoint counts as signed by its voters.
 */
function proofRankOf(event: SyncEvent, { proof }: EventTrust): number {
  if (proof === "vouched") return proofRank.hearsay;
  return event.kind === "checkpoint" || isSigned(event) ? proofRank.signed : proofRank.unsigned;
}

const hasCheckpoint = (store: EventStore, subject: string): boolean =>
  [...store.checkpointsOf(subject)].some((slot) => store.trustAt(slot).proof === "proven");

/**
 * Returns the slots of the unproven checkpoints that a new checkpoint supersedes. They are stored
 * only for compatibility with Go naras, which read just the latest checkpoint about each nara.
 */
const supersededHearsay = (store: EventStore, { payload }: SyncEventOf<"checkpoint">) =>
  [...store.checkpointsOf(payload.subject)].filter(
    (slot) =>
      store.trustAt(slot).proof === "vouched" &&
      (store.eventAt(slot) as SyncEventOf<"checkpoint">).payload.as_of_time <= payload.as_of_time,
  );

/**
 * Yields the slots to evict while the ledger is over capacity. The caller must remove each slot
 * before it requests the next.
 */
function* slotsToTrim(store: EventStore, capacity: number): Iterable<number> {
  for (let left = maxTrimmedEvents; left > 0; left--) {
    const slot = nextToTrim(store, capacity);
    if (slot === undefined) return;
    yield slot;
  }
}

function nextToTrim(store: EventStore, capacity: number): number | undefined {
  const loser = store.serviceShares.all
    .find((it) => it.size() > it.maxSize(capacity))
    ?.selectLoser();
  if (loser) return store.find(loser.id);
  return store.size() > capacity ? store.nextToEvict() : undefined;
}

/** Returns the slots of all events that mention or are signed by any of these naras. */
function slotsNaming(store: EventStore, names: readonly string[]): readonly number[] {
  const wanted = new Set(names.filter((name) => name !== ""));
  if (wanted.size === 0) return [];
  return Array.from(store.all()).filter((slot) => {
    const event = store.eventAt(slot);
    return wanted.has(event.emitter) || mentionsOf(event).some((name) => wanted.has(name));
  });
}

function takeFirst(
  limit: number,
  slots: Iterable<number>,
  eventAt: (slot: number) => SyncEvent,
  wanted: EventPredicate = () => true,
  isIncluded: (slot: number) => boolean = () => true,
): readonly SyncEvent[] {
  const found: SyncEvent[] = [];
  for (const slot of slots) {
    if (found.length >= limit) break;
    if (!isIncluded(slot)) continue;
    const event = eventAt(slot);
    if (wanted(event)) found.push(event);
  }
  return found;
}

/** Trims a ledger to its capacity in small batches, yielding to the event loop between them. */
export function trimInSteps(ledger: Pick<Ledger, "trim">, clock: Pick<Clock, "after">): void {
  if (!ledger.trim()) clock.after(0, () => trimInSteps(ledger, clock));
}
