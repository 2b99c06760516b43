/**
 * The checkpoint service. In a checkpoint, several naras sign the statistics of one nara (restarts,
 * total uptime and start time), so that these need not be recomputed from its whole event history
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5).
 *
 * Each nara proposes checkpoints about itself (proposer.ts) and votes on the proposals of others
 * (voting.ts). Final checkpoints are ordinary events, which the event verifier checks.
 *
 * Invariants:
 * - All statistics are derived from events (`nara.lives`). A nara does not vote on a subject whose
 *   start time it does not know.
 * - A nara neither proposes nor votes while its statistics may be stale.
 * - A nara approves a Go nara's proposal or abstains, but never dissents (life/go-naras.ts).
 */

import type { DropReason } from "../../base/drops.ts";
import { minCheckpointIntervalS } from "../../base/limits.ts";
import { msOf, nsPerS } from "../../base/nanoseconds.ts";
import { isTrustedTier, trustTiers } from "../../base/tiers.ts";
import { createRateLimit } from "../../base/token-bucket.ts";
import { latestCheckpointOf, provenOnly } from "../../ledger/queries.ts";
import { livenessTtlMs } from "../../life/evidence.ts";
import { reportsInLedger, uptimeAmongGoNarasS } from "../../life/go-accounting.ts";
import { approveOrAbstain } from "../../life/go-naras.ts";
import { foldInput } from "../../life/lives.ts";
import { isOnline } from "../../neighbours/neighbour.ts";
import type { Message } from "../../runtime/behaviour.ts";
import { type ApiOf, builtInService } from "../../runtime/service.ts";
import { command, query, shortText } from "../../runtime/service-api.ts";
import { presenceService } from "../presence/presence.ts";
import {
  type CastVoteView,
  type CheckpointsView,
  castVoteView,
  listCheckpointsAbout,
} from "./checkpoints-view.ts";
import {
  type CheckpointStats,
  type CheckpointVote,
  type Proposal,
  proposal,
  vote,
  voteWindowS,
} from "./messages.ts";
import { createProposer } from "./proposer.ts";
import { voteOn } from "./voting.ts";

/** The maximum random delay before voting, so that naras do not all vote at once (§5). */
const voteJitterMs = 3000;
/**
 * The rate limit for this nara's votes, shared by all proposers in one trust tier (level of trust).
 * Every proposal makes every nara sign and publish a vote, and Sybil identities could bypass a
 * limit per proposer.
 */
export const votesPerMinutePerTier = 60;
/** The number of cast votes in the view. */
const maxCastVotes = 20;

export type Checkpoints = ApiOf<typeof checkpointsService>;

export const checkpointsService = builtInService({
  name: "checkpoints",
  needs: { presence: presenceService },
  messages: [proposal, vote],
  viewIntervalMs: 500,
  setup(nara, { presence }) {
    const { clock, keyring, me } = nara;
    const isWithinRate = createRateLimit(clock, trustTiers.length);
    let castVotes: readonly CastVoteView[] = [];

    const { tierOf } = nara.trust;
    const isTrusted = (name: string): boolean => isTrustedTier(tierOf(name));
    const statsOf = (name: string): CheckpointStats | undefined => {
      const { restarts, totalUptimeS, startTimeS } = nara.lives.lifeOf(name);
      if (startTimeS === 0) return undefined;
      return {
        restarts: BigInt(restarts),
        totalUptimeS: BigInt(totalUptimeS),
        startTimeS: BigInt(startTimeS),
      };
    };
    const latestOf = (name: string) => latestCheckpointOf(provenOnly(nara.ledger), name);

    const staleReason = () => {
      if (!nara.plaza.isOpen()) return "not-connected";
      if (presence.own.booting()) return "just-started";
      return nara.offlineTracker.wasOfflineWithin(livenessTtlMs) ? "was-disconnected" : undefined;
    };

    const proposer = createProposer(nara, {
      statsOf,
      latestCheckpointOf: latestOf,
      isTrusted,
      onlineNeighbours: () => presence.neighbours().filter(isOnline),
      staleReason,
    });

    const proposalDropReason = ({
      subject,
      subject_id,
      as_of_time,
      round,
    }: Proposal): DropReason | undefined => {
      // A vote signs the subject's id but not its name. If the id were later assigned to another
      // nara that also claims it, that nara would inherit the checkpoint.
      const mayLoseId = !keyring.isProven(subject) || keyring.ownersOfId(subject_id).length > 1;
      if (mayLoseId && !isTrusted(subject)) return "id_conflict";
      const isTooSoon =
        Number(as_of_time) - nara.lives.lastCheckpointSOf(subject) < minCheckpointIntervalS;
      // Round 2 of a trusted subject is exempt. The subject starts round 2 if round 1 fails, but
      // anyone could meanwhile assemble a checkpoint from the votes of round 1. That checkpoint
      // must not block round 2.
      if (isTooSoon && !(round === 2n && isTrusted(subject))) return "rate_limited";
      return isWithinRate(tierOf(subject), votesPerMinutePerTier) ? undefined : "rate_limited";
    };

    /** Returns the vote on a proposal, or undefined to abstain. */
    const decideVote = (proposed: Proposal, stats: CheckpointStats): CheckpointVote | undefined => {
      if (!nara.lives.mayBeGoNara(proposed.subject)) {
        const { uncertainty } = foldInput(nara.lives.inputOf(proposed.subject));
        const isStartSettled = !nara.trust.policy().reconstructsLives;
        return voteOn(proposed, { me, stats, uncertainty, isStartSettled });
      }
      const totalUptimeS = proposed.observation.total_uptime;
      const reports = reportsInLedger(nara.ledger, proposed.subject);
      return approveOrAbstain(voteOn(proposed, { me, stats: { ...stats, totalUptimeS } }), {
        proposedS: Number(totalUptimeS),
        goFigureS: uptimeAmongGoNarasS(reports, msOf(clock.nowNs())),
        countedS: Number(stats.totalUptimeS),
      });
    };

    const handleProposal = (message: Message<Proposal>): void => {
      const proposed = message.payload;
      const stats = statsOf(proposed.subject);
      if (stats === undefined || staleReason() !== undefined) return;
      const reason = proposalDropReason(proposed);
      if (reason !== undefined) {
        nara.drop(message, reason);
        return;
      }
      const myVote = decideVote(proposed, stats);
      if (myVote === undefined) return;
      nara.after(Math.floor(nara.random.fraction() * voteJitterMs), () => {
        const isLate = clock.nowNs() / nsPerS - proposed.as_of_time > voteWindowS;
        if (isLate || !nara.emit(vote, myVote).ok) return;
        castVotes = [castVoteView(myVote), ...castVotes].slice(0, maxCastVotes);
        nara.viewChanged();
      });
    };

    return {
      views: { checkpoints: (): CheckpointsView => ({ ballot: proposer.ballot(), castVotes }) },
      commands: {
        /**
         * Proposes a checkpoint about this nara now. The `checkpoints` view shows the votes and the
         * result.
         */
        proposeCheckpoint: command({ takes: [], sends: true, run: proposer.proposeNow }),
        describeCheckpointReadiness: query([], proposer.describeReadiness),
        listCheckpoints: query([shortText], (name: string) => listCheckpointsAbout(nara, name)),
      },
      start() {
        nara.on(proposal, handleProposal);
        proposer.start();
      },
    };
  },
});
