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
  /**
   * Polls the best few peers now. Resolves with whether the primary resident and the other residents
   * among them have responded, or without residents, with whether any peer has.
   */
  pollNow(): Promise<boolean>;
  /**
   * Reads feeds, and resolves with whether it has reached all their ends. Only a resident's is read
   * in several polls, so after false, another call continues.
   *
   * @param peers by default, the best few peers
   */
  readAll(peers?: readonly string[]): Promise<boolean>;
  /**
   * Polls the sources of the history, and resolves with whether nothing is left to fetch. In a village,
   * these are the hubs, which must all respond. Among equal peers, some may have crashed.
   */
  catchUp(): Promise<boolean>;
  /** Returns the few peers that together have the most events: in a village, the hubs. */
  bestPeers(): readonly string[];
  /** Returns whether a peer has said that it does not store all requested kinds. */
  lacksKinds(peer: string): boolean;
  /** Returns the names for which the best peers know another key than this nara. */
  disputedNames(): readonly string[];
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

  const poll = (peer: string): Promise<boolean> => enqueue(peer).poll();
  const isBootstrapPeer = (name: string): boolean => trust.tierOf(name) === "bootstrap";

  const periodMsFor = (peerCount: number): number => {
    const role = isBootstrapPeer(me.name) ? "bootstrapPeer" : "bootstrapped";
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
    bestPeers,
    lacksKinds: (peer) => readers.get(peer)?.lacksKinds() ?? false,
    disputedNames: () => bestPeers().flatMap((peer) => readers.get(peer)?.disputedNames() ?? []),
    start: () => void nara.after(periodMsFor(followedPeers().length), pollNext),
    async pollNow() {
      const primary = findPrimaryResident(nara);
      const peers = new Set(primary === undefined ? bestPeers() : [primary, ...bestPeers()]);
      const silent: string[] = [];
      // One at a time, because the peers offer mostly the same events.
      for (const peer of peers) if (!(await poll(peer))) silent.push(peer);
      return primary === undefined ? silent.length < peers.size : !silent.some(isBootstrapPeer);
    },
    async catchUp() {
      const isInVillage = findPrimaryResident(nara) !== undefined;
      const peers = bestPeers().filter((peer) => !isInVillage || isBootstrapPeer(peer));
      const polled: boolean[] = [];
      for (const peer of peers) polled.push(await poll(peer));
      // Go naras have no feed, so equal peers may lack a source.
      if (peers.length === 0) return !isInVillage;
      const hasResponse = isInVillage ? polled.every(Boolean) : polled.some(Boolean);
      return hasResponse && !peers.some((peer) => readers.get(peer)?.isBehind());
    },
    async readAll(peers = bestPeers()) {
      for (const peer of peers) {
        // Any other peer gets a single poll, because its feed may be endless.
        do if (!(await poll(peer))) return false;
        while (readers.get(peer)?.isBehind() && isBootstrapPeer(peer));
      }
      return peers.length > 0 && !peers.some((peer) => readers.get(peer)?.isBehind());
    },
  };
}

/**
 * Returns the first resident, which confirms new service events and supplies the history. Writers and
 * readers thus meet at one ledger, whatever each believes about who is online. Returns undefined
 * among equal peers, and for a resident.
 */
export function findPrimaryResident({ me, mesh, trust }: ServiceContext): string | undefined {
  return trust.tierOf(me.name) === "bootstrap" ? undefined : mesh.bootstrapPeers()[0]?.name;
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
