/**
 * Stores the events of a ledger. Each event has a numbered slot, which can be found by id, by name,
 * by kind, by order of arrival, by time, and by the order in which events are forgotten. The
 * ledger decides which events are added and removed.
 */
import { isTrustedTier } from "../base/tiers.ts";
import { criticalImportance } from "../events/observation.ts";
import {
  type EventKindName,
  eventKinds,
  isAlwaysSampled,
  oldestFirst,
  priorityOf,
  type SyncEvent,
  targetOf,
} from "../events/sync-event.ts";
import { type EventTrust, trustAll } from "./event-trust.ts";
import { createEvictionQueue, type KnownNaras } from "./eviction-queue.ts";
import { createNameIndex } from "./name-index.ts";
import {
  createColumn,
  createIdIndex,
  createSlotLists,
  createSlotOrder,
  emptyList,
  noSlot,
  type SlotList,
} from "./slots.ts";

export type EventStore = ReturnType<typeof createEventStore>;

export const provenTrust: EventTrust = { proof: "proven", vouchers: [] };

export function createEventStore(naras: KnownNaras) {
  const { tierOf = trustAll } = naras;
  const events: (SyncEvent | undefined)[] = [];
  const freeSlots: number[] = [];
  const vouchers = new Map<number, readonly string[]>();
  const slotsByVoucher = new Map<string, Set<number>>();
  const shareTexts = createTextSharer();
  /** When each event arrived, as a consecutive number. */
  const arrivals = createColumn(Float64Array);
  /**
   * Time of each event, rounded to a double. Comparing doubles is faster than comparing bigints.
   */
  const times = createColumn(Float64Array);
  const importances = createColumn(Uint8Array);
  let arrivalCount = 0;
  let criticalCount = 0;
  let largeCount = 0;

  const eventAt = (slot: number): SyncEvent => {
    const event = events[slot];
    if (event === undefined) throw new RangeError(`slot ${slot} is empty`);
    return event;
  };

  const trustAt = (slot: number): EventTrust => {
    const names = vouchers.get(slot);
    return names === undefined ? provenTrust : { proof: "vouched", vouchers: names };
  };

  /**
   * A nara sends no hearsay, and no reports of untrusted naras (docs/reference/differences.md, Lists of events).
   * The signature of a list covers only the ids of its events. So a Sybil identity could remove its signature
   * from its report, and pass it on as hearsay of this nara.
   */
  const mayShareAt = (slot: number): boolean => {
    const { kind, emitter } = eventAt(slot);
    return !vouchers.has(slot) && (kind !== "observation" || isTrustedTier(tierOf(emitter)));
  };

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

  return {
    /** The slot of an id, or {@link noSlot}. */
    find: ids.find,
    /** Adds an event. Its id must be new. */
    add(event: SyncEvent, trust: EventTrust): void {
      shareTexts(event);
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
      timeline.add(slot);
      queue.add(slot, event, trust);
      if (priorityOf(event) === 0) criticalCount++;
      if (isLarge(event)) largeCount++;
    },
    /** Removes the event from a slot that is in use. */
    remove(slot: number): SyncEvent {
      const event = eventAt(slot);
      queue.remove(slot);
      timeline.remove(slot);
      names.remove(slot, event);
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
    mayShareAt,
    /** Changes the vouchers of an event that is hearsay. `vouchers` must contain all earlier ones. */
    setVouchers,
    nextToEvict: queue.nextToEvict,
    wouldBeEvictedFirst: queue.wouldBeEvictedFirst,
    size: () => allSlots.size,
    vouchedSize: () => vouchers.size,
    /** The slots of the hearsay for which the nara with this name vouches. */
    vouchedBy: (name: string): Iterable<number> => slotsByVoucher.get(name) ?? [],
    criticalSize: () => criticalCount,
    /** Number of large events (untrusted-limits.ts). */
    largeSize: () => largeCount,
    sizesByKind: (): ReadonlyMap<EventKindName, number> =>
      new Map([...listsByKind].flatMap(([kind, { size }]) => (size > 0 ? [[kind, size]] : []))),
    /** All slots in order of arrival. */
    all: () => arrivalOrder.walk(allSlots),
    /** All events in order of arrival. Faster than `all`, because it is called most often. */
    events(): readonly SyncEvent[] {
      const all: SyncEvent[] = [];
      for (let slot = allSlots.first; slot !== noSlot; slot = arrivalOrder.next(slot)) {
        all.push(eventAt(slot));
      }
      return all;
    },
    /** All events that may be shared. */
    sharedSamplePool(): SamplePool {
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
    countNaming(named: (name: string) => boolean, wanted: (event: SyncEvent) => boolean): number {
      const isNamed = names.matchNames(named);
      let count = 0;
      for (let slot = allSlots.first; slot !== noSlot; slot = arrivalOrder.next(slot)) {
        if (isNamed(slot) && wanted(eventAt(slot))) count++;
      }
      return count;
    },
    ofKind: (kind: EventKindName) => kindOrder.walk(listOf(kind)),
    about(name: string): Iterable<number> {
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
    /** Slots of events later than `tsNs`, the oldest first. */
    since: (tsNs: bigint): Iterable<number> => timeline.from((slot) => eventAt(slot).tsNs > tsNs),
    /** All slots, the newest first. @param upToNs later events are left out */
    newestFirst: (upToNs?: bigint): Iterable<number> =>
      timeline.backwards(upToNs === undefined ? undefined : (slot) => eventAt(slot).tsNs > upToNs),
  };
}

/** Number of texts that can be shared: more than a busy plaza needs. Must be a power of two. */
const poolSize = 16_384;
/**
 * Longer texts are not shared. Ids and public keys have 44 characters, and longer texts rarely
 * occur twice.
 */
const maxLength = 64;

/**
 * Saves memory by sharing equal texts between events. The same names, keys and words occur in many
 * events, and the JSON reader makes a new text each time. Shared texts halve the memory of an
 * event.
 *
 * Replaces the texts of an event by equal ones that other events already use. Its id and signature
 * are unique and stay as they are. Frozen events are not changed.
 */
export function createTextSharer(): (event: SyncEvent) => void {
  const shared = createTextPool();

  const share = (event: { -readonly [Key in keyof SyncEvent]: SyncEvent[Key] }): void => {
    event.kind = shared(event.kind) as typeof event.kind;
    event.emitter = shared(event.emitter);
    event.emitterId = shared(event.emitterId);
    const payload: { [field: string]: unknown } = event.payload;
    for (const field in payload) {
      const value = payload[field];
      if (typeof value === "string" && value !== "") payload[field] = shared(value);
    }
  };

  return (event) => {
    try {
      share(event);
    } catch {
      // The event is frozen.
    }
  };
}

/**
 * Returns an equal earlier text, if it is still in the pool. Each text has one possible place. A
 * new text replaces the one in its place, so the pool never grows.
 */
function createTextPool(): (text: string) => string {
  const texts = new Array<string>(poolSize).fill("");
  return (text) => {
    const { length } = text;
    if (length === 0 || length > maxLength) return text;
    const place = placeOf(text, length);
    const known = texts[place];
    if (known === text) return known;
    texts[place] = text;
    return text;
  };
}

/** Uses mainly the last characters, because similar names often differ only there. */
function placeOf(text: string, length: number): number {
  const end = length - 1;
  let hash = length;
  hash = Math.imul(hash ^ text.charCodeAt(length >> 1), 0x9e3779b1);
  hash = Math.imul(hash ^ text.charCodeAt(end), 0x85ebca6b);
  hash = Math.imul(hash ^ text.charCodeAt(Math.max(0, end - 1)), 0xc2b2ae35);
  hash = Math.imul(hash ^ text.charCodeAt(Math.max(0, end - 2)), 0x27d4eb2f);
  return (hash ^ (hash >>> 15)) & (poolSize - 1);
}

/**
 * Bytes of memory for the texts of an event that is not large. A social event with four names of 63
 * ASCII letters has about 280, and so has hearsay with two such names and their ids.
 */
const maxUsualBytes = 400;

/** Checkpoints never count as large, because they have their own limit (untrusted-limits.ts). */
export const isLarge = (event: SyncEvent): boolean =>
  // Most events are so short that it is not necessary to look at their characters.
  2 * sumOfTexts(event, lengthOf) > maxUsualBytes &&
  sumOfTexts(event, bytesOf) > maxUsualBytes &&
  event.kind !== "checkpoint";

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

/** One character outside of ASCII can make the engine store the whole text with two bytes a unit. */
const bytesOf = (text: string): number => text.length * (/[^ -~]/.test(text) ? 2 : 1);

/**
 * The events from which a sample is drawn, the oldest first. The importance of an event can be read without
 * touching the event, which would be a cache miss (docs/reference/protocol/events-and-ledger.md §6). The
 * pool of a ledger is only valid until the ledger changes.
 */
export interface SamplePool extends Iterable<SyncEvent> {
  readonly size: number;
  /** See {@link sampleImportance}. */
  importanceAt(index: number): number;
  /** Undefined if the event may not be shared. Iteration skips such events. */
  eventAt(index: number): SyncEvent | undefined;
}

/** Returns a pool as it is, and sorts any other events into a new one. */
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

/** 0 for events that are in every sample, else the factor of `importanceOf`. */
function sampleImportance(event: SyncEvent): number {
  return isAlwaysSampled(event) ? 0 : importanceOf(event);
}

/** The factor by which its importance makes an event more likely to be drawn (§6). */
export function importanceOf(event: SyncEvent): number {
  if (event.kind !== "observation") return 1;
  const { importance } = event.payload;
  if (importance === 2n) return 2;
  return importance === criticalImportance ? 5 : 1;
}
