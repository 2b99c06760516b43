/**
 * Tests forged checkpoints, votes and proposals
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5, Weaknesses 1 to 3).
 */
import { expect, test } from "vitest";
import type { DropReason } from "../../src/nara/base/drops.ts";
import { newSyncEvent, type SyncEvent } from "../../src/nara/events/sync-event.ts";
import { createRound } from "../../src/nara/services/checkpoints/voting.ts";
import {
  alice,
  allOrigins,
  bob,
  carol,
  checkpointOf,
  createAttackedNara,
  dave,
  mallory,
  nowNs,
  nowS,
  repeat,
  secondsNs,
  signingNara,
  trusting,
  unknownNara,
} from "./attacked-nara.ts";
import { createVotingNara, openVote, proposalBy, signAs, voteBy } from "./voting-nara.ts";

const eventOf = (payload: ReturnType<typeof checkpointOf>, tsNs = nowNs): SyncEvent =>
  newSyncEvent("checkpoint", tsNs, payload);
const honestCheckpoint = checkpointOf(bob, [bob, carol, dave]);

/** Adds a start time to a vote, because a checkpoint without one cannot reach consensus. */
const withStartTime = { observation: { start_time: nowS - 1000n } };

async function expectDroppedOnAllPaths(event: SyncEvent, reason: DropReason): Promise<void> {
  for (const origin of allOrigins) {
    const nara = createAttackedNara();
    expect(await nara.ingest([event], origin)).toEqual({ added: 0, dropped: { [reason]: 1 } });
    expect(nara.ledger.count()).toBe(0);
  }
}

test("a valid checkpoint is accepted as proven on every path, whoever sends it", async () => {
  for (const origin of allOrigins) {
    const nara = createAttackedNara();
    expect(await nara.ingest([eventOf(honestCheckpoint)], origin)).toEqual({
      added: 1,
      dropped: {},
    });
    expect(nara.ledger.trustOf(eventOf(honestCheckpoint).id)).toMatchObject({ proof: "proven" });
  }
});

test("one key cannot create a checkpoint by voting several times", async () => {
  const minted = checkpointOf(bob, Array(5).fill(mallory));
  await expectDroppedOnAllPaths(eventOf(minted), "repeated_voter");
});

test("one key cannot vote under several names and ids", async () => {
  const event = eventOf(
    checkpointOf(bob, [], {
      voter_ids: ["mallory-id-0000", "mallory-too-id"],
      signatures: [mallory.signVote(honestCheckpoint), mallory.signVote(honestCheckpoint)],
    }),
  );
  for (const origin of allOrigins) {
    const nara = createAttackedNara();
    nara.keyring.pin("mallory-too", "mallory-too-id", mallory.publicKey);
    expect((await nara.ingest([event], origin)).dropped).toEqual({ repeated_voter: 1 });
  }
});

test("a checkpoint with fewer than two votes is dropped, even if its sender signed it", async () => {
  await expectDroppedOnAllPaths(eventOf(checkpointOf(bob, [])), "too_few_voters");
  await expectDroppedOnAllPaths(eventOf(checkpointOf(bob, [bob])), "too_few_voters");
  await expectDroppedOnAllPaths(
    mallory.signEvent("checkpoint", checkpointOf(bob, [mallory])),
    "too_few_voters",
  );
});

const sybils = ["sybil-1", "sybil-2", "sybil-3"].map(signingNara);

test("votes of unknown naras are ignored, and do not invalidate a checkpoint", async () => {
  await expectDroppedOnAllPaths(eventOf(checkpointOf(bob, sybils)), "unknown_voter");
  await expectDroppedOnAllPaths(
    eventOf(checkpointOf(bob, [carol, ...sybils, unknownNara])),
    "unknown_voter",
  );
  const nara = createAttackedNara();
  const attested = eventOf(checkpointOf(bob, [unknownNara, carol, dave]));
  expect((await nara.ingest([attested])).added).toBe(1);
});

test("votes of known but untrusted naras do not count, however many there are", async () => {
  const nara = createAttackedNara({ tierOf: trusting("bob", "carol") });
  for (const { name, id, publicKey } of sybils) nara.keyring.pin(name, id, publicKey);
  const forged = eventOf(checkpointOf(bob, [carol, ...sybils]));
  expect((await nara.ingest([forged])).dropped).toEqual({ untrusted_voters: 1 });
  const attested = eventOf(checkpointOf(bob, [...sybils, bob, carol]));
  expect((await nara.ingest([attested])).added).toBe(1);
});

test("a departed voter is identified by its id and key, and no other key can vote with its id", async () => {
  const left = ["left-1", "left-2"].map(signingNara);
  const attested = eventOf(checkpointOf(bob, left));
  const nara = createAttackedNara();
  nara.keyring.pin("mallory-too", undefined, mallory.publicKey);
  for (const { id } of left)
    nara.keyring.pin("mallory-too", id, nara.keyring.keyOf("mallory-too")!, "duplicate");
  const forged = checkpointOf(bob, [mallory, mallory], { voter_ids: left.map(({ id }) => id) });
  expect((await nara.ingest([eventOf(forged)])).added).toBe(0);
  expect((await nara.ingest([attested])).added).toBe(0);
  for (const { name, id, publicKey } of left) {
    nara.keyring.pin(name, undefined, publicKey);
    nara.keyring.pin(name, id, nara.keyring.keyOf(name)!, "duplicate");
  }
  expect((await nara.ingest([attested])).added).toBe(1);
});

test("neither replayed hey_theres with other ids nor Sybil identities evict the key of a departed voter", () => {
  const { keyring } = createAttackedNara({ tierOf: trusting("left", "erin") });
  const left = signingNara("left");
  keyring.pin("erin", undefined, "the key of erin");
  keyring.pin("left", undefined, left.publicKey);
  keyring.pin("left", left.id, keyring.keyOf("left")!, "duplicate");
  for (let count = 0; count < 20_000; count++) {
    keyring.pin("erin", `id ${count} in a copy`, keyring.keyOf("erin")!, "duplicate");
    keyring.pin(`invented-${count}`, undefined, `key ${count}`);
    for (const id of [left.id, `invented id ${count}`])
      keyring.pin(`invented-${count}`, id, keyring.keyOf(`invented-${count}`)!, "duplicate");
  }
  expect(keyring.ownersOfId(left.id)[0]).toEqual({ name: "left", publicKey: left.publicKey });
  expect(keyring.ownersOfId("id 9999 in a copy")).toEqual([]);
  expect(keyring.ownersOfId("invented id 0")).toEqual([]);
});

test("a forged vote is stripped from a checkpoint, and a malformed vote invalidates the checkpoint", async () => {
  const forged = {
    ...honestCheckpoint,
    signatures: [bob, carol, mallory].map((by) => by.signVote(honestCheckpoint)),
  };
  const nara = createAttackedNara();
  await nara.ingest([eventOf(forged)]);
  expect(nara.ledger.events().map(({ payload }) => payload)).toEqual([
    checkpointOf(bob, [bob, carol], { round: 1n }),
  ]);
  const garbage = {
    ...honestCheckpoint,
    signatures: [...(honestCheckpoint.signatures ?? []).slice(0, 2), "????"],
  };
  await expectDroppedOnAllPaths(eventOf(garbage), "invalid_signature");
});

test("votes do not count if the signed values have been altered", async () => {
  const { observation } = honestCheckpoint;
  await expectDroppedOnAllPaths(
    eventOf({ ...honestCheckpoint, observation: { ...observation, restarts: 0n } }),
    "invalid_signature",
  );
  await expectDroppedOnAllPaths(
    eventOf({ ...honestCheckpoint, as_of_time: nowS }),
    "invalid_signature",
  );
  await expectDroppedOnAllPaths(
    eventOf({ ...honestCheckpoint, previous_checkpoint_id: "ab".repeat(16) }),
    "invalid_signature",
  );
  await expectDroppedOnAllPaths(eventOf({ ...honestCheckpoint, version: 1n }), "invalid_signature");
});

test("votes about one nara cannot be reused for another nara", async () => {
  await expectDroppedOnAllPaths(eventOf({ ...honestCheckpoint, subject: "carol" }), "id_conflict");
  await expectDroppedOnAllPaths(
    eventOf({ ...honestCheckpoint, subject: "unheard-of" }),
    "id_conflict",
  );
  await expectDroppedOnAllPaths(
    eventOf({ ...honestCheckpoint, subject_id: carol.id }),
    "id_conflict",
  );
});

test("a checkpoint about an unknown id is dropped", async () => {
  await expectDroppedOnAllPaths(
    eventOf(checkpointOf(unknownNara, [bob, carol])),
    "unknown_subject",
  );
  await expectDroppedOnAllPaths(
    eventOf(checkpointOf(bob, [bob, carol], { subject_id: "" })),
    "id_conflict",
  );
});

test("the same checkpoint with another event timestamp is dropped as a duplicate", async () => {
  const nara = createAttackedNara();
  expect((await nara.ingest([eventOf(honestCheckpoint)])).added).toBe(1);
  const replayed = eventOf(honestCheckpoint, nowNs - secondsNs(1));
  expect(replayed.id).not.toBe(eventOf(honestCheckpoint).id);
  expect((await nara.ingest([replayed], { path: "sync", from: "mallory" })).dropped).toEqual({
    repeated_checkpoint: 1,
  });
  const later = checkpointOf(bob, [bob, carol], { as_of_time: nowS - 30n });
  expect((await nara.ingest([eventOf(later)])).added).toBe(1);
});

test("a checkpoint whose event timestamp is far from its as_of_time is dropped", async () => {
  await expectDroppedOnAllPaths(
    eventOf(honestCheckpoint, nowNs - secondsNs(86_400)),
    "out_of_range",
  );
  const old = checkpointOf(bob, [bob, carol], { as_of_time: nowS - 86_400n });
  await expectDroppedOnAllPaths(eventOf(old), "out_of_range");
});

test("fields that no vote covers are stripped: online state, pings, impossible rounds", async () => {
  const nara = createAttackedNara();
  const { observation } = honestCheckpoint;
  const changed = { ...observation, online: "OFFLINE", last_seen: nowS, avg_ping_rtt: 1e300 };
  const event = eventOf({ ...honestCheckpoint, observation: changed, round: 99n });
  expect((await nara.ingest([{ ...event, emitter: "mallory", sig: "AAAA" }])).added).toBe(1);
  expect(nara.ledger.get(event.id)).toMatchObject({
    emitter: "",
    sig: "",
    payload: { round: 1n, observation },
  });
});

test("checkpoints that are known to be incorrect are dropped", async () => {
  const r2d2 = signingNara("r2d2");
  const cutoffS = 1_768_774_453n;
  const { observation } = honestCheckpoint;
  const checkpointAt = (asOfS: bigint): SyncEvent =>
    eventOf(
      checkpointOf(r2d2, [bob, carol], {
        as_of_time: asOfS,
        observation: { ...observation, start_time: 0n },
      }),
      (asOfS + 60n) * 1_000_000_000n,
    );
  const alice = createAttackedNara();
  alice.keyring.pin(r2d2.name, r2d2.id, r2d2.publicKey);
  expect((await alice.ingest([checkpointAt(cutoffS)])).dropped).toEqual({ invalid: 1 });
  expect((await alice.ingest([checkpointAt(cutoffS + 1n)])).added).toBe(1);
});

// ── Votes and proposals on the plaza ────────────────────────────────────────────────────────────

const voters = ["carol", "dave", "erin", "frank", "grace", "heidi"].map(signingNara);

test("a second vote of the same nara does not count, whatever its content", async () => {
  const { proposal, nara } = await openVote([bob, ...voters]);
  const honestVote = voteBy(bob, proposal);
  await nara.receive("vote", honestVote);
  await nara.receive("vote", honestVote);
  await nara.receive("vote", voteBy(bob, proposal, { observation: { restarts: 9n } }));
  expect(nara.countedVotes()).toBe(1);
  expect([nara.dropped("duplicate"), nara.dropped("repeated_voter")]).toEqual([1, 1]);
});

test("replays of a vote do not count against its voter's rate limit", async () => {
  const { proposal, nara } = await openVote([bob, ...voters]);
  for (let count = 0; count < 20; count++) await nara.receive("vote", voteBy(bob, proposal));
  await nara.receive("vote", voteBy(bob, proposal, { observation: { restarts: 9n } }));
  expect(nara.dropped("rate_limited")).toBe(0);
  expect(nara.countedVotes()).toBe(1);
});

test("hundreds of Sybil identities that vote first do not lock out trusted naras", async () => {
  const { proposal } = await openVote([bob, ...voters]);
  const round = createRound(proposal, 7, (name) => name === "bob");
  const vote = voteBy(mallory, proposal);
  const voteOf = (name: string) =>
    round.count({ ...vote, attester: name, attester_id: `id of ${name}` }, `key of ${name}`);
  repeat(500, (index) => expect(voteOf(`free-${index}`)).toBeUndefined());
  expect(voteOf("free-500")).toBe("rate_limited");
  expect(voteOf("bob")).toBeUndefined();
});

test("replays of a checkpoint do not count against its subject's rate limit", async () => {
  const nara = await createVotingNara([bob, ...voters]);
  const earlier = checkpointOf(bob, voters);
  for (let copy = 0n; copy < 20n; copy++) await nara.receiveFinal(eventOf(earlier, nowNs - copy));
  await nara.receiveFinal(eventOf(checkpointOf(bob, voters, { as_of_time: nowS })));
  expect(nara.chain("bob")).toHaveLength(2);
  expect(nara.dropped("repeated_checkpoint")).toBe(19);
});

test("one key has one vote, even under another name and id", async () => {
  const { proposal, nara } = await openVote([bob, mallory]);
  const double = { ...mallory, name: "mallory-too", id: "mallory-too-id" };
  nara.learnKeyOf(double);
  await nara.receive("vote", voteBy(mallory, proposal));
  await nara.receive("vote", voteBy(double, proposal));
  expect(nara.countedVotes()).toBe(1);
  expect(nara.dropped("repeated_voter")).toBe(1);
});

test("votes of unknown naras and votes in another nara's name do not count", async () => {
  const { proposal, nara } = await openVote([bob, ...voters, mallory]);
  await nara.receive("vote", voteBy(unknownNara, proposal));
  await nara.receive("vote", { ...voteBy(mallory, proposal), attester: "bob" });
  await nara.receive("vote", { ...voteBy(mallory, proposal), attester_id: bob.id });
  expect(nara.dropped("id_conflict")).toBe(2);
  await nara.receive("vote", signAs(mallory, { ...voteBy(bob, proposal) }));
  expect(nara.dropped("invalid_signature")).toBe(1);
  expect(nara.countedVotes()).toBe(0);
  // The unknown nara's vote is postponed until its id is known, and is dropped after a timeout.
  await nara.pass(311);
  await nara.receive("vote", voteBy(bob, proposal));
  expect(nara.dropped("unknown_sender")).toBe(1);
});

test("a vote for another time, subject or round does not count", async () => {
  const { proposal, nara } = await openVote([bob, ...voters]);
  const { as_of_time } = proposal;
  await nara.receive("vote", voteBy(bob, proposal, { as_of_time: as_of_time - 1n }));
  await nara.receive("vote", voteBy(bob, proposal, { proposal_ts: as_of_time - 1n }));
  await nara.receive("vote", voteBy(bob, proposal, { round: 2n }));
  expect(nara.dropped("stale")).toBe(3);
  await nara.receive("vote", voteBy(bob, proposal, { round: 77n }));
  expect(nara.dropped("out_of_range")).toBe(1);
  await nara.receive("vote", voteBy(bob, proposal, { subject_id: carol.id }));
  expect(nara.dropped("id_conflict")).toBe(1);
  expect(nara.countedVotes()).toBe(0);
});

test("five junk votes of one nara do not prevent a checkpoint", async () => {
  const { proposal, nara } = await openVote([bob, mallory, ...voters]);
  for (let junk = 1; junk <= 5; junk++) {
    await nara.receive(
      "vote",
      voteBy(mallory, proposal, { observation: { restarts: BigInt(junk) } }),
    );
  }
  for (const voter of voters.slice(0, 5)) {
    await nara.receive("vote", voteBy(voter, proposal, withStartTime));
  }
  await nara.pass(1);
  expect(nara.checkpoints()).toHaveLength(1);
  expect(nara.checkpoints()[0]?.voters.map(({ name }) => name)).not.toContain("mallory");
});

test("proposals and votes with out-of-range values are dropped", async () => {
  const { proposal, nara } = await openVote([bob, ...voters]);
  const absurd = [
    { restarts: 1_000_001n },
    { total_uptime: nowS * 2n },
    { start_time: nowS * 2n },
    { start_time: -1n },
  ];
  for (const observation of absurd) {
    await nara.receive("vote", voteBy(bob, proposal, { observation }));
    await nara.receive("propose", proposalBy(carol, { observation }));
  }
  await nara.receive("vote", voteBy(bob, proposal, { observation: { restarts: -1n } }));
  expect(nara.dropped("out_of_range")).toBe(8);
  expect(nara.dropped("invalid")).toBe(1);
  await nara.pass(5);
  expect(nara.countedVotes()).toBe(0);
  expect(nara.published("vote")).toEqual([]);
});

test("proposals for another nara, in another nara's name or for another time are dropped", async () => {
  const nara = await createVotingNara([bob, carol, mallory]);
  const forBob = { subject: "bob", subject_id: bob.id };
  await nara.receive("propose", signAs(mallory, { ...proposalBy(mallory), ...forBob }));
  expect(nara.dropped("not_its_author")).toBe(1);
  const asBob = { ...forBob, attester: "bob", attester_id: bob.id };
  await nara.receive("propose", signAs(mallory, { ...proposalBy(mallory), ...asBob }));
  expect(nara.dropped("invalid_signature")).toBe(1);
  const named = { subject: "bob", attester: "bob" };
  await nara.receive("propose", { ...proposalBy(mallory), ...named });
  expect(nara.dropped("id_conflict")).toBe(1);
  await nara.receive("propose", proposalBy(unknownNara));
  await nara.receive("propose", proposalBy(carol, { as_of_time: nowS - 1000n }));
  expect(nara.dropped("stale")).toBe(1);
  await nara.receive("propose", proposalBy(carol, { as_of_time: nowS + 1000n }));
  expect(nara.dropped("future")).toBe(1);
  // The unknown nara's proposal is postponed until its id is known, and is dropped after a timeout.
  await nara.pass(311);
  await nara.receive("propose", proposalBy(carol));
  expect(nara.dropped("unknown_sender")).toBe(1);
  expect(nara.published("vote")).toEqual([]);
});

test("a nara does not vote on a subject whose history it does not know", async () => {
  const nara = await createVotingNara([bob, carol]);
  nara.forgetLifeOf("bob");
  await nara.receive("propose", proposalBy(bob));
  await nara.receive("propose", proposalBy(carol));
  await nara.pass(5);
  expect(nara.published("vote")).toHaveLength(1);
  expect(nara.published("vote")[0]).toContain('"subject":"carol"');
});

test("a nara does not vote for an untrusted proposer whose id another nara also claims", async () => {
  const nara = await createVotingNara([bob], [carol, mallory]);
  for (const { id } of [bob, mallory]) {
    const claim = { From: "stranger", PublicKey: unknownNara.publicKey, ID: id };
    await nara.ingestFromSync(unknownNara.signEvent("hey-there", claim));
  }
  for (const proposer of [bob, carol, mallory]) {
    await nara.receive("propose", proposalBy(proposer));
  }
  await nara.pass(5);
  expect(nara.published("vote")).toHaveLength(2);
  expect(nara.published("vote").join()).not.toContain('"subject":"mallory"');
  expect(nara.dropped("id_conflict")).toBe(1);
});

test("a checkpoint from the first round does not prevent its receivers from voting in the second", async () => {
  const nara = await createVotingNara([bob, ...voters]);
  const { observation } = proposalBy(bob);
  await nara.ingestFromSync(eventOf(checkpointOf(bob, [bob, carol], { observation })));
  await nara.receive("propose", proposalBy(bob, { as_of_time: nowS - 1n }));
  await nara.receive("propose", proposalBy(bob, { round: 2n }));
  await nara.pass(5);
  expect(nara.published("vote").map((wire) => JSON.parse(wire).round)).toEqual([2]);
});

test("a flood of proposals is rate-limited to a few votes per minute", async () => {
  const nara = await createVotingNara([bob, mallory]);
  for (let ageS = 0n; ageS < 50n; ageS++) {
    await nara.receive("propose", proposalBy(mallory, { as_of_time: nowS - ageS }));
  }
  await nara.pass(5);
  expect(nara.published("vote").length).toBeLessThanOrEqual(6);
  expect(nara.dropped("rate_limited")).toBe(44);
  await nara.receive("propose", proposalBy(bob));
  await nara.pass(5);
  expect(nara.published("vote").at(-1)).toContain('"subject":"bob"');
});

test("a final checkpoint on the plaza needs five signatures", async () => {
  const nara = await createVotingNara([bob, ...voters, mallory]);
  await nara.receiveFinal(eventOf(checkpointOf(bob, voters.slice(0, 4))));
  expect(nara.dropped("too_few_voters")).toBe(1);
  await nara.receiveFinal(eventOf(checkpointOf(bob, Array(5).fill(mallory))));
  expect(nara.dropped("repeated_voter")).toBe(1);
  expect(nara.chain("bob")).toEqual([]);
  await nara.receiveFinal(eventOf(checkpointOf(bob, voters.slice(0, 5))));
  expect(nara.chain("bob")).toHaveLength(1);
});

test("a nara recognises its own checkpoints, including those from before it started", async () => {
  const { proposal, nara } = await openVote([bob, ...voters]);
  for (const voter of voters) await nara.receive("vote", voteBy(voter, proposal, withStartTime));
  await nara.pass(1);
  expect(nara.checkpoints()).toHaveLength(1);
  const echoes = nara.dropped("own_echo");
  await nara.receiveFinal(nara.ownCheckpoint());
  expect(nara.dropped("own_echo")).toBe(echoes + 1);
  await nara.ingestFromSync(eventOf(checkpointOf(alice, voters)));
  expect(nara.checkpoints()).toHaveLength(2);
});

test("after a suspend, a nara neither votes nor proposes until it has been connected for a few minutes", async () => {
  const nara = await createVotingNara([bob, ...voters]);
  await nara.sleep(8 * 3600);
  await nara.receive("propose", proposalBy(bob, { as_of_time: nara.nowS() }));
  await nara.pass(10);
  expect(nara.published("vote")).toEqual([]);
  expect(await nara.requestCheckpoint()).toEqual({
    ok: false,
    error: { code: "was-disconnected" },
  });
  await nara.pass(330);
  await nara.receive("propose", proposalBy(bob, { as_of_time: nara.nowS() }));
  await nara.pass(5);
  expect(nara.published("vote")).toHaveLength(1);
});
