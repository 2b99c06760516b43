/**
 * The mesh API for services: the client for requests to peers, the peers' addresses, and this
 * nara's own address.
 *
 * A browser cannot accept connections, so it gets its address from the server's relay, which
 * forwards HTTP through a WebSocket.
 */
import { type ErrorLog, isolated } from "../base/listeners.ts";
import type { MeshHint, MeshHints, MeshTransport } from "../base/ports.ts";
import { type Neighbour, reachableNeighbours } from "../neighbours/neighbour.ts";
import type { Keyring } from "../trust/keyring.ts";
import { createMeshClient, type MeshClientDeps } from "./client.ts";
import { createPeerLocator } from "./private-mesh.ts";
import { createKeyResolver } from "./resolve-key.ts";
import { isPrivateAddress } from "./wire/protocol.ts";

export type Mesh = ReturnType<typeof createMesh>;

export interface MeshDeps extends MeshClientDeps {
  readonly transport: MeshTransport;
  readonly log: ErrorLog;
  readonly keyring: Pick<Keyring, "keyOf" | "confirm" | "pin">;
  neighbours(): readonly Neighbour[];
}

export function createMesh(deps: MeshDeps) {
  const { transport, me, clock, keyring, peers } = deps;
  const client = createMeshClient(deps);
  const hints: MeshHints = transport.hints ?? (async () => []);
  const resolveKey = createKeyResolver({
    me: me.name,
    clock,
    keyring,
    client,
    peers,
    hints,
    neighbours: () =>
      reachableNeighbours({ keyring, mesh: { peers } }, deps).map(({ name }) => name),
  });
  return {
    client,
    /** The addresses of other naras. */
    peers,
    /** In a private mesh, adds the address of a peer to `peers`. Otherwise does nothing. */
    locate: createPeerLocator(deps),
    resolveKey: async (name: string, candidate?: MeshHint) =>
      !deps.isReadOnly?.() && resolveKey(name, candidate),
    /** Looks up peers in the relay's directory. Without a relay, the result is empty. */
    hints,
    bootstrapPeers: transport.bootstrapPeers ?? (() => []),
    /** See `MeshTransport`. */
    setLastWill: transport.setLastWill,
    findOwners: transport.findOwners,
    /** Returns the number of this nara's village on its server; 1 if there is no relay. */
    village: transport.village ?? (() => 1),
    /** Returns the address at which peers reach this nara (`MeshIP`), if it has one. */
    address: transport.address,
    /** Returns the address for the hey_there and the Status. A private mesh announces none. */
    announcedAddress: () =>
      isPrivateAddress(transport.address()) ? undefined : transport.address(),
    /** Returns a human-readable reason why peers cannot reach this nara; undefined if they can. */
    unreachableReason: transport.unreachableReason,
    /**
     * Calls `listener` whenever the state of the transport changes, such as this nara's address or
     * reachability.
     */
    onChange: (listener: () => void) => transport.onChange(isolated(listener, deps.log)),
  };
}
