/**
 * Flair: a string of emojis that shows rank, tastes and mood of a nara, in a fixed order
 * (docs/reference/protocol/identity.md §4). Other naras show it as they receive it.
 */

import { hash64 } from "../codec/hash-id.ts";
import { compareUtf8, utf8 } from "../codec/utf8.ts";
import { createGoRand } from "./go-rand.ts";
import type { HostBadges } from "./host.ts";
import type { OnlineState } from "./looks.ts";
import { personalFlairPool, pick } from "./words.ts";

/** 0 if unknown. Times are Unix seconds. */
interface FlairRecord {
  readonly startTimeS: number;
  readonly restarts: number;
}

export interface FlairSelf extends FlairRecord {
  readonly lastSeenS: number;
  readonly lastRestartS: number;
}

export interface FlairPeer {
  readonly name: string;
  readonly life: FlairRecord & { readonly online: OnlineState };
}

export interface FlairInput {
  readonly name: string;
  readonly bondValid: boolean;
  readonly gemstone: string;
  /** From `personalFlair`. */
  readonly personalFlair: string;
  readonly host: HostBadges;
  /** "" for none. */
  readonly trend: string;
  readonly trendEmoji: string;
  readonly self: FlairSelf;
  /** All other known naras, in any state. */
  readonly peers: readonly FlairPeer[];
  /**
   * Whether the peer with this name is in the same barrio. It is called for few peers, because it
   * is slow.
   */
  isInMyBarrio(name: string): boolean;
  /** 0–100. */
  readonly chattiness: number;
  /** Load per core in the last minute; undefined if unknown. */
  readonly loadAvg: number | undefined;
  /** Quiet hours are active. The reference has no such badge. */
  readonly quiet?: boolean;
}

/** Below this uptime a nara is booting (docs/reference/protocol/presence-and-life.md §3). */
const bootingS = 120;
/** Below this uptime it is a baby (§4.4). */
const babyS = 6 * 3600;
/**
 * Oldest of all naras, oldest of the barrio, youngest of all, youngest of the barrio, most
 * restarts. A nara has each of them unless a peer has a better claim (§4.3).
 */
const ranks = ["🧓", "👑", "🐤", "🐦", "🔁"] as const;
/** With this number of peers or fewer there are no ranks (§4.3). */
const tooFewToRank = 2;

export function flairOf(input: FlairInput): string {
  return [
    input.bondValid ? input.gemstone : "👤",
    hostFlair(input),
    input.trend === "" ? "" : input.trendEmoji,
    input.personalFlair,
    rankFlair(input),
    moodFlair(input),
  ].join("");
}

/** One to four emojis, more for sociable naras. A name always gives the same ones (§4.2). */
export function personalFlair(name: string, sociability: number): string {
  const random = createGoRand(hash64(utf8(name)));
  const count = Math.trunc(sociability / 31) + 1;
  let flair = "";
  for (let drawn = 0; drawn < count; drawn++) {
    flair += pick(personalFlairPool, random.intn(personalFlairPool.length));
  }
  return flair;
}

function hostFlair({ name, host }: FlairInput): string {
  return [
    name === host.hostname ? "🧑‍🚀" : "",
    host.raspberryPi ? "🍓" : "",
    host.nixOs ? "❄️" : "",
    host.kubernetes ? "🐳" : "",
    host.browser ? browserBadge : "",
    host.phone ? "📱" : "",
  ].join("");
}

function rankFlair({ name, self, peers, isInMyBarrio }: FlairInput): string {
  if (peers.length <= tooFewToRank) {
    return "";
  }
  if (self.startTimeS === 0) {
    return "🤔";
  }
  if (self.startTimeS < 0) {
    return "";
  }
  const lost = new Set<(typeof ranks)[number]>();
  for (const { name: rival, life } of peers) {
    if (life.online !== "ONLINE") continue;
    // A peer whose value is unknown (0) has no claim.
    const { startTimeS, restarts } = life;
    if (startTimeS > 0 && leads(self.startTimeS - startTimeS, rival, name)) {
      lost.add("🧓");
      if (!lost.has("👑") && isInMyBarrio(rival)) lost.add("👑");
    }
    if (startTimeS > 0 && leads(startTimeS - self.startTimeS, name, rival)) {
      lost.add("🐤");
      if (!lost.has("🐦") && isInMyBarrio(rival)) lost.add("🐦");
    }
    if (restarts > 0 && leads(restarts - self.restarts, rival, name)) lost.add("🔁");
  }
  return ranks.filter((rank) => !lost.has(rank)).join("");
}

function moodFlair({ chattiness, loadAvg = Number.NaN, quiet, self }: FlairInput): string {
  const uptimeS = self.lastSeenS - self.lastRestartS;
  const load = loadAvg <= 0.1 ? "🆒" : "";
  return [
    chattiness >= 80 ? "💬" : "",
    loadAvg >= 0.8 ? "📈" : load,
    uptimeS < babyS ? "👶" : "",
    uptimeS < bootingS ? "📡" : "",
    quiet ? "🌙" : "",
  ].join("");
}

/** Whether the first nara is ahead. With equal values the smaller name wins (§4.3). */
const leads = (lead: number, smaller: string, larger: string): boolean =>
  lead > 0 || (lead === 0 && compareUtf8(smaller, larger) < 0);

/** In the flair of a nara that lives in a browser, and so belongs to a person. */
export const browserBadge = "🪟";
