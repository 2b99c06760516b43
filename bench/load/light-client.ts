/**
 * A light client connects and reconnects with the code of a real nara. It sends what a real one sends, correctly
 * signed, on the plaza (light-presence.ts) and on the mesh (light-mesh.ts). It verifies nothing, and has no memory of
 * its own (light-village.ts). It plays no games, carries no postcards and does not vote. Its sync and its
 * letters are real (light-user.ts).
 */
import { connectToServer, socketUrl } from "../../src/adapters/server-connection.ts";
import type { Ports } from "../../src/nara/base/ports.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import type { Identity } from "../../src/nara/identity/identity.ts";
import { createTimers } from "../../src/nara/runtime/timers.ts";
import { startLightMesh } from "./light-mesh.ts";
import type { LightNara } from "./light-nara.ts";
import { startLightPresence } from "./light-presence.ts";
import { startLightUser } from "./light-user.ts";
import type { LightVillage } from "./light-village.ts";

export interface LightClientParts extends Pick<Ports, "clock" | "random" | "crypto"> {
  /** The web address. */
  readonly server: string;
  readonly identity: Identity;
  readonly WebSocket: typeof WebSocket;
  villageAt(number: number): LightVillage;
}

export async function startLightClient(parts: LightClientParts) {
  const { server, identity, clock } = parts;
  const keyPair = parts.crypto.keyPair(identity.soul.seed);
  const urls = { plazaUrl: socketUrl("mqtt", server), relayUrl: socketUrl("tunnel", server) };
  const connection = connectToServer({ ...parts, ...urls, keyPair });
  const startedMs = clock.monotonicMs();
  const nara: LightNara = {
    ...connection,
    ...createTimers(clock, console),
    clock,
    random: parts.random,
    me: { ...identity, keyPair, publicKey: encodeBase64(keyPair.publicKey) },
    village: () => parts.villageAt(connection.mesh.village()),
    uptimeS: () => Math.floor((clock.monotonicMs() - startedMs) / 1000),
  };
  const plaza = startLightPresence(nara);
  startLightMesh(nara);
  return {
    user: await startLightUser(nara, parts.crypto),
    isOnline: () => plaza.state().state === "open" && connection.mesh.trouble() === "",
  };
}
