/** Residents that join a remote plaza, where other naras have been for long. */
import { expect, test } from "vitest";
import { nsOfS } from "../../src/nara/base/nanoseconds.ts";
import { newSyncEvent, signSyncEvent } from "../../src/nara/events/sync-event.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { sendReportsOfEarlierNaras } from "../../src/server/residents/old-reports.ts";
import { createNetwork, seedOf } from "../support/network.ts";

test("naras outside of the server learn since when earlier naras are online, but nothing of ended visits", async () => {
  const crypto = createSimulatedCrypto();
  const { clock, join } = createNetwork({ crypto });
  const alice = join("alice", { meshIp: "100.64.0.1" });
  const outsider = join("gopher", { meshIp: "100.64.1.1" });
  const keys = crypto.keyPair(seedOf("alice of the seed"));
  const report = (subject: string, online_state: string, ageS: bigint) => {
    const fields = { observer: "alice", subject, type: "status-change", importance: 2n };
    const atNs = clock.nowNs() - nsOfS(ageS);
    const event = newSyncEvent("observation", atNs, { ...fields, online_state });
    return signSyncEvent(event, "alice", keys);
  };
  const reports = [
    report("stayed", "ONLINE", 3600n),
    report("left", "ONLINE", 3600n),
    report("left", "OFFLINE", 1800n),
  ];
  sendReportsOfEarlierNaras(clock, () => [alice]);
  // The outsider has fetched its memories by then.
  await clock.pass({ minutes: 5 });
  await Promise.all([alice.remember(reports), clock.pass({ minutes: 1 })]);
  const received = () => reports.map(({ id }) => outsider.runtime.ledger.has(id));
  expect(received()).toEqual([false, false, false]);
  await clock.pass({ minutes: 1 });
  expect(received()).toEqual([true, false, false]);
});
