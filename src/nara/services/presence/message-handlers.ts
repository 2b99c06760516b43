/**
 * Handles incoming presence messages: hey_theres, chaus, howdys and newspapers
 * (docs/reference/protocol/presence-and-life.md §2).
 *
 * Hey_theres and chaus are signed events, which have already updated their author's life (online
 * state, start time, restarts and uptime) when they arrive here. Howdys and newspapers have no
 * timestamp and can be replayed, so they are at most weak evidence that their author is online
 * (`recordContact`).
 */

import { appearanceIn } from "../../base/appearance.ts";
import { BoundedMap } from "../../base/bounded-map.ts";
import type { DropReason } from "../../base/drops.ts";
import { detach } from "../../base/listeners.ts";
import { msOf } from "../../base/nanoseconds.ts";
import type { KnownAppearance } from "../../base/ports.ts";
import { perMinute, TokenBucket } from "../../base/token-bucket.ts";
import { chau, heyThere, isReconnect } from "../../events/presence.ts";
import { isHeartbeat, social } from "../../events/social.ts";
import { oldestFirst, type SyncEvent, type SyncEventOf } from "../../events/sync-event.ts";
import { isAbsent, livenessTtlMs } from "../../life/evidence.ts";
import { actualTransportMode, looksLikeGoNara } from "../../life/go-naras.ts";
import { buzzOf } from "../../neighbours/buzz.ts";
import {
  hasSentStatus,
  isExpectedToStayOnline,
  isOnline,
  type Neighbour,
} from "../../neighbours/neighbour.ts";
import {
  mergeStatus,
  type NaraStatus,
  withoutBadTrend,
  zeroStatus,
} from "../../neighbours/status.ts";
import type { Message } from "../../runtime/behaviour.ts";
import type { EventArrival, ServiceContext } from "../../runtime/service.ts";
import { idToShow } from "../../trust/directory.ts";
import type { Announcer } from "./announcer.ts";
import { type Howdy, howdy } from "./howdy.ts";
import type { HowdyResponder } from "./howdy-responder.ts";
import type { Neighbourhood } from "./neighbourhood.ts";
import { createReplayDetector, type Newspaper, newspaper } from "./newspaper.ts";
import type { OwnState } from "./own-state.ts";

/**
 * Limits the events that this nara emits about others' chaus, because each takes a millisecond to
 * sign, and Sybil identities can say chau at any rate.
 */
const goodbyesPerMinute = 60;
const maxEarly = { count: 200, ageMs: 60_000 };

export function handleMessages(
  nara: ServiceContext,
  own: OwnState,
  neighbourhood: Neighbourhood,
  howdys: HowdyResponder,
  announcer: Announcer,
  onGreeted: (name: string) => void,
): void {
  const { me, clock, directory, keyring, ledger, lives } = nara;
  const { peers } = nara.mesh;
  const replayDetector = createReplayDetector();
  /** A plaza replays newspapers before a returning nara has learnt that their authors are back. */
  const early = new BoundedMap<string, { message: Message<Newspaper>; atMs: number }>(
    maxEarly.count,
  );
  const startTimeVotes = createStartTimeVotes();
  const goodbyeBudget = new TokenBucket(perMinute(goodbyesPerMinute), clock);
  const isReplayed = (): boolean => nara.trust.policy().howdyReplies === "go-naras";
  const nowMs = (): number => msOf(clock.nowNs());

  const isLive = ({ tsNs }: SyncEvent, { source }: EventArrival): boolean =>
    source.path === "plaza" && nowMs() - msOf(tsNs) <= livenessTtlMs;

  const latestHeyThere = (name: string) => oldestFirst(ledger.targeting("hey-there", name)).at(-1);

  /** Updates a neighbour's Status from one of its own messages. */
  const updateStatus = (
    name: string,
    plazaAddress: string | undefined,
    statusOf: (known: Neighbour) => NaraStatus,
  ): void =>
    neighbourhood.updateAsSeen(name, (known) => {
      const status = statusOf(known);
      return {
        status: { ...status, id: idToShow(keyring, name, status.id) },
        ...(plazaAddress !== undefined && { plazaAddress }),
      };
    });

  /** Tells the directory how a nara describes itself. */
  const offerStatus = (name: string, stated: Partial<KnownAppearance>): void => {
    const publicKey = keyring.keyOf(name);
    if (publicKey !== undefined)
      directory.offerAppearance({ ...stated, name, publicKey }, "status");
  };

  const withCheckedTrend = (status: NaraStatus): NaraStatus => {
    const checked = withoutBadTrend(status);
    if (checked !== status) nara.drops.count("invalid");
    return { ...checked, observations: null };
  };

  /**
   * Returns whether a howdy or a newspaper shows that its author is online. They can be replayed, so
   * for a nara that sends heartbeats, they count only while its state is unknown. A bootstrap peer
   * ignores them even then, because nobody would correct its mistake.
   */
  const acceptsReplayableEvidence = (name: string): boolean =>
    lives.mayBeGoNara(name) ||
    (lives.lifeOf(name).online === undefined && nara.trust.tierOf(me.name) !== "bootstrap");

  const onHeyThere = (event: SyncEventOf<"hey-there">, arrival: EventArrival): void => {
    const { From: from, MeshIP: meshIp } = event.payload;
    if (from === me.name || latestHeyThere(from)?.id !== event.id) return;
    peers.setProven(from, meshIp);
    if (nowMs() - msOf(event.tsNs) > livenessTtlMs) return;
    // The sender may have restarted, so the uptime in its newspapers may start from zero again.
    replayDetector.forget(from);
    own.addBuzz(buzzOf.heyThere);
    // The signature does not cover the id, so it is only used if no id is known.
    updateStatus(from, arrival.source.path === "plaza" ? meshIp : undefined, ({ status }) => ({
      ...status,
      id: status.id || (arrival.claimedId ?? ""),
      meshIp,
      meshEnabled: meshIp !== "",
    }));
    if (!isLive(event, arrival)) return;
    howdys.reply(from, Number(clock.nowNs() - event.tsNs) / 1_000_000);
    announcer.neighbourArrived(from, meshIp);
    if (isReconnect(event.tsNs)) announcer.neighbourReconnected();
  };

  const onChau = (event: SyncEventOf<"chau">, arrival: EventArrival): void => {
    const { From: from } = event.payload;
    const wasOnline = neighbourhood.get(from)?.life.online === "ONLINE";
    neighbourhood.update(from);
    if (!isLive(event, arrival)) return;
    own.addBuzz(buzzOf.chau);
    const sender = neighbourhood.get(from);
    const hasLeft = wasOnline && sender?.life.online === "OFFLINE";
    // Emit an event that lowers the clout of the nara that left (§2, Chau in).
    if (!hasLeft || !isExpectedToStayOnline(sender)) return;
    if (!own.booting() && goodbyeBudget.take())
      nara.emit(social, { type: "observation", actor: me.name, target: from, reason: "offline" });
  };

  /**
   * Handles a howdy, and returns the reason if it is dropped. Most of its fields are unsigned and
   * it can be replayed, so it may introduce an unknown nara, but never overrides what is already
   * known.
   */
  const onHowdy = ({ payload }: Message<Howdy>): DropReason | undefined => {
    const { from, to } = payload;
    const result = howdys.count(payload);
    const life = lives.lifeOf(from);
    // This is probably an unsolicited howdy, whose only purpose is to tell the reference the
    // sender's id (`introduceMyself`).
    if (result === "stale" && life.online === "ONLINE") return "redundant";
    if (isAbsent(life)) return "stale";
    if (result !== "counted") return result;
    if (life.online === undefined && acceptsReplayableEvidence(from))
      lives.recordContact(from, nowMs());
    own.addBuzz(buzzOf.howdy);
    const known = neighbourhood.get(from);
    if (known === undefined || !hasSentStatus(known)) {
      const [{ id, aura, ...stated }, { flair }] = [appearanceIn(payload.me), payload.me];
      offerStatus(from, {
        ...stated,
        ...(id && !known?.status.id && { id }),
        ...(aura.primary && { aura }),
        ...(flair && { flair }),
      });
      updateStatus(from, payload.me.meshIp, ({ status }) =>
        statusAfterHowdy(
          status,
          withCheckedTrend(payload.me),
          latestHeyThere(from)?.payload.MeshIP,
        ),
      );
    }
    peers.addHint(from, payload.me.meshIp);
    if (to === me.name) onHowdyToMe(payload);
    return undefined;
  };

  const onHowdyToMe = ({ from, me: status, you, neighbours }: Howdy): void => {
    neighbourhood.update(from, () => ({ greetedMe: true }));
    const others = neighbours.filter(({ name }) => name !== me.name && name !== from);
    for (const { name, meshIp } of others) peers.addHint(name, meshIp);
    // The start times in a howdy are unsigned, so use them only while this nara trusts every peer.
    const claimed = nara.trust.trustsEverybody() ? [{ name: me.name, life: you }, ...others] : [];
    for (const { name, life } of claimed) {
      if (!lives.has(name) || life.startTimeS <= 0 || life.startTimeS * 1000 > nowMs()) continue;
      const vote = { startTimeS: life.startTimeS, weightS: status.hostStats.uptimeS };
      lives.recordHowdyStart(name, startTimeVotes.cast(name, from, vote) * 1000);
    }
    onGreeted(from);
    howdys.introduceMyself(from);
  };

  const onNewspaper = (message: Message<Newspaper>): void => {
    const { from, status } = message.payload;
    const { uptimeS } = status.hostStats;
    const isLatest = replayDetector.isLatest(from, uptimeS, clock.monotonicMs() / 1000);
    if (isLatest && acceptsReplayableEvidence(from)) lives.recordContact(from, nowMs());
    if (lives.lifeOf(from).online !== "ONLINE") {
      if (neighbourhood.get(from) === undefined) replayDetector.forget(from);
      if (isReplayed()) early.set(from, { message, atMs: clock.monotonicMs() });
      nara.drop(message, "stale");
      return;
    }
    // A newspaper's signature covers the whole Status, so it replaces whatever a howdy has claimed,
    // and is the only message that may set the nickname. An empty flair states nothing, because
    // a Go nara's first newspaper after a start has none.
    const { flair, nickname } = status;
    early.delete(from);
    offerStatus(from, { ...appearanceIn(status), nickname, ...(flair && { flair }) });
    updateStatus(from, status.meshIp, ({ status: { publicKey } }) => ({
      ...mergeStatus({ ...zeroStatus, observations: null, publicKey }, withCheckedTrend(status)),
      transportMode: actualTransportMode(status),
    }));
    if (looksLikeGoNara(nara, { name: from, status })) lives.recordGoStatus(from);
    // Prefer the address from the hey_there, which a nara sends whenever its address changes. A
    // replayed newspaper could name an old address that now belongs to an attacker.
    if (!isLatest) return;
    const signed = latestHeyThere(from)?.payload.MeshIP;
    // A hey_there that was restored from storage has not been through `onHeyThere`, so its address
    // may not be set yet.
    if (signed === undefined || !peers.isProven(from))
      peers.setProven(from, signed ?? status.meshIp);
    peers.addHint(from, status.meshIp);
  };

  // Go naras that stay connected during a restart of this nara do not repeat their hey_there.
  for (const name of lives.runningGoNaras())
    peers.setProven(name, latestHeyThere(name)?.payload.MeshIP);

  // No message carries a private address, so look one up for every neighbour that is online.
  neighbourhood.onSighting(({ after }) => detach(nara.mesh.locate(after.name), nara.log));
  nara.mesh.onChange(() => {
    for (const { name } of neighbourhood.all().filter(isOnline))
      detach(nara.mesh.locate(name), nara.log);
  });

  neighbourhood.onSighting(({ after: { name } }) => {
    const { message, atMs = 0 } = early.get(name) ?? {};
    early.delete(name);
    if (message && clock.monotonicMs() - atMs < maxEarly.ageMs)
      nara.after(0, () => onNewspaper(message));
  });
  nara.keyring.onKeyForgotten((name) => early.delete(name));
  neighbourhood.onForgotten(replayDetector.forget);
  nara.on(heyThere, onHeyThere);
  nara.on(howdy, (message) => {
    const reason = onHowdy(message);
    if (reason !== undefined) nara.drop(message, reason);
  });
  nara.on(newspaper, onNewspaper);
  nara.on(chau, onChau);
  nara.on(social, ({ payload }, { source }) => {
    if (source.path === "plaza" && !isHeartbeat(payload)) own.addBuzz(buzzOf.social);
  });
}

function statusAfterHowdy(
  known: NaraStatus,
  claimed: NaraStatus,
  signedMeshIp: string | undefined,
): NaraStatus {
  // A nara in gossip mode does not use the plaza, so a howdy that claims this mode is forged, or
  // meant for Go naras. Believing it would keep a crashed nara online for an hour.
  const transportMode = claimed.transportMode === "gossip" ? "" : claimed.transportMode;
  const merged = mergeStatus(known, { ...claimed, transportMode });
  const meshIp = known.meshIp || signedMeshIp;
  const address = meshIp !== undefined && { meshIp, meshEnabled: meshIp !== "" };
  return { ...merged, id: known.id || merged.id, ...address };
}

export interface StartTimeVote {
  /** Unix seconds. */
  readonly startTimeS: number;
  /** The weight of the vote: the uptime of the voter's host, in seconds. */
  readonly weightS: number;
}

interface VoteCluster {
  readonly values: number[];
  weightS: number;
}

/**
 * A cluster contains the votes within this distance of its earliest vote (events-and-ledger.md §8).
 */
const clusterWidthS = 60;

/**
 * Returns the consensus start time. Groups similar votes into clusters, and takes the median of the
 * heaviest cluster with at least two votes, or else the heaviest single vote
 * (docs/reference/protocol/events-and-ledger.md §8, Consensus).
 *
 * @returns Unix seconds, or undefined if there are no votes.
 */
export function startTimeConsensus(votes: readonly StartTimeVote[]): number | undefined {
  const clusters: VoteCluster[] = [];
  for (const vote of [...votes].sort((a, b) => a.startTimeS - b.startTimeS)) {
    const last = clusters.at(-1);
    if (last !== undefined && vote.startTimeS - (last.values[0] ?? 0) <= clusterWidthS) {
      last.values.push(vote.startTimeS);
      last.weightS += vote.weightS;
    } else {
      clusters.push({ values: [vote.startTimeS], weightS: vote.weightS });
    }
  }
  clusters.sort((a, b) => b.weightS - a.weightS);
  const agreed = clusters.find((cluster) => cluster.values.length >= 2) ?? clusters[0];
  return agreed?.values[Math.floor(agreed.values.length / 2)];
}

/**
 * Caps the weight of a vote at a month of uptime, so that a single liar cannot outweigh all other
 * voters.
 */
const maxWeightS = 2_592_000;
/**
 * Bounds the stored votes, at twice what one hey_there yields: ten voters (the senders of howdys),
 * and a hundred subjects (ten per howdy). See docs/reference/protocol/presence-and-life.md §2.
 */
const max = { voters: 20, subjects: 200 };

/**
 * Collects the start times in howdys as votes (docs/reference/protocol/presence-and-life.md §2;
 * docs/reference/protocol/events-and-ledger.md §8, Consensus). The start times are unsigned, so
 * they are only a fallback for when no observation or checkpoint has a start time.
 */
export function createStartTimeVotes() {
  const bySubject = new BoundedMap<string, Map<string, StartTimeVote>>(max.subjects);
  return {
    /**
     * Records a vote, which replaces the voter's previous one. Returns the subject's consensus
     * start time, in Unix seconds.
     */
    cast(subject: string, voter: string, { startTimeS, weightS }: StartTimeVote): number {
      const votes = bySubject.get(subject) ?? new BoundedMap<string, StartTimeVote>(max.voters);
      bySubject.set(subject, votes);
      votes.set(voter, { startTimeS, weightS: Math.min(maxWeightS, weightS) });
      return startTimeConsensus([...votes.values()]) ?? startTimeS;
    },
  };
}
