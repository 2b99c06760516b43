/**
 * Finds out when this nara was first seen. Each neighbour that answers with a howdy says which
 * start time it remembers, and these votes are combined. They count only while this nara trusts everybody
 * (docs/explanation/standing.md). (docs/reference/protocol/presence-and-life.md §2;
 * docs/reference/protocol/events-and-ledger.md §8, consensus.go)
 */

export interface StartTimeVote {
  /** Unix seconds. */
  readonly startTimeS: number;
  /** Uptime of the voter's host, in seconds. It is the weight of the vote. */
  readonly weightS: number;
}

interface Cluster {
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
  const clusters: Cluster[] = [];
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

/** The votes that this nara has received. Of each voter, only the latest vote counts. */
export interface StartTimeVotes {
  /** @returns false if the vote contains an impossible time, or if there are too many voters */
  cast(voter: string, vote: StartTimeVote, nowS: number): boolean;
  consensus(): number | undefined;
}

/**
 * The largest weight of a vote, a month of uptime. With a larger one, a single liar could outweigh
 * all others. A month is also the age at which an aura stops changing (docs/reference/protocol/identity.md
 * §5).
 */
const maxWeightS = 2_592_000;
/**
 * Voters that are remembered. Ten howdys answer one hey_there (docs/reference/protocol/presence-and-life.md
 * §2).
 */
const maxVoters = 200;

export function createStartTimeVotes(): StartTimeVotes {
  const votes = new Map<string, StartTimeVote>();
  return {
    cast(voter, vote, nowS) {
      if (vote.startTimeS <= 0 || vote.startTimeS > nowS) return false;
      if (!votes.has(voter) && votes.size >= maxVoters) return false;
      const weightS = Math.min(maxWeightS, Math.max(0, vote.weightS));
      votes.set(voter, { startTimeS: vote.startTimeS, weightS });
      return true;
    },
    consensus: () => startTimeConsensus([...votes.values()]),
  };
}
