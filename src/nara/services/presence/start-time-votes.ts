/**
 * Combines the start times that howdys name. They are not signed, so they count only while this nara trusts
 * everybody, and only if no report names a start (docs/reference/protocol/presence-and-life.md §2;
 * docs/reference/protocol/events-and-ledger.md §8, consensus.go).
 */
import { setNewest } from "../../base/bounded-map.ts";

export interface StartTimeVote {
  /** Unix seconds. */
  readonly startTimeS: number;
  /** Uptime of the voter's host, in seconds. It is the weight of the vote. */
  readonly weightS: number;
}

interface VoteCluster {
  readonly values: number[];
  weightS: number;
}

/** Values that differ less than this from the first value of a cluster belong to it (§8). */
const clusterWidthS = 60;

/**
 * Groups similar votes into clusters. The result is the median of the heaviest cluster that has at
 * least two votes. If there is none, it is the value of the heaviest cluster.
 * (docs/reference/protocol/events-and-ledger.md §8, consensus.go)
 *
 * @returns Unix seconds; undefined if there are no votes
 */
export function startTimeConsensus(votes: readonly StartTimeVote[]): number | undefined {
  const clusters: VoteCluster[] = [];
  for (const vote of [...votes].sort((a, b) => a.startTimeS - b.startTimeS)) {
    const last = clusters.at(-1);
    if (last !== undefined && vote.startTimeS - (last.values[0] ?? 0) <= clusterWidthS) {
      last.values.push(vote.startTimeS);
      last.weightS += vote.weightS;
    } else {
      clusters.push({ values: [vote.startTimeS], weightS: vote.weightS });
    }
  }
  clusters.sort((a, b) => b.weightS - a.weightS);
  const agreed = clusters.find((cluster) => cluster.values.length >= 2) ?? clusters[0];
  return agreed?.values[Math.floor(agreed.values.length / 2)];
}

export interface StartTimeVotes {
  /** Of each voter, only the latest vote counts. @returns the start time of the subject by all votes, Unix seconds */
  cast(subject: string, voter: string, vote: StartTimeVote): number;
}

/**
 * The largest weight of a vote, a month of uptime. With a larger one, a single liar could outweigh
 * all others. A month is also the age at which an aura stops changing (docs/reference/protocol/identity.md
 * §5).
 */
const maxWeightS = 2_592_000;
/** Ten howdys answer one hey_there, and each names ten naras (docs/reference/protocol/presence-and-life.md §2). */
const max = { voters: 20, subjects: 200 };

export function createStartTimeVotes(): StartTimeVotes {
  const bySubject = new Map<string, Map<string, StartTimeVote>>();
  return {
    cast(subject, voter, { startTimeS, weightS }) {
      const votes = bySubject.get(subject) ?? new Map<string, StartTimeVote>();
      setNewest(bySubject, subject, votes, max.subjects);
      setNewest(votes, voter, { startTimeS, weightS: Math.min(maxWeightS, weightS) }, max.voters);
      return startTimeConsensus([...votes.values()]) ?? startTimeS;
    },
  };
}
