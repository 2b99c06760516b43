/**
 * The gate decides which events of other naras are believed. The same rules apply to all events,
 * however they arrived. The gate recomputes the id and verifies the signature with the author's
 * pinned key. It accepts unsigned observations as hearsay if a peer signed the list that contains
 * them. It refuses everything else with a reason. It changes nothing: the intake pins the keys that it has
 * proved (docs/reference/differences.md, Trust;
 * docs/reference/protocol/events-and-ledger.md §3, §4, Traps).
 */
import { createTextHasher } from "#sha256";
import type { Refusal } from "../base/drops.ts";
import { maxFutureNs } from "../base/limits.ts";
import { msOf } from "../base/nanoseconds.ts";
import type { Clock, Crypto, SignatureClaim } from "../base/ports.ts";
import type { TierOf } from "../base/tiers.ts";
import { decodeBase64, decodeBase64Into, encodeBase64 } from "../codec/base64.ts";
import {
  isSigned,
  kindOf,
  type SyncEvent,
  type SyncEventOf,
  whyNotAccepted,
  withoutUnsignedFields,
} from "../events/sync-event.ts";
import { alreadyChecked, type CheckedEvent } from "../ledger/event-trust.ts";
import {
  type CheckpointProofDeps,
  type CheckpointVotes,
  hasEnoughVoters,
  provesCheckpoint,
  type VoteClaim,
  votesToVerify,
  withoutInvalidVotes,
} from "./checkpoint-proof.ts";
import type { Keyring } from "./keyring.ts";

/**
 * How an event arrived. Zines, sync responses and imports are lists that a nara signed. `from` is
 * its name, and the signature has been verified.
 */
export type IntakeSource =
  | { readonly path: "plaza" | "direct" | "ledger-response" }
  | { readonly path: "zine" | "sync" | "import"; readonly from: string };

/**
 * | judgement | meaning |
 * |---|---|
 * | proven | the author signed it, or enough known voters did |
 * | vouched | nobody signed it, but the nara `voucher` signed the list that contains it |
 * | reason | it is refused for this reason. If Go naras accept such a checkpoint, it is also returned as `hearsay` |
 */
export type Judgement =
  | {
      readonly proof: "proven";
      readonly event: CheckedEvent;
      /** The key that has verified it, base64. "" for checkpoints. */
      readonly signedWith: string;
      /** The id in a hey_there or chau, which no signature covers; "" for none. */
      readonly claimedId: string;
      /** The valid votes of the subject and of trusted naras in a checkpoint. */
      readonly votes?: readonly VoteClaim[];
    }
  | { readonly proof: "vouched"; readonly event: CheckedEvent; readonly voucher: string }
  | (Refusal & { readonly hearsay?: CheckedEvent });

export interface EventGateDeps {
  readonly clock: Pick<Clock, "nowNs">;
  readonly crypto: Pick<Crypto, "verify">;
  readonly keyring: Pick<Keyring, "keyOf"> & CheckpointProofDeps["keyring"];
  readonly tierOf: TierOf;
  /** Name of this nara. */
  readonly me: string;
  /** Called for an event that did not come from the plaza, if the key of its author is unknown. */
  readonly onUnknown?: ((name: string) => void) | undefined;
  /**
   * Called with the difference between this nara's clock and the author's, in milliseconds. It
   * includes the time that the message took.
   */
  noteSkew?(author: string, aheadMs: number): void;
}

export type EventGate = ReturnType<typeof createEventGate>;

const digestBytes = 32;
const signatureBytes = 64;
/** Bytes for the digest and the signature of one event. */
const sliceBytes = digestBytes + signatureBytes;
/** Number of decoded keys that are kept. */
const maxDecodedKeys = 4096;

export function createEventGate(deps: EventGateDeps) {
  const { clock, crypto, keyring, tierOf, me } = deps;
  const hasher = createTextHasher();
  const keyBytes = createKeyDecoder();

  const hasCorrectId = ({ id, kind }: SyncEvent, { tsText, content }: SignedText): boolean =>
    hasher.digestStartsWith(`${tsText}:${kind}:${content}`, id);

  /** Makes all checks that are possible before signatures are verified. */
  const prepare = (
    event: SyncEvent,
    source: IntakeSource,
    nowNs: bigint,
    slice: BufferSlice,
  ): PreparedEvent => {
    const reason = whyNotAccepted(event, isTimeCheckedLast(event, source) ? event.tsNs : nowNs);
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
    // Only the votes that are kept may prove the checkpoint.
    const kept = withoutUnsignedFields(event);
    const votes = votesToVerify(kept.payload, { keyring, tierOf, keyBytes });
    if (!votes.ok) return votes.refusal;
    // A checkpoint that names an unknown id comes again later, so its id is hashed only now.
    if (!hasCorrectId(event, signedTextOf(event))) return { reason: "id_mismatch" };
    // The signature of the nara that sent a checkpoint proves nothing.
    return {
      event: { ...kept, emitter: "", sig: "" },
      claims: votes.value.claims,
      votes: votes.value,
    };
  };

  const prepareSigned = (
    event: SyncEvent,
    { tsText, content }: SignedText,
    source: IntakeSource,
    slice: BufferSlice,
  ): PreparedEvent => {
    const { id, kind, emitter, sig, payload } = event;
    const { embeddedKey, claimedId } = kindOf(event);
    const key = embeddedKey?.(payload) ?? keyring.keyOf(emitter);
    if (key === undefined) {
      // Naras on the plaza send their keys there, so nobody needs to ask for them.
      if (source.path !== "plaza") deps.onUnknown?.(emitter);
      return { reason: "unknown_sender" };
    }
    const publicKey = keyBytes(key);
    const message = slice.bytes.subarray(slice.start, slice.start + digestBytes);
    const signature = slice.bytes.subarray(slice.start + digestBytes, slice.start + sliceBytes);
    if (publicKey === undefined || !decodeBase64Into(sig, signature)) {
      return { reason: "invalid_signature" };
    }
    hasher.digestInto(`${id}:${tsText}:${kind}:${emitter}:${content}`, message);
    return {
      event: withoutUnsignedFields(event),
      claims: [{ publicKey, signature, message }],
      signedWith: key,
      claimedId: claimedId?.(payload) ?? "",
    };
  };

  /**
   * The reference does not sign observations (docs/reference/protocol/events-and-ledger.md §2). They are
   * accepted if a peer vouches for them.
   */
  const prepareUnsigned = (event: SyncEvent, source: IntakeSource): PreparedEvent => {
    if (event.kind !== "observation" || !("from" in source)) return { reason: "unsigned" };
    // Guides and this nara send no hearsay. Somebody has removed the signature, which the list does not cover.
    if (source.path !== "import" && (source.from === me || tierOf(source.from) === "guide"))
      return { reason: "unsigned" };
    // This nara signs all its observations.
    if (event.payload.observer === me && source.from !== me) return { reason: "not_its_author" };
    return { event: { ...event, emitter: "", emitterId: "", sig: "" }, voucher: source.from };
  };

  const judgePrepared = (
    prepared: PreparedEvent,
    verdicts: readonly boolean[],
    source: IntakeSource,
    nowNs: bigint,
  ): Judgement => {
    if ("reason" in prepared) return prepared;
    const event = alreadyChecked(prepared.event);
    if (prepared.voucher !== undefined) {
      return { proof: "vouched", event, voucher: prepared.voucher };
    }
    const { signedWith = "", claimedId = "", votes } = prepared;
    if (votes !== undefined && event.kind === "checkpoint")
      return judgeCheckpoint(event, votes, verdicts);
    if (verdicts[0] !== true) return { reason: "invalid_signature" };
    if (isTimeCheckedLast(event, source)) {
      const aheadNs = nowNs - event.tsNs;
      deps.noteSkew?.(event.emitter, msOf(aheadNs));
      if (aheadNs < -maxFutureNs) return { reason: "future" };
    }
    return { proof: "proven", event, signedWith, claimedId };
  };

  /**
   * Returns one judgement for each event, in the same order. All signatures are verified together. So
   * events that bring keys must be judged before the events that need these keys. Never rejects.
   */
  const judge = async (
    events: readonly SyncEvent[],
    source: IntakeSource,
  ): Promise<readonly Judgement[]> => {
    const nowNs = clock.nowNs();
    const claims: SignatureClaim[] = [];
    // Creating many small arrays is slow, so all digests and signatures are in one buffer.
    const buffer = new Uint8Array(events.length * sliceBytes);
    const prepared = events.map((event, index) => {
      return prepare(event, source, nowNs, { bytes: buffer, start: index * sliceBytes });
    });
    for (const entry of prepared) {
      if ("claims" in entry && entry.claims !== undefined) claims.push(...entry.claims);
    }
    const verdicts = claims.length === 0 ? [] : await crypto.verify(claims);
    let index = 0;
    return prepared.map((entry) => {
      const claimCount = "claims" in entry ? (entry.claims?.length ?? 0) : 0;
      index += claimCount;
      return judgePrepared(entry, verdicts.slice(index - claimCount, index), source, nowNs);
    });
  };

  return { judge };
}

function judgeCheckpoint(
  received: SyncEventOf<"checkpoint">,
  { claims, refusal }: CheckpointVotes,
  verdicts: readonly boolean[],
): Judgement {
  const valid = claims.filter((_, index) => verdicts[index] === true);
  const invalid = claims.filter((_, index) => verdicts[index] !== true);
  const payload = withoutInvalidVotes(received.payload, invalid);
  const event = alreadyChecked({ ...received, payload });
  if (!hasEnoughVoters(valid)) return refusal;
  if (!provesCheckpoint(valid)) return { ...refusal, hearsay: event };
  const votes = valid.filter(
    ({ isTrusted, voterId }) => isTrusted || voterId === payload.subject_id,
  );
  return { proof: "proven", event, signedWith: "", claimedId: "", votes };
}

/** The place in the buffer for the digest and the signature of one event. */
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

/**
 * Whether the time is checked after the signature. This is done for events from the plaza, because
 * they show when this nara's own clock is wrong. It is not done for checkpoints, because nobody
 * signs their time.
 */
const isTimeCheckedLast = ({ kind }: SyncEvent, { path }: IntakeSource): boolean =>
  path === "plaza" && kind !== "checkpoint";

type PreparedEvent =
  | Refusal
  | {
      /** The event with a correct id and without unsigned fields. */
      readonly event: SyncEvent;
      /** The signature of the author, or the votes of a checkpoint. */
      readonly claims?: readonly SignatureClaim[];
      readonly votes?: CheckpointVotes;
      /** Key of the author in base64, with which they are verified. */
      readonly signedWith?: string;
      readonly claimedId?: string;
      /** The peer that vouches for an unsigned event. */
      readonly voucher?: string;
    };

/** Decodes base64 keys; undefined for texts that are not a key in canonical form. */
function createKeyDecoder(): (base64: string) => Uint8Array | undefined {
  const decodedKeys = new Map<string, Uint8Array | undefined>();
  return (base64) => {
    const known = decodedKeys.get(base64);
    if (known !== undefined || decodedKeys.has(base64)) return known;
    const bytes = decodeBase64(base64);
    // Keys are compared as texts, so only one text may stand for the same bytes.
    const isKey = bytes?.length === 32 && encodeBase64(bytes) === base64;
    if (decodedKeys.size >= maxDecodedKeys) decodedKeys.clear();
    decodedKeys.set(base64, isKey ? bytes : undefined);
    return isKey ? bytes : undefined;
  };
}
