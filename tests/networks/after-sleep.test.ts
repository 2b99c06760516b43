/** Residents that have slept together, on a remote plaza with other naras. */
import { expect, test } from "vitest";
import { nsOfS } from "../../src/nara/base/nanoseconds.ts";
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import { decodeSyncEvent, newSyncEvent, signSyncEvent } from "../../src/nara/events/sync-event.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { watchForSleep } from "../../src/server/residents/after-sleep.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork, seedOf } from "../support/network.ts";

/** Three residents that have missed a chau, which a nara outside of their server knows. */
async function startAfterSleep() {
  const crypto = createSimulatedCrypto();
  const { clock, join } = createNetwork({ crypto });
  const residents = ["alice", "bob", "carol"].map((name, at) =>
    join(name, { meshIp: `100.64.0.${at + 1}` }),
  );
  const outsider = join("gopher", { meshIp: "100.64.1.1" });
  await clock.pass({ minutes: 23 });
  // Zines do not carry such an old event.
  const sleptNs = clock.nowNs() - nsOfS(1200n);
  const missed = decodeSyncEvent(fromUtf8(inventedNara("heidi", crypto).chau(sleptNs + 1n)));
  if (!missed.ok) throw new Error(missed.refusal);
  await Promise.all([outsider.remember([missed.value]), clock.pass({ ms: 10 })]);
  const unreportedSleeps = [sleptNs];
  const watch = watchForSleep({
    clock,
    hasOwnPlaza: false,
    residents: () => residents,
    reportSleep: async () => unreportedSleeps.shift(),
  });
  const informed = () => residents.filter(({ runtime }) => runtime.ledger.has(missed.value.id));
  return { clock, residents, outsider, sleptNs, unreportedSleeps, watch, informed };
}

test("residents get the events of their sleep from naras outside of their server", async () => {
  const { clock, residents, informed } = await startAfterSleep();
  await clock.pass({ seconds: 50 });
  expect(informed()).toHaveLength(residents.length);
});

test("a second sleep before anybody was asked does not hide the first one", async () => {
  const { clock, residents, unreportedSleeps, informed } = await startAfterSleep();
  await clock.pass({ seconds: 10 });
  unreportedSleeps.push(clock.nowNs());
  await clock.pass({ seconds: 50 });
  expect(informed()).toHaveLength(residents.length);
});

test("naras outside of the server get the reports that are too old for zines", async () => {
  const { clock, residents, outsider, sleptNs } = await startAfterSleep();
  const [alice] = residents;
  const keys = createSimulatedCrypto().keyPair(seedOf("alice of the seed"));
  const fields = { observer: "alice", subject: "heidi", type: "status-change", importance: 2n };
  const unsigned = newSyncEvent("observation", sleptNs + 1n, {
    ...fields,
    online_state: "OFFLINE",
  });
  const report = signSyncEvent(unsigned, "alice", keys);
  await Promise.all([alice?.remember([report]), clock.pass({ seconds: 170 })]);
  expect(outsider.runtime.ledger.has(report.id)).toBe(false);
  await clock.pass({ seconds: 20 });
  expect(outsider.runtime.ledger.has(report.id)).toBe(true);
});

test("nobody is asked after the server has stopped", async () => {
  const { clock, watch, informed } = await startAfterSleep();
  await clock.pass({ seconds: 10 });
  watch.stop();
  await clock.pass({ seconds: 50 });
  expect(informed()).toEqual([]);
});
