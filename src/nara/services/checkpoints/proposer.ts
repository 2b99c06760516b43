/**
 * The proposer asks its neighbours to sign the figures of its own life
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5).
 *
 * | state | ends when | next state |
 * |---|---|---|
 * | idle | the owner asks, or `nextProposalAtS` has come | first vote |
 * | first vote | five trusted voters agree, all have voted, or a minute has passed | publishing, or else second vote |
 * | second vote | the same. It proposes the means of the trusted votes | publishing, or else idle |
 * | publishing | the intake has checked the checkpoint | idle |
 *
 * - A vote without trusted voters, or with a lost connection, ends in idle.
 * - Untrusted voters can complete an agreement, but they cannot end a vote or change the second proposal.
 * - No two proposals have the same time. Signatures do not cover the round, so the time tells the rounds apart.
 */

import { minCheckpointIntervalS } from "../../base/limits.ts";
import { nsPerS } from "../../base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import type { Texts } from "../../base/texts.ts";
import { type CheckpointPayload, checkpoint } from "../../events/checkpoint.ts";
import { newSyncEvent, type SyncEventOf } from "../../events/sync-event.ts";
import { latestCheckpointOf } from "../../ledger/queries.ts";
import type { Neighbour } from "../../neighbours/neighbour.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { type BallotOutcome, type BallotView, ballotView } from "./checkpoints-view.ts";
import {
  attestationVersion,
  type CheckpointVote,
  type Figures,
  type Proposal,
  proposal,
  toObservation,
  vote,
  voteWindowS,
} from "./messages.ts";
import {
  createRound,
  findAgreement,
  previousIdOfVoters,
  type Round,
  trimmedMeans,
  votesNeeded,
} from "./voting.ts";

interface ProposerDeps {
  figuresOf(name: string): Figures | undefined;
  /** The latest proven one. */
  latestCheckpointOf(name: string): SyncEventOf<"checkpoint"> | undefined;
  isTrusted(name: string): boolean;
  onlineNeighbours(): readonly Neighbour[];
  /** Why the figures of this nara may be out of date; undefined if they are not. */
  whyOutOfDate(): "notConnected" | "justStarted" | "wasDisconnected" | undefined;
}

type ProposerState =
  | { readonly is: "idle"; readonly round?: Round; readonly outcome?: BallotOutcome }
  | { readonly is: "first vote" | "second vote" | "publishing"; readonly round: Round };

/** Time between two checkpoints (§5). */
const intervalS = 86_400;
/** Time after a vote that has failed in its first round (§5). */
const retryS = 900;
/**
 * The first checkpoint of the schedule `early`. The spread keeps residents from proposing at the same time. After a
 * failure, a nara waits for a share of its age, because its neighbours are still getting to know it.
 */
const early = { afterS: 300, spreadS: 60, retryShareOfAge: 0.25 };
/** The longest time between two looks at the schedule. */
const checkPeriodS = 60;
/** Number of online neighbours that a proposal needs (§5). */
const neighboursNeeded = votesNeeded + 1;

export function createProposer(nara: ServiceContext, deps: ProposerDeps) {
  const { me, clock } = nara;
  const { figuresOf, isTrusted } = deps;
  const schedule = nara.settings.checkpointSchedule;
  const nowS = (): number => Number(clock.nowNs() / nsPerS);
  const latest = () => deps.latestCheckpointOf(me.name);
  const latestAtS = (): number => Number(latest()?.payload.as_of_time ?? 0n);
  const uptimeOf = (name: string): bigint => figuresOf(name)?.totalUptimeS ?? 0n;
  const startedAtS = nowS();
  const firstAtS =
    startedAtS +
    (schedule === "early"
      ? early.afterS + Math.floor(nara.random.fraction() * early.spreadS)
      : intervalS);
  let state: ProposerState = { is: "idle" };

  const enter = (next: ProposerState): void => {
    state = next;
    nara.viewChanged();
  };

  /** Unix seconds. */
  const nextProposalAtS = (): number => {
    const dueAtS = latest() === undefined ? firstAtS : latestAtS() + intervalS;
    const last = state.round?.proposal;
    if (last === undefined) return dueAtS;
    const triedAtS = Number(last.as_of_time);
    if (schedule === "early" && latest() === undefined)
      return triedAtS + Math.ceil(early.retryShareOfAge * (triedAtS - startedAtS));
    return Math.max(dueAtS, triedAtS + (last.round === 1n ? retryS : intervalS));
  };

  const ask = (): Outcome<void> => {
    const texts = nara.texts().refusals;
    if (state.is !== "idle") return refuse(texts.stillVoting);
    const why = deps.whyOutOfDate();
    if (why !== undefined) return refuse(texts[why]);
    if (nowS() - latestAtS() < minCheckpointIntervalS) return refuse(texts.hasCheckpoint);
    const onlineCount = deps.onlineNeighbours().length;
    if (onlineCount < neighboursNeeded)
      return refuse(texts.tooFewOnline(neighboursNeeded, onlineCount));
    const figures = figuresOf(me.name);
    if (figures === undefined) return refuse(texts.notReportedYet);
    // Go voters sign the latest checkpoint that they have accepted, which may be hearsay here.
    const previousId = latestCheckpointOf(nara.ledger, me.name)?.id ?? "";
    return propose("first vote", figures, previousId) ? accept(undefined) : refuse(texts.notSent);
  };

  /** @returns whether the proposal was sent */
  const propose = (
    is: "first vote" | "second vote",
    figures: Figures,
    previousId: string,
  ): boolean => {
    const payload: Proposal = {
      version: attestationVersion,
      subject: me.name,
      subject_id: me.id,
      attester: me.name,
      attester_id: me.id,
      observation: toObservation(figures),
      last_seen_checkpoint_id: previousId,
      as_of_time: BigInt(Math.max(nowS(), Number(state.round?.proposal.as_of_time ?? 0n) + 1)),
      signature: "",
      round: is === "first vote" ? 1n : 2n,
    };
    const sent = nara.emit(proposal, payload);
    if (!sent.ok) return false;
    const expected = deps
      .onlineNeighbours()
      .filter(({ name }) => nara.keyring.idOf(name) !== "").length;
    const round = createRound({ ...payload, signature: sent.value.signature }, expected, isTrusted);
    enter({ is, round });
    nara.after(Number(voteWindowS) * 1000, () => {
      if (openRound() === round) close(round);
    });
    return true;
  };

  const openRound = (): Round | undefined =>
    state.is === "first vote" || state.is === "second vote" ? state.round : undefined;

  const trustedVotesOf = (round: Round) =>
    round.votes().filter(({ attester }) => isTrusted(attester));

  const count = (received: CheckpointVote, publicKey: string): void => {
    const round = openRound();
    // A round ends with its first agreement, so late votes are normal.
    if (round === undefined && received.proposal_ts === state.round?.proposal.as_of_time) return;
    const reason = round?.count(received, publicKey);
    if (round === undefined || reason !== undefined) {
      nara.drops.count(reason ?? "stale");
      return;
    }
    nara.viewChanged();
    const trusted = trustedVotesOf(round);
    const isDecided = findAgreement(round.proposal, trusted, () => 0n) !== undefined;
    if (isDecided || trusted.length >= Math.max(votesNeeded, round.expected)) close(round);
  };

  const close = (round: Round): void => {
    const [votes, trusted] = [round.votes(), trustedVotesOf(round)];
    const counted = trusted.length >= votesNeeded ? trusted : votes;
    const agreed = findAgreement(round.proposal, counted, uptimeOf);
    const disagreement = votes.length < votesNeeded ? "tooFewVotes" : "noAgreement";
    if (deps.whyOutOfDate() !== undefined) {
      fail(round, (texts) => texts.voteCutOff);
    } else if (agreed !== undefined) {
      void publish(round, agreed);
    } else if (trusted.length === 0) {
      fail(round, (texts) => texts.noVotes);
    } else if (state.is === "second vote") {
      fail(round, (texts) => texts[disagreement](votes.length, votesNeeded));
    } else if (
      !propose("second vote", trimmedMeans(trusted), previousIdOfVoters(round.proposal, trusted))
    ) {
      fail(round, (texts) => texts.voteCutOff);
    }
  };

  const publish = async (round: Round, payload: CheckpointPayload): Promise<void> => {
    enter({ is: "publishing", round });
    const event = newSyncEvent("checkpoint", clock.nowNs(), payload);
    await nara.intake.take([event], { path: "plaza" });
    // Anybody can build it from the votes, so the ledger may have kept a copy with another id.
    const kept = latest();
    if (kept?.payload.as_of_time !== payload.as_of_time)
      return fail(round, (texts) => texts.invalidResult);
    nara.publish(checkpoint, event);
    enter({ is: "idle", round, outcome: { is: "agreed", id: kept.id } });
  };

  const fail = (round: Round, why: (texts: Texts["refusals"]) => string): void => {
    const outcome = {
      is: "failed",
      // The language may change while the page shows it.
      get why() {
        return why(nara.texts().refusals);
      },
    } as const;
    enter({ is: "idle", round, outcome });
  };

  const followSchedule = (): void => {
    const waitS = nextProposalAtS() - nowS();
    if (waitS <= 0) ask();
    nara.after(1000 * (waitS > 0 ? Math.min(waitS, checkPeriodS) : checkPeriodS), followSchedule);
  };

  return {
    start(): void {
      nara.on(vote, ({ payload, fromId }) => count(payload, nara.keyring.keyOfId(fromId) ?? ""));
      nara.plaza.onOpen(() => {
        const round = openRound();
        if (round !== undefined) fail(round, (texts) => texts.voteCutOff);
      });
      if (schedule !== "when-asked") followSchedule();
    },
    /** Proposes now. A refusal is a sentence for people. */
    ask,
    ballot: (): BallotView | null =>
      state.round === undefined
        ? null
        : ballotView(state.round, (state.is === "idle" && state.outcome) || null),
  };
}
