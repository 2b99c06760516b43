/**
 * Tests unproven checkpoints, which Go naras accept although they have too few trusted voters. Our
 * naras store them only as hearsay (docs/reference/differences.md, Checkpoints).
 */
import { expect, test } from "vitest";
import { msOf } from "../../src/nara/base/nanoseconds.ts";
import type { CheckpointPayload } from "../../src/nara/events/checkpoint.ts";
import { newSyncEvent } from "../../src/nara/events/sync-event.ts";
import { alreadyChecked } from "../../src/nara/ledger/event-trust.ts";
import { createLedger } from "../../src/nara/ledger/ledger.ts";
import { exportableEvents } from "../../src/nara/ledger/queries.ts";
import { maxCheckpointsAboutUntrusted } from "../../src/nara/ledger/untrusted-limits.ts";
import { reportedUptime, reportsInLedger, uptimeAt } from "../../src/nara/life/go-accounting.ts";
import { maxVerifiedVotes, votesToVerify } from "../../src/nara/trust/checkpoint-proof.ts";
import { observationLimits } from "../../src/nara/trust/flood-guard.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createNetwork } from "../support/network.ts";
import {
  alice,
  allOrigins,
  bob,
  carol,
  checkpointOf,
  createAttackedNara,
  dave,
  nowNs,
  nowS,
  repeat,
  signingNara,
  trusting,
} from "./attacked-nara.ts";
import { createVotingNara, proposalBy, proposalIn, voteBy } from "./voting-nara.ts";

const sybils = repeat(5, (index) => signingNara(`sybil-${index}`));
const voters = ["carol", "dave", "erin", "frank", "grace"].map(signingNara);
const eventOf = (payload: CheckpointPayload, tsNs = nowNs) =>
  newSyncEvent("checkpoint", tsNs, { ...payload, round: 1n });
const unprovenAt = (as_of_time: bigint, subject = bob) =>
  eventOf(checkpointOf(subject, sybils, { as_of_time }));
const tierOf = trusting("bob", "carol", "dave");

function createNaraAmongSybils(capacity = 1000) {
  const nara = createAttackedNara({ tierOf, capacity });
  for (const { name, id, publicKey } of sybils) nara.keyring.pin(name, id, publicKey);
  return nara;
}

test("an unproven checkpoint is stored as hearsay on every path, and is neither shared nor exported", async () => {
  const event = unprovenAt(nowS);
  for (const origin of allOrigins) {
    const { ingest, ledger } = createNaraAmongSybils();
    expect(await ingest([event], origin)).toEqual({ added: 0, dropped: { untrusted_voters: 1 } });
    expect(reportsInLedger(ledger, "bob").checkpoint?.id).toBe(event.id);
    expect(ledger.trustOf(event.id)).toEqual({ proof: "vouched", vouchers: [] });
    expect([...ledger.sharedSamplePool(), ...exportableEvents(ledger)]).toEqual([]);
    expect([ledger.mayShare(event), ledger.isTrusted(event.id)]).toEqual([false, false]);
  }
});

test("an unproven checkpoint needs valid votes of two keys, and only a few votes are verified", async () => {
  const { ingest, ledger, keyring } = createNaraAmongSybils();
  const repeated = checkpointOf(bob, Array(30).fill(sybils[0]));
  await ingest([eventOf(repeated), eventOf({ ...checkpointOf(bob, sybils), as_of_time: nowS })]);
  expect(ledger.count()).toBe(0);
  const padded = checkpointOf(bob, repeat(6, () => sybils).flat());
  const votes = votesToVerify(padded, { keyring, tierOf, keyBytes: () => new Uint8Array(32) });
  expect(votes.ok && votes.value.claims.length).toBe(maxVerifiedVotes);
});

test("a checkpoint is hearsay if a trusted Go voter has signed another previous checkpoint", async () => {
  const { ingest, ledger } = createNaraAmongSybils();
  const payload = checkpointOf(bob, [carol, dave, ...sybils]);
  const other = carol.signVote({ ...payload, previous_checkpoint_id: "ab".repeat(16) });
  const event = eventOf({ ...payload, signatures: payload.signatures?.with(0, other) ?? null });
  await ingest([event]);
  expect(ledger.trustOf(event.id)?.proof).toBe("vouched");
});

test("only the latest unproven checkpoint about a nara is stored, and live ones are rate-limited", async () => {
  const { ingest, ledger } = createNaraAmongSybils();
  const events = repeat(20, (index) => unprovenAt(nowS - 100n + BigInt(index)));
  await ingest([...events, unprovenAt(nowS - 200n)]);
  expect(ledger.events()).toEqual([events[observationLimits.events - 1]]);
  await ingest(events.toReversed(), { path: "sync", from: "carol" });
  expect(ledger.events()).toEqual([events.at(-1)]);
});

test.for([0n, 1n])(
  "a proven copy replaces an unproven checkpoint (event time differs by %s ns)",
  async (laterNs) => {
    const nara = await createVotingNara([bob, ...voters], sybils);
    for (let ageS = 20n; ageS >= 0n; ageS--) await nara.receiveFinal(unprovenAt(nowS - 60n - ageS));
    await nara.ingestFromSync(unprovenAt(nowS - 60n));
    const proven = eventOf(checkpointOf(bob, voters), nowNs + laterNs);
    await nara.receiveFinal(proven);
    await nara.receiveFinal(unprovenAt(nowS - 60n));
    expect(nara.runtime.ledger.ofKind("checkpoint")).toEqual([proven]);
    expect(nara.chain("bob")).toHaveLength(1);
  },
);

test("an unproven checkpoint changes no derived state, is not listed, and prevents no vote", async () => {
  const nara = await createVotingNara([bob, ...voters], sybils);
  const { lives, ledger } = nara.runtime;
  const before = lives.inputOf("bob");
  await nara.receiveFinal(eventOf(checkpointOf(bob, [bob, ...sybils])));
  expect(ledger.ofKind("checkpoint")).toHaveLength(1);
  expect(lives.inputOf("bob")).toEqual(before);
  expect([...lives.trustedEventsAbout("bob"), ...nara.chain("bob")]).toEqual([]);
  await nara.receive("propose", proposalBy(bob));
  await nara.pass(5);
  expect(nara.published("vote")).toHaveLength(1);
});

test("a proposal references an unproven checkpoint, but the second round follows the trusted voters", async () => {
  const nara = await createVotingNara([bob, ...voters], sybils);
  const hearsay = unprovenAt(nowS - 10n, alice);
  await nara.receiveFinal(hearsay);
  expect((await nara.requestCheckpoint()).ok).toBe(true);
  const proposals = () => nara.published("propose").map(proposalIn);
  for (const [index, voter] of voters.entries()) {
    const changes = index < 2 ? { last_seen_checkpoint_id: "known-to-go" } : {};
    await nara.receive("vote", voteBy(voter, proposals()[0]!, changes));
  }
  await nara.pass(61);
  const named = proposals().map(({ last_seen_checkpoint_id }) => last_seen_checkpoint_id);
  expect(named).toEqual([hearsay.id, "known-to-go"]);
});

test("unproven checkpoints about strangers have their own limit, which a proven copy does not evade", () => {
  const ledger = createLedger({ capacity: 20_000, tierOf });
  const payload = checkpointOf(bob, [carol, dave]);
  const about = (subject: string, index: number) =>
    alreadyChecked(eventOf({ ...payload, subject, subject_id: subject }, nowNs + BigInt(index)));
  const count = maxCheckpointsAboutUntrusted + 10;
  repeat(count, (index) => {
    ledger.add(about(`first-${index}`, index), { proof: "vouched" });
    ledger.add(about(`first-${index}`, index));
  });
  repeat(count, (index) => ledger.add(about(`second-${index}`, index), { proof: "vouched" }));
  expect(ledger.vouchedCount()).toBe(maxCheckpointsAboutUntrusted);
  expect(ledger.count()).toBe(2 * maxCheckpointsAboutUntrusted);
});

test("a full ledger gives an unproven checkpoint the same priority as a tease", async () => {
  const { ingest, ledger } = createNaraAmongSybils(10);
  const teaseAt = (offsetNs: number) =>
    alreadyChecked(
      newSyncEvent("social", nowNs + BigInt(offsetNs), {
        type: "tease",
        actor: "bob",
        target: "carol",
      }),
    );
  repeat(10, (index) => ledger.add(teaseAt(index - 20)));
  await ingest([unprovenAt(nowS)]);
  repeat(5, (index) => ledger.add(teaseAt(index + 1)));
  expect(ledger.ofKind("checkpoint")).toHaveLength(1);
});

async function startWithHearsayAboutBob(aheadS: bigint) {
  const network = createNetwork({ crypto: createSimulatedCrypto() });
  const { ledger, lives } = network.join("alice", { meshIp: "100.64.0.1" }).runtime;
  const subject = network.join("bob", { meshIp: "100.64.0.2" });
  const { clock } = network;
  await clock.pass({ minutes: 12 });
  const as_of_time = clock.nowNs() / 1_000_000_000n + aheadS;
  const payload = checkpointOf(bob, sybils, { as_of_time });
  ledger.add(alreadyChecked(eventOf(payload, clock.nowNs())), { proof: "vouched" });
  const goCount = () => reportedUptime(reportsInLedger(ledger, "bob"));
  return { clock, lives, subject, goCount };
}

test("an ONLINE report follows an unproven checkpoint, so that Go naras keep counting the uptime", async () => {
  const { clock, lives, goCount } = await startWithHearsayAboutBob(0n);
  await clock.pass({ minutes: 4 });
  expect(uptimeAt(goCount(), msOf(clock.nowNs())) / 1000).toBeCloseTo(86_400 + 240, -1);
  expect(lives.lifeOf("bob").totalUptimeS).toBeLessThan(1000);
});

test("an unproven checkpoint that is dated after a chau causes no ONLINE report", async () => {
  const { clock, subject, goCount } = await startWithHearsayAboutBob(50n);
  await clock.pass({ seconds: 20 });
  await Promise.all([subject.stop(), clock.pass({ minutes: 4 })]);
  expect(goCount().isUp).toBe(false);
});
