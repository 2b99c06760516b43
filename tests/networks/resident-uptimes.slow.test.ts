/** The uptimes of residents and visitors after restarts and crashes of their server, with the help of its files. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { secondsOf } from "../../src/nara/base/nanoseconds.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { createIdentity } from "../../src/nara/identity/identity.ts";
import { bindSoul } from "../../src/nara/identity/soul.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { createResidentUptimes } from "../../src/server/residents/resident-uptimes.ts";
import { createVisitorUptimes } from "../../src/server/residents/visitor-uptimes.ts";
import { createVisitors } from "../../src/server/residents/visitors.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork, seedOf } from "../support/network.ts";

const allNames = ["alice", "bob", "carol", "dave", "erin", "frank", "grace"];

function createServer({ hasGuides = true, residentCount = allNames.length } = {}) {
  const names = allNames.slice(0, residentCount);
  const crypto = createSimulatedCrypto();
  const network = createNetwork({ crypto, plazaLatencyMs: 20, meshLatencyMs: 20 });
  const { clock, broker, mesh } = network;
  const folder = mkdtempSync(join(tmpdir(), "nara-uptimes-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const identities = names.map((name) =>
    createIdentity(bindSoul(seedOf(`${name} of the seed`), name), name),
  );
  const guides = (hasGuides ? identities : []).map(({ name, soul }) => ({
    name,
    publicKey: encodeBase64(crypto.keyPair(soul.seed).publicKey),
  }));
  const nowS = (): number => secondsOf(clock.nowNs());
  const openFiles = (isNewborn: boolean) => {
    const residents = identities.map((identity) => ({ ...identity, isNewborn }));
    const parts = {
      startedNs: clock.nowNs(),
      clock,
      crypto,
      residents,
      hasOwnPlaza: hasGuides,
      log: () => {},
    };
    return [
      createVisitors({ ...parts, file: join(folder, "visitors") }),
      createResidentUptimes({
        ...parts,
        dependentNames: () => pages.map(({ name }) => name),
        file: join(folder, "uptimes"),
      }),
      createVisitorUptimes({ ...parts, file: join(folder, "visits") }),
    ] as const;
  };
  let files: ReturnType<typeof openFiles> | readonly [] = [];
  let residents: readonly Nara[] = [];
  const pages: Nara[] = [];
  const earlierUptimesS = new Map<string, number>();
  let startedNs = 0n;
  /** A run begins with the first hey_there, which comes some seconds after the start. */
  const trueUptimeS = ({ name, runtime }: Nara): number => {
    const first = runtime.ledger.targeting("hey-there", name).find(({ tsNs }) => tsNs >= startedNs);
    return (earlierUptimesS.get(name) ?? 0) + (first ? nowS() - secondsOf(first.tsNs) : 0);
  };
  const addressOf = (page: number): string => `100.64.1.${page + 1}`;

  const write = async (): Promise<void> => {
    for (const file of files) await file.write(residents);
  };
  const stopResidents = async (): Promise<void> => {
    for (const resident of residents) earlierUptimesS.set(resident.name, trueUptimeS(resident));
    await Promise.all([...residents.map((nara) => nara.stop()), clock.pass({ seconds: 10 })]);
  };
  const disconnectPages = (): void => {
    broker.down();
    for (const at of pages.keys()) mesh.unplug(addressOf(at));
  };
  return {
    clock,
    network,
    write,
    async start(): Promise<readonly Nara[]> {
      files = openFiles(files.length === 0);
      residents = names.map((name, at) =>
        network.join(name, {
          meshIp: `100.64.0.${at + 1}`,
          guides,
          checkpointSchedule: "early",
          startsLater: true,
        }),
      );
      for (const file of files) {
        await Promise.all([...residents.map(file.introduceTo), clock.pass({ seconds: 1 })]);
      }
      broker.up();
      for (const at of pages.keys()) mesh.plugIn(addressOf(at));
      startedNs = clock.nowNs();
      for (const resident of residents) {
        resident.start();
        await clock.pass({ ms: 400 });
      }
      return residents;
    },
    async stop(): Promise<void> {
      await stopResidents();
      await write();
      disconnectPages();
    },
    async crash(): Promise<void> {
      disconnectPages();
      await stopResidents();
    },
    /** The machine sleeps, with the server and all pages on it. */
    async sleep(hours: number): Promise<void> {
      const [, uptimes] = files;
      await uptimes?.reportSleep(residents);
      await clock.sleep({ hours });
      for (const { name } of residents)
        earlierUptimesS.set(name, (earlierUptimesS.get(name) ?? 0) - hours * 3600);
      await Promise.all([uptimes?.reportSleep(residents), clock.pass({ seconds: 1 })]);
      broker.down();
      broker.up();
    },
    openPage(name: string): Nara {
      const meshIp = addressOf(pages.length);
      const page = network.join(name, { meshIp, guides, checkpointSchedule: "when-asked" });
      pages.push(page);
      return page;
    },
    /** What residents and pages believe about the uptimes of residents, if it is wrong. */
    wrongUptimes(toleranceS = 5): readonly string[] {
      return [...residents, ...pages].flatMap(({ name, runtime }) =>
        residents.flatMap((subject) => {
          const errorS =
            runtime.projections.uptimes.uptimeOf(subject.name, nowS()) - trueUptimeS(subject);
          return Math.abs(errorS) > toleranceS
            ? [`${name} about ${subject.name}: ${errorS} s`]
            : [];
        }),
      );
    },
    believedRestarts: (): ReadonlySet<number | undefined> =>
      new Set(
        [...residents, ...pages].flatMap((nara) =>
          names.map((name) =>
            name === nara.name ? nara.me().restarts : nara.neighbour(name)?.life.restarts,
          ),
        ),
      ),
  };
}

const checkpointAboutBob = (nara: Nara | undefined) =>
  nara?.runtime.projections.uptimes.checkpointOf("bob")?.payload;

test.each([{ hasGuides: true }, { hasGuides: false }])(
  "residents that are alone keep their checkpoints and the uptime after them (guides: $hasGuides)",
  async (settings) => {
    const server = createServer(settings);
    const [before] = await server.start();
    await server.clock.pass({ minutes: 12 });
    await server.stop();
    await server.clock.pass({ hours: 8 });
    const [after] = await server.start();
    await server.clock.pass({ minutes: 3 });
    expect(server.wrongUptimes()).toEqual([]);
    expect(checkpointAboutBob(after)).toBeDefined();
    expect(checkpointAboutBob(after)).toEqual(checkpointAboutBob(before));
    server.openPage("heidi");
    await server.clock.pass({ minutes: 8 });
    expect(server.wrongUptimes()).toEqual([]);
    expect(server.believedRestarts()).toEqual(new Set([1]));
  },
);

test("a new page soon has the checkpoints from before two restarts", async () => {
  const server = createServer();
  await server.start();
  for (const minutes of [7, 6]) {
    await server.clock.pass({ minutes });
    await server.stop();
    await server.start();
  }
  await server.clock.pass({ minutes: 4 });
  const { runtime } = server.openPage("heidi");
  await server.clock.pass({ seconds: 60 });
  expect(allNames.filter((name) => runtime.projections.uptimes.checkpointOf(name))).toEqual(
    allNames,
  );
});

test("the first checkpoint contains all earlier runs, also very short ones", async () => {
  const server = createServer();
  for (const seconds of [200, 12, 35]) {
    await server.start();
    await server.clock.pass({ seconds });
    await server.stop();
    await server.clock.pass({ minutes: 10 });
  }
  const [alice] = await server.start();
  await server.clock.pass({ minutes: 11 });
  expect(checkpointAboutBob(alice)?.observation.restarts).toBe(3n);
  expect(server.wrongUptimes()).toEqual([]);
});

test("a page that stays open through restarts agrees with the residents", async () => {
  const server = createServer();
  await server.start();
  server.openPage("heidi");
  for (const minutes of [12, 2]) {
    await server.clock.pass({ minutes });
    await server.stop();
    await server.clock.pass({ seconds: 30 });
    await server.start();
  }
  await server.clock.pass({ minutes: 4 });
  expect(server.wrongUptimes()).toEqual([]);
  expect(server.believedRestarts()).toEqual(new Set([2]));
});

test.each([
  { downMinutes: 1, restarts: 0 },
  { downMinutes: 30, restarts: 1 },
])(
  "$downMinutes minutes after a crash are no uptime, also for a page that stays open",
  async ({ downMinutes, restarts }) => {
    const server = createServer();
    await server.start();
    server.openPage("heidi");
    await server.clock.pass({ minutes: 12 });
    await server.write();
    await server.crash();
    await server.clock.pass({ minutes: downMinutes });
    await server.start();
    await server.clock.pass({ minutes: 7 });
    expect(server.wrongUptimes()).toEqual([]);
    // After a short silence, nobody can tell a restart from a lost connection.
    expect(server.believedRestarts()).toEqual(new Set([restarts]));
  },
);

test("the time after a crash is no uptime, also if only a page has the checkpoints of the last minute", async () => {
  const server = createServer();
  const [alice] = await server.start();
  server.openPage("heidi");
  await server.clock.pass({ seconds: 295 });
  await server.write();
  await server.clock.pass({ seconds: 59 });
  expect(checkpointAboutBob(alice)).toBeDefined();
  await server.crash();
  await server.clock.pass({ minutes: 30 });
  await server.start();
  await server.clock.pass({ minutes: 7 });
  expect(server.wrongUptimes(65)).toEqual([]);
});

test("an earlier absence of a page is no uptime after a restart, also if no page has the report of it", async () => {
  const server = createServer();
  const [alice] = await server.start();
  await server.clock.pass({ minutes: 1 });
  const firstVisit = server.openPage("heidi");
  await server.clock.pass({ minutes: 3 });
  await Promise.all([firstVisit.stop(), server.clock.pass({ minutes: 3 })]);
  const secondVisit = server.openPage("heidi");
  await server.clock.pass({ minutes: 2 });
  const arrivals = (alice?.memories() ?? []).filter(
    (event) => event.kind === "observation" && event.payload.online_state === "ONLINE",
  );
  await Promise.all([secondVisit.stopWithoutChau(), server.clock.pass({ seconds: 5 })]);
  await server.stop();
  const residents = await server.start();
  for (const { remember } of residents)
    await Promise.all([remember(arrivals), server.clock.pass({ seconds: 1 })]);
  const minutesUp = residents.map(({ runtime }) =>
    Math.round(runtime.projections.uptimes.uptimeOf("heidi", secondsOf(server.clock.nowNs())) / 60),
  );
  expect(new Set(minutesUp)).toEqual(new Set([3 + 2]));
});

test("a page that is closed during a short restart keeps its uptime, which then ends", async () => {
  const server = createServer();
  await server.start();
  const page = server.openPage("heidi");
  await server.clock.pass({ minutes: 12 });
  await server.stop();
  await Promise.all([page.stopWithoutChau(), server.clock.pass({ seconds: 10 })]);
  const residents = await server.start();
  for (let minute = 0; minute < 8; minute++) {
    await server.clock.pass({ seconds: 59 });
    await Promise.all([server.write(), server.clock.pass({ seconds: 1 })]);
  }
  const nowS = secondsOf(server.clock.nowNs());
  const minutes = residents.map(
    ({ runtime }) => runtime.projections.uptimes.uptimeOf("heidi", nowS) / 60,
  );
  expect(new Set(minutes.map(Math.round))).toEqual(new Set([12]));
});

test("a page that says chau just before the server stops is offline from then on", async () => {
  const server = createServer();
  await server.start();
  const page = server.openPage("heidi");
  await server.clock.pass({ seconds: 181 });
  await Promise.all([page.stop(), server.clock.pass({ ms: 100 })]);
  await server.write();
  await server.crash();
  const residents = await server.start();
  await server.clock.pass({ minutes: 3 });
  const nowNs = server.clock.nowNs();
  for (const { online, uptimes } of residents.map(({ runtime }) => runtime.projections)) {
    expect(online.statusOf("heidi", nowNs)).toBe("OFFLINE");
    expect(Math.round(uptimes.uptimeOf("heidi", secondsOf(nowNs)) / 60)).toBe(3);
  }
});

test("a long downtime is no uptime of a page that stays open, in its own eyes either", async () => {
  const server = createServer();
  await server.start();
  const page = server.openPage("heidi");
  await server.clock.pass({ minutes: 12 });
  await server.stop();
  await server.clock.pass({ minutes: 30 });
  const residents = await server.start();
  await server.clock.pass({ minutes: 8 });
  const nowS = secondsOf(server.clock.nowNs());
  for (const { name, runtime } of [...residents, page]) {
    const minutes = runtime.projections.uptimes.uptimeOf("heidi", nowS) / 60;
    expect(Math.abs(minutes - (12 + 8)), name).toBeLessThan(1.5);
  }
});

test("the time in which the machine sleeps is no uptime and no restart, also after a restart", async () => {
  const server = createServer();
  const residents = await server.start();
  server.openPage("heidi");
  await server.clock.pass({ minutes: 12 });
  await server.sleep(8);
  await server.clock.pass({ minutes: 12 });
  expect(server.wrongUptimes()).toEqual([]);
  expect(server.believedRestarts()).toEqual(new Set([0]));
  const nowS = secondsOf(server.clock.nowNs());
  for (const { runtime, neighbour } of residents) {
    expect(runtime.projections.uptimes.uptimeOf("heidi", nowS)).toBeGreaterThan(20 * 60);
    expect(runtime.projections.uptimes.uptimeOf("heidi", nowS)).toBeLessThanOrEqual(25 * 60);
    expect(neighbour("heidi")?.life).toMatchObject({ online: "ONLINE", restarts: 0 });
  }
  await server.stop();
  await server.start();
  await server.clock.pass({ minutes: 7 });
  expect(server.wrongUptimes()).toEqual([]);
});

test("on a remote plaza, a page that is gone after a sleep has no uptime for the sleep", async () => {
  const server = createServer({ hasGuides: false });
  const residents = await server.start();
  const page = server.openPage("heidi");
  await server.clock.pass({ minutes: 12 });
  await Promise.all([page.stopWithoutChau(), server.clock.pass({ seconds: 10 })]);
  await server.sleep(8);
  await server.clock.pass({ minutes: 12 });
  const nowS = secondsOf(server.clock.nowNs());
  for (const { runtime } of residents) {
    const minutes = runtime.projections.uptimes.uptimeOf("heidi", nowS) / 60;
    // Go naras count five more minutes, until they report it as missing.
    expect(Math.round(minutes)).toBe(12 + 5);
  }
});

test.each([{ downHours: 0 }, { downHours: 8 }])(
  "a server with its own plaza keeps the start times of short visits for $downHours hours",
  async ({ downHours }) => {
    const server = createServer();
    await server.start();
    await server.clock.pass({ minutes: 3 });
    const bornS = secondsOf(server.clock.nowNs());
    const page = server.openPage("heidi");
    await server.clock.pass({ seconds: 100 });
    await Promise.all([page.stop(), server.clock.pass({ seconds: 5 })]);
    await server.stop();
    await server.clock.pass({ hours: downHours });
    const residents = await server.start();
    await server.clock.pass({ minutes: 3 });
    const returned = server.openPage("heidi");
    await server.clock.pass({ minutes: 8 });
    expect(returned.me().restarts).toBe(1);
    for (const life of residents.map(({ neighbour }) => neighbour("heidi")?.life)) {
      expect(Math.abs((life?.startTimeS ?? 0) - bornS)).toBeLessThan(10);
      expect(life?.restarts).toBe(1);
    }
  },
);

test("a visitor keeps the uptime of all its visits when the server restarts twice", async () => {
  const server = createServer();
  const uptimeKnownTo = (nara: Nara | undefined) =>
    nara?.runtime.projections.uptimes.uptimeOf("heidi", secondsOf(server.clock.nowNs()));
  const [witness] = await server.start();
  await server.clock.pass({ minutes: 6 });
  for (let visit = 0; visit < 12; visit++) {
    const page = server.openPage("heidi");
    await server.clock.pass({ minutes: 1 });
    await Promise.all([page.stop(), server.clock.pass({ minutes: 1 })]);
  }
  const uptimeS = uptimeKnownTo(witness);
  expect(uptimeS).toBeGreaterThanOrEqual(12 * 55);
  for (const pageName of ["ivan", "judy"]) {
    await server.stop();
    const naras = [...(await server.start()), server.openPage(pageName)];
    await server.clock.pass({ minutes: 3 });
    expect(naras.map(uptimeKnownTo)).toEqual(naras.map(() => uptimeS));
  }
});

/** A small server on which heidi has stayed for twelve minutes. */
async function serverAfterVisit() {
  const server = createServer({ residentCount: 2 });
  await server.start();
  await server.clock.pass({ minutes: 6 });
  const page = server.openPage("heidi");
  await server.clock.pass({ minutes: 12 });
  await Promise.all([page.stop(), server.clock.pass({ minutes: 1 })]);
  await server.write();
  const uptimeMinutesAfterRestart = async (): Promise<number> => {
    await server.stop();
    const [resident] = await server.start();
    const nowS = secondsOf(server.clock.nowNs());
    return resident!.runtime.projections.uptimes.uptimeOf("heidi", nowS) / 60;
  };
  return { ...server, uptimeMinutesAfterRestart };
}

test("keys that come and go do not push the uptime of a visitor out of the file", async () => {
  const { clock, network, write, uptimeMinutesAfterRestart } = await serverAfterVisit();
  const keys = Array.from({ length: 70 }, (_, at) => inventedNara(`free-${at}`, network.crypto));
  for (let visit = 0; visit < 9; visit++) {
    for (const key of keys)
      network.broker.inject("nara/plaza/hey_there", key.heyThere(clock.nowNs()));
    await clock.pass({ minutes: 2 });
    for (const key of keys) network.broker.inject("nara/plaza/chau", key.chau(clock.nowNs()));
    await clock.pass({ minutes: 1 });
    await write();
  }
  expect(await uptimeMinutesAfterRestart()).toBeCloseTo(12, 0);
});

test.for([2, 8])(
  "a forgotten visitor that has been back for %i minutes does not get its old uptime back",
  async (minutes) => {
    const server = await serverAfterVisit();
    await server.sleep(25);
    await server.clock.pass({ minutes: 15 });
    await server.write();
    server.openPage("heidi");
    await server.clock.pass({ minutes });
    expect(await server.uptimeMinutesAfterRestart()).toBeCloseTo(minutes, 0);
  },
);

test.for(["restart", "sleep"])(
  "a backdated hey_there right after a %s of the server gives no uptime",
  async (pause) => {
    const server = createServer({ residentCount: 2 });
    const { clock, broker, crypto } = server.network;
    const mallory = inventedNara("mallory", crypto);
    const greet = (atNs: bigint) => broker.inject("nara/plaza/hey_there", mallory.heyThere(atNs));
    let [resident] = await server.start();
    await clock.pass({ minutes: 6 });
    greet(clock.nowNs());
    await clock.pass({ minutes: 2 });
    const leftNs = clock.nowNs();
    broker.inject("nara/plaza/chau", mallory.chau(leftNs));
    await clock.pass({ minutes: 1 });
    if (pause === "sleep") await server.sleep(10);
    else {
      await server.stop();
      await clock.pass({ hours: 10 });
      [resident] = await server.start();
    }
    await clock.pass({ seconds: 40 });
    greet(leftNs + 20_000_000_000n);
    greet(clock.nowNs());
    await clock.pass({ minutes: 3 });
    const { uptimes } = resident!.runtime.projections;
    expect(uptimes.uptimeOf("mallory", secondsOf(clock.nowNs())) / 60).toBeCloseTo(5, 0);
  },
);

test("a page that opens right after a restart soon has a start time, and knows that of an earlier visitor", async () => {
  const server = await serverAfterVisit();
  await server.stop();
  const [resident] = await server.start();
  await server.clock.pass({ seconds: 100 });
  const page = server.openPage("ivan");
  await server.clock.pass({ minutes: 2 });
  expect.soft(resident?.neighbour("ivan")?.life.startTimeS).toBeGreaterThan(0);
  expect(page.runtime.standing.reportWithLifeOf("heidi")?.life?.startTimeS).toBeGreaterThan(0);
});
