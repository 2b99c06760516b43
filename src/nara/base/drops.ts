/** The reasons for which a nara drops a message or an event, and counters for them. */
import { createListeners, type ErrorLog } from "./listeners.ts";

/** How often something was dropped for one reason. */
export interface DropCount {
  readonly reason: DropReason;
  readonly count: number;
}

/** Reasons that show a broken or hostile sender. People see how often they occurred. */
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

/** Reasons that are normal on every plaza. */
type NormalDrop =
  | "unknown_sender"
  | "unknown_subject"
  | "unknown_voter"
  | "too_few_voters"
  | "untrusted_voters"
  | "repeated_checkpoint"
  | "stale"
  | "duplicate"
  | "own_echo"
  | "not_for_me"
  | "rate_limited"
  | "filtered"
  | "inbox_full"
  | "ledger_full"
  | "outdated"
  | "stash_full"
  | "needless"
  | "no_handler";

/** What each one means is in src/locales/en/under-the-hood.ts. */
export type DropReason = (typeof suspiciousDrops)[number] | NormalDrop;

/** Why an event or a message of another nara is refused. */
export interface Refusal {
  readonly reason: DropReason;
  /**
   * Set if the only reason is that this id is not known yet. The event or message may be checked again
   * later.
   */
  readonly missingId?: string | undefined;
}

export const isSuspicious = (reason: string): boolean =>
  suspiciousDrops.some((one) => one === reason);

export type DropCounters = ReturnType<typeof createDropCounters>;

export function createDropCounters(log?: ErrorLog) {
  const listeners = createListeners<DropReason>(log);
  const counts = new Map<DropReason, number>();
  return {
    count(reason: DropReason, count = 1): void {
      counts.set(reason, (counts.get(reason) ?? 0) + count);
      listeners.notify(reason);
    },
    onCount: listeners.add,
    of: (reason: DropReason): number => counts.get(reason) ?? 0,
    /** The reasons that occurred, the most frequent first. */
    all: (): readonly DropCount[] =>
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
