import { describe, expect, test } from "vitest";
import { nsOfS, secondsOf } from "../base/nanoseconds.ts";
import { markedTimeNs } from "../events/presence.ts";
import { heartbeatPayload } from "../events/social.ts";
import { newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { addEvent } from "../testing/add-event.ts";
import { changeAt, reportAt, restartAt, saidAt } from "../testing/reports-about-bob.ts";
import { createLedger } from "./ledger.ts";

const range = (from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, index) => from + index);
const ns = (atS: number) => nsOfS(BigInt(atS));

/** How to make an event of each series, and which of those from seconds 1 to 30 are retained. */
const allSeries: [string, (atS: number) => SyncEvent, number[]][] = [
  ["heartbeats", (atS) => newSyncEvent("social", ns(atS), heartbeatPayload("bob")), range(28, 30)],
  [
    "another nara's heartbeats",
    (atS) => newSyncEvent("social", ns(atS), heartbeatPayload("ana")),
    range(28, 30),
  ],
  ["starts", (atS) => saidAt(atS, "hey-there"), [1, ...range(21, 30)]],
  [
    "reconnects",
    (atS) => newSyncEvent("hey-there", markedTimeNs(ns(atS)), { From: "bob", PublicKey: "key" }),
    [29, 30],
  ],
  ["chaus", (atS) => saidAt(atS, "chau"), range(21, 30)],
  [
    "pings",
    (atS) => newSyncEvent("ping", ns(atS), { observer: "ana", target: "bob", rtt: 1 }),
    range(26, 30),
  ],
  ["status changes", (atS) => changeAt(atS, "ONLINE"), range(11, 30)],
  ["signed restarts", (atS) => restartAt(atS, atS), range(11, 30)],
  [
    "first sightings",
    (atS) => reportAt(atS, { type: "first-seen", start_time: 1n }),
    [1, ...range(12, 30)],
  ],
];

describe.for(allSeries)("%s", ([, eventAt, retainedS]) => {
  const events = range(1, 30).map((atS) => eventAt(atS));

  test("the same ones are retained in either order of arrival, and the others stay out", () => {
    for (const arrivals of [events, events.toReversed()]) {
      const ledger = createLedger({ capacity: 100 });
      for (const event of arrivals) addEvent(ledger, event);
      expect(ledger.since(0n).map(({ tsNs }) => secondsOf(tsNs))).toEqual(retainedS);
      for (const event of events.filter(({ id }) => !ledger.has(id))) {
        expect(ledger.isOutdated(event)).toBe(true);
        expect(addEvent(ledger, event)).toMatchObject({ error: "outdated" });
      }
      expect(ledger.isOutdated(eventAt(31))).toBe(false);
    }
  });
});

test("a series displaces neither another series nor an old tease", () => {
  const capacity = 1 + allSeries.flatMap(([, , retainedS]) => retainedS).length;
  const ledger = createLedger({ capacity });
  const reasons = new Set<string>();
  ledger.onRemove(({ reason }) => reasons.add(reason));
  const tease = newSyncEvent("social", 1n, { type: "tease", actor: "ana", target: "bob" });
  addEvent(ledger, tease);
  for (const atS of range(1, 30))
    for (const [, eventAt] of allSeries) addEvent(ledger, eventAt(atS));
  expect([ledger.has(tease.id), ledger.count(), ...reasons]).toEqual([true, capacity, "replaced"]);
});

test("a report does not displace one of the same age", () => {
  const ledger = createLedger({ capacity: 100 });
  for (const atS of range(1, 20)) addEvent(ledger, changeAt(atS, "ONLINE"));
  expect(addEvent(ledger, changeAt(1, "MISSING"))).toMatchObject({ error: "outdated" });
});

test.each([
  ["their unsigned copies", (atS: number) => restartAt(atS, atS)],
  ["copies by other observers", (atS: number) => restartAt(atS, atS, `observer-${atS}`)],
  ["other unsigned reports", (atS: number) => restartAt(atS, 100 + atS)],
])("signed reports stay within their limit when they follow %s", (_, earlierAt) => {
  const ledger = createLedger({ capacity: 1000 });
  for (const event of range(1, 90).map(earlierAt))
    addEvent(ledger, { ...event, emitter: "", sig: "" }, { proof: "vouched", voucher: "carol" });
  for (const atS of range(1, 90)) addEvent(ledger, restartAt(atS, atS));
  const signed = ledger.since(0n).filter(({ sig }) => sig !== "");
  expect(signed.map(({ tsNs }) => secondsOf(tsNs))).toEqual(range(71, 90));
});
