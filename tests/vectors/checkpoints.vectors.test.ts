/**
 * Compares checkpoints with the Go reference (docs/reference/protocol/mesh-runtime-checkpoints.md
 * §5). Where this port is stricter (docs/reference/differences.md, "Checkpoints"), the expected
 * result is computed from the messages.
 */
import { expect } from "vitest";
import { decodeBase64 } from "../../src/nara/codec/base64.ts";
import { decodeGo } from "../../src/nara/codec/go-types.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import {
  type CheckpointPayload,
  checkpoint,
  naraObservation,
} from "../../src/nara/events/checkpoint.ts";
import {
  decodeSyncEvent,
  encodeSyncEvent,
  newSyncEvent,
  type SyncEventOf,
} from "../../src/nara/events/sync-event.ts";
import {
  type Attestation,
  type Proposal,
  proposal,
  toObservation,
  vote,
} from "../../src/nara/services/checkpoints/messages.ts";
import { findAgreement, trimmedMean } from "../../src/nara/services/checkpoints/voting.ts";
import { minCheckpointVotes } from "../../src/nara/trust/checkpoint-proof.ts";
import { votesOf } from "../support/reference-verification.ts";
import {
  knownSigners,
  nowS,
  people,
  receivingNara,
  signerOf,
  subject,
  testIdentityNamed,
} from "./checkpoint-cast.ts";
import { createVoter } from "./checkpoint-voter.ts";
import { isValidClaim, keyPairOf, publicKeyOf, type Signer } from "./signers.ts";
import { coverSections, testCases } from "./support.ts";

interface CheckpointAttestationVector {
  readonly wire: string;
  readonly signs: string;
  readonly verifies: boolean;
}

interface EventVector {
  readonly wire: string;
  readonly accepted: boolean;
  readonly content?: string;
  readonly recomputedId?: string;
  readonly valid?: boolean;
  readonly verified?: number;
  readonly known?: number;
  readonly total?: number;
}

interface ProposalVector {
  readonly name: string;
  readonly voter: string;
  readonly ownValues: string;
  readonly ownReference: string;
  readonly proposal: string;
  readonly topic?: string;
  readonly qos?: number;
  readonly vote: string | null;
  readonly voteSigns?: string;
  readonly approved?: boolean;
}

interface CheckpointVoteVector {
  readonly wire: string;
  readonly timesSent: number;
  readonly counted: number;
}

interface AttestedValues {
  readonly restarts: number;
  readonly uptime: number;
  readonly start: number;
  readonly reference: string;
  readonly signature: string;
}

interface ConsensusVector {
  readonly asOf: number;
  readonly proposal: AttestedValues;
  readonly votes: readonly (AttestedValues & {
    voter: string;
    approved: boolean;
    voterUptime: number;
  })[];
  readonly consensus: boolean;
  readonly checkpoint?: string;
  readonly verified?: number;
  readonly total?: number;
}

interface SequenceVector {
  readonly latest: string;
  readonly previous: string;
  readonly voters: number;
  readonly votes: readonly string[] | null;
  readonly published: readonly { qos: number; topic: string; wire: string }[] | null;
}

interface MeanVector {
  readonly values: readonly number[] | null;
  readonly mean: number;
  readonly meanOfPositive: number;
}

const second = 1_000_000_000n;

const voterAtStart = (options: {
  readonly who: Signer;
  readonly knows: readonly Signer[];
  readonly booting?: boolean;
}) => createVoter({ ...options, keyPair: keyPairOf(options.who), startNs: nowS() * second });

coverSections("checkpoints.json", {
  attestations: (cases: CheckpointAttestationVector[]) => testCases(cases, checkAttestation),
  events: (cases: EventVector[]) => testCases(cases, checkEvent),
  proposals: (cases: ProposalVector[]) => testCases(cases, checkProposal),
  votes: (cases: CheckpointVoteVector[]) => testCases(cases, checkVote),
  consensus: (cases: ConsensusVector[]) => testCases(cases, checkConsensus),
  sequences: (cases: SequenceVector[]) => testCases(cases, checkSequence),
  trimmedMean: (cases: MeanVector[]) => testCases(cases, checkMean),
});

function checkAttestation({ wire, signs, verifies }: CheckpointAttestationVector): void {
  const { message, signedBytes } = proposalIn(wire);
  expect(signedBytes).toEqual(utf8(signs));
  const publicKey = publicKeyOf(signerOf(message.payload.attester_id));
  const signature = decodeBase64(message.signature) ?? new Uint8Array();
  expect(isValidClaim({ publicKey, signature, message: signedBytes })).toBe(verifies);
}

async function checkEvent(vector: EventVector): Promise<void> {
  const decoded = decodeSyncEvent(vector.wire);
  if (!decoded.ok || decoded.value.kind !== "checkpoint") {
    expect(vector.accepted).toBe(false);
    expect(await isIngested(vector.wire)).toBe(false);
    return;
  }
  const event = decoded.value;
  const { payload } = event;
  expect(checkpoint.content(payload)).toBe(vector.content);
  expect(event.id === newSyncEvent("checkpoint", event.tsNs, payload).id).toBe(
    event.id === vector.recomputedId,
  );
  expect(checkpoint.validate(payload) === undefined).toBe(vector.valid);
  const lookup = (id: string) =>
    publicKeyFor(knownSigners().find((candidate) => candidate.id === id));
  const votes = votesOf(payload, lookup);
  if (votes.length > 0) {
    expect(votes.filter((cast) => cast.known)).toHaveLength(vector.known ?? 0);
    expect(votes.filter(({ claim }) => isValidClaim(claim))).toHaveLength(vector.verified ?? 0);
  }

  // This port rejects a checkpoint whose event time, which is not signed, is much later than its
  // `as_of_time`.
  expect(await isIngested(vector.wire)).toBe(
    vector.accepted && isTimely(event) && isStrict(vector),
  );
  if (event.id !== vector.recomputedId || payload.as_of_time <= 0n) return;
  const timely = newSyncEvent("checkpoint", payload.as_of_time * second + 4n * second, payload);
  expect(await isIngested(encodeSyncEvent(timely))).toBe(vector.accepted && isStrict(vector));
}

const isTimely = ({ tsNs, payload }: SyncEventOf<"checkpoint">): boolean =>
  tsNs / second - payload.as_of_time <= 600n;

/**
 * Returns whether a checkpoint passes this port's stricter rules: distinct voters, no malformed
 * vote of a known nara, and a matching name and id. All known naras count as trusted, because the
 * receiver has just started.
 */
function isStrict({ wire, verified = 0, known = 0, recomputedId }: EventVector): boolean {
  const event = JSON.parse(wire);
  const voters: readonly string[] = event.checkpoint.voter_ids ?? [];
  const signatures: readonly string[] = event.checkpoint.signatures ?? [];
  return (
    event.id === recomputedId &&
    (verified === known || signatures.every((text) => Buffer.from(text, "base64").length === 64)) &&
    verified >= minCheckpointVotes &&
    new Set(voters).size === voters.length &&
    signerOf(event.checkpoint.subject_id)?.name === event.checkpoint.subject
  );
}

async function isIngested(wire: string): Promise<boolean> {
  const voter = await voterAtStart({ who: receivingNara(), knows: knownSigners() });
  await voter.receive("nara/checkpoint/final", wire);
  return voter.runtime.ledger.ofKind("checkpoint").length === 1;
}

async function checkProposal(vector: ProposalVector): Promise<void> {
  const proposed = proposalIn(vector.proposal).message.payload;
  const voter = await voterAtStart({
    who: testIdentityNamed(vector.voter),
    knows: knownSigners(),
    booting: vector.name.includes("still booting"),
  });
  const own = decodeGo(naraObservation, vector.ownValues);
  if (!own.ok) throw new Error("a voter's own values cannot be read");
  expect(voter.addCheckpoint(subject().name, { observation: own.value })).toBe(vector.ownReference);
  await voter.receive("nara/checkpoint/propose", vector.proposal);
  await voter.clock.pass({ seconds: 5 });
  const sent = voter.published("nara/checkpoint/vote");
  if (vector.vote === null || !isVotedOn(proposed)) {
    expect(sent).toEqual([]);
    return;
  }
  const { payload } = voteIn(vector.vote).message;
  const { last_seen_checkpoint_id } = proposed;
  if (payload.last_seen_checkpoint_id !== last_seen_checkpoint_id) {
    // The reference signs the previous checkpoint that the voter knows, while this port signs the
    // proposer's.
    expect(sent.map(({ wire }) => voteIn(wire).message.payload)).toEqual([
      { ...payload, last_seen_checkpoint_id, signature: expect.any(String) },
    ]);
    return;
  }
  expect(sent).toEqual([{ topic: vector.topic, qos: vector.qos, wire: vector.vote }]);
  expect(payload.approved).toBe(vector.approved);
  expect(voteIn(vector.vote).signedBytes).toEqual(utf8(vector.voteSigns ?? ""));
}

/**
 * Returns whether this port votes on a proposal: it must be recent, about its author, and in a
 * valid round.
 */
const isVotedOn = (proposed: Proposal): boolean =>
  signerOf(proposed.subject_id)?.name === proposed.subject &&
  (proposed.round === 1n || proposed.round === 2n) &&
  proposed.as_of_time - nowS() <= 60n &&
  nowS() - proposed.as_of_time <= 120n;

async function checkVote({ wire, timesSent, counted }: CheckpointVoteVector): Promise<void> {
  const voter = await voterAtStart({ who: subject(), knows: knownSigners() });
  expect((await voter.checkpoints.commands.proposeCheckpoint.run()).ok).toBe(true);
  for (let time = 0; time < timesSent; time++) await voter.receive("nara/checkpoint/vote", wire);
  const votePayload = voteIn(wire).message.payload;
  const isOurs =
    votePayload.as_of_time === votePayload.proposal_ts &&
    votePayload.subject_id === subject().id &&
    signerOf(votePayload.attester_id)?.name === votePayload.attester;
  const expected = counted > 0 && isOurs ? 1 : 0;
  expect(voter.checkpoints.views.checkpoints().ballot?.votes).toHaveLength(expected);
}

function checkConsensus(vector: ConsensusVector): void {
  const about = subject();
  const attested = (by: Signer, values: AttestedValues): Attestation => ({
    version: 2n,
    subject: about.name,
    subject_id: about.id,
    attester: by.name,
    attester_id: by.id,
    observation: toObservation({
      restarts: BigInt(values.restarts),
      totalUptimeS: BigInt(values.uptime),
      startTimeS: BigInt(values.start),
    }),
    last_seen_checkpoint_id: values.reference,
    as_of_time: BigInt(vector.asOf),
    signature: values.signature,
  });
  const uptimes = new Map(vector.votes.map(({ voter, voterUptime }) => [voter, voterUptime]));
  const agreed = findAgreement(
    { ...attested(about, vector.proposal), round: 1n },
    vector.votes.map((values) => attested(testIdentityNamed(values.voter), values)),
    (name) => BigInt(uptimes.get(name) ?? 0),
  );
  if (vector.consensus && vector.verified === vector.total) {
    expect(agreed && checkpoint.payload.print(agreed)).toBe(vector.checkpoint);
    return;
  }
  // The reference combines approvals with different values, while this port accepts only equal
  // values.
  const equal = [...equalVotes(vector.votes).values()].sort((a, b) => b.length - a.length)[0] ?? [];
  if (equal.length < 5) {
    expect(agreed).toBeUndefined();
    return;
  }
  const signed = new Set([vector.proposal.signature, ...equal.map(({ signature }) => signature)]);
  expect(agreed?.signatures?.length).toBeGreaterThanOrEqual(5);
  expect(agreed?.signatures?.every((signature) => signed.has(signature))).toBe(true);
  expect(
    votesOf(agreed as CheckpointPayload, (id) => publicKeyFor(signerOf(id))).every(({ claim }) =>
      isValidClaim(claim),
    ),
  ).toBe(true);
}

function equalVotes(votes: ConsensusVector["votes"]) {
  const groups = new Map<string, AttestedValues[]>();
  for (const values of votes) {
    const key = [values.restarts, values.uptime, values.start, values.reference].join(" ");
    groups.set(key, [...(groups.get(key) ?? []), values]);
  }
  return groups;
}

async function checkSequence({
  latest,
  previous,
  voters,
  ...vector
}: SequenceVector): Promise<void> {
  const published = vector.published ?? [];
  const first = proposalIn(published[0]?.wire ?? "").message.payload;
  const votes = (vector.votes ?? []).map((wire) => ({
    wire,
    payload: voteIn(wire).message.payload,
  }));
  const attesterIds = new Set(votes.map(({ payload }) => payload.attester_id));
  const neighbours = people.filter(({ id }) => attesterIds.has(id));
  expect(neighbours).toHaveLength(voters);
  const voter = await voterAtStart({ who: subject(), knows: neighbours });
  expect(voter.addCheckpoint(subject().name, first)).toBe(previous);
  expect((await voter.checkpoints.commands.proposeCheckpoint.run()).ok).toBe(true);
  for (const round of [1n, 2n]) {
    const ofRound = votes.filter(({ payload }) => payload.round === round);
    for (const [index, { wire }] of ofRound.entries()) {
      if (index > 0) await voter.clock.pass({ seconds: 1 });
      await voter.receive("nara/checkpoint/vote", wire);
    }
    const asOfS = votes.find(({ payload }) => payload.round > round)?.payload.as_of_time;
    if (asOfS === undefined) continue;
    const leftNs = asOfS * second - voter.clock.nowNs();
    if (leftNs > 0n) await voter.clock.advance(Number(leftNs / 1_000_000n));
  }
  await voter.clock.pass({ minutes: 3 });

  const sent = voter.published("nara/checkpoint/");
  expect(sent.map(({ topic, qos }) => ({ topic, qos }))).toEqual(
    published.map(({ topic, qos }) => ({ topic, qos })),
  );
  for (const [index, { topic, wire }] of published.entries()) {
    const ours = sent[index]?.wire ?? "";
    if (topic.endsWith("/propose")) expect(ours).toBe(wire);
    else expect(withSortedSignatures(ours)).toEqual(withSortedSignatures(wire));
  }
  const storedId = voter.runtime.ledger.ofKind("checkpoint").at(-1)?.id;
  expect(storedId).toBe(JSON.parse(latest).id);
}

/**
 * Parses a checkpoint and sorts its signatures. On the wire they are ordered by the voters'
 * uptimes, which the vectors do not record.
 */
function withSortedSignatures(wire: string) {
  const { checkpoint: payload, ...event } = JSON.parse(wire.replace(/"ts":(\d+)/, '"ts":"$1"'));
  const { voter_ids, signatures, ...rest } = payload;
  const pairs = voter_ids.map((id: string, index: number) => `${id} ${signatures[index]}`);
  return { ...event, ...rest, lead: pairs[0].includes(payload.subject_id), pairs: pairs.sort() };
}

function checkMean({ values, mean, meanOfPositive }: MeanVector): void {
  const numbers = (values ?? []).map(BigInt);
  expect(Number(trimmedMean(numbers))).toBe(mean);
  expect(Number(trimmedMean(numbers.filter((value) => value > 0n)))).toBe(meanOfPositive);
}

const publicKeyFor = (signer: Signer | undefined): Uint8Array | undefined =>
  signer === undefined ? undefined : publicKeyOf(signer);

const decodeContext = { atNs: 0n };
function proposalIn(wire: string) {
  const decoded = proposal.envelope.decode(wire, decodeContext);
  if (!decoded.ok) throw new Error(`no proposal: ${decoded.error}`);
  return decoded.value;
}
function voteIn(wire: string) {
  const decoded = vote.envelope.decode(wire, decodeContext);
  if (!decoded.ok) throw new Error(`no vote: ${decoded.error}`);
  return decoded.value;
}
