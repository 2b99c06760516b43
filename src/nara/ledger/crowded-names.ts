/**
 * Many functions read all events about one name. Free keys could fill a ledger with events that name
 * the same nara, and each of these calls would then take milliseconds. So a ledger limits the events
 * about each name that no trusted nara has signed or vouches for.
 */

import { setNewest } from "../base/bounded-map.ts";
import { actorOf, type SyncEvent, targetOf } from "../events/sync-event.ts";
import { compareTimes } from "../events/time-order.ts";
import type { EventStore } from "./event-store.ts";
import { isTrusted, reportersOf, trustAll } from "./event-trust.ts";
import type { KnownNaras } from "./eviction-queue.ts";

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
  const addedSinceCheck = new Map<string, number>();

  const surplusAbout = (name: string, max: number): readonly number[] => {
    const counts = new Map<string, number>();
    return [...store.about(name)]
      .map((slot) => ({ slot, event: store.eventAt(slot), trust: store.trustAt(slot) }))
      .filter(({ event, trust }) => !isTrusted(event, trust, tierOf))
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
      setNewest(addedSinceCheck, name, count % eventsPerCheck, maxCountedNames);
      return count < eventsPerCheck ? [] : surplusAbout(name, max);
    });
    return new Set(surplus);
  };
}
