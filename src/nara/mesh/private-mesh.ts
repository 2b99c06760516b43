/**
 * The private mesh connects the naras of one server or cluster, whether or not outside naras can
 * reach them. A Go nara abandons a postcard at an address that it cannot reach, and keeps pinging
 * that address instead of its other peers. Private addresses are therefore never announced or passed
 * on, and naras look them up at their relay.
 *
 * A nara whose own address is private sends no requests to outside naras, except to return a stray
 * postcard. To them, it is a nara without a mesh.
 */
import type { Clock, MeshTransport } from "../base/ports.ts";
import { TokenBucket } from "../base/token-bucket.ts";
import type { PeerRegistry } from "./peers.ts";
import { isPrivateAddress } from "./wire/protocol.ts";

/** Bounds the look-ups that Sybil identities can cause. A peer's next message causes a retry. */
const lookUpRate = { burst: 200, perSecond: 5 };

interface PeerLocatorDeps {
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly transport: Pick<MeshTransport, "unreachableReason" | "hints">;
  readonly peers: PeerRegistry;
}

/** Returns a function that requests a peer's private address, unless it has a usable address. */
export function createPeerLocator({ clock, transport, peers }: PeerLocatorDeps) {
  const lookUps = new TokenBucket(lookUpRate, clock);
  const pending = new Set<string>();
  return async (name: string): Promise<void> => {
    const isNeeded = !peers.isProven(name) && !pending.has(name);
    if (!isNeeded || transport.unreachableReason() !== undefined || !lookUps.take()) return;
    pending.add(name);
    const [peer] = (await transport.hints?.(name)) ?? [];
    pending.delete(name);
    if (isPrivateAddress(peer?.meshIp)) peers.setProven(name, peer?.meshIp);
  };
}
