/**
 * Two valid votes of trusted naras prove a checkpoint. The signature of the subject is verified too. Other votes
 * prove nothing, because anybody can invent them. But Go naras accept any two, so they make the checkpoint hearsay.
 * The name of the subject must belong to its id (docs/explanation/trust-and-life.md; docs/reference/differences.md, Trust;
 * docs/reference/protocol/mesh-runtime-checkpoints.md §5, Weaknesses 1).
 */

import type { DropReason, Refusal } from "../base/drops.ts";
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import type { SignatureClaim } from "../base/ports.ts";
import { isTrustedTier, type TierOf } from "../base/tiers.ts";
import { decodeBase64 } from "../codec/base64.ts";
import { utf8 } from "../codec/utf8.ts";
import { attestationText, type CheckpointPayload } from "../events/checkpoint.ts";
import type { IdOwner, Keyring } from "./keyring.ts";

/** How many valid votes a checkpoint needs (docs/reference/protocol/events-and-ledger.md §3). */
export const minCheckpointVotes = 2;
/**
 * All earlier checkpoints are ignored, as the specification says. The reference accepts them
 * (docs/reference/differences.md, Checkpoints). Unix seconds.
 */
const cutoffS = 1_768_271_051n;
/** Untrusted votes are verified only up to this total, which is the most that an honest proposer includes. */
export const maxVerifiedVotes = 10;

/** The signature of a voter whose key is known. */
export interface VoteClaim extends SignatureClaim {
  readonly voterId: string;
  readonly voter: IdOwner;
  /** The voter is trusted or the subject, and this nara knows that the id belongs to the key. */
  readonly isCertain: boolean;
  readonly isTrusted: boolean;
}

export interface CheckpointVotes {
  readonly claims: readonly VoteClaim[];
  /** Why the checkpoint is refused if the claims do not prove it. */
  readonly refusal: Refusal;
}

export interface CheckpointProofDeps {
  readonly keyring: Pick<Keyring, "keyOfId" | "ownersOfId" | "nameOfId" | "idOf">;
  readonly tierOf: TierOf;
  keyBytes(base64: string): Uint8Array | undefined;
}

/** Returns the votes to verify. `provesCheckpoint` tells whether enough of them are valid. */
export function votesToVerify(
  checkpoint: CheckpointPayload,
  deps: CheckpointProofDeps,
): Outcome<CheckpointVotes, Refusal> {
  const { keyring, tierOf, keyBytes } = deps;
  const isTrusted = (name = ""): boolean => isTrustedTier(tierOf(name));
  if (checkpoint.as_of_time < cutoffS) return refuse({ reason: "stale" });
  const voterIds = checkpoint.voter_ids ?? [];
  if (voterIds.length < minCheckpointVotes) return refuse({ reason: "too_few_voters" });
  const subjectRefusal = whySubjectNotKnown(checkpoint.subject, checkpoint.subject_id, keyring);
  if (subjectRefusal !== undefined) return refuse(subjectRefusal);

  const certainKeys = new Set<string>();
  const claims: VoteClaim[] = [];
  const untrusted: VoteClaim[] = [];
  let missingId: string | undefined;
  for (const [index, voterId] of voterIds.entries()) {
    const owners = keyring.ownersOfId(voterId);
    if (owners.length === 0) missingId ??= voterId;
    const knownKey = keyring.keyOfId(voterId);
    const isSubject = voterId === checkpoint.subject_id;
    const isCertain = knownKey !== undefined && (isSubject || isTrusted(keyring.nameOfId(voterId)));
    // Somebody could invent several ids for one key, so keys are compared.
    if (isCertain && certainKeys.has(knownKey)) return refuse({ reason: "repeated_voter" });
    if (isCertain) certainKeys.add(knownKey);
    const signature = decodeBase64(checkpoint.signatures?.[index] ?? "");
    const message = utf8(attestationText(checkpoint, voterId));
    for (const voter of isCertain ? owners.slice(0, 1) : owners) {
      const publicKey = keyBytes(voter.publicKey);
      if (publicKey !== undefined && signature?.length === 64) {
        (isSubject || isTrusted(voter.name) ? claims : untrusted).push({
          publicKey,
          signature,
          message,
          voterId,
          voter,
          isCertain,
          isTrusted: isTrusted(voter.name),
        });
      } else if (isCertain) return refuse({ reason: "invalid_signature" });
    }
  }
  const refusal: Refusal = provesCheckpoint(claims)
    ? { reason: "invalid_signature" }
    : { reason: missingId === undefined ? "untrusted_voters" : "unknown_voter", missingId };
  claims.push(...untrusted.slice(0, Math.max(0, maxVerifiedVotes - claims.length)));
  return hasEnoughVoters(claims) ? accept({ claims, refusal }) : refuse(refusal);
}

/** Whether the gate has verified the vote with this id in a checkpoint that it has accepted. */
export const isVerifiedVoter = (
  voterId: string,
  { subject_id }: CheckpointPayload,
  { keyring, tierOf }: { readonly keyring: Pick<Keyring, "nameOfId">; readonly tierOf: TierOf },
): boolean => voterId === subject_id || isTrustedTier(tierOf(keyring.nameOfId(voterId) ?? ""));

/** Whether Go naras accept a checkpoint in which these votes are valid. */
export const hasEnoughVoters = (votes: readonly VoteClaim[]): boolean =>
  new Set(votes.map(({ voter }) => voter.publicKey)).size >= minCheckpointVotes;

export const provesCheckpoint = (votes: readonly VoteClaim[]): boolean =>
  hasEnoughVoters(votes.filter(({ isTrusted }) => isTrusted));

/**
 * A Go proposer includes every approving vote, even one that names another previous checkpoint and is therefore
 * invalid. Such votes are removed, because readers take those of the subject and of trusted naras as verified.
 */
export function withoutInvalidVotes(
  checkpoint: CheckpointPayload,
  invalid: readonly VoteClaim[],
): CheckpointPayload {
  const { voter_ids, signatures } = checkpoint;
  const isValid = (_: string, index: number): boolean =>
    !invalid.some(({ isCertain, voterId }) => isCertain && voterId === voter_ids?.[index]);
  return {
    ...checkpoint,
    voter_ids: voter_ids?.filter(isValid) ?? null,
    signatures: signatures?.filter(isValid) ?? null,
  };
}

/** Voters sign only the id of the subject, so the name must be compared with the keyring. */
function whySubjectNotKnown(
  name: string,
  id: string,
  keyring: CheckpointProofDeps["keyring"],
): Refusal | undefined {
  const known = keyring.idOf(name);
  if (id !== "" && known === id) return undefined;
  const isKnownOtherwise = known !== "" || keyring.nameOfId(id) !== undefined;
  return isKnownOtherwise
    ? { reason: "id_conflict" }
    : { reason: "unknown_subject", missingId: id };
}

const reasons = ["unknown_subject", "unknown_voter", "untrusted_voters"] as const;

/** How many checkpoints were dropped because their subject is unknown, or too few voters are trusted. */
export const countUnprovedCheckpoints = (
  droppedFor: (reason: DropReason) => number | undefined,
): number => reasons.reduce((sum, reason) => sum + (droppedFor(reason) ?? 0), 0);
