/** What residents believe after a restart of their server, with the help of its file of visitors. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { newSyncEvent } from "../../src/nara/events/sync-event.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { createVisitors } from "../../src/server/residents/visitors.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork } from "../support/network.ts";

const residentNames = ["alice", "bob", "carol"];

/** A server whose residents have no guides, like one that joins a remote plaza. */
function createServer({ hasNewSouls = true } = {}) {
  const network = createNetwork({
    crypto: createSimulatedCrypto(),
    plazaLatencyMs: 20,
    meshLatencyMs: 20,
  });
  const { clock } = network;
  const folder = mkdtempSync(join(tmpdir(), "nara-visitors-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "visitors");
  let starts = 0;
  const openFile = () =>
    createVisitors({
      file,
      clock,
      log: () => {},
      hasOwnPlaza: false,
      residents: residentNames.map((name) => ({ name, isNewborn: hasNewSouls && starts === 1 })),
    });
  let visitors = openFile();
  let residents: readonly Nara[] = [];
  return {
    network,
    file,
    async start(): Promise<readonly Nara[]> {
      starts += 1;
      visitors = openFile();
      residents = residentNames.map((name, at) =>
        network.join(name, { meshIp: `100.64.0.${at + 1}`, startsLater: true }),
      );
      await Promise.all([...residents.map(visitors.introduceTo), clock.pass({ seconds: 1 })]);
      for (const resident of residents) resident.start();
      return residents;
    },
    /** The file is written regularly, but the residents say no chau that anybody hears. */
    async crash(): Promise<void> {
      await visitors.write(residents);
      network.broker.down();
      await Promise.all([...residents.map((nara) => nara.stop()), clock.pass({ seconds: 10 })]);
      network.broker.up();
    },
    async stop(): Promise<void> {
      await Promise.all([...residents.map((nara) => nara.stop()), clock.pass({ seconds: 5 })]);
      await visitors.write(residents);
    },
  };
}

const livesOf = (subject: string, naras: readonly Nara[]) =>
  naras
    .filter(({ name }) => name !== subject)
    .map((nara) => nara.neighbour(subject)?.life)
    .map((life) => ({ startTimeS: life?.startTimeS, restarts: life?.restarts }));

test("residents go on counting their restarts, and tell newcomers", async () => {
  const { network, start, stop } = createServer();
  let residents = await start();
  await network.clock.pass({ minutes: 12 });
  const startTimeS = livesOf("bob", residents)[0]?.startTimeS;
  for (const restarts of [1, 2]) {
    await stop();
    residents = await start();
    await network.clock.pass({ minutes: 4 });
    expect(livesOf("bob", residents)).toEqual(Array(2).fill({ startTimeS, restarts }));
    expect(residents.map((nara) => nara.me().restarts)).toEqual(Array(3).fill(restarts));
  }
  const newcomer = network.join("heidi", { meshIp: "100.64.0.20" });
  await network.clock.pass({ minutes: 3 });
  expect(livesOf("bob", [newcomer])).toEqual([{ startTimeS, restarts: 2 }]);
});

test.each([
  { downMinutes: 1, isBelieved: false },
  { downMinutes: 61, isBelieved: true },
])(
  "after $downMinutes minutes without the server, old hearsay is believed: $isBelieved",
  async ({ downMinutes, isBelieved }) => {
    const { network, start, stop } = createServer();
    const { clock } = network;
    const before = await start();
    network.join("gopher", { meshIp: "100.64.0.9" });
    await clock.pass({ minutes: 12 });
    const startTimeS = livesOf("gopher", before)[0]?.startTimeS ?? 0;
    const tellLies = (resident: Nara) =>
      [
        { start_time: BigInt(startTimeS - 31_000_000), restart_num: 0n },
        { start_time: BigInt(startTimeS), restart_num: 4n },
      ].map(async (lie) => {
        const report = { observer: "mallory", subject: "gopher", type: "restart", importance: 3n };
        const event = newSyncEvent("observation", clock.nowNs(), { ...report, ...lie });
        return (
          (await resident.runtime.intake.take([event], { path: "sync", from: "gopher" })).added > 0
        );
      });
    await stop();
    await clock.pass({ minutes: downMinutes });
    const after = await start();
    await clock.pass({ seconds: 30 });
    expect(await Promise.all(after.flatMap(tellLies))).toEqual(Array(6).fill(isBelieved));
  },
);

test("hearsay does not move a stored start time, also after a restart that is not stored yet", async () => {
  const { network, start, stop } = createServer();
  const { clock } = network;
  const before = await start();
  await clock.pass({ minutes: 6 });
  // Like a Go nara, it signs no report about bob, so what it passes on counts as its opinion.
  const gopher = network.join("gopher", { meshIp: "100.64.0.9" });
  await clock.pass({ minutes: 12 });
  const startTimeS = livesOf("bob", before)[0]?.startTimeS ?? 0;
  await Promise.all([gopher.stop(), stop()]);
  const after = await start();
  await clock.pass({ minutes: 4 });
  const hearsay = ["go-1", "go-2", "go-3"].map((observer, at) =>
    newSyncEvent("observation", clock.nowNs() + BigInt(at), {
      ...{ observer, subject: "bob", type: "restart", importance: 3n, restart_num: 1n },
      start_time: BigInt(startTimeS + 59),
    }),
  );
  const taken = after.map(({ runtime }) =>
    runtime.intake.take(hearsay, { path: "sync", from: "gopher" }),
  );
  await Promise.all([...taken, clock.pass({ minutes: 2 })]);
  expect(livesOf("bob", after)).toEqual(Array(2).fill({ startTimeS, restarts: 1 }));
});

test("residents report a start time that only their file still knows", async () => {
  const { network, start, stop } = createServer();
  const before = await start();
  const gopher = network.join("gopher");
  await network.clock.pass({ minutes: 12 });
  const startTimeS = livesOf("gopher", before)[0]?.startTimeS;
  await stop();
  gopher.runtime.ledger.removeNaras(residentNames);
  const [alice] = await start();
  await network.clock.pass({ minutes: 9 });
  const nowS = Number(network.clock.nowNs() / 1_000_000_000n);
  expect(alice?.runtime.projections.opinions.opinionOf("gopher", nowS).startTimeS).toBe(startTimeS);
});

test("residents report no absence for the time before their restart, of which they know only a hey_there", async () => {
  const { network, start, stop } = createServer();
  const { clock, broker, join } = network;
  const [witness] = await start();
  await clock.pass({ minutes: 1 });
  const page = join("page");
  await clock.pass({ minutes: 12 });
  const reports = witness?.runtime.ledger.targeting("observation", "page") ?? [];
  await stop();
  broker.down();
  await Promise.all([page.stop(), clock.pass({ seconds: 10 })]);
  broker.up();
  const restartedNs = clock.nowNs();
  const [alice] = await start();
  // Another page has kept the report that this one came online, but not its signs of life.
  await Promise.all([alice?.remember(reports), clock.pass({ minutes: 4 })]);
  join("page");
  await clock.pass({ minutes: 1 });
  const absences = alice?.runtime.ledger
    .targeting("observation", "page")
    .filter(({ payload }) => payload.online_state === "MISSING");
  expect(absences?.map(({ tsNs }) => tsNs >= restartedNs)).toEqual([true]);
});

test("residents store no life that they have watched for less than ten minutes", async () => {
  const { network, start, stop } = createServer();
  await start();
  network.join("gopher", { meshIp: "100.64.0.9" });
  await network.clock.pass({ minutes: 12 });
  await stop();
  await network.clock.pass({ minutes: 61 });
  await start();
  await network.clock.pass({ minutes: 4 });
  await stop();
  const [alice] = await start();
  expect(alice?.runtime.standing.storedLifeOf("gopher")).toBeUndefined();
});

test("after a restart, new keys cannot change the uptime of a nara that the residents have watched", async () => {
  const { network, start, stop } = createServer();
  const { clock, broker, crypto } = network;
  await start();
  network.join("gopher", { meshIp: "100.64.0.9" });
  const sleeper = inventedNara("sleeper", crypto);
  await clock.pass({ seconds: 10 });
  broker.inject("nara/plaza/hey_there", sleeper.heyThere(clock.nowNs()));
  await clock.pass({ minutes: 20 });
  await stop();
  const [alice] = await start();
  const mallory = inventedNara("mallory", crypto);
  await clock.pass({ seconds: 30 });
  broker.inject("nara/plaza/hey_there", mallory.heyThere(clock.nowNs()));
  await clock.pass({ seconds: 1 });
  const accepts = async (signer: typeof mallory, online_state: string, agoS: bigint) => {
    const fields = { subject: "gopher", type: "status-change", importance: 2n, online_state };
    const report = signer.observation(fields, clock.nowNs() - agoS * 1_000_000_000n);
    const taken = await alice?.runtime.intake.take([report], { path: "sync", from: "gopher" });
    return taken?.added === 1;
  };
  expect(await accepts(mallory, "MISSING", 900n)).toBe(false);
  expect(await accepts(sleeper, "ONLINE", 31_000_000n)).toBe(false);
  // The residents need old reports of naras that they knew before, to learn the uptime again.
  expect(await accepts(sleeper, "ONLINE", 900n)).toBe(true);
});

test("residents count their restarts soon, and also those after which they ran only for a moment", async () => {
  const { network, start, stop } = createServer();
  let residents = await start();
  await network.clock.pass({ minutes: 12 });
  for (const seconds of [20, 20, 80]) {
    await stop();
    residents = await start();
    await network.clock.pass({ seconds });
  }
  expect(livesOf("bob", residents).map(({ restarts }) => restarts)).toEqual([3, 3]);
});

test("the life in a damaged line is not given to another nara", async () => {
  const { network, file, start, stop } = createServer();
  await start();
  network.join("gopher", { meshIp: "100.64.0.9" });
  await network.clock.pass({ minutes: 12 });
  await stop();
  writeFileSync(file, readFileSync(file, "utf8").replaceAll("gopher", "golfer"));
  const [alice] = await start();
  expect(alice?.runtime.standing.storedLifeOf("bob")).toBeDefined();
  expect(alice?.runtime.standing.storedLifeOf("stranger")).toBeUndefined();
});

test.each([
  { upMinutes: 1, downMinutes: 1 },
  { upMinutes: 7, downMinutes: 2 },
  { upMinutes: 12, downMinutes: 8 * 60 },
])(
  "residents keep their lives after $upMinutes minutes up and $downMinutes down",
  async ({ upMinutes, downMinutes }) => {
    const { network, start, stop } = createServer();
    const { clock } = network;
    const startedS = Number(clock.nowNs() / 1_000_000_000n);
    await start();
    await clock.pass({ minutes: upMinutes });
    await stop();
    await clock.pass({ minutes: downMinutes });
    const residents = await start();
    await clock.pass({ minutes: 2 });
    const life = { startTimeS: expect.closeTo(startedS, -1.2), restarts: 1 };
    expect(livesOf("bob", residents)).toEqual([life, life]);
  },
);

test("a hey_there from before a crash of the server begins no uptime", async () => {
  const { network, start, crash } = createServer();
  const { clock, broker, crypto } = network;
  await start();
  const gopher = inventedNara("gopher", crypto);
  await clock.pass({ seconds: 10 });
  broker.inject("nara/plaza/hey_there", gopher.heyThere(clock.nowNs()));
  await clock.pass({ minutes: 3 });
  await crash();
  await clock.pass({ hours: 8 });
  const residents = await start();
  await clock.pass({ seconds: 6 });
  // A newspaper has no date, so the latest event of its author is still the one in the file.
  broker.inject("nara/newspaper/gopher", gopher.newspaper());
  await clock.pass({ minutes: 1 });
  const nowS = Number(clock.nowNs() / 1_000_000_000n);
  for (const resident of residents) {
    expect(resident.neighbour("gopher")?.life.online).toBe("ONLINE");
    for (const name of ["gopher", ...residentNames]) {
      expect(resident.runtime.projections.uptimes.uptimeOf(name, nowS), name).toBeLessThan(70);
    }
  }
});

test("a resident with an old soul gets no stored life from a short run, because others may know more", async () => {
  const { network, start, stop } = createServer({ hasNewSouls: false });
  await start();
  await network.clock.pass({ minutes: 1 });
  await stop();
  const [alice] = await start();
  expect(alice?.runtime.standing.storedLifeOf("alice")).toBeUndefined();
});

test("a visitor that only connects again gets no time of a restart", async () => {
  const { network, start, stop } = createServer();
  const { clock, broker, crypto } = network;
  const gopher = inventedNara("gopher", crypto);
  const stayForMinutes = async (minutes: number): Promise<void> => {
    await clock.pass({ seconds: 10 });
    broker.inject("nara/plaza/hey_there", gopher.heyThere(clock.nowNs()));
    for (let minute = 0; minute < minutes; minute++) {
      await clock.pass({ minutes: 1 });
      broker.inject("nara/plaza/social", gopher.signOfLife(clock.nowNs()));
    }
  };
  await start();
  await stayForMinutes(12);
  await stop();
  const secondRunS = Number(clock.nowNs() / 1_000_000_000n);
  await start();
  await stayForMinutes(2);
  await stop();
  const residents = await start();
  await stayForMinutes(2);
  for (const resident of residents) {
    const life = resident.neighbour("gopher")?.life;
    expect(life?.restarts).toBe(0);
    expect(life?.lastRestartS).toBeLessThan(secondRunS);
  }
});

test.each([
  { visitor: "has left", hasLeft: true, restarts: 4 },
  { visitor: "is online", hasLeft: false, restarts: 3 },
])(
  "after a restart, old hey_theres and chaus of a visitor that $visitor add no restarts",
  async ({ hasLeft, restarts }) => {
    const { network, start, stop } = createServer();
    const { clock, broker, crypto } = network;
    await start();
    await clock.pass({ seconds: 5 });
    const vera = inventedNara("vera", crypto);
    const said: (readonly [string, Uint8Array])[] = [];
    const say = async (topic: string, bytes: Uint8Array): Promise<void> => {
      said.push([topic, bytes]);
      broker.inject(topic, bytes);
      await clock.pass({ seconds: 10 });
    };
    await say("nara/plaza/hey_there", vera.heyThere(clock.nowNs()));
    for (let minute = 0; minute < 12; minute++) {
      broker.inject("nara/plaza/social", vera.signOfLife(clock.nowNs()));
      await clock.pass({ minutes: 1 });
    }
    for (let visit = 0; visit < 3; visit++) {
      await say("nara/plaza/chau", vera.chau(clock.nowNs()));
      await say("nara/plaza/hey_there", vera.heyThere(clock.nowNs()));
    }
    if (hasLeft) await say("nara/plaza/chau", vera.chau(clock.nowNs()));
    await stop();
    const residents = await start();
    await clock.pass({ seconds: 10 });
    for (const [topic, bytes] of said) {
      broker.inject(topic, bytes);
      await clock.pass({ ms: 100 });
    }
    await clock.pass({ minutes: 2 });
    if (hasLeft) await say("nara/plaza/hey_there", vera.heyThere(clock.nowNs()));
    else await say("nara/plaza/social", vera.signOfLife(clock.nowNs()));
    await clock.pass({ minutes: 3 });
    const counted = livesOf("vera", residents).map((life) => life.restarts);
    expect(counted).toEqual([restarts, restarts, restarts]);
  },
);
