/**
 * Tests Sybil identities that all vouch for the same hearsay (an unsigned event). Vouchers must be
 * limited, because each takes almost as much memory as an event.
 */
import { expect, test } from "vitest";
import { newSyncEvent } from "../../src/nara/events/sync-event.ts";
import { createLedger } from "../../src/nara/ledger/ledger.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import { nowNs, repeat, trusting } from "./attacked-nara.ts";

test("the number of untrusted vouchers is capped across all events", () => {
  const ledger = createLedger({ capacity: 100, tierOf: trusting("bob") });
  const reports = repeat(10, (index) => {
    const report = {
      observer: "carol",
      subject: `key-${index}`,
      type: "first-seen",
      importance: 3n,
    };
    return newSyncEvent("observation", nowNs, { ...report, start_time: 1n });
  });
  const vouchForAll = (voucher: string): void => {
    for (const report of reports) addEvent(ledger, report, { proof: "vouched", voucher });
  };
  const vouchers = () => reports.flatMap(({ id }) => ledger.trustOf(id)?.vouchers ?? []);
  for (let index = 0; index < 30; index++) vouchForAll(`key-${index + 10}`);
  expect(vouchers()).toHaveLength(reports.length + 50);
  ledger.removeNaras(["key-0"]);
  vouchForAll("mallory");
  expect(vouchers()).toHaveLength(reports.length + 50);
  vouchForAll("bob");
  expect(vouchers().filter((name) => name === "bob")).toHaveLength(reports.length);
});
