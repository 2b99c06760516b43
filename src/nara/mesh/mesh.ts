/**
 * The mesh API for services: the client for requests to peers, the peers' addresses, and this
 * nara's own address.
 *
 * A browser cannot accept connections, so it gets its address from the server's relay, which
 * forwards HTTP through a WebSocket.
 */

import { type ErrorLog, isolated } from "../base/listeners.ts";
import type { BootstrapPeer, Cancel, MeshHint, MeshHints, MeshTransport } from "../base/ports.ts";
import { type VillageRules, villageRulesOf } from "../base/village-kinds.ts";
import { type Neighbour, reachableNeighbours } from "../neighbours/neighbour.ts";
import type { Directory } from "../trust/directory.ts";
import { createMeshClient, type MeshClient, type MeshClientDeps } from "./client.ts";
import type { PeerRegistry } from "./peers.ts";
import { createPeerLocator } from "./private-mesh.ts";
import { createKeyResolver } from "./resolve-key.ts";
import { isPrivateAddress } from "./wire/protocol.ts";

/** The mesh as services see it. */
export interface Mesh {
  readonly client: MeshClient;
  /** The addresses of other naras. */
  readonly peers: PeerRegistry;
  /** Adds the private address of a peer on this nara's server to `peers`, if it has no other. */
  locate(name: string): Promise<void>;
  /** Looks up a nara's key over the mesh, and resolves with whether that succeeded. */
  resolveKey(name: string, candidate?: MeshHint): Promise<boolean>;
  /** Looks up peers in the relay's directory. Without a relay, the result is empty. */
  readonly hints: MeshHints;
  bootstrapPeers(): readonly BootstrapPeer[];
  /** See `MeshTransport`. */
  readonly setLastWill: MeshTransport["setLastWill"];
  readonly findOwners: MeshTransport["findOwners"];
  readonly relayStatus: MeshTransport["relayStatus"];
  readonly isLost: MeshTransport["isLost"];
  /** Returns the number of this nara's village on its server; 1 if there is no relay. */
  village(): number;
  villageRules(): VillageRules;
  /** A village without a mesh always has residents, although no relay lists them. */
  hasResidents(): boolean;
  /** Returns whether only members can enter the village. */
  isVillageClosed(): boolean;
  /** Returns the address at which peers reach this nara (`MeshIP`), if it has one. */
  address(): string | undefined;
  /** Returns the address for the hey_there and the Status. A private mesh announces none. */
  announcedAddress(): string | undefined;
  /** Returns a human-readable reason why peers cannot reach this nara; undefined if they can. */
  unreachableReason(): string | undefined;
  /**
   * Calls `listener` whenever the state of the transport changes, such as this nara's address or
   * reachability.
   */
  onChange(listener: () => void): Cancel;
  /** Calls `listener` when a lost tunnel is open again, so that failed requests can be repeated. */
  onRecovery(listener: () => void): Cancel;
}

export interface MeshDeps extends MeshClientDeps {
  readonly transport: MeshTransport;
  readonly log: ErrorLog;
  readonly directory: Pick<Directory, "keyOf" | "pin">;
  neighbours(): readonly Neighbour[];
}

export function createMesh(deps: MeshDeps): Mesh {
  const { transport, me, clock, directory, peers } = deps;
  const client = createMeshClient(deps);
  const hints: MeshHints = transport.hints ?? (async () => []);
  const resolveKey = createKeyResolver({
    me: me.name,
    clock,
    directory,
    client,
    peers,
    hints,
    neighbours: () =>
      reachableNeighbours({ keyring: directory, mesh: { peers } }, deps).map(({ name }) => name),
  });
  return {
    client,
    peers,
    locate: createPeerLocator(deps),
    resolveKey: async (name, candidate) => !deps.isReadOnly?.() && resolveKey(name, candidate),
    hints,
    bootstrapPeers: transport.bootstrapPeers ?? (() => []),
    setLastWill: transport.setLastWill,
    findOwners: transport.findOwners,
    relayStatus: transport.relayStatus,
    isLost: transport.isLost,
    village: transport.village ?? (() => 1),
    villageRules: () => villageRulesOf(transport),
    hasResidents: () => !villageRulesOf(transport).hasMesh || !!transport.bootstrapPeers?.().length,
    isVillageClosed: () => transport.pass?.() !== undefined,
    address: transport.address,
    announcedAddress: () =>
      isPrivateAddress(transport.address()) ? undefined : transport.address(),
    unreachableReason: transport.unreachableReason,
    onChange: (listener) => transport.onChange(isolated(listener, deps.log)),
    onRecovery(listener) {
      let wasLost = transport.isLost?.();
      return transport.onChange(() => {
        const isOpen = transport.unreachableReason() === undefined;
        if (wasLost && isOpen) isolated(listener, deps.log)();
        wasLost = !isOpen && (wasLost || transport.isLost?.());
      });
    },
  };
}
