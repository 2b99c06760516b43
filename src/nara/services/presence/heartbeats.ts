/**
 * Keeps this nara online in the eyes of others (docs/reference/protocol/presence-and-life.md).
 *
 * A nara publishes a heartbeat (the social event `still-here`) about every 125 s. Go naras, which
 * run the reference implementation, store every heartbeat that they hear, so most go to a topic that
 * they do not read. But they mark a silent peer as MISSING, and count its next message as a restart
 * (§5; docs/explanation/trust-and-life.md). So they get a heartbeat in these cases:
 *
 * | case | because a Go nara |
 * |---|---|
 * | after an interruption, before any other message | marks the author as online without counting a restart |
 * | a Go nara has joined | may have no recent event of this nara |
 * | without a public address: every 25 minutes | waits an hour for such a nara (`announcedTransportMode`) |
 * | with a public address: while no Go nara calls it | pings a peer after 300 s of silence, and may fail |
 */
import { msOf } from "../../base/nanoseconds.ts";
import type { Cancel } from "../../base/ports.ts";
import { heartbeatPayload, social } from "../../events/social.ts";
import { newSyncEvent } from "../../events/sync-event.ts";
import { heartbeatPeriodMs, livenessTtlMs } from "../../life/evidence.ts";
import { goMaintenanceMs, goReconnectMs, looksLikeGoNara } from "../../life/go-naras.ts";
import type { ServiceContext } from "../../runtime/service.ts";

export interface Heartbeats {
  /** Sends a heartbeat that Go naras hear too, if possible, and schedules the next one. */
  send(): void;
  /** Sends a heartbeat for a Go nara that has joined. Throttled, because it may be flapping. */
  greetGoNara(): void;
  /** Records that a nara has sent this nara a request over the mesh. */
  noteCaller(name: string): void;
  /**
   * Sends a heartbeat now, and a second heartbeat shortly after in case the first is lost. Other
   * messages are held meanwhile.
   * If there are Go naras, the first heartbeat is unsigned, so that no zine forwards it. A Go nara
   * would count a restart if the heartbeat reached it too early through a zine.
   */
  sendFirst(): void;
  /** Records that this nara has just shown itself to be online, and schedules a heartbeat. */
  heyThereSent(): void;
  /**
   * Sends heartbeats if this nara has been silent for too long.
   *
   * @returns How long other messages must still be held, in milliseconds.
   */
  breakSilence(): number;
  /** Holds other messages until a heartbeat that is due in `heartbeatInMs` has taken effect. */
  hold(heartbeatInMs: number): void;
  /** Returns the monotonic time until which messages are held, or undefined if they never were. */
  heldUntilMs(): number | undefined;
  /**
   * When the last heartbeat or hey_there was sent. This uses the wall clock, which keeps running
   * while the machine is suspended.
   */
  lastSentNs(): bigint | undefined;
  /** Returns whether two heartbeats in a row were missed, so Go naras consider this nara MISSING. */
  haveLapsed(): boolean;
  /**
   * While the plaza is down but the mesh works, Go naras can still ping this nara, so it does not
   * count as absent. That ends with an outage of the mesh, because the relay may then have published
   * the last will.
   */
  canGossip(): boolean;
}

/**
 * After a longer silence, others may consider this nara MISSING, so it must send a heartbeat before
 * any other message (presence-and-life.md §5, Every 1 s).
 */
const maxSilenceMs = livenessTtlMs - 30_000;
/** The period for Go naras, if this nara has no public address. One heartbeat may be lost. */
const goPeriodMs = 25 * 60_000;
/** How long other messages are held after such a heartbeat, until all naras have processed it. */
export const holdAfterHeartbeatMs = 3000;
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

export const hasGoNeighbours = (nara: ServiceContext): boolean =>
  nara.lives.runningGoNaras().length > 0;

/** @param canSend Returns whether this nara may currently use its usual transport. */
export function createHeartbeats(nara: ServiceContext, canSend: () => boolean): Heartbeats {
  const { me, clock, random } = nara;
  let cancelNext: Cancel | undefined;
  let lastSentNs: bigint | undefined;
  let missedCount = 0;
  let heldUntilMs: number | undefined;
  /** When Go naras last heard from this nara, or undefined if they need the next heartbeat. */
  let heardByGoAtNs: bigint | undefined;
  let greetedGoAtMs: number | undefined;
  /** Whether the mesh has been down since the last heartbeat or hey_there on the plaza. */
  let hasLostMesh = false;
  nara.mesh.onChange(() => {
    hasLostMesh ||= nara.mesh.unreachableReason() !== undefined;
  });

  const isDueForGo = (): boolean => {
    const periodMs = nara.mesh.announcedAddress() === undefined ? goPeriodMs : heartbeatPeriodMs;
    return (
      heardByGoAtNs === undefined || msOf(clock.nowNs() - heardByGoAtNs) >= periodMs - jitterMs
    );
  };

  const haveLapsed = (): boolean => missedCount >= 2;
  const canGossip = (): boolean =>
    !nara.plaza.isOpen() &&
    nara.mesh.unreachableReason() === undefined &&
    !hasLostMesh &&
    !haveLapsed() &&
    hasGoNeighbours(nara);

  const hold = (heartbeatInMs: number): void => {
    const untilMs = clock.monotonicMs() + heartbeatInMs + holdAfterHeartbeatMs;
    heldUntilMs = Math.max(heldUntilMs ?? 0, untilMs);
  };

  const schedule = (untilNextMs: number): void => {
    cancelNext?.();
    if (canSend()) hasLostMesh = nara.mesh.unreachableReason() !== undefined;
    // Record nothing if the message could not be sent. A heartbeat is sent again when the plaza
    // reconnects.
    if (canSend() || canGossip()) [lastSentNs, missedCount] = [clock.nowNs(), 0];
    cancelNext = nara.after(untilNextMs, () => {
      missedCount += 1;
      sendTo(isDueForGo() ? "all" : "ours");
    });
  };

  const sendTo = (audience: "all" | "ours"): void => {
    if (canSend() || canGossip()) nara.emit(social, heartbeatPayload(me.name), { audience });
    if (canSend() && audience === "all") heardByGoAtNs = clock.nowNs();
    schedule(heartbeatDelayMs(random.fraction()));
  };
  const send = (): void => sendTo("all");

  const sendFirst = (): void => {
    if (canSend() && hasGoNeighbours(nara)) {
      nara.publish(social, newSyncEvent("social", clock.nowNs(), heartbeatPayload(me.name)));
      heardByGoAtNs = clock.nowNs();
      schedule(goMaintenanceMs);
    } else send();
    nara.after(holdAfterHeartbeatMs / 2, () => {
      send();
      // Some Go naras may reconnect later, and a last will may be dated after this heartbeat.
      heardByGoAtNs = undefined;
    });
    hold(0);
  };

  return {
    send,
    sendFirst,
    greetGoNara() {
      if (greetedGoAtMs !== undefined && clock.monotonicMs() - greetedGoAtMs < goPeriodMs) return;
      greetedGoAtMs = clock.monotonicMs();
      send();
    },
    noteCaller(name) {
      const caller = nara.neighbourStore.get(name);
      if (nara.mesh.announcedAddress() === undefined) return;
      if (heardByGoAtNs !== undefined && caller !== undefined && looksLikeGoNara(nara, caller))
        heardByGoAtNs = clock.nowNs();
    },
    heyThereSent() {
      if (lastSentNs === undefined) heardByGoAtNs = clock.nowNs();
      schedule(goReconnectMs);
    },
    breakSilence() {
      const silenceMs = msOf(clock.nowNs() - (lastSentNs ?? clock.nowNs()));
      if (silenceMs > maxSilenceMs) sendFirst();
      return Math.max(0, (heldUntilMs ?? 0) - clock.monotonicMs());
    },
    hold,
    heldUntilMs: () => heldUntilMs,
    lastSentNs: () => lastSentNs,
    haveLapsed,
    canGossip,
  };
}
