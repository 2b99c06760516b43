/**
 * Fixtures for attacks on event ingestion: the ledger, keyring and verifier of the victim alice,
 * and naras that sign events for her. Mallory is the attacker.
 */
import { createSystemClock } from "../../src/adapters/clock.ts";
import { createNodeCrypto } from "../../src/adapters/crypto/server-crypto.ts";
import type { Personality } from "../../src/nara/base/appearance.ts";
import type { DropReason } from "../../src/nara/base/drops.ts";
import type { KeyPair } from "../../src/nara/base/ports.ts";
import type { TierOf } from "../../src/nara/base/tiers.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { attestationText, type CheckpointPayload } from "../../src/nara/events/checkpoint.ts";
import {
  type EventKindName,
  newSyncEvent,
  type Payloads,
  type SyncEvent,
  signSyncEvent,
} from "../../src/nara/events/sync-event.ts";
import { createLedger, type Ledger } from "../../src/nara/ledger/ledger.ts";
import { createEventVerifier, type EventOrigin } from "../../src/nara/trust/event-verifier.ts";
import { createIngestion } from "../../src/nara/trust/ingestion.ts";
import { createKeyring } from "../../src/nara/trust/keyring.ts";
import { createVirtualClock } from "../../src/simulation/virtual-clock.ts";

const crypto = createNodeCrypto(createSystemClock());

export interface SigningNara {
  readonly name: string;
  readonly id: string;
  /** Base64-encoded Ed25519 public key. */
  readonly publicKey: string;
  readonly keyPair: KeyPair;
  /** Creates an event and signs it as this nara. */
  signEvent<Kind extends EventKindName>(
    kind: Kind,
    payload: Partial<Payloads[Kind]>,
    tsNs?: bigint,
  ): SyncEvent;
  /** Returns this nara's base64 signature of the checkpoint, which serves as its vote. */
  signVote(checkpoint: CheckpointPayload): string;
}

export const nowNs = 1_800_000_000_000_000_000n;
export const nowS = nowNs / 1_000_000_000n;
export const secondsNs = (count: number): bigint => BigInt(count) * 1_000_000_000n;

export const repeat = <Item>(count: number, make: (index: number) => Item): Item[] =>
  Array.from({ length: count }, (_, index) => make(index));

export function signingNara(name: string): SigningNara {
  const keyPair = crypto.keyPair(utf8(name.padEnd(32, "·")).slice(0, 32));
  return {
    name,
    id: `${name}-id-0000`,
    publicKey: encodeBase64(keyPair.publicKey),
    keyPair,
    signEvent: (kind, payload, tsNs = nowNs) =>
      signSyncEvent(newSyncEvent(kind, tsNs, payload) as SyncEvent, name, keyPair),
    signVote: (checkpoint) =>
      encodeBase64(keyPair.sign(utf8(attestationText(checkpoint, `${name}-id-0000`)))),
  };
}

export const alice = signingNara("alice");
export const bob = signingNara("bob");
export const carol = signingNara("carol");
export const dave = signingNara("dave");
/** The attacker. Alice knows her name, id and key. */
export const mallory = signingNara("mallory");
/** A nara whose key alice does not know. */
export const unknownNara = signingNara("stranger");

/** Returns a copy of the event without its emitter and signature. */
export const withoutSignature = (event: SyncEvent): SyncEvent => ({
  ...event,
  emitter: "",
  sig: "",
});

const originsByPath: {
  readonly [Path in EventOrigin["path"]]: EventOrigin & { readonly path: Path };
} = {
  plaza: { path: "plaza" },
  direct: { path: "direct" },
  "ledger-response": { path: "ledger-response" },
  zine: { path: "zine", from: "mallory" },
  sync: { path: "sync", from: "mallory" },
  import: { path: "import", from: "mallory" },
};

/** One origin for each path on which events arrive. Where a path has a sender, it is mallory. */
export const allOrigins: readonly EventOrigin[] = Object.values(originsByPath);

export interface AttackedNara {
  readonly ledger: Ledger;
  readonly keyring: ReturnType<typeof createKeyring>;
  /** Names of the event authors whose keys alice did not know. */
  readonly unknown: readonly string[];
  /** Number of events dropped so far, by reason. */
  readonly drops: ReadonlyMap<DropReason, number>;
  ingest(events: readonly SyncEvent[], origin?: EventOrigin): Promise<IngestSummary>;
}

export interface IngestSummary {
  readonly added: number;
  /** Number of events dropped from this batch, by reason. */
  readonly dropped: { readonly [Reason in DropReason]?: number };
}

/** Returns a `TierOf` that rates the given naras as "trusted" and all others as "new". */
export const trusting =
  (...names: readonly string[]): TierOf =>
  (name) =>
    names.includes(name) ? "trusted" : "new";

/**
 * Creates alice's ingestion pipeline. She knows the names, ids and keys of bob, carol, dave and
 * mallory. By default she trusts all known naras.
 */
export function createAttackedNara(
  options: {
    readonly capacity?: number;
    readonly personality?: Personality;
    readonly tierOf?: TierOf;
  } = {},
): AttackedNara {
  const clock = createVirtualClock({ startNs: nowNs });
  const tierOf: TierOf = options.tierOf ?? ((name) => (keyring.keyOf(name) ? "trusted" : "new"));
  const keyring = createKeyring(alice, clock.monotonicMs, { tierOf });
  for (const { name, id, publicKey } of [bob, carol, dave, mallory])
    keyring.pin(name, id, publicKey);
  const ledger = createLedger({
    capacity: options.capacity ?? 1000,
    isKnown: (name) => keyring.keyOf(name) !== undefined,
    tierOf,
  });
  const unknown: string[] = [];
  const drops = new Map<DropReason, number>();
  const verifier = createEventVerifier({
    clock,
    crypto,
    keyring,
    tierOf,
    me: alice.name,
    onUnknown: (name) => void unknown.push(name),
  });
  const ingestion = createIngestion({
    verifier,
    ledger,
    directory: keyring,
    tierOf,
    me: alice.name,
    personality: options.personality ?? { agreeableness: 50, sociability: 50, chill: 50 },
    countDrop: (reason) => void drops.set(reason, (drops.get(reason) ?? 0) + 1),
  });
  return {
    ledger,
    keyring,
    unknown,
    drops,
    async ingest(events, origin = { path: "direct" }) {
      const { added, dropped } = await ingestion.ingest(events, origin);
      return { added, dropped: Object.fromEntries(dropped) };
    },
  };
}

/** Creates a checkpoint about `subject` that is signed by `voters`. */
export function checkpointOf(
  subject: SigningNara,
  voters: readonly SigningNara[],
  overrides: Partial<CheckpointPayload> = {},
): CheckpointPayload {
  const { payload } = newSyncEvent("checkpoint", nowNs, {});
  const unvoted: CheckpointPayload = {
    ...payload,
    version: 2n,
    subject: subject.name,
    subject_id: subject.id,
    as_of_time: nowS - 60n,
    observation: {
      ...payload.observation,
      restarts: 7n,
      total_uptime: 86_400n,
      start_time: nowS - 1_000_000n,
    },
    ...overrides,
  };
  return {
    ...unvoted,
    voter_ids: voters.map(({ id }) => id),
    signatures: voters.map((voter) => voter.signVote(unvoted)),
    ...overrides,
  };
}

export const teasePayload = { type: "tease", target: "carol", reason: "comeback" };
export const missingPayload = {
  subject: "carol",
  type: "status-change",
  importance: 2n,
  online_state: "MISSING",
};
export const restartPayload = {
  subject: "carol",
  type: "restart",
  importance: 3n,
  start_time: nowS - 100_000n,
  restart_num: 3n,
  last_restart: nowS,
};
