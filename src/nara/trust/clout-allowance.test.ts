import fc from "fast-check";
import { expect, test } from "vitest";
import type { SocialPayload } from "../events/social.ts";
import { newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { type CloutGiver, createClout } from "../projections/clout.ts";
import type { CloutTrust } from "../projections/clout-limits.ts";
import { unlimited } from "../testing/unlimited-clout.ts";
import { limitsFor } from "./clout-allowance.ts";
import { createKeyring } from "./keyring.ts";
import { createTrust } from "./trust.ts";

const dayS = 86_400;
const nowS = 100 * dayS;
const trait = fc.integer({ min: 0, max: 99 });
const givers = fc.record({
  soulText: fc.string(),
  personality: fc.record({ agreeableness: trait, sociability: trait, chill: trait }),
});
const trustWith = (ageDays: number): CloutTrust => ({
  isBelievedInFull: (name) => name.startsWith("resident"),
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
  fc.uniqueArray(
    fc
      .tuple(fc.constantFrom(...sorts), actor, target, fc.integer({ min: -600, max: 30 * dayS }))
      .map(([[type = "", reason = ""], actor, target, ageS]) =>
        event({ type, reason, actor, target }, ageS),
      ),
    { maxLength: 400, size: "max", selector: ({ id }) => id },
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

const withKey = (name: string) => ({ name, publicKey: `key of ${name}` });
const roster = ["resident-1", "resident-2"];
const places = ["resident", "page", "resident on a broker", "page on a broker"] as const;

/**
 * Returns the trust of a nara that met everybody at its start. All have been online ever since, and
 * the relay hears only `gopher` through an external broker.
 */
function trustAt(
  place: (typeof places)[number] | "equal peer",
  days: number,
  others: readonly string[],
  isRecommended = true,
): CloutTrust {
  const me = place.startsWith("resident") ? "resident-1" : "ana";
  const isOnBroker = place.endsWith("broker");
  const hasBootstrapPeers = place !== "equal peer" && place !== "resident on a broker";
  const keyring = createKeyring({ ...withKey(me), id: "my-id" }, () => 0);
  const trust = createTrust({
    me,
    keyring,
    clock: { monotonicMs: () => 0 },
    bootstrapPeers: () => (hasBootstrapPeers ? roster.map(withKey) : []),
    isIsolated: () => false,
    mayBeVisitor: roster.includes(me)
      ? (name) => !roster.includes(name) && !(isOnBroker && name === "gopher")
      : undefined,
    onlineMinutesOf: () => Math.floor(days * 1440),
    daysKnownOf: () => days,
  });
  const names = [...roster, "ana", ...others];
  for (const name of names) keyring.pin(name, undefined, withKey(name).publicKey);
  if (place.startsWith("page") && isRecommended) {
    const resident = trustAt(isOnBroker ? "resident on a broker" : "resident", days, others);
    trust.setRecommended(
      names.map((name) => ({
        ...withKey(name),
        isBelievedInFull: resident.isBelievedInFull(name),
      })),
    );
  }
  return trust;
}

/** Visitors' keys, and what they sign about each other, about ana and about the residents. */
const rings = fc.oneof(fc.integer({ min: 1, max: 5 }), fc.constant(100)).chain((count) => {
  const keys = Array.from({ length: count }, (_, index) => `sybil-${index}`);
  const key = fc.constantFrom(...keys);
  return fc.record({
    keys: fc.constant(keys),
    attack: eventsOf(key, fc.oneof(key, ana, residents)),
  });
});
const daysOnline = fc.oneof(fc.nat(200), fc.nat(100_000)).map((hundredths) => hundredths / 100);

test.for(places)("at a %s, no time online lifts the limits on visitors", (place) => {
  const honest = eventsOf(fc.oneof(ana, residents), fc.oneof(ana, residents));
  fc.assert(
    fc.property(
      fc.record({ giver: givers, ring: rings, honest, days: daysOnline, isListed: fc.boolean() }),
      ({ giver, ring: { keys, attack }, honest, days, isListed }) => {
        const clout = createClout(giver, trustAt(place, days, keys, isListed));
        for (const added of honest) clout.add(added);
        const before = clout.scores(nowS);
        for (const added of attack) clout.add(added);
        for (const name of ["ana", ...roster])
          expect(Math.abs(clout.scoreOf(name, nowS) - (before.get(name) ?? 0))).toBeLessThan(1.001);
        for (const name of keys)
          expect(clout.scoreOf(name, nowS)).toBeLessThan(Math.min(10, 3 + days) + 1.001);
      },
    ),
    { seed: 1, numRuns: 40 },
  );
});

test.for(places)("at a %s, a visitor's clout grows without a jump", (place) => {
  const scores = Array.from({ length: 49 }, (_, hours) =>
    scoreOf("ana", favours("ana", "resident-1"), giver, trustAt(place, hours / 24, [])),
  );
  expect([scores[0], scores[48]]).toEqual([expect.closeTo(3), expect.closeTo(5)]);
  for (const [hours, score] of scores.slice(1).entries())
    expect(score - scores[hours]!).toBeLessThan(0.101);
});

test.for([
  ["resident", false],
  ["page", false],
  ["resident on a broker", true],
  ["page on a broker", true],
  ["equal peer", true],
] as const)("%s: a Go nara keeps the formula: %s", ([place, keepsFormula]) => {
  const events = favours("gopher", "resident-1");
  expect(scoreOf("gopher", events, giver, trustAt(place, 2, ["gopher"]))).toBeCloseTo(
    keepsFormula ? scoreOf("gopher", events, giver, unlimited) : 5,
  );
});
