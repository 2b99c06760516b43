/** How often naras believe that others have restarted (docs/decisions/reports.md). */
import { expect, test } from "vitest";
import { newSyncEvent, signSyncEvent } from "../../src/nara/events/sync-event.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { createNetwork, type Network, seedOf } from "../support/network.ts";
import { openTab } from "../support/tab.ts";

const createFastNetwork = (): Network =>
  createNetwork({ crypto: createSimulatedCrypto(), plazaLatencyMs: 20, meshLatencyMs: 20 });

const joinAll = ({ join }: Network, names: readonly string[]): readonly Nara[] =>
  names.map((name, at) => join(name, { meshIp: `100.64.0.${at + 1}` }));

/** How often each nara thinks that `subject` has restarted. */
const restartsOf = (subject: string, naras: readonly Nara[]): Record<string, number | undefined> =>
  Object.fromEntries(naras.map((nara) => [nara.name, nara.neighbour(subject)?.life.restarts]));

test("a nara that started while another one was missing knows that it has restarted", async () => {
  const network = createFastNetwork();
  const { clock, mesh, join } = network;
  joinAll(network, ["alice", "bob", "carol"]);
  const crashing = openTab(network, "dave", "100.64.0.8");
  await clock.pass({ minutes: 6 });
  crashing.machine.die();
  mesh.cut("100.64.0.8");
  await clock.pass({ minutes: 12 });
  const newcomers = ["erin", "frank"].map((name, at) =>
    join(name, { meshIp: `100.64.0.${at + 10}` }),
  );
  await clock.pass({ minutes: 8 });
  openTab(network, "dave", "100.64.0.9");
  await clock.pass({ minutes: 4 });
  expect(restartsOf("dave", newcomers)).toEqual({ erin: 1, frank: 1 });
});

test("a newcomer does not believe a restart that only one of several naras reports", async () => {
  const network = createFastNetwork();
  const { clock, crypto, join } = network;
  const [alice] = joinAll(network, ["alice", "bob", "carol", "dave"]);
  await clock.pass({ minutes: 8 });
  const start_time = BigInt(alice?.neighbour("bob")?.life.startTimeS ?? 0);
  const report = { observer: "alice", subject: "bob", type: "restart", importance: 3n, start_time };
  const event = newSyncEvent("observation", clock.nowNs(), { ...report, restart_num: 1n });
  const keyPair = crypto.keyPair(seedOf("alice of the seed"));
  expect(alice && addEvent(alice.runtime.ledger, signSyncEvent(event, "alice", keyPair)).ok).toBe(
    true,
  );
  await clock.pass({ minutes: 2 });
  const newcomer = join("erin", { meshIp: "100.64.0.10" });
  await clock.pass({ minutes: 5 });
  expect(newcomer.runtime.ledger.has(event.id)).toBe(true);
  expect(restartsOf("bob", [newcomer])).toEqual({ erin: 0 });
});

test("naras that restart together know this of each other, although only one other nara was there", async () => {
  const network = createFastNetwork();
  const { clock, join } = network;
  const names = ["alice", "bob", "carol", "dave"];
  join("erin", { meshIp: "100.64.0.9" });
  const stopping = joinAll(network, names);
  await clock.pass({ minutes: 10 });
  await Promise.all([...stopping.map((nara) => nara.stop()), clock.pass({ minutes: 2 })]);
  const naras = joinAll(network, names);
  await clock.pass({ minutes: 6 });
  for (const name of names) {
    const others = naras.filter((nara) => nara.name !== name);
    expect(restartsOf(name, others), name).toEqual(
      Object.fromEntries(others.map((nara) => [nara.name, 1])),
    );
  }
});
