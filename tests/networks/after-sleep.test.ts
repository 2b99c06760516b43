/** Residents that have slept together, on a plaza with other naras. */
import { expect, test } from "vitest";
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import { decodeSyncEvent } from "../../src/nara/events/sync-event.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { askOthersAfterSleep } from "../../src/server/residents/after-sleep.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork } from "../support/network.ts";

test("residents get the events of their sleep from naras outside of their server", async () => {
  const crypto = createSimulatedCrypto();
  const { clock, join } = createNetwork({ crypto });
  const residents = ["alice", "bob", "carol"].map((name, at) =>
    join(name, { meshIp: `100.64.0.${at + 1}` }),
  );
  const outsider = join("gopher", { meshIp: "100.64.1.1" });
  await clock.pass({ minutes: 3 });
  const sinceNs = clock.nowNs();
  await clock.pass({ seconds: 1 });
  const missed = decodeSyncEvent(fromUtf8(inventedNara("heidi", crypto).chau(clock.nowNs())));
  if (!missed.ok) throw new Error(missed.refusal);
  await Promise.all([outsider.remember([missed.value]), clock.pass({ ms: 10 })]);
  const remembering = () => residents.filter(({ runtime }) => runtime.ledger.has(missed.value.id));
  expect(remembering()).toEqual([]);
  await Promise.all([askOthersAfterSleep(residents, sinceNs), clock.pass({ seconds: 1 })]);
  expect(remembering()).toHaveLength(residents.length);
});
