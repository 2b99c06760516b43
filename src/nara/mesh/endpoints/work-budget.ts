/**
 * Rate limits the CPU time that a nara spends on requests from peers. Two token buckets of equal
 * size hold milliseconds of work. A request is charged to the bucket that has more time available
 * for its caller:
 *
 * - The public bucket is for every caller. A single client IP can use only a share of it.
 * - The tiered bucket is for authenticated callers. The higher a caller's trust tier
 *   (trust/trust.ts), the larger the share that the caller may use. So Sybil identities, which are
 *   in the lowest tier, cannot starve trusted naras.
 *
 * There is no fairness among callers of the same tier.
 */

import { BoundedMap } from "../../base/bounded-map.ts";
import { maxServingBurstMs, maxTrackedClientIps, servingBudgetMsPerS } from "../../base/limits.ts";
import type { Clock } from "../../base/ports.ts";
import type { TierOf, TrustTier } from "../../base/tiers.ts";
import { TokenBucket } from "../../base/token-bucket.ts";
import type { Caller } from "../wire/http.ts";

/** Limits the processing time that callers of the mesh endpoints can consume. */
export interface WorkBudget {
  /**
   * Returns undefined if the caller may be served now, and otherwise the seconds to wait, for the
   * `Retry-After` header.
   *
   * @param expectedMs the estimated duration of the work, if known
   */
  retryAfterS(caller: Caller, expectedMs?: number): number | undefined;
  /** Charges milliseconds of work to a caller, before or after the work is done. */
  spend(caller: Caller, workMs: number): void;
  /**
   * Runs `work`, and charges its synchronous duration to the caller.
   *
   * @param credit the time that was charged in advance. It is used up first, and is updated in
   *   place
   */
  measure<Output>(caller: Caller, work: () => Output, credit?: { workMs: number }): Output;
}

interface WorkBudgetDeps {
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly tierOf: TierOf;
}

const bucketRate = { perSecond: servingBudgetMsPerS / 2, burst: maxServingBurstMs / 2 };
/**
 * The share of the public bucket that one client IP may use. Several naras can share an IP, and
 * each makes expensive requests to fill its ledger when it starts. The share is enough for four
 * such naras at once.
 */
const shareOfClientIp = 0.85;
const clientIpRate = {
  perSecond: shareOfClientIp * bucketRate.perSecond,
  burst: shareOfClientIp * bucketRate.burst,
};
/**
 * The share of the tiered bucket that each trust tier may use, from the least to the most trusted
 * tier.
 */
const shareOfTier: Record<TrustTier, number> = {
  new: 0.05,
  stayed: 0.4,
  trusted: 0.7,
  bootstrap: 1,
};

export function createWorkBudget({ clock, tierOf }: WorkBudgetDeps): WorkBudget {
  const publicBucket = new TokenBucket(bucketRate, clock);
  const tieredBucket = new TokenBucket(bucketRate, clock);
  const bucketsByClientIp = new BoundedMap<Caller["clientIp"], TokenBucket>(maxTrackedClientIps);

  const publicMs = ({ clientIp }: Caller): number =>
    Math.min(
      publicBucket.available(),
      bucketsByClientIp.get(clientIp)?.available() ?? clientIpRate.burst,
    );
  const tieredMs = ({ name }: Caller): number => {
    const share = name === undefined ? 0 : shareOfTier[tierOf(name)];
    return tieredBucket.available() - (1 - share) * bucketRate.burst;
  };

  const spend = (caller: Caller, workMs: number): void => {
    if (tieredMs(caller) > publicMs(caller)) {
      tieredBucket.charge(workMs);
      return;
    }
    const clientBucket =
      bucketsByClientIp.get(caller.clientIp) ?? new TokenBucket(clientIpRate, clock);
    bucketsByClientIp.set(caller.clientIp, clientBucket);
    clientBucket.charge(workMs);
    publicBucket.charge(workMs);
  };

  return {
    retryAfterS(caller, expectedMs = 0) {
      const missingMs = expectedMs - Math.max(publicMs(caller), tieredMs(caller));
      return missingMs < 0 ? undefined : 1 + Math.floor(missingMs / clientIpRate.perSecond);
    },
    spend,
    measure<Output>(
      caller: Caller,
      work: () => Output,
      credit: { workMs: number } = { workMs: 0 },
    ): Output {
      const beganMs = clock.monotonicMs();
      try {
        return work();
      } finally {
        credit.workMs -= clock.monotonicMs() - beganMs;
        if (credit.workMs < 0) {
          spend(caller, -credit.workMs);
          credit.workMs = 0;
        }
      }
    },
  };
}

/**
 * Estimates the milliseconds needed to parse, verify and store a body of events: 0.1 ms per event
 * of 500 bytes, plus about 1 ms to sign the response. The estimate is charged in advance, and any
 * measured excess afterwards.
 */
export const costOfEvents = (bodyBytes: number): number => 1 + bodyBytes / 5_000;
/**
 * Estimates the milliseconds for a message that also makes this nara sign and send a request of its
 * own.
 */
export const costOfReadingAndSending = (bodyBytes: number): number => 5 + costOfEvents(bodyBytes);
/** Estimates the milliseconds for parsing alone. A body of 4 MB takes about 200 ms. */
export const costOfReading = (bodyBytes: number): number => 1 + bodyBytes / 20_000;
/**
 * Estimates the milliseconds for verifying and storing parsed events.
 *
 * @param signatures the number of signatures: one per event, per checkpoint vote, or per postcard
 *   hop
 * @param keyEvents the number of new hey_there and chau events. They cost more, because each also
 *   updates the stored key and record of its author
 */
export const costOfAdding = (signatures: number, keyEvents: number): number =>
  0.08 * signatures + 0.5 * keyEvents;
