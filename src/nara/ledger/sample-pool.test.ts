import { expect, test } from "vitest";
import { newSyncEvent } from "../events/sync-event.ts";
import { addEvent } from "../testing/add-event.ts";
import { type SamplePool, toSamplePool } from "./event-store.ts";
import { createLedger } from "./ledger.ts";

const change = (tsNs: bigint, importance: bigint) =>
  newSyncEvent("observation", tsNs, {
    observer: "alice",
    subject: "bob",
    type: "status-change",
    importance,
    online_state: "ONLINE",
  });
const heyThere = newSyncEvent("hey-there", 4n, { From: "carol", PublicKey: "key" });

test("the sample pool of a ledger is the same as one made from its events", () => {
  const ledger = createLedger({ capacity: 3 });
  addEvent(ledger, change(1n, 1n));
  for (const event of [change(3n, 3n), change(2n, 2n), heyThere]) addEvent(ledger, event);
  const entriesOf = ({ size, eventAt, importanceAt }: SamplePool) =>
    Array.from({ length: size }, (_, index) => [eventAt(index)?.tsNs, importanceAt(index)]);
  const entries = entriesOf(ledger.sharedSamplePool());
  expect(entries).toEqual(entriesOf(toSamplePool(ledger.events())));
  expect(entries).toEqual([
    [2n, 2],
    [3n, 0],
    [4n, 0],
  ]);
});

test("the sample pool contains no observations by untrusted naras", () => {
  const ledger = createLedger({ capacity: 9, tierOf: () => "new" });
  for (const event of [change(1n, 2n), heyThere]) addEvent(ledger, event);
  expect([...ledger.sharedSamplePool()]).toEqual([heyThere]);
  expect(ledger.sharedSamplePool().eventAt(0)).toBeUndefined();
});

test("the sample pool contains no hearsay", () => {
  const ledger = createLedger({ capacity: 9 });
  addEvent(ledger, change(1n, 2n), { proof: "vouched", voucher: "dave" });
  addEvent(ledger, heyThere);
  expect([...ledger.sharedSamplePool()]).toEqual([heyThere]);
  expect(ledger.sharedSamplePool().eventAt(0)).toBeUndefined();
});
