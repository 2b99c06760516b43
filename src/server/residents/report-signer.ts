/** Signs the reports that a server gives to its residents, from what it has stored or seen itself. */
import { nsOfS } from "../../nara/base/nanoseconds.ts";
import type { Crypto } from "../../nara/base/ports.ts";
import type { ObservationPayload } from "../../nara/events/observation.ts";
import { newSyncEvent, type SyncEvent, signSyncEvent } from "../../nara/events/sync-event.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import type { OnlineState } from "../../nara/identity/looks.ts";
import type { Nara } from "../../nara/nara.ts";
import type { LifeFacts } from "../../nara/projections/opinion.ts";

/** A resident whose beliefs the server reads. */
export type WithRuntime = Pick<Nara, "runtime">;
/** A resident to which the server gives reports. */
export type RememberingResident = Pick<Nara, "remember" | "runtime">;

/** Each function returns one event, or none if the server has no residents. */
export interface ReportSigner {
  statusChange(subject: string, state: OnlineState, atNs: bigint): SyncEvent[];
  /** Reports the last restart of this life. By default, the event has the time of that restart. */
  restart(subject: string, life: LifeFacts, atNs?: bigint): SyncEvent[];
}

/** @param residents the first one signs, because it is a guide if there are any */
export function createReportSigner(
  residents: readonly Identity[],
  crypto: Pick<Crypto, "keyPair">,
): ReportSigner {
  const [signer] = residents.map(({ name, soul }) => ({ name, keys: crypto.keyPair(soul.seed) }));
  /** All residents get the same events, so each is signed only once. */
  const signedById = new Map<string, SyncEvent>();

  const sign = (atNs: bigint, fields: Partial<ObservationPayload>): SyncEvent[] => {
    if (signer === undefined) return [];
    const event = newSyncEvent("observation", atNs, { ...fields, observer: signer.name });
    const signed = signedById.get(event.id) ?? signSyncEvent(event, signer.name, signer.keys);
    signedById.set(event.id, signed);
    return [signed];
  };

  return {
    statusChange: (subject, state, atNs) =>
      sign(atNs, { subject, type: "status-change", importance: 2n, online_state: state }),
    restart: (
      subject,
      { startTimeS, restarts, lastRestartS },
      atNs = nsOfS(BigInt(lastRestartS)),
    ) =>
      sign(atNs, {
        subject,
        type: "restart",
        importance: 3n,
        start_time: BigInt(startTimeS),
        restart_num: BigInt(restarts),
        last_restart: BigInt(lastRestartS),
      }),
  };
}
