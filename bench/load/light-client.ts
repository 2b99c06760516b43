/**
 * A light client is a cheap imitation of a nara, for load tests. It connects and reconnects with
 * the code of a real nara, and sends the same correctly signed traffic on the plaza
 * (light-presence.ts) and on the mesh (light-mesh.ts). It also runs the real sync and mail services
 * (light-user.ts).
 *
 * To save CPU time, it verifies nothing and shares one ledger with the other light clients of its
 * village (light-village.ts). It does not play games, forward postcards or vote.
 */

import { socketUrl } from "../../src/adapters/plaza/plaza-url.ts";
import { connectToServer } from "../../src/adapters/server-connection.ts";
import type { Ports } from "../../src/nara/base/ports.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import type { Identity } from "../../src/nara/identity/identity.ts";
import { createTimers } from "../../src/nara/runtime/timers.ts";
import { startLightMesh } from "./light-mesh.ts";
import type { LightNara } from "./light-nara.ts";
import { startLightPresence } from "./light-presence.ts";
import { startLightUser } from "./light-user.ts";
import type { LightVillage } from "./light-village.ts";
import type { VisitorSockets } from "./visitor-socket.ts";

export interface LightClientDeps
  extends Pick<Ports, "clock" | "random" | "crypto">,
    VisitorSockets {
  /** The base URL of the server. */
  readonly server: string;
  readonly identity: Identity;
  villageAt(number: number): LightVillage;
}

export async function startLightClient(deps: LightClientDeps) {
  const { server, identity, clock } = deps;
  const keyPair = deps.crypto.keyPair(identity.soul.seed);
  const urls = { plazaUrl: socketUrl("mqtt", server), relayUrl: socketUrl("tunnel", server) };
  const connection = connectToServer({ ...deps, ...urls, keyPair });
  const startedMs = clock.monotonicMs();
  const nara: LightNara = {
    ...connection,
    ...createTimers(clock, console),
    clock,
    random: deps.random,
    me: { ...identity, keyPair, publicKey: encodeBase64(keyPair.publicKey) },
    village: () => deps.villageAt(connection.mesh.village()),
    uptimeS: () => Math.floor((clock.monotonicMs() - startedMs) / 1000),
  };
  const plaza = startLightPresence(nara, deps);
  startLightMesh(nara);
  return {
    user: await startLightUser(nara, deps.crypto),
    isOnline: () =>
      plaza.state().state === "open" && connection.mesh.unreachableReason() === undefined,
  };
}
