/** Finds neighbours that a nara can call: those with a known key and address. */

import type { Keyring } from "../trust/keyring.ts";
import { isOnline, type Neighbour } from "./neighbour.ts";

/** Reads the neighbours that the presence service knows. */
export interface Neighbours {
  neighbours(): readonly Neighbour[];
  neighbour(name: string): Neighbour | undefined;
}

/**
 * What is needed to decide whether a nara can be called. The context of a service has all of it.
 */
export interface ReachabilityParts {
  readonly keyring: Pick<Keyring, "keyOf">;
  readonly mesh: { readonly peers: { addressesOf(name: string): readonly string[] } };
}

export const canCall = ({ keyring, mesh }: ReachabilityParts, name: string): boolean =>
  keyring.keyOf(name) !== undefined && mesh.peers.addressesOf(name).length > 0;

/** Neighbours that are online and can be called, in the order in which they became known. */
export const reachableNeighbours = (
  parts: ReachabilityParts,
  { neighbours }: Pick<Neighbours, "neighbours">,
) => neighbours().filter((neighbour) => isOnline(neighbour) && canCall(parts, neighbour.name));
