/**
 * Looks up the public key of an unknown nara, so that its next message can be verified
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1, Resolution).
 *
 * The resolver first queries the server's directory of connected naras, and then the neighbours.
 * Their responses are not signed, so the key is pinned only if a ping to the reported address
 * returns the same key. The ping is not signed either, so both the key and the address remain
 * provisional until their owner signs them.
 */
import { BoundedMap } from "../base/bounded-map.ts";
import type { Clock, MeshHint, MeshHints } from "../base/ports.ts";
import { perMinute, TokenBucket } from "../base/token-bucket.ts";
import { decodePublicKey } from "../codec/base64.ts";
import { isValidPeerName } from "../identity/names.ts";
import type { Directory } from "../trust/directory.ts";
import type { MeshClient } from "./client.ts";
import type { PeerRegistry } from "./peers.ts";

/**
 * Resolves with true if the lookup has pinned the key, and with false if the key was already known
 * or was not found.
 *
 * @param candidate a key and address to confirm by ping. If given, no other source is queried
 */
type ResolveKey = (name: string, candidate?: MeshHint) => Promise<boolean>;

interface KeyResolverDeps {
  /** The name of this nara. */
  readonly me: string;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly directory: Pick<Directory, "keyOf" | "pin">;
  readonly client: Pick<MeshClient, "ping" | "queryPeer">;
  readonly peers: Pick<PeerRegistry, "addHint">;
  readonly hints: MeshHints;
  /** Returns the names of the reachable neighbours. */
  neighbours(): readonly string[];
}

/**
 * Lookups are rate limited, because an attacker can invent names, and each lookup sends up to nine
 * requests.
 */
const lookupRate = perMinute(6);
/**
 * The maximum length of a query's `asked` list, which names this nara and the peers that it has
 * already queried (§1).
 */
const maxAsked = 10;
/** The minimum time before neighbours are queried for the same name again (§1). */
const retryDelayMs = 600_000;
const maxRememberedNames = 1000;

export function createKeyResolver(deps: KeyResolverDeps): ResolveKey {
  const { me, clock, directory, client, peers } = deps;
  const lookups = new TokenBucket(lookupRate, clock);
  const lastQueriedMs = new BoundedMap<string, number>(maxRememberedNames);

  const pinIfConfirmed = async (hint: MeshHint): Promise<boolean> => {
    const { name, publicKey, meshIp } = hint;
    if (decodePublicKey(publicKey) === undefined) return false;
    peers.addHint(name, meshIp);
    const response = await client.ping(name);
    if (!response.ok || response.value.publicKey !== publicKey) return false;
    return directory.pin(name, undefined, publicKey, "lookup") === undefined;
  };

  /** Queries the neighbours in turn, following their redirects, until a neighbour reports a key. */
  const queryNeighbours = async (name: string): Promise<boolean> => {
    const queue = [...deps.neighbours()];
    const nowMs = clock.monotonicMs();
    const lastMs = lastQueriedMs.get(name);
    const isTooSoon = lastMs !== undefined && nowMs - lastMs < retryDelayMs;
    if (queue.length === 0 || isTooSoon) return false;
    lastQueriedMs.set(name, nowMs);
    const asked = new Set([me]);
    for (const peer of queue) {
      if (asked.size === maxAsked) break;
      if (asked.has(peer) || peer === name) continue;
      asked.add(peer);
      const response = await client.queryPeer(peer, name, [...asked]);
      if (!response.ok) continue;
      const hint = response.value;
      if (hint.type === "redirect") queue.push(hint.name);
      if (hint.type === "known" && decodePublicKey(hint.publicKey) !== undefined) {
        const { publicKey, meshIp } = hint;
        return meshIp !== undefined && pinIfConfirmed({ name, publicKey, meshIp });
      }
    }
    return false;
  };

  return async (name, candidate) => {
    if (name === me || !isValidPeerName(name) || directory.keyOf(name) !== undefined) return false;
    if (candidate !== undefined) return pinIfConfirmed(candidate);
    if (!lookups.take()) return false;
    const listed = (await deps.hints(name)).find((hint) => hint.name === name);
    if (listed !== undefined && (await pinIfConfirmed(listed))) return true;
    return queryNeighbours(name);
  };
}
