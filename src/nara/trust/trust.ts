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
import { type TierOf, trustTiers } from "../base/tiers.ts";
import type { Keyring } from "./keyring.ts";

export interface Trust {
  readonly tierOf: TierOf;
  /** For sorting names: by tier, and then by their minutes online. */
  mostTrustedFirst(one: string, other: string): number;
  /** This nara has no guides, and is in its first ten minutes with neighbours. It has nothing better to go by. */
  trustsEverybody(): boolean;
  /** This nara has guides, and is none of them. They tell it the lives of all, and remember the past for it. */
  isGuided(): boolean;
  /** Replaces the list of the naras that the guides trust. */
  setRecommended(naras: readonly Guide[]): void;
}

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

export function createTrust({ me, clock, keyring, guides, onlineMinutesOf }: TrustDeps): Trust {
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
    mostTrustedFirst: (one, other) =>
      trustTiers.indexOf(tierOf(other)) - trustTiers.indexOf(tierOf(one)) ||
      onlineMinutesOf(other) - onlineMinutesOf(one),
    trustsEverybody: () => guides().length === 0 && clock.monotonicMs() < trustsUntilMs,
    isGuided: () => guides().length > 0 && tierOf(me) !== "guide",
    setRecommended(naras) {
      keysOfRecommended = new Map(naras.map(({ name, publicKey }) => [name, publicKey]));
    },
  };
}
