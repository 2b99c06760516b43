/**
 * Verifies events from other naras, with the same rules for every transport. The verifier
 * recomputes each event's id, and checks the signature with the key that is pinned for the author.
 *
 * An unsigned observation is accepted as hearsay if a peer vouches for it by signing the list that
 * contains it. Any other event without a valid signature is rejected.
 *
 * The verifier changes neither the keyring nor the ledger: ingestion.ts reports the keys and stores
 * the events (docs/reference/differences.md, Trust; docs/reference/protocol/events-and-ledger.md
 * §3, §4 and section "Traps").
 */
import { createTextHasher } from "#sha256";
import type { DropError } from "../base/drops.ts";
import type { Clock, Crypto, SignatureClaim } from "../base/ports.ts";
import type { TierOf } from "../base/tiers.ts";
import { decodeBase64Into, decodePublicKey } from "../codec/base64.ts";
import { isIdOfDigest } from "../codec/hash-id.ts";
import {
  carriedKeyOf,
  isSigned,
  kindOf,
  type SyncEvent,
  type SyncEventOf,
  validateIncomingEvent,
  withoutUnsignedFields,
} from "../events/sync-event.ts";
import { alreadyChecked, type CheckedEvent } from "../ledger/event-trust.ts";
import {
  type CheckpointProofDeps,
  type CheckpointVotes,
  distinctVotes,
  hasEnoughVoters,
  provesCheckpoint,
  type VoteClaim,
  votesToVerify,
  withoutInvalidVotes,
} from "./checkpoint-proof.ts";
import type { Keyring } from "./keyring.ts";

/**
 * How an event arrived. Zines, sync responses and imports are signed lists. For these, `from` is
 * the name of the signer, and the caller has verified the list's signature.
 *
 * @category Trace
 */
export type EventOrigin =
  | { readonly path: "plaza" | "direct" | "ledger-response" }
  | { readonly path: "zine" | "sync" | "import"; readonly from: string };

/**
 * The result of verifying one event.
 *
 * | variant | meaning |
 * |---|---|
 * | `proof: "proven"` | the author has signed the event, or enough trusted voters have signed the checkpoint |
 * | `proof: "vouched"` | the event is unsigned, but the nara `voucher` has signed the list that contains it |
 * | `reason` | the event is rejected. If it is a checkpoint that the reference would accept, it is also returned in `hearsay` |
 */
export type VerificationResult =
  | {
      readonly proof: "proven";
      readonly event: CheckedEvent;
      /** The base64 key with which the event was verified. Absent for checkpoints. */
      readonly signedWith?: string | undefined;
      /** The unsigned nara id in a hey_there or chau, if there is one. */
      readonly claimedId?: string | undefined;
      /** For a checkpoint: the valid votes of its subject and of trusted naras. */
      readonly votes?: readonly VoteClaim[];
    }
  | { readonly proof: "vouched"; readonly event: CheckedEvent; readonly voucher: string }
  | (DropError & { readonly hearsay?: CheckedEvent });

export type AcceptedEvent = Exclude<VerificationResult, DropError>;

export interface EventVerifierDeps {
  readonly clock: Pick<Clock, "nowNs">;
  readonly crypto: Pick<Crypto, "verify">;
  readonly keyring: Pick<Keyring, "keyOf"> & CheckpointProofDeps["keyring"];
  readonly tierOf: TierOf;
  /** Name of this nara. */
  readonly me: string;
  /** Called if the key of an event's author is unknown. Not called for events from the plaza. */
  readonly onUnknown?: ((name: string) => void) | undefined;
}

/** Checks the ids and the authorship of events. */
export interface EventVerifier {
  /**
   * Verifies events, and returns one result for each, in the same order. Never rejects.
   *
   * All signatures are verified as one batch. So an event that introduces a key must be verified in
   * an earlier call than the events that need the key.
   */
  verify(events: readonly SyncEvent[], source: EventOrigin): Promise<readonly VerificationResult[]>;
}

const digestBytes = 32;
const signatureBytes = 64;
/** The buffer space for the digest and the signature of one event. */
const sliceBytes = digestBytes + signatureBytes;
/** The capacity of the cache of decoded keys. */
const maxDecodedKeys = 4096;

export function createEventVerifier(deps: EventVerifierDeps): EventVerifier {
  const { clock, crypto, keyring, tierOf, me } = deps;
  const hash = createTextHasher();
  const keyBytes = createKeyDecoder();

  const hasCorrectId = ({ id, kind }: SyncEvent, { tsText, content }: SignedText): boolean =>
    isIdOfDigest(id, hash(`${tsText}:${kind}:${content}`));

  /**
   * Runs all checks that do not need signature verification, and collects the signatures to verify.
   */
  const prepare = (
    event: SyncEvent,
    source: EventOrigin,
    nowNs: bigint,
    slice: BufferSlice,
  ): PreparedEvent => {
    const reason = validateIncomingEvent(event, nowNs);
    if (reason !== undefined) return { reason };
    if (kindOf(event).isKnownWrong?.(event.payload) === true) return { reason: "invalid" };
    if (event.kind === "checkpoint") return prepareCheckpoint(event);
    const signedText = signedTextOf(event);
    if (!hasCorrectId(event, signedText)) return { reason: "id_mismatch" };
    return isSigned(event)
      ? prepareSigned(event, signedText, source, slice)
      : prepareUnsigned(event, source);
  };

  const prepareCheckpoint = (event: SyncEventOf<"checkpoint">): PreparedEvent => {
    // Strip the unsigned fields first, so that the checkpoint is proven only by votes that will be
    // stored.
    const stripped = withoutUnsignedFields(event);
    const votes = votesToVerify(stripped.payload, { keyring, tierOf, keyBytes });
    if (!votes.ok) return votes.error;
    // Compute the hash only after the votes were checked. A checkpoint with an unknown voter is
    // retried later, and would otherwise be hashed twice.
    if (!hasCorrectId(event, signedTextOf(event))) return { reason: "id_mismatch" };
    // Discard the sender's own signature, because only the votes prove a checkpoint.
    return {
      event: { ...stripped, emitter: "", sig: "" },
      claims: votes.value.claims,
      votes: votes.value,
    };
  };

  const prepareSigned = (
    event: SyncEvent,
    { tsText, content }: SignedText,
    source: EventOrigin,
    slice: BufferSlice,
  ): PreparedEvent => {
    const { id, kind, emitter, sig, payload } = event;
    const { claimedId } = kindOf(event);
    const key = carriedKeyOf(event) ?? keyring.keyOf(emitter);
    if (key === undefined) {
      // No lookup is needed for an event from the plaza, because its author also publishes its key
      // there.
      if (source.path !== "plaza") deps.onUnknown?.(emitter);
      return { reason: "unknown_sender" };
    }
    const publicKey = keyBytes(key);
    const message = slice.bytes.subarray(slice.start, slice.start + digestBytes);
    const signature = slice.bytes.subarray(slice.start + digestBytes, slice.start + sliceBytes);
    if (publicKey === undefined || !decodeBase64Into(sig, signature)) {
      return { reason: "invalid_signature" };
    }
    message.set(hash(`${id}:${tsText}:${kind}:${emitter}:${content}`));
    return {
      event: withoutUnsignedFields(event),
      claims: [{ publicKey, signature, message }],
      signedWith: key,
      claimedId: claimedId?.(payload) || undefined,
    };
  };

  /**
   * Handles an unsigned event. The reference does not sign observations
   * (docs/reference/protocol/events-and-ledger.md §2), so they are accepted if a peer vouches for
   * them.
   */
  const prepareUnsigned = (event: SyncEvent, source: EventOrigin): PreparedEvent => {
    if (event.kind !== "observation" || !("from" in source)) return { reason: "unsigned" };
    // This nara and its bootstrap peers (the residents of its server) send each other only signed
    // events. If their list contains an unsigned event, a third party must have replayed a sample
    // for a Go nara, or stripped a signature: the list's signature covers only the event ids.
    if (source.path !== "import" && (source.from === me || tierOf(source.from) === "bootstrap"))
      return { reason: "unsigned" };
    // This nara signs all its observations, so an unsigned observation in its name is forged.
    if (event.payload.observer === me && source.from !== me) return { reason: "not_its_author" };
    return { event: { ...event, emitter: "", emitterId: "", sig: "" }, voucher: source.from };
  };

  const toResult = (prepared: PreparedEvent, validity: readonly boolean[]): VerificationResult => {
    if ("reason" in prepared) return prepared;
    const event = alreadyChecked(prepared.event);
    if (prepared.voucher !== undefined) {
      return { proof: "vouched", event, voucher: prepared.voucher };
    }
    const { signedWith, claimedId, votes } = prepared;
    if (votes !== undefined && event.kind === "checkpoint")
      return toCheckpointResult(event, votes, validity);
    if (validity[0] !== true) return { reason: "invalid_signature" };
    return { proof: "proven", event, signedWith, claimedId };
  };

  const verify = async (
    events: readonly SyncEvent[],
    source: EventOrigin,
  ): Promise<readonly VerificationResult[]> => {
    const nowNs = clock.nowNs();
    const claims: SignatureClaim[] = [];
    // Use one buffer for all digests and signatures, because allocating many small arrays is slow.
    const buffer = new Uint8Array(events.length * sliceBytes);
    const prepared = events.map((event, index) => {
      return prepare(event, source, nowNs, { bytes: buffer, start: index * sliceBytes });
    });
    for (const entry of prepared) {
      if ("claims" in entry && entry.claims !== undefined) claims.push(...entry.claims);
    }
    const validity = claims.length === 0 ? [] : await crypto.verify(claims);
    let index = 0;
    return prepared.map((entry) => {
      const claimCount = "claims" in entry ? (entry.claims?.length ?? 0) : 0;
      index += claimCount;
      return toResult(entry, validity.slice(index - claimCount, index));
    });
  };

  return { verify };
}

function toCheckpointResult(
  received: SyncEventOf<"checkpoint">,
  { claims, unpinnedIds, error }: CheckpointVotes,
  validity: readonly boolean[],
): VerificationResult {
  const valid = distinctVotes(claims.filter((_, index) => validity[index] === true));
  const payload = withoutInvalidVotes(received.payload, valid, unpinnedIds);
  const event = alreadyChecked({ ...received, payload });
  if (!hasEnoughVoters(valid)) return error;
  if (!provesCheckpoint(valid)) return { ...error, hearsay: event };
  const votes = valid.filter(
    ({ isTrusted, voterId }) => isTrusted || voterId === payload.subject_id,
  );
  return { proof: "proven", event, votes };
}

/** The region of the shared buffer that holds the digest and the signature of one event. */
interface BufferSlice {
  readonly bytes: Uint8Array;
  readonly start: number;
}

interface SignedText {
  readonly tsText: string;
  readonly content: string;
}

const signedTextOf = (event: SyncEvent): SignedText => ({
  tsText: String(event.tsNs),
  content: kindOf(event).content(event.payload),
});

type PreparedEvent =
  | DropError
  | {
      /** The event with a correct id and without unsigned fields. */
      readonly event: SyncEvent;
      /** The signature of the author, or the votes of a checkpoint. */
      readonly claims?: readonly SignatureClaim[];
      readonly votes?: CheckpointVotes;
      /** The author's base64 key, with which the signature is verified. */
      readonly signedWith?: string;
      readonly claimedId?: string | undefined;
      /** The peer that vouches for an unsigned event. */
      readonly voucher?: string;
    };

/** Creates a memoized `decodePublicKey`. */
function createKeyDecoder(): (base64: string) => Uint8Array | undefined {
  const decodedKeys = new Map<string, Uint8Array | undefined>();
  return (base64) => {
    const known = decodedKeys.get(base64);
    if (known !== undefined || decodedKeys.has(base64)) return known;
    const bytes = decodePublicKey(base64);
    if (decodedKeys.size >= maxDecodedKeys) decodedKeys.clear();
    decodedKeys.set(base64, bytes);
    return bytes;
  };
}
