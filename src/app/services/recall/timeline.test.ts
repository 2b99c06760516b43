import fc from "fast-check";
import { expect, test } from "vitest";
import { msOf, nsOfMs } from "../../../nara/base/nanoseconds.ts";
import { newSyncEvent, type SyncEvent } from "../../../nara/events/sync-event.ts";
import { createLedger } from "../../../nara/ledger/ledger.ts";
import { createProjections } from "../../../nara/projections/projections.ts";
import { addEvent } from "../../../nara/testing/add-event.ts";
import { unlimited } from "../../../nara/testing/unlimited-clout.ts";
import { createIgnoredEvents } from "../../../nara/trust/ignored-events.ts";
import { createVirtualClock } from "../../../simulation/virtual-clock.ts";
import { dayMs, toWholeDay } from "../../gate/days.ts";
import { createGate } from "../../gate/gate.ts";
import { type NaraReference, standingOf } from "../../gate/standing.ts";
import type { OpinionDeps } from "../own-clout/opinions.ts";
import { eventPage } from "./event-pages.ts";
import { opinionsAt } from "./past-opinions.ts";
import { createTimeline, describeTimeline } from "./timeline.ts";

const personality = { agreeableness: 50, sociability: 50, chill: 50 };
const nowMs = msOf(createVirtualClock().nowNs());
const startMs = toWholeDay(nowMs - 3 * dayMs);
const tiesOf = ({ name }: NaraReference) => ({
  isKnown: true,
  isOwn: name === "me",
  isBlockedByUser: name === "blocked",
});

/** A nara that was never there, among strangers. */
function memoryOf(events: readonly SyncEvent[]) {
  const ledger = createLedger({ capacity: 50_000 });
  const nara = {
    me: { name: "me" },
    personality,
    clock: createVirtualClock(),
    ledger,
    projections: createProjections(ledger, { soulText: "s", personality }, unlimited),
    ignoredEvents: createIgnoredEvents("me"),
    ingestion: { arrivalOf: () => undefined },
    neighbours: () => [],
  };
  for (const event of events) addEvent(ledger, event);
  const visits = { isPerson: () => true, wasThereAt: () => false };
  const gate = createGate({ policy: () => "shown", tiesOf, visits });
  const counts = { admitted: 0 };
  const timeline = createTimeline(nara, {
    onChange: () => () => {},
    open() {
      const judge = gate.open();
      // Each event is asked about once.
      const wasThereAt = (atMs: number) => {
        counts.admitted += 1;
        return judge.wasThereAt(atMs);
      };
      return { ...judge, wasThereAt };
    },
  });
  const page = (untilMs: number, limit: number, cursor?: string) =>
    eventPage({ untilMs, limit, cursor }, timeline, nara);
  const list = (untilMs: number, cursor?: string): string[] => {
    const { entries, cursor: next } = page(untilMs, 3, cursor);
    return [...entries.map(({ id }) => id), ...(next ? list(untilMs, next) : [])];
  };
  return {
    ledger,
    counts,
    page,
    list,
    strip: () => describeTimeline(timeline, nara),
    opinions: (atMs: number) =>
      opinionsAt(atMs, nara as unknown as OpinionDeps, timeline, {
        standingOf: (who) => standingOf(tiesOf(who)),
      }),
  };
}

const social = (atMs: number, actor: string, type: string, reason: string, target = "bob") =>
  newSyncEvent("social", nsOfMs(atMs), { type, actor, target, reason, witness: actor });
const chosen = (atMs: number, actor = "ann") => social(atMs, actor, "tease", "comeback");
const sighting = (atMs: number) => social(atMs, "bob", "observation", "online", "ann");

const timeOfDay = fc.integer({ min: 1, max: 23 * 3_600_000 - 1 });
const time = fc.tuple(fc.nat(2), timeOfDay).map(([day, ms]) => startMs + day * dayMs + ms);
const times = fc.uniqueArray(time, { selector: (ms) => Math.floor(ms / 1000) });

test("the log and the opinions at a moment are those of the events up to it", () => {
  fc.assert(
    fc.property(times, fc.nat(), time, (timesMs, pick, otherMs) => {
      const atMs = [...timesMs, otherMs][pick % (timesMs.length + 1)]!;
      const events = timesMs.toSorted((a, b) => b - a).map((ms) => chosen(ms));
      const earlier = events.filter(({ tsNs }) => msOf(tsNs) <= atMs);
      const [all, then] = [memoryOf([...events, chosen(startMs, "blocked")]), memoryOf(earlier)];
      const endMs = Math.floor(atMs / 1000) * 1000 + 999;
      fc.pre(!timesMs.some((ms) => ms > atMs && ms <= endMs));
      expect(all.list(atMs)).toEqual(earlier.map(({ id }) => id));
      const opinion = all.opinions(atMs).explain("me", "ann");
      expect(opinion).toEqual(then.opinions(atMs).explain("me", "ann"));
      expect(all.opinions(atMs).compare(["me"], ["ann"]).rows[0]?.points).toEqual([opinion.points]);
      expect(opinion.points === undefined).toBe(earlier.length === 0);
    }),
    { seed: 127, numRuns: 60 },
  );
});

test("no moment of a day tells when in that day a stranger was seen", () => {
  const visits = fc.uniqueArray(timeOfDay, { minLength: 5, maxLength: 5 });
  fc.assert(
    fc.property(visits, visits, timeOfDay, (some, others, momentMs) => {
      const [one, other] = [some, others].map((timesMs) => {
        const seen = timesMs.map((ms) => sighting(startMs + ms));
        const before = chosen(startMs - 5000);
        const { list, strip, opinions } = memoryOf([before, ...seen]);
        expect(list(startMs + momentMs)).toEqual([...seen.map(({ id }) => id).sort(), before.id]);
        const { scores, explain } = opinions(startMs + momentMs);
        return [strip(), scores(), explain("me", "ann")];
      });
      expect(one).toEqual(other);
    }),
    { seed: 127, numRuns: 60 },
  );
});

test("the time before the first remembered interaction is forgotten only in an older village", () => {
  const greeting = (atMs: number) =>
    newSyncEvent("hey-there", nsOfMs(atMs), { From: "me", PublicKey: "k" });
  const stripOf = (ageMs: number) =>
    memoryOf([greeting(startMs - ageMs), chosen(startMs + 1), chosen(nowMs)]).strip();
  expect(stripOf(1000)).toMatchObject({ fromMs: startMs - 1000, hasForgotten: false });
  const { counts, ...old } = stripOf(30 * dayMs);
  expect(old).toEqual({ fromMs: startMs + 1, toMs: nowMs, hasForgotten: true });
  expect(counts).toEqual([1, ...Array(counts.length - 2).fill(0), 1]);
});

test("a drag asks the gate about each event once, and follows the ledger", () => {
  const events = Array.from({ length: 3000 }, (_, index) => chosen(nowMs - index * 200_000));
  const { ledger, counts, page } = memoryOf(events);
  page(nowMs - dayMs, 10);
  expect(counts.admitted).toBeLessThan(1000);
  for (let frame = 0; frame < 200; frame++) {
    const late = chosen(nowMs - frame * 3_000_000 - 1, "cleo");
    addEvent(ledger, late);
    expect(page(msOf(late.tsNs), 10).entries[0]?.id).toBe(late.id);
  }
  expect(counts.admitted).toBeLessThanOrEqual(ledger.count());
});
