/**
 * Decides which event a full ledger evicts next (docs/reference/protocol/events-and-ledger.md §5,
 * Prune). Keys are free to create, so the order is designed to keep Sybil identities from
 * displacing other naras' events.
 *
 * Terms (docs/explanation/trust-and-life.md):
 * - A nara is "unknown" if this nara does not have its key.
 * - A "newcomer" is known but not yet trusted. After ten minutes online, it has "stayed".
 *   If it is seen again after a day, it has "returned". For social events, every nara whose clout
 *   is limited remains a newcomer, or it could erase the clout that it cannot take away.
 * - "Hearsay" is an unsigned event for which a peer vouches. All observations by Go naras are
 *   hearsay.
 * - A checkpoint is "proven" if enough trusted voters signed it, and is hearsay otherwise.
 *
 * Groups of events are evicted in this order:
 *
 * 1. Hearsay that mentions an unknown nara.
 * 2. Hearsay for which no trusted nara vouches, except checkpoints.
 * 3. Signed events that mention an unknown nara.
 * 4. Events that mention a newcomer, while they exceed the newcomers' quota.
 * 5. All other events.
 *
 * Within a group, the least important event is evicted first, and the oldest among equals. Hearsay
 * has at most medium importance, which is that of a tease.
 *
 * The newcomers' quota is a quarter of the events. Newcomers that have returned lose events only
 * once the other two sorts hold at most half of that each, and the same protects those that have
 * stayed from the rest. Fresh identities therefore cannot erase the clout of regulars. Each event is charged to one
 * newcomer, its "owner". The owner is the author or, if the author is trusted, the newcomer that
 * the event mentions. The owner with the most events loses an event first, so a flood displaces
 * only itself. An owner's latest hey_there or chau is evicted last, because it contains the key and
 * shows whether the nara has left. A regular visitor causes enough reports to fill its share, so
 * an owner that has stayed or returned loses a report or a tease, whichever it has more of.
 *
 * The Go implementation never evicts events of the highest importance, and stops at the first such
 * event. This queue evicts them too, but last within their group.
 */
import { isTrustedTier, type TierOf } from "../base/tiers.ts";
import type { Priority } from "../events/event-kind.ts";
import { embedsKey, mentionsOf, priorityOf, type SyncEvent } from "../events/sync-event.ts";
import { type EventTrust, isTrusted, trustAll } from "./event-trust.ts";
import { type MemoryTier, tierOfPriority } from "./eviction-tiers.ts";
import { createColumn, createSlotOrder } from "./slots.ts";

/** Lookups for the naras that an event mentions. By default, all naras are known and trusted. */
export interface KnownNaras {
  /** Returns the base64 key that is pinned for a name. */
  readonly keyOf?: ((name: string) => string | undefined) | undefined;
  /** Returns whether the named nara's key is known. */
  readonly isKnown?: ((name: string) => boolean) | undefined;
  readonly tierOf?: TierOf | undefined;
  readonly isBlocked?: ((name: string) => boolean) | undefined;
  /** Returns whether the limits of projections/clout-limits.ts apply to another nara. */
  readonly hasLimitedClout?: ((name: string) => boolean) | undefined;
  /** Returns the days between a nara's first and latest appearance. */
  readonly daysKnownOf?: ((name: string) => number) | undefined;
}

interface EvictionDeps extends KnownNaras {
  /** Orders two slots by the timestamps of their events, then by arrival. */
  readonly isBefore: (left: number, right: number) => boolean;
  readonly eventAt: (slot: number) => SyncEvent;
  readonly trustAt: (slot: number) => EventTrust;
}

/**
 * A rank combines a group and a priority: each group has one rank for each priority from 4 down to
 * 0.
 */
const ranksPerGroup = 5;

// The eviction groups.
const hearsayAboutUnknown = 0;
const untrustedHearsay = 1;
const aboutUnknown = 2;
const aboutNewcomers = 3;
const aboutStayed = 4;
const aboutReturned = 5;
const others = 6;

const newcomersShare = 1 / 4;
const unverifiedGroups = [hearsayAboutUnknown, untrustedHearsay, aboutUnknown];

// The possible eviction orders of the groups. The order in use depends on the newcomers' quota.
const newcomersFirst = [...unverifiedGroups, aboutNewcomers, aboutStayed, aboutReturned, others];
const stayedFirst = [...unverifiedGroups, aboutStayed, aboutNewcomers, aboutReturned, others];
const returnedFirst = [...unverifiedGroups, aboutReturned, aboutStayed, aboutNewcomers, others];
const othersFirst = [...unverifiedGroups, others, aboutNewcomers, aboutStayed, aboutReturned];

const keyPriority = 0;
const byOthersPriority = 1;
const teasePriority = 2;

const rankOf = (group: number, priority: number): number =>
  (group + 1) * ranksPerGroup - 1 - priority;

const groupOfRank = (rank: number): number => Math.floor(rank / ranksPerGroup);

/** Returns whether a rank is that of the teases or the reports of an owner that has stayed or returned. */
const isRegularRank = (rank: number, priority: number): boolean =>
  rank === rankOf(aboutStayed, priority) || rank === rankOf(aboutReturned, priority);

const hasOwners = (index: number): boolean => index >= aboutNewcomers && index <= aboutReturned;

/** Lower numbers are more important, so this caps hearsay at the importance of a tease. */
const capHearsay = (priority: Priority, { proof }: EventTrust): Priority =>
  proof === "vouched" && priority < teasePriority ? teasePriority : priority;

/** Returns the memory tier that an event has unless it is in the tier `stranger`. */
export const tierByImportance = (event: SyncEvent, trust: EventTrust): MemoryTier =>
  tierOfPriority[capHearsay(priorityOf(event), trust)];

export function createEvictionQueue(deps: EvictionDeps) {
  const {
    isBefore,
    eventAt,
    trustAt,
    isKnown = () => true,
    tierOf = trustAll,
    daysKnownOf = () => 0,
    hasLimitedClout = () => false,
  } = deps;
  const ranks = createColumn(Uint8Array);
  /**
   * The newcomer that owns the event in each slot. Slots outside the three newcomer groups have no
   * entry.
   */
  const owners = new Map<number, string>();
  /** Number of events in each group. */
  const sizes = othersFirst.map(() => 0);
  const countsByGroup = sizes.map((_, index) =>
    hasOwners(index) ? createNewcomerCounts() : undefined,
  );
  /** For each owner that has stayed or returned, its reports minus its teases. Absent if that is 0. */
  const reportSurpluses = new Map<string | undefined, number>();
  const reportSurplusOf = (owner: string | undefined): number => reportSurpluses.get(owner) ?? 0;

  const sizeOf = (index: number): number => sizes[index] ?? 0;

  const isNewcomer = (name: string): boolean => !isTrustedTier(tierOf(name));

  const isBeforeByOwner = (left: number, right: number): boolean => {
    const leftOwner = owners.get(left);
    const rightOwner = owners.get(right);
    if (leftOwner === rightOwner) return isBefore(left, right);
    return leftOwner !== undefined && rightOwner !== undefined && leftOwner < rightOwner;
  };

  /** The slots of each rank in use, sorted by owner (if the group has owners) and then by time. */
  const orders: (ReturnType<typeof createSlotOrder> | undefined)[] = [];

  /** Returns the event's group, if it is one of `unverifiedGroups`. */
  const unverifiedGroupOf = (event: SyncEvent, trust: EventTrust, names = mentionsOf(event)) => {
    const isHearsay = trust.proof === "vouched";
    const isCheckpoint = event.kind === "checkpoint";
    // A proven checkpoint has trusted voters, so its subject is a real nara even if its key is
    // unknown.
    if ((isHearsay || !isCheckpoint) && !names.every(isKnown))
      return isHearsay ? hearsayAboutUnknown : aboutUnknown;
    if (isHearsay && !isCheckpoint && !isTrusted(event, trust, tierOf)) return untrustedHearsay;
    return undefined;
  };

  const verifiedGroupOf = (newcomer: string | undefined): number => {
    if (newcomer === undefined) return others;
    if (daysKnownOf(newcomer) >= 1) return aboutReturned;
    return tierOf(newcomer) === "new" ? aboutNewcomers : aboutStayed;
  };

  /**
   * Computes the rank and the owner of an event. Only events in the newcomer groups have an owner.
   */
  const classify = (event: SyncEvent, trust: EventTrust) => {
    const names = mentionsOf(event);
    /** The author comes first in `names`, and so takes precedence. */
    const newcomer = names.find(
      (name) => isNewcomer(name) || (event.kind === "social" && hasLimitedClout(name)),
    );
    const ownGroup = unverifiedGroupOf(event, trust, names) ?? verifiedGroupOf(newcomer);
    const isOfNewcomer = hasOwners(ownGroup);
    const priority = isOfNewcomer
      ? priorityForNewcomer(event, names[0] !== newcomer)
      : priorityOf(event);
    return {
      rank: rankOf(ownGroup, capHearsay(priority, trust)),
      owner: isOfNewcomer ? newcomer : undefined,
    };
  };

  const count = (slot: number, change: 1 | -1): void => {
    const rank = ranks.at(slot);
    const index = groupOfRank(rank);
    sizes[index] = sizeOf(index) + change;
    const owner = owners.get(slot);
    if (owner !== undefined) countsByGroup[index]?.count(owner, change);
    const isReport = isRegularRank(rank, byOthersPriority);
    if (!isReport && !isRegularRank(rank, teasePriority)) return;
    const surplus = reportSurplusOf(owner) + (isReport ? change : -change);
    if (surplus === 0) reportSurpluses.delete(owner);
    else reportSurpluses.set(owner, surplus);
  };

  const add = (slot: number, event: SyncEvent, trust: EventTrust): void => {
    const { rank, owner } = classify(event, trust);
    ranks.set(slot, rank);
    if (owner !== undefined) owners.set(slot, owner);
    orders[rank] ??= createSlotOrder(hasOwners(groupOfRank(rank)) ? isBeforeByOwner : isBefore);
    orders[rank].add(slot);
    count(slot, 1);
  };

  const remove = (slot: number): void => {
    orders[ranks.at(slot)]?.remove(slot);
    count(slot, -1);
    owners.delete(slot);
  };

  const groupOrder = (): readonly number[] => {
    const newcomers = sizeOf(aboutNewcomers);
    const stayed = sizeOf(aboutStayed);
    const returned = sizeOf(aboutReturned);
    const quota = newcomersShare * (newcomers + stayed + returned + sizeOf(others));
    if (newcomers + stayed + returned <= quota) return othersFirst;
    if (newcomers > quota / 2) return newcomersFirst;
    return stayed > quota / 2 ? stayedFirst : returnedFirst;
  };

  const firstSlot = (): number | undefined => {
    const index = groupOrder().find((group) => sizes[group] !== 0) ?? others;
    const owner = countsByGroup[index]?.nameWithMost();
    const firstOf = (rank: number): number | undefined => {
      const first = orders[rank]?.first(
        owner === undefined ? undefined : (slot) => (owners.get(slot) ?? owner) >= owner,
      );
      return first !== undefined && owners.get(first) === owner ? first : undefined;
    };
    for (let rank = index * ranksPerGroup; groupOfRank(rank) === index; rank++) {
      // The surplus may be in the owner's other group, so check that this one has a report.
      if (
        isRegularRank(rank, teasePriority) &&
        reportSurplusOf(owner) > 0 &&
        firstOf(rank + 1) !== undefined
      )
        continue;
      const first = firstOf(rank);
      if (first !== undefined) return first;
    }
    return undefined;
  };

  /**
   * Returns the slot to evict next. A stored rank can be outdated, because naras become known or
   * trusted over time, and hearsay gains vouchers. Each candidate is therefore classified again,
   * and is requeued if its rank or owner has changed.
   */
  const nextToEvict = (): number | undefined => {
    for (let slot = firstSlot(); slot !== undefined; slot = firstSlot()) {
      const event = eventAt(slot);
      const { rank, owner } = classify(event, trustAt(slot));
      if (rank === ranks.at(slot) && owner === owners.get(slot)) return slot;
      remove(slot);
      add(slot, event, trustAt(slot));
    }
    return undefined;
  };

  return {
    add,
    remove,
    nextToEvict,
    memoryTierOf: (event: SyncEvent, trust: EventTrust): MemoryTier =>
      event.kind === "service" || unverifiedGroupOf(event, trust) === undefined
        ? tierByImportance(event, trust)
        : "stranger",
    /** Returns whether the event would be the next one evicted if it were added now. */
    wouldBeEvictedFirst(event: SyncEvent, trust: EventTrust): boolean {
      const slot = nextToEvict();
      if (slot === undefined) return true;
      const { rank, owner } = classify(event, trust);
      const firstRank = ranks.at(slot);
      if (isRegularRank(rank, teasePriority) && firstRank === rank + 1) return false;
      const order = groupOrder();
      const difference =
        order.indexOf(groupOfRank(rank)) - order.indexOf(groupOfRank(firstRank)) ||
        // Within a group, the next event to evict belongs to the owner with the most events. A new
        // event of any other owner always displaces it.
        (owner === owners.get(slot) ? rank - firstRank : 1);
      return difference === 0 ? event.tsNs < eventAt(slot).tsNs : difference < 0;
    },
  };
}

/**
 * Returns the priority of an event among those that a newcomer owns. From most to least important:
 * 1. The newcomer's hey_there and chau events.
 * 2. Checkpoints about the newcomer, and observations about it by trusted naras.
 * 3. All other events, including the newcomer's own observations.
 */
function priorityForNewcomer(event: SyncEvent, isByOther: boolean): Priority {
  if (embedsKey(event)) return keyPriority;
  const best = isByOther || event.kind === "checkpoint" ? byOthersPriority : teasePriority;
  return Math.max(best, priorityOf(event)) as Priority;
}

/** Counts the events of each newcomer, and finds the newcomer with the most in constant time. */
function createNewcomerCounts() {
  const counts = new Map<string, number>();
  /** The names, bucketed by their event count. The last bucket is never empty. */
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
    /**
     * Returns the newcomer with the most events, or undefined if there is none. In a tie, returns
     * the one that reached this count first.
     */
    nameWithMost: (): string | undefined => namesByCount.at(-1)?.values().next().value,
  };
}
