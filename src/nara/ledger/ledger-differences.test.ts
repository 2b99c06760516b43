/**
 * Tests the deviations from the Go implementation that are listed in docs/reference/differences.md,
 * Ledger. "Hearsay" is an unsigned event for which a peer vouches, and a "pair" is an observer and
 * a subject.
 */

import { expect, test } from "vitest";
import { maxObservationsPerPair } from "../events/observation.ts";
import { newSyncEvent } from "../events/sync-event.ts";
import { addEvent } from "../testing/add-event.ts";
import {
  allButMallory,
  change,
  hearsay,
  ledgerOf,
  ping,
  restart,
  signed,
  tease,
  times,
  trustedIf,
} from "../testing/sample-ledger.ts";
import { createLedger, type Ledger } from "./ledger.ts";

test("a signed copy replaces an unsigned one, but not the other way round", () => {
  const ledger = ledgerOf(2, tease(1n), restart(2n));
  expect(addEvent(ledger, signed(tease(1n)))).toMatchObject({
    ok: true,
    value: { proof: "proven" },
  });
  expect(ledger.get(tease(1n).id)).toEqual(signed(tease(1n)));
  expect(addEvent(ledger, tease(1n))).toMatchObject({ error: "duplicate" });
  expect(addEvent(ledger, { ...signed(tease(1n)), sig: "b3RoZXI=" })).toMatchObject({
    error: "duplicate",
  });
});

test("a rejected observation displaces no other event", () => {
  const ledger = ledgerOf(100, ...times(maxObservationsPerPair, change));
  expect(addEvent(ledger, change(1n))).toMatchObject({ error: "duplicate" });
  expect(addEvent(ledger, change(99n), hearsay("carol"))).toMatchObject({ error: "outdated" });
  expect(ledger.count()).toBe(maxObservationsPerPair);
  expect(ledger.version()).toBe(0);
});

test("status changes do not displace the first-seen report of the same observer", () => {
  const payload = { observer: "alice", subject: "bob", type: "first-seen", start_time: 1n };
  const firstSeen = newSyncEvent("observation", 1n, { ...payload, importance: 3n });
  const ledger = ledgerOf(100, firstSeen, ...times(maxObservationsPerPair + 5, change));
  expect(ledger.has(firstSeen.id)).toBe(true);
  expect(ledger.count()).toBe(maxObservationsPerPair + 1);
});

test("the number of restarts of a pair is limited even without a checkpoint", () => {
  const ledger = ledgerOf(5000, ...times(1002, restart));
  expect(ledger.count()).toBe(1000);
  expect(ledger.has(restart(2n).id)).toBe(false);
  expect(ledger.has(restart(3n).id)).toBe(true);
});

test("new pings of one observer do not displace those of all others", () => {
  const ledger = ledgerOf(100, ...times(5, (tsNs) => ping(tsNs + 1000n)));
  for (const observer of ["carol", "dave", "erin", "frank"]) {
    expect(addEvent(ledger, ping(1n, observer)).ok, observer).toBe(true);
  }
  for (const ping6 of times(20, (tsNs) => ping(tsNs + 2000n))) addEvent(ledger, ping6);
  expect(ledger.ofKind("ping").map(({ payload }) => payload.observer)).toEqual([
    "carol",
    "dave",
    "erin",
    "frank",
    "alice",
  ]);
  expect(ledger.has(ping(2020n).id)).toBe(true);
});

test("if all observers have one ping, a new ping must be newer than the one that it displaces", () => {
  const observers = ["alice", "carol", "dave", "erin", "frank"];
  const ledger = ledgerOf(100, ...observers.map((name, index) => ping(BigInt(index + 10), name)));
  expect(addEvent(ledger, ping(9n, "grace"))).toMatchObject({ error: "outdated" });
  expect(addEvent(ledger, ping(20n, "grace"))).toMatchObject({ value: { removed: ping(10n) } });
  expect(addEvent(ledger, ping(12n, "frank"))).toMatchObject({ error: "outdated" });
  expect(addEvent(ledger, ping(21n, "frank"))).toMatchObject({
    value: { removed: ping(14n, "frank") },
  });
});

test("removing the nara with the empty name removes nothing", () => {
  const ledger = ledgerOf(10, tease(1n), restart(2n));
  expect(ledger.removeNaras([""])).toBe(0);
  expect(ledger.count()).toBe(2);
});

test("trusted hearsay about a restart outlives pings, but no signed report", () => {
  const ledger = ledgerOf(2, ping(8n));
  addEvent(ledger, restart(5n), hearsay("carol"));
  expect(addEvent(ledger, change(1n))).toMatchObject({ value: { removed: ping(8n) } });
  expect(addEvent(ledger, change(2n))).toMatchObject({ value: { removed: restart(5n) } });
});

test("trusted hearsay displaces the untrusted hearsay of its pair first", () => {
  const ledger = createLedger({ capacity: 100, ...allButMallory });
  addEvent(ledger, change(1n), hearsay("carol"));
  for (const event of times(19, (tsNs) => change(tsNs + 10n)))
    addEvent(ledger, event, hearsay("mallory"));
  expect(addEvent(ledger, change(50n), hearsay("carol"))).toMatchObject({
    value: { removed: change(11n) },
  });
});

test("hearsay of an untrusted nara displaces no other hearsay of the same pair", () => {
  const ledger = createLedger({ capacity: 100, ...allButMallory });
  const changes = times(maxObservationsPerPair, change);
  for (const event of changes) addEvent(ledger, event, hearsay("carol"));
  expect(addEvent(ledger, change(50n), hearsay("mallory"))).toMatchObject({ error: "outdated" });
  expect(ledger.events()).toEqual(changes);
});

test("of two observations with the same id, the copy from a trusted nara wins", () => {
  const copy = { ...restart(1n, "mallory"), emitter: "mallory", sig: "c2ln" };
  const additions = [
    (ledger: Ledger) => addEvent(ledger, restart(1n), hearsay("carol")),
    (ledger: Ledger) => addEvent(ledger, copy),
  ];
  for (const order of [additions, additions.toReversed()]) {
    const ledger = createLedger({ capacity: 10, ...allButMallory });
    for (const add of order) add(ledger);
    expect(ledger.events()).toEqual([restart(1n)]);
    expect(ledger.attestersOf(copy.id)).toEqual(["carol"]);
  }
});

test("a tampered copy from an untrusted nara does not block the genuine observation", () => {
  const ledger = createLedger({ capacity: 10, tierOf: trustedIf((name) => name === "carol") });
  addEvent(ledger, restart(1n, "invented"), hearsay("mallory"));
  addEvent(ledger, restart(1n), hearsay("carol"));
  addEvent(ledger, restart(2n, "invented"), hearsay("mallory"));
  addEvent(ledger, signed(restart(2n)));
  expect(ledger.events()).toEqual([restart(1n), signed(restart(2n))]);
});

test("hearsay displaces no proven observation of its pair", () => {
  const changes = times(maxObservationsPerPair, change);
  const ledger = ledgerOf(100, ...changes);
  expect(addEvent(ledger, change(50n), hearsay("carol"))).toMatchObject({ error: "outdated" });
  expect(ledger.events()).toEqual(changes);
});

test("untrusted hearsay of a restart does not lift the limit of its pair", () => {
  const ledger = createLedger({ capacity: 100, ...allButMallory });
  addEvent(ledger, restart(1n), hearsay("mallory"));
  for (const event of times(30, change)) addEvent(ledger, event, hearsay("carol"));
  expect(ledger.count()).toBe(maxObservationsPerPair + 1);
});

test("the number of hearsay observations of a pair is limited too", () => {
  const ledger = createLedger({ capacity: 100 });
  for (const event of times(21, change)) addEvent(ledger, event, hearsay("carol"));
  expect(ledger.count()).toBe(maxObservationsPerPair);
  expect(ledger.has(change(1n).id)).toBe(false);
});

test("each voucher is listed once, and a proven copy has no vouchers", () => {
  const ledger = createLedger({ capacity: 10 });
  for (const voucher of ["carol", "dave", "carol"]) addEvent(ledger, change(1n), hearsay(voucher));
  expect(ledger.trustOf(change(1n).id)).toEqual({
    proof: "vouched",
    vouchers: ["carol", "dave"],
  });
  expect(ledger.vouchedCount()).toBe(1);

  const removed: unknown[] = [];
  ledger.onRemove(({ event, reason, proof, vouchers }) =>
    removed.push([event, reason, proof, vouchers]),
  );
  expect(addEvent(ledger, signed(change(1n))).ok).toBe(true);
  expect(removed).toEqual([[change(1n), "exchanged", "vouched", ["carol", "dave"]]]);
  expect(ledger.trustOf(change(1n).id)).toEqual({ proof: "proven", vouchers: [] });
  expect(addEvent(ledger, change(1n), hearsay("erin"))).toMatchObject({ error: "duplicate" });
  expect(ledger.vouchedCount()).toBe(0);
});

test("at most 64 untrusted vouchers are listed for one event", () => {
  const ledger = createLedger({ capacity: 1000, tierOf: () => "new" });
  for (const index of Array(100).keys()) addEvent(ledger, change(1n), hearsay(`peer-${index}`));
  expect(ledger.trustOf(change(1n).id)?.vouchers).toHaveLength(64);
});

test("a trusted voucher is listed even after 64 others", () => {
  const ledger = createLedger({
    capacity: 1000,
    tierOf: trustedIf((name) => !name.startsWith("peer")),
  });
  addEvent(ledger, change(1n), hearsay("dave"));
  for (const index of Array(100).keys()) addEvent(ledger, change(1n), hearsay(`peer-${index}`));
  addEvent(ledger, change(1n), hearsay("carol"));
  expect(ledger.attestersOf(change(1n).id)).toContain("carol");
});
