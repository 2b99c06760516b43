/**
 * The twin experiment of go-twins.ts on flaky links. A Go nara verifies a silent peer with a single
 * ping, and counts a false restart if that ping is lost. Their regular pings keep peers from seeming
 * silent, so our naras must not divert those.
 */
import { expect } from "vitest";
import type { Nara } from "../../src/nara/nara.ts";
import { startGoNara } from "./go-nara/go-nara.ts";
import type { Tailnet } from "./go-nara/process.ts";
import { createServer } from "./restartable-server.ts";
import type { RelaySetup } from "./simulated-relay.ts";

export interface FlakyNetwork {
  readonly goCount: number;
  readonly seed: string;
  /** The size of each Go ledger. A small one stands in for months of events. */
  readonly ledgerCapacity?: number;
}

type Twins = Awaited<ReturnType<typeof startTwins>>;

/** The Go naras take turns at being unreachable on the mesh, each for 5 s in every 70 s. */
const outage = { ms: 5000, turns: 14 };

/** Resolves when each Go nara has had the time to ping all others. Our server is not started. */
export async function startFlakyNetwork({ goCount, ...options }: FlakyNetwork, setup: RelaySetup) {
  const server = createServer({ names: [], hasBootstrapPeers: false, setup, seed: options.seed });
  const { clock, network } = server;
  const tailnet: Tailnet = new Map();
  const startGo = (index: number) =>
    startGoNara(network, {
      name: `go-${index}`,
      meshIp: `100.64.0.${index + 1}`,
      tailnet,
      ...options,
    });
  const goNaras = Array.from({ length: goCount }, (_, index) => startGo(index));
  await clock.pass({ minutes: 1 + goCount / 2 });
  const startOutage = (turn: number): void => {
    for (const [index, go] of goNaras.entries()) go.setReachable(index % outage.turns !== turn);
    clock.after(outage.ms, () => startOutage((turn + 1) % outage.turns));
  };
  startOutage(0);

  const goRecordsOf = (name: string) => goNaras.flatMap((go) => go.neighbour(name) ?? []);
  const sumAmongGo = (field: "regularPings" | "restarts"): number =>
    goNaras
      .flatMap(({ name }) => goRecordsOf(name))
      .reduce((sum, record) => sum + record[field], 0);
  return {
    ...server,
    goNaras,
    goRecordsOf,
    restartGo(index: number): void {
      goNaras[index]?.kill();
      goNaras[index] = startGo(index);
    },
    /** Lets time pass, and returns the regular pings per minute among the Go naras. */
    async measurePings(minutes: number): Promise<number> {
      const before = sumAmongGo("regularPings");
      await clock.pass({ minutes });
      return (sumAmongGo("regularPings") - before) / minutes;
    },
    /** Returns the restarts that Go naras count for each other. None of them ever restarts. */
    inventedRestarts: () => sumAmongGo("restarts"),
  };
}

export async function startTwins(flaky: FlakyNetwork, setup: RelaySetup) {
  const untouched = await startFlakyNetwork(flaky, setup);
  const visited = await startFlakyNetwork(flaky, setup);
  await visited.start();
  return {
    ...visited,
    async pass(minutes: number): Promise<void> {
      for (const { clock } of [untouched, visited]) await clock.pass({ minutes });
    },
    /** @param publicCount our naras with a public address, each of which is due its share of pings */
    async expectNormalPings(minutes: number, publicCount: number): Promise<void> {
      const usual = await untouched.measurePings(minutes);
      const share = 1 - publicCount / Math.min(flaky.goCount, 2 * minutes);
      expect(usual).toBeGreaterThan(flaky.goCount);
      const pings = await visited.measurePings(minutes);
      expect.soft(pings, "pings per minute").toBeGreaterThan(0.8 * share * usual);
    },
    /** One ping that is lost by chance can make every Go nara count a restart, so that is allowed. */
    expectFewRestarts(): void {
      const allowed = untouched.inventedRestarts() + flaky.goCount;
      expect.soft(visited.inventedRestarts(), "invented restarts").toBeLessThanOrEqual(allowed);
    },
    errors: visited.network.errors,
  };
}

/** Asserts that our naras reach each other, and what the Go naras know about them. */
async function expectPresent(twins: Twins, ours: readonly Nara[], isPublic: boolean) {
  for (const { name, runtime } of ours) {
    const meshIp = isPublic ? expect.stringMatching(`^${name}@[\\d.]+$`) : "";
    const records = twins.goRecordsOf(name);
    expect(records).not.toEqual([]);
    expect
      .soft(records)
      .toMatchObject(records.map(() => ({ meshIp, online: "ONLINE", restarts: 0 })));
    for (const other of ours) {
      expect.soft(runtime.lives.lifeOf(other.name).restarts, "restarts of ours").toBe(0);
      if (other.name === name) continue;
      const [pong] = await Promise.all([runtime.mesh.client.ping(other.name), twins.pass(0.01)]);
      expect.soft(pong).toMatchObject({ ok: true });
    }
  }
}

/** One page stays open. With so few addresses, our relay receives the fewest requests. */
export async function longVisit(flaky: FlakyNetwork, setup: RelaySetup, minutes: number) {
  const twins = await startTwins(flaky, setup);
  const erin = twins.openPage("erin");
  await twins.expectNormalPings(minutes, setup === "tailnet" ? 1 : 0);
  expect(twins.relay.withdrawals(), "withdrawals").toBe(0);
  await expectPresent(twins, [erin], setup === "tailnet");
  twins.expectFewRestarts();
  expect(twins.errors).toEqual([]);
}

/** The same page opens again and again, for too short a time to be due another ping. */
export async function briefVisits(flaky: FlakyNetwork) {
  const twins = await startTwins(flaky, "tailnet");
  for (let visit = 0; visit < 15; visit++) {
    const erin = twins.openPage("erin");
    await twins.pass(0.25 + (visit % 3) / 2);
    await twins.closePage(erin);
    await twins.pass(0.5);
  }
  await twins.expectNormalPings(3, 0);
  expect(twins.relay.withdrawals(), "withdrawals").toBe(0);
  twins.expectFewRestarts();
  expect(twins.errors).toEqual([]);
}

const faults = {
  "the tailnet is lost midway": { afterMinutes: 3, blocks: ["outbound", "inbound"] },
  "the port is blocked from the start": { afterMinutes: 0, blocks: ["inbound"] },
  "the port is blocked midway": { afterMinutes: 3, blocks: ["inbound"] },
} as const;
type Fault = keyof typeof faults;
export const faultNames = Object.keys(faults) as Fault[];

/** Two pages withdraw their addresses within ten minutes of a fault, and return after its repair. */
export async function faultAndRepair(flaky: FlakyNetwork, fault: Fault) {
  const { afterMinutes, blocks } = faults[fault];
  const twins = await startTwins(flaky, "tailnet");
  const ours = ["erin", "frank"].map((name) => twins.openPage(name));
  await twins.pass(afterMinutes);
  for (const direction of blocks) twins.relay.blocked.add(direction);
  await twins.pass(10);
  expect(twins.relay.status()).toMatchObject({ mesh: "withdrawn", [blocks[0]]: "failing" });
  await expectPresent(twins, ours, false);
  await twins.expectNormalPings(4, 0);
  // Until the withdrawal, our addresses divert pings. A blocked port takes so long to detect that Go
  // naras may invent restarts for each other meanwhile.
  if (blocks[0] === "outbound") twins.expectFewRestarts();

  twins.relay.blocked.clear();
  // The relay notices an open port only at its next retry, an hour after the withdrawal.
  await twins.clock.pass({ minutes: blocks[0] === "inbound" ? 60 : 2 });
  expect(twins.relay.status().mesh).toBe("public");
  await expectPresent(twins, ours, true);
  expect(twins.relay.withdrawals(), "withdrawals").toBe(1);
  expect(twins.errors).toEqual([]);
}
