/**
 * A simple model of the ledger, which can be compared line by line with
 * docs/reference/protocol/events-and-ledger.md §5. Without deviations it works like the reference. With our
 * deviations it gives the expected result of our ledger.
 */
import {
  eventId,
  isSigned,
  kindOf,
  mentionsOf,
  priorityOf,
  type SyncEvent,
  whyInvalid,
} from "../../src/nara/events/sync-event.ts";

/** The rules in which our ledger differs from that of the reference. */
export interface Deviations {
  /** An event whose id does not follow from its content is refused. */
  readonly recomputesIds: boolean;
  /** A signed copy replaces an unsigned one. */
  readonly signedReplacesUnsigned: boolean;
  /** An observation that is refused removes no other one. */
  readonly evictsOnlyForTheTaken: boolean;
  /** Observations in a full ledger remove other events, as all kinds do. */
  readonly observationsMakeRoom: boolean;
  /** Pruning skips critical events, and removes them when no others are left. */
  readonly passesOverTheCritical: boolean;
  /** Critical events about unknown naras go before all events about known ones. */
  readonly strangersGoFirst: boolean;
  /** An event that would be removed at once is refused. */
  readonly refusesWhatWouldGo: boolean;
  /** Pruning keeps the order of arrival. */
  readonly keepsOrder: boolean;
  /** A capacity of 0 keeps nothing. */
  readonly nothingFitsNoRoom: boolean;
  /** The restarts of one pair of observer and subject are limited, even without a checkpoint. */
  readonly boundsRestarts: boolean;
  /** A first-seen stays as long as the restarts of its pair. */
  readonly keepsFirstSeen: boolean;
  /** A new ping replaces the oldest one of the observer with the most pings. */
  readonly sharesPings: boolean;
  /** Forgetting the nara named "" removes nothing. */
  readonly emptyNameIsNobody: boolean;
  /** An own observation is not compared with known ones, because a nara makes only reports that are missing. */
  readonly takesOwnObservations: boolean;
}

const deviations = (ours: boolean): Deviations => ({
  recomputesIds: ours,
  signedReplacesUnsigned: ours,
  evictsOnlyForTheTaken: ours,
  observationsMakeRoom: ours,
  passesOverTheCritical: ours,
  strangersGoFirst: ours,
  refusesWhatWouldGo: ours,
  keepsOrder: ours,
  nothingFitsNoRoom: ours,
  boundsRestarts: ours,
  keepsFirstSeen: ours,
  sharesPings: ours,
  emptyNameIsNobody: ours,
  takesOwnObservations: ours,
});

export const reference: Deviations = deviations(false);
export const ours: Deviations = deviations(true);

export interface LedgerModel {
  /** @returns whether the event was added. */
  add(event: SyncEvent, isOwnObservation?: boolean): boolean;
  /** @returns the number of added events. */
  merge(events: readonly SyncEvent[]): number;
  prune(): void;
  /** @returns the number of removed events. */
  remove(name: string): number;
  know(names: readonly string[]): void;
  stored(): readonly SyncEvent[];
  version(): number;
  /** Number of calls of the listeners. */
  heard(): number;
}

const maxPings = 5;
const maxPerPair = 20;
const maxRestarts = 1000;

export function createLedgerModel(capacity: number, rules: Deviations): LedgerModel {
  let events: SyncEvent[] = [];
  let known: ReadonlySet<string> | undefined;
  let version = 0;
  let heard = 0;

  const drop = (leaving: readonly SyncEvent[]): void => {
    if (leaving.length === 0) return;
    events = events.filter((event) => !leaving.includes(event));
    version++;
  };

  const isStrange = (event: SyncEvent): boolean => {
    const names = known;
    if (names === undefined || event.kind === "checkpoint") return false;
    return mentionsOf(event).some((name) => !names.has(name));
  };

  /** All events in the order in which they are removed. */
  const pruneOrder = (): readonly SyncEvent[] =>
    events.toSorted((one, other) => {
      const ofStrangers = Number(isStrange(other)) - Number(isStrange(one));
      const byPriority = priorityOf(other) - priorityOf(one);
      const critical = Number(priorityOf(one) === 0) - Number(priorityOf(other) === 0);
      const isCriticalLast = rules.passesOverTheCritical && !rules.strangersGoFirst;
      return (isCriticalLast ? critical : 0) || ofStrangers || byPriority || byTime(one, other);
    });

  /** Removes events above the capacity. */
  const prune = (): void => {
    const surplus = events.length - capacity;
    if (surplus <= 0) return;
    const order = pruneOrder();
    const halt = order.findIndex((event) => priorityOf(event) === 0);
    const most = rules.passesOverTheCritical || halt < 0 ? order.length : halt;
    const leaving = order.slice(0, Math.min(surplus, most));
    if (!rules.keepsOrder) events = leaving.length > 0 ? events.toSorted(byTime) : [...order];
    drop(leaving);
  };

  const isFull = (): boolean => capacity > 0 || rules.nothingFitsNoRoom;

  const append = (event: SyncEvent): boolean => {
    const before = { events, version };
    events = [...events, event];
    if (event.kind !== "observation" || rules.observationsMakeRoom) {
      if (isFull()) prune();
      if (rules.refusesWhatWouldGo && !events.includes(event)) {
        ({ events, version } = before);
        return false;
      }
    }
    heard++;
    return true;
  };

  const crowdedOut = (event: SyncEvent): SyncEvent | undefined => {
    if (event.kind !== "observation") return undefined;
    const { subject, observer } = event.payload;
    const pair = events.filter(
      ({ kind, payload }) =>
        kind === "observation" && payload.subject === subject && payload.observer === observer,
    );
    if (pair.length < maxPerPair) return undefined;
    const keptTypes = rules.keepsFirstSeen ? ["restart", "first-seen"] : ["restart"];
    const others = pair.filter(
      ({ payload }) => "type" in payload && !keptTypes.includes(payload.type),
    );
    if (others.length > 0) return others.toSorted(byTime)[0];
    const isCounted = events.some(
      ({ kind, payload }) => kind === "checkpoint" && payload.subject === subject,
    );
    const isTooMuch = rules.boundsRestarts && pair.length >= maxRestarts;
    return isCounted || isTooMuch ? pair.toSorted(byTime)[0] : undefined;
  };

  const isKnownFact = (event: SyncEvent): boolean =>
    event.kind === "observation" &&
    events.some(({ kind, payload: fact }) => {
      const { type, subject, observer, restart_num, start_time } = event.payload;
      if (kind !== "observation" || fact.type !== type || fact.subject !== subject) return false;
      if (type === "first-seen") return fact.observer === observer;
      const isSameStart = fact.restart_num === restart_num && fact.start_time === start_time;
      return type === "restart" && isSameStart;
    });

  const whyNot = (event: SyncEvent): boolean => {
    if (whyInvalid(event) !== undefined) return true;
    if (kindOf(event).isKnownWrong?.(event.payload) === true) return true;
    return rules.recomputesIds && event.id !== eventId(event);
  };

  const addPing = (event: SyncEvent & { kind: "ping" }): boolean => {
    const pings = events.filter(
      (ping) => ping.kind === "ping" && ping.payload.target === event.payload.target,
    ) as readonly (typeof event)[];
    if (pings.length < maxPings) return append(event);
    const observers = [...pings, event].map(({ payload }) => payload.observer);
    const told = (name: string): number => observers.filter((other) => other === name).length;
    const most = rules.sharesPings ? Math.max(...observers.map(told)) : 0;
    const due = pings.filter(({ payload }) => told(payload.observer) >= most).toSorted(byTime);
    const own = due.filter(({ payload }) => payload.observer === event.payload.observer);
    const oldest = rules.sharesPings && own[0] !== undefined ? own[0] : due[0];
    if (oldest === undefined) return false;
    const hasToldLess = told(event.payload.observer) < most;
    if (!hasToldLess && event.tsNs <= oldest.tsNs) return false;
    drop([oldest]);
    return append(event);
  };

  const add = (given: SyncEvent, isOwnObservation = false): boolean => {
    const isFilled = given.id === "" && !rules.recomputesIds;
    const event = isFilled ? { ...given, id: eventId(given) } : given;
    if (isOwnObservation && !rules.takesOwnObservations && isKnownFact(event)) return false;
    const twin = events.find(({ id }) => id === event.id);
    if (rules.evictsOnlyForTheTaken && (whyNot(event) || (twin && !isBetter(twin, event)))) {
      return false;
    }
    if (twin !== undefined && rules.signedReplacesUnsigned && isBetter(twin, event)) {
      drop([twin]);
      return append(event);
    }
    const crowded = crowdedOut(event);
    if (crowded !== undefined) drop([crowded]);
    if (whyNot(event) || events.some(({ id }) => id === event.id)) return false;
    return event.kind === "ping" ? addPing(event) : append(event);
  };

  return {
    add,
    merge: (batch) => batch.filter((event) => add(event)).length,
    prune,
    remove(name) {
      if (rules.emptyNameIsNobody && name === "") return 0;
      const leaving = events.filter((event) =>
        [...mentionsOf(event), event.emitter].includes(name),
      );
      drop(leaving);
      return leaving.length;
    },
    know: (names) => {
      known = new Set(names);
    },
    stored: () => events,
    version: () => version,
    heard: () => heard,
  };
}

const isBetter = (kept: SyncEvent, event: SyncEvent): boolean =>
  event.kind !== "checkpoint" && isSigned(event) && !isSigned(kept);

const byTime = (one: SyncEvent, other: SyncEvent): number =>
  one.tsNs < other.tsNs ? -1 : one.tsNs > other.tsNs ? 1 : 0;
