/**
 * The rules that decide whether a nara teases a neighbour, and for which reason. The first matching
 * reason wins (docs/reference/protocol/presence-and-life.md §7;
 * docs/reference/protocol/tables/tease-reasons.json).
 */

import type { OnlineState, Personality } from "../../base/appearance.ts";
import { teaseCooldownS } from "../../base/limits.ts";
import { hash64 } from "../../codec/hash-id.ts";
import { utf8 } from "../../codec/utf8.ts";
import type { TeaseReason } from "../../events/quips.ts";
import type { SyncEvent } from "../../events/sync-event.ts";

/** What is known about the neighbour that was just seen. Times are Unix seconds. */
interface TeaseOccasion {
  readonly target: string;
  readonly nowS: number;
  readonly restarts: number;
  /**
   * The neighbour's first start. If it is unknown (0), the neighbour counts as running since 1970.
   */
  readonly startTimeS: number;
  readonly online: OnlineState | undefined;
  readonly onlineBefore: OnlineState | undefined;
  /** The trend (a fashion shared by several naras) that the neighbour follows, or "" for none. */
  readonly trend: string;
  readonly trendBefore: string;
  /** The fraction of online naras that follow `trendBefore`. */
  readonly shareOfTrendBefore: number;
  readonly isInMyBarrio: boolean;
}

/** The nara that teases. */
export interface Teaser {
  readonly soulText: string;
  readonly personality: Personality;
}

const dayS = 86_400;
/** The factor by which random teases are more likely within the same barrio. */
const barrioBoost = 3;
/**
 * A tease is suppressed if another nara teased the same target for the same reason within this
 * window.
 */
const recentTeaseNs = 30_000_000_000n;

export function teaseReason(me: Teaser, seen: TeaseOccasion): TeaseReason | undefined {
  const { personality } = me;
  if (restartsOften(personality, seen)) return "high-restarts";
  if (noticesNumber(seen.restarts, personality.sociability)) return "nice-number";
  if (isComeback(personality, seen.onlineBefore, seen.online)) return "comeback";
  if (leftTrend(personality, seen.trendBefore, seen.trend, seen.shareOfTrendBefore)) {
    return "trend-abandon";
  }
  return randomTeaseReason(me, seen);
}

/**
 * Returns "random" if a random tease is due. This is the only reason that does not depend on the
 * target's restarts or absence.
 */
export function randomTeaseReason(me: Teaser, seen: TeaseOccasion): "random" | undefined {
  const boost = seen.isInMyBarrio ? barrioBoost : 1;
  return teasesAtRandom(me, seen.target, seen.nowS, boost) ? "random" : undefined;
}

/**
 * Returns whether a reason depends on the target's restarts or absence. That includes
 * `trend-abandon`, because a restart clears a nara's trend.
 */
export const isAboutUptime = (reason: string): boolean =>
  ["high-restarts", "nice-number", "comeback", "trend-abandon"].includes(reason);

/** Returns whether occasions for a reason arise all the time, unlike a restart or a comeback. */
export const isCommonplace = (reason: TeaseReason): boolean =>
  reason === "random" || reason === "trend-abandon";

/**
 * Returns whether a tease is delayed, so that it can be suppressed if another nara is faster.
 * Random teases are not delayed.
 */
export const waitsForOthers = (reason: TeaseReason): boolean => reason !== "random";

/**
 * Returns whether another nara has recently sent the same tease. Events with a future timestamp
 * count too.
 */
export const wasTeasedByAnother = (
  events: readonly SyncEvent[],
  { me, target, reason }: { readonly me: string; readonly target: string; readonly reason: string },
  nowNs: bigint,
): boolean =>
  events.some(
    (event) =>
      event.kind === "social" &&
      event.payload.type === "tease" &&
      event.payload.actor !== me &&
      event.payload.target === target &&
      event.payload.reason === reason &&
      event.tsNs > nowNs - recentTeaseNs,
  );

/**
 * Returns whether the target restarts more often per day than this personality tolerates. Always
 * false during the target's first day.
 */
export function restartsOften(
  { agreeableness, sociability, chill }: Personality,
  { restarts, startTimeS, nowS }: Pick<TeaseOccasion, "restarts" | "startTimeS" | "nowS">,
): boolean {
  const knownS = nowS - startTimeS;
  if (knownS < dayS) return false;
  const tolerated = 2 - sociability / 200 + chill / 100 + agreeableness / 200;
  return restarts / (knownS / dayS) >= Math.max(0.5, tolerated);
}

export const isComeback = (
  { sociability }: Pick<Personality, "sociability">,
  before: OnlineState | undefined,
  now: OnlineState | undefined,
): boolean => before === "MISSING" && now === "ONLINE" && sociability > 40;

/**
 * Returns whether the target has left a trend that is popular enough for a tease.
 *
 * @param share The fraction of online naras that follow the abandoned trend.
 */
export const leftTrend = (
  { agreeableness, sociability }: Personality,
  before: string,
  now: string,
  share: number,
): boolean =>
  before !== "" && now !== before && share >= 0.3 - sociability / 500 && agreeableness <= 70;

/** Decides on a random tease. The result is deterministic for a given soul, target and second. */
export function teasesAtRandom(
  { soulText, personality }: Teaser,
  target: string,
  nowS: number,
  boost: number,
): boolean {
  const roll = Number(hash64(utf8(`${soulText}${target}${nowS}`)) % 1000n);
  const { sociability, chill } = personality;
  const chance = (10 + Math.trunc(sociability / 10) - Math.trunc(chill / 20)) * boost;
  return roll < Math.trunc(Math.min(50, chance));
}

/**
 * Restart counts that naras find remarkable (docs/reference/protocol/tables/tease-reasons.json,
 * nice_numbers).
 */
const niceNumbers: ReadonlySet<number> = new Set([
  42, 67, 69, 100, 111, 123, 200, 222, 300, 333, 365, 404, 420, 444, 500, 555, 666, 777, 888, 999,
  1000, 1234, 1337,
]);
/** Multiples of this number count as nice too. */
const round = 100;
const minPalindrome = 10;

export function isNiceNumber(n: number): boolean {
  if (niceNumbers.has(n)) return true;
  if (n >= round && n % round === 0) return true;
  return n >= minPalindrome && isPalindrome(String(n));
}

/**
 * Returns a pseudo-random value from 0 to 99 that depends only on `n` (`nice_roll` in the
 * reference). The lower the value, the more naras remark on the number.
 */
export const noticeability = (n: number): number => Number(hash64(utf8(`nice-${n}`)) % 100n);

/** Returns whether a nara with this sociability remarks on the number. */
export const noticesNumber = (n: number, sociability: number): boolean =>
  isNiceNumber(n) && noticeability(n) < 60 + Math.trunc(sociability / 5);

const isPalindrome = (digits: string): boolean => [...digits].reverse().join("") === digits;

/**
 * The TTL of cooldown entries (`cooldown_forget` in
 * docs/reference/protocol/tables/tease-reasons.json).
 */
const forgetAfterS = 600;

/** Creates the tease cooldown for each pair of actor and target. `nowS` returns Unix seconds. */
export function createTeaseCooldown(nowS: () => number) {
  const teasedAtS = new Map<string, number>();
  /** The key is unambiguous, because names cannot contain spaces. */
  const keyOf = (actor: string, target: string): string => `${actor} ${target}`;
  const leftS = (actor: string, target: string): number | undefined => {
    const atS = teasedAtS.get(keyOf(actor, target));
    return atS === undefined ? undefined : atS + teaseCooldownS - nowS();
  };

  return {
    mayTease(actor: string, target: string): boolean {
      const left = leftS(actor, target);
      return left === undefined || left < 0;
    },
    record: (actor: string, target: string): void =>
      void teasedAtS.set(keyOf(actor, target), nowS()),
    /** Removes expired entries. */
    forgetOld(): void {
      for (const [key, atS] of teasedAtS) {
        if (nowS() - atS > forgetAfterS) teasedAtS.delete(key);
      }
    },
    get size() {
      return teasedAtS.size;
    },
  };
}
