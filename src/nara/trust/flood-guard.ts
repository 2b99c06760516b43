/** Bounds what authentic events can add to the ledger, because any new key can sign them. */
import { BoundedMap } from "../base/bounded-map.ts";
import type { DropReason } from "../base/drops.ts";
import { secondsOf } from "../base/nanoseconds.ts";
import { isTrustedTier, type TierOf } from "../base/tiers.ts";
import { mentionsOf, type SyncEvent } from "../events/sync-event.ts";
import type { Ledger } from "../ledger/ledger.ts";
import { provenOnly } from "../ledger/queries.ts";
import type { AcceptedEvent, EventOrigin } from "./event-verifier.ts";
import type { Keyring } from "./keyring.ts";

interface FloodGuardDeps {
  readonly ledger: Ledger;
  readonly directory: Pick<Keyring, "keyOf">;
  readonly tierOf: TierOf;
}

export function createFloodGuard({ ledger, directory, tierOf }: FloodGuardDeps) {
  const limiter = createSubjectLimiter(observationLimits);
  const checkpointLimiter = createSubjectLimiter(observationLimits);
  const isTrusted = (name: string): boolean => isTrustedTier(tierOf(name));

  /**
   * Returns whether an event comes from an untrusted nara and mentions a nara whose key is unknown.
   * Such events are dropped, because a single attacker could otherwise fill the ledger with made-up
   * names.
   */
  const mayBeSybil = ({ event }: AcceptedEvent, source: EventOrigin): boolean => {
    if (event.kind === "checkpoint") return false;
    if (mentionsOf(event).every((name) => directory.keyOf(name) !== undefined)) return false;
    const sender = "from" in source ? source.from : event.emitter;
    return ![sender, event.emitter].some(isTrusted);
  };

  const exceedsLimits = (verified: AcceptedEvent, source: EventOrigin): boolean => {
    const { event } = verified;
    if (event.kind !== "observation" || !isLive(source) || ledger.has(event.id)) return false;
    if (isTrusted(attesterOf(verified))) return false;
    return !limiter.allow(event.payload.subject, secondsOf(event.tsNs));
  };

  /**
   * Returns whether the ledger already has the same proven checkpoint under another timestamp.
   * Voters do not sign the event's timestamp, so anybody could change it to create a copy with a
   * new id.
   */
  const repeatsCheckpoint = (event: SyncEvent): boolean =>
    event.kind === "checkpoint" &&
    provenOnly(ledger)
      .targeting("checkpoint", event.payload.subject)
      .some(
        ({ id, payload }) =>
          id !== event.id &&
          payload.subject_id === event.payload.subject_id &&
          payload.as_of_time === event.payload.as_of_time,
      );

  return {
    repeatsCheckpoint,
    /** Returns a drop reason if an authentic event may be part of a flood. */
    floodReason(verified: AcceptedEvent, source: EventOrigin): DropReason | undefined {
      if (repeatsCheckpoint(verified.event)) return "repeated_checkpoint";
      if (mayBeSybil(verified, source)) return "unknown_subject";
      return exceedsLimits(verified, source) ? "rate_limited" : undefined;
    },
    /**
     * Rate limits unproven checkpoints, because this nara may react to each with a signed observation
     * (life/go-accounting.ts).
     */
    allowsHearsay: (subject: string, nowNs: bigint, source: EventOrigin): boolean =>
      !isLive(source) || checkpointLimiter.allow(subject, secondsOf(nowNs)),
  };
}

const attesterOf = (verified: AcceptedEvent): string =>
  verified.proof === "vouched" ? verified.voucher : verified.event.emitter;

/**
 * Returns whether a source delivers current events. Syncs and imports deliver history in any order,
 * so they are bounded only by the ledger's capacity, not by a rate limit.
 */
const isLive = ({ path }: EventOrigin): boolean => path !== "sync" && path !== "import";

interface SubjectLimits {
  readonly events: number;
  readonly windowS: number;
  /**
   * The number of subjects that are tracked. Beyond that, the least recently used subject is
   * evicted.
   */
  readonly subjects: number;
}

/**
 * The rate limit on observations about one nara. The reference defines this limit, but never
 * applies it. The reference also has no bound on `subjects`.
 */
export const observationLimits: SubjectLimits = { events: 10, windowS: 300, subjects: 2000 };

/**
 * Creates a sliding-window rate limiter for the events about one nara, from all senders together.
 * The window is based on event timestamps, not on arrival times
 * (docs/reference/protocol/events-and-ledger.md §5, rate limit).
 *
 * @param counted stores the timestamps of the counted events, by subject
 */
export function createSubjectLimiter(
  { events, windowS, subjects }: SubjectLimits,
  counted: Map<string, readonly number[]> = new BoundedMap(subjects),
) {
  return {
    /**
     * Counts an event about `subject` with the timestamp `tS`, in Unix seconds. If the limit is
     * reached, returns false and does not count the event.
     */
    allow(subject: string, tS: number): boolean {
      // Count events with later timestamps too, so that a sender cannot evade the limit by
      // backdating.
      const within = (counted.get(subject) ?? []).filter((earlierS) => earlierS >= tS - windowS);
      if (within.length >= events) return false;
      counted.set(subject, [...within, tS]);
      return true;
    },
  };
}
