/**
 * Finds the votes that can prove a checkpoint: those of trusted naras. Two of them must be valid. The
 * signature of the subject is verified too. All other votes are ignored, because anybody can invent them. The
 * name of the subject must belong to its id (docs/explanation/trust-and-life.md; docs/reference/differences.md, Trust;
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

/** The signature of a trusted voter, or of the subject. */
export interface VoteClaim extends SignatureClaim {
  readonly voterId: string;
  readonly voter: IdOwner;
  /** This nara knows that the id belongs to the key. So a wrong signature is a forgery. */
  readonly isCertain: boolean;
  readonly isTrusted: boolean;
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
): Outcome<readonly VoteClaim[], Refusal> {
  const { keyring, tierOf, keyBytes } = deps;
  const isTrusted = (name = ""): boolean => isTrustedTier(tierOf(name));
  if (checkpoint.as_of_time < cutoffS) return refuse({ reason: "stale" });
  const voterIds = checkpoint.voter_ids ?? [];
  if (voterIds.length < minCheckpointVotes) return refuse({ reason: "too_few_voters" });
  const subjectRefusal = whySubjectNotKnown(checkpoint.subject, checkpoint.subject_id, keyring);
  if (subjectRefusal !== undefined) return refuse(subjectRefusal);

  const certainKeys = new Set<string>();
  const claims: VoteClaim[] = [];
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
    const possible = owners.filter(({ name }) => isSubject || isTrusted(name));
    for (const voter of isCertain ? possible.slice(0, 1) : possible) {
      const publicKey = keyBytes(voter.publicKey);
      if (publicKey !== undefined && signature?.length === 64) {
        claims.push({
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
  if (countVoters(claims) >= minCheckpointVotes) return accept(claims);
  return refuse(
    missingId === undefined
      ? { reason: "untrusted_voters" }
      : { reason: "unknown_voter", missingId },
  );
}

/** Whether the gate has verified the vote with this id in a checkpoint that it has accepted. */
export const isVerifiedVoter = (
  voterId: string,
  { subject_id }: CheckpointPayload,
  { keyring, tierOf }: { readonly keyring: Pick<Keyring, "nameOfId">; readonly tierOf: TierOf },
): boolean => voterId === subject_id || isTrustedTier(tierOf(keyring.nameOfId(voterId) ?? ""));

/** @param valid the claims whose signatures are valid */
export const provesCheckpoint = (
  claims: readonly VoteClaim[],
  valid: readonly VoteClaim[],
): boolean =>
  claims.every((claim) => !claim.isCertain || valid.includes(claim)) &&
  countVoters(valid) >= minCheckpointVotes;

const countVoters = (claims: readonly VoteClaim[]): number =>
  new Set(claims.filter(({ isTrusted }) => isTrusted).map(({ voter }) => voter.publicKey)).size;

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
