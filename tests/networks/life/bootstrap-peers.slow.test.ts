/**
 * Tests what a newcomer learns from its bootstrap peers (the residents of its own server): which
 * naras to trust, and their start times, restarts and uptimes (docs/explanation/trust-and-life.md).
 */

import { expect, test } from "vitest";
import { createListeners } from "../../../src/nara/base/listeners.ts";
import { err } from "../../../src/nara/base/result.ts";
import { encodeBase64 } from "../../../src/nara/codec/base64.ts";
import { foldInput } from "../../../src/nara/life/lives.ts";
import type { Nara } from "../../../src/nara/nara.ts";
import { listCheckpointsAbout } from "../../../src/nara/services/checkpoints/checkpoints-view.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { lossyPlaza } from "../../support/lossy-plaza.ts";
import { createNetwork, type Network, seedOf } from "../../support/network.ts";
import { expectLife, startWatchedNetwork } from "../../support/watched-network.ts";

const bootstrapPeerOf = ({ runtime: { me } }: Nara) => ({ name: me.name, publicKey: me.publicKey });
const checkpointsOf = (nara: Nara, name: string) => listCheckpointsAbout(nara.runtime, name);

/**
 * Creates a checkpoint about alice. Then all its voters leave, and only alice, bob and carol
 * remain.
 */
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
  expect((await alice.proposeCheckpoint()).ok).toBe(true);
  await network.clock.pass({ minutes: 2 });
  expect(checkpointsOf(alice, "alice")).toHaveLength(1);
  const staying = [alice, join("bob"), join("carol")];
  await network.clock.pass({ minutes: 2 });
  await Promise.all([...voters.map((voter) => voter.stop()), network.clock.pass({ minutes: 1 })]);
  return { network, staying };
}

test("a newcomer can verify a checkpoint whose voters have all left", async () => {
  const { network, staying } = await createOldCheckpoint();
  const [alice] = staying as [Nara, ...Nara[]];
  const newcomer = (name: string, bootstrapPeers: readonly Nara[]): Nara =>
    network.join(name, {
      meshIp: `100.64.1.${name.length}`,
      bootstrapPeers: bootstrapPeers.map(bootstrapPeerOf),
    });
  const bootstrapped = newcomer("judy", [alice]);
  const alone = newcomer("kevin", []);
  await network.clock.pass({ minutes: 6 });
  expect(checkpointsOf(bootstrapped, "alice")).toEqual(checkpointsOf(alice, "alice"));
  expect(checkpointsOf(alone, "alice")).toEqual(checkpointsOf(alice, "alice"));
  // Kevin has never met the voters, but has verified their votes, so he can serve as a bootstrap
  // peer.
  const bootstrappedByKevin = newcomer("leo", [alone]);
  await network.clock.pass({ minutes: 3 });
  expect(checkpointsOf(bootstrappedByKevin, "alice")).toEqual(checkpointsOf(alice, "alice"));
  expect(network.errors).toEqual([]);
});

test("a newcomer verifies checkpoints within a minute, before it has received a newspaper of their subject", async () => {
  const { network, staying } = await createOldCheckpoint();
  const [alice, bob] = staying as [Nara, Nara];
  const { plaza } = network.broker;
  const judy = network.join("judy", {
    meshIp: "100.64.1.1",
    bootstrapPeers: [bootstrapPeerOf(bob)],
    // Disable stash recovery, because judy would learn the ids from the responses.
    mayHaveNote: false,
    plaza: lossyPlaza(plaza, (topic) => topic.startsWith("nara/newspaper/")),
  });
  await network.clock.pass({ minutes: 1 });
  expect(checkpointsOf(judy, "alice")).toEqual(checkpointsOf(alice, "alice"));
});

test("a newcomer learns of a restart that it missed, even if the visitor has left again", async () => {
  const { clock, join } = createNetwork({ crypto: createSimulatedCrypto() });
  const alice = join("alice", { meshIp: "100.64.0.1" });
  join("bob", { meshIp: "100.64.0.2" });
  const bootstrapPeers = [bootstrapPeerOf(alice)];
  const visit = async (seconds: number) => {
    const visitor = join("visitor", { meshIp: "100.64.1.1", bootstrapPeers });
    await clock.pass({ seconds });
    await Promise.all([visitor.stop(), clock.pass({ seconds: 1 })]);
  };
  await clock.pass({ minutes: 3 });
  for (const seconds of [70, 70]) {
    await visit(seconds);
    await clock.pass({ minutes: 3 });
  }
  const judy = join("judy", { meshIp: "100.64.1.2", bootstrapPeers });
  await clock.pass({ seconds: 38 });
  await visit(10);
  await clock.pass({ minutes: 6 });
  expect(alice.neighbour("visitor")?.life.restarts).toBe(2);
  expect(judy.neighbour("visitor")?.life).toMatchObject({ online: "OFFLINE", restarts: 2 });
});

test("a bootstrap peer in its first minute recommends the naras that it has met", async () => {
  const { clock, join } = createNetwork({ crypto: createSimulatedCrypto() });
  const alice = join("alice", { meshIp: "100.64.0.1" });
  join("bob", { meshIp: "100.64.0.2" });
  const judy = join("judy", { meshIp: "100.64.1.1", bootstrapPeers: [bootstrapPeerOf(alice)] });
  await clock.pass({ seconds: 15 });
  expect(judy.runtime.trust.tierOf("bob")).toBe("trusted");
});

test("a nara queries its bootstrap peers soon after its tunnel reconnects, because they may have restarted", async () => {
  const { clock, join, mesh } = createNetwork({ crypto: createSimulatedCrypto() });
  const alice = join("alice", { meshIp: "100.64.0.1" });
  const changes = createListeners<void>();
  join("judy", {
    meshIp: "100.64.1.1",
    bootstrapPeers: [bootstrapPeerOf(alice)],
    wrapMesh: (transport) => ({ ...transport, onChange: changes.add }),
  });
  const countRequests = (): number =>
    mesh.traffic.filter(({ request }) => request.target.startsWith("/acquaintances")).length;
  await clock.pass({ minutes: 20 });
  const before = countRequests();
  changes.notify();
  await clock.pass({ minutes: 2 });
  expect(countRequests() - before).toBe(3);
});

test("a newcomer learns a nara's history from its bootstrap peer, even if it receives no events", async () => {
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
    bootstrapPeers: [bootstrapPeerOf(alice)],
    wrapMesh: (transport) => ({
      ...transport,
      serve: () => () => {},
      send: async (url, request, limits) =>
        request.target.startsWith("/acquaintances")
          ? transport.send(url, request, limits)
          : err({ type: "timeout", message: "judy gets no events in this test" }),
    }),
  });
  await clock.pass({ minutes: 1 });
  expect(judy.neighbour("bob")?.life).toMatchObject({ startTimeS, restarts: 1 });
});

test.for([0, 1, 2])(
  "one bootstrap peer (number %i) cannot outvote the other two",
  async (wrongIndex) => {
    const { clock, open, nowS, residents } = await startWatchedNetwork(true);
    const startS = nowS();
    const dave = open("dave");
    await clock.pass({ minutes: 4 });
    await dave.close();
    await clock.pass({ minutes: 1 });
    const { lives } = residents[wrongIndex]!.nara.runtime;
    const wrong = { startMs: 1000, restarts: 9, uptimeMs: 86_400_000 };
    lives.adoptFromBootstrapPeers("dave", {
      ...foldInput(lives.inputOf("dave")).summary,
      ...wrong,
    });
    const judy = open("judy");
    await clock.pass({ minutes: 2 });
    expect(lives.lifeOf("dave").restarts).toBe(9);
    expectLife([judy], "dave", { online: "OFFLINE", startS, restarts: 0, uptimeS: 240 });
  },
);

test("a page has the values of its bootstrap peers after fifteen seconds, and signs no reports", async () => {
  const { clock, open, residents } = await startWatchedNetwork(true);
  const { lives, ledger } = residents[0].nara.runtime;
  const dave = open("dave");
  await clock.pass({ minutes: 1 });
  await dave.close();
  const judy = open("judy");
  await clock.pass({ seconds: 15 });
  for (const name of ["ana", "bob", "cleo", "dave"]) {
    const { online, startTimeS: startS, restarts, totalUptimeS: uptimeS } = lives.lifeOf(name);
    expectLife([judy], name, { online, startS, restarts, uptimeS });
  }
  open("dave");
  await clock.pass({ minutes: 6 });
  const reporters = [ledger, judy.nara.runtime.ledger].flatMap((candidate) =>
    candidate.ofKind("observation").map(({ emitter }) => emitter),
  );
  expect(reporters).not.toEqual([]);
  expect(reporters).not.toContain("judy");
});

test("the time in which a single resident was alone counts as uptime", async () => {
  const { clock, join, crypto } = createNetwork({ crypto: createSimulatedCrypto() });
  const publicKey = encodeBase64(crypto.keyPair(seedOf("ana of the seed")).publicKey);
  const bootstrapPeers = [{ name: "ana", publicKey }];
  const ana = join("ana", { meshIp: "100.64.0.1", bootstrapPeers });
  await clock.pass({ minutes: 20 });
  const judy = join("judy", { meshIp: "100.64.2.1", bootstrapPeers });
  await clock.pass({ minutes: 1 });
  for (const { runtime } of [ana, judy])
    expect(runtime.lives.lifeOf("ana").totalUptimeS / 60).toBeCloseTo(21, 0);
});
