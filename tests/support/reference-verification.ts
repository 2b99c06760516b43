/**
 * The Go reference's rules for which signatures prove an event
 * (docs/reference/protocol/events-and-ledger.md §3):
 * - a hey_there or chau needs the signature of the key in its payload;
 * - a checkpoint needs the signatures of two voters;
 * - any other event needs the signature of its emitter.
 */

import type { SignatureClaim } from "../../src/nara/base/ports.ts";
import { decodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { attestationText, type CheckpointPayload } from "../../src/nara/events/checkpoint.ts";
import {
  isSigned,
  kindOf,
  type SyncEvent,
  signedDigest,
} from "../../src/nara/events/sync-event.ts";
import { minCheckpointVotes } from "../../src/nara/trust/checkpoint-proof.ts";

/** Finds a 32-byte public key by id, by name or by both. Either may be "". */
export type KeyLookup = (id: string, name: string) => Uint8Array | undefined;

export interface Proof {
  /** The signatures to verify. Signatures whose key is unknown are omitted. */
  readonly claims: readonly SignatureClaim[];
  /** How many of the claims must be valid. */
  readonly needed: number;
}

export interface CheckpointVote {
  readonly voterId: string;
  /** Whether the voter's key is known. */
  readonly known: boolean;
  /** Undefined if the key is unknown or the signature is not base64. */
  readonly claim: SignatureClaim | undefined;
}

/**
 * Returns the claim that `publicKey` has signed the event, or undefined if the signature or the key
 * is missing or malformed.
 */
export const signatureClaim = (
  event: SyncEvent,
  publicKey: Uint8Array | undefined,
): SignatureClaim | undefined =>
  isSigned(event) ? claimOf(publicKey, signedDigest(event), event.sig) : undefined;

/**
 * Returns the signatures that the reference's inspector verifies. The event is valid if at least
 * `needed` of them are valid.
 */
export function proofOf(event: SyncEvent, lookup: KeyLookup): Proof {
  if (!isSigned(event)) return { claims: [], needed: 1 };
  if (event.kind === "checkpoint") {
    return { claims: verifiableClaims(votesOf(event.payload, lookup)), needed: minCheckpointVotes };
  }
  const publicKey =
    kindOf(event).embeddedKey === undefined
      ? lookup(event.emitterId, event.emitter)
      : embeddedKeyOf(event);
  const claim = signatureClaim(event, publicKey);
  return { claims: claim === undefined ? [] : [claim], needed: 1 };
}

/** Returns the key in a hey_there or chau, or undefined if the event has no valid key. */
export function embeddedKeyOf(event: SyncEvent): Uint8Array | undefined {
  const publicKey = decodeBase64(kindOf(event).embeddedKey?.(event.payload) ?? "");
  return publicKey?.length === 32 ? publicKey : undefined;
}

/**
 * Returns all votes of a checkpoint, or none if the numbers of voters and signatures differ. A
 * voter may appear more than once, so callers must count distinct voters.
 */
export function votesOf(
  checkpoint: CheckpointPayload,
  lookup: KeyLookup,
): readonly CheckpointVote[] {
  const voterIds = checkpoint.voter_ids ?? [];
  const signatures = checkpoint.signatures ?? [];
  if (voterIds.length !== signatures.length) return [];
  return voterIds.map((voterId, index) => {
    const publicKey = lookup(voterId, "");
    const message = utf8(attestationText(checkpoint, voterId));
    const claim = claimOf(publicKey, message, signatures[index] ?? "");
    return { voterId, known: publicKey !== undefined, claim };
  });
}

function claimOf(
  publicKey: Uint8Array | undefined,
  message: Uint8Array,
  base64: string,
): SignatureClaim | undefined {
  const signature = decodeBase64(base64);
  if (publicKey === undefined || signature === undefined) return undefined;
  return { publicKey, message, signature };
}

const verifiableClaims = (votes: readonly CheckpointVote[]): readonly SignatureClaim[] =>
  votes.flatMap(({ claim }) => (claim === undefined ? [] : [claim]));
