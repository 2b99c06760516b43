/**
 * Tests Sybil identities that try to get a forged life (start time, restarts and uptime) signed by
 * the residents of a server with default options.
 */

import { expect, test } from "vitest";
import { nsPerS } from "../../src/nara/base/nanoseconds.ts";
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { votesPerMinutePerTier } from "../../src/nara/services/checkpoints/checkpoints.ts";
import { listCheckpointsAbout } from "../../src/nara/services/checkpoints/checkpoints-view.ts";
import type { CheckpointStats } from "../../src/nara/services/checkpoints/messages.ts";
import {
  createSybil,
  identityOf,
  publishCheckpoint,
  residentNames,
  startResidents,
  statsOf,
  stayOnline,
  votesOn,
} from "./attacked-village.ts";
import { proposalIn } from "./voting-nara.ts";

/** The largest values that voters would tolerate if they compared them with zero. */
const bornIn1970: CheckpointStats = { restarts: 5n, totalUptimeS: 60n, startTimeS: 60n };
const unknownStart: CheckpointStats = { ...bornIn1970, startTimeS: 0n };

test("residents do not approve a checkpoint in which a new key started in 1970", async () => {
  const { network, clock } = await startResidents();
  const mallory = createSybil(network, "mallory");
  const arrivedS = Number(clock.nowNs() / nsPerS);
  mallory.greet();
  mallory.claimId();
  await clock.pass({ seconds: 2 });
  mallory.propose(bornIn1970);
  await clock.pass({ seconds: 5 });
  // Without a heartbeat, the key may be a Go nara, against which nobody votes.
  expect(votesOn(network)).toEqual([]);

  await stayOnline(network, [mallory], 2);
  mallory.propose(bornIn1970);
  await clock.pass({ seconds: 5 });
  const observation = { start_time: arrivedS };
  expect(votesOn(network)).toMatchObject(
    residentNames.map(() => ({ approved: false, observation })),
  );
});

test("nobody votes for a name that is known only from a newspaper", async () => {
  const { network, clock } = await startResidents();
  const mallory = createSybil(network, "mallory", identityOf("alice").id);
  mallory.claimId();
  await clock.pass({ seconds: 2 });
  mallory.propose(unknownStart);
  await clock.pass({ seconds: 5 });
  expect(votesOn(network)).toEqual([]);
});

test("Sybil identities that have exhausted the residents' vote limit cannot dictate the second round", async () => {
  const { network, clock, ana, openPage } = await startResidents();
  const alice = openPage("alice");
  const keys = Array.from({ length: 15 }, (_, index) => createSybil(network, `free-${index}`));
  for (const key of keys) {
    key.greet();
    key.claimId();
  }
  await stayOnline(network, keys, 13);
  for (let count = 0; count <= votesPerMinutePerTier; count++)
    keys[count % keys.length]?.propose({ ...unknownStart, totalUptimeS: BigInt(count) });
  await clock.pass({ ms: 200 });
  expect((await alice.proposeCheckpoint()).ok).toBe(true);
  await clock.pass({ ms: 200 });
  const proposalMessage = network.broker.traffic.findLast(({ topic }) =>
    topic.endsWith("/propose"),
  );
  for (const key of keys.slice(0, 5))
    key.voteFor(proposalIn(fromUtf8(proposalMessage!.payload)), 5n);
  await stayOnline(network, keys, 12);
  expect(listCheckpointsAbout(ana.runtime, "alice")).toEqual([]);
  expect(alice.life().restarts).toBe(0);
});

test("an absence that begins right after a checkpoint does not count as uptime", async () => {
  const { network, clock, ana } = await startResidents();
  const visitor = createSybil(network, "visitor");
  visitor.greet();
  visitor.claimId();
  await clock.pass({ seconds: 15 });
  const uptimeS = () => ana.runtime.lives.lifeOf("visitor").totalUptimeS;
  const proposed = visitor.propose(statsOf(ana, "visitor"));
  await clock.pass({ seconds: 4 });
  publishCheckpoint(network, proposed, [proposed, ...votesOn(network)]);
  visitor.leave();
  await clock.pass({ minutes: 3 });
  expect(listCheckpointsAbout(ana.runtime, "visitor")).toHaveLength(1);
  const beforeS = uptimeS();
  await stayOnline(network, [visitor], 1);
  expect((uptimeS() - beforeS) / 60).toBeCloseTo(1, 0);
});

test("a backdated hey_there does not turn an absence into uptime", async () => {
  const { network, clock, ana } = await startResidents();
  const mallory = createSybil(network, "mallory");
  mallory.greet();
  await stayOnline(network, [mallory], 12);
  mallory.leave();
  const leftNs = clock.nowNs();
  await clock.pass({ minutes: 40 });
  mallory.greet(leftNs + 2n * nsPerS);
  await clock.pass({ seconds: 1 });
  mallory.greet();
  await stayOnline(network, [mallory], 3);
  expect(uptimeMinutesOf(ana, "mallory")).toBeCloseTo(15, 0);
});

test("a checkpoint that is withheld until its subject has left does not erase the uptime after it", async () => {
  const { network, clock, ana, visitor, publish } = await withholdCheckpoint(10);
  visitor.leave();
  await clock.pass({ minutes: 1 });
  expect(votesOn(network)).toHaveLength(residentNames.length);
  publish();
  await clock.pass({ minutes: 1 });
  expect(uptimeMinutesOf(ana, "visitor")).toBeCloseTo(18, 0);
});

test("a backdated hey_there to newly started residents gains neither age nor uptime", async () => {
  const { network, clock, ana } = await startResidents(1);
  const mallory = createSybil(network, "mallory");
  mallory.greet(clock.nowNs() - 300_000_000n * nsPerS);
  mallory.claimId();
  await stayOnline(network, [mallory], 12);
  const nowS = Number(clock.nowNs() / nsPerS);
  const { startTimeS, totalUptimeS } = ana.runtime.lives.lifeOf("mallory");
  expect(nowS - startTimeS).toBeLessThan(800);
  expect(totalUptimeS).toBeLessThan(800);
});

const uptimeMinutesOf = ({ runtime }: Nara, name: string): number =>
  runtime.lives.lifeOf(name).totalUptimeS / 60;

test("two backdated hey_theres of a new key do not turn the absence after them into uptime", async () => {
  const { network, clock, ana } = await startResidents();
  const mallory = createSybil(network, "mallory");
  for (const ageS of [530n, 540n]) {
    mallory.greet(clock.nowNs() - ageS * nsPerS);
    await clock.pass({ seconds: 1 });
  }
  await clock.pass({ minutes: 40 });
  mallory.greet();
  await stayOnline(network, [mallory], 3);
  expect(uptimeMinutesOf(ana, "mallory")).toBeCloseTo(3, 0);
});

test.for([2, 12])(
  "the owner of a name does not inherit the history of a squatter's newspaper (%i minutes earlier)",
  async (minutes) => {
    const { network, clock, ana, openPage } = await startResidents();
    createSybil(network, "alice").claimId();
    await clock.pass({ minutes });
    const bornS = Number(clock.nowNs() / nsPerS);
    const alice = openPage("alice");
    await clock.pass({ minutes: 12 });
    const { life, status } = ana.neighbour("alice")!;
    expect(life.startTimeS).toBeGreaterThanOrEqual(bornS);
    expect([life.restarts, alice.life().restarts]).toEqual([0, 0]);
    expect(status.id).toBe(alice.runtime.me.id);
    expect(uptimeMinutesOf(ana, "alice")).toBeCloseTo(12, 0);
  },
);

/**
 * Lets a visitor propose a checkpoint after eight minutes and stay online for another `minutes`.
 * The checkpoint is withheld until the returned `publish` is called.
 */
async function withholdCheckpoint(minutes: number) {
  const scene = await startResidents();
  const { network, ana } = scene;
  const visitor = createSybil(network, "visitor");
  visitor.greet();
  visitor.claimId();
  await stayOnline(network, [visitor], 8);
  const proposed = visitor.propose(statsOf(ana, "visitor"));
  await stayOnline(network, [visitor], minutes);
  const signers = [proposed, ...votesOn(network)];
  const publish = () => publishCheckpoint(network, proposed, signers, proposed.as_of_time * nsPerS);
  return { ...scene, visitor, publish };
}

test("a withheld checkpoint erases no uptime at a page that opened after the vote", async () => {
  const { network, clock, openPage, visitor, publish } = await withholdCheckpoint(12);
  const page = openPage("judy");
  await stayOnline(network, [visitor], 2);
  publish();
  await clock.pass({ seconds: 1 });
  expect(uptimeMinutesOf(page, "visitor")).toBeCloseTo(22, 0);
});
