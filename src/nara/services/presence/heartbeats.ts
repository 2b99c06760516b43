/**
 * Keeps this nara online in the eyes of others (docs/reference/protocol/presence-and-life.md).
 *
 * Go naras, which run the reference implementation, mark a peer as MISSING after 300 s without an
 * event, and count its next message as a restart. They may be unable to ping ours, so this module
 * prevents false restarts in two ways (§5; docs/explanation/trust-and-life.md):
 *
 * - It publishes a heartbeat (the social event `still-here`) about every 125 s. A heartbeat on the
 *   plaza marks its author as online without counting a restart.
 * - After an interruption, it sends heartbeats first, and holds all other messages until those have
 *   taken effect.
 */
import { msOf } from "../../base/nanoseconds.ts";
import type { Cancel } from "../../base/ports.ts";
import { heartbeatPayload, social } from "../../events/social.ts";
import { newSyncEvent } from "../../events/sync-event.ts";
import { heartbeatPeriodMs, livenessTtlMs } from "../../life/evidence.ts";
import { goMaintenanceMs } from "../../life/go-naras.ts";
import type { ServiceContext } from "../../runtime/service.ts";

export interface Heartbeats {
  /** Sends a heartbeat if possible, and schedules the next one. */
  send(): void;
  /**
   * Sends a heartbeat now, and a second heartbeat shortly after in case the first is lost. Other
   * messages are held meanwhile.
   * If there are Go naras, the first heartbeat is unsigned, so that no zine forwards it. A Go nara
   * would count a restart if the heartbeat reached it too early through a zine.
   */
  sendFirst(): void;
  /**
   * Records that this nara has just shown itself to be online, and schedules the next heartbeat.
   */
  schedule(untilNextMs: number): void;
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
   * While the plaza is down but the mesh works, heartbeats in zines keep this nara online for Go
   * naras.
   */
  canGossip(): boolean;
}

/**
 * After a longer silence, others may consider this nara MISSING, so it must send a heartbeat before
 * any other message (presence-and-life.md §5, Every 1 s).
 */
const maxSilenceMs = livenessTtlMs - 30_000;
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

  const haveLapsed = (): boolean => missedCount >= 2;
  const canGossip = (): boolean =>
    !nara.plaza.isOpen() &&
    nara.mesh.unreachableReason() === undefined &&
    !haveLapsed() &&
    hasGoNeighbours(nara);

  const hold = (heartbeatInMs: number): void => {
    const untilMs = clock.monotonicMs() + heartbeatInMs + holdAfterHeartbeatMs;
    heldUntilMs = Math.max(heldUntilMs ?? 0, untilMs);
  };

  const schedule = (untilNextMs: number): void => {
    cancelNext?.();
    // Record nothing if the message could not be sent. A heartbeat is sent again when the plaza
    // reconnects.
    if (canSend() || canGossip()) [lastSentNs, missedCount] = [clock.nowNs(), 0];
    cancelNext = nara.after(untilNextMs, () => {
      missedCount += 1;
      send();
    });
  };

  const send = (): void => {
    if (canSend() || canGossip()) nara.emit(social, heartbeatPayload(me.name));
    schedule(heartbeatDelayMs(random.fraction()));
  };

  const sendFirst = (): void => {
    if (canSend() && hasGoNeighbours(nara)) {
      nara.publish(social, newSyncEvent("social", clock.nowNs(), heartbeatPayload(me.name)));
      schedule(goMaintenanceMs);
    } else send();
    nara.after(holdAfterHeartbeatMs / 2, send);
    hold(0);
  };

  return {
    send,
    sendFirst,
    schedule,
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
