/**
 * Forged checkpoints, votes and proposals (docs/reference/protocol/mesh-runtime-checkpoints.md §5, Weaknesses
 * 1 to 3).
 */
import { expect, test } from "vitest";
import type { DropReason } from "../../src/nara/base/drops.ts";
import { newSyncEvent, type SyncEvent } from "../../src/nara/events/sync-event.ts";
import { createRound } from "../../src/nara/services/checkpoints/voting.ts";
import {
  alice,
  allSources,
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

/** There is no agreement on a checkpoint without a start time. */
const withStartTime = { observation: { start_time: nowS - 1000n } };

async function expectRefusedOnAllPaths(event: SyncEvent, reason: DropReason): Promise<void> {
  for (const source of allSources) {
    const nara = createAttackedNara();
    expect(await nara.take([event], source)).toEqual({ added: 0, dropped: { [reason]: 1 } });
    expect(nara.ledger.count()).toBe(0);
  }
}

test("an honest checkpoint is proven on every path, whoever sends it", async () => {
  for (const source of allSources) {
    const nara = createAttackedNara();
    expect(await nara.take([eventOf(honestCheckpoint)], source)).toEqual({ added: 1, dropped: {} });
    expect(nara.ledger.trustOf(eventOf(honestCheckpoint).id)).toMatchObject({ proof: "proven" });
  }
});

test("one key cannot create a checkpoint by voting several times", async () => {
  const minted = checkpointOf(bob, Array(5).fill(mallory));
  await expectRefusedOnAllPaths(eventOf(minted), "repeated_voter");
});

test("one key cannot vote under several names and ids", async () => {
  const event = eventOf(
    checkpointOf(bob, [], {
      voter_ids: ["mallory-id-0000", "mallory-too-id"],
      signatures: [mallory.signVote(honestCheckpoint), mallory.signVote(honestCheckpoint)],
    }),
  );
  for (const source of allSources) {
    const nara = createAttackedNara();
    nara.keyring.pin("mallory-too", "mallory-too-id", mallory.publicKey);
    expect((await nara.take([event], source)).dropped).toEqual({ repeated_voter: 1 });
  }
});

test("a checkpoint with no vote or one vote is refused, even if its sender signed it", async () => {
  await expectRefusedOnAllPaths(eventOf(checkpointOf(bob, [])), "too_few_voters");
  await expectRefusedOnAllPaths(eventOf(checkpointOf(bob, [bob])), "too_few_voters");
  await expectRefusedOnAllPaths(
    mallory.signEvent("checkpoint", checkpointOf(bob, [mallory])),
    "too_few_voters",
  );
});

const sybils = ["sybil-1", "sybil-2", "sybil-3"].map(signingNara);

test("votes of unknown naras do not count, and do no harm", async () => {
  await expectRefusedOnAllPaths(eventOf(checkpointOf(bob, sybils)), "unknown_voter");
  await expectRefusedOnAllPaths(
    eventOf(checkpointOf(bob, [carol, ...sybils, unknownNara])),
    "unknown_voter",
  );
  const nara = createAttackedNara();
  const attested = eventOf(checkpointOf(bob, [unknownNara, carol, dave]));
  expect((await nara.take([attested])).added).toBe(1);
});

test("votes of known naras that are not trusted do not count, however many there are", async () => {
  const nara = createAttackedNara({ tierOf: trusting("bob", "carol") });
  for (const { name, id, publicKey } of sybils) nara.keyring.pin(name, id, publicKey);
  const forged = eventOf(checkpointOf(bob, [carol, ...sybils]));
  expect((await nara.take([forged])).dropped).toEqual({ untrusted_voters: 1 });
  const attested = eventOf(checkpointOf(bob, [...sybils, bob, carol]));
  expect((await nara.take([attested])).added).toBe(1);
});

test("a voter that left is known by its id and key, and nobody can use another key for its id", async () => {
  const left = ["left-1", "left-2"].map(signingNara);
  const attested = eventOf(checkpointOf(bob, left));
  const nara = createAttackedNara();
  nara.keyring.pin("mallory-too", "", mallory.publicKey);
  for (const { id } of left) nara.keyring.claimId(id, "mallory-too");
  const forged = checkpointOf(bob, [mallory, mallory], { voter_ids: left.map(({ id }) => id) });
  expect((await nara.take([eventOf(forged)])).added).toBe(0);
  expect((await nara.take([attested])).added).toBe(0);
  for (const { name, id, publicKey } of left) {
    nara.keyring.pin(name, "", publicKey);
    nara.keyring.claimId(id, name);
  }
  expect((await nara.take([attested])).added).toBe(1);
});

test("neither copies of a hey_there with other ids nor invented naras push out the key of a voter that left", () => {
  const { keyring } = createAttackedNara({ tierOf: trusting("left", "erin") });
  const left = signingNara("left");
  keyring.pin("erin", "", "the key of erin");
  keyring.pin("left", "", left.publicKey);
  keyring.claimId(left.id, "left");
  for (let count = 0; count < 20_000; count++) {
    keyring.claimId(`id ${count} in a copy`, "erin");
    keyring.pin(`invented-${count}`, "", `key ${count}`);
    for (const id of [left.id, `invented id ${count}`]) keyring.claimId(id, `invented-${count}`);
  }
  expect(keyring.ownersOfId(left.id)[0]).toEqual({ name: "left", publicKey: left.publicKey });
  expect(keyring.ownersOfId("id 9999 in a copy")).toEqual([]);
  expect(keyring.ownersOfId("invented id 0")).toEqual([]);
});

test("one vote in another nara's name is removed, and a malformed one makes the checkpoint invalid", async () => {
  const forged = {
    ...honestCheckpoint,
    signatures: [bob, carol, mallory].map((by) => by.signVote(honestCheckpoint)),
  };
  const nara = createAttackedNara();
  await nara.take([eventOf(forged)]);
  expect(nara.ledger.events().map(({ payload }) => payload)).toEqual([
    checkpointOf(bob, [bob, carol], { round: 1n }),
  ]);
  const garbage = {
    ...honestCheckpoint,
    signatures: [...(honestCheckpoint.signatures ?? []).slice(0, 2), "????"],
  };
  await expectRefusedOnAllPaths(eventOf(garbage), "invalid_signature");
});

test("votes for other facts do not count", async () => {
  const { observation } = honestCheckpoint;
  await expectRefusedOnAllPaths(
    eventOf({ ...honestCheckpoint, observation: { ...observation, restarts: 0n } }),
    "invalid_signature",
  );
  await expectRefusedOnAllPaths(
    eventOf({ ...honestCheckpoint, as_of_time: nowS }),
    "invalid_signature",
  );
  await expectRefusedOnAllPaths(
    eventOf({ ...honestCheckpoint, previous_checkpoint_id: "ab".repeat(16) }),
    "invalid_signature",
  );
  await expectRefusedOnAllPaths(eventOf({ ...honestCheckpoint, version: 1n }), "invalid_signature");
});

test("votes about one nara cannot be used for another one", async () => {
  await expectRefusedOnAllPaths(eventOf({ ...honestCheckpoint, subject: "carol" }), "id_conflict");
  await expectRefusedOnAllPaths(
    eventOf({ ...honestCheckpoint, subject: "unheard-of" }),
    "id_conflict",
  );
  await expectRefusedOnAllPaths(
    eventOf({ ...honestCheckpoint, subject_id: carol.id }),
    "id_conflict",
  );
});

test("a checkpoint about an unknown id is refused", async () => {
  await expectRefusedOnAllPaths(
    eventOf(checkpointOf(unknownNara, [bob, carol])),
    "unknown_subject",
  );
  await expectRefusedOnAllPaths(
    eventOf(checkpointOf(bob, [bob, carol], { subject_id: "" })),
    "id_conflict",
  );
});

test("the same checkpoint with another event time is not accepted as a second one", async () => {
  const nara = createAttackedNara();
  expect((await nara.take([eventOf(honestCheckpoint)])).added).toBe(1);
  const again = eventOf(honestCheckpoint, nowNs - secondsNs(1));
  expect(again.id).not.toBe(eventOf(honestCheckpoint).id);
  expect((await nara.take([again], { path: "sync", from: "mallory" })).dropped).toEqual({
    repeated_checkpoint: 1,
  });
  const later = checkpointOf(bob, [bob, carol], { as_of_time: nowS - 30n });
  expect((await nara.take([eventOf(later)])).added).toBe(1);
});

test("a checkpoint whose event time is far from its as_of_time is refused", async () => {
  await expectRefusedOnAllPaths(
    eventOf(honestCheckpoint, nowNs - secondsNs(86_400)),
    "out_of_range",
  );
  const old = checkpointOf(bob, [bob, carol], { as_of_time: nowS - 86_400n });
  await expectRefusedOnAllPaths(eventOf(old), "out_of_range");
});

test("fields that no vote covers are removed: online state, pings, impossible rounds", async () => {
  const nara = createAttackedNara();
  const { observation } = honestCheckpoint;
  const changed = { ...observation, online: "OFFLINE", last_seen: nowS, avg_ping_rtt: 1e300 };
  const event = eventOf({ ...honestCheckpoint, observation: changed, round: 99n });
  expect((await nara.take([{ ...event, emitter: "mallory", sig: "AAAA" }])).added).toBe(1);
  expect(nara.ledger.get(event.id)).toMatchObject({
    emitter: "",
    sig: "",
    payload: { round: 1n, observation },
  });
});

test("checkpoints before the cutoff of the specification are ignored, whoever they are about", async () => {
  const cutoffS = 1_768_271_051n;
  const { observation } = honestCheckpoint;
  const at = (as_of_time: bigint): SyncEvent => {
    const parts = { as_of_time, observation: { ...observation, start_time: 0n } };
    return eventOf(checkpointOf(bob, [bob, carol], parts), (as_of_time + 60n) * 1_000_000_000n);
  };
  await expectRefusedOnAllPaths(at(cutoffS - 1n), "stale");
  expect((await createAttackedNara().take([at(cutoffS)])).added).toBe(1);
});

test("known wrong checkpoints are refused", async () => {
  const r2d2 = signingNara("r2d2");
  const cutoffS = 1_768_774_453n;
  const { observation } = honestCheckpoint;
  const at = (asOfS: bigint): SyncEvent =>
    eventOf(
      checkpointOf(r2d2, [bob, carol], {
        as_of_time: asOfS,
        observation: { ...observation, start_time: 0n },
      }),
      (asOfS + 60n) * 1_000_000_000n,
    );
  const alice = createAttackedNara();
  alice.keyring.pin(r2d2.name, r2d2.id, r2d2.publicKey);
  expect((await alice.take([at(cutoffS)])).dropped).toEqual({ invalid: 1 });
  expect((await alice.take([at(cutoffS + 1n)])).added).toBe(1);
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

test("copies of a vote do not use up the limit of its voter", async () => {
  const { proposal, nara } = await openVote([bob, ...voters]);
  for (let count = 0; count < 20; count++) await nara.receive("vote", voteBy(bob, proposal));
  await nara.receive("vote", voteBy(bob, proposal, { observation: { restarts: 9n } }));
  expect(nara.dropped("rate_limited")).toBe(0);
  expect(nara.countedVotes()).toBe(1);
});

test("hundreds of free keys that vote first do not keep out trusted naras", async () => {
  const { proposal } = await openVote([bob, ...voters]);
  const round = createRound(proposal, 7, (name) => name === "bob");
  const vote = voteBy(mallory, proposal);
  const voteOf = (name: string) =>
    round.count({ ...vote, attester: name, attester_id: `id of ${name}` }, `key of ${name}`);
  repeat(500, (index) => expect(voteOf(`free-${index}`)).toBeUndefined());
  expect(voteOf("free-500")).toBe("rate_limited");
  expect(voteOf("bob")).toBeUndefined();
});

test("copies of a checkpoint do not use up the limit of its subject", async () => {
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
  // The vote of the unknown nara waited for its id, which never became known.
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

test("proposals and votes with absurd numbers are refused", async () => {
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

test("proposals for another nara, in another nara's name or for another time are refused", async () => {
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
  // The proposal of the unknown nara waits for its id, which never becomes known.
  await nara.pass(311);
  await nara.receive("propose", proposalBy(carol));
  expect(nara.dropped("unknown_sender")).toBe(1);
  expect(nara.published("vote")).toEqual([]);
});

test("a nara does not vote about a life that it does not know", async () => {
  const nara = await createVotingNara([bob, carol]);
  nara.forgetLifeOf("bob");
  await nara.receive("propose", proposalBy(bob));
  await nara.receive("propose", proposalBy(carol));
  await nara.pass(5);
  expect(nara.published("vote")).toHaveLength(1);
  expect(nara.published("vote")[0]).toContain('"subject":"carol"');
});

test("a nara does not vote if another one claims the id of a proposer that is not trusted", async () => {
  const nara = await createVotingNara([bob], [carol, mallory]);
  for (const { id } of [bob, mallory]) {
    const claim = { From: "stranger", PublicKey: unknownNara.publicKey, ID: id };
    await nara.takeFromSync(unknownNara.signEvent("hey-there", claim));
  }
  for (const proposer of [bob, carol, mallory]) {
    await nara.receive("propose", proposalBy(proposer));
  }
  await nara.pass(5);
  expect(nara.published("vote")).toHaveLength(2);
  expect(nara.published("vote").join()).not.toContain('"subject":"mallory"');
  expect(nara.dropped("id_conflict")).toBe(1);
});

test("a checkpoint from the first round does not keep its receivers from voting in the second", async () => {
  const nara = await createVotingNara([bob, ...voters]);
  const { observation } = proposalBy(bob);
  await nara.takeFromSync(eventOf(checkpointOf(bob, [bob, carol], { observation })));
  await nara.receive("propose", proposalBy(bob, { as_of_time: nowS - 1n }));
  await nara.receive("propose", proposalBy(bob, { round: 2n }));
  await nara.pass(5);
  expect(nara.published("vote").map((wire) => JSON.parse(wire).round)).toEqual([2]);
});

test("a flood of proposals gets only a few votes a minute", async () => {
  const nara = await createVotingNara([bob, mallory]);
  for (let at = 0n; at < 50n; at++) {
    await nara.receive("propose", proposalBy(mallory, { as_of_time: nowS - at }));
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

test("a nara knows its own checkpoints, and those from before its start", async () => {
  const { proposal, nara } = await openVote([bob, ...voters]);
  for (const voter of voters) await nara.receive("vote", voteBy(voter, proposal, withStartTime));
  await nara.pass(1);
  expect(nara.checkpoints()).toHaveLength(1);
  const echoes = nara.dropped("own_echo");
  await nara.receiveFinal(nara.ownCheckpoint());
  expect(nara.dropped("own_echo")).toBe(echoes + 1);
  await nara.takeFromSync(eventOf(checkpointOf(alice, voters)));
  expect(nara.checkpoints()).toHaveLength(2);
});

test("a nara that slept does not vote or propose until it has listened for some minutes", async () => {
  const nara = await createVotingNara([bob, ...voters]);
  await nara.sleep(8 * 3600);
  await nara.receive("propose", proposalBy(bob, { as_of_time: nara.nowS() }));
  await nara.pass(10);
  expect(nara.published("vote")).toEqual([]);
  expect(await nara.requestCheckpoint()).toEqual({
    ok: false,
    refusal: "Your nara was offline recently. Try again in a few minutes.",
  });
  await nara.pass(330);
  await nara.receive("propose", proposalBy(bob, { as_of_time: nara.nowS() }));
  await nara.pass(5);
  expect(nara.published("vote")).toHaveLength(1);
});
