import { expect, test } from "vitest";
import { newSyncEvent } from "../events/sync-event.ts";
import { unlimited } from "../testing/unlimited-clout.ts";
import { type CloutGiver, createClout } from "./clout.ts";
import { createRoundTrips, createTeases } from "./projections.ts";

const giver: CloutGiver = {
  soulText: "test-soul",
  personality: { agreeableness: 50, sociability: 50, chill: 50 },
};
const tease = (tsNs: bigint, actor: string, target: string, reason = "") =>
  newSyncEvent("social", tsNs, { type: "tease", actor, target, reason });
const journey = (tsNs: bigint, target: string, how: string) =>
  newSyncEvent("social", tsNs, {
    type: "observation",
    actor: "carrier",
    target,
    reason: `journey-${how}`,
  });
const day = 86_400_000_000_000n;

test("completed journeys raise clout, lost ones lower it, and both effects decrease with time", () => {
  const clout = createClout(giver, unlimited);
  clout.add(journey(day, "alice", "complete"));
  clout.add(journey(day, "bob", "timeout"));
  const fresh = clout.scoreOf("alice", 86_400);
  expect(fresh).toBeGreaterThan(0);
  expect(clout.scoreOf("bob", 86_400)).toBeLessThan(0);
  expect(clout.scoreOf("alice", 2 * 86_400)).toBeLessThan(fresh);
  expect(clout.scoreOf("carrier", 86_400)).toBe(0);
});

test("reasons that are names of object properties have no special weight", () => {
  const clout = createClout(giver, unlimited);
  const odd = { type: "observation", actor: "a", target: "b", reason: "constructor" };
  clout.add(newSyncEvent("social", day, odd));
  expect(clout.scores(86_400)).toEqual(new Map());
});

test("removed events no longer count for clout", () => {
  const clout = createClout(giver, unlimited);
  const events = [tease(day, "alice", "bob"), journey(day, "alice", "pass")];
  for (const event of events) clout.add(event);
  for (const event of events) clout.remove(event);
  expect(clout.scores(86_400)).toEqual(new Map());
});

test("a nara's top partners are those that tease it most and that it teases most, never itself", () => {
  const teases = createTeases();
  const events = [
    tease(1n, "bob", "alice"),
    tease(2n, "bob", "alice"),
    tease(3n, "carol", "alice"),
    tease(4n, "alice", "dave"),
    tease(5n, "alice", "carol"),
    tease(6n, "alice", "alice"),
    tease(7n, "alice", "alice"),
  ];
  for (const event of events) teases.add(event);
  teases.add(journey(8n, "alice", "pass"));
  expect(teases.topPartnersOf("alice")).toEqual({
    from: { name: "bob", count: 2 },
    to: { name: "carol", count: 1 },
  });
  expect([teases.givenByName().get("alice"), teases.receivedByName().get("alice")]).toEqual([4, 5]);
  for (const event of events) teases.remove(event);
  expect(teases.topPartnersOf("alice")).toEqual({ from: undefined, to: undefined });
  expect(teases.givenByName()).toEqual(new Map());
});

test("a tie between tease partners is broken by name", () => {
  const teases = createTeases();
  for (const [index, actor] of ["dave", "bob", "carol"].entries()) {
    teases.add(tease(BigInt(index + 1), actor, "alice"));
  }
  expect(teases.topPartnersOf("alice").from).toEqual({ name: "bob", count: 1 });
});

test("the barrio cell size is the median of the stored round-trip times", () => {
  const ping = (tsNs: bigint, rtt: number) =>
    newSyncEvent("ping", tsNs, { observer: "alice", target: "bob", rtt });
  const trips = createRoundTrips();
  expect(trips.gridMs()).toBe(50);
  for (const [index, rtt] of [30, 90, 70].entries()) trips.add(ping(BigInt(index + 1), rtt));
  expect(trips.gridMs()).toBe(70);
  trips.remove(ping(2n, 90));
  expect(trips.gridMs()).toBe(50);
});
