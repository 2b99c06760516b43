/**
 * Which signatures prove an event to the reference: for hey_there and chau that of the key in the payload, for
 * checkpoints those of two voters, and for all others that of the emitter
 * (docs/reference/protocol/events-and-ledger.md §3).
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
  /** The signatures to verify. Those without a known key are missing. */
  readonly claims: readonly SignatureClaim[];
  /** How many of them must be valid. */
  readonly needed: number;
}

export interface CheckpointVote {
  readonly voterId: string;
  /** The key of the voter is known. */
  readonly known: boolean;
  /** Undefined if the key is unknown or the signature is not base64. */
  readonly claim: SignatureClaim | undefined;
}

/**
 * The signature of the event, to be verified with `publicKey`; undefined if it cannot be verified.
 */
export const signatureClaim = (
  event: SyncEvent,
  publicKey: Uint8Array | undefined,
): SignatureClaim | undefined =>
  isSigned(event) ? claimOf(publicKey, signedDigest(event), event.sig) : undefined;

/**
 * What the reference's inspector verifies. The event is valid if at least `needed` signatures are.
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

/** The key in a hey_there or chau; undefined if there is no valid one. */
export function embeddedKeyOf(event: SyncEvent): Uint8Array | undefined {
  const publicKey = decodeBase64(kindOf(event).embeddedKey?.(event.payload) ?? "");
  return publicKey?.length === 32 ? publicKey : undefined;
}

/**
 * All votes in a checkpoint. Voters may be repeated, so callers must count distinct ones. Empty if
 * the numbers of voters and signatures differ.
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
