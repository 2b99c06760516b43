/** The reasons for which a nara drops an incoming message or event, and counters for them. */
import { createListeners, type ErrorLog } from "./listeners.ts";
import type { Cancel } from "./ports.ts";

/** The number of messages and events that were dropped for one reason. */
export interface DropCount {
  readonly reason: DropReason;
  readonly count: number;
}

/** Reasons that indicate a broken or hostile sender. The UI shows how often they occurred. */
const suspiciousDrops = [
  "retained",
  "too_large",
  "too_deep",
  "too_many_entries",
  "too_long",
  "malformed",
  "mistyped",
  "invalid",
  "out_of_range",
  "bad_name",
  "unknown_kind",
  "unsupported_version",
  "wrong_topic",
  "unsigned",
  "invalid_signature",
  "repeated_voter",
  "false_about_me",
  "not_its_author",
  "key_conflict",
  "id_conflict",
  "id_mismatch",
  "future",
  "broken_seal",
] as const;

/** Reasons that occur in normal operation. */
const normalDrops = [
  "unknown_sender",
  "unknown_subject",
  "unknown_voter",
  "too_few_voters",
  "untrusted_voters",
  "repeated_checkpoint",
  "stale",
  "duplicate",
  "own_echo",
  "not_for_me",
  "rate_limited",
  "filtered",
  "unsigned_history",
  "inbox_full",
  "ledger_full",
  "outdated",
  "stash_full",
  "redundant",
  "set_aside",
  "no_handler",
  "blocked",
] as const;

/**
 * Why a message or event was dropped. src/locales/en/views/connection.ts explains each reason.
 *
 * @category Trace
 * @useDeclaredType
 */
export type DropReason = (typeof suspiciousDrops)[number] | (typeof normalDrops)[number];

/** The error returned when an event or a message from another nara fails validation. */
export interface DropError {
  readonly reason: DropReason;
  /**
   * The id of an unknown nara, if that is the only problem. Validation can be retried once the id
   * is known.
   */
  readonly missingId?: string | undefined;
}

export const isSuspicious = (reason: string): boolean =>
  suspiciousDrops.some((suspicious) => suspicious === reason);

export const isDropReason = (reason: string): boolean =>
  isSuspicious(reason) || normalDrops.some((normal) => normal === reason);

/** Counts dropped messages and events by reason. */
export interface DropCounters {
  /** Adds to a counter. `count` defaults to 1. */
  count(reason: DropReason, count?: number): void;
  onCount(listener: (reason: DropReason) => void): Cancel;
  of(reason: DropReason): number;
  /** Returns the non-zero counters, highest first. */
  all(): readonly DropCount[];
  readonly total: number;
}

/** Creates one counter per drop reason. `log` receives exceptions thrown by `onCount` listeners. */
export function createDropCounters(log?: ErrorLog): DropCounters {
  const listeners = createListeners<DropReason>(log);
  const counts = new Map<DropReason, number>();
  return {
    count(reason, count = 1) {
      counts.set(reason, (counts.get(reason) ?? 0) + count);
      listeners.notify(reason);
    },
    onCount: listeners.add,
    of: (reason) => counts.get(reason) ?? 0,
    all: () =>
      [...counts]
        .map(([reason, count]) => ({ reason, count }))
        .sort((a, b) => b.count - a.count || (a.reason < b.reason ? -1 : 1)),
    get total() {
      let total = 0;
      for (const count of counts.values()) total += count;
      return total;
    },
  };
}
