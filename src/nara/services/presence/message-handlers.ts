/**
 * What this nara does when it receives a message of presence (docs/reference/protocol/presence-and-life.md §2).
 * Signed events are in the lives already when they arrive here. Howdys and newspapers have no date, so they are
 * only contacts.
 */
import { BoundedMap } from "../../base/bounded-map.ts";
import type { DropReason } from "../../base/drops.ts";
import { msOf } from "../../base/nanoseconds.ts";
import { perMinute, TokenBucket } from "../../base/token-bucket.ts";
import { chau, heyThere } from "../../events/presence.ts";
import { isEvidence, social } from "../../events/social.ts";
import { oldestFirst, type SyncEvent, type SyncEventOf } from "../../events/sync-event.ts";
import { isAbsent, provenOnlineMs } from "../../life/fold.ts";
import { buzzOf } from "../../neighbours/buzz.ts";
import {
  hasToldStatus,
  isExpectedToStayOnline,
  type Neighbour,
} from "../../neighbours/neighbour.ts";
import { mergeStatus, type NaraStatus, withoutBadTrend } from "../../neighbours/status.ts";
import type { Message } from "../../runtime/behaviour.ts";
import type { EventArrival, ServiceContext } from "../../runtime/service.ts";
import type { Announcer } from "./announcer.ts";
import { type Howdy, howdy } from "./howdy.ts";
import type { HowdyResponder } from "./howdy-responder.ts";
import type { Neighbourhood } from "./neighbourhood.ts";
import { createNewspaperMemory, type Newspaper, newspaper } from "./newspaper.ts";
import type { OwnState } from "./own-state.ts";

/** Signing takes a millisecond, and invented naras can leave all the time. */
const goodbyesPerMinute = 60;

export function handleMessages(
  nara: ServiceContext,
  own: OwnState,
  neighbourhood: Neighbourhood,
  howdys: HowdyResponder,
  announcer: Announcer,
): void {
  const { me, clock, keyring, ledger, lives } = nara;
  const { peers } = nara.mesh;
  const newspaperMemory = createNewspaperMemory();
  const startTimeVotes = createStartTimeVotes();
  const goodbyeBudget = new TokenBucket(perMinute(goodbyesPerMinute), clock);
  const nowMs = (): number => msOf(clock.nowNs());

  const isLive = ({ tsNs }: SyncEvent, { source }: EventArrival): boolean =>
    source.path === "plaza" && nowMs() - msOf(tsNs) <= provenOnlineMs;

  const latestHeyThere = (name: string) => oldestFirst(ledger.targeting("hey-there", name)).at(-1);

  /** A neighbour has said something about itself. An id that belongs to another nara is left out. */
  const takeStatus = (name: string, statusOf: (known: Neighbour) => NaraStatus): void =>
    neighbourhood.updateAsSeen(name, (known) => {
      const status = statusOf(known);
      const isForeignId = (keyring.nameOfId(status.id) ?? name) !== name;
      return { status: { ...status, id: isForeignId ? "" : status.id } };
    });

  const withCheckedTrend = (status: NaraStatus): NaraStatus => {
    const checked = withoutBadTrend(status);
    if (checked !== status) nara.drops.count("invalid");
    return { ...checked, observations: null };
  };

  const onHeyThere = (event: SyncEventOf<"hey-there">, arrival: EventArrival): void => {
    const { From: from, MeshIP: meshIp } = event.payload;
    if (from === me.name || latestHeyThere(from)?.id !== event.id) return;
    peers.setProven(from, meshIp);
    if (nowMs() - msOf(event.tsNs) > provenOnlineMs) return;
    // Its uptime may begin again.
    newspaperMemory.forget(from);
    own.addBuzz(buzzOf.heyThere);
    // The signature does not cover the id, so it is only used if no id is known.
    takeStatus(from, ({ status }) => ({
      ...status,
      id: status.id || arrival.claimedId,
      meshIp: meshIp || status.meshIp,
      meshEnabled: meshIp !== "" || status.meshEnabled,
    }));
    if (!isLive(event, arrival)) return;
    howdys.answer(from, Number(clock.nowNs() - event.tsNs) / 1_000_000);
    announcer.neighbourArrived();
  };

  const onChau = (event: SyncEventOf<"chau">, arrival: EventArrival): void => {
    const { From: from } = event.payload;
    const wasOnline = neighbourhood.get(from)?.life.online === "ONLINE";
    neighbourhood.update(from);
    if (!isLive(event, arrival)) return;
    own.addBuzz(buzzOf.chau);
    const sender = neighbourhood.get(from);
    const hasLeft = wasOnline && sender?.life.online === "OFFLINE";
    // This report lowers the clout of the nara that has left (§2, Chau in).
    if (!hasLeft || !isExpectedToStayOnline(sender)) return;
    if (!own.booting() && goodbyeBudget.take())
      nara.emit(social, { type: "observation", actor: me.name, target: from, reason: "offline" });
  };

  /** Only three fields of a howdy are signed, and anybody can send an old one again. So it only introduces a nara. */
  const onHowdy = ({ payload }: Message<Howdy>): DropReason | undefined => {
    const { from, to } = payload;
    const verdict = howdys.count(payload);
    const life = lives.lifeOf(from);
    // Naras send a howdy that nobody asked for to make their id known to Go naras (`introduceMyself`).
    if (verdict === "stale" && life.online === "ONLINE") return "needless";
    if (isAbsent(life)) return "stale";
    if (verdict !== "counted") return verdict;
    if (life.online === "") lives.takeContact(from, nowMs());
    own.addBuzz(buzzOf.howdy);
    const known = neighbourhood.get(from);
    if (known === undefined || !hasToldStatus(known))
      takeStatus(from, ({ status }) => statusAfterHowdy(status, withCheckedTrend(payload.me)));
    peers.addHint(from, payload.me.meshIp);
    if (to === me.name) onHowdyToMe(payload);
    return undefined;
  };

  const onHowdyToMe = ({ from, me: status, you, neighbours }: Howdy): void => {
    neighbourhood.update(from, () => ({ greetedMe: true }));
    const others = neighbours.filter(({ name }) => name !== me.name && name !== from);
    for (const { name, meshIp } of others) peers.addHint(name, meshIp);
    // Without a mesh, nothing else tells this nara how old it and its neighbours are.
    const told = nara.trust.trustsEverybody() ? [{ name: me.name, life: you }, ...others] : [];
    for (const { name, life } of told) {
      if (!lives.has(name) || life.startTimeS <= 0 || life.startTimeS * 1000 > nowMs()) continue;
      const vote = { startTimeS: life.startTimeS, weightS: status.hostStats.uptimeS };
      lives.takeToldStart(name, startTimeVotes.cast(name, from, vote) * 1000);
    }
    nara.addNote({
      kind: "howdy",
      about: from,
      icon: "🤗",
      words: ({ timeline }) => timeline.howdy(from, neighbours.length),
    });
    howdys.introduceMyself(from);
  };

  /** Anybody can send old newspapers again. So they are contacts only of naras that send nothing better. */
  const sendsEvidence = (name: string): boolean =>
    lives.lifeOf(name).online !== "" && !lives.isGoNara(name);

  const onNewspaper = ({ payload: { from, status } }: Message<Newspaper>): void => {
    const { uptimeS } = status.hostStats;
    const isLatest = newspaperMemory.isLatest(from, uptimeS, clock.monotonicMs() / 1000);
    if (isLatest && !sendsEvidence(from)) lives.takeContact(from, nowMs());
    if (lives.lifeOf(from).online !== "ONLINE") {
      if (neighbourhood.get(from) === undefined) newspaperMemory.forget(from);
      nara.drops.count("stale");
      return;
    }
    // The signature covers the whole Status, and only a newspaper may tell a nickname.
    takeStatus(from, (known) => ({
      ...mergeStatus(known.status, withCheckedTrend(status)),
      nickname: status.nickname,
    }));
    // A nara sends a hey_there when its address changes. An old newspaper may name one that an attacker has now.
    if (!isLatest) return;
    const signed = latestHeyThere(from)?.payload.MeshIP;
    // A hey_there from a backup has not passed `onHeyThere`.
    if (signed === undefined || !peers.isProven(from))
      peers.setProven(from, signed ?? status.meshIp);
    peers.addHint(from, status.meshIp);
  };

  // Go naras that stay connected during a restart of this nara do not repeat their hey_there.
  for (const name of lives.runningGoNaras())
    peers.setProven(name, latestHeyThere(name)?.payload.MeshIP ?? "");

  neighbourhood.onForgotten(newspaperMemory.forget);
  nara.on(heyThere, onHeyThere);
  nara.on(howdy, (message) => {
    const reason = onHowdy(message);
    if (reason !== undefined) nara.drops.count(reason);
  });
  nara.on(newspaper, onNewspaper);
  nara.on(chau, onChau);
  nara.on(social, ({ payload }, { source }) => {
    if (source.path === "plaza" && !isEvidence(payload)) own.addBuzz(buzzOf.social);
  });
}

function statusAfterHowdy(known: NaraStatus, told: NaraStatus): NaraStatus {
  // A nara that only gossips sends no howdys, so this mode is forged. It would keep a crashed nara online for an hour.
  const transportMode = told.transportMode === "gossip" ? "" : told.transportMode;
  const merged = mergeStatus(known, { ...told, transportMode });
  const { id, meshIp, meshEnabled } = known;
  return { ...merged, id: id || merged.id, ...(meshIp !== "" && { meshIp, meshEnabled }) };
}

export interface StartTimeVote {
  /** Unix seconds. */
  readonly startTimeS: number;
  /** Uptime of the voter's host, in seconds. It is the weight of the vote. */
  readonly weightS: number;
}

interface VoteCluster {
  readonly values: number[];
  weightS: number;
}

/** Values that differ less than this from the first value of a cluster belong to it (§8). */
const clusterWidthS = 60;

/**
 * Groups similar votes into clusters. The result is the median of the heaviest cluster that has at
 * least two votes. If there is none, it is the value of the heaviest cluster.
 * (docs/reference/protocol/events-and-ledger.md §8, consensus.go)
 *
 * @returns Unix seconds; undefined if there are no votes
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
 * The largest weight of a vote, a month of uptime. With a larger one, a single liar could outweigh
 * all others. A month is also the age at which an aura stops changing (docs/reference/protocol/identity.md
 * §5).
 */
const maxWeightS = 2_592_000;
/** Ten howdys answer one hey_there, and each names ten naras (docs/reference/protocol/presence-and-life.md §2). */
const max = { voters: 20, subjects: 200 };

/**
 * Combines the start times that howdys name. They are not signed, so they count only while this nara trusts
 * everybody, and only if no report names a start (docs/reference/protocol/presence-and-life.md §2;
 * docs/reference/protocol/events-and-ledger.md §8, consensus.go).
 */
export function createStartTimeVotes() {
  const bySubject = new BoundedMap<string, Map<string, StartTimeVote>>(max.subjects);
  return {
    /** Of each voter, only the latest vote counts. @returns the start time of the subject by all votes, Unix seconds */
    cast(subject: string, voter: string, { startTimeS, weightS }: StartTimeVote): number {
      const votes = bySubject.get(subject) ?? new BoundedMap<string, StartTimeVote>(max.voters);
      bySubject.set(subject, votes);
      votes.set(voter, { startTimeS, weightS: Math.min(maxWeightS, weightS) });
      return startTimeConsensus([...votes.values()]) ?? startTimeS;
    },
  };
}
