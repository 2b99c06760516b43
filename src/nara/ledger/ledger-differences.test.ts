/**
 * Tests the deviations from the Go implementation that are listed in docs/reference/differences.md,
 * Ledger. "Hearsay" is an unsigned event for which a peer vouches, and a "pair" is an observer and
 * a subject.
 */

import { expect, test } from "vitest";
import type { TierOf } from "../base/tiers.ts";
import { maxObservationsPerPair } from "../events/observation.ts";
import { newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { addEvent } from "../testing/add-event.ts";
import { createLedger, type Ledger } from "./ledger.ts";

const tease = (tsNs: bigint, actor = "alice", target = "bob") =>
  newSyncEvent("social", tsNs, { type: "tease", actor, target });
const ping = (tsNs: bigint, observer = "alice", target = "bob") =>
  newSyncEvent("ping", tsNs, { observer, target, rtt: 5 });
const restart = (tsNs: bigint, observer = "alice", subject = "bob") =>
  newSyncEvent("observation", tsNs, {
    observer,
    subject,
    type: "restart",
    importance: 3n,
    restart_num: tsNs,
    start_time: 1n,
  });
const change = (tsNs: bigint, observer = "alice", subject = "bob") =>
  newSyncEvent("observation", tsNs, {
    observer,
    subject,
    type: "status-change",
    importance: 2n,
    online_state: "ONLINE",
  });
const signed = (event: SyncEvent): SyncEvent => ({ ...event, emitter: "alice", sig: "c2ln" });
const hearsay = (voucher: string) => ({ proof: "vouched", voucher }) as const;
const trustedIf =
  (isTrusted: (name: string) => boolean): TierOf =>
  (name) =>
    isTrusted(name) ? "trusted" : "new";
const allButMallory = { tierOf: trustedIf((name) => name !== "mallory") };
const ledgerOf = (capacity: number, ...events: readonly SyncEvent[]): Ledger => {
  const ledger = createLedger({ capacity });
  for (const event of events) addEvent(ledger, event);
  return ledger;
};
const times = (count: number, event: (tsNs: bigint) => SyncEvent): readonly SyncEvent[] =>
  Array.from({ length: count }, (_, index) => event(BigInt(index + 1)));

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

test("proven observations displace hearsay first, whatever its age", () => {
  const ledger = createLedger({ capacity: 100 });
  for (const event of times(20, (ts) => restart(ts + 50n)))
    addEvent(ledger, event, hearsay("carol"));
  expect(addEvent(ledger, restart(1n))).toMatchObject({ value: { removed: restart(51n) } });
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
