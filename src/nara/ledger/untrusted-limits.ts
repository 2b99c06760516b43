/**
 * The capacity of a ledger counts events. That is not enough against Sybil identities, so three further
 * limits apply to what untrusted naras can store:
 *
 * | limit | why |
 * |---|---|
 * | large events | an event with the longest possible texts needs about five times the memory of a usual one |
 * | checkpoints | any key can request checkpoints about itself, and each needs the memory of up to eight usual events |
 * | events about one name | many functions read all events about a name, and a flood would make each call take milliseconds |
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
import { isTrusted, reportersOf, trustAll } from "./event-trust.ts";
import type { KnownNaras } from "./eviction-queue.ts";

/** With this number of large events, a ledger takes only trusted ones. They need about 1.3 MB. */
export const maxLargeEvents = 500;

/** They need up to 4 MB. Proven and unproven ones are counted separately. */
export const maxCheckpointsOfStrangers = 1000;

/**
 * @param counts whether this checkpoint is still in the ledger, and its subject is still not trusted
 * @returns a function to call before such a checkpoint is added. If the limit is reached, it returns
 * the oldest checkpoint, which the caller must forget
 */
export function createCheckpointLimit(
  counts: (checkpoint: SyncEvent) => boolean,
): (added: SyncEvent) => SyncEvent | undefined {
  let kept: SyncEvent[] = [];
  return (added) => {
    if (kept.length >= maxCheckpointsOfStrangers) {
      // A checkpoint that was forgotten and added again is listed twice.
      kept = oldestFirst([
        ...new Map(kept.filter(counts).map((event) => [event.id, event])).values(),
      ]);
    }
    return kept.push(added) > maxCheckpointsOfStrangers ? kept.shift() : undefined;
  };
}

/** The limit for one name. It is 1000 in a ledger of the default size. */
export const maxUntrustedAboutName = (capacity: number): number => Math.max(1000, capacity / 20);
/** A check reads all events about the name. So it happens only after this many new ones. */
export const eventsPerCheck = 200;
/** More than the number of names that can be above their limit together. */
const maxCountedNames = 100;
/** The newest events of a reporter, up to this number, are forgotten only after those of newcomers. */
const keptFirst = { ofTheNameItself: 500, ofNaraThatStayed: 20 };

/**
 * @returns a function to call before an untrusted event is added. It returns the slots to forget.
 * These are the oldest events of the reporters that have most, so a flood mostly displaces itself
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
      .filter(({ event, trust }) => event.kind !== "checkpoint" && !isTrusted(event, trust, tierOf))
      .sort((one, other) => compareTimes(other.event.tsNs, one.event.tsNs))
      .map(({ slot, event, trust }) => {
        const [reporter = ""] = reportersOf(event, trust);
        const keptOfOther = tierOf(reporter) === "stayed" ? keptFirst.ofNaraThatStayed : 0;
        const kept = reporter === name ? keptFirst.ofTheNameItself : keptOfOther;
        // Low ranks are kept. The events of each reporter are counted from 0, or from below 0 if some are kept first.
        const rank = counts.get(reporter) ?? -kept;
        counts.set(reporter, rank + 1);
        return { slot, rank };
      })
      .sort((one, other) => one.rank - other.rank)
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
