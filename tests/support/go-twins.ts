/**
 * The twin experiment for promise 7 of docs/explanation/threat-model.md. Two identical networks of
 * modelled Go naras follow the same script, but our naras visit only one of them. Its Go naras must
 * agree about each other at least as well as their twins. Links are reliable here, so that the
 * comparison can be exact. flaky-twins.ts has unreliable ones.
 */
import { expect } from "vitest";
import { nsOfS, secondsOf } from "../../src/nara/base/nanoseconds.ts";
import { newSyncEvent } from "../../src/nara/events/sync-event.ts";
import { latestCheckpointOf } from "../../src/nara/ledger/queries.ts";
import { approves } from "./go-nara/checkpoints.ts";
import { type GoNara, startGoNara } from "./go-nara/go-nara.ts";
import type { Tailnet } from "./go-nara/process.ts";
import { createServer } from "./restartable-server.ts";
import type { RelaySetup } from "./simulated-relay.ts";

export interface Experiment {
  readonly goCount: number;
  readonly setup: RelaySetup;
  readonly residents: readonly string[];
  readonly script: (twin: Twin) => Promise<void>;
  readonly seed?: string;
}

interface Twin {
  /** Our server, on the Go naras' broker. Undefined in the untouched network. */
  readonly server: ReturnType<typeof createServer> | undefined;
  /** Lets time pass, and then measures the disagreement. */
  pass(minutes: number): Promise<void>;
  syncGoNaras(): void;
  /** Restarts a Go nara, which then recovers its ledger from its neighbours. */
  restartGoNara(): Promise<void>;
  /** Has the aged Go naras propose checkpoints, and counts the failures. */
  makeCheckpoints(): Promise<void>;
}

/** The number of Go naras with 20 days of history. */
const agedCount = 6;

/** One page visits for two minutes. */
export async function shortVisit({ server, ...twin }: Twin): Promise<void> {
  await server?.start();
  const page = server?.openPage("erin");
  await twin.pass(2);
  twin.syncGoNaras();
  if (page) await server?.closePage(page);
  await twin.pass(2);
  await twin.makeCheckpoints();
}

/** After the short visit, pages come, vote and crash, a Go nara restarts, and the server crashes. */
export async function comingsAndGoings(twin: Twin): Promise<void> {
  const { server } = twin;
  await shortVisit(twin);
  const [erin, frank] = ["erin", "frank"].map((name) => server?.openPage(name));
  await twin.pass(3);
  await twin.restartGoNara();
  await twin.pass(6);
  twin.syncGoNaras();
  await twin.makeCheckpoints();
  if (erin) await server?.crashPage(erin);
  await server?.write();
  await twin.pass(1);
  await server?.crash();
  await twin.pass(7);
  await server?.start();
  await twin.pass(7);
  twin.syncGoNaras();
  // The page has been open for 25 minutes, of which the outage can cost up to 8.
  const uptimeS = frank?.life().totalUptimeS ?? 0;
  await frank?.proposeCheckpoint();
  await twin.makeCheckpoints();
  if (frank === undefined) return;
  const agreed = latestCheckpointOf(frank.runtime.ledger, frank.name)?.payload.observation;
  expect.soft(uptimeS).toBeGreaterThan(17 * 60);
  expect.soft(frank.life().restarts).toBe(0);
  // A private nara exchanges no zines with Go naras, and the uptime that they vote for is inexact.
  if (server?.relay.status().mesh === "private") return;
  expect
    .soft(Math.abs(Number(agreed?.total_uptime) - uptimeS), "checkpoint error")
    .toBeLessThanOrEqual(60);
}

export async function expectNoHarm(experiment: Experiment): Promise<void> {
  const untouched = await runTwin(experiment, "untouched");
  const visited = await runTwin(experiment, "visited");
  // Without this, the comparison would prove little.
  expect(untouched.failedCheckpoints).toBe(0);
  for (const measure of Object.keys(visited) as (keyof typeof visited)[])
    expect.soft(visited[measure], measure).toBeLessThanOrEqual(untouched[measure]);
}

/** Runs the script on one network, and returns the worst disagreement among its Go naras. */
async function runTwin(
  { goCount, residents, script, setup, seed = "" }: Experiment,
  role: "untouched" | "visited",
) {
  const server = createServer({ names: residents, hasBootstrapPeers: false, setup, seed });
  const { clock, network } = server;
  const nowS = () => BigInt(secondsOf(clock.nowNs()));
  const tailnet: Tailnet = new Map();
  const start = (index: number): GoNara =>
    startGoNara(network, { name: `go-${index}`, meshIp: `100.64.0.${index + 1}`, seed, tailnet });
  const goNaras = Array.from({ length: goCount }, (_, index) => start(index));
  const restarted = new Set<string>();
  const worst = {
    uptimeSpreadS: 0,
    /** The pairs of Go naras in which one would vote against the other's proposal. */
    dissents: 0,
    inventedRestarts: 0,
    /** The reports about a Go nara that our naras signed and that a Go nara stores. */
    foreignReports: 0,
    failedCheckpoints: 0,
  };

  const measure = (): void => {
    const now = { uptimeSpreadS: 0, dissents: 0, inventedRestarts: 0, foreignReports: 0 };
    for (const { name, statsOf } of goNaras) {
      const uptimes = goNaras.map((go) => Number(go.statsOf(name).total_uptime));
      now.uptimeSpreadS = Math.max(now.uptimeSpreadS, Math.max(...uptimes) - Math.min(...uptimes));
      for (const go of goNaras) {
        if (!approves(statsOf(name), go.statsOf(name))) now.dissents += 1;
        if (!restarted.has(name)) now.inventedRestarts += go.neighbour(name)?.restarts ?? 0;
        now.foreignReports += go.ledger
          .observationsAbout(name)
          .filter(({ emitter }) => emitter).length;
      }
    }
    for (const key of Object.keys(now) as (keyof typeof now)[])
      worst[key] = Math.max(worst[key], now[key]);
  };

  const makeCheckpoints = async (proposers: readonly GoNara[]): Promise<void> => {
    const proposedAtS = nowS();
    for (const go of proposers) go.proposeCheckpoint();
    await clock.pass({ seconds: 10 });
    worst.failedCheckpoints += proposers.filter(
      ({ name, ledger }) => (ledger.latestCheckpoint(name)?.payload.as_of_time ?? 0n) < proposedAtS,
    ).length;
    measure();
  };

  for (const [index, { name }] of goNaras.entries()) {
    const startS = nowS() - (index < agedCount ? 20n * 86_400n : 3600n);
    const backfill = newSyncEvent("observation", nsOfS(startS), {
      observer: `go-${(index + 1) % goCount}`,
      subject: name,
      type: "restart",
      importance: 3n,
      is_backfill: true,
      start_time: startS,
      last_restart: startS,
    });
    for (const go of goNaras) go.ledger.add(backfill);
  }
  await clock.pass({ minutes: 1 });
  // A checkpoint freezes a Go nara's uptime. The last nara makes none, so that one keeps counting.
  await makeCheckpoints(goNaras.slice(0, -1));
  // Wait until Go naras would no longer forward a report that is dated at the checkpoints.
  await clock.pass({ minutes: 6 });

  await script({
    server: role === "visited" ? server : undefined,
    pass: (minutes) => clock.pass({ minutes }).then(measure),
    syncGoNaras() {
      for (const go of goNaras) void go.syncInBackground();
    },
    async restartGoNara() {
      await Promise.all([goNaras[0]?.stop(), clock.pass({ seconds: 90 })]);
      goNaras[0] = start(0);
      restarted.add(goNaras[0].name);
    },
    makeCheckpoints: () => makeCheckpoints(goNaras.slice(0, agedCount)),
  });
  expect(network.errors).toEqual([]);
  return worst;
}
