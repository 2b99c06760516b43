/**
 * The order in which a full ledger forgets events (docs/reference/protocol/events-and-ledger.md §5, Prune).
 *
 * 1. Hearsay about an unknown nara.
 * 2. Hearsay for which no trusted nara vouches.
 * 3. Signed events that name an unknown nara.
 * 4. Events that name a newcomer if there are too many (see below), otherwise all other events.
 *
 * Within each group, the least important event goes first, and of those the oldest.
 *
 * Keys cost nothing, so somebody could invent any number of naras, and sign any number of events
 * with each key. So newcomers, which are known but are not trusted (docs/explanation/trust-and-life.md),
 * get a quarter of the places. If they have more, one of their events is forgotten, otherwise one of
 * the others. Half of the quarter is for newcomers that have stayed (trust/trust.ts), so that
 * names that somebody has just invented cannot displace them.
 *
 * The newcomer that has most events loses one. An event belongs to its author, and if that is
 * trusted, to the newcomer that it names. So a flood of events displaces only itself. The last event
 * that is forgotten of a newcomer is its latest hey_there or chau. It contains the key, and shows
 * whether the newcomer has left. All reports of Go naras are hearsay. If a trusted nara vouches
 * for one, it is treated like a signed event, but is never more important than a tease. The same holds for an
 * unproven checkpoint, because there is at most one about each nara.
 *
 * The reference stops at the first event of the highest importance. Here such events are skipped,
 * and the oldest of them is forgotten when there are no others. Events about unknown naras are
 * never protected, because somebody could invent any number of naras.
 */
import { isTrustedTier, type TierOf } from "../base/tiers.ts";
import { bringsKey, mentionsOf, priorityOf, type SyncEvent } from "../events/sync-event.ts";
import { type EventTrust, isTrusted, trustAll } from "./event-trust.ts";
import { createColumn, createSlotOrder } from "./slots.ts";

/** What the queue asks about the naras that an event names. By default, all are known and trusted. */
export interface KnownNaras {
  /** Whether the key of this nara is known. */
  readonly isKnown?: ((name: string) => boolean) | undefined;
  readonly tierOf?: TierOf | undefined;
}

interface EvictionDeps extends KnownNaras {
  /** Compares two slots by the time and the arrival of their events. */
  readonly isBefore: (left: number, right: number) => boolean;
  readonly eventAt: (slot: number) => SyncEvent;
  readonly trustAt: (slot: number) => EventTrust;
}

/** In each group there is one rank for each of the priorities 4 to 0. */
const ranksPerGroup = 5;

// The groups of events.
const hearsayAboutUnknown = 0;
const untrustedHearsay = 1;
const aboutUnknown = 2;
const aboutNewcomers = 3;
const aboutNewcomersThatStayed = 4;
const others = 5;

const newcomersShare = 1 / 4;
const notBelieved = [hearsayAboutUnknown, untrustedHearsay, aboutUnknown];

// The orders in which the events of the groups can be forgotten.
const newcomersFirst = [...notBelieved, aboutNewcomers, aboutNewcomersThatStayed, others];
const thoseThatStayedFirst = [...notBelieved, aboutNewcomersThatStayed, aboutNewcomers, others];
const othersFirst = [...notBelieved, others, aboutNewcomers, aboutNewcomersThatStayed];

const groupOfRank = (rank: number): number => Math.floor(rank / ranksPerGroup);

const hasOwners = (index: number): boolean =>
  index === aboutNewcomers || index === aboutNewcomersThatStayed;

export function createEvictionQueue(deps: EvictionDeps) {
  const { isBefore, eventAt, trustAt, isKnown = () => true, tierOf = trustAll } = deps;
  const ranks = createColumn(Uint8Array);
  /** The newcomer to which the event in each slot belongs. Slots of other groups have no entry. */
  const owners = new Map<number, string>();
  /** Number of events in each group. */
  const sizes = othersFirst.map(() => 0);
  const countsByGroup = sizes.map((_, index) =>
    hasOwners(index) ? createNewcomerCounts() : undefined,
  );

  const sizeOf = (index: number): number => sizes[index] ?? 0;
  const ownerAt = (slot: number): string => owners.get(slot) ?? "";

  const isNewcomer = (name: string): boolean => !isTrustedTier(tierOf(name));

  const isBeforeByOwner = (left: number, right: number): boolean => {
    const leftOwner = ownerAt(left);
    const rightOwner = ownerAt(right);
    return leftOwner === rightOwner ? isBefore(left, right) : leftOwner < rightOwner;
  };

  /** The slots of each rank, sorted by owner and then by time, so that most are added at the end. */
  const orders = Array.from({ length: sizes.length * ranksPerGroup }, (_, rank) =>
    createSlotOrder(hasOwners(groupOfRank(rank)) ? isBeforeByOwner : isBefore),
  );

  const placeOf = (event: SyncEvent, trust: EventTrust) => {
    const isHearsay = trust.proof === "vouched";
    const names = mentionsOf(event);
    /** The newcomer to which the event belongs. The author is the first one that the event names. */
    const newcomer = names.find(isNewcomer) ?? "";
    let ownGroup: number = others;
    const isCheckpoint = event.kind === "checkpoint";
    // Trusted naras have signed a proven checkpoint, so its subject is not invented.
    if ((isHearsay || !isCheckpoint) && !names.every(isKnown)) {
      ownGroup = isHearsay ? hearsayAboutUnknown : aboutUnknown;
    } else if (isHearsay && !isCheckpoint && !isTrusted(event, trust, tierOf)) {
      ownGroup = untrustedHearsay;
    } else if (newcomer !== "") {
      ownGroup = tierOf(newcomer) === "stayed" ? aboutNewcomersThatStayed : aboutNewcomers;
    }
    const isOfNewcomer = hasOwners(ownGroup);
    const ownPriority = isOfNewcomer
      ? priorityForNewcomer(event, names[0] !== newcomer)
      : priorityOf(event);
    // 0 is most important, so hearsay is at most as important as a tease.
    const priority = isHearsay ? Math.max(teasePriority, ownPriority) : ownPriority;
    return {
      rank: ownGroup * ranksPerGroup + ranksPerGroup - 1 - priority,
      owner: isOfNewcomer ? newcomer : "",
    };
  };

  const count = (slot: number, change: 1 | -1): void => {
    const index = groupOfRank(ranks.at(slot));
    sizes[index] = sizeOf(index) + change;
    countsByGroup[index]?.count(ownerAt(slot), change);
  };

  const add = (slot: number, event: SyncEvent, trust: EventTrust): void => {
    const { rank, owner } = placeOf(event, trust);
    ranks.set(slot, rank);
    if (owner !== "") owners.set(slot, owner);
    orders[rank]?.add(slot);
    count(slot, 1);
  };

  const remove = (slot: number): void => {
    orders[ranks.at(slot)]?.remove(slot);
    count(slot, -1);
    owners.delete(slot);
  };

  const groupOrder = (): readonly number[] => {
    const newcomers = sizeOf(aboutNewcomers);
    const thoseThatStayed = sizeOf(aboutNewcomersThatStayed);
    const places = newcomersShare * (newcomers + thoseThatStayed + sizeOf(others));
    if (newcomers + thoseThatStayed <= places) return othersFirst;
    return newcomers > places / 2 ? newcomersFirst : thoseThatStayedFirst;
  };

  const firstSlot = (): number | undefined => {
    const index = groupOrder().find((one) => sizes[one] !== 0) ?? others;
    const owner = countsByGroup[index]?.nameWithMost() ?? "";
    for (let rank = index * ranksPerGroup; groupOfRank(rank) === index; rank++) {
      const first = orders[rank]?.first(
        owner === "" ? undefined : (slot) => ownerAt(slot) >= owner,
      );
      if (first !== undefined && ownerAt(first) === owner) return first;
    }
    return undefined;
  };

  /**
   * Naras may have become known, or changed their tier, since their events were added, and
   * hearsay may have new vouchers. So the place is computed again before an event is forgotten.
   */
  const nextToEvict = (): number | undefined => {
    for (let slot = firstSlot(); slot !== undefined; slot = firstSlot()) {
      const event = eventAt(slot);
      const { rank, owner } = placeOf(event, trustAt(slot));
      if (rank === ranks.at(slot) && owner === ownerAt(slot)) return slot;
      remove(slot);
      add(slot, event, trustAt(slot));
    }
    return undefined;
  };

  return {
    add,
    remove,
    /** The slot whose event is forgotten next. */
    nextToEvict,
    /** Whether this event would be forgotten before all others if it were added now. */
    wouldBeEvictedFirst(event: SyncEvent, trust: EventTrust): boolean {
      const slot = nextToEvict();
      if (slot === undefined) return true;
      const { rank, owner } = placeOf(event, trust);
      const firstRank = ranks.at(slot);
      const order = groupOrder();
      const difference =
        order.indexOf(groupOfRank(rank)) - order.indexOf(groupOfRank(firstRank)) ||
        // Newcomers with fewer events always displace those of the one with most.
        (owner === ownerAt(slot) ? rank - firstRank : 1);
      return difference === 0 ? event.tsNs < eventAt(slot).tsNs : difference < 0;
    },
  };
}

const keyPriority = 0;
const byOthersPriority = 1;
const teasePriority = 2;

/**
 * A newcomer's hey_theres and chaus are most important. Then come the reports and checkpoints about it
 * from trusted naras. Its own reports come after them, because they count for nothing.
 */
function priorityForNewcomer(event: SyncEvent, isByOther: boolean): number {
  if (bringsKey(event)) return keyPriority;
  return Math.max(
    isByOther || event.kind === "checkpoint" ? byOthersPriority : teasePriority,
    priorityOf(event),
  );
}

/** Counts the events of each newcomer, and knows which newcomer has most. */
function createNewcomerCounts() {
  const counts = new Map<string, number>();
  /** The names for each number of events. The last set is never empty. */
  const namesByCount: Set<string>[] = [new Set()];

  return {
    count(name: string, change: 1 | -1): void {
      const before = counts.get(name) ?? 0;
      const after = before + change;
      namesByCount[before]?.delete(name);
      if (after === 0) counts.delete(name);
      else {
        counts.set(name, after);
        namesByCount[after] = (namesByCount[after] ?? new Set()).add(name);
      }
      while (namesByCount.at(-1)?.size === 0) namesByCount.pop();
    },
    /** Of several with the same number, the one that has had it for longest; undefined for none. */
    nameWithMost: (): string | undefined => namesByCount.at(-1)?.values().next().value,
  };
}
