/**
 * Tests that our naras and Go naras (the reference implementation) recover
 * from outages (promise 7 of docs/explanation/threat-model.md). The remaining scenarios run in
 * go-outages.slow.test.ts.
 */

import { expect, test } from "vitest";
import { msOf } from "../../src/nara/base/nanoseconds.ts";
import { outageCases } from "../support/go-outages.ts";
import { goNames, startMixedNetwork } from "../support/mixed-network.ts";
import { createScriptedNara } from "../support/scripted-nara.ts";
import { startWatchedNetwork } from "../support/watched-network.ts";

for (const { title, isSlow, run } of outageCases) if (!isSlow) test(title, () => run());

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
