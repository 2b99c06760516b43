/**
 * Looks up the key of an unknown nara. First the relay is asked, then the neighbours. The nara must
 * then answer at the address that they name, with the key that they name. After that, the key is
 * pinned, and the next message of this nara can be verified.
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1, Resolution)
 */
import { setNewest } from "../base/bounded-map.ts";
import type { MeshHint, MeshHints } from "../base/mesh-transport.ts";
import type { Clock } from "../base/ports.ts";
import { createRateLimit } from "../base/token-bucket.ts";
import { decodeBase64 } from "../codec/base64.ts";
import { isValidPeerName } from "../identity/names.ts";
import type { Keyring } from "../trust/keyring.ts";
import type { MeshClient } from "./client.ts";
import type { PeerRegistry } from "./peers.ts";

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

export interface FoundPeer {
  /** The nara that gave the answer. */
  readonly by: string;
  /** Base64, 32 bytes. */
  readonly publicKey: string;
  /** "" if no address is known. */
  readonly meshIp: string;
}

export interface Resolution {
  /**
   * Undefined if nobody knows the nara, or if it was searched within the last ten minutes.
   *
   * @param neighbours that are asked first
   */
  find(target: string, neighbours: readonly string[]): Promise<FoundPeer | undefined>;
}

/** Naras that are asked about one target, this one included (§1). */
const maxAsked = 10;
/** Pause before the same target is searched again (§1). */
const retryMs = 600_000;
/** Targets that are remembered. Their number is limited, because anybody can invent names. */
const maxTargets = 1000;

/**
 * Asks neighbours for the key and address of an unknown nara. Each one may name another nara to
 * ask. The answers are hearsay, so the unknown nara must confirm them. (mesh-runtime-checkpoints §1
 * "Resolution")
 */
export function createResolution({
  me,
  client,
  clock,
}: {
  readonly me: string;
  readonly client: Pick<MeshClient, "askAboutPeer">;
  readonly clock: Pick<Clock, "monotonicMs">;
}): Resolution {
  /** Time of the last search for each target, oldest first. */
  const triedMs = new Map<string, number>();

  const isTooSoon = (target: string): boolean => {
    const nowMs = clock.monotonicMs();
    const lastMs = triedMs.get(target);
    if (lastMs !== undefined && nowMs - lastMs < retryMs) return true;
    setNewest(triedMs, target, nowMs, maxTargets);
    return false;
  };

  return {
    async find(target, neighbours) {
      if (target === me || isTooSoon(target)) return undefined;
      const asked = new Set([me]);
      const toAsk = [...neighbours];
      while (asked.size < maxAsked) {
        const name = toAsk.shift();
        if (name === undefined) break;
        if (asked.has(name) || name === target) continue;
        asked.add(name);
        const answer = await client.askAboutPeer(name, target, [...asked]);
        if (!answer.ok) continue;
        const hint = answer.value;
        if (hint.type === "ask") toAsk.push(hint.name);
        if (hint.type === "known" && decodeBase64(hint.publicKey)?.length === 32) {
          return { by: name, publicKey: hint.publicKey, meshIp: hint.meshIp };
        }
      }
      return undefined;
    },
  };
}
