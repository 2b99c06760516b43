/**
 * Pings a silent neighbour before it is marked as missing. If it answers, it is online
 * (docs/reference/protocol/presence-and-life.md §5, Verification ping).
 */

import { ping } from "../../events/ping.ts";
import { canCall } from "../../neighbours/reachable.ts";
import { changeNeighbour, nowS, type PresenceState } from "./state.ts";

export interface Verification {
  /**
   * Whether the neighbour answers now, or has answered within the last minute. False if it cannot
   * be called. An answer marks it as online, and is emitted as a `ping` event.
   */
  isAlive(name: string): Promise<boolean>;
  forget(name: string): void;
}

/** A neighbour is pinged at most once in this time. Until then, the last result is valid (§5). */
const resultValidMs = 60_000;

interface SentPing {
  readonly sentAtMs: number;
  readonly isAnswered: Promise<boolean>;
}

export function createVerification(
  state: Pick<PresenceState, "nara" | "neighbourhood" | "listener">,
): Verification {
  const { nara, neighbourhood } = state;
  const { clock, me, mesh } = nara;
  const lastPings = new Map<string, SentPing>();

  const sendPing = async (name: string): Promise<boolean> => {
    const answer = await mesh.client.pingProvenAddress(name);
    const known = neighbourhood.get(name);
    if (!answer.ok || known === undefined) return false;
    const life = { ...known.life, online: "ONLINE", lastSeenS: nowS(state) } as const;
    changeNeighbour(state, { ...known, life });
    const rtt = Math.round(answer.value.rttMs * 10) / 10;
    // A ping event with a round trip of 0 ms is invalid (presence-and-life §5).
    if (rtt > 0) {
      nara.emit(ping, { observer: me.name, observer_id: "", target: name, target_id: "", rtt });
    }
    return true;
  };

  return {
    isAlive(name) {
      if (name === me.name || !canCall(nara, name)) return Promise.resolve(false);
      const nowMs = clock.monotonicMs();
      const last = lastPings.get(name);
      if (last !== undefined && nowMs - last.sentAtMs < resultValidMs) return last.isAnswered;
      const isAnswered = sendPing(name);
      lastPings.set(name, { sentAtMs: nowMs, isAnswered });
      return isAnswered;
    },
    forget: (name) => void lastPings.delete(name),
  };
}
