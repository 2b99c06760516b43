/** Which event a full ledger evicts. "Hearsay" is an unsigned event for which a peer vouches. */

import { expect, test } from "vitest";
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
import { createLedger } from "./ledger.ts";

test("events that mention unknown naras are evicted first, until those naras become known", () => {
  const known = new Set(["alice", "bob"]);
  const ledger = createLedger({ capacity: 2, isKnown: (name) => known.has(name) });
  const ofStranger = tease(5n, "alice", "stranger");
  const ofNewcomer = tease(6n, "alice", "newcomer");
  for (const event of [ofStranger, ofNewcomer, ping(1n)]) addEvent(ledger, event);
  expect(ledger.events()).toEqual([ofNewcomer, ping(1n)]);
  expect(addEvent(ledger, ofStranger)).toMatchObject({ error: "ledger_full" });
  known.add("newcomer");
  addEvent(ledger, tease(8n));
  expect(ledger.events()).toEqual([ofNewcomer, tease(8n)]);
});

test("in a full ledger observations displace less important events", () => {
  const ledger = ledgerOf(2, ping(1n), ping(2n), change(3n), restart(4n));
  expect(ledger.events()).toEqual([change(3n), restart(4n)]);
});

test("eviction skips events of the highest importance", () => {
  const important = restart(1n);
  const ledger = ledgerOf(3, important, tease(2n), tease(3n), tease(4n));
  expect(ledger.events()).toEqual([important, tease(3n), tease(4n)]);
});

test("events about Sybil identities never displace events about known naras", () => {
  const isKnown = (name: string) => !name.startsWith("invented");
  const ledger = createLedger({ capacity: 3, isKnown, tierOf: trustedIf(isKnown) });
  const invented = (tsNs: bigint) => restart(tsNs, "alice", `invented-${tsNs}`);
  for (const event of [invented(1n), invented(2n), tease(3n), ping(4n), ping(5n)]) {
    expect(addEvent(ledger, event).ok).toBe(true);
  }
  expect(addEvent(ledger, invented(9n))).toMatchObject({ error: "ledger_full" });
  expect(ledger.events()).toEqual([tease(3n), ping(4n), ping(5n)]);
});

test("events that mention untrusted naras displace others only up to a quarter of the ledger", () => {
  const tierOf = trustedIf((name) => name !== "visitor");
  const ledger = createLedger({ capacity: 100, tierOf });
  const ofVisitor = (tsNs: bigint) => restart(tsNs, "alice", "visitor");
  const countVisits = () => ledger.targeting("observation", "visitor").length;
  for (const event of times(100, tease)) addEvent(ledger, event);
  for (const event of times(200, ofVisitor)) addEvent(ledger, event);
  expect(countVisits()).toBe(26);
  for (const event of times(300, tease)) addEvent(ledger, event);
  expect([countVisits(), ledger.count()]).toEqual([25, 100]);
});

test("observations about untrusted naras never block a hey_there", () => {
  const ledger = createLedger({ capacity: 3, tierOf: () => "new" });
  for (const event of times(3, restart)) addEvent(ledger, event);
  const heyThere = newSyncEvent("hey-there", 4n, { From: "visitor", PublicKey: "key" });
  expect(addEvent(ledger, heyThere).ok).toBe(true);
  expect(ledger.events()).toEqual([restart(2n), restart(3n), heyThere]);
});

test("what a newcomer reports about others does not displace what trusted naras report about it", () => {
  const ledger = createLedger({ capacity: 4, tierOf: trustedIf((name) => name === "resident") });
  const aboutVisitor = [
    restart(1n, "resident", "visitor"),
    newSyncEvent("checkpoint", 2n, { subject: "visitor", as_of_time: 1n }),
  ];
  for (const event of aboutVisitor) addEvent(ledger, event);
  for (const event of times(20, (tsNs) => restart(tsNs + 100n, "visitor", `invented-${tsNs}`))) {
    addEvent(ledger, event);
  }
  expect(aboutVisitor.filter(({ id }) => ledger.has(id))).toEqual(aboutVisitor);
});

test("the newcomer with the most events loses one first, regardless of timestamps", () => {
  const ledger = createLedger({ capacity: 4, tierOf: () => "new" });
  const heyThere = (tsNs: bigint, from: string) =>
    newSyncEvent("hey-there", tsNs, { From: from, PublicKey: "key" });
  const first = heyThere(1n, "visitor");
  addEvent(ledger, first);
  for (const event of times(20, (tsNs) => heyThere(tsNs + 100n, "flood"))) addEvent(ledger, event);
  expect(addEvent(ledger, heyThere(99n, "flood"))).toMatchObject({ error: "ledger_full" });
  const second = heyThere(2n, "another visitor");
  expect(addEvent(ledger, second)).toMatchObject({ ok: true });
  expect(ledger.has(first.id)).toBe(true);
});

test("fresh Sybil identities cannot displace newcomers of the tier stayed", () => {
  const ledger = createLedger({
    capacity: 5,
    tierOf: (name) => (name === "visitor" ? "stayed" : "new"),
  });
  const heyThere = (tsNs: bigint, from: string) =>
    newSyncEvent("hey-there", tsNs, { From: from, PublicKey: "key" });
  const visit = [heyThere(1n, "visitor"), heyThere(2n, "visitor")];
  for (const event of visit) addEvent(ledger, event);
  for (const event of times(20, (tsNs) => heyThere(tsNs + 100n, `invented-${tsNs}`))) {
    addEvent(ledger, event);
  }
  expect(visit.filter(({ id }) => ledger.has(id))).toEqual(visit);
});

test.for(["new", "stayed"] as const)(
  "identities of the tier %s cannot displace a nara that has returned after a day",
  (tier) => {
    const ledger = createLedger({
      capacity: 100,
      tierOf: (name) => (name.startsWith("invented") ? tier : name === "bob" ? "trusted" : "new"),
      daysKnownOf: (name) => (name === "alice" ? 1 : 0),
    });
    const teases = times(70, (tsNs) => tease(tsNs));
    const flood = times(500, (tsNs) => tease(tsNs + 100n, `invented-${tsNs}`));
    for (const event of [...teases, ...flood]) addEvent(ledger, event);
    expect(teases.filter(({ id }) => ledger.has(id))).toEqual(teases);
  },
);

test("the reports about a regular visitor and its teases do not crowd each other out", () => {
  const ledger = createLedger({
    capacity: 10,
    tierOf: (name) => (name === "bob" ? "stayed" : "trusted"),
  });
  const reports = times(20, (tsNs) => signed(change(tsNs)));
  const teases = times(20, (tsNs) => tease(tsNs + 100n, "bob", "alice"));
  for (const event of [...reports, ...teases]) addEvent(ledger, event);
  expect(ledger.events()).toEqual([...reports.slice(-5), ...teases.slice(-5)]);
  for (const event of times(20, (tsNs) => signed(change(tsNs + 200n)))) addEvent(ledger, event);
  expect(ledger.ofKind("social")).toEqual(teases.slice(-4));
});

test("checkpoints about untrusted naras take at most about a quarter of a full ledger", () => {
  const ledger = createLedger({
    capacity: 100,
    tierOf: trustedIf((name) => !name.startsWith("invented")),
  });
  const checkpoint = (tsNs: bigint) =>
    newSyncEvent("checkpoint", tsNs, { subject: `invented-${tsNs % 10n}`, as_of_time: 1n });
  for (const event of times(100, tease)) addEvent(ledger, event);
  for (const event of times(200, checkpoint)) addEvent(ledger, event);
  expect(ledger.ofKind("checkpoint").length).toBe(26);
});

test("an event that would be evicted immediately is rejected", () => {
  const ledger = ledgerOf(2, restart(1n), tease(5n));
  let addedCount = 0;
  ledger.onAdd(() => addedCount++);
  expect(addEvent(ledger, tease(4n))).toMatchObject({ error: "ledger_full" });
  expect(addEvent(ledger, ping(6n))).toMatchObject({ error: "ledger_full" });
  expect(addedCount).toBe(0);
});

test("evicting an event does not change the order of the others", () => {
  const ledger = ledgerOf(3, tease(30n), tease(10n), tease(20n), tease(40n));
  expect(ledger.events()).toEqual([tease(30n), tease(20n), tease(40n)]);
});

test("a ledger without capacity stores nothing", () => {
  expect(ledgerOf(0, restart(1n), tease(1n)).count()).toBe(0);
  expect(ledgerOf(-4, restart(1n)).count()).toBe(0);
});

test("hearsay from an untrusted nara is evicted before all proven events", () => {
  const ledger = createLedger({ capacity: 3, ...allButMallory });
  for (const event of [ping(1n), tease(2n)]) addEvent(ledger, event);
  addEvent(ledger, restart(9n), hearsay("mallory"));
  addEvent(ledger, ping(3n, "carol", "dave"));
  expect(ledger.events()).toEqual([ping(1n), tease(2n), ping(3n, "carol", "dave")]);
  expect(addEvent(ledger, restart(9n), hearsay("mallory"))).toMatchObject({
    error: "ledger_full",
  });
});

test("a flood from one key does not displace hearsay for which a trusted nara vouches", () => {
  const ledger = createLedger({
    capacity: 12,
    tierOf: trustedIf((name) => name.startsWith("old")),
  });
  const reports = [restart(1n, "old-1", "old-2"), restart(2n, "old-1", "visitor")];
  for (const event of reports) addEvent(ledger, event, hearsay("mallory"));
  for (const event of reports) addEvent(ledger, event, hearsay("old-1"));
  for (const event of times(50, (tsNs) => tease(tsNs + 10n, "mallory", "old-1")))
    addEvent(ledger, event);
  expect(reports.filter(({ id }) => ledger.has(id))).toEqual(reports);
});

test("hearsay about a newcomer does not displace what trusted naras have signed about it", () => {
  const ledger = createLedger({ capacity: 4, tierOf: trustedIf((name) => name !== "bob") });
  addEvent(ledger, signed(restart(1n)));
  for (const event of times(10, (tsNs) => restart(tsNs + 10n)))
    addEvent(ledger, event, hearsay("carol"));
  expect(ledger.has(restart(1n).id)).toBe(true);
});

test("proven observations displace hearsay first, whatever its age", () => {
  const ledger = createLedger({ capacity: 100 });
  for (const event of times(20, (ts) => restart(ts + 50n)))
    addEvent(ledger, event, hearsay("carol"));
  expect(addEvent(ledger, restart(1n))).toMatchObject({ value: { removed: restart(51n) } });
});
