import { expect, test } from "vitest";
import {
  type Attestation,
  type Figures,
  type Proposal,
  toFigures,
  toObservation,
} from "./messages.ts";
import { findAgreement, trimmedMean, trimmedMeans, voteOn } from "./voting.ts";

const known: Figures = { restarts: 10n, totalUptimeS: 1000n, startTimeS: 5000n };
const bob = { me: { name: "bob", id: "bob-id" }, figures: known };

const proposalOf = (changes: Partial<Figures>, round = 1n): Proposal => ({
  ...{ subject: "alice", subject_id: "alice-id", attester: "alice", attester_id: "alice-id" },
  ...{ version: 2n, as_of_time: 9000n, signature: "", round },
  observation: toObservation({ ...known, ...changes }),
  last_seen_checkpoint_id: "alice's copy",
});

test("a voter signs proposed figures that are within the tolerance, the limit included", () => {
  const proposed = { restarts: 15n, totalUptimeS: 940n, startTimeS: 5060n };
  const vote = voteOn(proposalOf(proposed), bob);
  expect([vote.approved, toFigures(vote)]).toEqual([true, proposed]);
});

test("a voter signs its own figures if one of the proposed ones is too far from them", () => {
  for (const change of [{ restarts: 16n }, { totalUptimeS: 1061n }, { startTimeS: 4939n }]) {
    const vote = voteOn(proposalOf(change), bob);
    expect([vote.approved, toFigures(vote)]).toEqual([false, known]);
  }
});

test("a voter signs the previous checkpoint that the proposer names", () => {
  expect(voteOn(proposalOf({}, 1n), bob).last_seen_checkpoint_id).toBe("alice's copy");
  expect(voteOn(proposalOf({}, 2n), bob).last_seen_checkpoint_id).toBe("alice's copy");
});

const signature = btoa("x".repeat(64));
const said = (
  by: string,
  restarts: bigint,
  { reference = "", startTimeS = 5000n } = {},
): Attestation => ({
  ...{
    version: 2n,
    subject: "alice",
    subject_id: "alice-id",
    attester: by,
    attester_id: `${by}-id`,
  },
  observation: toObservation({ restarts, totalUptimeS: 1000n, startTimeS }),
  ...{ last_seen_checkpoint_id: reference, as_of_time: 9000n, signature },
});
const proposal: Proposal = { ...said("alice", 10n), round: 1n };
const names = ["bob", "carol", "dave", "erin", "frank", "grace", "heidi"];
const agreed = (votes: readonly Attestation[]) => findAgreement(proposal, votes, () => 0n);

test("five equal votes are needed, and the proposer's does not count", () => {
  const votes = names.map((name) => said(name, 10n));
  expect(agreed(votes.slice(0, 4))).toBeUndefined();
  expect(agreed(votes.slice(0, 5))?.voter_ids).toHaveLength(6);
  expect(agreed(votes.slice(0, 5))?.voter_ids?.[0]).toBe("alice-id");
});

test("if the voters agree on other figures, the checkpoint has no signature of the proposer", () => {
  const checkpoint = agreed(names.map((name) => said(name, 20n)));
  expect(checkpoint?.observation.restarts).toBe(20n);
  expect(checkpoint?.voter_ids).not.toContain("alice-id");
});

test("votes with different previous checkpoints are not combined", () => {
  const votes = names.map((name, at) => said(name, 10n, { reference: at < 4 ? "one" : "other" }));
  expect(agreed(votes)).toBeUndefined();
});

test("voters cannot agree that the start time is unknown", () => {
  const votes = names.map((name) => said(name, 10n, { startTimeS: 0n }));
  expect(agreed(votes)).toBeUndefined();
  expect(trimmedMeans([...votes, said("ivan", 10n)]).startTimeS).toBe(5000n);
});

test("a checkpoint has at most ten signatures, those of the voters with the longest uptime", () => {
  const many = Array.from({ length: 12 }, (_, at) => said(`v${at}`, 10n));
  const checkpoint = findAgreement(proposal, many, (name) => BigInt(name.slice(1)));
  expect(checkpoint?.voter_ids).toHaveLength(10);
  expect(checkpoint?.voter_ids?.slice(0, 2)).toEqual(["alice-id", "v11-id"]);
  expect(checkpoint?.voter_ids).not.toContain("v0-id");
});

test("one liar does not change the means of five similar votes", () => {
  const votes = names.slice(0, 5).map((name, at) => said(name, 10n + BigInt(at)));
  expect(trimmedMeans(votes).restarts).toBe(12n);
  expect(trimmedMeans([...votes, said("mallory", 40n)]).restarts).toBe(12n);
});

test("one false value among five does not change the trimmed mean", () => {
  expect(trimmedMean([100n, 100n, 100n, 100n, 1_000_000n])).toBe(100n);
});

test("the trimmed mean does not depend on the order of the values", () => {
  expect(trimmedMean([300n, 1n, 200n, 2n, 100n])).toBe(200n);
  expect(trimmedMean([1n, 2n, 100n, 200n, 300n])).toBe(200n);
});
