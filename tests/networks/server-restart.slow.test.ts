/** What naras believe about each other after a server has restarted with its plaza and residents. */
import { beforeAll, expect, test } from "vitest";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import type { SyncEvent } from "../../src/nara/events/sync-event.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork, type Network, onlineStates, seedOf } from "../support/network.ts";

const residentNames = ["alice", "bob", "carol", "dave"];
const pageNames = ["erin", "frank", "grace"];
const names = [...residentNames, ...pageNames];

const crypto = createSimulatedCrypto();
const network = createNetwork({ crypto, plazaLatencyMs: 20, meshLatencyMs: 20 });
const { clock, broker, mesh } = network;
const guides = residentNames.map((name) => {
  const { publicKey } = crypto.keyPair(seedOf(`${name} of the seed`));
  return { name, publicKey: encodeBase64(publicKey) };
});
const join = (name: string): Nara =>
  network.join(name, { meshIp: `100.64.0.${names.indexOf(name) + 1}`, guides });
let naras: readonly Nara[] = [];
let restartedS = 0;

beforeAll(async () => {
  const residents = residentNames.map(join);
  const pages = pageNames.map(join);
  await clock.pass({ minutes: 10 });
  await Promise.all([...residents.map((nara) => nara.stop()), clock.pass({ seconds: 1 })]);
  broker.down();
  for (const { runtime } of pages) mesh.unplug(runtime.mesh.address());
  broker.up();
  for (const name of pageNames) mesh.plugIn(`100.64.0.${names.indexOf(name) + 1}`);
  restartedS = Number(clock.nowNs() / 1_000_000_000n);
  naras = [...residentNames.map(join), ...pages];
  await clock.pass({ seconds: 50 });
});

test("50 seconds later, everybody knows that all are here", () => {
  for (const nara of naras) {
    const others = names.filter((name) => name !== nara.name);
    const online = Object.fromEntries(others.map((name) => [name, "ONLINE"]));
    expect(onlineStates(nara), `seen by ${nara.name}`).toEqual(online);
  }
});

test("some minutes later, everybody knows that only the residents have restarted, and only once", async () => {
  await clock.pass({ minutes: 5 });
  for (const nara of naras) {
    for (const { name, restarts } of nara.view().neighbours) {
      const isResident = residentNames.includes(name);
      expect(restarts, `restarts of ${name}, seen by ${nara.name}`).toBe(isResident ? 1 : 0);
    }
  }
});

test("the reports about these restarts have the time of the restart", () => {
  const reports = naras.flatMap((nara) =>
    nara.runtime.ledger
      .events()
      .flatMap((event) =>
        event.kind === "observation" && event.payload.type === "restart" ? [event] : [],
      ),
  );
  expect(reports).not.toEqual([]);
  for (const { tsNs, payload } of reports) {
    for (const timeS of [Number(tsNs / 1_000_000_000n), Number(payload.last_restart)]) {
      expect(timeS).toBeGreaterThanOrEqual(restartedS);
      expect(timeS).toBeLessThan(restartedS + 15);
    }
  }
});

test("naras that only lost their connection have not restarted, even if a relay has said chau for them", async () => {
  const home = createNetwork({ crypto, plazaLatencyMs: 20, meshLatencyMs: 20 });
  for (const [at, name] of ["alice", "bob"].entries()) {
    home.join(name, { meshIp: `100.64.0.${at + 1}` });
  }
  const carol = home.join("carol", { meshIp: "100.64.0.3" });
  let keptChau = "";
  const leaveChau = (event: string): void => {
    keptChau = event;
  };
  home.join("dave", { meshIp: "100.64.0.4", leaveChau });
  await home.clock.pass({ minutes: 6 });
  home.broker.refuseWith("no connection");
  for (const name of ["carol", "dave"]) home.broker.cut(name);
  for (const address of ["100.64.0.3", "100.64.0.4"]) home.mesh.unplug(address);
  const chauOfDave = utf8(keptChau);
  await home.clock.pass({ minutes: 1 });
  home.broker.inject("nara/plaza/chau", chauOfDave);
  await home.clock.pass({ minutes: 1 });
  home.broker.refuseWith(undefined);
  for (const address of ["100.64.0.3", "100.64.0.4"]) home.mesh.plugIn(address);
  await home.clock.pass({ minutes: 4 });
  expect(carol.runtime.ledger.targeting("chau", "dave")).toHaveLength(1);
  const dave = carol.view().neighbours.find(({ name }) => name === "dave");
  expect(dave).toMatchObject({ online: "ONLINE", restarts: 0 });
});

/** They are not started yet, so that they can get memories first. */
const createAll = (home: Network): readonly Nara[] =>
  names.map((name, at) =>
    home.join(name, { meshIp: `100.64.0.${at + 1}`, guides, startsLater: true }),
  );

const createHome = (): Network => createNetwork({ crypto, plazaLatencyMs: 20, meshLatencyMs: 20 });

function startAll(home: Network): readonly Nara[] {
  const started = createAll(home);
  for (const nara of started) nara.start();
  return started;
}

/** Stops all naras, and starts them again with the events that were kept. */
async function restartAll(
  home: Network,
  before: readonly Nara[],
  downS: number,
  keptBy = (nara: Nara): readonly SyncEvent[] => nara.memories(),
): Promise<readonly Nara[]> {
  await Promise.all([...before.map((nara) => nara.stop()), home.clock.pass({ seconds: downS })]);
  const kept = before.flatMap(keptBy);
  const after = createAll(home);
  await Promise.all([...after.map((nara) => nara.remember(kept)), home.clock.pass({ seconds: 1 })]);
  for (const nara of after) nara.start();
  return after;
}

test("residents know that they have restarted, also if nobody else was there", async () => {
  const home = createHome();
  const before = startAll(home);
  await home.clock.pass({ minutes: 6 });
  // The server keeps the chaus in its file of visitors.
  const after = await restartAll(home, before, 5, ({ runtime, name }) =>
    runtime.ledger.targeting("chau", name),
  );
  await home.clock.pass({ minutes: 10 });
  expect(after.map((nara) => nara.me().restarts)).toEqual(after.map(() => 1));
  const believed = after.flatMap((nara) => nara.neighbours().map(({ life }) => life.restarts));
  expect(new Set(believed)).toEqual(new Set([1]));
  expect(after[0]?.checkpoints.ask().ok).toBe(true);
  await home.clock.pass({ minutes: 1 });
  expect(home.published("nara/checkpoint/final")).toMatchObject([
    { checkpoint: { observation: { restarts: 1 } } },
  ]);
});

test("the time in which all naras were down together is no uptime", async () => {
  const home = createHome();
  const before = startAll(home);
  await home.clock.pass({ minutes: 6 });
  const after = await restartAll(home, before, 30 * 60);
  await home.clock.pass({ minutes: 7 });
  const newcomer = home.join("heidi", { meshIp: "100.64.0.20", guides });
  expect(after[0]?.checkpoints.ask().ok).toBe(true);
  await home.clock.pass({ minutes: 2 });
  expect(newcomer.neighbour("bob")?.life.restarts).toBe(1);
  const checkpoint = after[1]?.runtime.projections.uptimes.checkpointOf("alice");
  expect(Math.round(Number(checkpoint?.payload.observation.total_uptime) / 60)).toBe(13);
});

test("an outage of the residents is no uptime, also if they ran only for a moment after it", async () => {
  const home = createHome();
  const first = startAll(home);
  await home.clock.pass({ minutes: 6 });
  const second = await restartAll(home, first, 30 * 60);
  await home.clock.pass({ minutes: 2 });
  const third = await restartAll(home, second, 5);
  await home.clock.pass({ minutes: 7 });
  const nowS = Number(home.clock.nowNs() / 1_000_000_000n);
  const believedMinutes = third
    .filter(({ name }) => residentNames.includes(name))
    .flatMap(({ runtime }) =>
      residentNames.map((name) =>
        Math.round(runtime.projections.uptimes.uptimeOf(name, nowS) / 60),
      ),
    );
  expect(new Set(believedMinutes)).toEqual(new Set([15]));
  // A server with many residents has some that are no guides.
  const erin = third.find(({ name }) => name === "erin")?.runtime.projections.uptimes;
  for (const name of ["alice", "erin"]) {
    expect(Math.round((erin?.uptimeOf(name, nowS) ?? 0) / 60), name).toBe(15);
  }
});

test("a false chau of a relay costs a page neither uptime nor its checkpoint", async () => {
  const home = createHome();
  const residents = startAll(home);
  let keptChau = "";
  const leaveChau = (event: string): void => {
    keptChau = event;
  };
  const page = home.join("heidi", { meshIp: "100.64.0.20", guides, leaveChau });
  await home.clock.pass({ minutes: 6, seconds: 2 });
  const falseChau = utf8(keptChau);
  await home.clock.pass({ seconds: 26 });
  home.broker.inject("nara/plaza/chau", falseChau);
  await home.clock.pass({ minutes: 8 });
  // The page sends a hey_there when it has reconnected.
  home.broker.cut("heidi");
  await home.clock.pass({ minutes: 6 });
  expect(page.checkpoints.ask().ok).toBe(true);
  await home.clock.pass({ minutes: 2 });
  const checkpoint = residents[0]?.runtime.projections.uptimes.checkpointOf("heidi");
  expect(Math.floor(Number(checkpoint?.payload.observation.total_uptime) / 60)).toBe(20);
});

test("a chau that is followed by evidence is no absence, also if a restart is not reported yet", async () => {
  const home = createHome();
  const [alice] = startAll(home);
  const { clock, broker } = home;
  const page = inventedNara("heidi", crypto);
  await clock.pass({ minutes: 6 });
  broker.inject("nara/plaza/hey_there", page.heyThere(clock.nowNs()));
  await clock.pass({ minutes: 1, seconds: 2 });
  for (const [topic, message] of [
    ["chau", page.chau],
    ["hey_there", page.heyThere],
    ["chau", page.chau],
    ["social", page.signOfLife],
  ] as const) {
    broker.inject(`nara/plaza/${topic}`, message(clock.nowNs()));
    await clock.pass({ seconds: 1 });
  }
  await clock.pass({ seconds: 30 });
  expect(alice?.neighbour("heidi")?.life).toMatchObject({ online: "ONLINE", restarts: 1 });
  const reports = alice?.runtime.ledger.targeting("observation", "heidi");
  expect(reports?.filter(({ payload }) => payload.online_state === "OFFLINE")).toEqual([]);
});

test("an outage is no uptime if the residents learn only later that they were online before it", async () => {
  const home = createHome();
  const before = startAll(home);
  await home.clock.pass({ minutes: 6 });
  const after = await restartAll(home, before, 30 * 60, () => []);
  await home.clock.pass({ minutes: 1 });
  const memories = before.flatMap((nara) => nara.memories());
  await Promise.all([
    ...after.map((nara) => nara.remember(memories)),
    home.clock.pass({ minutes: 6 }),
  ]);
  const nowS = Number(home.clock.nowNs() / 1_000_000_000n);
  const minutesOf = (name: string): number =>
    Math.round((after[0]?.runtime.projections.uptimes.uptimeOf(name, nowS) ?? 0) / 60);
  expect(["alice", "bob", "erin"].map(minutesOf)).toEqual([13, 13, 13]);
});

test.for([false, true])(
  "the checkpoints of residents count a restart that nobody has reported (second round: %s)",
  async (needsSecondRound) => {
    const home = createHome();
    const before = startAll(home);
    await home.clock.pass({ minutes: 1 });
    await Promise.all([...before.map((nara) => nara.stop()), home.clock.pass({ minutes: 90 })]);
    const chaus = before.flatMap(({ runtime, name }) => runtime.ledger.targeting("chau", name));
    // A nara that is not in its own list of guides waits five minutes before it reports start times.
    // These reports then do not reach everybody before the first round.
    const after = names.map((name, at) =>
      home.join(name, {
        meshIp: `100.64.0.${at + 1}`,
        guides: guides.filter((guide) => !needsSecondRound || guide.name !== name),
        checkpointSchedule: "early",
      }),
    );
    await Promise.all([
      ...after.map((nara) => nara.remember(chaus)),
      home.clock.pass({ minutes: 10 }),
    ]);
    expect(home.published("nara/checkpoint/propose").length > names.length).toBe(needsSecondRound);
    const restarted = { checkpoint: { observation: { restarts: 1 } } };
    expect(home.published("nara/checkpoint/final")).toMatchObject(names.map(() => restarted));
  },
);
