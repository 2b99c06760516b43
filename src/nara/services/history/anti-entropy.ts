/**
 * Decides whose changes feeds a nara reads, and when (docs/explanation/events.md). One peer is not
 * enough, because its personality ignores some events.
 *
 * - The **sources** are the few peers that supply the history. They are read until their feeds have
 *   ended, however long that takes. An equal peer that never responds is not waited for, if another does.
 * - The **followed** peers are polled round-robin, which repairs what zines have missed. Equal peers all
 *   follow each other. In a village, that would be too much traffic for the server, so events pass
 *   through hubs: the first few residents whose interests complement each other. A hub follows
 *   everybody. Any other nara follows the hubs, and those peers with which it shares an interest that no
 *   hub has.
 */
import { clamp } from "../../base/clamp.ts";
import { backoffMs } from "../../base/retry.ts";
import { isTrustedTier } from "../../base/tiers.ts";
import { hasSentStatus } from "../../neighbours/neighbour.ts";
import { createBackgroundTask } from "../../runtime/background-task.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { type FeedFilter, type FeedPart, feedParts, isInteraction } from "../../sync/changes.ts";
import { interestsOf } from "../../trust/personality-filter.ts";
import type { Peers } from "./peers.ts";
import {
  createSubscription,
  type PollOutcome,
  type Subscription,
  type SubscriptionDeps,
} from "./subscription.ts";

export interface AntiEntropy {
  /** Starts reading the sources, and polling periodically. */
  start(): void;
  /** Reads the sources now, and again until their feeds have ended. Resolves after the first attempt. */
  catchUp(): Promise<PollOutcome>;
  /** Adds a part to those that this nara follows, and resolves when the sources have ended it. */
  want(part: Exclude<FeedPart, "checkpoints">): Promise<void>;
  /** Returns whether the sources have ended a part at least once. */
  hasEnded(part: FeedPart): boolean;
  /** Reads the sources once. */
  read(parts: readonly FeedPart[]): Promise<PollOutcome>;
  /** Reads the kept postcards once, which `catchUp` does not wait for. Resolves with whether they have ended. */
  readPost(): Promise<boolean>;
  subscriptionTo(peer: string): Subscription;
  sources(): readonly string[];
}

export interface AntiEntropyDeps extends Omit<SubscriptionDeps, "filter"> {
  readonly peers: Peers;
  /** Returns whether the nara is still fetching its first history. */
  isRecovering(): boolean;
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
/** Service events are in no zine, so this is about their longest delay within a village. */
const maxServicePeriodMs = 60_000;
/** The number of sources outside a village, besides residents: any peers, and those that share a service. */
const sourceCounts = { any: 4, sharers: 3 };
const retryBackoff = { firstMs: 250, maxMs: 60_000 };
/** What Home shows is read from all sources before any is asked for the rest. */
const stages: readonly (readonly FeedPart[])[] = [["own", "latest"], ["older"]];
/** Kept postcards follow this much later, which lets the requests for faces and the ladder go first. */
const postDelayMs = 300;

/** A ledger with fewer events than this has only what the plaza has brought since the start. */
const nearlyEmpty = 200;

export function createAntiEntropy(deps: AntiEntropyDeps): AntiEntropy {
  const { nara, peers } = deps;
  const { me, trust, serviceKinds } = nara;
  const isResident = (name: string): boolean => trust.tierOf(name) === "bootstrap";
  const hasWindow = (): boolean => !trust.policy().fetchesWholeHistory && !isResident(me.name);
  const keepsPost = (): boolean =>
    serviceKinds.labels().length > serviceKinds.customLabels().length;
  const sharesService = (name: string): boolean =>
    peers.mayStore(name, serviceKinds.customLabels());

  /** Also the round-robin queue. A peer keeps its place and its cursor while it is unreachable. */
  const subscriptions = new Map<string, Subscription>();
  nara.keyring.onKeyForgotten((name) => subscriptions.delete(name));
  const filter = () => filterOf(nara, hasWindow(), deps.isRecovering());
  const subscriptionTo = (peer: string): Subscription => {
    const subscription = subscriptions.get(peer) ?? createSubscription({ ...deps, filter }, peer);
    subscriptions.set(peer, subscription);
    return subscription;
  };

  const followed = (): readonly string[] =>
    selectFollowed({
      me: me.name,
      peers: peers.withFeed(),
      bootstrapPeers: nara.mesh.bootstrapPeers().map(({ name }) => name),
      findInterests: (name) => subscriptions.get(name)?.interests() ?? findInterests(nara, name),
    });

  /** The subscriptions that have been read as sources. */
  const awaited = new WeakSet<Subscription>();
  const isUnfinished = (peer: string): boolean => {
    const subscription = subscriptions.get(peer);
    return (
      subscription !== undefined &&
      awaited.has(subscription) &&
      subscription.isBehind(feedParts.filter((part) => part !== "post"))
    );
  };

  /** Of each group, one peer must respond. So all hubs must, whereas some equal peers may have crashed. */
  const sourceGroups = (): readonly (readonly string[])[] => {
    const primary = peers.primary();
    if (primary !== undefined)
      return [primary, ...followed().filter(isResident)].map((hub) => [hub]);
    // A source stays one until it has ended, although the ranking changes.
    const all = [...new Set([...peers.withFeed().filter(isUnfinished), ...peers.withFeed()])];
    const others = all.filter((name) => !isResident(name)).slice(0, sourceCounts.any);
    const sharers = all.filter(sharesService).slice(0, sourceCounts.sharers);
    return [[...all.filter(isResident), ...others], sharers].filter((group) => group.length > 0);
  };
  const sources = (): readonly string[] => [...new Set(sourceGroups().flat())];

  /** The parts of which this nara has next to no events. */
  const empty = new Set<FeedPart>();
  const ended = new Set<FeedPart>();
  /** The parts that somebody is waiting for. */
  const waiting = new Map<FeedPart, { promise: Promise<void>; resolve(): void }>();
  const isWanted = (part: FeedPart): boolean =>
    part === "post" ? keepsPost() : part !== "older" || waiting.has(part) || !hasWindow();

  const read: AntiEntropy["read"] = async (parts) => {
    const outcomes = new Map<string, PollOutcome>();
    const initial = sources();
    // One at a time, because the peers offer mostly the same events. A response may show that a
    // further hub is redundant.
    for (const peer of initial) {
      if (!sources().includes(peer)) continue;
      const bodies = parts.every((part) => empty.has(part));
      awaited.add(subscriptionTo(peer));
      const outcome = await subscriptionTo(peer).poll(parts, { bodies, isAwaited: true });
      outcomes.set(peer, outcome);
      if (outcome === "ended") for (const part of parts) empty.delete(part);
    }
    const hasResponded = (peer: string): boolean => (outcomes.get(peer) ?? "failed") !== "failed";
    const groups = sourceGroups();
    // Without a source, the history can only be that of Go naras.
    if (groups.length === 0 && peers.goNaras().length === 0) return "failed";
    if (!groups.every((group) => group.some(hasResponded))) return "failed";
    const isBehind = (peer: string): boolean =>
      outcomes.get(peer) === "behind" || subscriptionTo(peer).isBehind(parts);
    return groups.flat().some(isBehind) ? "behind" : "ended";
  };

  const markEnded = (part: FeedPart): void => {
    ended.add(part);
    waiting.get(part)?.resolve();
  };

  const readPost: AntiEntropy["readPost"] = async () => {
    const hasEnded = !keepsPost() || (await read(["post"])) === "ended";
    if (hasEnded) markEnded("post");
    return hasEnded;
  };

  const readStages = async (): Promise<PollOutcome> => {
    let worst: PollOutcome = "ended";
    for (const parts of stages.filter((stage) => stage.every(isWanted))) {
      const outcome = await read(parts);
      if (outcome === "failed") return outcome;
      if (outcome === "behind") worst = outcome;
      if (worst === "ended") parts.forEach(markEnded);
    }
    return worst;
  };
  let hasStarted = false;
  let lastOutcome: PollOutcome = "failed";
  const attempt = async (): Promise<boolean> => {
    lastOutcome = "failed";
    lastOutcome = await readStages();
    if (lastOutcome !== "failed" && keepsPost()) readingPost.runSoon(postDelayMs);
    return lastOutcome === "ended";
  };
  const retryDelayMs = (retries: number) => backoffMs(retryBackoff, retries, nara.random);
  const readingPost = createBackgroundTask(nara, readPost, undefined, retryDelayMs);
  const reading = createBackgroundTask(nara, attempt, undefined, retryDelayMs);
  const catchUp = async (): Promise<PollOutcome> => {
    if (hasStarted) await reading.run();
    return lastOutcome;
  };

  const periodMsFor = (peerCount: number): number => {
    const role = isResident(me.name) ? "bootstrapPeer" : "bootstrapped";
    const { min, max } = periodsMs[trust.policy().reconstructsLives ? "equalPeer" : role];
    const maxMs = serviceKinds.customLabels().length > 0 ? maxServicePeriodMs : max;
    return clamp(Math.floor(cycleMs / peerCount), min, maxMs);
  };

  let turn = 0;
  const pollNext = async (): Promise<void> => {
    const names = new Set(followed());
    const periodMs = periodMsFor(names.size);
    nara.after(periodMs, pollNext);
    for (const peer of names) subscriptionTo(peer);
    const queue = [...subscriptions.keys()].filter((peer) => names.has(peer));
    // Sybil identities can lengthen the cycle, so trusted peers and the few that share a service then
    // get two turns of three.
    const reservations = [(peer: string) => isTrustedTier(trust.tierOf(peer)), sharesService];
    const isReserved = names.size * periodMs > cycleMs ? reservations[turn++ % 3] : undefined;
    const next = (isReserved && queue.find(isReserved)) ?? queue[0];
    if (next === undefined) return;
    const subscription = subscriptionTo(next);
    subscriptions.delete(next);
    subscriptions.set(next, subscription);
    await subscription.poll([...stages.flat(), "post" as const].filter(isWanted));
  };

  return {
    start() {
      hasStarted = true;
      // A resident restores its ledger from disk, and its peers have little to add.
      if (nara.ledger.count() < nearlyEmpty && !isResident(me.name))
        for (const part of [...stages.flat(), "post", "checkpoints"] as const) empty.add(part);
      nara.after(periodMsFor(followed().length), pollNext);
    },
    catchUp,
    want(part) {
      const known = waiting.get(part);
      if (known !== undefined) return known.promise;
      let resolve = (): void => {};
      const promise = new Promise<void>((settle) => (resolve = settle));
      const isNew = !isWanted(part);
      waiting.set(part, { promise, resolve });
      if (ended.has(part)) resolve();
      else if (isNew) void catchUp();
      return promise;
    },
    hasEnded: (part) => ended.has(part),
    read,
    readPost,
    subscriptionTo,
    sources,
  };
}

interface PeerInterests {
  readonly me: string;
  readonly peers: readonly string[];
  /** In the server's order, which is the same for all naras. */
  readonly bootstrapPeers: readonly string[];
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

/** Returns the classes of interactions and the labels of service events that this nara stores. */
export const ownInterestsOf = ({ identity, serviceKinds }: ServiceContext): readonly string[] => [
  ...interestsOf(identity.personality),
  ...serviceKinds.labels(),
];

/** Returns the interests of any nara, or undefined until its Status is known. */
function findInterests(nara: ServiceContext, name: string): readonly string[] | undefined {
  if (name === nara.me.name) return ownInterestsOf(nara);
  const neighbour = nara.neighbourStore.get(name);
  if (neighbour === undefined || !hasSentStatus(neighbour)) return undefined;
  const { personality, extensions = nara.serviceKinds.labels() } = neighbour.status;
  return [...interestsOf(personality), ...extensions];
}

function filterOf(nara: ServiceContext, window: boolean, transient: boolean): FeedFilter {
  const { identity, ledger, trust, serviceKinds } = nara;
  // A full ledger would evict an even older interaction at once.
  const [oldest] = ledger.count() < ledger.capacity ? [] : ledger.since(0n, 1, isInteraction);
  return {
    personality: identity.personality,
    reports: trust.policy().signsReports,
    window,
    transient,
    since_time: oldest?.tsNs ?? 0n,
    service_kinds: serviceKinds.labels(),
  };
}
