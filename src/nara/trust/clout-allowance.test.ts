import fc from "fast-check";
import { expect, test } from "vitest";
import type { SocialPayload } from "../events/social.ts";
import { newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { type CloutGiver, createClout } from "../projections/clout.ts";
import type { CloutTrust } from "../projections/clout-limits.ts";
import { unlimited } from "../testing/unlimited-clout.ts";
import { limitsFor } from "./clout-allowance.ts";

const dayS = 86_400;
const nowS = 100 * dayS;
const trait = fc.integer({ min: 0, max: 99 });
const givers = fc.record({
  soulText: fc.string(),
  personality: fc.record({ agreeableness: trait, sociability: trait, chill: trait }),
});
const trustWith = (ageDays: number): CloutTrust => ({
  hasEarnedTrust: (name) => name.startsWith("resident"),
  cloutLimitsOf: (_, giver) => limitsFor(giver, ageDays),
});
const event = (payload: Partial<SocialPayload>, ageS = 0): SyncEvent =>
  newSyncEvent("social", BigInt(nowS - ageS) * 10n ** 9n, payload);

const sorts = [
  ["tease", "random"],
  ["tease", "comeback"],
  ["observed", "anything"],
  ["gossip", "anything"],
  ["service", "stash-stored"],
  ["service", "anything"],
  ...["online", "offline", "journey-pass", "journey-complete", "journey-timeout"].map((reason) => [
    "observation",
    reason,
  ]),
];
const eventsOf = (actor: fc.Arbitrary<string>, target: fc.Arbitrary<string>) =>
  fc.array(
    fc
      .tuple(fc.constantFrom(...sorts), actor, target, fc.integer({ min: -600, max: 30 * dayS }))
      .map(([[type = "", reason = ""], actor, target, ageS]) =>
        event({ type, reason, actor, target }, ageS),
      ),
    { maxLength: 400, size: "max" },
  );
const ana = fc.constant("ana");
const residents = fc.constantFrom("resident-1", "resident-2");
const sybils = fc.nat(1000).map((key) => `sybil-${key}`);

function scoreOf(name: string, events: readonly SyncEvent[], giver: CloutGiver, trust: CloutTrust) {
  const clout = createClout(giver, trust);
  for (const added of events) clout.add(added);
  return clout.scoreOf(name, nowS);
}

test("strangers add or take at most one point, in any order", () => {
  const honest = eventsOf(fc.oneof(ana, residents, fc.constant("ben")), fc.oneof(ana, residents));
  fc.assert(
    fc.property(givers, honest, eventsOf(sybils, ana), (giver, before, attack) => {
      const score = (events: readonly SyncEvent[]) => scoreOf("ana", events, giver, trustWith(3));
      const change = score([...before, ...attack]) - score(before);
      expect(change).toBeGreaterThan(-1.001);
      expect(change).toBeLessThan(1.001);
      expect(score([...before, ...attack].reverse())).toBe(score([...before, ...attack]));
    }),
  );
});

test("what strangers sign takes nothing from a nara's own allowance", () => {
  fc.assert(
    fc.property(givers, eventsOf(ana, residents), eventsOf(sybils, ana), (giver, own, attack) => {
      const score = (events: readonly SyncEvent[]) => scoreOf("ana", events, giver, trustWith(0));
      expect(score([...own, ...attack])).toBeCloseTo(score(own) + score(attack), 9);
    }),
  );
});

const giver = { soulText: "soul", personality: { agreeableness: 50, sociability: 50, chill: 50 } };
const favours = (actor: string, target: string) =>
  Array.from({ length: 100 }, (_, hours) =>
    event({ type: "service", reason: "stash-stored", actor, target }, hours * 3600),
  );

test.for([
  [0, 3],
  [1, 4],
  [7, 10],
  [99, 10],
] as const)(
  "at %d days, a nara earns %d points by itself, however it dates them",
  ([days, most]) => {
    expect(scoreOf("ana", favours("ana", "resident-1"), giver, trustWith(days))).toBeCloseTo(
      most,
      9,
    );
  },
);

test.for(["resident-1", "ana"])("the favours that strangers ask of %s count as theirs", (name) => {
  expect(scoreOf(name, favours(name, "sybil"), giver, trustWith(0))).toBeCloseTo(1);
});

test("among trusted naras, no limit applies", () => {
  fc.assert(
    fc.property(givers, eventsOf(residents, residents), (giver, events) => {
      const formula = createClout(giver, unlimited);
      const points = events
        .flatMap((counted) => formula.contributionOf(counted, nowS) ?? [])
        .reduce((sum, { name, points }) => sum + (name === "resident-1" ? points : 0), 0);
      expect(scoreOf("resident-1", events, giver, trustWith(0))).toBeCloseTo(points, 9);
    }),
  );
});
