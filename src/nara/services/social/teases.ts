/**
 * Decides whether a nara teases another one, and why. The first reason that applies is used
 * (docs/reference/protocol/presence-and-life.md §7; docs/reference/protocol/tables/tease-reasons.json).
 */
import { teaseCooldownS } from "../../base/limits.ts";
import { hash64 } from "../../codec/hash-id.ts";
import { utf8 } from "../../codec/utf8.ts";
import type { TeaseReason } from "../../events/quips.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import type { OnlineState, Personality } from "../../identity/looks.ts";

/** What is known about the neighbour that was just seen. Times are Unix seconds. */
interface TeaseOccasion {
  readonly target: string;
  readonly nowS: number;
  readonly restarts: number;
  /** 0 if unknown. The nara then counts as known since 1970. */
  readonly startTimeS: number;
  readonly online: OnlineState;
  readonly onlineBefore: OnlineState;
  /** "" for none. */
  readonly trend: string;
  readonly trendBefore: string;
  /** Share of all online naras, 0–1, that follow `trendBefore`. */
  readonly shareOfTrendBefore: number;
  readonly isInMyBarrio: boolean;
}

/** The nara that teases. */
export interface Teaser {
  readonly soulText: string;
  readonly personality: Personality;
}

const dayS = 86_400;
/** Random teases are this much more likely within the same barrio. */
const barrioBoost = 3;
/**
 * If another nara has teased the same target for the same reason in this time, no tease is needed.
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

/** The only reason that does not depend on the restarts or the absence of the target. */
export function randomTeaseReason(me: Teaser, seen: TeaseOccasion): "random" | undefined {
  const boost = seen.isInMyBarrio ? barrioBoost : 1;
  return teasesAtRandom(me, seen.target, seen.nowS, boost) ? "random" : undefined;
}

/** A nara also loses its trend when it restarts. */
export const isAboutUptime = (reason: string): boolean =>
  ["high-restarts", "nice-number", "comeback", "trend-abandon"].includes(reason);

/** Whether a tease waits, and is not sent if another nara was faster. Random teases do not wait. */
export const waitsForOthers = (reason: TeaseReason): boolean => reason !== "random";

/** Whether another nara has just sent the same tease. Events from the future count, too. */
export const saidByAnother = (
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

/** Whether there are more restarts a day than this nara tolerates. Never in the first day. */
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
  before: OnlineState,
  now: OnlineState,
): boolean => before === "MISSING" && now === "ONLINE" && sociability > 40;

/** @param share of all online naras that follow the trend that was left, 0–1. */
export const leftTrend = (
  { agreeableness, sociability }: Personality,
  before: string,
  now: string,
  share: number,
): boolean =>
  before !== "" && now !== before && share >= 0.3 - sociability / 500 && agreeableness <= 70;

/** The result is the same for the same nara, target and second. */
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

/** Numbers that naras like (docs/reference/protocol/tables/tease-reasons.json, nice_numbers). */
const listed: ReadonlySet<number> = new Set([
  42, 67, 69, 100, 111, 123, 200, 222, 300, 333, 365, 404, 420, 444, 500, 555, 666, 777, 888, 999,
  1000, 1234, 1337,
]);
/** Multiples of this number are nice. */
const round = 100;
const minPalindrome = 10;

export function isNiceNumber(n: number): boolean {
  if (listed.has(n)) return true;
  if (n >= round && n % round === 0) return true;
  return n >= minPalindrome && isPalindrome(String(n));
}

/** How easily a number is noticed, 0–99. It is the same for all naras (nice_roll). */
export const noticeability = (n: number): number => Number(hash64(utf8(`nice-${n}`)) % 100n);

/** Whether a nara with this sociability notices the number. */
export const noticesNumber = (n: number, sociability: number): boolean =>
  isNiceNumber(n) && noticeability(n) < 60 + Math.trunc(sociability / 5);

const isPalindrome = (digits: string): boolean => [...digits].reverse().join("") === digits;

/** `cooldown_forget` of docs/reference/protocol/tables/tease-reasons.json. */
const forgetAfterS = 600;

/** @param nowS Unix seconds. */
export function createTeaseCooldown(nowS: () => number) {
  const teasedAtS = new Map<string, number>();
  /** Names cannot contain spaces. */
  const keyOf = (actor: string, target: string): string => `${actor} ${target}`;
  const leftS = (actor: string, target: string): number =>
    (teasedAtS.get(keyOf(actor, target)) ?? Number.NEGATIVE_INFINITY) + teaseCooldownS - nowS();

  return {
    mayTease: (actor: string, target: string): boolean => leftS(actor, target) < 0,
    /** The time until the next tease, rounded up; at least 1. */
    minutesLeft: (actor: string, target: string): number =>
      Math.max(1, Math.ceil(leftS(actor, target) / 60)),
    record: (actor: string, target: string): void =>
      void teasedAtS.set(keyOf(actor, target), nowS()),
    /** Forgets old entries. */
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
