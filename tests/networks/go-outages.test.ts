/** Our naras and Go naras agree after outages (promise 7). The other scenarios are in go-outages.slow.test.ts. */

import { expect, test } from "vitest";
import { msOf } from "../../src/nara/base/nanoseconds.ts";
import { outageCases } from "../support/go-outages.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { goNames, startMixedNetwork } from "../support/mixed-network.ts";
import { startWatchedNetwork } from "../support/watched-network.ts";

for (const { title, isSlow, run } of outageCases) if (!isSlow) test(title, () => run());

test("after a Go checkpoint with fewer than two residents among its voters, the count goes on and the next one succeeds", async () => {
  const network = await startMixedNetwork("own");
  const residentIds = network.server.residents().map((resident) => resident.me().id);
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

test("false reports cannot make a resident evict its true ones, which Go naras need", async () => {
  const { clock, broker, crypto, residents } = await startWatchedNetwork(true);
  const { ledger, lives, intake } = residents[0].nara.runtime;
  const ownReports = () =>
    ledger.targeting("observation", "bob").filter(({ emitter }) => emitter === "ana");
  const trueReports = ownReports();
  const liar = inventedNara("mallory", crypto);
  broker.inject("nara/plaza/hey_there", liar.heyThere(clock.nowNs()));
  const lie = { subject: "bob", type: "status-change", online_state: "MISSING", importance: 2n };
  for (let count = 0; count < 25; count++) {
    await clock.pass({ seconds: 35 });
    lives.takeContact("bob", msOf(clock.nowNs()));
    const report = liar.observation(lie, clock.nowNs() - 10_000_000_000n);
    void intake.take([report], { path: "zine", from: "mallory" });
  }
  expect(ownReports()).toEqual(expect.arrayContaining([...trueReports]));
  expect(ownReports().length).toBeGreaterThan(trueReports.length);
});
