/** The synthetic week of the benchmarks must look to the product like the week of real naras. */
import { expect, test } from "vitest";
import { generateWeek, journeyOf } from "../bench/support/synthetic-week.ts";
import { activityOf } from "../src/app/activity/event-activity.ts";
import { findJourneys } from "../src/app/activity/journeys.ts";
import type { AppNara } from "../src/app/app-nara.ts";
import { topicOf } from "../src/app/services/own-clout/clout-reasons.ts";
import { findNextCreditMs, journeyStepOf } from "../src/nara/events/journey-steps.ts";
import { oldestFirst, type SyncEvent } from "../src/nara/events/sync-event.ts";
import { createLedger } from "../src/nara/ledger/ledger.ts";
import { unwrap } from "../src/nara/testing/unwrap.ts";
import { storesPostcards } from "../src/nara/trust/personality-filter.ts";
import { createSeededRandom } from "../src/simulation/seeded-random.ts";
import { openLivelyVillage } from "./support/lively-village.ts";

const week = generateWeek(10, "test", Date.UTC(2026, 0, 8));
const reader = { me: { name: "reader" }, ledger: createLedger({ capacity: 1 }) };
const journeysIn = (events: readonly SyncEvent[]) =>
  findJourneys(events.map((event) => activityOf(event, reader)));

test("the product finds each postcard of the synthetic week once, with all its carriers", () => {
  const carriers = week.residents.filter(({ personality }) => storesPostcards(personality));
  const found = journeysIn(week.events).map(({ summary }) => [
    summary.actor,
    summary.state,
    summary.carriers.length,
  ]);

  expect(week.postcards.length).toBeGreaterThan(50);
  expect(found.sort()).toEqual(
    week.postcards.map(({ author }) => [author.name, "home", carriers.length]).sort(),
  );
});

test("only the postcards that the product would credit count towards clout", () => {
  const due = week.postcards.filter(({ author, sentAtMs }) => {
    const earlier = week.postcards.filter((it) => it.author === author && it.sentAtMs < sentAtMs);
    return findNextCreditMs(earlier.map((it) => it.sentAtMs)) <= sentAtMs;
  });
  const counted = week.events.filter(
    (event) => event.kind === "social" && topicOf(event.payload) === "postcard",
  );

  expect(due.length).toBeLessThan(week.postcards.length);
  expect(journeysIn(counted)).toHaveLength(due.length);
});

/** Describes the events of an author's only postcard. */
function describePostcard(events: readonly SyncEvent[], author: string) {
  const steps = oldestFirst(events)
    .flatMap((event) => (event.kind === "social" ? event : []))
    .filter(({ payload }) => payload.target === author && journeyStepOf(payload.reason));
  return {
    said: steps.map(({ emitter, payload }) => `${emitter} ${JSON.stringify(payload)}`).sort(),
    order: steps.map(({ payload }) => payload.reason),
    takesUnderASecond: steps.at(-1)!.tsNs - steps[0]!.tsNs < 1_000_000_000n,
  };
}

const asCarrier = ({ name, personality }: AppNara) => ({
  name,
  personality,
  sign: (event: SyncEvent) => ({ ...event, emitter: name }),
});

test("a synthetic postcard leaves the same events as a real one, as quickly", async () => {
  const { clock, residents, join, stopDailyLife } = await openLivelyVillage({ residentCount: 7 });
  stopDailyLife();
  const ana = join("ana");
  await clock.pass({ seconds: 30 });
  await Promise.all([unwrap(ana.sendPostcard("Hello")), clock.pass({ seconds: 5 })]);
  const stored = [ana, ...residents].flatMap(({ runtime }) => runtime.ledger.events());
  const real = [...new Map(stored.map((event) => [event.id, event])).values()];

  const postcard = { author: asCarrier(ana), sentAtMs: 1, isCredited: true };
  const synthetic = [...journeyOf(postcard, residents.map(asCarrier), createSeededRandom(1))];

  expect(describePostcard(synthetic, "ana")).toEqual(describePostcard(real, "ana"));
});
