/**
 * Tests that our naras and Go naras (the reference implementation) recover from outages (promise 7
 * of docs/explanation/threat-model.md). Unlike the random faults, these tests judge our naras'
 * figures too.
 */

import { expect, test } from "vitest";
import { msOf } from "../../../src/nara/base/nanoseconds.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { type GoNara, startGoNara } from "../../support/go-nara/go-nara.ts";
import type { Tailnet } from "../../support/go-nara/process.ts";
import {
  type BrokerKind,
  goNames,
  type MixedNetwork,
  startMixedNetwork,
} from "../../support/mixed-network.ts";
import { createNetwork } from "../../support/network.ts";
import { createScriptedNara } from "../../support/scripted-nara.ts";
import { startWatchedNetwork } from "../../support/watched-network.ts";

type Scenario = (network: MixedNetwork) => Promise<void>;

const recover = async (network: MixedNetwork): Promise<void> => {
  await network.clock.pass({ minutes: 7 });
  await network.expectRecovery();
};

const serverOutage =
  (seconds: number, end: "crash" | "stop"): Scenario =>
  async (network) => {
    await (end === "crash" ? network.crashServer() : network.server.stop());
    await network.clock.pass({ seconds });
    await network.startServer();
    await recover(network);
    network.expectFullUptime("gus");
  };

const brokerOutage =
  (seconds: number): Scenario =>
  async (network) => {
    network.server.broker.down();
    await network.clock.pass({ seconds });
    network.server.broker.up();
    await recover(network);
    network.expectFullUptime("gus");
  };

const goRestart =
  (seconds: number, end: "killGo" | "stopGo"): Scenario =>
  async (network) => {
    await network[end]("gus");
    await network.clock.pass({ seconds });
    network.startGo("gus");
    // A crash is undetectable if the nara returns before its last liveness evidence times out.
    if (end === "killGo" && seconds < 300) network.restarts.set("gus", 0);
    await recover(network);
  };

const scenarios = {
  "a server crash of 20 s": serverOutage(20, "crash"),
  "a server crash of 7 minutes": serverOutage(420, "crash"),
  "a server shutdown of 6 minutes": serverOutage(345, "stop"),
  "a broker outage of 20 s": brokerOutage(20),
  "a broker outage of 7 minutes": brokerOutage(420),
  "a graceful Go restart": goRestart(90, "stopGo"),
  "a Go crash of 20 s": goRestart(20, "killGo"),
  "a Go crash of 10 minutes": goRestart(600, "killGo"),
  async "a killed Go nara"(network) {
    network.killGo("gus");
    await network.clock.pass({ minutes: 3 });
    await recover(network);
  },
  async "a page that was closed before a server restart"(network) {
    await network.closePage("frank");
    await network.clock.pass({ seconds: 40 });
    await serverOutage(20, "stop")(network);
  },
  async "a Go restart 50 s after a server outage"(network) {
    await network.crashServer();
    await network.clock.pass({ minutes: 2 });
    await network.startServer();
    // Wait until the Go nara has sent its howdys to the residents. A howdy sent after its chau
    // would count as a restart.
    await network.clock.pass({ seconds: 45 });
    await goRestart(0, "stopGo")(network);
  },
  async "a Go restart during a server outage"(network) {
    await network.crashServer();
    await network.clock.pass({ minutes: 1 });
    await network.stopGo("gus");
    await network.clock.pass({ minutes: 6 });
    await network.startServer();
    await network.clock.pass({ seconds: 50 });
    network.startGo("gus");
    await recover(network);
  },
  async "a Go crash during a server outage"(network) {
    await network.crashServer();
    await network.clock.pass({ minutes: 1 });
    network.killGo("gus");
    await network.clock.pass({ minutes: 8 });
    await network.startServer();
    await network.clock.pass({ seconds: 80 });
    network.startGo("gus");
    await recover(network);
  },
} satisfies Record<string, Scenario>;

// The built-in broker fails together with our server, whereas an external one keeps the Go naras
// connected. Only the long server outages, where that matters most, run with both.
test.each<[BrokerKind, keyof typeof scenarios]>([
  ["built-in", "a server crash of 20 s"],
  ["built-in", "a server crash of 7 minutes"],
  ["built-in", "a server shutdown of 6 minutes"],
  ["built-in", "a broker outage of 20 s"],
  ["built-in", "a graceful Go restart"],
  ["built-in", "a Go crash of 10 minutes"],
  ["built-in", "a Go restart during a server outage"],
  ["external", "a server crash of 7 minutes"],
  ["external", "a server shutdown of 6 minutes"],
  ["external", "a broker outage of 7 minutes"],
  ["external", "a Go crash of 20 s"],
  ["external", "a killed Go nara"],
  ["external", "a page that was closed before a server restart"],
  ["external", "a Go restart 50 s after a server outage"],
  ["external", "a Go crash during a server outage"],
])("%s broker: uptimes, restarts and checkpoints are right after %s", (brokerKind, failure) =>
  startMixedNetwork(brokerKind).then(scenarios[failure]),
);

test("after a Go checkpoint with fewer than two residents among its voters, our naras keep counting uptime and the next checkpoint succeeds", async () => {
  const network = await startMixedNetwork("built-in");
  const residentIds = network.server.residents().map((resident) => resident.status().id);
  const subjects: string[] = [];
  for (const name of goNames) {
    const voters = await network.makeCheckpoint(name);
    if (voters.filter((id) => residentIds.includes(id)).length < 2) subjects.push(name);
  }
  expect(subjects).not.toEqual([]);
  await network.clock.pass({ minutes: 11 });
  network.expectAgreement();
  for (const name of subjects) {
    network.expectFullUptime(name);
    await network.makeCheckpoint(name);
  }
});

test("false reports cannot make a resident evict its genuine reports, which Go naras need", async () => {
  const { clock, broker, crypto, residents } = await startWatchedNetwork(true);
  const { ledger, lives, ingestion } = residents[0].nara.runtime;
  const ownReports = () =>
    ledger.targeting("observation", "bob").filter(({ emitter }) => emitter === "ana");
  const trueReports = ownReports();
  expect(trueReports).not.toEqual([]);
  const liar = createScriptedNara("mallory", crypto);
  broker.inject("nara/plaza/hey_there", liar.heyThere(clock.nowNs()));
  const lie = { subject: "bob", type: "status-change", online_state: "MISSING", importance: 2n };
  for (let count = 0; count < 25; count++) {
    await clock.pass({ seconds: 35 });
    lives.recordContact("bob", msOf(clock.nowNs()));
    const report = liar.observation(lie, clock.nowNs() - 10_000_000_000n);
    void ingestion.ingest([report], { path: "zine", from: "mallory" });
  }
  expect(ownReports()).toEqual(expect.arrayContaining([...trueReports]));
  expect(ownReports().length).toBeGreaterThan(trueReports.length);
});

/**
 * Kills one Go nara permanently, and returns the restart counts that the others then have for it.
 */
async function countRestartsOfKilledNara(seed: string): Promise<number[]> {
  const crypto = createSimulatedCrypto();
  const network = createNetwork({ crypto, plazaLatencyMs: 20, meshLatencyMs: 20 });
  const tailnet: Tailnet = new Map();
  const goNaras: GoNara[] = [];
  for (const [index, name] of [...goNames, "guest", "guide", "gull", "guru"].entries()) {
    const meshIp = `100.64.0.${index + 1}${goNames.includes(name) ? "" : ":8080"}`;
    goNaras.push(startGoNara(network, { name, meshIp, seed, tailnet }));
    await network.clock.pass({ seconds: 40 });
  }
  await network.clock.pass({ minutes: 10 });
  goNaras[0]?.kill();
  await network.clock.pass({ minutes: 6 });
  return goNaras.slice(1).map((go) => go.neighbour("gala")?.restarts ?? 0);
}

// A Go nara that lacks the killed nara's last events marks it as MISSING early, and then counts a
// restart when a zine delivers those events. Neighbours that cannot be pinged make this likely,
// because they use up the pings that would provide fresh evidence. The bug does not occur with
// every seed.
test("Go naras count false restarts of a killed peer even without any of our naras", async () => {
  let restarts = 0;
  for (let seed = 0; seed < 30 && restarts === 0; seed++)
    restarts = Math.max(...(await countRestartsOfKilledNara(`${seed}`)));
  expect(restarts).toBeGreaterThan(0);
});
