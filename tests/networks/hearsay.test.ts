/** Lies that Go naras pass on do not change what a nara has watched (docs/explanation/hearsay.md). */
import { expect, test } from "vitest";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { attestationText, naraObservation } from "../../src/nara/events/checkpoint.ts";
import type { ObservationPayload } from "../../src/nara/events/observation.ts";
import {
  decodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../../src/nara/events/sync-event.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { noLife } from "../../src/nara/neighbours/life-record.ts";
import { decodeHowdy, encodeHowdy, howdyTopic } from "../../src/nara/services/presence/howdy.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork, type Network, seedOf } from "../support/network.ts";
import { openTab } from "../support/tab.ts";

const createFastNetwork = (): Network => createNetwork({ crypto: createSimulatedCrypto() });

const recordOf = (nara: Nara, name: string) =>
  nara.neighbours().find((neighbour) => neighbour.name === name)?.life;

/** Alice has watched bob, carol and dave since their births. All have standing with her. */
async function createWatchedNetwork() {
  const network = createFastNetwork();
  const { clock, crypto, join } = network;
  const [alice, bob, carol, dave] = [join("alice"), join("bob"), join("carol"), join("dave")];
  await clock.pass({ minutes: 12 });
  const { startTimeS = 0 } = recordOf(alice, "bob") ?? {};

  /** Returns whether alice has accepted the event. */
  const tell = async (event: SyncEvent, senders = ["carol", "dave"]): Promise<boolean> => {
    for (const from of senders) {
      await alice.runtime.intake.take([event], { path: "sync", from });
    }
    return alice.runtime.ledger.has(event.id);
  };

  const tellRestart = (sinceS: number, restarts: bigint): Promise<boolean> =>
    tell(hearsayOfRestart(clock.nowNs(), "bob", sinceS, restarts));

  /** A checkpoint about bob. Figures that are not given are true. */
  const tellCheckpoint = async (
    figures: { start_time?: bigint; restarts?: bigint; total_uptime?: bigint },
    voters = [bob, carol, dave],
    { from = "carol", forged = "", previous = "" } = {},
  ): Promise<boolean> => {
    await clock.pass({ seconds: 1 });
    const { payload } = newSyncEvent("checkpoint", clock.nowNs(), {
      version: 2n,
      subject: "bob",
      subject_id: bob.runtime.me.id,
      previous_checkpoint_id: previous,
      as_of_time: clock.nowNs() / 1_000_000_000n,
      observation: {
        ...naraObservation.zero(),
        start_time: BigInt(startTimeS),
        total_uptime: 720n,
        ...figures,
      },
      voter_ids: voters.map(({ runtime }) => runtime.me.id),
    });
    const signatures = voters.map(({ runtime: { me } }) => {
      const keyPair = crypto.keyPair(
        seedOf(me.name === forged ? "mallory" : `${me.name} of the seed`),
      );
      return encodeBase64(keyPair.sign(utf8(attestationText(payload, me.id))));
    });
    return tell(newSyncEvent("checkpoint", clock.nowNs(), { ...payload, signatures }), [from]);
  };

  return { ...network, alice, bob, carol, dave, startTimeS, tell, tellRestart, tellCheckpoint };
}

const hearsayOfRestart = (atNs: bigint, subject: string, startTimeS: number, restart_num: bigint) =>
  newSyncEvent("observation", atNs, {
    ...{ observer: "carol", subject, type: "restart", importance: 3n },
    ...{ start_time: BigInt(startTimeS), restart_num, last_restart: atNs / 1_000_000_000n },
  });

test("a new nara believes hearsay about the past, and later refuses a new report with a lower number", async () => {
  const { clock, join } = createFastNetwork();
  const alice = join("alice");
  for (const name of ["bob", "carol", "dave"]) join(name);
  await clock.pass({ minutes: 1 });
  const startTimeS = Number(clock.nowNs() / 1_000_000_000n) - 100_000;
  const tell = async (atNs: bigint, restarts: bigint): Promise<boolean> => {
    const report = hearsayOfRestart(atNs, "bob", startTimeS, restarts);
    for (const from of ["carol", "dave"])
      await alice.runtime.intake.take([report], { path: "sync", from });
    return alice.runtime.ledger.has(report.id);
  };
  const hourAgoNs = clock.nowNs() - 3_600_000_000_000n;
  await tell(hourAgoNs, 40n);
  await clock.pass({ minutes: 11 });
  expect(recordOf(alice, "bob")?.restarts).toBe(40);
  expect(await tell(clock.nowNs(), 1n)).toBe(false);
  expect(await tell(hourAgoNs - 3_600_000_000_000n, 39n)).toBe(true);
});

test("hearsay from a nara with standing cannot change a life that a nara has watched", async () => {
  const { clock, alice, startTimeS, tell, tellRestart } = await createWatchedNetwork();
  expect(await tellRestart(startTimeS - 1_000_000, 0n)).toBe(false);
  expect(await tellRestart(startTimeS, 700n)).toBe(false);
  expect(await tell(hearsayOfRestart(clock.nowNs(), "alice", startTimeS, 300n))).toBe(false);
  expect(await tellRestart(startTimeS, 0n)).toBe(true);
  await clock.pass({ minutes: 2 });
  expect(recordOf(alice, "bob")).toMatchObject({ startTimeS, restarts: 0 });
  expect(alice.me().restarts).toBe(0);
  expect(alice.runtime.drops.of("not_as_observed")).toBe(6);
});

test("a new nara believes no hearsay about restarts that it would have seen itself", async () => {
  const { clock, join } = createFastNetwork();
  const alice = join("alice");
  for (const name of ["bob", "carol", "dave"]) join(name);
  await clock.pass({ minutes: 6 });
  const { startTimeS = 0 } = recordOf(alice, "bob") ?? {};
  expect(startTimeS).toBeGreaterThan(0);
  const doubleCount = hearsayOfRestart(clock.nowNs(), "bob", startTimeS, 2n);
  for (const from of ["carol", "dave"])
    await alice.runtime.intake.take([doubleCount], { path: "sync", from });
  await clock.pass({ minutes: 1 });
  expect(recordOf(alice, "bob")?.restarts).toBe(0);
});

test("hearsay cannot move a start time in small steps", async () => {
  const { clock, alice, startTimeS, tellRestart } = await createWatchedNetwork();
  for (let step = 0; step < 20; step++) {
    await tellRestart((recordOf(alice, "bob")?.startTimeS ?? 0) - 60, 0n);
    await clock.pass({ minutes: 1 });
  }
  expect(recordOf(alice, "bob")?.startTimeS).toBeGreaterThanOrEqual(startTimeS - 60);
});

test("lies are also refused after all naras have lost the plaza and sent a hey_there again", async () => {
  const { clock, broker, alice, startTimeS, tell, tellRestart } = await createWatchedNetwork();
  broker.down();
  await clock.pass({ seconds: 10 });
  broker.up();
  await clock.pass({ seconds: 60 });
  expect(alice.runtime.ledger.targeting("hey-there", "bob")).toHaveLength(2);
  expect(await tellRestart(startTimeS - 1_000_000, 0n)).toBe(false);
  expect(await tellRestart(startTimeS, 1n)).toBe(false);
  expect(await tell(hearsayOfRestart(clock.nowNs(), "alice", startTimeS, 1n))).toBe(false);
});

test("hearsay adds no more missed restarts than the neighbour has signed", async () => {
  const { clock, broker, crypto, alice, startTimeS, tell, tellRestart } =
    await createWatchedNetwork();
  broker.refuseWith("gone");
  broker.cut("alice");
  const bob = inventedNara("bob", crypto, "bob of the seed");
  const signed: Uint8Array[] = [];
  for (const say of [bob.chau, bob.heyThere, bob.chau, bob.heyThere]) {
    await clock.pass({ seconds: 10 });
    signed.push(say(clock.nowNs()));
  }
  for (const text of signed.reverse()) {
    const event = decodeSyncEvent(fromUtf8(text));
    expect(event.ok && (await tell(event.value))).toBe(true);
  }
  // A wrong count of an earlier restart would be added to these two.
  const early = hearsayOfRestart(clock.nowNs() - 120_000_000_000n, "bob", startTimeS, 2n);
  expect(await tell(early)).toBe(false);
  expect(await tellRestart(startTimeS, 2n)).toBe(true);
  await clock.pass({ minutes: 1 });
  expect(recordOf(alice, "bob")?.restarts).toBe(2);
  expect(await tellRestart(startTimeS, 3n)).toBe(false);
});

test("a checkpoint about a watched nara counts only if that nara has signed it", async () => {
  const { clock, alice, bob, carol, dave, tellCheckpoint } = await createWatchedNetwork();
  expect(await tellCheckpoint({ restarts: 1n }, [carol, dave])).toBe(false);
  expect(await tellCheckpoint({ restarts: 1n }, [bob, carol, dave])).toBe(true);
  await clock.pass({ minutes: 1 });
  expect(recordOf(alice, "bob")?.restarts).toBe(1);
});

test("a checkpoint with colons in an id is refused, because its votes may be about another nara", async () => {
  const { tellCheckpoint } = await createWatchedNetwork();
  // Votes about a nara with the id `ID_OF_BOB:asOf:restarts:uptime:start` have the same text.
  expect(await tellCheckpoint({}, undefined, { previous: "1798000000:0:0:0:" })).toBe(false);
  expect(await tellCheckpoint({}, undefined, { previous: "1798000000" })).toBe(true);
});

test("nobody votes on a proposal with colons in an id", async () => {
  const { clock, broker, crypto, published } = await createWatchedNetwork();
  const propose = async (name: string, id: string): Promise<number> => {
    const proposer = inventedNara(name, crypto);
    broker.inject("nara/plaza/hey_there", proposer.heyThere(clock.nowNs()));
    await clock.pass({ seconds: 1 });
    broker.inject(`nara/newspaper/${name}`, proposer.newspaper(id));
    await clock.pass({ seconds: 1 });
    const asOfS = Number(clock.nowNs() / 1_000_000_000n);
    const signed = utf8(`attestation:v2:${id}:${id}:${asOfS}:0:0:0:`);
    const proposal = {
      ...{ version: 2, subject: name, subject_id: id, attester: name, attester_id: id },
      ...{ observation: {}, as_of_time: asOfS, round: 1 },
      signature: encodeBase64(crypto.keyPair(seedOf(name)).sign(signed)),
    };
    broker.inject("nara/checkpoint/propose", utf8(JSON.stringify(proposal)));
    await clock.pass({ seconds: 30 });
    return published("nara/checkpoint/vote").filter(({ subject }) => subject === name).length;
  };
  expect(await propose("erin", "id-of-erin")).toBeGreaterThan(0);
  expect(await propose("mallory", "id-of-bob:1:5:0:0")).toBe(0);
});

test("the signature of the subject is verified, also if it has no standing", async () => {
  const { alice, bob, carol, dave, tellCheckpoint } = await createWatchedNetwork();
  alice.runtime.standing.setGuides([carol, dave].map(({ runtime }) => runtime.me.publicKey));
  const options = { from: "bob" };
  expect(await tellCheckpoint({}, [bob, carol], options)).toBe(false);
  expect(await tellCheckpoint({}, [bob, carol, dave], { ...options, forged: "bob" })).toBe(false);
  expect(await tellCheckpoint({}, [bob, carol, dave], options)).toBe(true);
});

test("not even the subject and its voters can change a life that a nara has watched", async () => {
  const { startTimeS, tellCheckpoint } = await createWatchedNetwork();
  expect(await tellCheckpoint({ start_time: BigInt(startTimeS - 1_000_000) })).toBe(false);
  expect(await tellCheckpoint({ restarts: 6n })).toBe(false);
  expect(await tellCheckpoint({ total_uptime: 86_400n })).toBe(false);
  expect(await tellCheckpoint({ total_uptime: 300n })).toBe(false);
  expect(await tellCheckpoint({ restarts: 5n })).toBe(true);
});

test("a checkpoint cannot count an absence as uptime", async () => {
  const { clock, join, bob, tellCheckpoint } = await createWatchedNetwork();
  await Promise.all([bob.stop(), clock.pass({ minutes: 10 })]);
  join("bob");
  await clock.pass({ minutes: 1 });
  expect(await tellCheckpoint({ restarts: 1n, total_uptime: 23n * 60n })).toBe(false);
  expect(await tellCheckpoint({ restarts: 1n, total_uptime: 13n * 60n })).toBe(true);
  await clock.pass({ minutes: 10 });
  expect(await tellCheckpoint({ restarts: 1n, total_uptime: 33n * 60n })).toBe(false);
  expect(await tellCheckpoint({ restarts: 1n, total_uptime: 23n * 60n })).toBe(true);
});

test("a checkpoint cannot erase the restarts in the one before it", async () => {
  const { clock, alice, carol, dave, tellCheckpoint } = await createWatchedNetwork();
  alice.runtime.standing.setGuides([carol, dave].map(({ runtime }) => runtime.me.publicKey));
  expect(await tellCheckpoint({ restarts: 40n })).toBe(true);
  await clock.pass({ minutes: 1 });
  expect(await tellCheckpoint({ restarts: 0n }, undefined, { from: "bob" })).toBe(false);
  expect(await tellCheckpoint({ restarts: 35n }, undefined, { from: "bob" })).toBe(true);
});

test("a checkpoint may have too few restarts, because voters add at most five to the last one", async () => {
  const { clock, alice, startTimeS, tellCheckpoint } = await createWatchedNetwork();
  for (const observer of ["carol", "dave"]) {
    const report = hearsayOfRestart(clock.nowNs(), "bob", startTimeS, 11n);
    addEvent(
      alice.runtime.ledger,
      newSyncEvent("observation", clock.nowNs(), { ...report.payload, observer }),
    );
    await clock.pass({ seconds: 1 });
  }
  await clock.pass({ minutes: 1 });
  expect(recordOf(alice, "bob")?.restarts).toBe(11);
  expect(await tellCheckpoint({ restarts: 5n })).toBe(true);
});

test("a guide that has just met a nara does not replace a longer record", async () => {
  const { alice, bob, carol, startTimeS, tellRestart } = await createWatchedNetwork();
  const guide = carol.runtime.me.publicKey;
  const life = { startTimeS, restarts: 500, lastRestartS: 0 };
  const report = { ...bob.runtime.me, hasStanding: true, knownMinutes: 1, onlineMinutes: 1, life };
  alice.runtime.standing.setGuides([guide]);
  alice.runtime.standing.setReports(guide, [report]);
  expect(await tellRestart(startTimeS, 500n)).toBe(false);
});

test("a checkpoint that a guide passes on corrects the record", async () => {
  const { alice, carol, dave, tellCheckpoint } = await createWatchedNetwork();
  alice.runtime.standing.setGuides([carol, dave].map(({ runtime }) => runtime.me.publicKey));
  expect(await tellCheckpoint({ restarts: 40n }, [carol, dave], { from: "bob" })).toBe(false);
  expect(await tellCheckpoint({ restarts: 40n }, [carol, dave], { from: "carol" })).toBe(true);
});

test("a new nara compares hearsay with the record of its guides, and waits for it", async () => {
  const { clock, join } = createFastNetwork();
  const guide = join("guide", { meshIp: "100.64.0.1" });
  for (const name of ["bob", "carol"]) join(name);
  await clock.pass({ minutes: 12 });
  const { startTimeS = 0 } = recordOf(guide, "bob") ?? {};
  const { runtime } = join("page", { meshIp: "100.64.0.2", guides: [guide.runtime.me] });
  const tell = async (sinceS: number, restarts: bigint, subject = "bob") => {
    const report = hearsayOfRestart(clock.nowNs(), subject, sinceS, restarts);
    const { dropped } = await runtime.intake.take([report], { path: "sync", from: "bob" });
    return [...dropped.keys()];
  };
  await clock.pass({ seconds: 7 });
  expect(await tell(startTimeS, 500n)).toEqual(["not_as_observed"]);
  await clock.pass({ minutes: 1 });
  expect(await tell(startTimeS, 500n)).toEqual(["not_as_observed"]);
  expect(await tell(startTimeS - 1_000_000, 0n)).toEqual(["not_as_observed"]);
  expect(await tell(startTimeS, 500n, "guide")).toEqual(["not_as_observed"]);
  runtime.keyring.forget("carol");
  expect(await tell(startTimeS, 500n, "carol")).toEqual(["not_as_observed"]);
  expect(await tell(startTimeS, 0n)).toEqual([]);
});

test("a nara signs no figures of its voters that contradict its own life", async () => {
  const { clock, join, published } = createFastNetwork();
  const bornAtS = clock.nowNs() / 1_000_000_000n;
  const alice = join("alice");
  const voters = Array.from({ length: 6 }, (_, at) => join(`voter-${at}`));
  await clock.pass({ minutes: 30 });
  // Like Go naras, the voters have believed a false checkpoint, which erases twenty minutes of uptime.
  const lie = newSyncEvent("checkpoint", clock.nowNs(), {
    ...{ version: 2n, subject: "alice", subject_id: alice.runtime.me.id },
    as_of_time: clock.nowNs() / 1_000_000_000n - 600n,
    observation: { ...naraObservation.zero(), start_time: bornAtS, total_uptime: 0n },
  });
  for (const { runtime } of voters) addEvent(runtime.ledger, lie);
  expect(alice.checkpoints.ask().ok).toBe(true);
  await clock.pass({ minutes: 3 });
  expect(published("nara/checkpoint/vote")).not.toHaveLength(0);
  expect(published("nara/checkpoint/propose")).toHaveLength(1);
  expect(published("nara/checkpoint/final")).toEqual([]);
  expect(alice.me().restarts).toBe(0);
});

/** Alice has met these keys in her first ten minutes, so they have standing. They have been silent since. */
async function createNetworkWithSilentKeys(restartsOfBob = 0n) {
  const { clock, crypto, join } = createFastNetwork();
  const [alice] = [join("alice"), join("bob"), join("carol")];
  await clock.pass({ minutes: 1 });
  const silentKeys = ["mallory", "oscar", "trudy"].map((name) => inventedNara(name, crypto));
  const take = async (event: SyncEvent): Promise<boolean> =>
    (await alice.runtime.intake.take([event], { path: "sync", from: event.emitter })).added > 0;
  for (const { heyThere } of silentKeys) {
    const event = decodeSyncEvent(fromUtf8(heyThere(clock.nowNs())));
    expect(event.ok && (await take(event.value))).toBe(true);
  }
  const startTimeS = Number(clock.nowNs() / 1_000_000_000n) - 60;
  const report = hearsayOfRestart(clock.nowNs(), "bob", startTimeS, restartsOfBob);
  for (const from of ["bob", "carol"])
    await alice.runtime.intake.take([report], { path: "sync", from });
  await clock.pass({ minutes: 40 });
  expect(alice.runtime.standing.has("mallory")).toBe(true);

  /** All these keys sign the same about bob. Returns how many reports alice has accepted. */
  const sign = async (fields: Partial<ObservationPayload>, agoS = 0n): Promise<number> => {
    let accepted = 0;
    for (const [index, { observation }] of silentKeys.entries()) {
      const atNs = clock.nowNs() - agoS * 1_000_000_000n - BigInt(index);
      if (await take(observation({ subject: "bob", importance: 3n, ...fields }, atNs))) accepted++;
    }
    return accepted;
  };
  return { clock, alice, silentKeys, sign };
}

test("keys from the first ten minutes cannot sign another life for a watched nara", async () => {
  const { clock, alice, sign } = await createNetworkWithSilentKeys();
  const { startTimeS = 0 } = recordOf(alice, "bob") ?? {};
  const start_time = BigInt(startTimeS);
  expect(await sign({ type: "restart", start_time, restart_num: 500n })).toBe(0);
  expect(await sign({ type: "first-seen", start_time: start_time - 1_000_000n })).toBe(0);
  expect(await sign({ type: "first-seen", start_time })).toBe(3);
  await clock.pass({ minutes: 2 });
  expect(recordOf(alice, "bob")).toMatchObject({ startTimeS, restarts: 0 });
});

test("keys from the first ten minutes cannot remove restarts with old reports", async () => {
  const { alice, sign } = await createNetworkWithSilentKeys(40n);
  const { startTimeS = 0, restarts } = recordOf(alice, "bob") ?? {};
  expect(restarts).toBe(40);
  const lie = { type: "restart", start_time: BigInt(startTimeS), restart_num: 1n };
  expect(await sign(lie, 3600n)).toBe(0);
});

test("keys from the first ten minutes cannot change the uptime of a watched nara afterwards", async () => {
  const { sign } = await createNetworkWithSilentKeys();
  const change = (online_state: string) => ({ type: "status-change", online_state });
  expect(await sign(change("ONLINE"), 1_000_000n)).toBe(0);
  expect(await sign(change("MISSING"), 30n * 60n)).toBe(0);
  expect(await sign(change("MISSING"))).toBe(0);
  expect(await sign(change("ONLINE"))).toBe(3);
});

test("false reports of a key without standing are not kept, because it may get standing later", async () => {
  const { alice, sign } = await createNetworkWithSilentKeys();
  alice.runtime.standing.setGuides(["the key of a guide"]);
  expect(alice.runtime.standing.has("mallory")).toBe(false);
  expect(await sign({ type: "first-seen", start_time: 1_000_000n })).toBe(0);
});

test("a guide can sign another life for a watched nara", async () => {
  const { alice, silentKeys, sign } = await createNetworkWithSilentKeys();
  alice.runtime.standing.setGuides(silentKeys.map(({ publicKey }) => publicKey));
  expect(await sign({ type: "first-seen", start_time: 1_000_000n })).toBe(3);
});

test("a page believes no lives in the howdys of its guides, because anybody can repeat them with other ones", async () => {
  const { clock, broker, crypto, join } = createFastNetwork();
  const guide = join("guide", { meshIp: "100.64.0.1" });
  join("bob");
  await clock.pass({ minutes: 12 });
  const page = join("page", { meshIp: "100.64.0.2", guides: [guide.runtime.me] });
  const life = { ...noLife, startTimeS: 1_000_000, restarts: 500 };
  const { publicKey, id } = guide.runtime.me;
  const neighbours = ["bob", "phantom"].map((name) => ({
    name,
    publicKey: "",
    meshIp: "",
    id: "",
    life,
  }));
  const signed = decodeHowdy(
    fromUtf8(inventedNara("guide", crypto, "guide of the seed").howdyTo("page", neighbours)),
  );
  if (!signed.ok) throw new Error(signed.refusal);
  const me = { ...signed.value.me, publicKey, id };
  const believed = new Set<number | undefined>();
  for (let step = 0; step < 100; step++) {
    broker.inject(howdyTopic, utf8(encodeHowdy({ ...signed.value, me, you: life })));
    await clock.advance(100);
    believed.add(recordOf(page, "bob")?.startTimeS).add(page.life().startTimeS);
  }
  // Only the forged howdy names this nara, so the page has read it.
  expect(page.neighbour("phantom")).toBeDefined();
  expect(believed).not.toContain(life.startTimeS);
});

/** A new nara learns that oscar has signed one restart of bob, a minute ago. */
async function createNetworkWithSignedRestart() {
  const { clock, crypto, join } = createFastNetwork();
  const alice = join("alice");
  for (const name of ["carol", "dave"]) join(name);
  const [bob, oscar] = [inventedNara("bob", crypto), inventedNara("oscar", crypto)];
  const take = (event: SyncEvent, from = "carol") =>
    alice.runtime.intake.take([event], { path: "sync", from });
  const greet = async ({ heyThere }: typeof bob): Promise<void> => {
    const event = decodeSyncEvent(fromUtf8(heyThere(clock.nowNs())));
    if (event.ok) await take(event.value);
    await clock.pass({ seconds: 30 });
  };
  await clock.pass({ seconds: 30 });
  await greet(oscar);
  // The time of a report is rounded down to seconds, so it may be before the hey_there.
  const report = hearsayOfRestart(clock.nowNs(), "bob", 1_000_000, 1n);
  await clock.pass({ ms: 500 });
  await greet(bob);
  await take(oscar.observation({ ...report.payload, observer: "oscar" }, report.tsNs));
  await clock.pass({ minutes: 1 });
  return { clock, alice, oscar, take, greetAsBob: () => greet(bob) };
}

test("after a signed restart, hearsay adds at most one restart for each later hey_there", async () => {
  const { clock, alice, take, greetAsBob } = await createNetworkWithSignedRestart();
  // Go naras count a restart again whenever a zine repeats the chau.
  const miscount = hearsayOfRestart(clock.nowNs(), "bob", 1_000_000, 4n);
  for (const from of ["carol", "dave"]) await take(miscount, from);
  await clock.pass({ minutes: 1 });
  expect(recordOf(alice, "bob")?.restarts).toBe(1);
  await greetAsBob();
  await clock.pass({ minutes: 1 });
  expect(recordOf(alice, "bob")?.restarts).toBe(2);
});

test("one guide is enough to report a restart, but no other nara is", async () => {
  const { clock, crypto, join } = createFastNetwork();
  const guide = inventedNara("guide", crypto);
  const [alice, bob] = [join("alice"), join("bob")];
  const take = (event: SyncEvent) =>
    alice.runtime.intake.take([event], { path: "sync", from: "bob" });
  const heyThere = decodeSyncEvent(fromUtf8(guide.heyThere(clock.nowNs())));
  if (heyThere.ok) await take(heyThere.value);
  await clock.pass({ minutes: 1 });
  const { payload } = hearsayOfRestart(clock.nowNs(), "alice", 1_000_000, 1n);
  await take(newSyncEvent("observation", clock.nowNs(), { ...payload, type: "first-seen" }));
  await take(guide.observation({ ...payload, observer: "guide" }, clock.nowNs()));
  await clock.pass({ minutes: 1 });
  expect(alice.me().restarts).toBe(0);
  alice.runtime.standing.setGuides([guide.publicKey, bob.runtime.me.publicKey]);
  await clock.pass({ minutes: 1 });
  expect(alice.me().restarts).toBe(1);
});

test("a nara that was frozen does not believe that it has restarted meanwhile", async () => {
  const network = createFastNetwork();
  const { clock, crypto, join } = network;
  for (const name of ["bob", "carol", "dave"]) join(name);
  const { nara, machine } = openTab(network, "erin");
  await clock.pass({ minutes: 12 });
  machine.freeze();
  await clock.pass({ minutes: 1 });
  const payload = { From: "erin", PublicKey: nara.me().publicKey };
  const chauOfRelay = newSyncEvent("chau", clock.nowNs(), payload);
  await clock.pass({ minutes: 4 });
  machine.thaw();
  network.broker.cut("erin");
  await clock.pass({ seconds: 40 });
  const keyPair = crypto.keyPair(seedOf("erin of the seed"));
  const report = hearsayOfRestart(clock.nowNs(), "erin", nara.life().startTimeS, 1n);
  const events = [signSyncEvent(chauOfRelay, "erin", keyPair), report];
  for (const from of ["bob", "dave"])
    await nara.runtime.intake.take(events, { path: "sync", from });
  await clock.pass({ minutes: 1 });
  expect(nara.runtime.ledger.has(chauOfRelay.id)).toBe(true);
  expect(nara.me().restarts).toBe(0);
});
