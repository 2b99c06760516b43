/**
 * Checkpoints: several naras sign how one of them has lived, so that its restarts and uptime need
 * not be counted again from the beginning (docs/reference/protocol/mesh-runtime-checkpoints.md §5).
 *
 * Each nara proposes checkpoints about itself (proposer.ts), and votes on those of others (voting.ts). The gate
 * verifies final checkpoints, like all other events.
 *
 * - All figures come from the fold. A nara does not vote about a life whose start it does not know.
 * - It neither proposes nor votes while its figures may be out of date, and abstains if it is not sure of a dissent.
 */

import type { DropReason } from "../../base/drops.ts";
import { minCheckpointIntervalS } from "../../base/limits.ts";
import { msOf, nsPerS } from "../../base/nanoseconds.ts";
import { isTrustedTier, trustTiers } from "../../base/tiers.ts";
import { createRateLimit } from "../../base/token-bucket.ts";
import { voterTolerance } from "../../events/checkpoint.ts";
import { latestCheckpointOf, provenOnly } from "../../ledger/queries.ts";
import { provenOnlineMs } from "../../life/fold.ts";
import { reportedUptime, reportsInLedger, uptimeAt } from "../../life/reports.ts";
import { isOnline } from "../../neighbours/neighbour.ts";
import { type ApiOf, builtInService } from "../../runtime/service.ts";
import { command, query, shortText } from "../../runtime/service-api.ts";
import { presenceService } from "../presence/presence.ts";
import { type AnswerView, answerView, type CheckpointsView, chainOf } from "./checkpoints-view.ts";
import { type Figures, type Proposal, proposal, vote, voteWindowS } from "./messages.ts";
import { createProposer } from "./proposer.ts";
import { isNear, voteOn } from "./voting.ts";

/** Longest wait before a vote, so that not all naras vote at the same time (§5). */
const voteJitterMs = 3000;
/**
 * Votes in a minute for each tier of proposers. Each proposal makes every nara sign and publish, so free keys
 * must share a limit.
 */
export const votesPerMinuteOfGroup = 60;
/** Own votes that the page shows. */
const maxAnswers = 20;

export type Checkpoints = ApiOf<typeof checkpointsService>;

export const checkpointsService = builtInService({
  name: "checkpoints",
  needs: { presence: presenceService },
  messages: [proposal, vote],
  viewIntervalMs: 500,
  setup(nara, { presence }) {
    const { clock, keyring, me } = nara;
    const isWithinRate = createRateLimit(clock, trustTiers.length);
    let answers: readonly AnswerView[] = [];

    const { tierOf } = nara.trust;
    const isTrusted = (name: string): boolean => isTrustedTier(tierOf(name));
    const figuresOf = (name: string): Figures | undefined => {
      const { restarts, totalUptimeS, startTimeS } = nara.lives.lifeOf(name);
      if (startTimeS === 0) return undefined;
      return {
        restarts: BigInt(restarts),
        totalUptimeS: BigInt(totalUptimeS),
        startTimeS: BigInt(startTimeS),
      };
    };
    const latestOf = (name: string) => latestCheckpointOf(provenOnly(nara.ledger), name);

    const whyOutOfDate = () => {
      if (!nara.plaza.isOpen()) return "notConnected";
      if (presence.own.booting()) return "justStarted";
      return nara.listening.hadGapWithin(provenOnlineMs) ? "wasDisconnected" : undefined;
    };

    const proposer = createProposer(nara, {
      figuresOf,
      latestCheckpointOf: latestOf,
      isTrusted,
      onlineNeighbours: () => presence.neighbours().filter(isOnline),
      whyOutOfDate,
    });

    const whyUnanswered = ({
      subject,
      subject_id,
      as_of_time,
      round,
    }: Proposal): DropReason | undefined => {
      // A vote signs the id, but not the name. If the id goes to another nara, the checkpoint would go with it.
      const mayLoseId = !keyring.isProven(subject) || keyring.ownersOfId(subject_id).length > 1;
      if (mayLoseId && !isTrusted(subject)) return "id_conflict";
      const isTooSoon =
        as_of_time - (latestOf(subject)?.payload.as_of_time ?? 0n) < minCheckpointIntervalS;
      // Anybody can build a checkpoint from the first round. That must not prevent the second one.
      if (isTooSoon && !(round === 2n && isTrusted(subject))) return "rate_limited";
      return isWithinRate(tierOf(subject), votesPerMinuteOfGroup) ? undefined : "rate_limited";
    };

    /**
     * A Go nara ends its vote after five votes, and needs all of them to agree. So a dissent only helps in the first
     * round, and only if Go naras with the same events would arrive at the same uptime.
     */
    const shouldAbstainFromDissent = (
      { subject, round }: Proposal,
      { totalUptimeS }: Figures,
    ): boolean => {
      if (!nara.lives.isGoNara(subject)) return false;
      const reported = reportedUptime(reportsInLedger(nara.ledger, subject));
      const reportedS = BigInt(Math.floor(uptimeAt(reported, msOf(clock.nowNs())) / 1000));
      return round === 2n || !isNear(reportedS, totalUptimeS, voterTolerance.totalUptimeS);
    };

    const answer = (proposed: Proposal): void => {
      const figures = figuresOf(proposed.subject);
      if (figures === undefined || whyOutOfDate() !== undefined) return;
      const reason = whyUnanswered(proposed);
      if (reason !== undefined) {
        nara.drops.count(reason);
        return;
      }
      const myVote = voteOn(proposed, { me, figures });
      if (!myVote.approved && shouldAbstainFromDissent(proposed, figures)) return;
      nara.after(Math.floor(nara.random.fraction() * voteJitterMs), () => {
        const isLate = clock.nowNs() / nsPerS - proposed.as_of_time > voteWindowS;
        if (isLate || !nara.emit(vote, myVote).ok) return;
        answers = [answerView(myVote), ...answers].slice(0, maxAnswers);
        nara.viewChanged();
      });
    };

    return {
      views: { checkpoints: (): CheckpointsView => ({ ballot: proposer.ballot(), answers }) },
      commands: {
        /** Proposes a checkpoint about this nara now. The view shows the vote and its result. */
        proposeCheckpoint: command({ takes: [], sends: true, run: proposer.ask }),
        listCheckpoints: query([shortText], (name: string) => chainOf(nara, name)),
      },
      start() {
        nara.on(proposal, ({ payload }) => answer(payload));
        proposer.start();
      },
    };
  },
});
