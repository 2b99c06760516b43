/**
 * The part of a ledger that holds service events (events/service-event.ts). Other events never evict
 * them, and beyond their share they evict only each other.
 *
 * The author with the most events loses its oldest. Among authors with equally many, the oldest event
 * loses. Ledgers of equal capacity thus retain the same events in any order of arrival, and an evicted
 * event would lose again, so it stays out without a tombstone.
 */
import type { SyncEventOf } from "../events/sync-event.ts";

type Held = SyncEventOf<"service">;

/** Returns the maximum number of service events in a ledger. 5,000 of the largest take 25 MB. */
export const maxServiceEvents = (capacity: number): number =>
  Math.min(5000, Math.floor(capacity / 4));

export interface ServiceShare {
  add(event: Held): void;
  remove(event: Held): void;
  size(): number;
  /** Returns an author's events, oldest first. */
  by(author: string): readonly Held[];
  /** Returns the event to evict next, which may be the new event `added`. */
  selectLoser(added?: Held): Held | undefined;
}

export function createServiceShare(): ServiceShare {
  const byAuthor = new Map<string, readonly Held[]>();
  let size = 0;

  const by = (author: string): readonly Held[] => byAuthor.get(author) ?? [];

  const withEvent = (event: Held): readonly Held[] => {
    const events = by(event.payload.author);
    return events.toSpliced(events.findLastIndex((held) => isOlder(held, event)) + 1, 0, event);
  };

  return {
    add(event) {
      byAuthor.set(event.payload.author, withEvent(event));
      size += 1;
    },
    remove(event) {
      const { author } = event.payload;
      const remaining = by(author).filter((held) => held !== event);
      if (remaining.length === 0) byAuthor.delete(author);
      else byAuthor.set(author, remaining);
      size -= 1;
    },
    size: () => size,
    by,
    selectLoser(added) {
      let most = added === undefined ? [] : withEvent(added);
      for (const events of byAuthor.values()) if (losesBefore(events, most)) most = events;
      return most[0];
    },
  };
}

const isOlder = (a: Held, b: Held): boolean => (a.tsNs === b.tsNs ? a.id < b.id : a.tsNs < b.tsNs);

/** Compares the events of two authors. */
function losesBefore(a: readonly Held[], b: readonly Held[]): boolean {
  if (a.length !== b.length) return a.length > b.length;
  return a[0] !== undefined && b[0] !== undefined && isOlder(a[0], b[0]);
}
