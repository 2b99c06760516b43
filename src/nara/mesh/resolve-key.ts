/**
 * Finds the key of an unknown nara, so that its next message can be verified
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1, Resolution).
 *
 * The relay is asked first, then the neighbours. What they say is hearsay, so the key is only pinned if the nara
 * answers a ping at that address with that key. A ping is not signed, so the name stays unproven, and the address
 * stays a hint.
 */
import { BoundedMap } from "../base/bounded-map.ts";
import type { Clock, MeshHint, MeshHints } from "../base/ports.ts";
import { perMinute, TokenBucket } from "../base/token-bucket.ts";
import { decodeBase64 } from "../codec/base64.ts";
import { isValidPeerName } from "../identity/names.ts";
import type { Keyring } from "../trust/keyring.ts";
import type { MeshClient } from "./client.ts";
import type { PeerRegistry } from "./peers.ts";

/**
 * Resolves with true if the key has become known, and with false if it was known already or was not found.
 *
 * @param candidate the key and address to check. With it, nobody else is asked
 */
type ResolveKey = (name: string, candidate?: MeshHint) => Promise<boolean>;

interface KeyResolverDeps {
  /** The name of this nara. */
  readonly me: string;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly keyring: Pick<Keyring, "keyOf" | "pin">;
  readonly client: Pick<MeshClient, "ping" | "askAboutPeer">;
  readonly peers: Pick<PeerRegistry, "addHint">;
  readonly hints: MeshHints;
  /** Names of the neighbours that can be asked. */
  neighbours(): readonly string[];
}

/** Anybody can invent names, and each lookup sends up to nine requests. */
const lookupRate = perMinute(6);
/** Naras that are asked about one name, this one included (§1). */
const maxAsked = 10;
/** Time before neighbours are asked about the same name again (§1). */
const retryDelayMs = 600_000;
const maxRememberedNames = 1000;

export function createKeyResolver(deps: KeyResolverDeps): ResolveKey {
  const { me, clock, keyring, client, peers } = deps;
  const lookups = new TokenBucket(lookupRate, clock);
  const lastQueriedMs = new BoundedMap<string, number>(maxRememberedNames);

  const pinIfConfirmed = async (hint: MeshHint): Promise<boolean> => {
    const { name, publicKey, meshIp } = hint;
    peers.addHint(name, meshIp);
    const response = await client.ping(name);
    if (!response.ok || response.value.publicKey !== publicKey) return false;
    const pin = keyring.pin(name, "", publicKey, false);
    return pin === "pinned" || pin === "known";
  };

  /** Each neighbour may name another nara to ask. The first one that knows a key ends the search. */
  const queryNeighbours = async (name: string): Promise<boolean> => {
    const queue = [...deps.neighbours()];
    const nowMs = clock.monotonicMs();
    const isTooSoon = nowMs - (lastQueriedMs.get(name) ?? -Infinity) < retryDelayMs;
    if (queue.length === 0 || isTooSoon) return false;
    lastQueriedMs.set(name, nowMs);
    const asked = new Set([me]);
    for (const peer of queue) {
      if (asked.size === maxAsked) break;
      if (asked.has(peer) || peer === name) continue;
      asked.add(peer);
      const response = await client.askAboutPeer(peer, name, [...asked]);
      if (!response.ok) continue;
      const hint = response.value;
      if (hint.type === "ask") queue.push(hint.name);
      if (hint.type === "known" && decodeBase64(hint.publicKey)?.length === 32) {
        return hint.meshIp !== "" && pinIfConfirmed({ ...hint, name });
      }
    }
    return false;
  };

  return async (name, candidate) => {
    if (name === me || !isValidPeerName(name) || keyring.keyOf(name) !== undefined) return false;
    if (candidate !== undefined) return pinIfConfirmed(candidate);
    if (!lookups.take()) return false;
    const listed = (await deps.hints(name)).find((hint) => hint.name === name);
    if (listed !== undefined && (await pinIfConfirmed(listed))) return true;
    return queryNeighbours(name);
  };
}
