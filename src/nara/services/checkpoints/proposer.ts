/**
 * The proposer's state machine. It asks the neighbours to sign this nara's statistics (restarts,
 * total uptime and start time), and publishes the resulting checkpoint
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5).
 *
 * | state | ends when | next state |
 * |---|---|---|
 * | idle | the user requests a checkpoint, or `nextProposalAtS` is reached | first vote |
 * | first vote | five trusted voters agree, all have voted, or a minute has passed | publishing on agreement, else second vote |
 * | second vote (on figures from the trusted votes) | as for the first vote | publishing on agreement, else idle |
 * | publishing | the checkpoint has been verified and stored | idle |
 *
 * Invariants:
 * - A round that loses the connection, or has neither an agreement nor a trusted vote, ends in
 *   idle.
 * - Untrusted voters can complete an agreement, but cannot end a round early or influence the
 *   second proposal.
 * - Every proposal has a distinct timestamp. Signatures do not cover the round number, so the
 *   timestamp identifies the round.
 */

import { minCheckpointIntervalS, minNeighboursForVote } from "../../base/limits.ts";
import { detach } from "../../base/listeners.ts";
import { nsPerS } from "../../base/nanoseconds.ts";
import { err, ok } from "../../base/result.ts";
import { type CheckpointPayload, checkpoint, signersOf } from "../../events/checkpoint.ts";
import { newSyncEvent, type SyncEventOf } from "../../events/sync-event.ts";
import { latestCheckpointOf } from "../../ledger/queries.ts";
import type { Neighbour } from "../../neighbours/neighbour.ts";
import type { Message } from "../../runtime/behaviour.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import {
  type BallotEnd,
  type BallotError,
  type BallotOutcome,
  type BallotTrigger,
  type BallotView,
  ballotView,
} from "./checkpoints-view.ts";
import {
  attestationVersion,
  type CheckpointStats,
  type CheckpointVote,
  type Proposal,
  proposal,
  toObservation,
  vote,
  voteWindowS,
} from "./messages.ts";
import {
  countedVotes,
  createRound,
  findAgreement,
  previousIdOfVoters,
  type Round,
  secondProposal,
  trimmedMeans,
  votesNeeded,
} from "./voting.ts";

interface ProposerDeps {
  statsOf(name: string): CheckpointStats | undefined;
  /** Returns the latest verified checkpoint about `name`. */
  latestCheckpointOf(name: string): SyncEventOf<"checkpoint"> | undefined;
  isTrusted(name: string): boolean;
  onlineNeighbours(): readonly Neighbour[];
  /** Returns why this nara's statistics may be stale, or undefined if they are current. */
  staleReason(): "not-connected" | "just-started" | "was-disconnected" | undefined;
}

type ProposerState =
  | { readonly status: "idle"; readonly round?: Round; readonly end?: BallotEnd }
  | { readonly status: "first vote" | "second vote" | "publishing"; readonly round: Round };

/** The interval between checkpoints (§5). */
const intervalS = 86_400;
/** The retry delay after a failure in round 1 (§5). */
const retryS = 900;
/**
 * Timing of the first checkpoint if the `checkpointSchedule` setting is `early`:
 * - `afterS` is the delay after startup.
 * - `spreadS` is jitter, so that a server's residents do not all propose at once.
 * - `retryShareOfAge` is the retry delay, as a fraction of the time since startup.
 */
const early = { afterS: 300, spreadS: 60, retryShareOfAge: 0.25 };
/** The maximum interval between checks of the schedule. */
const checkPeriodS = 60;

export function createProposer(nara: ServiceContext, deps: ProposerDeps) {
  const { me, clock } = nara;
  const { statsOf, isTrusted } = deps;
  const schedule = nara.settings.checkpointSchedule;
  const nowS = (): number => Number(clock.nowNs() / nsPerS);
  const latest = () => deps.latestCheckpointOf(me.name);
  const latestAtS = (): number => Number(latest()?.payload.as_of_time ?? 0n);
  const uptimeOf = (name: string): bigint => statsOf(name)?.totalUptimeS ?? 0n;
  const startedAtS = nowS();
  const firstAtS =
    startedAtS +
    (schedule === "early"
      ? early.afterS + Math.floor(nara.random.fraction() * early.spreadS)
      : intervalS);
  let state: ProposerState = { status: "idle" };
  let trigger: BallotTrigger = "schedule";

  const enter = (next: ProposerState): void => {
    state = next;
    nara.viewChanged();
  };

  /** Returns when the next scheduled proposal is due, in Unix seconds. */
  const nextProposalAtS = (): number => {
    const dueAtS = latest() === undefined ? firstAtS : latestAtS() + intervalS;
    const last = state.round?.proposal;
    if (last === undefined) return dueAtS;
    const triedAtS = Number(last.as_of_time);
    if (schedule === "early" && latest() === undefined)
      return triedAtS + Math.ceil(early.retryShareOfAge * (triedAtS - startedAtS));
    return Math.max(dueAtS, triedAtS + (last.round === 1n ? retryS : intervalS));
  };

  /** Returns the statistics to propose, or why a vote cannot start now. */
  const prepareProposal = () => {
    if (state.status !== "idle") return err({ code: "still-voting" });
    const reason = deps.staleReason();
    if (reason !== undefined) return err({ code: reason });
    if (nowS() - latestAtS() < minCheckpointIntervalS) return err({ code: "has-checkpoint" });
    const onlineCount = deps.onlineNeighbours().length;
    if (onlineCount < minNeighboursForVote)
      return err({ code: "too-few-online", needed: minNeighboursForVote, online: onlineCount });
    const stats = statsOf(me.name);
    return stats === undefined ? err({ code: "not-reported-yet" }) : ok(stats);
  };

  const openBallot = (by: BallotTrigger) => {
    const stats = prepareProposal();
    if (!stats.ok) return stats;
    // Use the whole ledger, including unverified checkpoints: Go voters sign the id of the latest
    // checkpoint that they accepted, even if this nara could not verify it.
    const previousId = latestCheckpointOf(nara.ledger, me.name)?.id ?? "";
    if (!propose("first vote", stats.value, previousId)) return err({ code: "not-sent" });
    trigger = by;
    return ok(undefined);
  };

  /** Publishes a proposal and opens its round. Returns whether the proposal was sent. */
  const propose = (
    status: "first vote" | "second vote",
    stats: CheckpointStats,
    previousId: string,
  ): boolean => {
    const payload: Proposal = {
      version: attestationVersion,
      subject: me.name,
      subject_id: me.id,
      attester: me.name,
      attester_id: me.id,
      observation: toObservation(stats),
      last_seen_checkpoint_id: previousId,
      as_of_time: BigInt(Math.max(nowS(), Number(state.round?.proposal.as_of_time ?? 0n) + 1)),
      signature: "",
      round: status === "first vote" ? 1n : 2n,
    };
    const sent = nara.emit(proposal, payload);
    if (!sent.ok) return false;
    const expected = deps
      .onlineNeighbours()
      .filter(({ name }) => nara.keyring.idOf(name) !== undefined).length;
    const round = createRound({ ...payload, signature: sent.value.signature }, expected, isTrusted);
    enter({ status, round });
    nara.after(Number(voteWindowS) * 1000, () => {
      if (openRound() === round) close(round);
    });
    return true;
  };

  const openRound = (): Round | undefined =>
    state.status === "first vote" || state.status === "second vote" ? state.round : undefined;

  const trustedVotesOf = (round: Round) =>
    round.votes().filter(({ attester }) => isTrusted(attester));

  const countVote = (message: Message<CheckpointVote>): void => {
    const { payload: received, fromId } = message;
    const round = openRound();
    // A round ends at the first agreement, so late votes are expected and not counted as drops.
    if (round === undefined && received.proposal_ts === state.round?.proposal.as_of_time) return;
    const reason = round?.count(received, nara.keyring.keyOfId(fromId) ?? "");
    if (round === undefined || reason !== undefined) {
      nara.drop(message, reason ?? "stale");
      return;
    }
    nara.viewChanged();
    const trusted = trustedVotesOf(round);
    const isDecided = findAgreement(round.proposal, trusted, () => 0n) !== undefined;
    if (isDecided || trusted.length >= Math.max(votesNeeded, round.expected)) close(round);
  };

  const close = (round: Round): void => {
    const [votes, trusted] = [round.votes(), trustedVotesOf(round)];
    const counted = countedVotes(round.proposal, votes, trusted);
    const agreed = findAgreement(round.proposal, counted, uptimeOf);
    const disagreement = votes.length < votesNeeded ? "too-few-votes" : "no-agreement";
    if (deps.staleReason() !== undefined) {
      fail(round, { code: "vote-cut-off" });
    } else if (agreed !== undefined) {
      detach(publish(round, agreed), nara.log);
    } else if (trusted.length === 0) {
      fail(round, { code: "no-votes" });
    } else if (state.status === "second vote") {
      fail(round, { code: disagreement, votes: votes.length, needed: votesNeeded });
    } else {
      const elapsedS = BigInt(nowS()) - round.proposal.as_of_time;
      // Among Go naras, round 2 follows the protocol to the letter.
      const stats = trusted.some(({ attester }) => nara.lives.mayBeGoNara(attester))
        ? trimmedMeans(trusted)
        : secondProposal(round.proposal, trusted, elapsedS);
      if (!propose("second vote", stats, previousIdOfVoters(round.proposal, trusted)))
        fail(round, { code: "vote-cut-off" });
    }
  };

  const publish = async (round: Round, payload: CheckpointPayload): Promise<void> => {
    enter({ status: "publishing", round });
    const event = newSyncEvent("checkpoint", clock.nowNs(), payload);
    await nara.ingestion.ingest([event], { path: "plaza" });
    // Anyone can assemble the checkpoint from the votes, so the ledger may hold an equivalent one
    // with a different id.
    const stored = latest();
    if (stored?.payload.as_of_time !== payload.as_of_time)
      return fail(round, { code: "invalid-checkpoint" });
    nara.publish(checkpoint, event);
    const signers = signersOf(stored.payload).size;
    finish(round, { status: "agreed", id: stored.id, signers });
  };

  const fail = (round: Round, error: BallotError): void =>
    finish(round, { status: "failed", error });

  const finish = (round: Round, outcome: BallotOutcome): void =>
    enter({ status: "idle", round, end: { outcome, atMs: 1000 * nowS() } });

  const followSchedule = (): void => {
    const waitS = nextProposalAtS() - nowS();
    if (waitS <= 0) openBallot("schedule");
    nara.after(1000 * (waitS > 0 ? Math.min(waitS, checkPeriodS) : checkPeriodS), followSchedule);
  };

  return {
    start(): void {
      nara.on(vote, countVote);
      nara.plaza.onOpen(() => {
        const round = openRound();
        if (round !== undefined) fail(round, { code: "vote-cut-off" });
      });
      followSchedule();
    },
    /** Proposes a checkpoint now. */
    proposeNow: () => openBallot("user"),
    /** Returns the error code that `proposeNow` would have. */
    describeReadiness() {
      const prepared = prepareProposal();
      return { obstacle: prepared.ok ? undefined : prepared.error.code };
    },
    ballot: (): BallotView | null =>
      state.round === undefined
        ? null
        : ballotView(state.round, trigger, state.status === "idle" ? state.end : undefined),
  };
}
