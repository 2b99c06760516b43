import { expect, test } from "vitest";
import { msOf } from "../../../nara/base/nanoseconds.ts";
import { newSyncEvent, type SyncEvent } from "../../../nara/events/sync-event.ts";
import { createLedger } from "../../../nara/ledger/ledger.ts";
import { createProjections } from "../../../nara/projections/projections.ts";
import { addEvent } from "../../../nara/testing/add-event.ts";
import { unlimited } from "../../../nara/testing/unlimited-clout.ts";
import { createWatchedLives } from "../../../nara/testing/watched-lives.ts";
import { createIgnoredEvents } from "../../../nara/trust/ignored-events.ts";
import { createVirtualClock } from "../../../simulation/virtual-clock.ts";
import { openGate } from "../../testing/open-gate.ts";
import type { RecalledEvent } from "./event-filter.ts";
import { type EventQuery, eventPage } from "./event-pages.ts";
import { explainBeliefs, explainEvent, maxReasonsShown } from "./explanations.ts";
import { createTimeline } from "./timeline.ts";

const s = 1_000_000_000n;
const everything: EventQuery = { limit: 10 };
const giver = { soulText: "s", personality: { agreeableness: 50, sociability: 50, chill: 50 } };

/**
 * Creates a ledger with these events, and the queries over it. The virtual clock is set to 2026.
 */
function memoryOf(events: readonly SyncEvent[], capacity = 1000, personality = giver.personality) {
  const clock = createVirtualClock();
  const ledger = createLedger({ capacity });
  const projections = createProjections(ledger, giver, unlimited);
  const { lives, passUntil } = createWatchedLives(msOf(clock.nowNs()), { ledger });
  const ignoredEvents = createIgnoredEvents("me");
  for (const event of events) addEvent(ledger, event);
  const nara = {
    personality,
    me: { name: "ann" },
    clock,
    ledger,
    lives,
    projections,
    ignoredEvents,
    ingestion: { arrivalOf: () => ({ path: "zine" as const, from: "bob" }) },
  };
  const timeline = createTimeline(nara, openGate);
  return {
    clock,
    ledger,
    lives,
    passUntil,
    ignoredEvents,
    recall: {
      event: (id: string) => explainEvent(id, nara),
      beliefs: (name: string) => explainBeliefs(name, nara),
      page: (query: EventQuery) => eventPage(query, timeline, nara),
    },
  };
}

const tease = (atS: number, actor: string, target: string): SyncEvent =>
  newSyncEvent("social", BigInt(atS) * s, { type: "tease", actor, target, reason: "random" });
const chau = (atS: number, name: string): SyncEvent =>
  newSyncEvent("chau", BigInt(atS) * s, { From: name, PublicKey: "k" });

/** Reads all pages of a query. */
function readAllPages(recall: ReturnType<typeof memoryOf>["recall"], query: EventQuery) {
  const entries: RecalledEvent[] = [];
  let cursor: string | undefined;
  for (let pages = 0; pages < 100; pages++) {
    const page = recall.page({ ...query, cursor });
    entries.push(...page.entries);
    if (page.cursor === undefined) break;
    cursor = page.cursor;
  }
  return entries;
}

test("pagination returns every event once, newest first", () => {
  const events = Array.from({ length: 95 }, (_, index) =>
    tease(1000 + index, "ann", `bob-${index}`),
  );
  const { recall } = memoryOf(events);
  const entries = readAllPages(recall, everything);
  expect(entries.map(({ id }) => id)).toEqual(events.map(({ id }) => id).toReversed());
});

test("an event is found by its id, and an unknown id returns undefined", () => {
  const event = tease(1000, "ann", "bob");
  const { recall } = memoryOf([event]);
  expect(recall.event(event.id)).toMatchObject({ id: event.id, atMs: 1_000_000, actor: "ann" });
  expect(recall.event("unknown")).toBeUndefined();
});

test("an event counts as this nara's if this nara is its actor or target", () => {
  // The ledger belongs to ann.
  const missing = (observer: string, subject: string) => {
    const payload = { observer, subject, type: "status-change", online_state: "MISSING" };
    return newSyncEvent("observation", 1000n * s, { ...payload, importance: 2n }) as SyncEvent;
  };
  const isMine = (event: SyncEvent) => memoryOf([event]).recall.event(event.id)?.isMine;
  expect(isMine(tease(1000, "ann", "bob"))).toBe(true);
  expect(isMine(tease(1000, "bob", "ann"))).toBe(true);
  expect(isMine(tease(1000, "anna", "bob"))).toBe(false);
  expect(isMine(missing("bob", "ann"))).toBe(true);
  expect(isMine(missing("ann", "bob"))).toBe(false);
});

test("an ignored tease is listed in its place, on exactly one page, with the trait", () => {
  const stored = [999, 1000, 1001].map((atS) => tease(atS, "ann", "bob"));
  const { recall, ignoredEvents } = memoryOf(stored, 1000, { ...giver.personality, chill: 90 });
  const event = { ...tease(1000, "ann", "me"), id: "f".repeat(32) };
  ignoredEvents.add(event);
  expect(recall.event(event.id)).toMatchObject({ isHearsay: false, objection: "chill" });
  const entries = readAllPages(recall, { ...everything, limit: 1 });
  expect(entries.map(({ objection }) => objection)).toEqual([
    undefined,
    undefined,
    "chill",
    undefined,
  ]);
});

test("events with equal timestamps appear exactly once across pages", () => {
  const events = Array.from({ length: 47 }, (_, index) => tease(1000, "ann", `bob-${index}`));
  const { recall } = memoryOf([...events, tease(999, "ann", "bob"), tease(1001, "ann", "bob")]);
  const ids = readAllPages(recall, { ...everything, limit: 5 }).map(({ id }) => id);
  expect(ids).toHaveLength(49);
  expect(new Set(ids).size).toBe(49);
});

test("new events between two requests neither repeat nor hide older ones", () => {
  const { recall, ledger } = memoryOf([1, 2, 3, 4].map((at) => tease(at, "ann", "bob")));
  const first = recall.page({ ...everything, limit: 2 });
  addEvent(ledger, tease(9, "late", "comer"));
  const second = recall.page({ ...everything, limit: 2, cursor: first.cursor });
  expect(second.entries.map(({ atMs }) => atMs)).toEqual([2000, 1000]);
  expect(second.cursor).toBeUndefined();
});

test("only events of the requested categories and naras are returned", () => {
  const { recall } = memoryOf([
    tease(1, "ann", "bob"),
    tease(2, "carla", "annabel"),
    tease(3, "carla", "bob"),
    chau(4, "ann"),
  ]);
  const search = (query: Partial<EventQuery>) =>
    recall.page({ ...everything, ...query }).entries.map(({ atMs }) => atMs / 1000);
  expect(search({ categories: ["presence"] })).toEqual([4]);
  expect(search({ categories: ["presence", "social"] })).toEqual([4, 3, 2, 1]);
  expect(search({ nara: "ann" })).toEqual([4, 1]);
  expect(search({ nara: "bob", categories: ["social"] })).toEqual([3, 1]);
  expect(search({ nara: "nobody" })).toEqual([]);
});

test("evicting the event at the cursor hides no older event", () => {
  const { recall, ledger } = memoryOf([chau(1, "ann"), chau(2, "bob")]);
  const { cursor } = recall.page({ limit: 1 });
  ledger.removeNaras(["bob"]);
  expect(recall.page({ limit: 1, cursor }).entries).toMatchObject([{ actor: "ann" }]);
});

test("an invalid cursor starts at the first page, and the page size is limited", () => {
  const { recall } = memoryOf(
    Array.from({ length: 600 }, (_, index) => tease(index + 1, "ann", "bob")),
  );
  for (const cursor of ["-", "1", "1+2+3", "9".repeat(40)]) {
    expect(recall.page({ ...everything, cursor }).entries[0]?.atMs).toBe(600_000);
  }
  expect(recall.page({ ...everything, limit: 1e9 }).entries).toHaveLength(500);
});

test("hearsay is marked", () => {
  const { recall, ledger } = memoryOf([]);
  addEvent(ledger, tease(1, "ann", "bob"), { proof: "vouched", voucher: "carla" });
  expect(recall.page(everything).entries[0]?.isHearsay).toBe(true);
});

test("each belief comes with its summary, and with the later events that changed it", async () => {
  const { clock, ledger, lives, passUntil, recall } = memoryOf([]);
  const nowS = Number(clock.nowNs() / s);
  const report = newSyncEvent("observation", clock.nowNs() - 100n * s, {
    observer: "carla",
    subject: "bob",
    type: "restart",
    importance: 3n,
    start_time: 1000n,
    restart_num: 4n,
    last_restart: 5000n,
  });
  const heyThere = newSyncEvent("hey-there", clock.nowNs(), { From: "bob", PublicKey: "k" });
  for (const event of [chau(nowS - 10, "bob"), heyThere]) {
    addEvent(ledger, event);
    lives.recordEvent({ ...event, emitter: "bob" });
  }
  addEvent(ledger, report);
  passUntil((nowS + 5) * 1000);
  await clock.pass({ seconds: 5 });

  const beliefs = recall.beliefs("bob");
  expect(beliefs.map(({ belief }) => belief)).toEqual([
    "online",
    "start-time",
    "restarts",
    "last-restart",
    "uptime",
    "clout",
  ]);
  expect(beliefs.find(({ belief }) => belief === "restarts")).toMatchObject({
    value: 5,
    summary: { source: "reports", value: 4 },
    reasons: [{ id: heyThere.id, value: 5 }],
  });
  expect(recall.beliefs("nobody").every(({ total }) => total === 0)).toBe(true);
});

test("clout is explained by the newest teases, whose points add up to it", () => {
  const nowS = Number(memoryOf([]).clock.nowNs() / s);
  const teases = Array.from({ length: 100 }, (_, index) => tease(nowS - index, "ann", "bob"));
  const cloutAfter = (events: readonly SyncEvent[]) =>
    memoryOf(events).recall.beliefs("ann").at(-1);
  const few = cloutAfter(teases.slice(0, 2));
  expect(few?.reasons.map(({ id }) => id)).toEqual([teases[0]?.id, teases[1]?.id]);
  expect(few?.reasons.reduce((sum, { value = 0 }) => sum + value, 0)).toBe(few?.value);
  const many = cloutAfter(teases);
  expect([many?.reasons.length, many?.total]).toEqual([maxReasonsShown, 100]);
});

test("a filter covers the whole ledger, a part of it in each request", () => {
  const newer = Array.from({ length: 4500 }, (_, index) => tease(index + 2, "cleo", "bob"));
  const { recall } = memoryOf([tease(1, "ann", "bob"), ...newer], 5000);
  const query = { ...everything, nara: "ann" };
  expect(recall.page(query)).toEqual({ entries: [], cursor: expect.any(String) });
  expect(readAllPages(recall, query)).toMatchObject([{ type: "tease" }]);
});

test("an event's explanation includes its arrival path and its effects on beliefs", () => {
  const event = tease(1000, "ann", "bob");
  const { recall } = memoryOf([event]);
  const found = recall.event(event.id);
  expect(found).toMatchObject({ author: undefined, arrival: { path: "zine", from: "bob" } });
  expect(found?.effects).toMatchObject([{ about: "ann", belief: "clout" }]);
  expect(JSON.parse(found?.source ?? "")).toMatchObject({ id: event.id, svc: "social" });
});
