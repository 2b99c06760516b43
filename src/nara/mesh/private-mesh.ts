/**
 * A private mesh connects the naras of a server that has no mesh ports, but whose plaza Go naras can
 * join. A Go nara abandons a postcard at the first address that it cannot reach. Members therefore
 * announce no address, look each other up at their relay, and send no requests to outsiders. To a Go
 * nara, they are naras without a mesh.
 */
import type { Clock, MeshTransport } from "../base/ports.ts";
import { TokenBucket } from "../base/token-bucket.ts";
import type { PeerRegistry } from "./peers.ts";
import { isPrivateAddress } from "./wire/protocol.ts";

/** Bounds the look-ups that Sybil identities can cause. A peer's next newspaper causes a retry. */
const lookUpRate = { burst: 100, perSecond: 2 };

interface PeerLocatorDeps {
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly transport: Pick<MeshTransport, "address" | "hints">;
  readonly peers: PeerRegistry;
}

/** Returns a function that requests a peer's address from the relay, if the mesh is private. */
export function createPeerLocator({ clock, transport, peers }: PeerLocatorDeps) {
  const lookUps = new TokenBucket(lookUpRate, clock);
  return async (name: string): Promise<void> => {
    if (!isPrivateAddress(transport.address()) || peers.isProven(name) || !lookUps.take()) return;
    const [peer] = (await transport.hints?.(name)) ?? [];
    if (isPrivateAddress(peer?.meshIp)) peers.setProven(name, peer?.meshIp);
  };
}
