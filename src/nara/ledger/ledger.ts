/**
 * The ledger: all events that a nara remembers, in memory only, and at most `capacity` of them.
 *
 * It takes only a `CheckedEvent`. When it is full, it forgets what it
 * trusts least, then the least important events, and among those the oldest
 * (docs/reference/protocol/events-and-ledger.md §5; differences from the reference: docs/reference/differences.md, Ledger).
 *
 * | file | |
 * |---|---|
 * | `event-store.ts` | stores events and finds them |
 * | `event-trust.ts` | says why an event is believed |
 * | `retention.ts`, `eviction-queue.ts` | decide which event is forgotten |
 * | `untrusted-limits.ts` | limits what untrusted naras can store |
 * | `queries.ts` | finds proven events and the latest checkpoint |
 */

import { createListeners, type ErrorLog } from "../base/listeners.ts";
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import type { Clock } from "../base/ports.ts";
import { isTrustedTier } from "../base/tiers.ts";
import {
  type EventKindName,
  eventKinds,
  isSigned,
  kindOf,
  mentionsOf,
  type SyncEvent,
  type SyncEventOf,
} from "../events/sync-event.ts";
import { createEventStore, type EventStore, isLarge, provenTrust } from "./event-store.ts";
import {
  alreadyChecked,
  type CheckedEvent,
  type EventTrust,
  isTrusted,
  reportersOf,
  trustAll,
} from "./event-trust.ts";
import type { KnownNaras } from "./eviction-queue.ts";
import {
  type AdmissionVerdict,
  admitObservation,
  admitPing,
  admitted,
  type EventWithTrust,
  fewestRivals,
} from "./retention.ts";
import { noSlot } from "./slots.ts";
import { createCheckpointLimit, createNameLimit, maxLargeEvents } from "./untrusted-limits.ts";

export type AddOptions =
  | { readonly proof?: "proven" }
  | {
      readonly proof: "vouched";
      /** Name of the peer that sent it. An unproven checkpoint has none. */
      readonly voucher?: string;
    };

export interface AddedEvent extends EventTrust {
  readonly event: SyncEvent;
  /** The event that was forgotten to make room for it. */
  readonly forgotten: SyncEvent | undefined;
}

/**
 * Why an event was forgotten:
 *
 * | reason | meaning |
 * |---|---|
 * | capacity | the ledger was full, or its capacity was reduced |
 * | ping_retention | there was a newer ping to the same target |
 * | compaction | there were too many observations by the same observer about the same subject |
 * | removed | its nara was removed, or the name of its reporter got a key again |
 * | replaced | a more trusted or better proven copy with the same id arrived, or a checkpoint that supersedes an unproven one |
 */
export type ForgetReason = "capacity" | "ping_retention" | "compaction" | "removed" | "replaced";

export interface ForgottenEvent extends EventTrust {
  readonly event: SyncEvent;
  readonly reason: ForgetReason;
}

/**
 * | refusal | meaning |
 * |---|---|
 * | ledger_full | all events in the ledger are more important, or there is no place for another large event |
 * | outdated | there are newer pings to the same target, or better proven observations by the same observer about the same subject |
 */
export type AddRefusal = "duplicate" | "ledger_full" | "outdated";
type AddOutcome = Outcome<AddedEvent, AddRefusal>;

/** Limits a search without looking at every event. */
export interface NewestFilter {
  /** Only events of this time or earlier. Unix nanoseconds. */
  readonly upToNs?: bigint | undefined;
  /**
   * Only events whose actor, target or emitter has a name that fits. It is called once for each
   * name.
   */
  readonly named?: ((name: string) => boolean) | undefined;
}

interface LedgerOptions extends KnownNaras {
  /** Largest number of events. */
  readonly capacity: number;
  /** Gets the exceptions of listeners. */
  readonly log?: ErrorLog;
}

/**
 * Largest number of peers that are remembered as vouchers of one event. After that, only trusted
 * peers are added.
 */
const maxVouchers = 64;

/**
 * Largest number of events that `trim` forgets in one call. With all listeners this takes a few
 * milliseconds.
 */
const maxTrimmedEvents = 250;

export type Ledger = ReturnType<typeof createLedger>;

/** Each query returns a new list, in order of arrival unless stated otherwise. */
export function createLedger({ capacity: initialCapacity, log, ...naras }: LedgerOptions) {
  const store = createEventStore(naras);
  let capacity = initialCapacity;
  let version = 0;
  /** The vouchers of all events, except the first one of each. */
  let extraVoucherCount = 0;
  const forgottenCounts = perKind(noForgottenEvents);
  const adds = createListeners<AddedEvent>(log);
  const forgets = createListeners<ForgottenEvent>(log);
  const { tierOf = trustAll } = naras;
  const isTrustedNara = (name: string): boolean => isTrustedTier(tierOf(name));

  /** A trusted copy ranks above an untrusted one. If both are equally trusted, the better proof wins. */
  const rankOfCopy = (event: SyncEvent, trust: EventTrust): number =>
    (isTrusted(event, trust, tierOf) ? trustBonus : 0) + proofRankOf(event, trust);

  const forgetAll = (slots: Iterable<number>, reason: ForgetReason): readonly ForgottenEvent[] => {
    const forgotten: ForgottenEvent[] = [];
    for (const slot of slots) {
      const trust = store.trustAt(slot);
      const event = store.remove(slot);
      forgottenCounts[event.kind][reason]++;
      extraVoucherCount -= Math.max(0, trust.vouchers.length - 1);
      forgotten.push({ event, reason, ...trust });
    }
    if (forgotten.length > 0) version++;
    return forgotten;
  };

  const forgetAndNotify = (slots: Iterable<number>, reason: ForgetReason): number => {
    const forgotten = forgetAll(slots, reason);
    for (const one of forgotten) forgets.notify(one);
    return forgotten.length;
  };

  const forget = (slot: number, reason: ForgetReason): ForgottenEvent | undefined =>
    forgetAll([slot], reason)[0];

  const remember = (
    event: SyncEvent,
    trust: EventTrust,
    forgotten: ForgottenEvent | undefined,
  ): AddOutcome => {
    store.add(event, trust);
    const { proof, vouchers } = trust;
    const added = { event, forgotten: forgotten?.event, proof, vouchers };
    if (forgotten !== undefined) forgets.notify(forgotten);
    adds.notify(added);
    return accept(added);
  };

  const vouch = (slot: number, voucher: string): void => {
    const { vouchers } = store.trustAt(slot);
    // A voucher needs almost as much memory as an event, so the total number is limited too.
    const hasRoom = vouchers.length < maxVouchers && extraVoucherCount < capacity / 2;
    if (vouchers.includes(voucher) || !(hasRoom || isTrustedNara(voucher))) return;
    extraVoucherCount += 1;
    store.setVouchers(slot, [...vouchers, voucher]);
  };

  /**
   * Handles an event whose id is already in the ledger. The better copy stays, and the vouchers of the
   * other one are dropped. Anybody can make a copy that differs, because the id of a restart does not
   * even contain the observer.
   *
   * @param exceedsLargeLimit whether the new copy is too large to be kept
   */
  const addCopy = (
    slot: number,
    event: SyncEvent,
    trust: EventTrust,
    exceedsLargeLimit: boolean,
  ): AddOutcome => {
    const keptTrust = store.trustAt(slot);
    const keptRank = rankOfCopy(store.eventAt(slot), keptTrust);
    if (!exceedsLargeLimit && keptRank < bestRankOfCopy && rankOfCopy(event, trust) > keptRank) {
      return remember(event, trust, forget(slot, "replaced"));
    }
    if (keptTrust.proof === "vouched") for (const voucher of trust.vouchers) vouch(slot, voucher);
    return refuse("duplicate");
  };

  const withTrust = (event: SyncEvent, trust: EventTrust): EventWithTrust => ({
    event,
    isHearsay: trust.proof === "vouched",
    isTrusted: isTrusted(event, trust, tierOf),
  });

  const admit = (event: SyncEvent, trust: EventTrust): AdmissionVerdict => {
    const rivals = Array.from(store.rivalsOf(event), (slot) => ({
      slot,
      event: store.eventAt(slot),
    }));
    if (event.kind === "ping") return admitPing(event, rivals);
    if (event.kind !== "observation") return admitted;
    const { subject } = event.payload;
    const rivalsWithTrust = rivals.map(({ slot, event }) => ({
      slot,
      ...withTrust(event, store.trustAt(slot)),
    }));
    return admitObservation(withTrust(event, trust), rivalsWithTrust, () =>
      hasCheckpoint(store, subject),
    );
  };

  const isCheckpointOfStranger = ({ kind, payload }: SyncEvent): boolean =>
    kind === "checkpoint" && !isTrustedNara(payload.subject);
  const checkpointLimitFor = (proof: EventTrust["proof"]) =>
    createCheckpointLimit(
      (checkpoint) =>
        isCheckpointOfStranger(checkpoint) &&
        readById(checkpoint.id, store.trustAt)?.proof === proof,
    );
  /** Separate limits, so that hearsay never displaces a proven checkpoint. */
  const checkpointLimits = {
    proven: checkpointLimitFor("proven"),
    vouched: checkpointLimitFor("vouched"),
  };

  const countAndPickSurplus = createNameLimit(store, naras);

  const add = (event: CheckedEvent, options = noOptions): AddOutcome => {
    if (event.kind === "checkpoint") forgetAndNotify(supersededHearsay(store, event), "replaced");
    const slot = store.find(event.id);
    const trust = trustFor(options);
    const isUntrusted = !isTrusted(event, trust, tierOf);
    const exceedsLargeLimit = isUntrusted && store.largeSize() >= maxLargeEvents && isLarge(event);
    if (slot !== noSlot) return addCopy(slot, event, trust, exceedsLargeLimit);
    if (exceedsLargeLimit) return refuse("ledger_full");
    if (isUntrusted) forgetAndNotify(countAndPickSurplus(event, capacity), "capacity");
    const place = store.rivalCount(event) < fewestRivals ? admitted : admit(event, trust);
    if (place === "outdated") return refuse("outdated");
    const oldCheckpoint = isCheckpointOfStranger(event) && checkpointLimits[trust.proof](event);
    let forgotten: ForgottenEvent | undefined;
    if (oldCheckpoint) {
      forgotten = forget(store.find(oldCheckpoint.id), "capacity");
    } else if (place.displaced !== undefined) {
      const reason = event.kind === "ping" ? "ping_retention" : "compaction";
      forgotten = forget(place.displaced.slot, reason);
    } else if (store.size() >= capacity) {
      const evicted = store.wouldBeEvictedFirst(event, trust) ? undefined : store.nextToEvict();
      if (evicted === undefined) return refuse("ledger_full");
      forgotten = forget(evicted, "capacity");
    }
    return remember(event, trust, forgotten);
  };

  const trim = (): boolean => {
    forgetAndNotify(slotsToTrim(store, capacity), "capacity");
    return store.size() <= Math.max(0, capacity);
  };

  const forgetOnNewKey = (name: string, publicKey: string): void => {
    const slots = [...store.byActor(name)];
    const hadOtherKey = eventsAt(slots).some(
      (event) => (kindOf(event).embeddedKey?.(event.payload) ?? publicKey) !== publicKey,
    );
    const outdated = slots.filter((slot) => {
      const { kind, emitter } = store.eventAt(slot);
      return emitter === name && (hadOtherKey || kind === "observation");
    });
    for (const forgotten of forgetAll([...outdated, ...store.vouchedBy(name)], "removed")) {
      forgets.notify(forgotten);
      const event = alreadyChecked(forgotten.event);
      for (const voucher of forgotten.vouchers)
        if (voucher !== name) add(event, { proof: "vouched", voucher });
    }
  };

  const eventsAt = (slots: Iterable<number>): readonly SyncEvent[] =>
    Array.from(slots, store.eventAt);

  /** Reads the slot of an id; undefined if the event is not in the ledger. */
  const readById = <Value>(id: string, read: (slot: number) => Value): Value | undefined => {
    const slot = store.find(id);
    return slot === noSlot ? undefined : read(slot);
  };
  const reportersAt = (slot: number) => reportersOf(store.eventAt(slot), store.trustAt(slot));
  const isTrustedAt = (slot: number) => isTrusted(store.eventAt(slot), store.trustAt(slot), tierOf);

  return {
    /**
     * Largest number of events. After it was reduced, the ledger may contain more until it has been
     * trimmed. New events never increase that number further.
     */
    get capacity() {
      return capacity;
    },
    /** Changes the capacity and calls `trim` once. */
    setCapacity(wanted: number): void {
      capacity = wanted;
      trim();
    },
    /**
     * Forgets a few hundred events if there are more than the capacity allows. Returns whether all
     * surplus events are gone. For a large ledger it must be called many times, so that other tasks
     * can run in between ({@link trimInSteps}).
     */
    trim,
    /**
     * Adds an event. All listeners have been called when it returns. Without options the event is
     * `proven`. Never throws.
     */
    add,
    /**
     * Forgets all events that name one of these naras or that are signed with its name. Returns their
     * number. It looks at each event once, however many names there are.
     */
    removeNaras: (names: readonly string[]) =>
      forgetAndNotify(slotsNaming(store, names), "removed"),
    /**
     * To be called when a name gets a key. Forgets all observations that it has signed or vouches for, and all its
     * events if one of them contains another key. Hearsay with other vouchers is added again.
     */
    forgetOnNewKey,

    has: (id: string) => store.find(id) !== noSlot,
    get: (id: string) => readById(id, store.eventAt),
    trustOf: (id: string) => readById(id, store.trustAt),
    /** The vouchers of hearsay, or else the author. Empty if the event is not in the ledger. */
    reportersOf: (id: string) => readById(id, reportersAt) ?? [],
    /** Whether the event is in the ledger, and one of its reporters is trusted. */
    isTrusted: (id: string) => readById(id, isTrustedAt) ?? false,
    /** Whether an event of the ledger may be sent to others. */
    mayShare: ({ id }: SyncEvent) => store.mayShareAt(store.find(id)),
    events: store.events,
    /** All events that may be shared, for drawing a sample. */
    sharedSamplePool: store.sharedSamplePool,
    ofKind: <Kind extends EventKindName>(kind: Kind) =>
      eventsAt(store.ofKind(kind)) as readonly SyncEventOf<Kind>[],
    /** All events whose actor or target has this name. */
    about: (name: string) => eventsAt(store.about(name)),
    /** All events of one kind whose target has this name. */
    targeting: <Kind extends EventKindName>(kind: Kind, name: string) =>
      // Checkpoints have their own index, because each incoming one needs this lookup before it is verified.
      eventsAt(kind === "checkpoint" ? store.checkpointsOf(name) : store.targeting(name)).filter(
        (event) => event.kind === kind,
      ) as readonly SyncEvent[] as readonly SyncEventOf<Kind>[],
    /**
     * At most `limit` events later than `tsNs` for which `wanted` returns true, the oldest first.
     * Events of the same time are in order of arrival.
     */
    since: (tsNs: bigint, limit = Number.POSITIVE_INFINITY, wanted?: EventPredicate) =>
      takeFirst(limit, store.since(tsNs), store.eventAt, wanted),
    /**
     * At most `limit` events for which `wanted` returns true, the newest first. Of events with the
     * same time the last one that arrived comes first.
     */
    newest(limit: number, wanted?: EventPredicate, { upToNs, named }: NewestFilter = {}) {
      const isNamed = named && store.matchNames(named);
      return takeFirst(limit, store.newestFirst(upToNs), store.eventAt, wanted, isNamed);
    },

    /**
     * Number of events for which `wanted` returns true and whose actor, target or emitter has a name
     * that fits.
     */
    countNaming: store.countNaming,
    count: store.size,
    /** Number of events that are hearsay. */
    vouchedCount: store.vouchedSize,
    /** Number of events by kind. Kinds without events are missing. */
    countsByKind: store.sizesByKind,
    /** Number of events with priority 0: checkpoints, restarts and first sightings. */
    criticalCount: store.criticalSize,
    /** A number that increases whenever events are forgotten, but not when events are added. */
    version: () => version,
    /** How many events were forgotten, by kind and reason, since the ledger was created. */
    forgotten: () => perKind((kind) => ({ ...forgottenCounts[kind] })),
    /** Calls `listener` for each added event, until cancelled. */
    onAdd: adds.add,
    /**
     * Calls `listener` for each forgotten event, until cancelled. If the event made room for a new
     * one, this comes before `onAdd`.
     */
    onForget: forgets.add,
  };
}

type EventPredicate = (event: SyncEvent) => boolean;

const noOptions: AddOptions = {};

const trustFor = (options: AddOptions): EventTrust =>
  options.proof === "vouched"
    ? { proof: "vouched", vouchers: options.voucher === undefined ? [] : [options.voucher] }
    : provenTrust;

const proofRank = { hearsay: 0, unsigned: 1, signed: 2 };
/** More than the highest rank of a proof. */
const trustBonus = 3;
const bestRankOfCopy = trustBonus + proofRank.signed;

/** A signed event contains its own proof, so other naras will believe it too. Voters sign checkpoints. */
function proofRankOf(event: SyncEvent, { proof }: EventTrust): number {
  if (proof === "vouched") return proofRank.hearsay;
  return event.kind === "checkpoint" || isSigned(event) ? proofRank.signed : proofRank.unsigned;
}

const hasCheckpoint = (store: EventStore, subject: string): boolean =>
  [...store.checkpointsOf(subject)].some((slot) => store.trustAt(slot).proof === "proven");

/** Go naras read only the latest checkpoint about a nara, so one unproven checkpoint for each is enough. */
const supersededHearsay = (store: EventStore, { payload }: SyncEventOf<"checkpoint">) =>
  [...store.checkpointsOf(payload.subject)].filter(
    (slot) =>
      store.trustAt(slot).proof === "vouched" &&
      (store.eventAt(slot) as SyncEventOf<"checkpoint">).payload.as_of_time <= payload.as_of_time,
  );

/**
 * The slots to forget while the ledger is above its capacity. Each slot must be removed before the
 * next one is requested.
 */
function* slotsToTrim(store: EventStore, capacity: number): Iterable<number> {
  for (let left = maxTrimmedEvents; left > 0 && store.size() > capacity; left--) {
    const slot = store.nextToEvict();
    if (slot === undefined) return;
    yield slot;
  }
}

/** All events that name one of these naras or that are signed with its name. */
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

/**
 * Trims a ledger whose capacity was reduced, in small steps, so that other tasks can run in
 * between.
 */
export function trimInSteps(ledger: Pick<Ledger, "trim">, clock: Pick<Clock, "after">): void {
  if (!ledger.trim()) clock.after(0, () => trimInSteps(ledger, clock));
}

const noForgottenEvents = (): Record<ForgetReason, number> => ({
  capacity: 0,
  ping_retention: 0,
  compaction: 0,
  removed: 0,
  replaced: 0,
});

const perKind = <Value>(make: (kind: EventKindName) => Value) =>
  Object.fromEntries(
    (Object.keys(eventKinds) as EventKindName[]).map((kind) => [kind, make(kind)]),
  ) as Record<EventKindName, Value>;
