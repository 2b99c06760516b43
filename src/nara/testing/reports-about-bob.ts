/**
 * Test events about the restarts and online state of a nara named bob. All times are Unix seconds.
 */
import { nsOfS } from "../base/nanoseconds.ts";
import { naraObservation } from "../events/checkpoint.ts";
import type { ObservationPayload } from "../events/observation.ts";
import { newSyncEvent, type SyncEvent, type SyncEventOf } from "../events/sync-event.ts";

/** Returns an observation about bob whose emitter is its observer, carol by default. */
export const reportAt = (atS: number, fields: Partial<ObservationPayload>): SyncEvent => {
  const payload = { observer: "carol", subject: "bob", importance: 3n, ...fields };
  const event = newSyncEvent("observation", nsOfS(BigInt(atS)), payload);
  return { ...event, emitter: payload.observer, sig: "signature" };
};

export const changeAt = (atS: number, online_state: string): SyncEvent =>
  reportAt(atS, { type: "status-change", importance: 2n, online_state });

export const restartAt = (atS: number, restart: number, observer = "carol"): SyncEvent =>
  reportAt(atS, {
    observer,
    type: "restart",
    start_time: 100n,
    restart_num: BigInt(restart),
    last_restart: BigInt(atS),
  });

export const saidAt = (atS: number, kind: "hey-there" | "chau"): SyncEvent => ({
  ...newSyncEvent(kind, nsOfS(BigInt(atS)), { From: "bob", PublicKey: "key" }),
  emitter: "bob",
});

export const checkpointAt = (
  atS: number,
  uptimeS: number,
  restarts: number,
): SyncEventOf<"checkpoint"> =>
  newSyncEvent("checkpoint", nsOfS(BigInt(atS)), {
    subject: "bob",
    as_of_time: BigInt(atS),
    observation: {
      ...naraObservation.zero(),
      start_time: 50n,
      total_uptime: BigInt(uptimeS),
      restarts: BigInt(restarts),
    },
  });
