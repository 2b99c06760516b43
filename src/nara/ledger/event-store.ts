/**
 * The storage behind a ledger. Each event occupies a numbered slot, and the slots are indexed by
 * id, name, kind, arrival order, timestamp and eviction order. The store enforces no policy;
 * ledger.ts decides which events are added and removed.
 *
 * "Hearsay" is an event that is stored without its author's signature. The peers that passed it on
 * are its "vouchers".
 */

import { isTrustedTier } from "../base/tiers.ts";
import { criticalImportance } from "../events/observation.ts";
import {
  type EventKindName,
  eventKinds,
  isAlwaysSampled,
  namesIn,
  oldestFirst,
  priorityOf,
  type SyncEvent,
  targetOf,
} from "../events/sync-event.ts";
import { createAuthorKeys } from "./author-keys.ts";
import { type EventTrust, trustAll } from "./event-trust.ts";
import { createEvictionQueue, type KnownNaras } from "./eviction.ts";
import type { MemoryTier } from "./eviction-tiers.ts";
import { createNameIndex } from "./name-index.ts";
import { createServiceShares } from "./service-share.ts";
import {
  createColumn,
  createIdIndex,
  createSlotLists,
  createSlotOrder,
  emptyList,
  noSlot,
  type SlotList,
} from "./slots.ts";

/** An event with its position in the order of arrival. Sequence numbers are never reused. */
export interface SequencedEvent {
  readonly sequence: number;
  readonly event: SyncEvent;
}

/** The ledger's storage and indexes. It addresses events by slot number. */
export interface EventStore {
  /** Returns the slot of the event with this id, or undefined if there is no such event. */
  find(id: string): number | undefined;
  /** Adds an event. The store must not already contain its id. */
  add(event: SyncEvent, trust: EventTrust): void;
  /** Removes and returns the event in an occupied slot. */
  remove(slot: number): SyncEvent;
  eventAt(slot: number): SyncEvent;
  trustAt(slot: number): EventTrust;
  /**
   * Returns whether an event may be forwarded to peers. Hearsay is withheld, and so are
   * observations that an untrusted nara has signed (docs/reference/differences.md, Lists of
   * events).
   * Forwarding such an observation would allow an attack. This nara signs each list of events that
   * it sends, but the signature covers only the event ids. An attacker could remove the
   * observation's own signature and replay the list. This nara would then appear to vouch for the
   * observation.
   *
   * Service events are withheld too, because they go only to naras that ask for their kind.
   */
  mayExportAt(slot: number): boolean;
  /** Like `mayExportAt`, but false while the event mentions a blocked nara. */
  mayShareAt(slot: number): boolean;
  mentionsBlocked(event: SyncEvent): boolean;
  countUnblocks(): number;
  /**
   * Replaces the vouchers of a hearsay event. The new list must include all previous vouchers.
   */
  setVouchers(slot: number, names: readonly string[]): void;
  authorKeyOf(name: string): string | undefined;
  /** The service events, which the next two functions ignore. */
  readonly serviceShares: ReturnType<typeof createServiceShares>;
  nextToEvict(): number | undefined;
  memoryTierOf(event: SyncEvent, trust: EventTrust): MemoryTier;
  wouldBeEvictedFirst(event: SyncEvent, trust: EventTrust): boolean;
  size(): number;
  vouchedSize(): number;
  /** Returns the slots of the hearsay for which the named nara vouches. */
  vouchedBy(name: string): Iterable<number>;
  criticalSize(): number;
  /** Returns the number of large events (see {@link isLarge}). */
  largeSize(): number;
  sizesByKind(): ReadonlyMap<EventKindName, number>;
  /** Iterates over all slots in order of arrival. */
  all(): Iterable<number>;
  arrivalsFrom(sequence: number): Iterable<SequencedEvent>;
  nextSequence(): number;
  /**
   * Returns all events in order of arrival. This is a hot path, so it avoids the generator behind
   * `all`.
   */
  events(): readonly SyncEvent[];
  /** Returns the events that may be forwarded to peers, as a pool to sample from. */
  sharedSamplePool(): SamplePool;
  ofKind(kind: EventKindName): Iterable<number>;
  about(name: string): Iterable<number>;
  byActor(name: string): Iterable<number>;
  targeting(name: string): Iterable<number>;
  checkpointsOf(name: string): Iterable<number>;
  rivalsOf(event: SyncEvent): Iterable<number>;
  rivalCount(event: SyncEvent): number;
  countAbout(name: string): number;
  matchNames(matches: (name: string) => boolean): (slot: number) => boolean;
  /** Iterates over the slots of events later than `tsNs`, oldest first. */
  since(tsNs: bigint): Iterable<number>;
  /** Iterates over the slots, newest first, skipping events later than `upToNs`. */
  newestFirst(upToNs?: bigint): Iterable<number>;
}

export const provenTrust: EventTrust = { proof: "proven", vouchers: [] };

export function createEventStore(naras: KnownNaras): EventStore {
  const { tierOf = trustAll, isBlocked } = naras;
  const events: (SyncEvent | undefined)[] = [];
  const freeSlots: number[] = [];
  const vouchers = new Map<number, readonly string[]>();
  const slotsByVoucher = new Map<string, Set<number>>();
  const internStrings = createStringInterner();
  /** The arrival sequence number of each event. */
  const arrivals = createColumn(Float64Array);
  /**
   * The timestamp of each event, rounded to a double, because doubles compare faster than bigints.
   */
  const times = createColumn(Float64Array);
  const importances = createColumn(Uint8Array);
  let arrivalCount = 0;
  let criticalCount = 0;
  let largeCount = 0;
  /** The names for which `mentionsBlocked` has been true. */
  const blockedNames = new Set<string>();
  let unblockCount = 0;

  const eventAt = (slot: number): SyncEvent => {
    const event = events[slot];
    if (event === undefined) throw new RangeError(`slot ${slot} is empty`);
    return event;
  };

  const trustAt = (slot: number): EventTrust => {
    const names = vouchers.get(slot);
    return names === undefined ? provenTrust : { proof: "vouched", vouchers: names };
  };

  const mayExportAt = (slot: number): boolean => {
    const { kind, emitter } = eventAt(slot);
    if (vouchers.has(slot) || kind === "service") return false;
    return kind !== "observation" || isTrustedTier(tierOf(emitter));
  };

  const mentionsBlocked = (event: SyncEvent): boolean => {
    const name = isBlocked && namesIn(event).find(isBlocked);
    if (name !== undefined) blockedNames.add(name);
    return name !== undefined;
  };

  const countUnblocks = (): number => {
    for (const name of blockedNames)
      if (!isBlocked?.(name) && blockedNames.delete(name)) unblockCount++;
    return unblockCount;
  };

  const mayShareAt = (slot: number): boolean =>
    mayExportAt(slot) && !mentionsBlocked(eventAt(slot));

  const setVouchers = (slot: number, names: readonly string[]): void => {
    vouchers.set(slot, names);
    for (const name of names)
      slotsByVoucher.set(name, (slotsByVoucher.get(name) ?? new Set<number>()).add(slot));
  };

  const isBefore = (left: number, right: number): boolean => {
    const difference = times.at(left) - times.at(right);
    if (difference !== 0) return difference < 0;
    const leftNs = eventAt(left).tsNs;
    const rightNs = eventAt(right).tsNs;
    return leftNs === rightNs ? arrivals.at(left) < arrivals.at(right) : leftNs < rightNs;
  };

  const ids = createIdIndex((slot) => eventAt(slot).id);
  const allSlots = emptyList();
  const arrivalOrder = createSlotLists();
  const listsByKind = new Map<EventKindName, SlotList>(
    Object.keys(eventKinds).map((kind) => [kind as EventKindName, emptyList()]),
  );
  const kindOrder = createSlotLists();
  const listOf = (kind: EventKindName): SlotList => listsByKind.get(kind) ?? emptyList();
  const names = createNameIndex();
  const timeline = createSlotOrder(isBefore);
  const queue = createEvictionQueue({ isBefore, eventAt, trustAt, ...naras });
  const serviceShares = createServiceShares(naras);
  const authorKeys = createAuthorKeys((name) => naras.keyOf?.(name));

  return {
    find: ids.find,
    add(event, trust) {
      internStrings(event);
      const slot = freeSlots.pop() ?? events.length;
      events[slot] = event;
      arrivals.set(slot, arrivalCount++);
      times.set(slot, Number(event.tsNs));
      importances.set(slot, sampleImportance(event));
      if (trust.proof === "vouched") setVouchers(slot, trust.vouchers);
      ids.add(event.id, slot);
      arrivalOrder.append(allSlots, slot);
      kindOrder.append(listOf(event.kind), slot);
      names.add(slot, event);
      authorKeys.add(event);
      timeline.add(slot);
      if (event.kind === "service") serviceShares.of(event).add(event);
      else queue.add(slot, event, trust);
      if (priorityOf(event) === 0) criticalCount++;
      if (isLarge(event)) largeCount++;
    },
    remove(slot) {
      const event = eventAt(slot);
      if (event.kind === "service") serviceShares.of(event).remove(event);
      else queue.remove(slot);
      timeline.remove(slot);
      names.remove(slot, event);
      authorKeys.remove(event);
      kindOrder.remove(listOf(event.kind), slot);
      arrivalOrder.remove(allSlots, slot);
      ids.remove(event.id);
      for (const name of trustAt(slot).vouchers) {
        const slots = slotsByVoucher.get(name);
        slots?.delete(slot);
        if (!slots?.size) slotsByVoucher.delete(name);
      }
      vouchers.delete(slot);
      if (priorityOf(event) === 0) criticalCount--;
      if (isLarge(event)) largeCount--;
      events[slot] = undefined;
      freeSlots.push(slot);
      return event;
    },
    eventAt,
    trustAt,
    mayExportAt,
    mayShareAt,
    mentionsBlocked,
    countUnblocks,
    setVouchers,
    authorKeyOf: authorKeys.keyOf,
    serviceShares,
    nextToEvict: queue.nextToEvict,
    memoryTierOf: queue.memoryTierOf,
    wouldBeEvictedFirst: queue.wouldBeEvictedFirst,
    size: () => allSlots.size,
    vouchedSize: () => vouchers.size,
    vouchedBy: (name) => slotsByVoucher.get(name) ?? [],
    criticalSize: () => criticalCount,
    largeSize: () => largeCount,
    sizesByKind: () =>
      new Map([...listsByKind].flatMap(([kind, { size }]) => (size > 0 ? [[kind, size]] : []))),
    all: () => arrivalOrder.walk(allSlots),
    *arrivalsFrom(sequence) {
      // Search from the end, because most callers want only the last few events.
      let first = noSlot;
      for (let slot = allSlots.last; slot !== noSlot; slot = arrivalOrder.previous(slot)) {
        if (arrivals.at(slot) < sequence) break;
        first = slot;
      }
      for (let slot = first; slot !== noSlot; slot = arrivalOrder.next(slot))
        yield { sequence: arrivals.at(slot), event: eventAt(slot) };
    },
    nextSequence: () => arrivalCount,
    events() {
      const all: SyncEvent[] = [];
      for (let slot = allSlots.first; slot !== noSlot; slot = arrivalOrder.next(slot)) {
        all.push(eventAt(slot));
      }
      return all;
    },
    sharedSamplePool() {
      const slots = timeline.toArray();
      return {
        size: slots.length,
        importanceAt: (index) => importances.at(slots[index] ?? noSlot),
        eventAt(index) {
          const slot = slots[index] ?? noSlot;
          return mayShareAt(slot) ? eventAt(slot) : undefined;
        },
        [Symbol.iterator]: () => Array.from(slots.filter(mayShareAt), eventAt).values(),
      };
    },
    ofKind: (kind) => kindOrder.walk(listOf(kind)),
    about(name) {
      const received = [...names.targeting(name)];
      const acted = [...names.byActor(name)].filter((slot) => targetOf(eventAt(slot)) !== name);
      return [...received, ...acted].sort((left, right) => arrivals.at(left) - arrivals.at(right));
    },
    byActor: names.byActor,
    targeting: names.targeting,
    checkpointsOf: names.checkpointsOf,
    rivalsOf: names.rivalsOf,
    rivalCount: names.rivalCount,
    countAbout: names.countAbout,
    matchNames: names.matchNames,
    since: (tsNs) => timeline.from((slot) => eventAt(slot).tsNs > tsNs),
    newestFirst: (upToNs) =>
      timeline.backwards(upToNs === undefined ? undefined : (slot) => eventAt(slot).tsNs > upToNs),
  };
}

/**
 * Capacities of the string pool, for a village and for more than a busy plaza. Both must be powers of
 * two.
 */
const poolSize = { small: 1024, large: 16_384 };
/**
 * Maximum length of an interned string. Ids and public keys have 44 characters, and longer strings
 * rarely repeat.
 */
const maxLength = 64;

/**
 * Returns a function that interns the strings of an event in place. The same names, keys and words
 * occur in many events, and the JSON parser allocates a new string for each, so interning halves an
 * event's memory use.
 *
 * The id and the signature are unique and therefore not interned. Frozen events are left unchanged.
 */
export function createStringInterner(): (event: SyncEvent) => void {
  const intern = createStringPool();

  const internFields = (event: { -readonly [Key in keyof SyncEvent]: SyncEvent[Key] }): void => {
    event.kind = intern(event.kind) as typeof event.kind;
    event.emitter = intern(event.emitter);
    event.emitterId = intern(event.emitterId);
    const payload: { [field: string]: unknown } = event.payload;
    for (const field in payload) {
      const value = payload[field];
      if (typeof value === "string" && value !== "") payload[field] = intern(value);
    }
  };

  return (event) => {
    try {
      internFields(event);
    } catch {
      // Assigning to a frozen event throws. Interning is only an optimisation, so ignore the error.
    }
  };
}

/**
 * Returns a function that interns a string, using a direct-mapped cache. A colliding string
 * replaces the previous entry. The pool starts small, because a server has hundreds of ledgers, and
 * grows once, when it has missed more often than it has entries.
 */
function createStringPool(): (text: string) => string {
  let texts = new Array<string>(poolSize.small).fill("");
  let misses = 0;
  return (text) => {
    const { length } = text;
    if (length === 0 || length > maxLength) return text;
    const index = poolHashOf(text, length) & (texts.length - 1);
    const known = texts[index];
    if (known === text) return known;
    texts[index] = text;
    if (++misses === poolSize.small) texts = new Array<string>(poolSize.large).fill("");
    return text;
  };
}

/**
 * Hashes a string for the pool. Uses mainly the last characters, because similar names often
 * differ only there.
 */
function poolHashOf(text: string, length: number): number {
  const end = length - 1;
  let hash = length;
  hash = Math.imul(hash ^ text.charCodeAt(length >> 1), 0x9e3779b1);
  hash = Math.imul(hash ^ text.charCodeAt(end), 0x85ebca6b);
  hash = Math.imul(hash ^ text.charCodeAt(Math.max(0, end - 1)), 0xc2b2ae35);
  hash = Math.imul(hash ^ text.charCodeAt(Math.max(0, end - 2)), 0x27d4eb2f);
  return hash ^ (hash >>> 15);
}

/**
 * An event counts as large if its strings take more bytes than this. The limit leaves a margin
 * above ordinary events, which take about 280 bytes even with ASCII names of maximum length.
 */
const maxUsualBytes = 400;

/**
 * Returns whether an event's strings take unusually much memory. The ledger limits such events from
 * untrusted naras. Checkpoints and service events never count as large, because they have limits of
 * their own (untrusted-limits.ts and service-share.ts).
 */
export const isLarge = (event: SyncEvent): boolean =>
  // Check a cheap upper bound first, so that most events need no scan of their characters.
  2 * sumOfTexts(event, lengthOf) > maxUsualBytes &&
  sumOfTexts(event, bytesOf) > maxUsualBytes &&
  event.kind !== "checkpoint" &&
  event.kind !== "service";

function sumOfTexts(
  { emitter, emitterId, payload }: SyncEvent,
  measure: (text: string) => number,
): number {
  let sum = measure(emitter) + measure(emitterId);
  for (const field in payload) {
    const value: unknown = payload[field as keyof typeof payload];
    if (typeof value === "string") sum += measure(value);
  }
  return sum;
}

const lengthOf = (text: string): number => text.length;

/**
 * Estimates the memory of a string. A single non-ASCII character can make the engine use two bytes
 * per code unit.
 */
const bytesOf = (text: string): number => text.length * (/[^ -~]/.test(text) ? 2 : 1);

/**
 * The events from which a random sample is drawn for a peer, oldest first
 * (docs/reference/protocol/events-and-ledger.md §6). Importances are stored separately, so that
 * reading one does not cause a cache miss on the event object. A pool that comes from a ledger is
 * valid only until the ledger changes.
 */
export interface SamplePool extends Iterable<SyncEvent> {
  readonly size: number;
  /** See {@link sampleImportance}. */
  importanceAt(index: number): number;
  /** Returns undefined if the event may not be forwarded. Iteration skips such events. */
  eventAt(index: number): SyncEvent | undefined;
}

/** Converts events to a sample pool. An existing pool is returned unchanged. */
export function toSamplePool(events: Iterable<SyncEvent> | SamplePool): SamplePool {
  if ("importanceAt" in events) return events;
  const sorted = oldestFirst(events);
  const importances = sorted.map(sampleImportance);
  return {
    size: sorted.length,
    importanceAt: (index) => importances[index] ?? 0,
    eventAt: (index) => sorted[index],
    [Symbol.iterator]: () => sorted.values(),
  };
}

/** Returns the sampling weight of an event, or the sentinel 0 if every sample must include it. */
function sampleImportance(event: SyncEvent): number {
  return isAlwaysSampled(event) ? 0 : importanceOf(event);
}

/**
 * Returns the factor by which an event's importance raises its probability of being sampled
 * (docs/reference/protocol/events-and-ledger.md §6).
 */
export function importanceOf(event: SyncEvent): number {
  if (event.kind !== "observation") return 1;
  const { importance } = event.payload;
  if (importance === 2n) return 2;
  return importance === criticalImportance ? 5 : 1;
}
