import Socket from "ws";
import { createSystemClock } from "../../src/adapters/clock.ts";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { createTunnelClient } from "../../src/adapters/mesh/tunnel-client.ts";
import { socketUrl } from "../../src/adapters/plaza/plaza-url.ts";
import { createSystemRandom } from "../../src/adapters/random.ts";
import { mintIdentity } from "../../src/nara/identity/identity.ts";

/** Reserves a name on a server for a new key. */
export async function takeName(name: string, serverUrl: string): Promise<void> {
  const random = createSystemRandom();
  const { id, soul } = mintIdentity(random.bytes(32));
  const tunnel = createTunnelClient({
    url: socketUrl("tunnel", serverUrl),
    identity: { name, id, keyPair: createNobleCrypto().keyPair(soul.seed) },
    clock: createSystemClock(),
    random,
    openSocket: (url, protocol) => new Socket(url, protocol) as unknown as WebSocket,
  });
  await new Promise<void>((resolve) => tunnel.onChange(resolve));
  const error = tunnel.unreachableReason();
  tunnel.stop();
  if (error !== undefined) throw new Error(error);
}
