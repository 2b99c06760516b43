/**
 * Tests the schedule on which a nara proposes checkpoints automatically
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5, Propose, Round 2).
 */
import { expect, test } from "vitest";
import { newSyncEvent } from "../../../src/nara/events/sync-event.ts";
import type { Proposal } from "../../../src/nara/services/checkpoints/messages.ts";
import { bob, checkpointOf, nowS, signingNara } from "../../attacks/attacked-nara.ts";
import { createVotingNara, openVote, proposalIn, voteBy } from "../../attacks/voting-nara.ts";

const voters = ["carol", "dave", "erin", "frank", "grace", "heidi"].map(signingNara);
const dayS = 86_400;
const checkIntervalS = 900;

type VotingNara = Awaited<ReturnType<typeof createVotingNara>>;
const proposals = (nara: VotingNara): readonly Proposal[] =>
  nara.published("propose").map(proposalIn);

test("a nara proposes a day after it started, and retries at each check until it gets votes", async () => {
  const nara = await createVotingNara(voters);
  await nara.pass(dayS - checkIntervalS);
  expect(proposals(nara)).toEqual([]);
  await nara.pass(checkIntervalS);
  expect(proposals(nara)).toHaveLength(1);
  await nara.pass(checkIntervalS);
  expect(proposals(nara).map(({ round }) => round)).toEqual([1n, 1n]);
  await nara.pass(300);
  expect(nara.outcome()).toEqual({ status: "failed", error: { code: "no-votes" } });
});

test("a checkpoint received from a peer schedules the next proposal a day after its as_of_time", async () => {
  const nara = await createVotingNara([bob, ...voters]);
  const asOfS = nowS - 80_000n;
  const about = { name: "alice", id: "alice-id-0000" };
  const known = checkpointOf({ ...bob, ...about }, voters, { as_of_time: asOfS });
  const received = newSyncEvent("checkpoint", (asOfS + 60n) * 1_000_000_000n, known);
  await nara.ingestFromSync(received);
  await nara.pass(5 * checkIntervalS);
  expect(proposals(nara)).toEqual([]);
  await nara.pass(3 * checkIntervalS);
  expect(proposals(nara)).toHaveLength(1);
  expect(proposals(nara)[0]?.last_seen_checkpoint_id).toBe(received.id);
});

test("after two rounds without agreement, a nara waits a day before it retries", async () => {
  const nara = await createVotingNara(voters);
  await nara.pass(dayS);
  for (const round of [1, 2]) {
    const proposed = proposals(nara).at(-1);
    expect(proposed?.round).toBe(BigInt(round));
    for (const [index, voter] of voters.entries()) {
      const observation = { restarts: BigInt(round * 1000 * (index + 1)) };
      if (proposed !== undefined) {
        await nara.receive("vote", voteBy(voter, proposed, { observation }));
      }
    }
    await nara.pass(1);
  }
  expect(proposals(nara)).toHaveLength(2);
  expect(nara.outcome()).toEqual({
    status: "failed",
    error: { code: "no-agreement", votes: 6, needed: 5 },
  });
  await nara.pass(dayS - checkIntervalS);
  expect(proposals(nara)).toHaveLength(2);
  await nara.pass(checkIntervalS);
  expect(proposals(nara)).toHaveLength(3);
});

test("a nara does not propose while its own start time is unknown", async () => {
  const nara = await createVotingNara(voters);
  nara.forgetLifeOf("alice");
  expect(await nara.requestCheckpoint()).toEqual({
    ok: false,
    error: { code: "not-reported-yet" },
  });
  expect(proposals(nara)).toEqual([]);
});

test("an agreed checkpoint is not published if a later one has arrived during the vote", async () => {
  const { nara, proposal } = await openVote(voters);
  await nara.pass(2);
  const about = { name: "alice", id: "alice-id-0000" };
  const later = checkpointOf({ ...bob, ...about }, voters, { as_of_time: nowS + 1n });
  await nara.ingestFromSync(newSyncEvent("checkpoint", (nowS + 2n) * 1_000_000_000n, later));
  for (const voter of voters) await nara.receive("vote", voteBy(voter, proposal));
  await nara.pass(1);
  expect(nara.outcome()).toEqual({ status: "failed", error: { code: "invalid-checkpoint" } });
  expect(nara.published("final")).toEqual([]);
});
