import { expect, test } from "vitest";
import { type Figures, type Proposal, toFigures, toObservation } from "./messages.ts";
import { voteOn } from "./voter.ts";

const known: Figures = { restarts: 10n, totalUptimeS: 1000n, startTimeS: 5000n };
const bob = { me: { name: "bob", id: "bob-id" }, figures: known, latestId: "bob's copy" };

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

test("a voter names its own latest checkpoint in the first round, and the proposer's in the second", () => {
  expect(voteOn(proposalOf({}, 1n), bob).last_seen_checkpoint_id).toBe("bob's copy");
  expect(voteOn(proposalOf({}, 2n), bob).last_seen_checkpoint_id).toBe("alice's copy");
});
