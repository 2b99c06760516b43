/**
 * Publishes a nara's announcements about itself: hey_theres, newspapers, heartbeats and its chau
 * (docs/reference/protocol/presence-and-life.md §2, §3). Howdys are sent by howdy-responder.ts.
 *
 * Go naras, which run the reference implementation, mark a peer as MISSING after 300 s without an
 * event, and count its next message as a restart. They cannot ping our naras, so this module
 * prevents false restarts in two ways (§5; docs/explanation/trust-and-life.md):
 *
 * - It publishes a heartbeat (the social event `still-here`) about every 125 s. A heartbeat on the
 *   plaza marks its author as online without counting a restart.
 * - After an interruption, it sends heartbeats first, and holds all other messages until those have
 *   taken effect.
 */
import { createListeners } from "../../base/listeners.ts";
import { msOf } from "../../base/nanoseconds.ts";
import type { Cancel } from "../../base/ports.ts";
import { createRateLimit } from "../../base/token-bucket.ts";
import { chau, chauPayload, heyThere, heyTherePayload } from "../../events/presence.ts";
import { heartbeatPayload, social } from "../../events/social.ts";
import { encodeSyncEvent, newSyncEvent } from "../../events/sync-event.ts";
import { heartbeatPeriodMs, livenessTtlMs } from "../../life/fold.ts";
import { buzzOf, newspaperIntervalS } from "../../neighbours/buzz.ts";
import { isOnline } from "../../neighbours/neighbour.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { Neighbourhood } from "./neighbourhood.ts";
import { newspaper, newspaperStatusText } from "./newspaper.ts";
import type { OwnState } from "./own-state.ts";

/**
 * The maximum random delay between joining the plaza and the hey_there (presence-and-life.md §3).
 */
const joinJitterMs = 5000;
/** The minimum time between two hey_theres (presence-and-life.md §2). */
const minHeyThereIntervalMs = 5000;
/** The delay between the first hey_there and the first newspaper (presence-and-life.md §3). */
const firstNewspaperMs = 1000;
/**
 * After a longer silence, others may consider this nara MISSING, so it must send a heartbeat before
 * any other message (presence-and-life.md §5, Every 1 s).
 */
const maxSilenceMs = livenessTtlMs - 30_000;
/** How long other messages are held after such a heartbeat, until all naras have processed it. */
const holdAfterHeartbeatMs = 3000;
/**
 * Go naras update online states from their ledgers once a second. This is that period, plus a
 * margin.
 */
const goMaintenanceMs = 1200;
/**
 * After an outage of the plaza, Go naras reconnect up to this much later than this nara, and miss
 * everything that it publishes in the meantime (presence-and-life.md §1, Connection lost).
 */
const goReconnectMs = 35_000;
/** Debounces changes of the mesh address, because each hey_there triggers up to ten howdys. */
const addressDebounceMs = 6000;
/**
 * How often to check whether this nara has gained or lost the badge for the oldest or youngest
 * nara. Badges are emoji in the `flair` field of its newspaper.
 */
const badgeCheckPeriodMs = 30_000;
/**
 * Throttles the extra newspapers that share a nickname. Every nara with a nickname publishes an
 * extra newspaper when a newcomer arrives. The interval grows with the number of neighbours, so
 * that all naras together publish at most two a second.
 */
const nicknameIntervalMs = { min: 5000, perNeighbour: 500 };

const ageBadgesIn = (flair: string): string | undefined => flair.match(/🧓|🐤/gu)?.join();

export type Announcer = ReturnType<typeof createAnnouncer>;

export function createAnnouncer(nara: ServiceContext, own: OwnState, neighbourhood: Neighbourhood) {
  const { me, clock, random } = nara;
  const heyThereListeners = createListeners<void>(nara.log);
  let cancelJoining: Cancel = () => {};
  /** Whether the hey_there is waiting only for its random delay. */
  let isInJitter = false;
  let publishesNewspapers = false;
  let cancelNextHeartbeat: Cancel = () => {};
  let lastHeyThereMs: number | undefined;
  /**
   * When the last heartbeat or hey_there was sent. This uses the wall clock, which keeps running
   * while the machine is suspended.
   */
  let lastHeartbeatNs: bigint | undefined;
  /**
   * The number of consecutive heartbeats that could not be sent. After two, Go naras consider this
   * nara MISSING.
   */
  let missedHeartbeats = 0;
  let isWaitingForGoNaras = false;
  /** Until this monotonic time, only heartbeats are sent. */
  let holdUntilMs = 0;
  let announcedAddress: string | undefined;
  let cancelAddressChange: Cancel = () => {};
  let omitsChau = false;
  let publishedBadges: string | undefined;
  /** The nickname in the last newspaper, or undefined before the first newspaper. */
  let publishedNickname: string | undefined;
  let lastNewspaperMs = 0;
  let hasNewcomer = false;
  const lastWill = createLastWill(nara);
  const mayPublishKey = createRateLimit(clock, 100);

  /** In gossip mode, a nara does not use the plaza, and sends its events only in zines. */
  const gossipsOnly = (): boolean => nara.settings.transport.mode() === "gossip";
  const canSend = (): boolean => (nara.plaza.isOpen() && !isWaitingForGoNaras) || gossipsOnly();
  const hasGoNeighbours = (): boolean => nara.lives.runningGoNaras().length > 0;
  /**
   * While the plaza is down but the mesh works, heartbeats in zines keep this nara online for Go
   * naras.
   */
  const canGossipHeartbeat = (): boolean =>
    !nara.plaza.isOpen() &&
    nara.mesh.unreachableReason() === undefined &&
    missedHeartbeats < 2 &&
    hasGoNeighbours();
  const holdMessages = (heartbeatInMs: number): void => {
    holdUntilMs = Math.max(holdUntilMs, clock.monotonicMs() + heartbeatInMs + holdAfterHeartbeatMs);
  };

  /**
   * Records that this nara has just shown itself to be online, and schedules the next heartbeat.
   */
  const scheduleHeartbeat = (untilNextMs = heartbeatDelayMs(random.fraction())): void => {
    cancelNextHeartbeat();
    // Record nothing if the message could not be sent. A heartbeat is sent again when the plaza
    // reconnects.
    if (canSend() || canGossipHeartbeat()) [lastHeartbeatNs, missedHeartbeats] = [clock.nowNs(), 0];
    cancelNextHeartbeat = nara.after(untilNextMs, () => {
      missedHeartbeats += 1;
      sendHeartbeat();
    });
  };

  const sendHeartbeat = (): void => {
    if (canSend() || canGossipHeartbeat()) nara.emit(social, heartbeatPayload(me.name));
    scheduleHeartbeat();
  };

  /**
   * Sends a heartbeat now, and a second heartbeat shortly after in case the first is lost. Other
   * messages are held meanwhile.
   * If there are Go naras, the first heartbeat is unsigned, so that no zine forwards it. A Go nara
   * would count a restart if the heartbeat reached it too early through a zine.
   */
  const sendHeartbeatsFirst = (): void => {
    if (canSend() && hasGoNeighbours()) {
      nara.publish(social, newSyncEvent("social", clock.nowNs(), heartbeatPayload(me.name)));
      scheduleHeartbeat(goMaintenanceMs);
    } else sendHeartbeat();
    nara.after(holdAfterHeartbeatMs / 2, sendHeartbeat);
    holdMessages(0);
  };

  /**
   * Sends heartbeats if this nara has been silent for too long.
   *
   * @returns How long other messages must still be held, in milliseconds.
   */
  const breakSilence = (): number => {
    const silenceMs = msOf(clock.nowNs() - (lastHeartbeatNs ?? clock.nowNs()));
    if (silenceMs > maxSilenceMs) sendHeartbeatsFirst();
    return Math.max(0, holdUntilMs - clock.monotonicMs());
  };

  const sendHeyThere = (): void => {
    const nowMs = clock.monotonicMs();
    if (lastHeyThereMs !== undefined && nowMs - lastHeyThereMs <= minHeyThereIntervalMs) return;
    lastHeyThereMs = nowMs;
    own.noteAnnouncement();
    own.addBuzz(buzzOf.ownHeyThere);
    announcedAddress = nara.mesh.announcedAddress();
    nara.emit(heyThere, heyTherePayload({ ...me, meshIp: announcedAddress ?? "" }));
    heyThereListeners.notify();
    scheduleHeartbeat(goReconnectMs);
    lastWill.renew();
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
   * Announces this nara after the plaza has connected. After a restart or a long outage, this nara
   * first waits until all Go naras have reconnected. Otherwise, the Go naras that reconnect late
   * would receive this nara's events through zines, and would count an extra restart
   * (presence-and-life.md §5, Mark online).
   */
  const join = (): void => {
    cancelJoining();
    isInJitter = false;
    const wasAbsent = missedHeartbeats >= 2 || lastHeyThereMs === undefined;
    isWaitingForGoNaras = wasAbsent && hasGoNeighbours();
    if (isWaitingForGoNaras) {
      holdMessages(goReconnectMs);
      cancelJoining = nara.after(goReconnectMs, greet);
    } else greet();
  };

  const greet = (): void => {
    isWaitingForGoNaras = false;
    // After a reconnect, send heartbeats first, because the last ones may have been lost with the
    // old connection.
    if (lastHeyThereMs !== undefined) sendHeartbeatsFirst();
    const waitMs = breakSilence();
    isInJitter = waitMs === 0;
    cancelJoining = nara.after(waitMs + random.fraction() * (joinJitterMs - waitMs), announce);
  };

  const announce = (): void => {
    isInJitter = false;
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
  };

  /**
   * Handles a change of the mesh connection. Sends a hey_there if the address differs from the
   * announced one.
   */
  const announceAddress = (): void => {
    cancelAddressChange();
    if (lastHeyThereMs === undefined) return;
    // The server stores the last will (see `createLastWill`) per connection, so a new connection
    // needs a new last will.
    lastWill.renew();
    if (nara.mesh.announcedAddress() === announcedAddress) return;
    cancelAddressChange = nara.after(addressDebounceMs, () => {
      if (!nara.plaza.isOpen() || !canSend() || nara.mesh.announcedAddress() === announcedAddress)
        return;
      // Send a heartbeat first. An observer that has just reconnected would otherwise count the
      // hey_there as a restart.
      sendHeartbeat();
      sendHeyThere();
    });
  };

  const sayChau = (): void => {
    if (omitsChau) return;
    // Before the first hey_there, nobody has the key to verify a chau, yet others would still
    // forward it for minutes.
    if (lastHeyThereMs === undefined) return;
    nara.emit(chau, chauPayload(me));
    lastWill.withdraw();
  };

  // If a chau for this nara arrives while it is still running, refute the chau by sending
  // heartbeats. This happens when the server publishes the last will by mistake.
  nara.ingestion.setValidator(chau, ({ payload, tsNs }) => {
    // A chau that predates the last heartbeat needs no refutation. It may be from before a restart.
    const isOutdated = lastHeartbeatNs === undefined || tsNs < lastHeartbeatNs;
    if (payload.From !== me.name || isOutdated) return undefined;
    sendHeartbeatsFirst();
    return "false_about_me";
  });
  // A neighbour needs this nara's key to verify a message, but may have missed the hey_there. If
  // this nara has no mesh address, the neighbour cannot request the key. So this nara publishes a
  // newspaper, which contains the key.
  nara.onContact((name) => {
    if (nara.settings.preferences.readOnly || nara.mesh.announcedAddress() !== undefined) return;
    if (mayPublishKey(name, 1)) publishNewspaper();
  });
  // Neighbours drop a message unless they have its author's key, so send a pending hey_there first.
  nara.customEmits.add(() => {
    if (!isInJitter) return;
    cancelJoining();
    announce();
  });
  nara.plaza.onOpen(join);
  const stopWatchingMesh = nara.mesh.onChange(announceAddress);

  return {
    /**
     * Handles the end of an offline interval, after which others may consider this nara MISSING.
     */
    resumed(): void {
      if (nara.plaza.isOpen()) breakSilence();
    },
    /**
     * Records that a newcomer has sent a hey_there. It can learn this nara's nickname only from a
     * newspaper.
     */
    neighbourArrived(): void {
      hasNewcomer = true;
    },
    /**
     * Publishes a throttled extra newspaper if the nickname has changed, or if a newcomer lacks it.
     * Call this every second.
     */
    shareNickname(nickname: string): void {
      if (publishedNickname === undefined || !nara.plaza.isOpen()) return;
      const isChanged = nickname !== publishedNickname;
      if (!isChanged && !(hasNewcomer && nickname !== "")) return;
      const onlineCount = isChanged ? 0 : neighbourhood.all().filter(isOnline).length;
      const intervalMs = Math.max(
        nicknameIntervalMs.min,
        onlineCount * nicknameIntervalMs.perNeighbour,
      );
      if (clock.monotonicMs() - lastNewspaperMs >= intervalMs) publishNewspaper();
    },
    /** Announces this nara again after it has left read-only mode. */
    endReadOnly(): void {
      if (!canSend()) return;
      sendHeartbeatsFirst();
      nara.after(holdAfterHeartbeatMs, sendHeyThere);
    },
    /**
     * Suppresses the chau and withdraws the last will, because this nara continues on another
     * device or worker.
     */
    omitChau(): void {
      omitsChau = true;
      lastWill.withdraw();
    },
    /**
     * Returns whether howdys and zines must wait, because others may still consider this nara
     * absent and would count them as a restart.
     */
    isHoldingMessages: (): boolean => clock.monotonicMs() < holdUntilMs,
    canGossipHeartbeat,
    sendHeartbeat,
    /**
     * Returns whether the first hey_there is being held. No ping event may be sent until then,
     * because it would mark this nara as online and so hide its restart.
     */
    isFirstHeyThereDelayed: (): boolean => lastHeyThereMs === undefined && holdUntilMs > 0,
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
 * The maximum jitter in either direction, so that naras that started together do not send
 * heartbeats in step.
 */
const jitterMs = 10_000;

/**
 * Returns the delay until the next heartbeat, in milliseconds.
 *
 * @param fraction A fresh random number in [0, 1).
 */
export const heartbeatDelayMs = (fraction: number): number =>
  heartbeatPeriodMs + (2 * fraction - 1) * jitterMs;

const lastWillRenewalMs = 15_000;
/**
 * How far in the future a last will (see `createLastWill`) is dated. A chau takes effect only if it
 * is later than every other event about its author (presence-and-life.md, section "Traps"). The
 * last will is therefore dated at its next renewal (15 s ahead), plus 10 s for clock skew.
 */
const lastWillAheadNs = 25_000_000_000n;

/**
 * Maintains this nara's last will: a signed chau that the relay (the part of the server that
 * forwards mesh requests) publishes if the nara disappears, for example because the browser quits
 * (docs/explanation/hosts.md).
 */
function createLastWill(nara: ServiceContext) {
  const { setLastWill } = nara.mesh;
  if (setLastWill === undefined) return { renew: () => {}, withdraw: () => {} };
  let cancelNext: Cancel = () => {};
  const renew = (): void => {
    cancelNext();
    cancelNext = nara.after(lastWillRenewalMs, renew);
    const signed = nara.sign(chau, chauPayload(nara.me), {
      atNs: nara.clock.nowNs() + lastWillAheadNs,
    });
    if (signed.ok) setLastWill(encodeSyncEvent(signed.value));
  };
  return {
    /**
     * Sends a fresh last will to the relay now, and then periodically until `withdraw` is called.
     */
    renew,
    /** Deletes the last will at the relay. */
    withdraw(): void {
      cancelNext();
      setLastWill(undefined);
    },
  };
}
