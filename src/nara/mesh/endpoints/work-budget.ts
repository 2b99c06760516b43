/**
 * Limits the time in which a nara works on answers to others, in milliseconds of work.
 *
 * There are two supplies, which are token buckets of the same size. Both are filled at the same speed:
 *
 * | supply | who may use it |
 * |---|---|
 * | the open supply | everybody |
 * | the supply for acquaintances | each tier may use more of it than the one below |
 *
 * A caller gets an answer if one of the supplies has enough for the work and for a reserve. The
 * reserve is a quarter of what its key used in the last minutes. In the open supply, a quarter of what
 * its source used of that supply is added. In the supply for acquaintances, a key's first second of work
 * needs no reserve. So:
 *
 * - A few callers that send requests without end always leave a part of both supplies to others.
 * - A thousand keys at one source leave a part of the open supply to other sources.
 * - A thousand new keys at many sources can empty the open supply, but not the supply for acquaintances.
 * - Keys of a lower tier cannot take all answers from a nara.
 * - Naras that have been known for long cannot use up the open supply, which new naras need.
 *
 * A reserve limits how much is answered at once. It hardly lowers the rate, so many honest naras can
 * share a source.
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

/** The work done for a caller. It decays from `atMs` on. */
interface RecentUse {
  readonly workMs: number;
  readonly atMs: number;
}

/** Size and speed of each of the two supplies. */
const supplyMs = maxAnsweringBurstMs / 2;
const supplyMsPerS = answeringMsPerS / 2;
/**
 * After this time, the use of a caller counts half. It is long, so that a caller that asks without
 * end can be distinguished from a nara that starts and needs much only once.
 */
const useHalvesInMs = 300_000;
/**
 * Part of a caller's recent use that must be left for others. With a quarter, a nara that starts
 * twice within a minute gets all answers that it needs: 1 s of work each time, see {@link
 * maxAnsweringBurstMs}.
 */
const partToLeave = 0.25;
/** Work for a nara with the longest memory that starts. */
const workForStartMs = 1_000;
/** The part of the supply for acquaintances that each tier may use. */
const shareOfTier: Record<TrustTier, number> = { new: 0.05, stayed: 0.4, trusted: 0.7, guide: 1 };
/** Longest time that a caller is told to wait. By then the supplies are full again. */
const longestWaitS = 512;

export function createWorkBudget({ clock, tierOf }: WorkBudgetDeps) {
  const rate = { perSecond: supplyMsPerS, burst: supplyMs };
  const supplies = {
    open: new TokenBucket(rate, clock),
    acquaintances: new TokenBucket(rate, clock),
  };
  /** The recent use of each name, in order of last use. */
  const usesOfNames = new BoundedMap<string, RecentUse>(maxCallers);
  /** The same for each source. It counts only work that the open supply has paid for. */
  const usesOfSources = new BoundedMap<string, RecentUse>(maxCallers);

  /** What each supply will have for this caller after a wait. */
  const availableMs = ({ name, source }: Caller, waitS = 0) => {
    const nowMs = clock.monotonicMs() + 1000 * waitS;
    const leftMs = (supply: TokenBucket) =>
      Math.min(supplyMs, supply.available() + waitS * supplyMsPerS);
    const keptForOthersMs = supplyMs * (1 - (name === "" ? 0 : shareOfTier[tierOf(name)]));
    const ofNameMs = recentUseMs(usesOfNames.get(name), nowMs);
    const ofSourceMs = recentUseMs(usesOfSources.get(source), nowMs);
    return {
      open: leftMs(supplies.open) - partToLeave * (ofNameMs + ofSourceMs),
      acquaintances:
        leftMs(supplies.acquaintances) -
        keptForOthersMs -
        partToLeave * Math.max(0, ofNameMs - workForStartMs),
    };
  };

  const mayAnswer = (caller: Caller, expectedMs: number, waitS = 0): boolean => {
    const { open, acquaintances } = availableMs(caller, waitS);
    return Math.max(open, acquaintances) > expectedMs;
  };

  const spend = (caller: Caller, workMs: number): void => {
    const nowMs = clock.monotonicMs();
    const { open, acquaintances } = availableMs(caller);
    const supply = acquaintances > open ? "acquaintances" : "open";
    supplies[supply].charge(workMs);
    const addUse = (uses: Map<string, RecentUse>, user: string): void => {
      const usedMs = recentUseMs(uses.get(user), nowMs) + workMs;
      uses.set(user, { workMs: usedMs, atMs: nowMs });
    };
    if (caller.name !== "") addUse(usesOfNames, caller.name);
    if (supply === "open") addUse(usesOfSources, caller.source);
  };

  return {
    /**
     * Undefined if this caller may get an answer now. Otherwise the number of seconds after which it
     * should ask again.
     *
     * @param expectedMs how long the work will take, if known
     */
    retryAfterS(caller: Caller, expectedMs = 0): number | undefined {
      if (mayAnswer(caller, expectedMs)) return undefined;
      let waitS = 1;
      while (waitS < longestWaitS && !mayAnswer(caller, expectedMs, waitS)) waitS *= 2;
      return waitS;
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

const recentUseMs = (use: RecentUse | undefined, nowMs: number): number =>
  use === undefined ? 0 : use.workMs * 0.5 ** ((nowMs - use.atMs) / useHalvesInMs);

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
