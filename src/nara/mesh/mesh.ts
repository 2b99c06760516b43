/**
 * What services use of the mesh: requests to peers, the addresses of peers, and the address of this
 * nara.
 */
import { type ErrorLog, isolated } from "../base/listeners.ts";
import type { MeshHint, MeshHints, MeshTransport } from "../base/ports.ts";
import { type Neighbour, reachableNeighbours } from "../neighbours/neighbour.ts";
import type { Keyring } from "../trust/keyring.ts";
import { createMeshClient, type MeshClientDeps } from "./client.ts";
import { createKeyResolver } from "./resolve-key.ts";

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
    resolveKey: async (name: string, candidate?: MeshHint) =>
      !deps.isReadOnly?.() && resolveKey(name, candidate),
    /** The naras that the relay knows. Without a relay, the list is empty. */
    hints,
    guides: transport.guides ?? (() => []),
    /** See `MeshTransport`. */
    leaveChau: transport.leaveChau,
    findOwners: transport.findOwners,
    /** The number of its village; 1 where there are no others. */
    village: transport.village ?? (() => 1),
    /** The address at which others reach this nara (`MeshIP`); "" for none. */
    address: transport.address,
    /** Why this nara cannot be called at the moment, for people; "" if it can be called. */
    trouble: transport.trouble,
    /** Calls `listener` when `address`, `trouble` or `guides` has changed. */
    onChange: (listener: () => void) => transport.onChange(isolated(listener, deps.log)),
  };
}
