/**
 * How much this nara trusts another one. Keys cost nothing, so all code that shares out belief, memory or
 * work among naras asks for their tier. Minutes online only order the naras of one tier (docs/explanation/trust-and-life.md).
 *
 * | tier | who |
 * |---|---|
 * | guide | the residents of its own server, whose operator also serves the page |
 * | trusted | itself; a nara that was online for a day; one that its guides trust; without guides, all that it met in its first ten minutes with neighbours |
 * | stayed | a nara that was online for ten minutes |
 * | new | all others |
 */
import type { Clock, Guide } from "../base/ports.ts";
import { type TierOf, type TrustTier, trustTiers } from "../base/tiers.ts";
import type { Keyring } from "./keyring.ts";

/** Everything that a nara does differently because it has guides, or is one. */
export interface GuidePolicy {
  /** Whether it reconstructs what it has missed of a life from reports and greetings. Otherwise guides tell it. */
  readonly reconstructsLives: boolean;
  /** Whether it signs reports about lives. Guides would report the same as the naras that they guide. */
  readonly signsReports: boolean;
  /** Whether it fetches the whole history from several peers, or only the latest events from a guide. */
  readonly fetchesWholeHistory: boolean;
  /**
   * Whether it keeps judging lives while it loses messages. Otherwise a flood on a guide's own plaza
   * could hide a crash and its restart from it.
   */
  readonly judgesUnderLoad: boolean;
  /** Whether it takes every life that guides tell it. Among themselves, they would keep mistakes alive. */
  readonly adoptsAllLives: boolean;
  /** Residents tease their visitors only with the jokes of their characters (server/residents/troupe.ts). */
  readonly teasesBrowserNaras: boolean;
  /** Whether its zines to a nara of this tier must pass on news about lives (services/gossip/gossip.ts). */
  gossipsLivesTo(tier: TrustTier): boolean;
}

const policies = {
  withoutGuides: {
    reconstructsLives: true,
    signsReports: true,
    fetchesWholeHistory: true,
    judgesUnderLoad: false,
    adoptsAllLives: true,
    teasesBrowserNaras: true,
    gossipsLivesTo: () => true,
  },
  guide: {
    reconstructsLives: false,
    signsReports: true,
    fetchesWholeHistory: true,
    judgesUnderLoad: true,
    adoptsAllLives: false,
    teasesBrowserNaras: false,
    gossipsLivesTo: (tier) => tier === "guide",
  },
  guided: {
    reconstructsLives: false,
    signsReports: false,
    fetchesWholeHistory: false,
    judgesUnderLoad: false,
    adoptsAllLives: true,
    teasesBrowserNaras: true,
    gossipsLivesTo: () => false,
  },
} as const satisfies Record<string, GuidePolicy>;

export type Trust = ReturnType<typeof createTrust>;

export interface TrustDeps {
  /** The name of this nara. */
  readonly me: string;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly keyring: Pick<Keyring, "keyOf" | "pinnedAtMs" | "onKeyPinned">;
  guides(): readonly Guide[];
  onlineMinutesOf(name: string): number;
}

const minutesToStay = 10;
const minutesToBeTrusted = 1440;
const trustingMs = 600_000;

export function createTrust({ me, clock, keyring, guides, onlineMinutesOf }: TrustDeps) {
  let keysOfRecommended: ReadonlyMap<string, string> = new Map();
  let trustsUntilMs = Infinity;
  keyring.onKeyPinned(() => {
    trustsUntilMs = Math.min(trustsUntilMs, clock.monotonicMs() + trustingMs);
  });

  const tierOf: TierOf = (name) => {
    const publicKey = keyring.keyOf(name);
    if (publicKey === undefined) return "new";
    const all = guides();
    if (all.some((guide) => guide.name === name && guide.publicKey === publicKey)) return "guide";
    const isVouchedFor =
      all.length > 0
        ? keysOfRecommended.get(name) === publicKey
        : (keyring.pinnedAtMs(name) ?? Infinity) < trustsUntilMs;
    const minutes = onlineMinutesOf(name);
    if (name === me || isVouchedFor || minutes >= minutesToBeTrusted) return "trusted";
    return minutes >= minutesToStay ? "stayed" : "new";
  };

  return {
    tierOf,
    /** For sorting names: by tier, and then by their minutes online. */
    mostTrustedFirst: (left: string, right: string): number =>
      trustTiers.indexOf(tierOf(right)) - trustTiers.indexOf(tierOf(left)) ||
      onlineMinutesOf(right) - onlineMinutesOf(left),
    /** This nara has no guides, and is in its first ten minutes with neighbours. It has nothing better to go by. */
    trustsEverybody: () => guides().length === 0 && clock.monotonicMs() < trustsUntilMs,
    /** The relay names the guides when its tunnel opens, so read the policy at each use. */
    policy(): GuidePolicy {
      if (guides().length === 0) return policies.withoutGuides;
      return tierOf(me) === "guide" ? policies.guide : policies.guided;
    },
    /** Replaces the list of the naras that the guides trust. */
    setRecommended(naras: readonly Guide[]): void {
      keysOfRecommended = new Map(naras.map(({ name, publicKey }) => [name, publicKey]));
    },
  };
}
