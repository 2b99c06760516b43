/**
 * The part of a ledger that holds service events (events/service-event.ts). Other events never evict
 * them, and beyond their share they evict only each other.
 *
 * The author with the most events, counted by key, loses its oldest. Among authors with equally many,
 * the oldest event loses. Ledgers of equal capacity thus retain the same events in any order of arrival,
 * and an evicted event would lose again, so it stays out without a tombstone.
 *
 * Kept postcards have a second share. Everybody may write there, and keys are free, so the newest authors
 * lose first, and each loses its stamps before its cards.
 */

import { isPostKind, postKinds } from "../events/service-event.ts";
import type { SyncEventOf } from "../events/sync-event.ts";
import { trustAll } from "./event-trust.ts";
import type { KnownNaras } from "./eviction.ts";

type Held = SyncEventOf<"service">;

/** Returns the maximum number of service events in a ledger. 5,000 of the largest take 25 MB. */
export const maxServiceEvents = (capacity: number): number =>
  Math.min(5000, Math.floor(capacity / 4));

export interface ServiceShare {
  maxSize(capacity: number): number;
  add(event: Held): void;
  remove(event: Held): void;
  size(): number;
  /** Returns the events that a key has signed, oldest first. */
  by(publicKey: string): readonly Held[];
  /** Returns the event to evict next, which may be the new event `added`. */
  selectLoser(added?: Held): Held | undefined;
}

export function createServiceShares({ tierOf = trustAll, daysKnownOf }: KnownNaras) {
  const seniorityOf = (name: string): number =>
    Math.min(7, Math.floor(daysKnownOf?.(name) ?? 0)) + (tierOf(name) === "new" ? 0 : 0.5);
  const custom = createShare(maxServiceEvents, () => 0);
  const post = createShare((capacity) => Math.min(2000, Math.floor(capacity / 5)), seniorityOf);
  return {
    all: [custom, post],
    of: ({ payload }: Held): ServiceShare => (isPostKind(payload.kind) ? post : custom),
  };
}

function createShare(
  maxSize: ServiceShare["maxSize"],
  rankOf: (author: string) => number,
): ServiceShare {
  const byKey = new Map<string, readonly Held[]>();
  let size = 0;

  const by = (publicKey: string): readonly Held[] => byKey.get(publicKey) ?? [];

  /** Sets the events of the key that has signed an event, which was added or removed. */
  const update = ({ payload }: Held, events: readonly Held[]): void => {
    const { public_key: publicKey } = payload;
    size += events.length - by(publicKey).length;
    if (events.length === 0) byKey.delete(publicKey);
    else byKey.set(publicKey, events);
  };

  const withEvent = (event: Held): readonly Held[] => {
    const events = by(event.payload.public_key);
    return events.toSpliced(events.findLastIndex((held) => isOlder(held, event)) + 1, 0, event);
  };

  return {
    add: (event) => update(event, withEvent(event)),
    remove(event) {
      const remaining = by(event.payload.public_key).filter((held) => held !== event);
      update(event, remaining);
    },
    maxSize,
    size: () => size,
    by,
    selectLoser(added) {
      let most = added === undefined ? [] : withEvent(added);
      let lowest = added === undefined ? Number.POSITIVE_INFINITY : rankOf(added.emitter);
      for (const events of byKey.values()) {
        const rank = rankOf(events[0]?.emitter ?? "");
        if (rank < lowest || (rank === lowest && losesBefore(events, most)))
          [most, lowest] = [events, rank];
      }
      return most.find(({ payload }) => payload.kind === postKinds.stamp) ?? most[0];
    },
  };
}

const isOlder = (a: Held, b: Held): boolean => (a.tsNs === b.tsNs ? a.id < b.id : a.tsNs < b.tsNs);

/** Compares the events of two authors. */
function losesBefore(a: readonly Held[], b: readonly Held[]): boolean {
  if (a.length !== b.length) return a.length > b.length;
  return a[0] !== undefined && b[0] !== undefined && isOlder(a[0], b[0]);
}
