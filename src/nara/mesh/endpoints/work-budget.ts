/**
 * Limits the time that a nara spends on responses. Two token buckets of the same size hold milliseconds of work, and a
 * caller pays from the one that has more left for it:
 *
 * - The open supply is for everybody. One client IP can use only a share of it.
 * - The supply for acquaintances is prioritized by trust tier, so Sybil identities cannot drain it.
 *
 * Callers of the same tier get no fairness beyond that.
 */

import { BoundedMap } from "../../base/bounded-map.ts";
import { answeringMsPerS, maxAnsweringBurstMs, maxCallers } from "../../base/limits.ts";
import type { Clock } from "../../base/ports.ts";
import type { TierOf, TrustTier } from "../../base/tiers.ts";
import { TokenBucket } from "../../base/token-bucket.ts";
import type { Caller } from "../wire/http.ts";

export type WorkBudget = ReturnType<typeof createWorkBudget>;

interface WorkBudgetDeps {
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly tierOf: TierOf;
}

const supplyRate = { perSecond: answeringMsPerS / 2, burst: maxAnsweringBurstMs / 2 };
/** Of the open supply. It is enough for four naras that start together at one client IP. */
const shareOfSource = 0.85;
const sourceRate = {
  perSecond: shareOfSource * supplyRate.perSecond,
  burst: shareOfSource * supplyRate.burst,
};
/** The part of the supply for acquaintances that each tier may use. */
const shareOfTier: Record<TrustTier, number> = { new: 0.05, stayed: 0.4, trusted: 0.7, guide: 1 };

export function createWorkBudget({ clock, tierOf }: WorkBudgetDeps) {
  const open = new TokenBucket(supplyRate, clock);
  const acquaintances = new TokenBucket(supplyRate, clock);
  const sources = new BoundedMap<string, TokenBucket>(maxCallers);

  const openMs = ({ source }: Caller): number =>
    Math.min(open.available(), sources.get(source)?.available() ?? sourceRate.burst);
  const acquaintancesMs = ({ name }: Caller): number => {
    const share = name === "" ? 0 : shareOfTier[tierOf(name)];
    return acquaintances.available() - (1 - share) * supplyRate.burst;
  };

  const spend = (caller: Caller, workMs: number): void => {
    if (acquaintancesMs(caller) > openMs(caller)) {
      acquaintances.charge(workMs);
      return;
    }
    const ofSource = sources.get(caller.source) ?? new TokenBucket(sourceRate, clock);
    sources.set(caller.source, ofSource);
    ofSource.charge(workMs);
    open.charge(workMs);
  };

  return {
    /**
     * Undefined if this caller may get an answer now. Otherwise the number of seconds after which it
     * should ask again.
     *
     * @param expectedMs how long the work will take, if known
     */
    retryAfterS(caller: Caller, expectedMs = 0): number | undefined {
      const missingMs = expectedMs - Math.max(openMs(caller), acquaintancesMs(caller));
      return missingMs < 0 ? undefined : 1 + Math.floor(missingMs / sourceRate.perSecond);
    },
    /** Counts work for this caller, before or after it is done. */
    spend,
    /**
     * Runs `work` for a caller, and counts the time until it returns.
     *
     * @param credit what the caller has paid in advance. The time is taken from it first
     */
    measure<Result>(
      caller: Caller,
      work: () => Result,
      credit: { workMs: number } = { workMs: 0 },
    ): Result {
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
 * Estimates how long it takes to read and add events. A sender pays this in advance, and the
 * difference later if reading (router.ts) or adding a zine (endpoints/deliveries.ts) takes longer. Reading, verifying and adding an event of 500
 * bytes takes 0.1 ms. Signing the answer takes about 1 ms.
 */
export const costOfEvents = (bodyBytes: number): number => 1 + bodyBytes / 5_000;
/** The same for a message that makes this nara sign and send a request of its own. */
export const costOfReadingAndSending = (bodyBytes: number): number => 5 + costOfEvents(bodyBytes);
/** The time for reading. 4 MB take about 200 ms. */
export const costOfReading = (bodyBytes: number): number => 1 + bodyBytes / 20_000;
/**
 * The time for verifying and adding.
 *
 * @param signatures one for each event, for each vote of a checkpoint, or for each hop of a postcard
 * @param arrivals how many of the events are new hey_theres and chaus. Each brings a key, and changes
 * what the nara knows about a neighbour
 */
export const costOfAdding = (signatures: number, arrivals: number): number =>
  0.08 * signatures + 0.5 * arrivals;
