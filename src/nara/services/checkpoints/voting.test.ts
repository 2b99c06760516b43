import { expect, test } from "vitest";
import {
  type Attestation,
  type CheckpointStats,
  type Proposal,
  toObservation,
  toStats,
} from "./messages.ts";
import {
  countedVotes,
  findAgreement,
  secondProposal,
  trimmedMean,
  trimmedMeans,
  voteOn,
} from "./voting.ts";

const known: CheckpointStats = { restarts: 10n, totalUptimeS: 1000n, startTimeS: 5000n };
const bob = { me: { name: "bob", id: "bob-id" }, stats: known };

const proposalOf = (changes: Partial<CheckpointStats>, round = 1n): Proposal => ({
  subject: "alice",
  subject_id: "alice-id",
  attester: "alice",
  attester_id: "alice-id",
  version: 2n,
  as_of_time: 9000n,
  signature: "",
  round,
  observation: toObservation({ ...known, ...changes }),
  last_seen_checkpoint_id: "alice's copy",
});

test("a voter signs proposed statistics that are within the tolerance, inclusive", () => {
  const proposed = { restarts: 15n, totalUptimeS: 940n, startTimeS: 5060n };
  const vote = voteOn(proposalOf(proposed), bob);
  expect([vote.approved, toStats(vote)]).toEqual([true, proposed]);
});

test("a voter signs its own statistics if any proposed value exceeds the tolerance", () => {
  for (const change of [{ restarts: 16n }, { totalUptimeS: 1061n }, { startTimeS: 4939n }]) {
    const vote = voteOn(proposalOf(change), bob);
    expect([vote.approved, toStats(vote)]).toEqual([false, known]);
  }
});

test("an uncertain voter approves what its gaps allow, but no more than it has witnessed", () => {
  const approves = (change: Partial<CheckpointStats>, witnessedS: number): boolean => {
    const uncertainty = { presumedMs: 300_000, unknownMs: 500_000, witnessedMs: witnessedS * 1000 };
    return voteOn(proposalOf(change), { ...bob, uncertainty }).approved;
  };
  const uptimesS = [639n, 640n, 1560n, 1561n];
  expect(uptimesS.map((totalUptimeS) => approves({ totalUptimeS }, 700))).toEqual([
    false,
    true,
    true,
    false,
  ]);
  expect(approves({ totalUptimeS: 1500n }, 100)).toBe(false);
  expect(approves({ startTimeS: 4800n, totalUptimeS: 1700n }, 700)).toBe(true);
  expect(approves({ startTimeS: 4000n }, 700)).toBe(false);
  expect(approves({ startTimeS: 5100n }, 700)).toBe(false);
});

test("a voter in a village allows for its gaps, but not for an earlier start", () => {
  const uncertainty = { presumedMs: 0, unknownMs: 200_000, witnessedMs: 700_000 };
  const approves = (change: Partial<CheckpointStats>): boolean =>
    voteOn(proposalOf(change), { ...bob, uncertainty, isStartSettled: true }).approved;
  expect(approves({ totalUptimeS: 1200n })).toBe(true);
  expect(approves({ startTimeS: 4800n, totalUptimeS: 1200n })).toBe(false);
});

test("in round 2, untrusted votes complete only the quorum of the trusted majority", () => {
  const signed = (uptimesS: readonly bigint[]) =>
    uptimesS.map((totalUptimeS) => proposalOf({ totalUptimeS }));
  const agreedOn = (round: bigint, trustedS: readonly bigint[]) => {
    const [proposal, trusted] = [proposalOf({}, round), signed(trustedS)];
    const votes = [...trusted, ...signed([1000n, 1000n, 1000n, ...Array(9).fill(9999n)])];
    return findAgreement(proposal, countedVotes(proposal, votes, trusted), () => 0n)?.observation
      .total_uptime;
  };
  expect(agreedOn(2n, [1000n, 1000n, 1000n, 1000n, 9999n])).toBe(1000n);
  expect(agreedOn(1n, [1000n, 1000n, 1000n, 1000n, 9999n])).toBeUndefined();
  expect(agreedOn(2n, [1000n, 1000n, 700n, 800n, 9999n])).toBeUndefined();
});

test("if the means would satisfy too few voters, round 2 proposes the median dissent", () => {
  const votes = [1000n, 1000n, 1000n, 700n, 1100n, 1100n, 1100n, 1100n].map((totalUptimeS) =>
    proposalOf({ totalUptimeS }),
  );
  expect(secondProposal(proposalOf({}), votes, 3n)).toEqual({ ...known, totalUptimeS: 1103n });
});

test("a voter signs the previous checkpoint that the proposer names", () => {
  expect(voteOn(proposalOf({}, 1n), bob).last_seen_checkpoint_id).toBe("alice's copy");
  expect(voteOn(proposalOf({}, 2n), bob).last_seen_checkpoint_id).toBe("alice's copy");
});

const signature = btoa("x".repeat(64));
const attestationBy = (
  by: string,
  restarts: bigint,
  { reference = "", startTimeS = 5000n } = {},
): Attestation => ({
  version: 2n,
  subject: "alice",
  subject_id: "alice-id",
  attester: by,
  attester_id: `${by}-id`,
  observation: toObservation({ restarts, totalUptimeS: 1000n, startTimeS }),
  last_seen_checkpoint_id: reference,
  as_of_time: 9000n,
  signature,
});
const proposal: Proposal = { ...attestationBy("alice", 10n), round: 1n };
const names = ["bob", "carol", "dave", "erin", "frank", "grace", "heidi"];
const agreed = (votes: readonly Attestation[]) => findAgreement(proposal, votes, () => 0n);

test("five equal votes are needed, and the proposer's does not count", () => {
  const votes = names.map((name) => attestationBy(name, 10n));
  expect(agreed(votes.slice(0, 4))).toBeUndefined();
  expect(agreed(votes.slice(0, 5))?.voter_ids).toHaveLength(6);
  expect(agreed(votes.slice(0, 5))?.voter_ids?.[0]).toBe("alice-id");
});

test("if the voters agree on other statistics, the checkpoint omits the proposer's signature", () => {
  const checkpoint = agreed(names.map((name) => attestationBy(name, 20n)));
  expect(checkpoint?.observation.restarts).toBe(20n);
  expect(checkpoint?.voter_ids).not.toContain("alice-id");
});

test("votes with different previous checkpoints are not combined", () => {
  const votes = names.map((name, index) =>
    attestationBy(name, 10n, { reference: index < 4 ? "one" : "other" }),
  );
  expect(agreed(votes)).toBeUndefined();
});

test("voters cannot agree that the start time is unknown", () => {
  const votes = names.map((name) => attestationBy(name, 10n, { startTimeS: 0n }));
  expect(agreed(votes)).toBeUndefined();
  expect(trimmedMeans([...votes, attestationBy("ivan", 10n)]).startTimeS).toBe(5000n);
});

test("a checkpoint has at most ten signatures, those of the voters with the longest uptime", () => {
  const many = Array.from({ length: 12 }, (_, index) => attestationBy(`v${index}`, 10n));
  const checkpoint = findAgreement(proposal, many, (name) => BigInt(name.slice(1)));
  expect(checkpoint?.voter_ids).toHaveLength(10);
  expect(checkpoint?.voter_ids?.slice(0, 2)).toEqual(["alice-id", "v11-id"]);
  expect(checkpoint?.voter_ids).not.toContain("v0-id");
});

test("one dishonest voter does not change the means of five similar votes", () => {
  const votes = names.slice(0, 5).map((name, index) => attestationBy(name, 10n + BigInt(index)));
  expect(trimmedMeans(votes).restarts).toBe(12n);
  expect(trimmedMeans([...votes, attestationBy("mallory", 40n)]).restarts).toBe(12n);
});

test("one outlier among five values does not change the trimmed mean", () => {
  expect(trimmedMean([100n, 100n, 100n, 100n, 1_000_000n])).toBe(100n);
});

test("the trimmed mean does not depend on the order of the values", () => {
  expect(trimmedMean([300n, 1n, 200n, 2n, 100n])).toBe(200n);
  expect(trimmedMean([1n, 2n, 100n, 200n, 300n])).toBe(200n);
});
