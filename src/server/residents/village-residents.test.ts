import { expect, test } from "vitest";
import { heyThereTopic } from "../../nara/events/presence.ts";
import { newSyncEvent } from "../../nara/events/sync-event.ts";
import { createLedger } from "../../nara/ledger/ledger.ts";
import { addEvent } from "../../nara/testing/add-event.ts";
import { recentHeyTheres } from "./village-residents.ts";

test("a resident's hey_there is replayed for two minutes, and only on its own topic", () => {
  const sentNs = 1_800_000_000_000_000_000n;
  const ledger = createLedger({ capacity: 9 });
  addEvent(ledger, newSyncEvent("hey-there", sentNs, { From: "alice", PublicKey: "key" }));
  const residents = [{ name: "alice", runtime: { ledger, keyring: { idOf: () => "id" } } }];
  const countAfter = (seconds: bigint, topic = heyThereTopic): number =>
    recentHeyTheres(topic, residents, sentNs + seconds * 1_000_000_000n).length;
  expect([countAfter(119n), countAfter(121n), countAfter(1n, "nara/#")]).toEqual([1, 0, 0]);
});
