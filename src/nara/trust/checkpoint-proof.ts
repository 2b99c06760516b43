/**
 * Decides which votes of a checkpoint to verify, and whether they prove the checkpoint.
 *
 * A checkpoint is proven by two valid votes of trusted naras. The vote of the subject (the nara
 * that the checkpoint is about) is verified too, and the subject's name must match its id. Votes of
 * untrusted naras prove nothing, because they could come from Sybil identities.
 *
 * The reference accepts any two valid votes. A checkpoint that meets only this weaker rule is
 * stored as unproven, and is used only to predict what the reference concludes.
 *
 * See docs/explanation/trust-and-life.md; docs/reference/differences.md, Trust; and
 * docs/reference/protocol/mesh-runtime-checkpoints.md §5, Weaknesses 1.
 */

import type { DropError, DropReason } from "../base/drops.ts";
import type { SignatureClaim } from "../base/ports.ts";
import { err, ok, type Result } from "../base/result.ts";
import { isTrustedTier, type TierOf } from "../base/tiers.ts";
import { decodeBase64 } from "../codec/base64.ts";
import { utf8 } from "../codec/utf8.ts";
import { attestationText, type CheckpointPayload, signersOf } from "../events/checkpoint.ts";
import type { IdOwner, Keyring } from "./keyring.ts";

/**
 * The number of valid votes that a checkpoint needs (docs/reference/protocol/events-and-ledger.md
 * §3).
 */
export const minCheckpointVotes = 2;
/**
 * Checkpoints before this time (Unix seconds) are dropped, as the nara protocol's specification
 * requires. The reference accepts them (docs/reference/differences.md, Text and Go code).
 */
const cutoffS = 1_768_271_051n;
/**
 * Votes of untrusted naras are verified only until this many votes have been selected in total. An
 * honest proposer includes no more votes than this.
 */
export const maxVerifiedVotes = 10;

/**
 * A vote and a key with which to verify it. A vote names its voter by id, and several naras can
 * claim the same id, so one vote may be tried with several keys.
 */
export interface VoteClaim extends SignatureClaim {
  readonly voterId: string;
  readonly voter: IdOwner;
  /** The position of the vote in the checkpoint. */
  readonly index: number;
  readonly isTrusted: boolean;
}

export interface CheckpointVotes {
  readonly claims: readonly VoteClaim[];
  /** The ids of the voters that are pinned to no key. */
  readonly unpinnedIds: readonly string[];
  /** The error to report if the valid votes do not prove the checkpoint. */
  readonly error: DropError;
}

export interface CheckpointProofDeps {
  readonly keyring: Pick<Keyring, "keyOfId" | "ownersOfId" | "nameOfId" | "idOf">;
  readonly tierOf: TierOf;
  keyBytes(base64: string): Uint8Array | undefined;
}

/**
 * Returns the votes to verify, or an error if the checkpoint can be dropped without verification.
 * Pass the valid votes to `provesCheckpoint`.
 */
export function votesToVerify(
  checkpoint: CheckpointPayload,
  deps: CheckpointProofDeps,
): Result<CheckpointVotes, DropError> {
  const { keyring } = deps;
  if (checkpoint.as_of_time < cutoffS) return err({ reason: "stale" });
  const voterIds = checkpoint.voter_ids ?? [];
  if (voterIds.length < minCheckpointVotes) return err({ reason: "too_few_voters" });
  const subjectError = validateSubject(checkpoint.subject, checkpoint.subject_id, keyring);
  if (subjectError !== undefined) return err(subjectError);

  const certainKeys = new Set<string>();
  const allClaims: VoteClaim[] = [];
  let missingId: string | undefined;
  for (const [index, voterId] of voterIds.entries()) {
    const { voters, certainKey, isUnknown } = identifyVoter(voterId, checkpoint, deps);
    if (isUnknown) missingId ??= voterId;
    const voteClaims = claimsOfVote(checkpoint, { index, voterId, voters }, deps);
    if (certainKey !== undefined) {
      // Detect repeated voters by key, because one key could vote under several ids.
      if (certainKeys.has(certainKey)) return err({ reason: "repeated_voter" });
      if (voteClaims.length < voters.length) return err({ reason: "invalid_signature" });
      certainKeys.add(certainKey);
    }
    allClaims.push(...voteClaims);
  }
  const isCounted = ({ voterId, isTrusted }: VoteClaim): boolean =>
    isTrusted || voterId === checkpoint.subject_id;
  const claims = allClaims.filter(isCounted);
  const untrusted = allClaims.filter((claim) => !isCounted(claim));
  const error: DropError = provesCheckpoint(claims)
    ? { reason: "invalid_signature" }
    : { reason: missingId === undefined ? "untrusted_voters" : "unknown_voter", missingId };
  claims.push(...untrusted.slice(0, Math.max(0, maxVerifiedVotes - claims.length)));
  const unpinnedIds = voterIds.filter((id) => keyring.keyOfId(id) === undefined);
  return hasEnoughVoters(claims) ? ok({ claims, unpinnedIds, error }) : err(error);
}

/**
 * Returns the naras that may have cast the vote with this id. `certainKey` is the id's pinned key,
 * if it belongs to the subject or to a trusted nara.
 */
function identifyVoter(
  voterId: string,
  checkpoint: CheckpointPayload,
  { keyring, tierOf }: CheckpointProofDeps,
) {
  const isTrusted = (name: string | undefined): boolean =>
    name !== undefined && isTrustedTier(tierOf(name));
  const owners = keyring.ownersOfId(voterId);
  const knownKey = keyring.keyOfId(voterId);
  const isSubject = voterId === checkpoint.subject_id;
  const isCertain = knownKey !== undefined && (isSubject || isTrusted(keyring.nameOfId(voterId)));
  // Anybody can claim an id, and the vote would be attributed to the nara that it is pinned to.
  const voters = (isCertain ? owners.slice(0, 1) : owners).filter(
    ({ name, publicKey }) => (knownKey ?? publicKey) === publicKey || isTrusted(name),
  );
  return { voters, certainKey: isCertain ? knownKey : undefined, isUnknown: owners.length === 0 };
}

/** Returns a claim for each possible voter, unless its key or the vote's signature is malformed. */
function claimsOfVote(
  checkpoint: CheckpointPayload,
  { index, voterId, voters }: { index: number; voterId: string; voters: readonly IdOwner[] },
  { tierOf, keyBytes }: CheckpointProofDeps,
): readonly VoteClaim[] {
  const signature = decodeBase64(checkpoint.signatures?.[index] ?? "");
  const message = utf8(attestationText(checkpoint, voterId));
  return voters.flatMap((voter) => {
    const publicKey = keyBytes(voter.publicKey);
    if (publicKey === undefined || signature?.length !== 64) return [];
    const isTrusted = isTrustedTier(tierOf(voter.name));
    return { publicKey, signature, message, voterId, voter, index, isTrusted };
  });
}

/**
 * Returns whether a vote in an accepted checkpoint is verified, and is by the subject or a trusted
 * voter. Other votes may come from Sybil identities.
 */
export const isCountedVoter = (
  voterId: string,
  checkpoint: CheckpointPayload,
  { keyring, tierOf }: { readonly keyring: Pick<Keyring, "nameOfId">; readonly tierOf: TierOf },
): boolean => {
  if (!signersOf(checkpoint).has(voterId)) return false;
  const name = keyring.nameOfId(voterId);
  return voterId === checkpoint.subject_id || (name !== undefined && isTrustedTier(tierOf(name)));
};

/**
 * Returns whether the votes come from enough distinct keys, which is all that the reference
 * requires.
 */
export const hasEnoughVoters = (votes: readonly VoteClaim[]): boolean =>
  new Set(votes.map(({ voter }) => voter.publicKey)).size >= minCheckpointVotes;

/** Returns whether enough of the valid votes come from trusted naras to prove a checkpoint. */
export const provesCheckpoint = (votes: readonly VoteClaim[]): boolean =>
  hasEnoughVoters(votes.filter(({ isTrusted }) => isTrusted));

/** Returns the first vote of each key and of each id. */
export function distinctVotes(votes: readonly VoteClaim[]): readonly VoteClaim[] {
  const distinct: VoteClaim[] = [];
  for (const vote of votes) {
    const isSameVoter = ({ voterId, voter }: VoteClaim): boolean =>
      voterId === vote.voterId || voter.publicKey === vote.voter.publicKey;
    if (!distinct.some(isSameVoter)) distinct.push(vote);
  }
  return distinct;
}

/**
 * Removes the unverified votes of known voters, and marks those of unknown ones. No signature covers
 * the list of votes, so anybody can pad it. Honest checkpoints can contain invalid votes too: each
 * vote also signs the id of the previous checkpoint, and the reference includes votes that disagree
 * on that id.
 */
export function withoutInvalidVotes(
  { unknownVoterIds: _, ...checkpoint }: CheckpointPayload,
  verified: readonly VoteClaim[],
  unpinnedIds: readonly string[],
): CheckpointPayload {
  const unknownVoterIds = unpinnedIds.filter(
    (id) => !verified.some(({ voterId }) => voterId === id),
  );
  const isKept = (_: string, index: number): boolean =>
    verified.some((vote) => vote.index === index) ||
    unknownVoterIds.includes(checkpoint.voter_ids?.[index] ?? "");
  return {
    ...checkpoint,
    ...(unknownVoterIds.length > 0 && { unknownVoterIds }),
    voter_ids: checkpoint.voter_ids?.filter(isKept) ?? null,
    signatures: checkpoint.signatures?.filter(isKept) ?? null,
  };
}

/**
 * Checks against the keyring that the subject's name belongs to its id, because voters sign only
 * the id.
 */
function validateSubject(
  name: string,
  id: string,
  keyring: CheckpointProofDeps["keyring"],
): DropError | undefined {
  const known = keyring.idOf(name);
  if (known === id) return undefined;
  const isKnownOtherwise = known !== undefined || keyring.nameOfId(id) !== undefined;
  return isKnownOtherwise
    ? { reason: "id_conflict" }
    : { reason: "unknown_subject", missingId: id };
}

const unprovedReasons = ["unknown_subject", "unknown_voter", "untrusted_voters"] as const;

/**
 * Returns how many checkpoints were dropped because their subject is unknown, or because too few of
 * their voters are known and trusted.
 */
export const countUnprovedCheckpoints = (
  droppedFor: (reason: DropReason) => number | undefined,
): number => unprovedReasons.reduce((sum, reason) => sum + (droppedFor(reason) ?? 0), 0);
