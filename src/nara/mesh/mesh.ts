/**
 * What services use of the mesh: requests to peers, the addresses of peers, and the address of this
 * nara.
 */

import type { Guide, MeshHints, MeshTransport } from "../base/mesh-transport.ts";
import type { Cancel } from "../base/ports.ts";
import type { TierOf } from "../base/tiers.ts";
import { createMeshClient, type MeshClient, type MeshClientParts } from "./client.ts";
import { createPeerRegistry, type PeerRegistry } from "./peers.ts";
import { createResolution, type Resolution } from "./resolve-key.ts";

export interface Mesh {
  readonly client: MeshClient;
  /** The addresses of other naras. */
  readonly peers: PeerRegistry;
  readonly resolution: Resolution;
  /** The naras that the relay knows. Without a relay, the list is empty. */
  readonly hints: MeshHints;
  guides(): readonly Guide[];
  /** See `MeshTransport`. */
  readonly leaveChau: MeshTransport["leaveChau"];
  readonly findOwners: MeshTransport["findOwners"];
  /** The number of its village; 1 where there are no others. */
  village(): number;
  /** The address at which others reach this nara (`MeshIP`); "" for none. */
  address(): string;
  /** Why this nara cannot be called at the moment, for people; "" if it can be called. */
  trouble(): string;
  /** Calls `listener` when `address`, `trouble` or `guides` has changed. */
  onChange(listener: () => void): Cancel;
}

export interface MeshParts extends Omit<MeshClientParts, "send" | "peers"> {
  readonly transport: MeshTransport;
  readonly tierOf: TierOf;
}

export function createMesh(parts: MeshParts): Mesh {
  const { transport, me, clock } = parts;
  const peers = createPeerRegistry(parts.tierOf);
  const client = createMeshClient({
    ...parts,
    send: transport.send,
    peers: {
      addressesOf: peers.addressesOf,
      isProven: peers.isProven,
      removeHint: peers.removeHint,
      // If this nara itself has no connection, a missing answer says nothing about the peer.
      countMiss: (name, meshIp) => {
        if (transport.address() !== "") peers.countMiss(name, meshIp);
      },
    },
  });
  return {
    client,
    peers,
    resolution: createResolution({ me: me.name, client, clock }),
    hints: transport.hints ?? (async () => []),
    guides: transport.guides ?? (() => []),
    leaveChau: transport.leaveChau,
    findOwners: transport.findOwners,
    village: transport.village ?? (() => 1),
    address: transport.address,
    trouble: transport.trouble,
    onChange: transport.onChange,
  };
}
