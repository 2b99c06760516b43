/**
 * Generates 30 days of signed events, as a busy plaza would produce them, oldest first. The output
 * is deterministic for a given seed. Of every 100 events, 48 are social, 30 status changes, 8 seen,
 * 5 pings, 4 hey-there, 2 chau, 2 restarts and 1 first-seen.
 */
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import {
  decodeSyncEvent,
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
  signedDigest,
} from "../../src/nara/events/sync-event.ts";
import { naraId } from "../../src/nara/identity/soul.ts";
import { mintSoul } from "../../src/nara/testing/mint-soul.ts";
import { createSeededRandom, type SeededRandom } from "../../src/simulation/seeded-random.ts";

export interface MixedNara {
  readonly name: string;
  readonly id: string;
  /** 32 bytes. */
  readonly seed: Uint8Array;
  /** 32 bytes. */
  readonly publicKey: Uint8Array;
}

export interface EventMix {
  readonly naras: readonly MixedNara[];
  /** Oldest first. */
  readonly events: readonly SyncEvent[];
}

export interface MixOptions {
  readonly seed: string;
  readonly count: number;
}

const spanNs = 30n * 86_400n * 1_000_000_000n;
/** The upper bound of the timestamps, in Unix nanoseconds. */
export const untilNs = 1_800_000_000_000_000_000n;
const naraCount = 500;
const reasons = ["high-restarts", "comeback", "trend-abandon", "random", "nice-number"];
const states = ["ONLINE", "MISSING", "OFFLINE"];
const channels = ["zine", "mesh", "ping", "sync"];

/**
 * Generates events with random bytes as signatures, for benchmarks that do not verify. The events
 * are decoded from JSON, so that, like received events, they share no strings in memory.
 */
export function mixWithFakeSignatures(options: MixOptions): EventMix {
  const { naras, drafts, random } = draftEvents(options);
  return { naras, events: drafts.map((draft) => signAndDecode(draft, random.bytes(64))) };
}

/** Generates events with valid signatures. */
export async function mixWithRealSignatures(options: MixOptions): Promise<EventMix> {
  const { naras, drafts } = draftEvents(options);
  const keys = new Map(
    await Promise.all(naras.map(async (nara) => [nara.name, await signingKey(nara)] as const)),
  );
  const events: SyncEvent[] = [];
  const batchSize = 1000;
  for (let start = 0; start < drafts.length; start += batchSize) {
    const signing = drafts.slice(start, start + batchSize).map(async (draft) => {
      const key = keys.get(draft.emitter);
      if (key === undefined) throw new Error(`${draft.emitter} has no key`);
      const digest = signedDigest(draft) as Uint8Array<ArrayBuffer>;
      return signAndDecode(draft, new Uint8Array(await crypto.subtle.sign("Ed25519", key, digest)));
    });
    events.push(...(await Promise.all(signing)));
  }
  return { naras, events };
}

interface Drafts {
  readonly naras: readonly MixedNara[];
  readonly drafts: readonly SyncEvent[];
  readonly random: SeededRandom;
}

function draftEvents({ seed, count }: MixOptions): Drafts {
  const naras = mixedNaras(seed, naraCount);
  const random = createSeededRandom(seed);
  const stepNs = Number(spanNs) / count;
  const firstNs = untilNs - spanNs;
  const drafts = Array.from({ length: count }, (_, index) => {
    const tsNs = firstNs + BigInt(Math.floor((index + random.fraction()) * stepNs));
    const actor = Math.floor(random.fraction() * naraCount);
    const target = (actor + 1 + Math.floor(random.fraction() * (naraCount - 1))) % naraCount;
    return draftEvent(
      index % 100,
      tsNs,
      firstNs,
      naraAt(naras, actor),
      naraAt(naras, target),
      random,
    );
  });
  return { naras, drafts, random };
}

/**
 * Creates an unsigned event.
 * @param kind a number from 0 to 99 that selects the kind of event
 */
function draftEvent(
  kind: number,
  tsNs: bigint,
  firstNs: bigint,
  actor: MixedNara,
  other: MixedNara,
  random: SeededRandom,
): SyncEvent {
  const from = (event: SyncEvent): SyncEvent => ({
    ...event,
    emitter: actor.name,
    emitterId: actor.id,
  });
  const observer = { observer: actor.name, observer_id: actor.id };
  const subject = { subject: other.name, subject_id: other.id };
  if (kind < 48) {
    const type = kind < 40 ? "tease" : "observed";
    const who = { actor: actor.name, actor_id: actor.id, target: other.name, target_id: other.id };
    const witness = type === "observed" ? actor.name : "";
    return from(
      newSyncEvent("social", tsNs, { type, ...who, reason: randomWord(reasons, random), witness }),
    );
  }
  if (kind < 78) {
    const change = {
      type: "status-change",
      importance: 2n,
      online_state: randomWord(states, random),
    };
    return from(newSyncEvent("observation", tsNs, { ...observer, ...subject, ...change }));
  }
  if (kind < 86) {
    const via = randomWord(channels, random);
    return from(newSyncEvent("seen", tsNs, { ...observer, ...subject, via }));
  }
  if (kind < 91) {
    const target = { target: other.name, target_id: other.id };
    const rtt = Math.ceil(random.fraction() * 2000) / 10;
    return from(newSyncEvent("ping", tsNs, { ...observer, ...target, rtt }));
  }
  const identity = { From: actor.name, PublicKey: encodeBase64(actor.publicKey), ID: actor.id };
  if (kind < 95) {
    const block = Math.floor(random.fraction() * 4);
    const MeshIP = `100.64.${block}.${Math.floor(random.fraction() * 254)}`;
    return from(newSyncEvent("hey-there", tsNs, { ...identity, MeshIP }));
  }
  if (kind < 97) return from(newSyncEvent("chau", tsNs, identity));
  const critical = { importance: 3n, start_time: firstNs / 1_000_000_000n };
  if (kind < 99) {
    const restart_num = BigInt(Math.floor(random.fraction() * 200));
    const restart = { type: "restart", restart_num, last_restart: tsNs / 1_000_000_000n };
    const payload = { ...observer, ...subject, ...critical, ...restart };
    return from(newSyncEvent("observation", tsNs, payload));
  }
  const payload = { ...observer, ...subject, ...critical, type: "first-seen" };
  return from(newSyncEvent("observation", tsNs, payload));
}

function mixedNaras(mixSeed: string, count: number): readonly MixedNara[] {
  const random = createSeededRandom(`naras of ${mixSeed}`);
  const { keyPair } = createNobleCrypto();
  return Array.from({ length: count }, (_, index) => {
    const name = `nara-${String(index).padStart(4, "0")}`;
    const soul = mintSoul(random.bytes(32), name);
    return {
      name,
      id: naraId(soul, name),
      seed: soul.seed,
      publicKey: keyPair(soul.seed).publicKey,
    };
  });
}

function naraAt(naras: readonly MixedNara[], index: number): MixedNara {
  const nara = naras[index];
  if (nara === undefined) throw new Error(`there is no nara ${index}`);
  return nara;
}

const randomWord = (words: readonly string[], random: SeededRandom): string =>
  words[Math.floor(random.fraction() * words.length)] ?? "";

const signAndDecode = (draft: SyncEvent, signature: Uint8Array): SyncEvent =>
  decode(encodeSyncEvent({ ...draft, sig: encodeBase64(signature) }));

function decode(text: string): SyncEvent {
  const decoded = decodeSyncEvent(text);
  if (!decoded.ok) throw new Error(`failed to decode a generated event: ${decoded.error}`);
  return decoded.value;
}

/** The DER prefix of a PKCS #8 Ed25519 private key (RFC 8410 §7). The 32-byte seed follows it. */
const pkcs8Prefix = [48, 46, 2, 1, 0, 48, 5, 6, 3, 43, 101, 112, 4, 34, 4, 32];

const signingKey = ({ seed }: MixedNara): Promise<CryptoKey> =>
  crypto.subtle.importKey("pkcs8", Uint8Array.from([...pkcs8Prefix, ...seed]), "Ed25519", false, [
    "sign",
  ]);
