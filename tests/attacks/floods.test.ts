/**
 * Tests event floods, and out-of-range timestamps and values
 * (docs/reference/protocol/events-and-ledger.md §5, §7, Traps).
 */
import { expect, test } from "vitest";
import { maxBatchEvents } from "../../src/nara/base/limits.ts";
import { newSyncEvent } from "../../src/nara/events/sync-event.ts";
import {
  allOrigins,
  bob,
  carol,
  createAttackedNara,
  dave,
  mallory,
  missingPayload,
  nowNs,
  nowS,
  repeat,
  restartPayload,
  type SigningNara,
  secondsNs,
  teasePayload,
  trusting,
  withoutSignature,
} from "./attacked-nara.ts";

const zineOf = (from: string) => ({ path: "zine", from }) as const;

test("events from the future are dropped on every path, even at the limit of int64", async () => {
  for (const origin of allOrigins) {
    const nara = createAttackedNara();
    const dated = [nowNs + secondsNs(60) + 1n, nowNs + secondsNs(86_400), 2n ** 63n - 1n].map(
      (tsNs) => mallory.signEvent("social", { ...teasePayload, actor: "mallory" }, tsNs),
    );
    expect(await nara.ingest(dated, origin)).toEqual({ added: 0, dropped: { future: 3 } });
    const early = [-1n, -(2n ** 63n), 1n].map((tsNs) =>
      mallory.signEvent("social", { ...teasePayload, actor: "mallory" }, tsNs),
    );
    expect(await nara.ingest(early, origin)).toEqual({ added: 0, dropped: { out_of_range: 3 } });
  }
});

test("an event up to a minute in the future is accepted, to allow for clock skew", async () => {
  const nara = createAttackedNara();
  const event = bob.signEvent("social", { ...teasePayload, actor: "bob" }, nowNs + secondsNs(60));
  expect((await nara.ingest([event])).added).toBe(1);
});

test("out-of-range values are dropped, both in signed events and in hearsay", async () => {
  const absurd = [
    { ...restartPayload, start_time: nowS + 3600n },
    { ...restartPayload, start_time: 2n ** 63n - 1n },
    { ...restartPayload, start_time: -1n },
    { ...restartPayload, restart_num: -1n },
    { ...restartPayload, restart_num: 2n ** 62n },
    { ...restartPayload, last_restart: nowS + 3600n },
    { ...restartPayload, importance: 9n },
    { ...missingPayload, observer_uptime: 2n ** 64n - 1n },
    { ...missingPayload, online_state: "DANCING" },
  ].map((payload) => mallory.signEvent("observation", { ...payload, observer: "mallory" }));
  const pings = [0, -1, Number.NaN, 1e308].map((rtt) =>
    mallory.signEvent("ping", { observer: "mallory", target: "carol", rtt }),
  );
  const nara = createAttackedNara();
  const signed = await nara.ingest([...absurd, ...pings], zineOf("mallory"));
  expect(signed).toEqual({ added: 0, dropped: { out_of_range: 6, invalid: 7 } });
  const unsigned = await nara.ingest(absurd.map(withoutSignature), zineOf("mallory"));
  expect(unsigned).toEqual({ added: 0, dropped: { out_of_range: 5, invalid: 4 } });
  expect(nara.ledger.count()).toBe(0);
});

test("forged pings do not replace the stored pings of a target", async () => {
  const nara = createAttackedNara();
  const honest = repeat(5, (index) =>
    bob.signEvent(
      "ping",
      { observer: "bob", target: "carol", rtt: 20 },
      nowNs - secondsNs(index + 1),
    ),
  );
  await nara.ingest(honest);
  const ahead = (observer: string, index: number) =>
    mallory.signEvent(
      "ping",
      { observer, target: "carol", rtt: 1 },
      nowNs + secondsNs(3600) + BigInt(index),
    );
  const flood = [
    ...repeat(100, (index) => ahead("mallory", index)),
    ...repeat(100, (index) =>
      withoutSignature(
        mallory.signEvent("ping", { observer: `ghost-${index}`, target: "carol", rtt: 1 }),
      ),
    ),
    ...repeat(100, (index) =>
      mallory.signEvent(
        "ping",
        { observer: "bob", target: "carol", rtt: 1 },
        nowNs + BigInt(index),
      ),
    ),
  ];
  expect(await nara.ingest(flood, zineOf("mallory"))).toEqual({
    added: 0,
    dropped: { future: 100, unsigned: 100, not_its_author: 100 },
  });
  expect(nara.ledger.targeting("ping", "carol").map(({ id }) => id)).toEqual(
    honest.map(({ id }) => id),
  );
});

test("only trusted naras can report about naras whose keys are unknown", async () => {
  const nara = createAttackedNara({ tierOf: trusting("bob") });
  const eventsAboutUnknown = ({ name, signEvent }: SigningNara) => [
    signEvent("observation", { ...restartPayload, observer: name, subject: `ghost-of-${name}` }),
    signEvent("ping", { observer: name, target: `ghost-of-${name}`, rtt: 5 }),
    signEvent("social", { ...teasePayload, actor: name, target: `ghost-of-${name}` }),
  ];
  expect(await nara.ingest(eventsAboutUnknown(mallory), zineOf("mallory"))).toEqual({
    added: 0,
    dropped: { unknown_subject: 3 },
  });
  expect((await nara.ingest(eventsAboutUnknown(bob), zineOf("mallory"))).added).toBe(3);
  expect((await nara.ingest(eventsAboutUnknown(carol), zineOf("bob"))).added).toBe(3);
});

test("reports of new naras about one subject are rate-limited, without affecting trusted naras", async () => {
  const nara = createAttackedNara({ tierOf: trusting("bob") });
  const flood = [mallory, dave].flatMap((liar) =>
    repeat(50, (index) =>
      liar.signEvent(
        "observation",
        { ...missingPayload, observer: liar.name },
        nowNs - BigInt(index),
      ),
    ),
  );
  expect(await nara.ingest(flood, zineOf("mallory"))).toEqual({
    added: 10,
    dropped: { rate_limited: 90 },
  });
  const report = bob.signEvent("observation", { ...missingPayload, observer: "bob" });
  expect(await nara.ingest([report], zineOf("bob"))).toEqual({ added: 1, dropped: {} });
});

test("hearsay can neither evict proven events from a full ledger nor block new ones", async () => {
  const nara = createAttackedNara({ capacity: 100 });
  const proven = repeat(80, (index) =>
    bob.signEvent("social", { ...teasePayload, actor: "bob" }, nowNs - secondsNs(index)),
  );
  await nara.ingest(proven);
  const stuffing = repeat(1000, (index) =>
    newSyncEvent("observation", nowNs - BigInt(index), {
      ...restartPayload,
      observer: "bob",
      subject: `ghost-${index}`,
    }),
  );
  const stuffed = await nara.ingest(stuffing, { path: "sync", from: "mallory" });
  expect(stuffed.dropped).toEqual({ ledger_full: 980 });
  expect(nara.ledger.count()).toBeLessThanOrEqual(100);
  expect(proven.every(({ id }) => nara.ledger.has(id))).toBe(true);
  const more = repeat(20, (index) =>
    carol.signEvent(
      "social",
      { ...teasePayload, actor: "carol", target: "bob" },
      nowNs - secondsNs(index),
    ),
  );
  expect((await nara.ingest(more)).added).toBe(20);
  expect([...proven, ...more].every(({ id }) => nara.ledger.has(id))).toBe(true);
  expect(nara.ledger.vouchedCount()).toBe(0);
});

test("hearsay that one nara repeats counts once", async () => {
  const nara = createAttackedNara();
  const hearsay = newSyncEvent("observation", nowNs, { ...missingPayload, observer: "bob" });
  for (const from of ["mallory", "mallory", "carol", "mallory"]) {
    await nara.ingest(Array(10).fill(hearsay), { path: "zine", from });
  }
  expect(nara.ledger.trustOf(hearsay.id)).toEqual({
    proof: "vouched",
    vouchers: ["mallory", "carol"],
  });
});

test("only the first batch of a zine with 100,000 events is verified, and the next zine is accepted", async () => {
  const nara = createAttackedNara({ capacity: 20_000 });
  const event = mallory.signEvent("social", { ...teasePayload, actor: "mallory" });
  const many = repeat(100_000, () => ({ ...event, id: "00".repeat(16) }));
  const result = await nara.ingest(many, zineOf("mallory"));
  expect(result).toEqual({
    added: 0,
    dropped: { id_mismatch: maxBatchEvents, too_many_entries: 100_000 - maxBatchEvents },
  });
  const counted = [...nara.drops.values()].reduce((sum, count) => sum + count, 0);
  expect(counted).toBe(100_000);
  const next = await nara.ingest(
    [bob.signEvent("social", { ...teasePayload, actor: "bob" })],
    zineOf("bob"),
  );
  expect(next).toEqual({ added: 1, dropped: {} });
});

test("critical events about Sybil identities do not evict those about known naras", async () => {
  const nara = createAttackedNara({ capacity: 100 });
  const honest = repeat(15, (index) =>
    bob.signEvent(
      "observation",
      { ...restartPayload, observer: "bob", restart_num: BigInt(index), last_restart: 0n },
      nowNs - secondsNs(1000 * index),
    ),
  );
  expect((await nara.ingest(honest, { path: "sync", from: "bob" })).added).toBe(15);
  const aboutSybils = repeat(300, (index) =>
    mallory.signEvent("observation", {
      ...restartPayload,
      observer: "mallory",
      subject: `ghost-${index}`,
    }),
  );
  await nara.ingest(aboutSybils, { path: "sync", from: "mallory" });
  expect(nara.ledger.count()).toBeLessThanOrEqual(100);
  expect(honest.filter(({ id }) => nara.ledger.has(id))).toHaveLength(15);
});

test("a flood of events from one key does not evict the events about other newcomers", async () => {
  const nara = createAttackedNara({ capacity: 100, tierOf: trusting("bob") });
  const session = [
    carol.signEvent("hey-there", { From: "carol", PublicKey: carol.publicKey }, nowNs - 9n),
    bob.signEvent("observation", { ...restartPayload, observer: "bob" }, nowNs - 8n),
    carol.signEvent("social", { ...teasePayload, actor: "carol", target: "bob" }, nowNs - 7n),
    carol.signEvent("chau", { From: "carol", PublicKey: carol.publicKey }, nowNs - 6n),
  ];
  expect((await nara.ingest(session)).added).toBe(session.length);
  const flood = repeat(300, (index) =>
    mallory.signEvent(
      "hey-there",
      { From: "mallory", PublicKey: mallory.publicKey },
      nowNs + BigInt(index),
    ),
  );
  // Hey_theres replace each other, so it takes teases to fill the ledger.
  const teases = repeat(300, (index) =>
    mallory.signEvent(
      "social",
      { ...teasePayload, actor: "mallory", target: "bob" },
      nowNs + BigInt(index),
    ),
  );
  await nara.ingest([...flood, ...teases], zineOf("mallory"));
  expect(nara.ledger.count()).toBe(100);
  expect(session.filter(({ id }) => nara.ledger.has(id))).toHaveLength(session.length);
  const late = dave.signEvent("hey-there", { From: "dave", PublicKey: dave.publicKey }, nowNs - 9n);
  expect((await nara.ingest([late])).added).toBe(1);
});

test("removing a nara with an empty name does not remove hearsay without an emitter", async () => {
  const nara = createAttackedNara();
  await nara.ingest([newSyncEvent("observation", nowNs, { ...missingPayload, observer: "bob" })], {
    path: "zine",
    from: "mallory",
  });
  expect(nara.ledger.removeNaras([""])).toBe(0);
  expect(nara.ledger.count()).toBe(1);
});

test("events that the personality ignores are not stored, whoever sends them", async () => {
  const nara = createAttackedNara({
    personality: { agreeableness: 50, sociability: 50, chill: 90 },
  });
  const events = [
    bob.signEvent("social", { ...teasePayload, actor: "bob", reason: "random" }),
    bob.signEvent("social", { ...teasePayload, actor: "bob", reason: "comeback" }),
    bob.signEvent("observation", { ...missingPayload, observer: "bob" }),
    bob.signEvent("observation", { ...restartPayload, observer: "bob" }),
  ];
  expect(await nara.ingest(events)).toEqual({ added: 3, dropped: { filtered: 1 } });
});

test("a copy of a restart report under another observer neither replaces nor blocks the original", async () => {
  const report = newSyncEvent("observation", nowNs, { ...restartPayload, observer: "bob" });
  const copy = mallory.signEvent("observation", { ...restartPayload, observer: "mallory" });
  expect(copy.id).toBe(report.id);
  const arrivals = [
    { event: report, from: "bob" },
    { event: copy, from: "mallory" },
  ];
  for (const order of [arrivals, arrivals.toReversed()]) {
    const nara = createAttackedNara({ tierOf: trusting("bob") });
    for (const { event, from } of order) await nara.ingest([event], { path: "sync", from });
    expect(nara.ledger.attestersOf(report.id)).toEqual(["bob"]);
  }
});
