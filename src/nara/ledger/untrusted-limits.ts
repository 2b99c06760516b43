/**
 * Quotas on what untrusted naras can store in a ledger. The ledger's capacity only counts events,
 * which is not enough against Sybil identities, so three more limits apply:
 *
 * | limit | reason |
 * |---|---|
 * | large events | an event with strings of maximum length takes about five times the memory of a typical one |
 * | checkpoints | any key can request checkpoints about itself, and each takes the memory of up to eight typical events |
 * | events about one name | many queries read all events about a name, so a flood would make each of them take milliseconds |
 */
import { BoundedMap } from "../base/bounded-map.ts";
import {
  actorOf,
  compareTimes,
  oldestFirst,
  type SyncEvent,
  targetOf,
} from "../events/sync-event.ts";
import type { EventStore } from "./event-store.ts";
import { attestersOf, isTrusted, trustAll } from "./event-trust.ts";
import type { KnownNaras } from "./eviction.ts";

/**
 * Once a ledger holds this many large events (about 1.3 MB), it accepts more only from trusted
 * naras.
 */
export const maxLargeEvents = 500;

/**
 * Maximum number of checkpoints about untrusted naras (up to 4 MB). The limit applies separately to
 * checkpoints with and without enough trusted voters.
 */
export const maxCheckpointsAboutUntrusted = 1000;

/**
 * Creates the quota for checkpoints about untrusted naras.
 *
 * @param counts returns whether a checkpoint still counts against the quota: it is still in the
 *   ledger, and its subject is still untrusted
 * @returns a function to call before such a checkpoint is added. If the quota is exceeded, it
 *   returns the oldest checkpoint, which the caller must evict
 */
export function createCheckpointLimit(
  counts: (checkpoint: SyncEvent) => boolean,
): (added: SyncEvent) => SyncEvent | undefined {
  let tracked: SyncEvent[] = [];
  return (added) => {
    if (tracked.length >= maxCheckpointsAboutUntrusted) {
      // Deduplicate by id, because a checkpoint that was evicted and added again is listed twice.
      tracked = oldestFirst([
        ...new Map(tracked.filter(counts).map((event) => [event.id, event])).values(),
      ]);
    }
    return tracked.push(added) > maxCheckpointsAboutUntrusted ? tracked.shift() : undefined;
  };
}

/** Returns the maximum number of untrusted events about one name. */
export const maxUntrustedAboutName = (capacity: number): number => Math.max(1000, capacity / 20);
/**
 * Enforcing the per-name limit reads all events about the name, so it runs only once per this many
 * new events.
 */
export const eventsPerCheck = 200;
/**
 * Maximum number of names for which new events are counted towards `eventsPerCheck`. Only names
 * that are over their limit need a counter. There are at most 40 such names, because the limit is
 * at least 1/20 of the ledger, and an event counts for up to two names.
 */
const maxCountedNames = 100;
/**
 * When there are too many events about a name, some events are protected: they are evicted last. An
 * event's "attester" is its signer, or the first peer that vouched for it. This many of an
 * attester's newest events are protected:
 * - `ofTheNameItself`: if the events are about the attester itself.
 * - `ofNaraThatStayed`: if the attester is untrusted, but has been online for ten minutes.
 */
const protectedCounts = { ofTheNameItself: 500, ofNaraThatStayed: 20 };

/**
 * Creates the limit on untrusted events about one name.
 * @returns a function to call before an untrusted event is added. It returns the slots to evict.
 *   These are the oldest events of the most active attesters, so a flood mostly displaces itself
 */
export function createNameLimit(
  store: EventStore,
  { tierOf = trustAll }: KnownNaras,
): (added: SyncEvent, capacity: number) => ReadonlySet<number> {
  const addedSinceCheck = new BoundedMap<string, number>(maxCountedNames);

  const surplusAbout = (name: string, max: number): readonly number[] => {
    const counts = new Map<string, number>();
    return [...store.about(name)]
      .map((slot) => ({ slot, event: store.eventAt(slot), trust: store.trustAt(slot) }))
      .filter(({ event: { kind } }) => kind !== "checkpoint" && kind !== "service")
      .filter(({ event, trust }) => !isTrusted(event, trust, tierOf))
      .sort((a, b) => compareTimes(b.event.tsNs, a.event.tsNs))
      .map(({ slot, event, trust }) => {
        const [attester = ""] = attestersOf(event, trust);
        const protectedByTier =
          tierOf(attester) === "stayed" ? protectedCounts.ofNaraThatStayed : 0;
        const protectedCount =
          attester === name ? protectedCounts.ofTheNameItself : protectedByTier;
        // Rank each attester's events from newest to oldest; the highest ranks are evicted.
        // Protected events get negative ranks.
        const rank = counts.get(attester) ?? -protectedCount;
        counts.set(attester, rank + 1);
        return { slot, rank };
      })
      .sort((a, b) => a.rank - b.rank)
      .slice(max)
      .map(({ slot }) => slot);
  };

  return (added, capacity) => {
    const max = maxUntrustedAboutName(capacity);
    const surplus = [actorOf(added), targetOf(added)].flatMap((name) => {
      if (name === "" || store.countAbout(name) <= max) return [];
      const count = (addedSinceCheck.get(name) ?? 0) + 1;
      addedSinceCheck.set(name, count % eventsPerCheck);
      return count < eventsPerCheck ? [] : surplusAbout(name, max);
    });
    return new Set(surplus);
  };
}
