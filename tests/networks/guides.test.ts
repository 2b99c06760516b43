/** Newcomers learn from their guides whom they can believe (docs/explanation/standing.md). */

import { expect, test } from "vitest";
import { createListeners } from "../../src/nara/base/listeners.ts";
import type { Guide } from "../../src/nara/base/mesh-transport.ts";
import { refuse } from "../../src/nara/base/outcome.ts";
import { newSyncEvent } from "../../src/nara/events/sync-event.ts";
import { standingAnswer, standingEndpoint } from "../../src/nara/mesh/endpoints/standing.ts";
import { jsonAnswer } from "../../src/nara/mesh/wire/answers.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { chainOf } from "../../src/nara/view/checkpoint-chain.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { lossyPlaza } from "../support/lossy-plaza.ts";
import { createNetwork, type Network } from "../support/network.ts";

const guideOf = ({ runtime: { me } }: Nara) => ({ name: me.name, publicKey: me.publicKey });
const checkpointsOf = (nara: Nara, name: string) => chainOf(nara.runtime, name);

/** Alice gets a checkpoint. Then all its voters leave, and only alice, bob and carol stay. */
async function createOldCheckpoint(): Promise<{
  readonly network: Network;
  readonly staying: readonly Nara[];
}> {
  const network = createNetwork({ crypto: createSimulatedCrypto() });
  let count = 0;
  const join = (name: string): Nara => network.join(name, { meshIp: `100.64.0.${++count}` });
  const alice = join("alice");
  const voters = ["dave", "erin", "frank", "grace", "heidi", "ivan"].map(join);
  await network.clock.pass({ minutes: 10 });
  expect(alice.checkpoints.ask().ok).toBe(true);
  await network.clock.pass({ minutes: 2 });
  expect(checkpointsOf(alice, "alice")).toHaveLength(1);
  const staying = [alice, join("bob"), join("carol")];
  await network.clock.pass({ minutes: 2 });
  await Promise.all([...voters.map((voter) => voter.stop()), network.clock.pass({ minutes: 1 })]);
  return { network, staying };
}

test("a newcomer can prove a checkpoint whose voters have all left", {
  timeout: 120_000,
}, async () => {
  const { network, staying } = await createOldCheckpoint();
  const [alice] = staying as [Nara, ...Nara[]];
  const newcomer = (name: string, guides: readonly Nara[]): Nara =>
    network.join(name, { meshIp: `100.64.1.${name.length}`, guides: guides.map(guideOf) });
  const guided = newcomer("judy", [alice]);
  const alone = newcomer("kevin", []);
  await network.clock.pass({ minutes: 6 });
  expect(checkpointsOf(guided, "alice")).toEqual(checkpointsOf(alice, "alice"));
  expect(checkpointsOf(alone, "alice")).toEqual(checkpointsOf(alice, "alice"));
  // Kevin never met the voters, but has verified their votes.
  const guidedByKevin = newcomer("leo", [alone]);
  await network.clock.pass({ minutes: 3 });
  expect(checkpointsOf(guidedByKevin, "alice")).toEqual(checkpointsOf(alice, "alice"));
  expect(network.errors).toEqual([]);
});

test("a newcomer proves checkpoints within a minute, before it has read a newspaper of their subject", {
  timeout: 120_000,
}, async () => {
  const { network, staying } = await createOldCheckpoint();
  const [alice, bob] = staying as [Nara, Nara];
  const { plaza } = network.broker;
  const judy = network.join("judy", {
    meshIp: "100.64.1.1",
    guides: [guideOf(bob)],
    // If judy asked for its stash, it would learn the ids from the answers.
    mayHaveNote: false,
    plaza: lossyPlaza(plaza, (topic) => topic.startsWith("nara/newspaper/")),
  });
  await network.clock.pass({ minutes: 1 });
  expect(checkpointsOf(judy, "alice")).toEqual(checkpointsOf(alice, "alice"));
});

test("a newcomer does not take an id that its guide has only heard of", {
  timeout: 120_000,
}, async () => {
  const { network, staying } = await createOldCheckpoint();
  const [alice] = staying as [Nara];
  const { keyring, ledger, me } = alice.runtime;
  const { publicKey } = guideOf(network.join("mute", { startsLater: true }));
  // Anybody can say that the id of a voter belongs to another nara.
  keyring.pin("mute", "", publicKey);
  const voterIds = ledger.ofKind("checkpoint").flatMap(({ payload }) => payload.voter_ids ?? []);
  const voterId = voterIds.find((id) => id !== me.id) ?? "";
  keyring.claimId(voterId, { name: "mute", publicKey });
  const judy = network.join("judy", {
    meshIp: "100.64.1.1",
    guides: [guideOf(alice)],
    mayHaveNote: false,
  });
  judy.runtime.keyring.pin("mute", "", publicKey);
  await network.clock.pass({ seconds: 15 });
  expect(judy.runtime.keyring.ownersOfId(voterId)).toContainEqual({ name: "mute", publicKey });
  expect(judy.runtime.keyring.idOf("mute")).toBe("");
});

/** Judy has one key for the name "mute". `listing` of her two guides list another one. */
async function meetGuidesWithOtherKey(listing: number, hasMetOwner = false) {
  const { clock, broker, crypto, join } = createNetwork({ crypto: createSimulatedCrypto() });
  const known = inventedNara("mute", crypto, "the key that judy knows");
  const other = join("mute", { seed: "the key that guides know", startsLater: true }).runtime.me;
  const entry = { ...other, isIdPinned: true, hasStanding: false, life: undefined };
  const answerOf = (guide: Guide, listsOther: boolean) => ({
    naras: [{ ...entry, ...guide }, ...(listsOther ? [entry] : [])].map((nara) => ({
      ...nara,
      knownMinutes: 1,
      onlineMinutes: 1,
    })),
  });
  const guides = ["alice", "bob"].map((name, at) =>
    join(name, {
      meshIp: `100.64.0.${at + 1}`,
      extraEndpoints: [
        (parts) => ({
          ...standingEndpoint(parts),
          answer: () => jsonAnswer(standingAnswer, answerOf(parts.me, at < listing)),
        }),
      ],
    }),
  );
  const { keyring } = join("judy", { meshIp: "100.64.1.1", guides: guides.map(guideOf) }).runtime;
  keyring.pin("mute", "", known.publicKey, false);
  await clock.pass({ seconds: 1 });
  if (hasMetOwner) broker.inject("nara/plaza/hey_there", known.heyThere(clock.nowNs()));
  await clock.pass({ seconds: 15 });
  expect(keyring.ownersOfId(other.id)).toHaveLength(1);
  return { key: keyring.keyOf("mute"), known: known.publicKey, other: other.publicKey };
}

test("a newcomer takes the key for a name that most of its guides list", async () => {
  const { key, other } = await meetGuidesWithOtherKey(2);
  expect(key).toBe(other);
});

test("a newcomer keeps its key for a name if only half of its guides list another one", async () => {
  const { key, known } = await meetGuidesWithOtherKey(1);
  expect(key).toBe(known);
});

test("a newcomer keeps the key of a nara that it has met, whatever its guides list", async () => {
  const { key, known } = await meetGuidesWithOtherKey(2, true);
  expect(key).toBe(known);
});

test("a newcomer learns a restart that it has missed, also if the visitor has left again", {
  timeout: 120_000,
}, async () => {
  const { clock, join } = createNetwork({ crypto: createSimulatedCrypto() });
  const alice = join("alice", { meshIp: "100.64.0.1" });
  join("bob", { meshIp: "100.64.0.2" });
  const guides = [guideOf(alice)];
  const visit = async (seconds: number) => {
    const visitor = join("visitor", { meshIp: "100.64.1.1", guides });
    await clock.pass({ seconds });
    await Promise.all([visitor.stop(), clock.pass({ seconds: 1 })]);
  };
  await clock.pass({ minutes: 3 });
  for (const seconds of [70, 70]) {
    await visit(seconds);
    await clock.pass({ minutes: 3 });
  }
  const judy = join("judy", { meshIp: "100.64.1.2", guides });
  await clock.pass({ seconds: 38 });
  await visit(10);
  await clock.pass({ minutes: 6 });
  expect(alice.neighbour("visitor")?.life.restarts).toBe(2);
  expect(judy.neighbour("visitor")?.life).toMatchObject({ online: "OFFLINE", restarts: 2 });
});

test("a guide reports a key under its main name, also if another name of it greets later", async () => {
  const crypto = createSimulatedCrypto();
  const { clock, broker, join } = createNetwork({ crypto });
  const guide = join("alice", { meshIp: "100.64.0.1" });
  const page = join("judy", { meshIp: "100.64.1.1", guides: [guideOf(guide)] });
  const withOneKey = (name: string) => inventedNara(name, crypto, "one key");
  for (const name of ["bob", "alias"]) {
    await clock.pass({ seconds: 10 });
    broker.inject("nara/plaza/hey_there", withOneKey(name).heyThere(clock.nowNs()));
  }
  await clock.pass({ seconds: 1 });
  const asking = page.runtime.mesh.client.askGuide("alice", "/standing", standingAnswer);
  await clock.pass({ seconds: 1 });
  const answer = await asking;
  expect(answer.ok && answer.value.naras?.map(({ name }) => name).sort()).toEqual([
    "alice",
    "bob",
    "judy",
  ]);
});

test("a guide in its first minute gives standing to the naras that it has met", async () => {
  const { clock, join } = createNetwork({ crypto: createSimulatedCrypto() });
  const alice = join("alice", { meshIp: "100.64.0.1" });
  join("bob", { meshIp: "100.64.0.2" });
  const judy = join("judy", { meshIp: "100.64.1.1", guides: [guideOf(alice)] });
  await clock.pass({ seconds: 15 });
  expect(judy.runtime.standing.has("bob")).toBe(true);
});

test("a nara asks its guides soon after its tunnel has returned, because they may have restarted", async () => {
  const { clock, join, mesh } = createNetwork({ crypto: createSimulatedCrypto() });
  const alice = join("alice", { meshIp: "100.64.0.1" });
  const changes = createListeners<void>();
  join("judy", {
    meshIp: "100.64.1.1",
    guides: [guideOf(alice)],
    wrapMesh: (transport) => ({ ...transport, onChange: changes.add }),
  });
  const countQuestions = (): number =>
    mesh.traffic.filter(({ request }) => request.target === "/standing").length;
  await clock.pass({ minutes: 20 });
  const before = countQuestions();
  changes.notify();
  await clock.pass({ minutes: 2 });
  expect(countQuestions() - before).toBe(3);
});

test("a newcomer learns a life from its guide, also if it gets no report", async () => {
  const { clock, join } = createNetwork({ crypto: createSimulatedCrypto() });
  const alice = join("alice", { meshIp: "100.64.0.1" });
  const bob = join("bob", { meshIp: "100.64.0.2" });
  await clock.pass({ minutes: 12 });
  await Promise.all([bob.stop(), clock.pass({ minutes: 1 })]);
  join("bob", { meshIp: "100.64.0.2" });
  await clock.pass({ minutes: 6 });
  const startTimeS = alice.neighbour("bob")?.life.startTimeS;
  expect(startTimeS).toBeGreaterThan(0);
  const judy = join("judy", {
    meshIp: "100.64.1.1",
    guides: [guideOf(alice)],
    wrapMesh: (transport) => ({
      ...transport,
      serve: () => () => {},
      send: async (url, request, bounds) =>
        request.target === "/standing"
          ? transport.send(url, request, bounds)
          : refuse({ type: "timeout", why: "judy gets no events in this test" }),
    }),
  });
  await clock.pass({ minutes: 1 });
  expect(judy.neighbour("bob")?.life).toMatchObject({ startTimeS, restarts: 1 });
  // A report replaces what the guide has listed.
  const reportedS = (startTimeS ?? 0) - 30;
  const report = { observer: "alice", subject: "bob", type: "first-seen", importance: 3n };
  const event = newSyncEvent("observation", clock.nowNs(), {
    ...report,
    start_time: BigInt(reportedS),
  });
  addEvent(judy.runtime.ledger, { ...event, emitter: "alice" });
  await clock.pass({ minutes: 5 });
  expect(judy.neighbour("bob")?.life.startTimeS).toBe(reportedS);
});
