/** The context and helpers that the modules of a light client (light-client.ts) share. */
import type { ServerConnection } from "../../src/adapters/server-connection.ts";
import type { KeyPair, Ports } from "../../src/nara/base/ports.ts";
import { type SyncEvent, signSyncEvent } from "../../src/nara/events/sync-event.ts";
import type { Identity } from "../../src/nara/identity/identity.ts";
import { chattiness } from "../../src/nara/neighbours/buzz.ts";
import type { Timers } from "../../src/nara/runtime/timers.ts";
import type { LightNeighbour, LightVillage } from "./light-village.ts";

export interface LightNara extends ServerConnection, Timers, Pick<Ports, "clock" | "random"> {
  readonly me: Identity & { readonly keyPair: KeyPair; readonly publicKey: string };
  village(): LightVillage;
  uptimeS(): number;
}

export const signedBy = ({ me }: LightNara, event: SyncEvent): SyncEvent =>
  signSyncEvent(event, me.name, me.keyPair);

/**
 * Returns the chattiness of a real nara in a quiet village: 100 for the first two minutes, and then
 * 20.
 */
export const chattinessOf = (nara: LightNara): number =>
  chattiness({ buzz: 0, load: 0, booting: nara.uptimeS() < 125 });

export const settledChattiness = chattiness({ buzz: 0, load: 0, booting: false });

export const othersOf = ({ me, village }: LightNara): readonly LightNeighbour[] =>
  [...village().neighbours.values()].filter(({ name }) => name !== me.name);
