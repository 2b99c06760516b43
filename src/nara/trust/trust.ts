/**
 * Assigns each nara a trust tier. Sybil identities cost nothing, so all code that weighs
 * observations or allocates memory or CPU time uses the tier instead of counting naras. Within a
 * tier, naras are ordered by their time online, which excludes the uptime that they have claimed in
 * checkpoints (docs/explanation/trust-and-life.md).
 *
 * | tier | members |
 * |---|---|
 * | bootstrap | the bootstrap peers: residents of this nara's own server, which it trusts by configuration |
 * | trusted | this nara; naras that have been online for a day; naras that the bootstrap peers trust. If there are no bootstrap peers, also all naras met within ten minutes after the first peer |
 * | stayed | naras that have been online for ten minutes |
 * | new | all others |
 */
import type { BootstrapPeer, Clock } from "../base/ports.ts";
import { type TierOf, type TrustTier, trustTiers } from "../base/tiers.ts";
import type { CloutTrust } from "../projections/clout-limits.ts";
import { limitsFor } from "./clout-allowance.ts";
import type { Keyring } from "./keyring.ts";

/**
 * The rules that differ between three roles: a bootstrap peer, a nara that relies on bootstrap
 * peers, and a standalone nara. A "life" is a nara's online state, start time, restarts and uptime.
 */
export interface BootstrapPolicy {
  /**
   * Whether the nara uses observations and howdys to reconstruct the parts of a peer's life that it
   * missed while offline. If false, the nara fetches those parts from bootstrap peers.
   */
  readonly reconstructsLives: boolean;
  /**
   * Whether the nara signs observations about lives. False for a nara that relies on bootstrap
   * peers, because it would only repeat their observations.
   */
  readonly signsReports: boolean;
  /**
   * Whether the nara fetches the whole history from several peers, instead of only the latest
   * events from a bootstrap peer.
   */
  readonly fetchesWholeHistory: boolean;
  /**
   * Whether silent peers still time out while this nara is overloaded and loses messages. True for
   * bootstrap peers, because an attacker could otherwise flood the plaza to hide its own downtime.
   */
  readonly timesOutPeersUnderLoad: boolean;
  /**
   * Whether the nara takes over every life that bootstrap peers report. False for the bootstrap
   * peers themselves, because they would keep copying each other's mistakes.
   */
  readonly adoptsAllLives: boolean;
  /**
   * Whether the nara sends the protocol's automatic teases to naras in browsers. False for
   * bootstrap peers, because residents send scripted jokes to users instead
   * (server/residents/entertainers.ts).
   */
  readonly teasesBrowserNaras: boolean;
  /**
   * The hey_theres to which the nara replies (services/presence/howdy-responder.ts).
   *
   * - `sampled`: any, unless enough other naras reply first.
   * - `go-naras`: likewise, but only those of Go naras. The plaza gives ours this nara's newspaper
   *   (greeting-router.ts), so it publishes no extra one for them either.
   * - `all`: every one, at once.
   */
  readonly howdyReplies: "sampled" | "go-naras" | "all";
  /** Whether booting raises the rate of zines after the first, which fills the ledger sooner. */
  readonly gossipsFasterWhileBooting: boolean;
  /**
   * Returns whether zines for a peer of this tier must forward events about the lives of other
   * naras (services/gossip/gossip.ts).
   */
  gossipsLivesTo(tier: TrustTier): boolean;
}

const policies = {
  standalone: {
    reconstructsLives: true,
    signsReports: true,
    fetchesWholeHistory: true,
    timesOutPeersUnderLoad: false,
    adoptsAllLives: true,
    teasesBrowserNaras: true,
    howdyReplies: "sampled",
    gossipsFasterWhileBooting: true,
    gossipsLivesTo: () => true,
  },
  bootstrapPeer: {
    reconstructsLives: false,
    signsReports: true,
    fetchesWholeHistory: true,
    timesOutPeersUnderLoad: true,
    adoptsAllLives: false,
    teasesBrowserNaras: false,
    howdyReplies: "sampled",
    gossipsFasterWhileBooting: true,
    gossipsLivesTo: (tier) => tier === "bootstrap",
  },
  bootstrapped: {
    reconstructsLives: false,
    signsReports: false,
    fetchesWholeHistory: false,
    timesOutPeersUnderLoad: false,
    adoptsAllLives: true,
    teasesBrowserNaras: true,
    howdyReplies: "go-naras",
    gossipsFasterWhileBooting: true,
    gossipsLivesTo: () => false,
  },
} as const satisfies Record<string, BootstrapPolicy>;

const isolatedBootstrapPeer: BootstrapPolicy = {
  ...policies.bootstrapPeer,
  howdyReplies: "all",
  gossipsFasterWhileBooting: false,
  gossipsLivesTo: () => false,
};

/**
 * In an isolated village, the few bootstrap peers have witnessed everything on the same plaza, and
 * no Go nara needs several witnesses. So only the first signs reports and collects the history.
 */
const isolatedPolicies = {
  firstBootstrapPeer: isolatedBootstrapPeer,
  otherBootstrapPeer: { ...isolatedBootstrapPeer, signsReports: false, fetchesWholeHistory: false },
  bootstrapped: {
    ...policies.bootstrapped,
    gossipsFasterWhileBooting: false,
  },
} as const satisfies Record<string, BootstrapPolicy>;

/** Assigns each nara a trust tier. */
export interface Trust extends CloutTrust {
  readonly tierOf: TierOf;
  /** A comparator for names: by tier, and then by minutes online, both descending. */
  mostTrustedFirst(a: string, b: string): number;
  /**
   * Returns whether this nara is in its initial trust window, which ends ten minutes after it has
   * met its first peer. A nara without bootstrap peers has no other basis for trust, so it trusts
   * every nara that it meets in this window.
   */
  trustsEverybody(): boolean;
  /**
   * Returns the current policy. Do not cache it, because the bootstrap peers become known only
   * when the connection to the server opens.
   */
  policy(): BootstrapPolicy;
  /** Replaces the list of the naras that the bootstrap peers trust. */
  setRecommended(naras: readonly Recommendation[]): void;
}

export interface Recommendation extends BootstrapPeer {
  /** Whether the bootstrap peers also apply no limits to the clout from this nara. */
  readonly isBelievedInFull?: boolean;
}

export interface TrustDeps {
  /** The name of this nara. */
  readonly me: string;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly keyring: Pick<Keyring, "keyOf" | "pinnedAtMs" | "onKeyPinned">;
  bootstrapPeers(): readonly BootstrapPeer[];
  /** Returns whether no Go nara can reach this nara's village. */
  isIsolated(): boolean;
  /** See `RelayStatus`. */
  isPlazaShared?(): boolean;
  /** See `MeshTransport`. */
  readonly mayBeVisitor?: ((name: string) => boolean) | undefined;
  onlineMinutesOf(name: string): number;
  daysKnownOf(name: string, atS?: number): number;
}

const minutesToStay = 10;
const minutesToBeTrusted = 1440;
const initialTrustWindowMs = 600_000;

export function createTrust({
  me,
  clock,
  keyring,
  bootstrapPeers,
  isIsolated,
  isPlazaShared,
  mayBeVisitor,
  onlineMinutesOf,
  daysKnownOf,
}: TrustDeps): Trust {
  let recommended: ReadonlyMap<string, Recommendation> = new Map();
  // The end of the initial trust window. Undefined until the first peer's key is pinned.
  let trustsUntilMs: number | undefined;
  keyring.onKeyPinned(() => {
    trustsUntilMs ??= clock.monotonicMs() + initialTrustWindowMs;
  });
  const isInInitialWindow = (atMs: number | undefined): boolean =>
    atMs !== undefined && (trustsUntilMs === undefined || atMs < trustsUntilMs);

  const earnedTierOf: TierOf = (name) => {
    const publicKey = keyring.keyOf(name);
    if (publicKey === undefined) return "new";
    const all = bootstrapPeers();
    if (all.some((peer) => peer.name === name && peer.publicKey === publicKey)) return "bootstrap";
    const isVouchedFor =
      all.length > 0
        ? recommended.get(name)?.publicKey === publicKey
        : name === me || isInInitialWindow(keyring.pinnedAtMs(name));
    const minutes = onlineMinutesOf(name);
    if (isVouchedFor || minutes >= minutesToBeTrusted) return "trusted";
    return minutes >= minutesToStay ? "stayed" : "new";
  };
  const tierOf: TierOf = (name) => {
    const tier = earnedTierOf(name);
    return name === me && tier !== "bootstrap" ? "trusted" : tier;
  };

  return {
    tierOf,
    isBelievedInFull(name) {
      const tier = earnedTierOf(name);
      if (tier !== "trusted") return tier === "bootstrap";
      // A resident learns from its relay who may be a visitor, and a page from the residents.
      if (mayBeVisitor !== undefined) return !mayBeVisitor(name);
      if (bootstrapPeers().length === 0) return true;
      const { publicKey, isBelievedInFull = false } = recommended.get(name) ?? {};
      return isBelievedInFull && publicKey === keyring.keyOf(name);
    },
    cloutLimitsOf: (name, giver, atS) => limitsFor(giver, daysKnownOf(name, atS)),
    mostTrustedFirst: (a, b) =>
      trustTiers.indexOf(tierOf(b)) - trustTiers.indexOf(tierOf(a)) ||
      onlineMinutesOf(b) - onlineMinutesOf(a),
    trustsEverybody: () => bootstrapPeers().length === 0 && isInInitialWindow(clock.monotonicMs()),
    policy() {
      const [first] = bootstrapPeers();
      if (first === undefined) return policies.standalone;
      if (tierOf(me) !== "bootstrap") {
        const policy = (isIsolated() ? isolatedPolicies : policies).bootstrapped;
        return isPlazaShared?.() ? { ...policy, howdyReplies: "sampled" } : policy;
      }
      if (!isIsolated()) return policies.bootstrapPeer;
      return first.name === me
        ? isolatedPolicies.firstBootstrapPeer
        : isolatedPolicies.otherBootstrapPeer;
    },
    setRecommended(naras) {
      recommended = new Map(naras.map((nara) => [nara.name, nara]));
    },
  };
}
