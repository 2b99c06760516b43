/** Tests replay and Sybil attacks on presence, which is a nara's view of who is online. */
import { expect, test } from "vitest";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { pingResponse } from "../../src/nara/mesh/endpoints/peer-info.ts";
import { goJsonResponse } from "../../src/nara/mesh/wire/http.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createNetwork, onlineStates } from "../support/network.ts";
import { createScriptedNara } from "../support/scripted-nara.ts";
import { startSimulatedServer } from "./simulated-server.ts";

/**
 * The timeout after which a silent nara without a mesh address is MISSING, plus 5 s to detect it.
 */
const missingAfterS = 485 + 5;

/** Starts `count` residents that are each other's bootstrap peers. */
async function startResidents(count: number) {
  const network = await startSimulatedServer({ residents: count, minutes: 11 });
  return { crypto: network.crypto, network, residents: network.residents };
}

test("a nara whose id an attacker claimed first is still greeted, and its departure is noticed", async () => {
  const { crypto, network, residents } = await startResidents(2);
  const { broker, clock } = network;
  const thief = createScriptedNara("thief", crypto);
  broker.inject("nara/plaza/hey_there", thief.heyThere(clock.nowNs()));
  await network.onPublished("nara/plaza/hey_there", (message) => {
    const { ID: id } = message.hey_there as { readonly ID: string };
    broker.inject("nara/newspaper/thief", thief.newspaper(id));
  });
  const alice = network.join("alice");
  await clock.pass({ minutes: 3 });
  for (const { runtime, neighbours } of residents) {
    expect(runtime.keyring.nameOfId(alice.runtime.me.id)).toBe("thief");
    expect(neighbours().find(({ name }) => name === "alice")?.status.version).not.toBe("");
  }
  await Promise.all([alice.stop(), clock.pass({ seconds: 20 })]);
  expect(residents.map((resident) => onlineStates(resident).alice)).toEqual(["OFFLINE", "OFFLINE"]);
  network.join("alice");
  await clock.pass({ seconds: 30 });
  expect(residents.map((resident) => onlineStates(resident).alice)).toEqual(["ONLINE", "ONLINE"]);
});

test("replayed howdys do not prevent a newcomer from receiving the real ones", async () => {
  const { network, residents } = await startResidents(2);
  const { broker, clock } = network;
  const old = network.published("nara/plaza/howdy");
  await network.onPublished("nara/plaza/hey_there", () => {
    for (const howdy of old) {
      for (let restarts = 1; restarts <= 130; restarts++) {
        const copy = { ...howdy, You: { restarts } };
        broker.inject("nara/plaza/howdy", utf8(JSON.stringify(copy)));
      }
    }
  });
  const alice = network.join("alice");
  await clock.pass({ seconds: 20 });
  const greeters = alice.neighbours().filter(({ greetedMe }) => greetedMe);
  expect(greeters.map(({ name }) => name).sort()).toEqual(residents.map(({ name }) => name));
});

test("a replayed howdy does not make a crashed nara appear online", async () => {
  const { crypto, network, residents } = await startResidents(2);
  const { broker, clock } = network;
  network.join("gopher");
  await clock.pass({ minutes: 3 });
  const knock = createScriptedNara("knock", crypto);
  const greet = () => broker.inject("nara/plaza/hey_there", knock.heyThere(clock.nowNs()));
  greet();
  await clock.pass({ seconds: 15 });
  const howdy = network
    .published("nara/plaza/howdy")
    .find(({ From: from, To: to }) => from === "gopher" && to === "knock");
  expect(howdy).toBeDefined();
  broker.rejectWith("gopher has crashed");
  for (const client of broker.clients().filter((id) => id.includes("gopher"))) broker.cut(client);
  for (let restarts = 1; restarts <= 5; restarts++) {
    greet();
    await clock.pass({ ms: 500 });
    const copy = { ...howdy, You: { restarts } };
    broker.inject("nara/plaza/howdy", utf8(JSON.stringify(copy)));
    await clock.pass({ minutes: 2 });
  }
  expect(residents.map((resident) => onlineStates(resident).gopher)).toEqual([
    "MISSING",
    "MISSING",
  ]);
});

test("the unsigned part of a howdy changes neither its sender's appearance nor a known start time", async () => {
  const { network, residents } = await startResidents(3);
  const { broker, clock } = network;
  const alice = network.join("alice", { meshIp: "100.64.0.99" });
  await clock.pass({ minutes: 10 });
  const old = network.published("nara/plaza/howdy").filter(({ To: to }) => to === "alice");
  await network.onPublished("nara/plaza/hey_there", () => {
    for (const howdy of old) {
      const forged = { You: { start_time: 1 }, Me: { ...(howdy.Me as object), Flair: "💩" } };
      broker.inject("nara/plaza/howdy", utf8(JSON.stringify({ ...howdy, ...forged })));
    }
  });
  for (const client of broker.clients().filter((id) => id.includes("alice"))) broker.cut(client);
  await clock.pass({ seconds: 30 });
  const oldest = "🧓";
  expect(alice.status().flair).not.toContain(oldest);
  const flairs = residents
    .flatMap((resident) => resident.neighbours())
    .map(({ status }) => status.flair);
  expect(flairs).not.toEqual([]);
  expect(flairs).not.toContain("💩");
});

test("replayed newspapers do not make a departed nara appear online to a newcomer", async () => {
  const { network } = await startResidents(2);
  const { broker, clock } = network;
  const alice = network.join("alice", { meshIp: "100.64.0.99" });
  await clock.pass({ minutes: 10 });
  const newspapers = broker.traffic.filter(({ topic }) => topic === "nara/newspaper/alice");
  await Promise.all([alice.stop(), clock.pass({ minutes: 2 })]);
  const newcomer = network.join("newcomer", { meshIp: "100.64.0.20" });
  await clock.pass({ minutes: 4 });
  for (const { topic, payload } of newspapers.slice(0, 3)) {
    broker.inject(topic, payload);
    await clock.pass({ seconds: 10 });
    expect(onlineStates(newcomer).alice).not.toBe("ONLINE");
  }
});

test("replayed newspapers do not keep a crashed nara online, even if the observer has never seen them", async () => {
  const { network } = await startResidents(1);
  const { broker, clock } = network;
  network.join("gopher");
  await clock.pass({ minutes: 20 });
  const old = broker.traffic.filter(({ topic }) => topic === "nara/newspaper/gopher");
  const resident = network.join("resident-1", { meshIp: "100.64.0.2" });
  await clock.pass({ minutes: 10 });
  broker.rejectWith("gopher has crashed");
  for (const client of broker.clients().filter((id) => id.includes("gopher"))) broker.cut(client);
  expect(old.length).toBeGreaterThan(4);
  for (const { topic, payload } of old.slice(0, 5)) {
    broker.inject(topic, payload);
    await clock.pass({ minutes: 4 });
  }
  expect(onlineStates(resident).gopher).toBe("MISSING");
});

test("a newspaper does not revive a departed nara, even if the observer has never seen it", async () => {
  const { crypto, network, residents } = await startResidents(2);
  const { broker, clock } = network;
  const visitor = createScriptedNara("visitor", crypto);
  const states = () => residents.map((resident) => onlineStates(resident).visitor);
  broker.inject("nara/plaza/hey_there", visitor.heyThere(clock.nowNs()));
  await clock.pass({ minutes: 1 });
  broker.inject("nara/plaza/chau", visitor.chau(clock.nowNs()));
  await clock.pass({ minutes: 1 });
  broker.inject("nara/newspaper/visitor", visitor.newspaper());
  await clock.pass({ seconds: 1 });
  expect(states()).toEqual(["OFFLINE", "OFFLINE"]);
  broker.inject("nara/plaza/hey_there", visitor.heyThere(clock.nowNs()));
  await clock.pass({ seconds: 1 });
  expect(states()).toEqual(["ONLINE", "ONLINE"]);
});

test("replayed hey_theres and chaus do not count against their author's rate limit", async () => {
  const { crypto, network, residents } = await startResidents(2);
  const { broker, clock } = network;
  const visitor = createScriptedNara("visitor", crypto);
  const hoursAgo = (hours: number) => clock.nowNs() - BigInt(hours) * 3_600_000_000_000n;
  const steps = [
    ["hey_there", visitor.heyThere, "ONLINE"],
    ["chau", visitor.chau, "OFFLINE"],
  ] as const;
  for (const [topic, sign, state] of steps) {
    for (let hours = 1; hours <= 20; hours++) {
      broker.inject(`nara/plaza/${topic}`, sign(hoursAgo(hours)));
    }
    await clock.pass({ seconds: 1 });
    broker.inject(`nara/plaza/${topic}`, sign(clock.nowNs()));
    await clock.pass({ seconds: 1 });
    expect(residents.map((resident) => onlineStates(resident).visitor)).toEqual([state, state]);
  }
});

test("hey_theres that impersonate bootstrap peers do not cut a newcomer off from them", async () => {
  const { crypto, network, residents } = await startResidents(3);
  const { broker, clock } = network;
  const bootstrapPeers = residents.map(({ runtime: { me } }) => ({
    name: me.name,
    publicKey: me.publicKey,
  }));
  await network.onPublished("nara/plaza/hey_there", ({ emitter }) => {
    if (emitter !== "alice") return;
    for (const { name } of bootstrapPeers) {
      const thief = createScriptedNara(name, crypto, `thief of ${name}`);
      broker.inject("nara/plaza/hey_there", thief.heyThere(clock.nowNs()));
    }
  });
  const alice = network.join("alice", { meshIp: "100.64.0.99", bootstrapPeers });
  await clock.pass({ minutes: 1 });
  const { keyring, trust } = alice.runtime;
  for (const { name, publicKey } of bootstrapPeers) expect(keyring.keyOf(name)).toBe(publicKey);
  expect(bootstrapPeers.every(({ name }) => trust.tierOf(name) === "bootstrap")).toBe(true);
  expect(new Set(alice.neighbours().map(({ greetedMe }) => greetedMe))).toEqual(new Set([true]));
});

test("nobody can take the name or the id of a visitor that left a day ago", async () => {
  const { crypto, network, residents } = await startResidents(1);
  const { broker, clock } = network;
  const alice = network.join("alice", { meshIp: "100.64.0.99" });
  await clock.pass({ minutes: 8 });
  await Promise.all([alice.stop(), clock.pass({ minutes: 1 })]);
  await clock.pass({ hours: 26 });
  const thief = createScriptedNara("alice", crypto, "thief");
  broker.inject("nara/plaza/hey_there", thief.heyThere(clock.nowNs()));
  await clock.pass({ seconds: 1 });
  for (const { neighbours, runtime } of residents) {
    expect(neighbours().map(({ name, life }) => [name, life.online])).toEqual([
      ["alice", "OFFLINE"],
    ]);
    expect(runtime.keyring.keyOf("alice")).toBe(alice.runtime.me.publicKey);
    expect(runtime.keyring.nameOfId(alice.runtime.me.id)).toBe("alice");
  }
});

test("a ping response from a spoofed address does not keep a crashed nara online", async () => {
  const { crypto, network, residents } = await startResidents(3);
  const { broker, clock, mesh } = network;
  const { me } = network.join("gopher", { meshIp: "100.64.0.99" }).runtime;
  await clock.pass({ minutes: 5 });
  const knock = createScriptedNara("knock", crypto);
  const greet = () => broker.inject("nara/plaza/hey_there", knock.heyThere(clock.nowNs()));
  greet();
  await clock.pass({ seconds: 45 });
  const howdy = network
    .published("nara/plaza/howdy")
    .find(({ From: from, To: to }) => from === "gopher" && to === "knock");
  expect(howdy).toBeDefined();
  const pong = { from: me.name, mesh_ip: "", public_key: me.publicKey };
  // The attacker cannot sign as gopher, so it responds only to pings, which are unsigned.
  mesh
    .join("100.64.0.66")
    .serve(({ target }) =>
      target === "/ping"
        ? Promise.resolve(goJsonResponse(pingResponse, { ...pong, t: clock.nowNs() }))
        : new Promise(() => {}),
    );
  greet();
  await clock.pass({ ms: 50 });
  const status = { ...(howdy?.Me as object), MeshIP: "100.64.0.66" };
  broker.inject("nara/plaza/howdy", utf8(JSON.stringify({ ...howdy, Me: status })));
  await clock.pass({ seconds: 30 });
  broker.rejectWith("gopher has crashed");
  for (const client of broker.clients().filter((id) => id.includes("gopher"))) broker.cut(client);
  mesh.unplug("100.64.0.99");
  await clock.pass({ minutes: 15 });
  for (const resident of residents) expect(onlineStates(resident).gopher).toBe("MISSING");
});

test("restarts that an attacker reports in advance do not prevent residents from reporting the real ones", async () => {
  const { crypto, network, residents } = await startResidents(3);
  const { broker, clock } = network;
  const mallory = createScriptedNara("mallory", crypto);
  broker.inject("nara/plaza/hey_there", mallory.heyThere(clock.nowNs()));
  const alice = network.join("alice", { meshIp: "100.64.0.99" });
  await clock.pass({ minutes: 9 });
  for (const { runtime, neighbour } of residents) {
    const { startTimeS, restarts } = neighbour("alice")!.life;
    const next = { start_time: BigInt(startTimeS), restart_num: BigInt(restarts + 1) };
    const lie = { subject: "alice", type: "restart", importance: 3n, ...next };
    const event = mallory.observation(lie, clock.nowNs());
    const { added } = await runtime.ingestion.ingest([event], { path: "zine", from: "mallory" });
    expect(added).toBe(1);
  }
  await Promise.all([alice.stop(), clock.pass({ minutes: 1 })]);
  network.join("alice", { meshIp: "100.64.0.99" });
  await clock.pass({ minutes: 1 });
  const reporters = residents.flatMap(({ runtime }) =>
    runtime.ledger
      .targeting("observation", "alice")
      .filter(({ payload }) => payload.type === "restart")
      .map(({ emitter }) => emitter),
  );
  expect(reporters.filter((name) => name !== "mallory")).not.toEqual([]);
});

test("a newspaper from before a reboot does not make its author appear missing", async () => {
  const { crypto, network, residents } = await startResidents(1);
  const { broker, clock } = network;
  const gopher = createScriptedNara("gopher", crypto);
  broker.inject("nara/plaza/hey_there", gopher.heyThere(clock.nowNs()));
  broker.inject("nara/newspaper/gopher", gopher.newspaper("", 2_000_000));
  for (let minutes = 1; minutes <= 20; minutes++) {
    await clock.pass({ minutes: 1 });
    broker.inject("nara/newspaper/gopher", gopher.newspaper("", 60 * minutes));
  }
  await clock.pass({ seconds: 1 });
  expect(residents.map((resident) => onlineStates(resident).gopher)).toEqual(["ONLINE"]);
});

test("a silent nara without an address is missing after the usual timeout, even if it claims to be gossip-only", async () => {
  const crypto = createSimulatedCrypto();
  const network = createNetwork({ crypto });
  const { broker, clock } = network;
  const observer = network.join("reader");
  await clock.pass({ minutes: 6 });
  for (const mode of ["mqtt", "gossip"]) {
    const sybil = createScriptedNara(mode, crypto);
    broker.inject("nara/plaza/hey_there", sybil.heyThere(clock.nowNs()));
    broker.inject(`nara/newspaper/${mode}`, sybil.newspaper("", 0, mode));
  }
  await clock.pass({ seconds: 1 });
  expect(onlineStates(observer)).toEqual({ mqtt: "ONLINE", gossip: "ONLINE" });
  await clock.pass({ seconds: missingAfterS });
  expect(onlineStates(observer)).toEqual({ mqtt: "MISSING", gossip: "MISSING" });
});

test("a heartbeat from the future does not keep a nara online for longer", async () => {
  const crypto = createSimulatedCrypto();
  const network = createNetwork({ crypto });
  const { broker, clock } = network;
  const observer = network.join("reader");
  const invented = createScriptedNara("invented", crypto);
  await clock.pass({ minutes: 6 });
  broker.inject("nara/plaza/hey_there", invented.heyThere(clock.nowNs()));
  await clock.pass({ minutes: 9 });
  expect(onlineStates(observer)).toEqual({ invented: "MISSING" });
  broker.inject("nara/plaza/social", invented.heartbeat(clock.nowNs() + 59_000_000_000n));
  await clock.pass({ seconds: 1 });
  expect(onlineStates(observer)).toEqual({ invented: "ONLINE" });
  await clock.pass({ seconds: missingAfterS });
  expect(onlineStates(observer)).toEqual({ invented: "MISSING" });
});
