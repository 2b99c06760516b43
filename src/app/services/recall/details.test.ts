import { expect, test } from "vitest";
import { newSyncEvent } from "../../../nara/events/sync-event.ts";
import type { Coordinate } from "../../../nara/identity/barrio.ts";
import { createLedger } from "../../../nara/ledger/ledger.ts";
import { noLife } from "../../../nara/neighbours/life-record.ts";
import type { Neighbour } from "../../../nara/neighbours/neighbour.ts";
import { zeroStatus } from "../../../nara/neighbours/status.ts";
import { createProjections } from "../../../nara/projections/projections.ts";
import { addEvent } from "../../../nara/testing/add-event.ts";
import { unlimited } from "../../../nara/testing/unlimited-clout.ts";
import { createVirtualClock } from "../../../simulation/virtual-clock.ts";
import { describeRelationship, distances, lifeViewOf } from "./details.ts";

const giver = { soulText: "s", personality: { agreeableness: 50, sociability: 50, chill: 50 } };
const minute = 60_000_000_000n;

type EventSpecs = readonly Parameters<typeof newSyncEvent>[];

/**
 * Builds ann's views of bob from these events. `ignored` lists teases that ann's personality
 * discarded.
 */
function meetingOf(events: EventSpecs, ignored: EventSpecs = []) {
  const clock = createVirtualClock();
  const nowNs = clock.nowNs();
  const ledger = createLedger({ capacity: 1000 });
  const projections = createProjections(ledger, giver, unlimited);
  for (const [svc, minutesAgo, payload] of events) {
    const event = newSyncEvent(svc, nowNs - minutesAgo * minute, payload);
    const { observer = "", From = observer } = { ...payload } as Record<string, string>;
    addEvent(ledger, { ...event, emitter: From });
  }
  const ignoredEvents = {
    get: () => undefined,
    all: () =>
      ignored.map(([svc, minutesAgo, payload]) =>
        newSyncEvent(svc, nowNs - minutesAgo * minute, payload),
      ),
  };
  const nara = { me: { name: "ann" }, ledger, ignoredEvents, projections };
  return {
    view: describeRelationship("bob", 0, nara),
    life: lifeViewOf("bob", nara),
    minutesAgo: (atMs = 0) => (Number(nowNs / 1_000_000n) - atMs) / 60_000,
  };
}

test("only interactions between the two naras are counted", () => {
  const tease = (actor: string, target: string) => ({ type: "tease", actor, target });
  const { view, life, minutesAgo } = meetingOf([
    ["social", 90n, tease("bob", "carol")],
    ["social", 60n, tease("bob", "ann")],
    ["social", 50n, tease("ann", "bob")],
    ["social", 40n, tease("ann", "bob")],
    ["social", 30n, { type: "observation", actor: "bob", target: "ann", reason: "journey-pass" }],
  ]);
  expect(minutesAgo(view.sinceMs)).toBe(60);
  expect(view.teases).toEqual({ byMe: 2, ofMe: 1 });
  expect(view.postcardsPassedOn).toBe(1);
  expect(life.bestFriends.from).toEqual({ name: "ann", count: 2 });
});

test("teases count even if the personality discarded them", () => {
  const tease = (actor: string, target: string) => ({ type: "tease", actor, target });
  const { view } = meetingOf(
    [],
    [
      ["social", 3n, tease("bob", "ann")],
      ["social", 2n, tease("ann", "bob")],
      ["social", 1n, tease("carol", "ann")],
    ],
  );
  expect(view.teases).toEqual({ byMe: 1, ofMe: 1 });
});

test("backdated observations do not count as the first meeting", () => {
  const firstSeen = { type: "first-seen", observer: "ann", subject: "bob", start_time: 1n };
  const { view, minutesAgo } = meetingOf([
    ["observation", 600n, { ...firstSeen, importance: 3n }],
    ["observation", 500n, { ...firstSeen, observer: "bob", subject: "ann", importance: 3n }],
    ["social", 2n, { type: "tease", actor: "bob", target: "ann" }],
  ]);
  expect(minutesAgo(view.sinceMs)).toBe(2);
});

test("a single tease or a tie makes no best friend", () => {
  const bestAfter = (...actors: readonly string[]) =>
    meetingOf(
      actors.map((actor, index) => [
        "social",
        BigInt(index + 1),
        { type: "tease", actor, target: "bob" },
      ]),
    ).life.bestFriends.from?.name;
  expect(bestAfter("ann")).toBeUndefined();
  expect(bestAfter("ann", "ann", "carol", "carol")).toBeUndefined();
  expect(bestAfter("ann", "carol", "carol")).toBe("carol");
});

const here: Coordinate = { x: 0, y: 0, height: 0, error: 1 };
const neighbour = (name: string, averageMs: number, place?: Coordinate): Neighbour => ({
  name,
  status: { ...zeroStatus, coordinates: place },
  life: { ...noLife, online: "ONLINE" },
  ...(averageMs > 0 && { roundTrip: { lastMs: averageMs, averageMs, measuredAtS: 1 } }),
  greetedMe: false,
});

test("neighbours are sorted by distance, and a measurement takes precedence over an estimate", () => {
  const found = distances(here, [
    neighbour("far", 80, { ...here, x: 3 }),
    neighbour("estimated", 0, { ...here, y: 20 }),
    neighbour("unknown", 0),
    neighbour("near", 2),
  ]);
  expect(found).toMatchObject([
    { name: "near", rttMs: 2, isEstimated: false, direction: 0 },
    { name: "estimated", isEstimated: true, direction: Math.PI / 2 },
    { name: "far", rttMs: 80, isEstimated: false },
  ]);
});
