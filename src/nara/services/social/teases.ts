/**
 * Decides whether a nara teases another one, and why. The first reason that applies is used
 * (docs/reference/protocol/presence-and-life.md §7; docs/reference/protocol/tables/tease-reasons.json).
 */

import { utf8 } from "../../codec/utf8.ts";
import type { TeaseReason } from "../../events/quips.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import { hash64 } from "../../identity/hash64.ts";
import type { OnlineState, Personality } from "../../identity/looks.ts";
import { noticesNumber } from "./nice-numbers.ts";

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
