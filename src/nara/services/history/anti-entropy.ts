/**
 * Anti-entropy between our naras: the slow, complete repair of what zines have missed
 * (docs/explanation/events.md). A nara polls the changes feeds of its peers round-robin. One peer is
 * not enough, because its personality ignores some events.
 *
 * Equal peers all follow each other. In a village, that would be too much traffic for the server, so
 * events pass through hubs: the first few bootstrap peers whose personalities complement each other.
 * A hub follows everybody. Any other nara follows the hubs, and those peers with which it shares an
 * interest that no hub has.
 */
import { clamp } from "../../base/clamp.ts";
import { isTrustedTier } from "../../base/tiers.ts";
import { hasSentStatus } from "../../neighbours/neighbour.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { interestsOf } from "../../trust/personality-filter.ts";
import { createFeedReader, type FeedReader, type FeedReaderDeps } from "./feed-reader.ts";

export interface AntiEntropy {
  /** Starts polling periodically. */
  start(): void;
  /** Polls the best few peers now, and resolves with whether any of them responded. */
  pollNow(): Promise<boolean>;
  /** Reads the feeds of those peers to their ends, and resolves with whether all of that succeeded. */
  readAll(): Promise<boolean>;
  /** Returns whether one of those peers had more events than its last poll could fetch. */
  isBehind(): boolean;
  /** Resolves when the first poll has succeeded. */
  readonly firstSuccess: Promise<void>;
}

export interface AntiEntropyDeps extends FeedReaderDeps, Pick<PeerInterests, "findInterests"> {
  /** Returns the reachable naras of this implementation, those with the best history first. */
  peers(): readonly string[];
  /** Lowers the longest time between two polls. */
  readonly maxPeriodMs?: number;
}

/** The time in which all peers are polled. An event may need two hops, and has 30 minutes. */
const cycleMs = 600_000;
/**
 * The range of the time between two polls. A bootstrap peer must get round a whole village, whereas
 * many equal peers also pass an event on to each other.
 */
const periodsMs = {
  equalPeer: { min: 30_000, max: 120_000 },
  bootstrapPeer: { min: 3000, max: 240_000 },
  bootstrapped: { min: 30_000, max: 240_000 },
};
const peersPerCatchUp = 3;

export function createAntiEntropy(deps: AntiEntropyDeps): AntiEntropy {
  const { nara, findInterests, maxPeriodMs = Number.POSITIVE_INFINITY } = deps;
  const { me, trust } = nara;
  /** The round-robin queue. A peer keeps its place and its cursor while it is unreachable. */
  const readers = new Map<string, FeedReader>();
  nara.keyring.onKeyForgotten((name) => readers.delete(name));
  let turn = 0;

  const followedPeers = (): readonly string[] =>
    selectFollowed({
      me: me.name,
      peers: deps.peers(),
      bootstrapPeers: nara.mesh.bootstrapPeers().map(({ name }) => name),
      findInterests,
    });

  const bestPeers = (): readonly string[] => followedPeers().slice(0, peersPerCatchUp);

  /** Puts a peer at the end of the queue. */
  const enqueue = (peer: string): FeedReader => {
    const reader = readers.get(peer) ?? createFeedReader(deps, peer);
    readers.delete(peer);
    readers.set(peer, reader);
    return reader;
  };

  let markSuccess = (): void => {};
  const firstSuccess = new Promise<void>((resolve) => {
    markSuccess = resolve;
  });

  const poll = async (peer: string): Promise<boolean> => {
    const hasSucceeded = await enqueue(peer).poll();
    if (hasSucceeded) markSuccess();
    return hasSucceeded;
  };

  const periodMsFor = (peerCount: number): number => {
    const role = trust.tierOf(me.name) === "bootstrap" ? "bootstrapPeer" : "bootstrapped";
    const { min, max } = periodsMs[trust.policy().reconstructsLives ? "equalPeer" : role];
    return clamp(Math.floor(cycleMs / peerCount), min, Math.min(max, maxPeriodMs));
  };

  const pollNext = async (): Promise<void> => {
    const followed = new Set(followedPeers());
    const periodMs = periodMsFor(followed.size);
    nara.after(periodMs, pollNext);
    for (const peer of followed) if (!readers.has(peer)) enqueue(peer);
    const queue = [...readers.keys()].filter((peer) => followed.has(peer));
    // Sybil identities can lengthen the cycle, so trusted peers then get every other turn.
    const isReserved = followed.size * periodMs > cycleMs && turn++ % 2 === 0;
    const next = queue.find((peer) => !isReserved || isTrustedTier(trust.tierOf(peer))) ?? queue[0];
    if (next !== undefined) await poll(next);
  };

  return {
    firstSuccess,
    isBehind: () => bestPeers().some((peer) => readers.get(peer)?.isBehind()),
    start: () => void nara.after(periodMsFor(followedPeers().length), pollNext),
    async pollNow() {
      let hasResponse = false;
      // One at a time, because the peers offer mostly the same events.
      for (const peer of bestPeers()) if (await poll(peer)) hasResponse = true;
      return hasResponse;
    },
    async readAll() {
      const peers = bestPeers();
      for (const peer of peers) {
        do if (!(await poll(peer))) return false;
        while (readers.get(peer)?.isBehind());
      }
      return peers.length > 0;
    },
  };
}

interface PeerInterests {
  readonly me: string;
  readonly peers: readonly string[];
  /** In the server's order, which is the same for all naras. */
  readonly bootstrapPeers: readonly string[];
  /** Returns labels for the classes of events that a nara stores, or undefined until they are known. */
  findInterests(name: string): readonly string[] | undefined;
}

function selectFollowed({ me, peers, bootstrapPeers, findInterests }: PeerInterests) {
  const uncovered = new Set(findInterests(me));
  const mayHaveUncovered = (name: string): boolean =>
    [...uncovered].some((interest) => findInterests(name)?.includes(interest) ?? true);
  const hubs: string[] = [];
  for (const name of bootstrapPeers) {
    if (name === me && uncovered.size > 0) return peers;
    if (!peers.includes(name) || !mayHaveUncovered(name)) continue;
    hubs.push(name);
    for (const interest of findInterests(name) ?? []) uncovered.delete(interest);
  }
  return [...new Set([...hubs, ...peers.filter(mayHaveUncovered)])];
}

/** Returns the classes of built-in events that a nara stores, or undefined until its Status is known. */
export function findBuiltInInterests(
  nara: ServiceContext,
  name: string,
): readonly string[] | undefined {
  if (name === nara.me.name) return interestsOf(nara.identity.personality);
  const neighbour = nara.neighbourStore.get(name);
  return neighbour && hasSentStatus(neighbour)
    ? interestsOf(neighbour.status.personality)
    : undefined;
}
