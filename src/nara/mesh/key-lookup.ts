/**
 * Looks up the key of an unknown nara. First the relay is asked, then the neighbours. The nara must
 * then answer at the address that they name, with the key that they name. After that, the key is
 * pinned, and the next message of this nara can be verified.
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1, Resolution)
 */

import type { MeshHint, MeshHints } from "../base/mesh-transport.ts";
import type { Clock } from "../base/ports.ts";
import { createRateLimit } from "../base/rate-limit.ts";
import { isValidPeerName } from "../identity/names.ts";
import type { Keyring } from "../trust/keyring.ts";
import type { MeshClient } from "./client.ts";
import type { PeerRegistry } from "./peers.ts";
import type { Resolution } from "./resolution.ts";

export interface KeyCheckParts {
  readonly client: Pick<MeshClient, "ping">;
  readonly peers: Pick<PeerRegistry, "addHint">;
  readonly keyring: Pick<Keyring, "keyOf" | "pinIntroduced">;
}

export interface KeyLookupParts extends KeyCheckParts {
  readonly resolution: Resolution;
  readonly hints: MeshHints;
  readonly clock: Pick<Clock, "monotonicMs">;
  /** Names of the neighbours that can be asked. */
  neighbours(): readonly string[];
}

/**
 * A limit is needed, because anybody can invent names, and each lookup sends up to nine requests.
 */
const namesPerMinute = 6;

/** Used instead of the name of a nara. It contains a space, so it can never be such a name. */
export const relayAsIntroducer = "the relay";

/** @returns a function that looks up one name. It resolves with true if the key has become known */
export function createKeyLookup(parts: KeyLookupParts): (name: string) => Promise<boolean> {
  const isWithinRate = createRateLimit(parts.clock, 1);
  return async (name) => {
    if (!isValidPeerName(name) || parts.keyring.keyOf(name) !== undefined) return false;
    if (!isWithinRate("names", namesPerMinute)) return false;
    const hint = (await parts.hints(name)).find((other) => other.name === name);
    if (hint !== undefined && (await pinIfConfirmed(hint, relayAsIntroducer, parts))) return true;
    const neighbours = parts.neighbours();
    if (neighbours.length === 0) return false;
    const found = await parts.resolution.find(name, neighbours);
    if (found === undefined || found.meshIp === "") return false;
    return pinIfConfirmed({ ...found, name }, found.by, parts);
  };
}

/**
 * Pings a nara at the address that others have named. If it answers with the expected key, the key
 * is pinned. The answer is not signed, so the name stays unproven, and the address stays a hint.
 *
 * @param introducer who named the key and the address
 * @returns whether the key is pinned
 */
export async function pinIfConfirmed(
  { name, publicKey, meshIp }: MeshHint,
  introducer: string,
  { client, peers, keyring }: KeyCheckParts,
): Promise<boolean> {
  peers.addHint(name, meshIp);
  const answer = await client.ping(name);
  if (!answer.ok || answer.value.publicKey !== publicKey) return false;
  const pin = keyring.pinIntroduced(name, publicKey, introducer, false);
  return pin === "pinned" || pin === "known";
}
