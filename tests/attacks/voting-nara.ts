/**
 * Fixtures for checkpoint votes: the nara alice with her checkpoint service, and builders for the
 * votes and proposals that other naras send to her.
 */

import type { CheckpointView } from "../../src/app/view/view.ts";
import type { DropReason } from "../../src/nara/base/drops.ts";
import type { Failure } from "../../src/nara/base/failure.ts";
import type { Result } from "../../src/nara/base/result.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { formatAttestation } from "../../src/nara/events/checkpoint.ts";
import { encodeSyncEvent, type SyncEvent } from "../../src/nara/events/sync-event.ts";
import { unknownLife } from "../../src/nara/life/evidence.ts";
import type { Runtime } from "../../src/nara/runtime/runtime.ts";
import {
  type BallotOutcome,
  listCheckpointsAbout,
} from "../../src/nara/services/checkpoints/checkpoints-view.ts";
import {
  type Attestation,
  type CheckpointVote,
  type Proposal,
  proposal,
  toObservation,
  vote,
} from "../../src/nara/services/checkpoints/messages.ts";
import { createVoter, markAsOurs } from "../vectors/checkpoint-voter.ts";
import { alice, nowNs, nowS, type SigningNara, secondsNs } from "./attacked-nara.ts";

export interface VotingNara {
  readonly runtime: Runtime;
  receive(kind: "propose" | "vote", attestation: Proposal | CheckpointVote): Promise<void>;
  receiveFinal(event: SyncEvent): Promise<void>;
  /** Ingests an event as if it came in a sync response from bob. */
  ingestFromSync(event: SyncEvent): Promise<void>;
  learnKeyOf(peer: SigningNara): void;
  requestCheckpoint(): Promise<Result<void, Failure>>;
  /** Returns the number of accepted votes in the current ballot. */
  countedVotes(): number;
  /** Returns the outcome of the current ballot. */
  outcome(): BallotOutcome | null | undefined;
  chain(name: string): readonly CheckpointView[];
  /** Returns the checkpoints about alice. */
  checkpoints(): readonly CheckpointView[];
  /** Returns the latest checkpoint about alice in her ledger. */
  ownCheckpoint(): SyncEvent;
  forgetLifeOf(name: string): void;
  dropped(reason: DropReason): number;
  /** Returns the messages of this kind that alice has published, as JSON. */
  published(kind: "propose" | "vote" | "final"): readonly string[];
  pass(seconds: number): Promise<void>;
  sleep(seconds: number): Promise<void>;
  nowS(): bigint;
}

/**
 * Alice has no bootstrap peers, so she trusts every nara that she meets during this initial period.
 */
const initialTrustS = 600;
/** The start time that alice has recorded for every other nara, in Unix seconds. */
const startTimeS = nowS - 1000n;

/**
 * Starts alice with her checkpoint service.
 *
 * @param known naras that she knows and trusts
 * @param newcomers naras that she knows but does not trust
 */
export async function createVotingNara(
  known: readonly SigningNara[],
  newcomers: readonly SigningNara[] = [],
): Promise<VotingNara> {
  const earlierS = newcomers.length > 0 ? initialTrustS : 0;
  const voter = await createVoter({
    who: alice,
    keyPair: alice.keyPair,
    knows: known,
    startNs: nowNs - secondsNs(earlierS),
  });
  const { checkpoints, clock, runtime } = voter;
  const learnKeyOf = ({ name, id, publicKey }: SigningNara): void => {
    runtime.directory.pin(name, id, publicKey);
    runtime.lives.restore(name, { ...unknownLife, startMs: Number(startTimeS) * 1000 });
    markAsOurs(runtime, name);
  };
  known.forEach(learnKeyOf);
  await clock.pass({ seconds: earlierS });
  newcomers.forEach(learnKeyOf);
  return {
    runtime,
    receive: (kind, attestation) => voter.receive(`nara/checkpoint/${kind}`, encode(attestation)),
    receiveFinal: (event) => voter.receive("nara/checkpoint/final", encodeSyncEvent(event)),
    async ingestFromSync(event) {
      await runtime.ingestion.ingest([event], { path: "sync", from: "bob" });
    },
    learnKeyOf,
    requestCheckpoint: async () => checkpoints.commands.proposeCheckpoint.run(),
    countedVotes: () => checkpoints.views.checkpoints().ballot?.votes.length ?? 0,
    outcome: () => checkpoints.views.checkpoints().ballot?.outcome,
    chain: (name) => listCheckpointsAbout(runtime, name),
    checkpoints: () => listCheckpointsAbout(runtime, alice.name),
    ownCheckpoint: () => runtime.ledger.targeting("checkpoint", alice.name).at(-1)!,
    forgetLifeOf: (name) => runtime.lives.forget(name),
    dropped: (reason) => runtime.drops.of(reason),
    published: (kind) => voter.published(`nara/checkpoint/${kind}`).map(({ wire }) => wire),
    pass: (seconds) => clock.pass({ seconds }),
    sleep: (seconds) => clock.sleep({ seconds }),
    nowS: () => clock.nowNs() / 1_000_000_000n,
  };
}

/** Starts alice and lets her propose a checkpoint about herself. */
export async function openVote(
  known: readonly SigningNara[],
): Promise<{ readonly nara: VotingNara; readonly proposal: Proposal }> {
  const nara = await createVotingNara(known);
  const result = await nara.requestCheckpoint();
  if (!result.ok) throw new Error(result.error.code);
  return { nara, proposal: proposalIn(nara.published("propose")[0] ?? "") };
}

export function proposalIn(wire: string): Proposal {
  const decoded = proposal.envelope.decode(wire, context);
  if (!decoded.ok) throw new Error(decoded.error);
  return decoded.value.message.payload;
}

type Changes<Message> = Partial<Omit<Message, "observation">> & {
  readonly observation?: Partial<Attestation["observation"]>;
};

/** Creates a signed vote that approves the proposal. `changes` overrides fields before signing. */
export function voteBy(
  voter: SigningNara,
  proposed: Proposal,
  changes: Changes<CheckpointVote> = {},
): CheckpointVote {
  return signAs(voter, {
    ...proposed,
    attester: voter.name,
    attester_id: voter.id,
    proposal_ts: proposed.as_of_time,
    approved: true,
    ...changes,
    observation: { ...proposed.observation, ...changes.observation },
  });
}

/**
 * Creates a signed proposal whose values match alice's records. `changes` overrides fields before
 * signing.
 */
export function proposalBy(subject: SigningNara, changes: Changes<Proposal> = {}): Proposal {
  const known = toObservation({ restarts: 0n, totalUptimeS: 0n, startTimeS });
  return signAs(subject, {
    version: 2n,
    subject: subject.name,
    subject_id: subject.id,
    attester: subject.name,
    attester_id: subject.id,
    last_seen_checkpoint_id: "",
    as_of_time: nowS,
    signature: "",
    round: 1n,
    ...changes,
    observation: { ...known, ...changes.observation },
  });
}

/** Returns a copy of the proposal or vote that is signed by `by`. */
export const signAs = <Message extends Attestation>(
  by: SigningNara,
  attestation: Message,
): Message => ({
  ...attestation,
  signature: encodeBase64(by.keyPair.sign(utf8(formatAttestation(attestation)))),
});

const encode = (attestation: Proposal | CheckpointVote): string => {
  const message = {
    kind: "",
    version: 1,
    id: "",
    contentKey: undefined,
    tsNs: 0n,
    from: "",
    fromId: "",
    to: undefined,
    toId: undefined,
    inReplyTo: undefined,
    signature: attestation.signature,
  };
  return "approved" in attestation
    ? vote.envelope.encode({ ...message, payload: attestation })
    : proposal.envelope.encode({ ...message, payload: attestation });
};

const context = { atNs: 0n };
