/**
 * Checkpoints: several naras sign how one of them has lived, so that its restarts and uptime need
 * not be counted again from the beginning.
 *
 * | received message | what this nara does |
 * |---|---|
 * | a proposal of another nara | votes: it signs the proposed figures if they are close to its own. Otherwise it signs its own, if it has any |
 * | a vote on its own proposal | counts it, one for each nara |
 * | a final checkpoint | the gate verifies its votes, and the ledger keeps it. If it is about this nara, but not the result of its own proposal, it is refused as false. So is one that contradicts what this nara has watched |
 *
 * | sent message | when |
 * |---|---|
 * | a proposal about itself | as its {@link CheckpointSchedule} says, when its owner asks, or after a false checkpoint, if at least six neighbours are online |
 * | the proposal of a second round | with the means of the votes with standing, if the first round ended without agreement, unless the means contradict its record |
 * | a final checkpoint | when at least five voters have signed the same |
 *
 * After the machine slept, or while the plaza is closed, a nara neither proposes nor votes for some
 * minutes, because its figures may be out of date. Sources:
 * docs/reference/protocol/mesh-runtime-checkpoints.md §5; docs/reference/differences.md, Checkpoints.
 */

import type { DropReason } from "../../base/drops.ts";
import { nsPerS } from "../../base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import type { Cancel } from "../../base/ports.ts";
import { createRateLimit } from "../../base/rate-limit.ts";
import type { Texts } from "../../base/texts.ts";
import {
  checkpoint as finalCheckpoint,
  type SignedFigures,
  voterTolerance,
} from "../../events/checkpoint.ts";
import { newSyncEvent, type SyncEventOf } from "../../events/sync-event.ts";
import { isOnline, type Neighbour } from "../../neighbours/neighbourhood.ts";
import type { LifeFacts } from "../../projections/opinion.ts";
import { forward, type Service, service } from "../../runtime/service.ts";
import type { TimelineNote } from "../../runtime/timeline-note.ts";
import type { IntakeSource } from "../../trust/judgement.ts";
import { standingGroupCount, standingGroupOf } from "../../trust/standing.ts";
import { findAgreement, trimmedMeans, votesNeeded } from "./agreement.ts";
import { createBallotHistory } from "./ballot-history.ts";
import type { CheckpointsView } from "./checkpoints-view.ts";
import { agrees, type Figures, figuresOf, isUnknown, provenCheckpointOf } from "./figures.ts";
import {
  type Attestation,
  attestationVersion,
  type Proposal,
  proposal,
  toFigures,
  toObservation,
  vote,
  voteWindowS,
} from "./messages.ts";
import { createRound, type Round } from "./round.ts";
import { maxWaitForFirstReportMs, minCheckpointIntervalS } from "./waiting-times.ts";

/**
 * When a nara proposes checkpoints about itself without being asked. `early`: the first one some
 * minutes after its start, and then daily.
 */
export type CheckpointSchedule = "daily" | "early" | "when-asked";

export interface CheckpointsParts {
  readonly schedule: CheckpointSchedule;
  neighbours(): readonly Neighbour[];
  /** This nara started less than two minutes ago. */
  booting(): boolean;
  /** See `Listening`. */
  hasMissedMessages(): boolean;
  /** See `OwnRecord`. */
  refusesCheckpoint(checkpoint: SignedFigures, source?: IntakeSource): boolean;
  /** What this nara believes about its own life. */
  ownLife(): LifeFacts;
  /** The view has changed. */
  onChange(): void;
  /** Something happened that the owner should know. */
  onNote(note: TimelineNote): void;
}

export interface Checkpoints {
  readonly service: Service;
  /**
   * Proposes a checkpoint about this nara now, because the owner asks for it. A refusal is a
   * sentence for people.
   */
  ask(): Outcome<void>;
  view(): CheckpointsView;
}

/** Time between two checkpoints about this nara (§5). */
const intervalS = 86_400n;
/** Time between two checks whether a new checkpoint is due (§5). */
const checkPeriodMs = 900_000;
/**
 * The checks for an early first proposal. With more guides than a vote needs, the first check is after five minutes,
 * otherwise after nearly eight. Not all naras ask at the same time. A nara without a checkpoint checks again each
 * minute, until it is nine minutes old.
 */
const earlyChecks = { withGuidesMs: 300_000, spreadMs: 60_000, pauseMs: 60_000, untilS: 540n };
/** Longest wait before a vote, so that not all naras vote at the same time (§5). */
const voteJitterMs = 3000;
/** Number of online neighbours that a proposal needs (§5). */
const neighboursNeeded = votesNeeded + 1;
/**
 * Votes in a minute for each group of proposers: those with standing, those that have stayed for ten minutes,
 * and all others. Each proposal makes every nara sign and publish, so free keys must share a limit.
 */
export const votesPerMinuteOfGroup = 60;

export function createCheckpoints(parts: CheckpointsParts): Checkpoints {
  const history = createBallotHistory(parts.onChange);

  const onlineNeighbours = (): readonly Neighbour[] => parts.neighbours().filter(isOnline);

  const checkpoints = service("checkpoints", [proposal, vote], (nara) => {
    const { clock, ledger, me } = nara;
    const nowS = (): bigint => clock.nowNs() / nsPerS;
    let round: Round | undefined;
    let stopWaiting: Cancel = () => {};
    const startedAtS = nowS();
    /** When the last vote ended, in Unix seconds. */
    let endedAtS = 0n;
    let lastAsOfS = 0n;
    /** `as_of_time` of all proposals of this nara. */
    const proposedAsOfS = new Set<bigint>();
    /** Others may believe a false checkpoint about this nara, so it needs a new one. */
    let needsCorrection = false;

    const endWithoutAgreement = (why: (texts: Texts["refusals"]) => string): void => {
      stopWaiting();
      round = undefined;
      history.ended({
        is: "failed",
        // The language may change while the page shows it.
        get why() {
          return why(nara.texts().refusals);
        },
      });
    };

    const endAfterLostConnection = (): void => endWithoutAgreement((texts) => texts.voteCutOff);

    /** If this nara has missed messages, it waits until its figures are up to date again. */
    const isPaused = (): boolean => parts.hasMissedMessages() || !nara.plazaIsOpen();

    const lastCheckpointS = (): bigint =>
      provenCheckpointOf(ledger, me.name)?.payload.as_of_time ?? 0n;

    /**
     * Since its start, this nara knows all votes about itself, because it has proposed them
     * (docs/explanation/checkpoint-proof.md).
     */
    const whyFalse = (
      { payload }: SyncEventOf<"checkpoint">,
      source: IntakeSource,
    ): DropReason | undefined => {
      const { subject, as_of_time } = payload;
      if (subject !== me.name || as_of_time < startedAtS || proposedAsOfS.has(as_of_time)) {
        return parts.refusesCheckpoint(payload, source) ? "not_as_observed" : undefined;
      }
      if (!needsCorrection) parts.onNote(falseCheckpointNote);
      needsCorrection = true;
      return "false_about_me";
    };

    /** Without a checkpoint, the interval begins when this nara starts. */
    const isDue = (): boolean => {
      if (parts.schedule === "when-asked") return false;
      if (parts.schedule === "early" && lastCheckpointS() === 0n) return true;
      const fromS = lastCheckpointS() || startedAtS;
      return nowS() - (fromS > endedAtS ? fromS : endedAtS) >= intervalS;
    };

    /** The guides of a resident start with it, and report its start early. */
    const canGuidesVoteEarly = (): boolean =>
      parts.schedule === "early" && nara.mesh.guides().length > votesNeeded;

    /**
     * A nara might never receive the report of its own start. All guides are reported at the same time, so it is
     * enough to know the starts of the others.
     */
    const knowsStartsOfGuides = (): boolean =>
      canGuidesVoteEarly() &&
      nara.mesh
        .guides()
        .every(({ name }) => name === me.name || figuresAbout(name).startTimeS > 0n);

    /**
     * Neighbours report the start of a newcomer after five minutes. Before that they sign zeros, or
     * do not vote. Some naras receive no reports, so the wait has an end.
     */
    const awaitsFirstReport = (): boolean =>
      !knowsStartsOfGuides() &&
      figuresAbout(me.name).startTimeS === 0n &&
      Number(nowS() - (ownFigures().startTimeS || startedAtS)) * 1000 < maxWaitForFirstReportMs;

    const whyNoProposal = (): string | undefined => {
      const texts = nara.texts().refusals;
      if (round !== undefined) return texts.stillVoting;
      if (!nara.plazaIsOpen()) return texts.notConnected;
      if (parts.booting()) return texts.justStarted;
      if (isPaused()) return texts.wasDisconnected;
      if (nowS() - lastCheckpointS() < minCheckpointIntervalS) return texts.hasCheckpoint;
      const onlineCount = onlineNeighbours().length;
      if (onlineCount < neighboursNeeded) return texts.tooFewOnline(neighboursNeeded, onlineCount);
      return awaitsFirstReport() ? texts.notReportedYet : undefined;
    };

    const figuresAbout = (name: string): Figures => figuresOf(nara, name, nowS());

    /** Others report when this nara came online, but some naras receive no reports. */
    const ownFigures = (): Figures => {
      const reported = figuresAbout(me.name);
      const upSinceS = BigInt(Math.max(Number(startedAtS), Number(lastCheckpointS())));
      const unreportedS = nara.projections.uptimes.isUp(me.name) ? 0n : nowS() - upSinceS;
      const { restarts, startTimeS } = parts.ownLife();
      return {
        restarts: BigInt(Math.max(Number(reported.restarts), restarts)),
        // Voters tolerate small differences.
        totalUptimeS:
          reported.totalUptimeS + (unreportedS > voterTolerance.totalUptimeS ? unreportedS : 0n),
        startTimeS: reported.startTimeS || BigInt(startTimeS),
      };
    };

    const propose = (number: 1 | 2, figures = ownFigures()): Outcome<void> => {
      const now = nowS();
      // The signature does not cover the round. So the second round needs another time, to make the
      // votes of the first one invalid.
      lastAsOfS = now > lastAsOfS ? now : lastAsOfS + 1n;
      const payload: Proposal = {
        version: attestationVersion,
        subject: me.name,
        subject_id: me.id,
        attester: me.name,
        attester_id: me.id,
        observation: toObservation(figures),
        last_seen_checkpoint_id: provenCheckpointOf(ledger, me.name)?.id ?? "",
        as_of_time: lastAsOfS,
        signature: "",
        round: BigInt(number),
      };
      const sent = nara.emit(proposal, payload);
      if (!sent.ok) return refuse(nara.texts().refusals.notSent);
      proposedAsOfS.add(lastAsOfS);
      const open = createRound(
        { ...payload, signature: sent.value.signature },
        onlineNeighbours().filter(({ name }) => nara.keyring.idOf(name) !== "").length,
        nara.standing.has,
      );
      round = open;
      stopWaiting = nara.after(Number(voteWindowS) * 1000, () => void close(open));
      history.opened(open);
      return accept(undefined);
    };

    /** Somebody with many keys could vote first, and end each vote with nonsense. */
    const votesWithStanding = (of: Round): readonly Attestation[] =>
      of.votes().filter(({ attester }) => nara.standing.has(attester));

    const close = async (closing: Round): Promise<void> => {
      if (round !== closing) return;
      stopWaiting();
      if (isPaused()) return endAfterLostConnection();
      const votes = closing.votes();
      const trustedVotes = votesWithStanding(closing);
      const counted = trustedVotes.length >= votesNeeded ? trustedVotes : votes;
      const payload = findAgreement(closing.proposal, counted, (name) =>
        BigInt(nara.projections.uptimes.uptimeOf(name, Number(nowS()))),
      );
      round = undefined;
      if (payload !== undefined && !parts.refusesCheckpoint(payload))
        return publishCheckpoint(payload);
      // This nara signs the figures of the second round, so free keys must have no part in them.
      if (trustedVotes.length === 0) return endWithoutAgreement((texts) => texts.noVotes);
      if (closing.proposal.round === 1n)
        return proposeAgain(closing.proposal, trimmedMeans(trustedVotes));
      endedAtS = nowS();
      if (payload !== undefined)
        return endWithoutAgreement((texts) => texts.votersRememberOtherwise);
      endWithoutAgreement((texts) =>
        votes.length < votesNeeded
          ? texts.tooFewVotes(votes.length, votesNeeded)
          : texts.noAgreement(votes.length, votesNeeded),
      );
    };

    const proposeAgain = (first: Proposal, voted: Figures): void => {
      // Voters tolerate a few restarts that nobody has reported, so this nara keeps those that it knows of.
      const restarts = BigInt(parts.ownLife().restarts);
      const figures =
        restarts > voted.restarts && agrees({ ...voted, restarts }, voted)
          ? { ...voted, restarts }
          : voted;
      // The voters may have believed a lie, and this nara must not sign it.
      if (
        parts.refusesCheckpoint({
          ...first,
          observation: toObservation(figures),
          voter_ids: [me.id],
        })
      ) {
        endedAtS = nowS();
        endWithoutAgreement((texts) => texts.votersRememberOtherwise);
      } else if (!propose(2, figures).ok) endWithoutAgreement((texts) => texts.notProposedAgain);
    };

    const publishCheckpoint = async (
      payload: NonNullable<ReturnType<typeof findAgreement>>,
    ): Promise<void> => {
      const event = newSyncEvent("checkpoint", clock.nowNs(), payload);
      // Checked like a checkpoint from the plaza.
      await nara.take([event], { path: "plaza" });
      // Anybody can build it from the votes, so the ledger may have a copy already.
      const kept = provenCheckpointOf(ledger, me.name);
      if (kept?.payload.as_of_time !== payload.as_of_time)
        return endWithoutAgreement((texts) => texts.invalidResult);
      endedAtS = nowS();
      needsCorrection = false;
      nara.publish(finalCheckpoint, event);
      history.ended({ is: "agreed", id: kept.id });
    };

    /**
     * Votes contain the id of the subject, but not its name. So if the id may go to another nara, the
     * checkpoint could be used as the history of that one. An unproven name can lose its id at any time.
     */
    const mayLoseId = ({ subject, subject_id }: Proposal): boolean =>
      !nara.standing.has(subject) &&
      (!nara.keyring.isProven(subject) || nara.keyring.ownersOfId(subject_id).length > 1);

    const isWithinRate = createRateLimit(clock, standingGroupCount);

    const answerProposal = (request: Proposal): void => {
      if (parts.booting() || isPaused()) return;
      if (mayLoseId(request)) {
        nara.countDrop("id_conflict");
        return;
      }
      const latest = provenCheckpointOf(ledger, request.subject);
      const isSecondRound = request.round === 2n;
      const isTooSoon =
        latest && request.as_of_time - latest.payload.as_of_time < minCheckpointIntervalS;
      // Somebody may have built the latest checkpoint from the first round, to keep this nara from voting again.
      const mayVoteAgain = isSecondRound && nara.standing.isGuide(request.subject);
      if (
        (isTooSoon && !mayVoteAgain) ||
        !isWithinRate(standingGroupOf(nara.standing, [request.subject]), votesPerMinuteOfGroup)
      ) {
        nara.countDrop("rate_limited");
        return;
      }
      const mine = figuresAbout(request.subject);
      const proposed = toFigures(request);
      // An unknown start is 0. Without this check, a start in the first minute of 1970 would agree with it.
      const cannotConfirmStart = mine.startTimeS === 0n && proposed.startTimeS !== 0n;
      const approved = agrees(proposed, mine) && !cannotConfirmStart;
      // Without any figures of its own, this nara does not vote.
      if (!approved && latest === undefined && isUnknown(mine)) return;
      const figures = approved ? proposed : mine;
      const payload = {
        version: attestationVersion,
        subject: request.subject,
        subject_id: request.subject_id,
        observation: toObservation(figures),
        attester: me.name,
        attester_id: me.id,
        // Copies of one checkpoint can have different ids, and then the voters would never agree.
        last_seen_checkpoint_id: isSecondRound
          ? request.last_seen_checkpoint_id
          : (latest?.id ?? ""),
        as_of_time: request.as_of_time,
        signature: "",
        proposal_ts: request.as_of_time,
        round: request.round,
        approved,
      };
      nara.after(Math.floor(nara.random.fraction() * voteJitterMs), () => {
        if (isPaused() || nowS() - request.as_of_time > voteWindowS) return;
        if (nara.emit(vote, payload).ok) history.answered(request, figures, approved);
      });
    };

    const proposeIfDue = (): void => {
      if ((isDue() || needsCorrection) && whyNoProposal() === undefined) propose(1);
    };
    const firstCheckMs = (): number => {
      if (parts.schedule !== "early") return checkPeriodMs;
      const waitMs = canGuidesVoteEarly() ? earlyChecks.withGuidesMs : maxWaitForFirstReportMs;
      return waitMs + Math.floor(nara.random.fraction() * earlyChecks.spreadMs);
    };
    const nextCheckMs = (): number =>
      parts.schedule === "early" && nowS() - startedAtS < earlyChecks.untilS
        ? earlyChecks.pauseMs
        : checkPeriodMs;

    nara.onPlazaOpen(() => {
      if (round !== undefined) endAfterLostConnection();
    });

    return {
      ask() {
        const why = whyNoProposal();
        return why === undefined ? propose(1) : refuse(why);
      },
      start() {
        nara.refuseFalse(finalCheckpoint, whyFalse);
        nara.on(proposal, ({ payload }) => answerProposal(payload));
        nara.on(vote, ({ payload, fromId }) => {
          // The round has ended with an agreement already. A late vote is not counted as an error.
          if (round === undefined && payload.proposal_ts === lastAsOfS) return;
          const reason = round?.count(payload, nara.keyring.keyOfId(fromId) ?? "");
          if (reason !== undefined || round === undefined) {
            nara.countDrop(reason ?? "stale");
            return;
          }
          history.voted();
          const votes = votesWithStanding(round);
          const isDecided = findAgreement(round.proposal, votes, () => 0n) !== undefined;
          if (isDecided || votes.length >= Math.max(votesNeeded, round.expected)) void close(round);
        });
        nara.after(firstCheckMs(), () => {
          proposeIfDue();
          nara.every(nextCheckMs, proposeIfDue);
        });
        return accept(undefined);
      },
    };
  });

  return { service: checkpoints, ...forward(checkpoints, "ask"), view: history.view };
}

const falseCheckpointNote: TimelineNote = {
  kind: "checkpoint",
  about: "",
  icon: "📸",
  words: ({ timeline }) => timeline.falseCheckpoint,
};
