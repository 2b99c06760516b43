/**
 * What this nara does when it receives a message of presence (docs/reference/protocol/presence-and-life.md
 * §2).
 */

import { secondsOf } from "../../base/nanoseconds.ts";
import { chau } from "../../events/chau.ts";
import { heyThere } from "../../events/hey-there.ts";
import { isEvidence, social } from "../../events/social.ts";
import type { SyncEvent, SyncEventOf } from "../../events/sync-event.ts";
import { minMemoryEvents } from "../../identity/memory-bounds.ts";
import { isAbsent, noLife, onlineWithoutRestart } from "../../neighbours/life-record.ts";
import { hasToldStatus, type Neighbour } from "../../neighbours/neighbourhood.ts";
import { type LatestPresence, missingAfterNs } from "../../projections/online-status.ts";
import type { Message } from "../../runtime/message.ts";
import type { EventArrival } from "../../runtime/service.ts";
import type { IdOwner } from "../../trust/claimed-ids.ts";
import { withoutBadTrend } from "../trends/trend-names.ts";
import { lifeFactsOf } from "./adopt-opinions.ts";
import { receiveChau } from "./chau.ts";
import { receiveHeyThere } from "./hey-there.ts";
import { type Howdy, namesInHowdy } from "./howdy.ts";
import type { HowdySender } from "./howdy-sender.ts";
import { volunteerCount } from "./howdy-turn.ts";
import type { KeptKeys } from "./kept-keys.ts";
import { catchingUpMs, type Listening } from "./listening.ts";
import { howdy, newspaper } from "./messages.ts";
import { countMissedRestarts } from "./missed-restarts.ts";
import { createNewspaperMemory, type Newspaper, receiveNewspaper } from "./newspaper.ts";
import {
  isReplay,
  type PresenceChange,
  type Receiver,
  seenAlive,
  stranger,
  wasOvertakenByChau,
} from "./presence-change.ts";
import { receiveHowdy } from "./receive-howdy.ts";
import type { Reports } from "./reports.ts";
import { changeNeighbour, latestEvent, latestEventNs, nowS, type PresenceState } from "./state.ts";

/** An older event says nothing about the present. No howdy answers such a hey_there. */
const maxNewsAgeNs = 300_000_000_000n;
/** How much a social event on the plaza adds to the buzz (presence-and-life §2, Social in). */
const buzzOfSocial = 5;

export interface MessageHandlers {
  /** Registers all handlers. */
  listen(): void;
  /**
   * A nara whose key is pinned has sent something of its own over the mesh, so it is online.
   *
   * @param atS Unix seconds
   */
  signOfLife(name: string, atS: number): void;
  /** Forgets a nara and its addresses. Its key is kept for a week. */
  forget(name: string): void;
}

export interface MessageHandlersParts {
  readonly howdySender: Pick<HowdySender, "answer" | "introduceMyself" | "heyThereReturned">;
  readonly listening: Pick<Listening, "hasJustReturned" | "hasMissedMessages" | "missedSinceNs">;
  readonly reports: Reports;
  readonly keptKeys: KeptKeys;
  /** This nara goes on from another device or worker, where it has met most neighbours already. */
  readonly isContinued: boolean;
  /** A hey_there has just been published. */
  onArrival(): void;
}

export function createMessageHandlers(
  state: PresenceState,
  { howdySender, listening, reports, keptKeys, isContinued, onArrival }: MessageHandlersParts,
): MessageHandlers {
  const { nara, own, neighbourhood, coordinator, startTimeVotes, listener } = state;
  const { me, clock } = nara;
  const newspaperMemory = createNewspaperMemory();
  const startedAtNs = clock.nowNs();

  /**
   * A stranger may have started long ago, unless it arrives with a hey_there. Without a mesh, this nara cannot ask others
   * about it. After a sleep, it may have missed the hey_there. In both cases, it assumes no start time.
   */
  const cannotKnowAgeOf = (name: string): boolean =>
    (nara.mesh.address() === "" || listening.hasMissedMessages()) &&
    !neighbourhood.get(name)?.life.online;

  const receiverFor = (author: string, isHeyThere = false): Receiver => ({
    myName: me.name,
    nowS: nowS(state),
    booting: own.booting() || (!isHeyThere && cannotKnowAgeOf(author)),
    opinion: lifeFactsOf(state, author),
  });

  const forgetTraces = (name: string): void => {
    // Otherwise somebody else could take its name and id.
    keptKeys.keep(name);
    nara.mesh.peers.forget(name);
    newspaperMemory.forget(name);
    listener.onForgotten(name);
  };

  const forget = (name: string): void => {
    if (neighbourhood.remove(name)) forgetTraces(name);
  };

  /** Anybody can publish a newspaper under a free name. The owner of the name must not inherit that life. */
  const forgetEarlierOwner = ({ name, publicKey }: IdOwner): void => {
    const known = neighbourhood.get(name);
    if (known?.isMet && known.status.publicKey !== publicKey) forget(name);
  };

  /** Removes an id that belongs to another nara. */
  const withoutForeignId = (neighbour: Neighbour): Neighbour => {
    const owner = nara.keyring.nameOfId(neighbour.status.id);
    if (owner === undefined || owner === neighbour.name) return neighbour;
    return { ...neighbour, status: { ...neighbour.status, id: "" } };
  };

  /** @returns false if there is no room for this neighbour */
  const remember = (neighbour: Neighbour): boolean => {
    const { taken, forgotten } = neighbourhood.put(withoutForeignId(neighbour));
    if (forgotten !== undefined) forgetTraces(forgotten);
    if (taken) listener.onNeighbour(neighbour.name);
    return taken;
  };

  /**
   * Forgets the key of a nara that is not a neighbour, unless it is kept, or this nara or a guide has known it for a minute.
   *
   * @returns whether it is not a neighbour
   */
  const forgetKeyOfStranger = (name: string): boolean => {
    if (neighbourhood.has(name)) return false;
    const isAcquaintance = nara.standing.acquaintanceWith(name).knownMinutes > 0;
    if (!keptKeys.has(name) && !isAcquaintance) nara.keyring.forget(name);
    return true;
  };

  const applyChange = (author: string, change: PresenceChange): void => {
    const before = neighbourhood.get(author);
    const wasMet = before?.isMet === true;
    own.addBuzz(change.buzz);
    if (change.neighbour !== undefined && !remember(change.neighbour))
      nara.countDrop("too_many_neighbours");
    if (forgetKeyOfStranger(author)) return;
    for (const report of change.reports) reports.schedule(report);
    const after = neighbourhood.get(author);
    if (after?.life.online === "ONLINE") listener.onSeenAlive(before, after);
    if (!wasMet && !isContinued) {
      listener.onNote({
        kind: "met",
        about: author,
        icon: "✨",
        words: ({ timeline }) => timeline.met(author),
      });
    }
  };

  const isRecent = ({ tsNs }: SyncEvent): boolean => clock.nowNs() - tsNs <= maxNewsAgeNs;

  /**
   * Whether an event shows who is online now. Zines and direct messages contain news of naras that
   * are not on the plaza. Lists of past events say nothing about the present.
   * (docs/reference/protocol/events-and-ledger.md §4, Batch order)
   */
  const isAboutPresent = (event: SyncEvent, { source }: EventArrival): boolean => {
    // An old event may be backdated, so it must not be the first sight of a nara that was only recommended.
    // `markOnline` already ignores old events of naras that are not known at all.
    const isOnlyRecommended = neighbourhood.get(event.emitter)?.life.online === "";
    if (source.path === "plaza") return isRecent(event) || !isOnlyRecommended;
    const isPassedOn = source.path === "zine" || source.path === "direct";
    return isPassedOn && event.emitter !== me.name && isRecent(event);
  };

  /**
   * Returns the absence that this hey_there ends, according to the ledger. This is only for authors that
   * this nara has not met; for all others it returns undefined.
   */
  const absenceBefore = ({ id, tsNs, emitter }: SyncEvent): LatestPresence | undefined => {
    // A booting nara reports no restarts. It counts and reports them afterwards (missed-restarts.ts).
    if (neighbourhood.get(emitter)?.life.online || own.booting()) return undefined;
    const latest = nara.projections.online.latestPresenceOf(emitter, id);
    if (latest === undefined || latest.tsNs > tsNs) return undefined;
    // Without a start time or an event of the author, the reports may be about an earlier owner of the name.
    const hasLivedBefore =
      lifeFactsOf(state, emitter).startTimeS > 0 ||
      nara.ledger.about(emitter).some((other) => other.emitter === emitter && other.id !== id);
    if (!hasLivedBefore) return undefined;
    if (latest.state !== "ONLINE") return latest;
    const silentNs = latest.tsNs + missingAfterNs;
    if (silentNs > tsNs || listening.hasMissedMessages()) return undefined;
    // The ledger may lack later signs of life from before the start of this nara.
    const isBeforeMyStart = silentNs < startedAtNs;
    return { ...latest, state: "MISSING", tsNs: isBeforeMyStart ? startedAtNs : silentNs };
  };

  /** Asks only naras that have stayed, because invented ones could cause much traffic. */
  const askLaterAboutRestart = (subject: string): void => {
    if (!nara.standing.hasStayed(subject)) return;
    nara.after(
      catchingUpMs,
      () => void countMissedRestarts(state, { reports, listening }, (name) => name === subject),
    );
  };

  /**
   * A nara sends a hey_there when its address changes. Newspapers have no date, and an old one may name an
   * address that an attacker has now. So any other address than that in the latest hey_there is only a hint.
   */
  const preferAddressInHeyThere = (name: string): void => {
    const { peers } = nara.mesh;
    const meshIp = latestEvent(state, "hey-there", name)?.payload.MeshIP;
    if (meshIp === undefined || !neighbourhood.has(name)) return;
    const [previousAddress = ""] = peers.addressesOf(name);
    peers.setProven(name, meshIp);
    peers.addHint(name, previousAddress);
  };

  /**
   * Whether the author has sent a later hey_there or chau. After a restart, the ledger has only the last one of
   * a visitor, so it accepts older ones again. A chau that a stopping server has published may be dated ahead.
   */
  const isSuperseded = ({ emitter, tsNs }: SyncEvent): boolean =>
    (["chau", "hey-there"] as const).some((kind) => {
      const latestNs = latestEventNs(state, kind, emitter);
      return tsNs < latestNs && latestNs <= clock.nowNs();
    });

  const onHeyThere = (event: SyncEventOf<"hey-there">, arrival: EventArrival): void => {
    const { From: from, PublicKey: publicKey, MeshIP: meshIp } = event.payload;
    if (isSuperseded(event) || !isAboutPresent(event, arrival)) {
      preferAddressInHeyThere(from);
      return;
    }
    const sentAtS = secondsOf(event.tsNs);
    const isLive = arrival.source.path === "plaza" && isRecent(event);
    let before = neighbourhood.get(from);
    const absence = isLive ? absenceBefore(event) : undefined;
    if (absence !== undefined) {
      before ??= stranger(from);
      before = { ...before, life: { ...before.life, online: absence.state } };
      // Perhaps nobody with standing was there to report that it has left.
      if (nara.projections.uptimes.isUp(from))
        reports.reportChange(from, absence.state, absence.tsNs);
    }
    // Naras send evidence before a hey_there that is no restart. A nara that has just
    // returned may have missed that evidence.
    let known = before && listening.hasJustReturned() ? withoutRestart(before) : before;
    const isOld = known?.isMet === true && isReplay(sentAtS, known);
    // Others have already counted the restarts from before this nara started.
    const wasBeforeMyStart = arrival.source.path !== "plaza" && event.tsNs < startedAtNs;
    if (known && wasBeforeMyStart && !isOld)
      known = { ...known, life: onlineWithoutRestart(known.life) };
    const received = { from, publicKey, meshIp, id: arrival.claimedId, sentAtS };
    applyChange(from, receiveHeyThere(known, received, receiverFor(from, true)));
    // This nara may not know yet that the author was absent.
    if (!isOld && listening.hasMissedMessages()) askLaterAboutRestart(from);
    if (!isOld) newspaperMemory.forget(from);
    if (meshIp !== "" && !isOld && neighbourhood.has(from)) nara.mesh.peers.setProven(from, meshIp);
    if (!isLive) return;
    howdySender.answer(from, Number(clock.nowNs() - event.tsNs) / 1_000_000);
    onArrival();
  };

  const onChau = (event: SyncEventOf<"chau">, arrival: EventArrival): void => {
    const { From: from, PublicKey: publicKey } = event.payload;
    const known = neighbourhood.get(from);
    const sentAtS = secondsOf(event.tsNs);
    // While this nara boots, it gets zines with chaus of naras that have come back since.
    const isOutdated =
      arrival.source.path !== "plaza" && own.booting() && sentAtS < (known?.life.lastSeenS ?? 0);
    if (isOutdated || !isAboutPresent(event, arrival)) return;
    const received = { from, publicKey, id: arrival.claimedId, sentAtS };
    const change = receiveChau(known, received, receiverFor(from));
    applyChange(from, change);
    if (change.leftNow && state.takeReport(from)) {
      // Naras say that somebody has left (presence-and-life §2, Chau in).
      nara.emit(social, { type: "observation", actor: me.name, target: from, reason: "offline" });
    }
  };

  /**
   * Whether the latest news of the author is that it has left. An undated message of the author is
   * an old one then: a nara that comes back publishes a hey_there first.
   */
  const hasLeft = (name: string): boolean => {
    const latest = nara.projections.online.latestPresenceOf(name)?.state;
    return (latest ?? neighbourhood.get(name)?.life.online) === "OFFLINE";
  };

  const onHowdy = ({ payload }: Message<Howdy>): void => {
    const { from, to } = payload;
    const verdict = coordinator.countHowdy(payload, clock.monotonicMs());
    // Naras send a howdy that nobody asked for to make their id known to Go naras (see
    // `introduceMyself`). This nara knows the id already.
    if (verdict === "stale" && neighbourhood.get(from)?.isMet === true) {
      nara.countDrop("needless");
      return;
    }
    // A howdy has no date, and only three of its fields are signed. So anybody can send an old one
    // again.
    const isReportedMissing = nara.projections.online.latestPresenceOf(from)?.state === "MISSING";
    if (isAbsent(neighbourhood.get(from)?.life) || hasLeft(from) || isReportedMissing) {
      nara.countDrop("stale");
      return;
    }
    if (verdict !== "counted") {
      nara.countDrop(verdict);
      forgetKeyOfStranger(from);
      return;
    }
    // Start times and restarts in a howdy are not signed. They count only while this nara trusts everybody.
    const trustsUnsignedFigures = nara.standing.trustsEverybody();
    const checked = {
      ...payload,
      me: withoutBadTrend(payload.me),
      you: trustsUnsignedFigures ? payload.you : noLife,
      neighbours: trustsUnsignedFigures
        ? payload.neighbours
        : payload.neighbours.map((other) => ({ ...other, life: noLife })),
    };
    if (checked.me !== payload.me) nara.countDrop("invalid");
    const change = receiveHowdy(checked, receiverFor(from), neighbourhood.get);
    applyChange(from, change);
    nara.mesh.peers.addHint(from, payload.me.meshIp);
    // A howdy can recommend twenty invented naras. A nara with the smallest memory, such as a resident of a
    // village, has no room for them. It hears of each neighbour from the neighbour itself.
    for (const other of nara.ledger.capacity > minMemoryEvents ? change.hearsay : []) {
      if (remember(other)) nara.mesh.peers.addHint(other.name, other.status.meshIp);
    }
    if (to !== me.name) return;
    if (change.vote !== undefined) startTimeVotes.cast(from, change.vote, nowS(state));
    const startTimeS = startTimeVotes.consensus();
    // Others can change the votes in a howdy, but not the signed events from which opinions follow.
    const isReported = nara.projections.opinions.opinionOf(me.name, nowS(state)).startTimeS > 0;
    if (startTimeS !== undefined && !isReported) own.remember({ ...own.life(), startTimeS });
    listener.onNote({
      kind: "howdy",
      about: from,
      icon: "🤗",
      words: ({ timeline }) => timeline.howdy(from, payload.neighbours.length),
    });
    howdySender.introduceMyself(from);
  };

  const onNewspaper = ({ payload }: Message<Newspaper>): void => {
    const { from, status } = payload;
    const known = neighbourhood.get(from);
    const { uptimeS } = status.hostStats;
    const isLatest = newspaperMemory.isLatest(from, uptimeS, clock.monotonicMs() / 1000);
    const isFromPast = !isLatest && isAbsent(known?.life);
    if (isFromPast || wasOvertakenByChau(known, nowS(state)) || hasLeft(from)) {
      nara.countDrop("stale");
      return;
    }
    const checked = { from, status: withoutBadTrend(status) };
    if (checked.status !== status) nara.countDrop("invalid");
    const receiver = receiverFor(from);
    const seenAtS = (!isLatest && known?.life.lastSeenS) || receiver.nowS;
    applyChange(from, receiveNewspaper(known, checked, { ...receiver, nowS: seenAtS }));
    if (isLatest && neighbourhood.has(from)) nara.mesh.peers.setProven(from, status.meshIp);
    preferAddressInHeyThere(from);
  };

  /**
   * The actor of a social event is online and has not restarted (presence-and-life §5, Every 1 s).
   */
  const onSocial = (event: SyncEventOf<"social">, { source }: EventArrival): void => {
    if (source.path !== "plaza") return;
    if (!isEvidence(event.payload)) own.addBuzz(buzzOfSocial);
    const known = neighbourhood.get(event.payload.actor);
    if (known === undefined) return;
    const lastSeenS = Math.min(secondsOf(event.tsNs), nowS(state));
    const isNews = lastSeenS > known.life.lastSeenS && isRecent(event);
    if (isAbsent(known.life) && isNews) {
      const life = { ...onlineWithoutRestart(known.life), lastSeenS };
      const neighbour = { ...known, life };
      changeNeighbour(state, neighbour);
      listener.onSeenAlive(known, neighbour);
      // Its hey_there may have been lost.
      askLaterAboutRestart(known.name);
    } else listener.onNeighbour(known.name);
  };

  /**
   * A nara becomes a neighbour without a hey_there, because it has proved its key over the mesh.
   */
  const meetOverMesh = (name: string, atS: number): void => {
    const publicKey = nara.keyring.keyOf(name);
    if (name === me.name || publicKey === undefined) return;
    const known = neighbourhood.get(name);
    const before = known ?? stranger(name);
    const { peers } = nara.mesh;
    const meshIp = peers.isProven(name) ? (peers.addressesOf(name)[0] ?? "") : "";
    const neighbour: Neighbour = {
      ...before,
      isMet: true,
      status: {
        ...before.status,
        publicKey,
        id: nara.keyring.idOf(name),
        meshIp,
        meshEnabled: meshIp !== "",
      },
    };
    applyChange(name, seenAlive(neighbour, known !== undefined, atS, receiverFor(name)));
  };

  return {
    signOfLife(name, atS) {
      const known = neighbourhood.get(name);
      if (known?.isMet !== true) {
        meetOverMesh(name, atS);
        return;
      }
      if (atS < known.life.lastSeenS || wasOvertakenByChau(known, atS)) return;
      // After a restart, a nara sends a hey_there. This one was only out of reach.
      applyChange(name, seenAlive(withoutRestart(known), true, atS, receiverFor(name)));
    },
    forget,
    listen() {
      nara.keyring.onKeyPinned(forgetEarlierOwner);
      nara.preview(heyThere, {
        onArrival(text) {
          const [, from] = /"hey_there":{"From":"([^"\\]{1,252})"/.exec(text) ?? [];
          if (from !== undefined) coordinator.heyThereArrived(from);
          if (from === me.name) howdySender.heyThereReturned();
        },
        isNeedless: () => false,
      });
      nara.preview(howdy, {
        onArrival(text) {
          const names = namesInHowdy(text);
          if (names !== undefined) coordinator.howdyArrived(names, clock.monotonicMs());
        },
        isNeedless(text) {
          // With so few naras there is time to read everything.
          if (neighbourhood.size <= volunteerCount) return false;
          const names = namesInHowdy(text);
          if (names === undefined || names.to === me.name) return false;
          const sender = neighbourhood.get(names.from);
          return sender !== undefined && hasToldStatus(sender) && coordinator.isDecided(names.to);
        },
      });
      nara.on(heyThere, onHeyThere);
      nara.on(howdy, onHowdy);
      nara.on(newspaper, onNewspaper);
      nara.on(chau, onChau);
      nara.on(social, onSocial);
    },
  };
}

/** If this nara thought that the neighbour was missing, its return is not counted as a restart. */
const withoutRestart = (known: Neighbour): Neighbour =>
  known.life.online === "MISSING" ? { ...known, life: onlineWithoutRestart(known.life) } : known;
