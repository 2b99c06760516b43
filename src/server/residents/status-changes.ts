/** Signs the status changes that a server tells its residents. */
import type { Crypto } from "../../nara/base/ports.ts";
import { newSyncEvent, type SyncEvent, signSyncEvent } from "../../nara/events/sync-event.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import type { OnlineState } from "../../nara/identity/looks.ts";
import type { Nara } from "../../nara/nara.ts";

/** A resident whose beliefs the server reads. */
export type WithRuntime = Pick<Nara, "runtime">;
/** A resident to which the server gives status changes. */
export type RememberingResident = Pick<Nara, "remember" | "runtime">;

/** Returns one event, or none if the server has no residents. */
export type SignStatusChange = (subject: string, state: OnlineState, atNs: bigint) => SyncEvent[];

/** @param residents the first one signs, because it is a guide if there are any */
export function createStatusSigner(
  residents: readonly Identity[],
  crypto: Pick<Crypto, "keyPair">,
): SignStatusChange {
  const [signer] = residents;
  if (signer === undefined) return () => [];
  const keys = crypto.keyPair(signer.soul.seed);
  /** All residents get the same events, so each is signed only once. */
  const signedById = new Map<string, SyncEvent>();

  return (subject, state, atNs) => {
    const fields = { observer: signer.name, subject, type: "status-change", importance: 2n };
    const event = newSyncEvent("observation", atNs, { ...fields, online_state: state });
    const signed = signedById.get(event.id) ?? signSyncEvent(event, signer.name, keys);
    signedById.set(event.id, signed);
    return [signed];
  };
}
