import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { activityOf, toActivity } from "../../../../app/activity/event-activity.ts";
import { eventPage } from "../../../../app/services/recall/event-pages.ts";
import { createTimeline } from "../../../../app/services/recall/timeline.ts";
import { openGate } from "../../../../app/testing/open-gate.ts";
import type { TraceBatch } from "../../../../app/view/trace-view.ts";
import { loadCatalogue } from "../../../../locales/catalogue.ts";
import { log as texts } from "../../../../locales/en/network/log.ts";
import { log as spanish } from "../../../../locales/es/network/log.ts";
import { jokeOf } from "../../../../locales/event-wording.ts";
import type { DropReason } from "../../../../nara/base/drops.ts";
import { nsOfMs } from "../../../../nara/base/nanoseconds.ts";
import { err, ok } from "../../../../nara/base/result.ts";
import { hasWords } from "../../../../nara/codec/written-text.ts";
import { heartbeatPayload } from "../../../../nara/events/social.ts";
import { newSyncEvent, type SyncEvent } from "../../../../nara/events/sync-event.ts";
import { createLedger } from "../../../../nara/ledger/ledger.ts";
import { addEvent } from "../../../../nara/testing/add-event.ts";
import { createIgnoredEvents } from "../../../../nara/trust/ignored-events.ts";
import { findObjectingTrait } from "../../../../nara/trust/personality-filter.ts";
import { asShownName } from "../../../../shared/display-name.ts";
import { createVirtualClock } from "../../../../simulation/virtual-clock.ts";
import { sampleEvent } from "../../../testing/sample-event.ts";
import { createLogFeed, emptyLog, maxLiveEvents } from "./log-feed.ts";
import { groupItems, unfoldGroup } from "./log-groups.ts";
import { type LoggedEvent, messagesKind, toRecalledItem } from "./log-items.ts";
import { createRowTest, parseSearch, type Row, searchRows } from "./log-search.ts";
import {
  describeEffect,
  describeGroup,
  describeItem,
  describeOutcome,
  describeRoute,
  describeRow,
  describeSignature,
  type LogWording,
  quoteItem,
  remarkOn,
} from "./log-wording.ts";

const wording: LogWording = {
  texts,
  catalogue: await loadCatalogue("en"),
  names: {
    shownName: (name) => asShownName(name === "ann" ? "Lumi" : String(name)),
    kindOf: (name) => (["bram", "pim"].includes(name) ? "resident" : "person"),
  },
  me: { name: "me", personality: { chill: 75, agreeableness: 90, sociability: 10 } },
};
const isResident = (name: string): boolean => wording.names.kindOf(name) === "resident";
const zine = { path: "zine", from: "pim" } as const;
const nowMs = 1_000_000;

const social = (atMs: number, actor = "ann", reason = "random", type = "tease"): SyncEvent =>
  newSyncEvent("social", nsOfMs(atMs), { type, actor, target: "bob", reason, witness: actor });
const teases = (count: number, fromMs = 1) =>
  Array.from({ length: count }, (_, index) => social(fromMs + index));

/** Opens a log on a real ledger. */
async function openLog(history: readonly SyncEvent[] = []) {
  const ledger = createLedger({ capacity: 20_000 });
  const nara = {
    ledger,
    clock: createVirtualClock(),
    me: wording.me,
    personality: wording.me.personality,
    ignoredEvents: createIgnoredEvents("me"),
    ingestion: { arrivalOf: (id: string) => (ledger.has(id) ? zine : undefined) },
  };
  for (const event of history) addEvent(ledger, event);
  const timeline = createTimeline(nara, openGate);
  let isFound = createRowTest("", wording);
  const feed = createLogFeed({
    fetchPage: async (query) =>
      log.isBroken ? err("no response") : ok(eventPage(query, timeline, nara)),
    isFound: (item) => isFound(item),
    isHeld: (): boolean => log.isHeld,
    onChange: (state) => {
      log.state = state;
    },
  });
  const trace = (entry: TraceBatch["entries"][number]): void =>
    feed.record({ entries: [entry], omitted: 0 });
  ledger.onRemove(({ event, reason }) => {
    if (reason !== "exchanged")
      trace({ type: "forgotten", atMs: nowMs, reason, event: activityOf(event, nara) });
  });
  const log = {
    feed,
    ledger,
    ignoredEvents: nara.ignoredEvents,
    trace,
    state: emptyLog,
    isHeld: false,
    isBroken: false,
    search(text: string) {
      isFound = createRowTest(parseSearch(text), wording);
      return feed.search({ isSearch: text !== "" });
    },
    store(event: SyncEvent) {
      addEvent(ledger, event);
      trace({ type: "stored", atMs: nowMs, origin: zine, event: activityOf(event, nara) });
    },
    drop(dropped: SyncEvent, reason: DropReason) {
      const objection =
        reason === "filtered" ? findObjectingTrait(wording.me.personality, dropped) : undefined;
      const event = { ...activityOf(dropped, nara), isHearsay: true, objection };
      trace({ type: "dropped", atMs: nowMs, origin: zine, reason, event });
    },
    async settle() {
      for (let tick = 0; tick < 10; tick++) await feed.tick();
    },
    times: (): number[] => log.state.items.filter(isFound).map(({ atMs }) => atMs),
    lines: (): string[] =>
      log.state.items.map(
        (item) => `${describeItem(item, wording)} | ${describeOutcome(item, wording)}`,
      ),
  };
  await log.search("");
  return log;
}

describe("the feed", () => {
  test("shows the event of a service that the page knows nothing about", async () => {
    const vote = newSyncEvent("service", nsOfMs(1), { kind: "poll:vote", author: "ann" });
    expect((await openLog([vote])).lines()).toEqual([
      expect.stringMatching(/^Lumi records poll:vote/),
    ]);
  });

  test("marks a tease as unprompted if a person's nara has sent it by itself", async () => {
    const automatic = newSyncEvent("social", 1n, { type: "tease", actor: "ann", target: "bob" });
    const residents = newSyncEvent("social", 2n, { type: "tease", actor: "bram", target: "bob" });
    const log = await openLog([automatic, residents, social(2)]);
    expect(log.lines().map((line) => line.includes("unprompted"))).toEqual([false, false, true]);
  });

  test("a reset removes what the nara no longer sends from a held list, and adds nothing", async () => {
    const log = await openLog([social(1, "eve"), social(2)]);
    log.drop(social(3, "eve"), "invalid_signature");
    await log.feed.tick();
    log.store(social(4, "eve"));
    log.store(social(5));
    log.isHeld = true;
    log.ledger.removeNaras(["eve"]);
    await log.feed.reset();
    expect(log.times()).toEqual([2]);
    log.isHeld = false;
    await log.settle();
    expect(log.times()).toEqual([5, 2]);
  });

  test("a reset keeps all that a reader has loaded, however many events have arrived unseen", async () => {
    const log = await openLog(teases(1200));
    await log.feed.loadMore();
    const listed = log.times();
    log.isHeld = true;
    for (const event of teases(700, 2000)) addEvent(log.ledger, event);
    await log.feed.reset();
    expect(log.times().slice(0, listed.length)).toEqual(listed);
  });

  test("a rewound log ends at its moment, and keeps its rows until the next moment has loaded", async () => {
    const log = await openLog(teases(5));
    await log.feed.search({ untilMs: 3 });
    log.store(social(9));
    await log.settle();
    expect([log.times(), log.state.newCount]).toEqual([[3, 2, 1], 0]);
    const moving = log.feed.search({ untilMs: 2 });
    expect(log.times()).toEqual([3, 2, 1]);
    await moving;
    expect(log.times()).toEqual([2, 1]);
  });

  test("merges the trace into the history by time, and removes what is forgotten", async () => {
    const log = await openLog([social(1, "eve"), social(3)]);
    log.store(social(4));
    log.store(social(2));
    log.ledger.removeNaras(["eve"]);
    await log.feed.tick();
    expect(log.times()).toEqual([4, 3, 2]);
  });

  test("pages through every event once, including an old one that arrives late", async () => {
    const log = await openLog(teases(1200, 2));
    log.store(social(1));
    await log.feed.tick();
    expect(log.times()).not.toContain(1);
    while (log.state.loaded === "part") await log.feed.loadMore();
    expect(log.times()).toEqual(Array.from({ length: 1201 }, (_, index) => 1201 - index));
  });

  test.each([3, maxLiveEvents + 10])(
    "holds still, counts %i new events, and catches up",
    async (count) => {
      const log = await openLog([social(1)]);
      log.isHeld = true;
      teases(count, 2).forEach(log.store);
      await log.settle();
      expect([log.times(), log.state.newCount]).toEqual([[1], count]);
      log.isHeld = false;
      await log.settle();
      expect([log.times()[0], log.state.newCount]).toEqual([count + 1, 0]);
      expect(log.times().length).toBeGreaterThanOrEqual(Math.min(count, 500));
    },
  );

  test("stays bounded while it streams", async () => {
    const log = await openLog();
    for (let round = 0; round < 7; round++) {
      teases(1000, 1 + round * 1000).forEach(log.store);
      await log.settle();
      expect(log.state.storedCount).toBeLessThanOrEqual(maxLiveEvents);
    }
  });

  test("fetches what the trace omitted, but not under the eyes of a reader", async () => {
    const log = await openLog([social(1)]);
    await log.settle();
    addEvent(log.ledger, social(2));
    log.feed.record({ entries: [], omitted: 1 });
    const reloading = log.feed.tick();
    log.isHeld = true;
    await reloading;
    expect(log.times()).toEqual([1]);
    log.isHeld = false;
    await log.settle();
    expect(log.times()).toEqual([2, 1]);
  });

  test("reports a failed request, and retries it", async () => {
    const log = await openLog([social(1)]);
    log.isBroken = true;
    await log.search("");
    expect(log.state).toMatchObject({ error: "no response", loaded: "nothing" });
    log.isBroken = false;
    await log.settle();
    expect(log.state).toMatchObject({ error: undefined, storedCount: 1 });
  });
});

describe("the rows", () => {
  test("a duplicate extends the route", async () => {
    const log = await openLog([social(1)]);
    log.drop(social(1), "duplicate");
    log.drop(social(1), "duplicate");
    await log.settle();
    expect(log.times()).toEqual([1]);
    const copies = log.state.copies.get(social(1).id)!;
    expect(String(describeRoute({ path: "plaza" }, copies, wording))).toBe(
      "plaza, then again in pim's zine",
    );
  });

  test("a forgery is only a claim, and does not replace the event whose id it has", async () => {
    const log = await openLog([social(1)]);
    log.drop(social(1), "invalid_signature");
    await log.settle();
    expect(log.lines()).toEqual([
      "Claim: Lumi teases bob | rejected: invalid signature",
      "Lumi teases bob | ",
    ]);
    expect(log.state.items.map((item) => quoteItem(item, wording) !== undefined)).toEqual([
      false,
      true,
    ]);
    expect(
      log.state.items.map(({ event }) => String(describeSignature(event!, [], wording))),
    ).toEqual(["not verified, so anyone could have written this", "valid, by Lumi"]);
  });

  test.each([
    ["tease", "random", "too chill"],
    ["tease", "trend-abandon", "too agreeable"],
    ["observation", "journey-pass", "too shy"],
  ])("an ignored %s (%s) appears once, with the trait", async (type, reason, trait) => {
    const log = await openLog();
    for (let copy = 0; copy < 2; copy++) log.drop(social(1, "ann", reason, type), "filtered");
    await log.settle();
    expect(log.lines()).toEqual([
      expect.stringMatching(`^Overheard: .* [|] ${trait} to remember it$`),
    ]);
  });

  test("the user's ignored tease is listed once, whether or not the log was open", async () => {
    const log = await openLog();
    const tease = { ...social(1, "me"), emitter: "me" };
    log.ignoredEvents.add(tease);
    const expected = ["me teases bob | sent, but too chill to remember it"];
    await log.search("teases");
    expect(log.lines()).toEqual(expected);
    const event = { ...toActivity(tease, "me", false), objection: "chill" } as const;
    log.trace({ type: "dropped", atMs: 1, origin: { path: "own" }, reason: "filtered", event });
    await log.settle();
    expect(log.lines()).toEqual(expected);
    log.trace({ type: "forgotten", atMs: 2, reason: "removed", event });
    await log.settle();
    expect(log.lines()).toEqual([]);
  });

  test("the unsigned history of all Go naras is one row that is not a rejection", async () => {
    const log = await openLog();
    for (const [atMs, peer] of ["ann", "bob"].entries()) {
      const message = { kind: "ledger-response", transport: "plaza", peer } as const;
      log.trace({ type: "dropped", atMs, reason: "unsigned_history", message });
    }
    await log.settle();
    expect(log.state.items).toMatchObject([{ outcome: "ignored" }]);
    expect(log.lines()).toEqual([expect.stringContaining("needs the mesh")]);
  });

  test("a dropped message appears only if it is suspicious", async () => {
    const log = await openLog();
    for (const reason of ["not_for_me", "malformed"] as const)
      log.trace({
        type: "dropped",
        atMs: 1,
        reason,
        message: { kind: "howdy", transport: "plaza" },
      });
    await log.settle();
    expect(log.lines()).toEqual([
      "“howdy” message from an unverified sender | rejected: malformed message",
    ]);
  });

  test("an accepted message of any kind is listed only with the messages filter", async () => {
    const log = await openLog([social(1)]);
    const message = { kind: "knock", transport: "mesh", peer: "pim" } as const;
    log.trace({ type: "received", atMs: 2, message });
    await log.settle();
    expect(log.times()).toEqual([1]);
    await log.feed.search({ categories: [messagesKind] });
    expect(log.lines()).toEqual([`“knock” message from pim | ${texts.transports.mesh}`]);
  });

  test("a postcard is one row that unfolds, and a rejected event never joins it", async () => {
    const report = (atMs: number, actor: string) =>
      social(atMs, actor, atMs < 5 ? "journey-pass" : "journey-complete", "observation");
    const log = await openLog();
    for (const atMs of [7, 2, 9, 4, 1, 8, 3, 6, 5]) log.store(report(atMs, `nara-${atMs % 5}`));
    log.drop(report(3, "eve"), "invalid_signature");
    await log.settle();
    const rows = groupItems(log.state.items, [], isResident);
    expect(rows).toMatchObject([{ outcome: "rejected" }, { items: { length: 9 } }]);
    expect(unfoldGroup(rows, log.state.items[3]?.key)).toHaveLength(11);
  });

  test("whoever has witnessed it, each arrival and departure is one row that lists its events", async () => {
    const witnesses = fc.subarray(["bea", "bram", "lumi", "pim"], { minLength: 1 });
    const visit = fc.record({ witnesses, delayMs: fc.integer({ min: -20_000, max: 60_000 }) });
    await fc.assert(
      fc.asyncProperty(fc.array(visit, { minLength: 1, maxLength: 5 }), async (visits) => {
        const events = visits.flatMap(({ witnesses, delayMs }, index) =>
          (["hey-there", "chau"] as const).flatMap((kind) => {
            // The visits of different naras overlap.
            const atMs = 30_000 + index * 1000 + (kind === "chau" ? 30_000 : 0);
            const [target, reason] = [`guest-${index}`, kind === "chau" ? "offline" : "online"];
            const reports = witnesses.map((actor) =>
              newSyncEvent("social", nsOfMs(atMs + delayMs), {
                type: "observation",
                actor,
                target,
                reason,
              }),
            );
            return [
              newSyncEvent(kind, nsOfMs(atMs), { From: target, PublicKey: "key" }),
              ...reports,
            ];
          }),
        );
        const log = await openLog(events);
        await log.feed.search({ categories: ["presence"] });
        const groups = groupItems(log.state.items, [], isResident).filter((row) => "items" in row);
        expect(groups.map((group) => String(describeGroup(group, wording))).reverse()).toEqual([
          ...visits.map((_, index) => `guest-${index} says hey there`),
          ...visits.map((_, index) => `guest-${index} says chau`),
        ]);
        const listed = groups.flatMap(({ lead }) =>
          unfoldGroup(groupItems(log.state.items, [], isResident), lead.key).filter(
            (row) => "outcome" in row,
          ),
        );
        expect(listed.map(({ key }) => key).sort()).toEqual(events.map(({ id }) => id).sort());
      }),
      { numRuns: 30 },
    );
  });

  test("the residents arrive in one row, and a second arrival gets another", () => {
    const arrivals = ["bram", "pim", "bram"].map((From, index) =>
      toRecalledItem({
        ...sampleEvent(index, From, index),
        kind: "hey-there",
        type: "arrival",
        arrival: undefined,
      }),
    );
    const rows = groupItems(arrivals.reverse(), [], isResident);
    expect(
      rows.map((row) =>
        String("items" in row ? describeGroup(row, wording) : describeItem(row, wording)),
      ),
    ).toEqual(["bram says hey there", "2 residents say hey there"]);
  });

  test("a row about several residents does not name only one of them", async () => {
    const report = (target: string, atMs: number) =>
      newSyncEvent("social", nsOfMs(atMs), {
        type: "observation",
        actor: "bea",
        target,
        reason: "offline",
      });
    const log = await openLog([report("bram", 1000), report("pim", 2000)]);
    await log.feed.search({ categories: ["presence"] });
    expect(
      groupItems(log.state.items, [], isResident).map(
        (row) => "items" in row && String(describeGroup(row, wording)),
      ),
    ).toEqual(["2 residents are reported gone"]);
  });

  test("the checkpoints of several naras are one row", () => {
    const items = ["pim", "bea", "bram"].map((actor, index) =>
      toRecalledItem({
        ...sampleEvent(index, actor, nowMs - index * 300_000),
        ...({
          kind: "checkpoint",
          type: "checkpoint",
          signers: 6,
          restarts: 1,
          uptimeS: 9,
        } as const),
        arrival: undefined,
      }),
    );
    expect(
      groupItems(items, [], isResident).map(
        (row) => "items" in row && String(describeGroup(row, wording)),
      ),
    ).toEqual(["The neighbours agreed on the uptimes of 3 naras"]);
  });

  test("remarks show the distance of a ping, and the ordinal of a restart", () => {
    const ping = { ...sampleEvent(0, "ann", 0), target: "bob", arrival: undefined };
    const distances = [9.9, 10, 50, 150, 300].map(
      (rttMs) =>
        remarkOn({ ...ping, type: "ping", rttMs }, wording)
          ?.toString()
          .split(", ")[1],
    );
    expect(new Set(distances).size).toBe(5);
    for (const ordinal of ["2nd", "3rd", "4th", "11th", "12th", "113th", "121st"])
      expect(texts.restart(Number.parseInt(ordinal, 10))).toContain(ordinal);
  });

  test("pings and heartbeats are listed only on request, unless they are rejected", async () => {
    const ping = newSyncEvent("ping", nsOfMs(3), { observer: "ann", target: "bob", rtt: 1 });
    const log = await openLog([
      social(1),
      newSyncEvent("social", nsOfMs(2), heartbeatPayload("ann")),
      ping,
    ]);
    log.drop(ping, "invalid_signature");
    await log.settle();
    expect(log.state.items).toMatchObject([{ outcome: "rejected" }, { atMs: 1 }]);
    await log.feed.search({ categories: ["ping"] });
    expect(log.state.items).toMatchObject([{ outcome: "rejected" }, { atMs: 3 }, { atMs: 2 }]);
    await log.search(String(describeItem(log.state.items[2]!, wording)));
    expect(log.times()).toEqual([2]);
  });

  test.each([
    ["clout", 0.84, "Lumi's clout +0.8, in me's opinion"],
    ["online", 0, "Lumi's status: offline"],
    ["restarts", 0, "Lumi's restarts: 0"],
    ["uptime", 0, "Lumi's uptime: unknown"],
    ["start-time", undefined, "Lumi's first start: already counted"],
  ] as const)("an effect on %s is described", (belief, value, text) => {
    expect(String(describeEffect({ about: "ann", belief, value }, wording))).toBe(text);
  });
});

describe("a search", () => {
  const events = [social(1), social(2, "eve", "offline", "observation")];

  test.each([
    ["lumi", [1]],
    ["Lumi teases bob", [1]],
    ["eve saw bob go offline", [2]],
    ["zine", []],
    ["ann", []],
    ["shutters", []],
    ["pim", []],
    ["random", []],
  ])("for %j finds the same in the ledger and in the trace", async (text, times) => {
    const [past, live] = [await openLog(events), await openLog()];
    await Promise.all([past.search(text), live.search(text)]);
    events.forEach(live.store);
    await live.feed.tick();
    expect([past.times(), live.times()]).toEqual([times, times]);
  });

  test.each(["en", "es"] as const)(
    "in %s lists exactly the rows that show its words",
    async (language) => {
      const local = {
        ...wording,
        texts: { en: texts, es: spanish }[language],
        catalogue: await loadCatalogue(language),
      };
      const name = fc.constantFrom("ann", "bram", "pim", "eve");
      const item = fc
        .record({
          actor: name,
          target: name,
          atMs: fc.integer({ min: 1, max: 200_000 }),
          isHearsay: fc.boolean(),
          facts: fc.constantFrom(
            { kind: "hey-there", type: "arrival", target: undefined },
            { kind: "chau", type: "goodbye", target: undefined },
            { type: "online", observer: "bram", target: undefined },
            { type: "postcard-hop" },
            { type: "tease", reason: "comeback" },
            { type: "tease", reason: "random", foldedReason: "xyzzy" },
          ),
        })
        .map(({ facts, ...fields }) => ({ ...fields, ...facts }));
      const textOf = (row: Row) => Object.values(describeRow(row, local)).join(" ");
      const hidden = ["xyzzy", "zine", ...Object.values(local.texts.remarks)].join(" ").split(" ");
      fc.assert(
        fc.property(
          fc.array(item, { minLength: 1, size: "medium" }),
          fc.array(fc.nat(), { minLength: 1, maxLength: 2 }),
          (drawn, picks) => {
            const items = drawn
              .map((fields, index) =>
                toRecalledItem({
                  ...sampleEvent(index, "", 0),
                  ...fields,
                  arrival: zine,
                } as LoggedEvent),
              )
              .sort((a, b) => b.atMs - a.atMs);
            const rows = groupItems(items, [], isResident);
            const vocabulary = [
              ...new Set([
                ...hidden,
                ...parseSearch([...rows, ...items].map(textOf).join(" ")).split(" "),
              ]),
            ];
            const words = picks.map((pick) => vocabulary[pick % vocabulary.length]).join(" ");
            const shows = (row: Row) => hasWords(textOf(row), words);
            const found = searchRows(rows, createRowTest(words, local));
            const reachable = found.flatMap<Row>((row) =>
              "items" in row ? [row, ...row.items] : [row],
            );
            expect(found.filter((row) => !shows(row))).toEqual([]);
            expect(
              [...rows, ...items].filter((row) => shows(row) && !reachable.includes(row)),
            ).toEqual([]);
            expect(new Set(reachable).size).toBe(reachable.length);
            expect(searchRows(rows, createRowTest("xyzzy", local))).toEqual([]);
          },
        ),
        { seed: 127, numRuns: 150 },
      );
    },
  );

  test("finds a row of several residents by its own words, and by its time", async () => {
    const heyThere = (From: string) =>
      newSyncEvent("hey-there", nsOfMs(1), { From, PublicKey: "k" });
    const log = await openLog([heyThere("bram"), heyThere("pim")]);
    const rows = groupItems(log.state.items, [], isResident);
    const find = (words: string) =>
      searchRows(rows, createRowTest(words, wording)).map((row) =>
        String(describeRow(row, wording).sentence),
      );
    expect(find("residents")).toEqual(["2 residents say hey there"]);
    expect(find(wording.catalogue.dates.time(1))).toEqual(["2 residents say hey there"]);
    expect(find("pim")).toEqual(["pim says hey there"]);
    expect(find("chair")).toEqual([]);
  });

  test("finds a row that is known only by its day by the word in place of its time", () => {
    const dayStartMs = new Date(2027, 0, 5).getTime();
    const rows = [dayStartMs + 1000, dayStartMs].map((atMs, index) =>
      toRecalledItem({ ...sampleEvent(index, "", 0), atMs, arrival: zine } as LoggedEvent),
    );
    const find = (words: string) => searchRows(rows, createRowTest(words, wording));
    expect(find(texts.sometime)).toEqual([rows[1]]);
    expect(find(wording.catalogue.dates.time(dayStartMs))).toEqual([rows[0]]);
  });

  test("finds jokes, and the reasons of drops", async () => {
    const log = await openLog(events);
    await log.search(
      String(
        jokeOf(
          wording.catalogue.jokes,
          {
            id: social(1).id,
            actor: "ann",
            target: "bob",
            reason: "random",
          },
          asShownName,
        ),
      ),
    );
    expect(log.times()).toEqual([1]);
    log.drop(social(3), "invalid_signature");
    await log.search("rejected Lumi");
    expect(log.times()).toEqual([nowMs]);
  });
});
