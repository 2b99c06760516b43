/** Alice with her checkpoint service, and votes and proposals of other naras for her. */

import type { DropReason } from "../../src/nara/base/drops.ts";
import type { Outcome } from "../../src/nara/base/outcome.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { formatAttestation } from "../../src/nara/events/checkpoint.ts";
import { encodeSyncEvent, type SyncEvent } from "../../src/nara/events/sync-event.ts";
import { unknownLife } from "../../src/nara/life/fold.ts";
import type { Runtime } from "../../src/nara/runtime/runtime.ts";
import { chainOf } from "../../src/nara/services/checkpoints/checkpoints-view.ts";
import {
  type Attestation,
  type CheckpointVote,
  type Proposal,
  proposal,
  toObservation,
  vote,
} from "../../src/nara/services/checkpoints/messages.ts";
import type { CheckpointView } from "../../src/nara/view/view.ts";
import { createVoter } from "../vectors/checkpoint-voter.ts";
import { alice, nowNs, nowS, type SigningNara, secondsNs } from "./attacked-nara.ts";

export interface VotingNara {
  readonly runtime: Runtime;
  receive(kind: "propose" | "vote", said: Proposal | CheckpointVote): Promise<void>;
  receiveFinal(event: SyncEvent): Promise<void>;
  /** Takes an event from a sync answer of bob. */
  takeFromSync(event: SyncEvent): Promise<void>;
  learnKeyOf(somebody: SigningNara): void;
  requestCheckpoint(): Promise<Outcome<void>>;
  /** Number of accepted votes in the current ballot. */
  countedVotes(): number;
  chain(name: string): readonly CheckpointView[];
  /** Checkpoints about alice. */
  checkpoints(): readonly CheckpointView[];
  /** The latest checkpoint about alice in her ledger. */
  ownCheckpoint(): SyncEvent;
  forgetLifeOf(name: string): void;
  dropped(reason: DropReason): number;
  /** Alice's messages, as JSON. */
  published(kind: "propose" | "vote" | "final"): readonly string[];
  pass(seconds: number): Promise<void>;
  sleep(seconds: number): Promise<void>;
  nowS(): bigint;
}

/** Alice has no guides, so she trusts the naras that she meets in this time. */
const trustingS = 600;
/** When all other naras have started, as far as alice knows. */
const startTimeS = nowS - 1000n;

/** @param known are trusted. @param newcomers are known too, but not trusted */
export async function createVotingNara(
  known: readonly SigningNara[],
  newcomers: readonly SigningNara[] = [],
): Promise<VotingNara> {
  const earlierS = newcomers.length > 0 ? trustingS : 0;
  const voter = await createVoter({
    who: alice,
    keyPair: alice.keyPair,
    knows: known,
    startNs: nowNs - secondsNs(earlierS),
  });
  const { checkpoints, clock, runtime } = voter;
  const learnKeyOf = ({ name, id, publicKey }: SigningNara): void => {
    runtime.keyring.pin(name, id, publicKey);
    runtime.lives.restore(name, { ...unknownLife, startMs: Number(startTimeS) * 1000 });
  };
  known.forEach(learnKeyOf);
  await clock.pass({ seconds: earlierS });
  newcomers.forEach(learnKeyOf);
  return {
    runtime,
    receive: (kind, said) => voter.receive(`nara/checkpoint/${kind}`, encode(said)),
    receiveFinal: (event) => voter.receive("nara/checkpoint/final", encodeSyncEvent(event)),
    async takeFromSync(event) {
      await runtime.intake.take([event], { path: "sync", from: "bob" });
    },
    learnKeyOf,
    requestCheckpoint: async () => checkpoints.commands.proposeCheckpoint.run(),
    countedVotes: () => checkpoints.views.checkpoints().ballot?.votes.length ?? 0,
    chain: (name) => chainOf(runtime, name),
    checkpoints: () => chainOf(runtime, alice.name),
    ownCheckpoint: () => runtime.ledger.targeting("checkpoint", alice.name).at(-1)!,
    forgetLifeOf: (name) => runtime.lives.forget(name),
    dropped: (reason) => runtime.drops.of(reason),
    published: (kind) => voter.published(`nara/checkpoint/${kind}`).map(({ wire }) => wire),
    pass: (seconds) => clock.pass({ seconds }),
    sleep: (seconds) => clock.sleep({ seconds }),
    nowS: () => clock.nowNs() / 1_000_000_000n,
  };
}

/** Alice proposes a checkpoint about herself. */
export async function openVote(
  known: readonly SigningNara[],
): Promise<{ readonly nara: VotingNara; readonly proposal: Proposal }> {
  const nara = await createVotingNara(known);
  const asked = await nara.requestCheckpoint();
  if (!asked.ok) throw new Error(asked.refusal);
  return { nara, proposal: proposalIn(nara.published("propose")[0] ?? "") };
}

export function proposalIn(wire: string): Proposal {
  const decoded = proposal.envelope.decode(wire, context);
  if (!decoded.ok) throw new Error(decoded.refusal);
  return decoded.value.message.payload;
}

type Changes<Said> = Partial<Omit<Said, "observation">> & {
  readonly observation?: Partial<Attestation["observation"]>;
};

/** A vote that approves the proposal, with `changes`. */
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

/** A proposal with what alice knows about every nara, and with `changes`. */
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

/** Replaces the signature with one by this nara. */
export const signAs = <Said extends Attestation>(by: SigningNara, said: Said): Said => ({
  ...said,
  signature: encodeBase64(by.keyPair.sign(utf8(formatAttestation(said)))),
});

const encode = (said: Proposal | CheckpointVote): string => {
  const message = {
    kind: "",
    version: 1,
    id: "",
    contentKey: "",
    tsNs: 0n,
    from: "",
    fromId: "",
    to: "",
    toId: "",
    inReplyTo: "",
    signature: said.signature,
  };
  return "approved" in said
    ? vote.envelope.encode({ ...message, payload: said })
    : proposal.envelope.encode({ ...message, payload: said });
};

const context = { topic: "", atNs: 0n };
