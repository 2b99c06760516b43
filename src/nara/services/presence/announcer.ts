/**
 * Sends what a nara says about itself: hey_there, newspapers, evidence that it is online, and chau
 * (docs/reference/protocol/presence-and-life.md §2, §3). Howdys are sent by howdy-responder.ts.
 *
 * If others see no liveness evidence for 300 s, they call the nara MISSING, and count its next newspaper as a
 * restart. So a nara that nobody can ping sends evidence regularly (§5; docs/explanation/trust-and-life.md).
 */
import { createListeners } from "../../base/listeners.ts";
import { msOf } from "../../base/nanoseconds.ts";
import type { Cancel } from "../../base/ports.ts";
import { createRateLimit } from "../../base/token-bucket.ts";
import { chau, chauPayload, heyThere, heyTherePayload } from "../../events/presence.ts";
import { evidencePayload, social } from "../../events/social.ts";
import { encodeSyncEvent, newSyncEvent } from "../../events/sync-event.ts";
import { evidencePeriodMs, provenOnlineMs } from "../../life/fold.ts";
import { buzzOf, newspaperIntervalS } from "../../neighbours/buzz.ts";
import { isOnline } from "../../neighbours/neighbour.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { Neighbourhood } from "./neighbourhood.ts";
import { newspaper, newspaperStatusText } from "./newspaper.ts";
import type { OwnState } from "./own-state.ts";

/** Longest wait before the first hey_there (docs/reference/protocol/presence-and-life.md §3). */
const joinJitterMs = 5000;
/** Shortest time between two hey_theres (presence-and-life §2). */
const minHeyTherePauseMs = 5000;
/** From the first hey_there to the first newspaper (presence-and-life §3). */
const firstNewspaperMs = 1000;
/**
 * After a longer silence, others may think that this nara is missing. Then they would count its
 * next hey_there or newspaper as a restart. They count no restart if they receive evidence first.
 * They read their ledgers once a second, so all other messages wait until they have seen the
 * evidence. (docs/reference/protocol/presence-and-life.md §5, Every 1 s)
 */
const maxSilenceMs = provenOnlineMs - 30_000;
const evidenceSeenAfterMs = 3000;
/** Go naras read new evidence from their ledgers once a second. */
const goMaintenanceMs = 1200;
/**
 * After an outage of the plaza, Go naras reconnect up to this much later than this nara, and miss all that it has
 * published until then (docs/reference/protocol/presence-and-life.md §1, Connection lost).
 */
const goReconnectMs = 35_000;
/**
 * A new address must stay the same for this time before others are told. Each hey_there causes up
 * to ten howdys.
 */
const addressSettledMs = 6000;
/** A nara that becomes the oldest or the youngest, or stops being it, tells others within this time. */
const badgeCheckPeriodMs = 30_000;
/**
 * The pause between a newspaper and the next one that is published for a nickname. All naras with a nickname
 * publish one for a newcomer, so that pause grows with the crowd. Together they publish at most two a second.
 */
const nicknamePauseMs = { least: 5000, perNeighbour: 500 };

const ageBadgesIn = (flair: string): string | undefined => flair.match(/🧓|🐤/gu)?.join();

export type Announcer = ReturnType<typeof createAnnouncer>;

export function createAnnouncer(nara: ServiceContext, own: OwnState, neighbourhood: Neighbourhood) {
  const { me, clock, random } = nara;
  const heyThereListeners = createListeners<void>(nara.log);
  let cancelJoining: Cancel = () => {};
  let publishesNewspapers = false;
  let cancelNextEvidence: Cancel = () => {};
  let lastHeyThereMs: number | undefined;
  /** By the wall clock, which also counts while the machine sleeps. */
  let lastEvidenceNs: bigint | undefined;
  /** Heartbeats that were due while the plaza was closed. After two, Go naras regard this nara as MISSING. */
  let missedHeartbeats = 0;
  let isWaitingForGoNaras = false;
  /** Monotonic ms. Until then, only heartbeats are sent. */
  let evidenceSeenAtMs = 0;
  let announcedAddress = "";
  let cancelAddressChange: Cancel = () => {};
  let omitsChau = false;
  let publishedBadges: string | undefined;
  /** Undefined until the first newspaper. */
  let publishedNickname: string | undefined;
  let lastNewspaperMs = 0;
  let hasNewcomer = false;
  const keptChau = createKeptChau(nara);
  const mayPublishKey = createRateLimit(clock, 100);

  /** Such a nara does not use the plaza, and sends its events only in zines. */
  const gossipsOnly = (): boolean => nara.settings.transport.mode() === "gossip";
  const canSend = (): boolean => (nara.plaza.isOpen() && !isWaitingForGoNaras) || gossipsOnly();
  const hasGoNeighbours = (): boolean => nara.lives.runningGoNaras().length > 0;
  /** While only the plaza is down, zines keep this nara online for Go naras. */
  const canGossipHeartbeat = (): boolean =>
    !nara.plaza.isOpen() && nara.mesh.trouble() === "" && missedHeartbeats < 2 && hasGoNeighbours();
  const holdMessages = (evidenceInMs: number): void => {
    evidenceSeenAtMs = Math.max(
      evidenceSeenAtMs,
      clock.monotonicMs() + evidenceInMs + evidenceSeenAfterMs,
    );
  };

  /** Notes that others have evidence now, and plans the next one. */
  const noteEvidence = (untilNextMs = evidenceDelayMs(random.fraction())): void => {
    cancelNextEvidence();
    // While it cannot send, nobody receives anything. When the plaza opens, evidence is sent again.
    if (canSend() || canGossipHeartbeat()) [lastEvidenceNs, missedHeartbeats] = [clock.nowNs(), 0];
    cancelNextEvidence = nara.after(untilNextMs, () => {
      missedHeartbeats += 1;
      sendEvidence();
    });
  };

  const sendEvidence = (): void => {
    if (canSend() || canGossipHeartbeat()) nara.emit(social, evidencePayload(me.name));
    noteEvidence();
  };

  /**
   * Sends evidence twice, because one message may be lost. Other messages have to wait. Go naras get an unsigned
   * heartbeat before that, because they count a restart if a zine repeats a signed one within their next second.
   */
  const sendEvidenceFirst = (): void => {
    if (canSend() && hasGoNeighbours()) {
      nara.publish(social, newSyncEvent("social", clock.nowNs(), evidencePayload(me.name)));
      noteEvidence(goMaintenanceMs);
    } else sendEvidence();
    nara.after(evidenceSeenAfterMs / 2, sendEvidence);
    holdMessages(0);
  };

  /**
   * Sends evidence after a long silence.
   *
   * @returns how long all other messages have to wait, in ms
   */
  const breakSilence = (): number => {
    const silenceMs = msOf(clock.nowNs() - (lastEvidenceNs ?? clock.nowNs()));
    if (silenceMs > maxSilenceMs) sendEvidenceFirst();
    return Math.max(0, evidenceSeenAtMs - clock.monotonicMs());
  };

  const sendHeyThere = (): void => {
    const nowMs = clock.monotonicMs();
    if (nowMs - (lastHeyThereMs ?? -Infinity) <= minHeyTherePauseMs) return;
    lastHeyThereMs = nowMs;
    own.noteAnnouncement();
    own.addBuzz(buzzOf.ownHeyThere);
    announcedAddress = nara.mesh.address();
    nara.emit(heyThere, heyTherePayload({ ...me, meshIp: announcedAddress }));
    heyThereListeners.notify();
    noteEvidence(goReconnectMs);
    keptChau.renew();
  };

  const publishNewspaper = (): void => {
    lastNewspaperMs = clock.monotonicMs();
    const waitMs = breakSilence();
    if (waitMs > 0) {
      nara.after(waitMs, publishNewspaper);
      return;
    }
    own.noteAnnouncement();
    const status = { ...own.status(), observations: null };
    publishedBadges = ageBadgesIn(status.flair);
    const statusText = newspaperStatusText(status);
    const sent = nara.emit(newspaper, { from: me.name, status, statusText, signature: "" });
    if (!sent.ok || !nara.plaza.isOpen()) return;
    publishedNickname = status.nickname;
    hasNewcomer = false;
  };

  /**
   * After a long outage or a restart, this nara stays silent until all Go naras are back. Otherwise the first of them
   * would gossip its events to the others, which count that as a further restart (presence-and-life §5, Mark online).
   */
  const join = (): void => {
    cancelJoining();
    const wasAbsent = missedHeartbeats >= 2 || lastHeyThereMs === undefined;
    isWaitingForGoNaras = wasAbsent && hasGoNeighbours();
    if (isWaitingForGoNaras) {
      holdMessages(goReconnectMs);
      cancelJoining = nara.after(goReconnectMs, greet);
    } else greet();
  };

  const greet = (): void => {
    isWaitingForGoNaras = false;
    // The last messages may have been lost with the old connection.
    if (lastHeyThereMs !== undefined) sendEvidenceFirst();
    const waitMs = breakSilence();
    cancelJoining = nara.after(waitMs + random.fraction() * (joinJitterMs - waitMs), () => {
      sendHeyThere();
      if (publishesNewspapers) return;
      publishesNewspapers = true;
      nara.after(firstNewspaperMs, () => {
        publishNewspaper();
        nara.every(() => newspaperIntervalS(own.chattiness()) * 1000, publishNewspaper);
        nara.every(
          () => badgeCheckPeriodMs,
          () => ageBadgesIn(own.flair()) !== publishedBadges && publishNewspaper(),
        );
      });
    });
  };

  /** The mesh address has changed. Sends a hey_there if others know an old address. */
  const announceAddress = (): void => {
    cancelAddressChange();
    if (lastHeyThereMs === undefined) return;
    // The relay has no chau of a nara with a new tunnel.
    keptChau.renew();
    if (nara.mesh.address() === announcedAddress) return;
    cancelAddressChange = nara.after(addressSettledMs, () => {
      if (!nara.plaza.isOpen() || !canSend() || nara.mesh.address() === announcedAddress) return;
      // An observer that has just woken would take a hey_there without a heartbeat for a restart.
      sendEvidence();
      sendHeyThere();
    });
  };

  const sayChau = (): void => {
    if (omitsChau) return;
    // Without a hey_there, nobody has the key that verifies the chau. Others would still pass it on
    // for minutes.
    if (lastHeyThereMs === undefined) return;
    nara.emit(chau, chauPayload(me));
    keptChau.withdraw();
  };

  // Others believe a chau that this nara has not said, so it sends evidence.
  nara.intake.refuseFalse(chau, ({ payload, tsNs }) => {
    // After later evidence, nobody believes the chau. It may be from before this nara's start.
    const isOutdated = lastEvidenceNs === undefined || tsNs < lastEvidenceNs;
    if (payload.From !== me.name || isOutdated) return undefined;
    sendEvidenceFirst();
    return "false_about_me";
  });
  // The neighbour needs the key that verifies the next message. It may have missed the hey_there, and can
  // only request the key if this nara is on the mesh. Otherwise a newspaper has to bring it.
  nara.onContact((name) => {
    if (nara.settings.manners.readOnly || nara.mesh.address() !== "") return;
    if (mayPublishKey(name, 1)) publishNewspaper();
  });
  nara.plaza.onOpen(join);
  const stopWatchingMesh = nara.mesh.onChange(announceAddress);

  return {
    /** The machine slept. Others may think that this nara is gone, so it sends evidence. */
    woke(): void {
      if (nara.plaza.isOpen()) breakSilence();
    },
    /** A newcomer has sent a hey_there. Only a newspaper can tell it the nickname of this nara. */
    neighbourArrived(): void {
      hasNewcomer = true;
    },
    /** To be called each second. Publishes a newspaper if others lack the nickname, and its pause is over. */
    shareNickname(nickname: string): void {
      if (publishedNickname === undefined || !nara.plaza.isOpen()) return;
      const isChanged = nickname !== publishedNickname;
      if (!isChanged && !(hasNewcomer && nickname !== "")) return;
      const crowd = isChanged ? 0 : neighbourhood.all().filter(isOnline).length;
      const pauseMs = Math.max(nicknamePauseMs.least, crowd * nicknamePauseMs.perNeighbour);
      if (clock.monotonicMs() - lastNewspaperMs >= pauseMs) publishNewspaper();
    },
    /** The nara may send messages again. */
    endReadOnly(): void {
      if (!canSend()) return;
      sendEvidenceFirst();
      nara.after(evidenceSeenAfterMs, sendHeyThere);
    },
    /** The nara goes on elsewhere, so neither it nor its relay says chau for it any more. */
    omitChau(): void {
      omitsChau = true;
      keptChau.withdraw();
    },
    /** Others may still regard this nara as absent, and would count a howdy or a zine as a restart. */
    isHoldingMessages: (): boolean => clock.monotonicMs() < evidenceSeenAtMs,
    canGossipHeartbeat,
    sendHeartbeat: sendEvidence,
    /** A ping event before the first hey_there would hide that this nara has restarted. */
    isFirstHeyThereDelayed: (): boolean => lastHeyThereMs === undefined && evidenceSeenAtMs > 0,
    sayChau,
    onHeyThereSent: heyThereListeners.add,
    start(): void {
      if (gossipsOnly()) join();
    },
    stop(): void {
      stopWatchingMesh();
      sayChau();
    },
  };
}

/**
 * Random difference in both directions, so that naras that started together do not send at the same
 * time.
 */
const jitterMs = 10_000;

/**
 * Milliseconds from one piece of evidence to the next.
 *
 * @param fraction random number in [0, 1), a new one for each piece of evidence
 */
export const evidenceDelayMs = (fraction: number): number =>
  evidencePeriodMs + (2 * fraction - 1) * jitterMs;

const renewEveryMs = 15_000;
/**
 * A chau only counts if it is later than everything that others report about this nara
 * (docs/reference/protocol/presence-and-life.md, Traps). So its time is after the next renewal, with 10 s for
 * differences between clocks. When the relay publishes it, that time has passed, unless its server stops.
 */
const aheadNs = 25_000_000_000n;

/**
 * The chau that the relay keeps for this nara. The relay publishes it if the nara disappears, for
 * example because the browser quits. (docs/explanation/hosts.md)
 */
function createKeptChau(nara: ServiceContext) {
  const { leaveChau } = nara.mesh;
  if (leaveChau === undefined) return { renew: () => {}, withdraw: () => {} };
  let cancelNext: Cancel = () => {};
  const renew = (): void => {
    cancelNext();
    cancelNext = nara.after(renewEveryMs, renew);
    const signed = nara.sign(chau, chauPayload(nara.me), { atNs: nara.clock.nowNs() + aheadNs });
    if (signed.ok) leaveChau(encodeSyncEvent(signed.value));
  };
  return {
    /** Leaves a new chau with the relay now, and then regularly until `withdraw`. */
    renew,
    /** The relay must not publish it any more. */
    withdraw(): void {
      cancelNext();
      leaveChau("");
    },
  };
}
