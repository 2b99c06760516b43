/**
 * Computes the flair: a string of emoji badges that show a nara's platform, personality, rank and
 * mood, in a fixed order. Each nara computes its own flair, and peers display it unchanged.
 * See docs/reference/protocol/identity.md §4.
 */

import type { OnlineState } from "../base/appearance.ts";
import { hash64 } from "../codec/hash-id.ts";
import { compareUtf8, utf8 } from "../codec/utf8.ts";
import { createGoRand } from "./go-rand.ts";
import type { HostBadges } from "./host.ts";
import { browserBadge } from "./nara-kind.ts";
import { personalFlairPool, pick } from "./words.ts";

/** The values by which naras are ranked. Times are Unix seconds, and 0 means unknown. */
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
  readonly life: FlairRecord & { readonly online: OnlineState | undefined };
}

export interface FlairInput {
  readonly name: string;
  readonly bondValid: boolean;
  readonly gemstone: string;
  /** The result of {@link personalFlair}. */
  readonly personalFlair: string;
  readonly host: HostBadges;
  /** The trend that the nara follows, or "" for none. */
  readonly trend: string;
  readonly trendEmoji: string;
  readonly self: FlairSelf;
  /** All other known naras, whether online or not. */
  readonly peers: readonly FlairPeer[];
  /**
   * Returns whether the named peer is in the same barrio. The check is slow, so it is called only
   * when it affects a rank.
   */
  isInMyBarrio(name: string): boolean;
  /** 0–100. */
  readonly chattiness: number;
  /** The one-minute load average per core, or undefined if unknown. */
  readonly loadAvg: number | undefined;
  /** Whether quiet hours are active. This badge is an extension of the protocol. */
  readonly quiet?: boolean;
}

/** Below this uptime a nara is booting (docs/reference/protocol/presence-and-life.md §3). */
const bootingS = 120;
/** Below this uptime, a nara shows the baby badge. */
const babyS = 6 * 3600;
/**
 * The rank badges, in order: oldest overall, oldest in the barrio, youngest overall, youngest in
 * the barrio, most restarts. A nara shows each badge unless an online peer outranks it.
 */
const ranks = ["🧓", "👑", "🐤", "🐦", "🔁"] as const;
/** A nara with this many peers or fewer shows no rank badges. */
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

/**
 * Returns one to four emoji, more for sociable naras. The choice is determined by the name.
 */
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
    // A peer whose value is unknown (0) cannot outrank this nara.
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

/**
 * Returns whether the rival outranks this nara. `lead` is the rival's advantage. In a tie,
 * the rival wins if the name `first` sorts before the name `second`.
 */
const leads = (lead: number, first: string, second: string): boolean =>
  lead > 0 || (lead === 0 && compareUtf8(first, second) < 0);
