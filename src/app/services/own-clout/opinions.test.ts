import { expect, test } from "vitest";
import { newSyncEvent } from "../../../nara/events/sync-event.ts";
import { createLedger } from "../../../nara/ledger/ledger.ts";
import { maxScores } from "../../../nara/mesh/endpoints/resident-endpoints.ts";
import { noLife } from "../../../nara/neighbours/life-record.ts";
import type { Neighbour } from "../../../nara/neighbours/neighbour.ts";
import { zeroStatus } from "../../../nara/neighbours/status.ts";
import { halfLifeS } from "../../../nara/projections/clout.ts";
import { sumPoints } from "../../../nara/projections/clout-limits.ts";
import { createProjections } from "../../../nara/projections/projections.ts";
import { addEvent } from "../../../nara/testing/add-event.ts";
import { unlimited } from "../../../nara/testing/unlimited-clout.ts";
import { createIgnoredEvents } from "../../../nara/trust/ignored-events.ts";
import { createVirtualClock } from "../../../simulation/virtual-clock.ts";
import type { CloutReport } from "./clout-reports.ts";
import { explainOpinion, giverOf, opinionsOfMe, pointsFrom } from "./opinions.ts";

const personalityWith = (sociability: number) => ({ agreeableness: 50, sociability, chill: 50 });
const online = (name: string, sociability = 50): Neighbour => ({
  name,
  status: { ...zeroStatus, version: "1", personality: personalityWith(sociability) },
  life: { ...noLife, online: "ONLINE" },
  greetedMe: false,
});
const neighbours = [
  online("twin"),
  online("reserved", 29),
  online("go", 29),
  { ...online("new"), status: zeroStatus },
  { ...online("gone"), life: noLife },
];
const postcard = { type: "observation", actor: "twin", target: "ann", reason: "journey-complete" };
const tease = { type: "tease", actor: "ann", target: "twin", reason: "comeback" };

function createAnn(sociability = 50, chill = 50, trust = unlimited) {
  const [clock, ledger] = [createVirtualClock(), createLedger({ capacity: 1000 })];
  const personality = { ...personalityWith(sociability), chill };
  const nara = {
    me: { name: "ann" },
    personality,
    clock,
    ledger,
    ignoredEvents: createIgnoredEvents("ann"),
    projections: createProjections(ledger, { soulText: "s", personality }, trust),
    lives: { mayBeGoNara: (name: string) => name === "go" },
    trust: { tierOf: () => "new" as const },
    neighbours: () => neighbours,
  };
  return {
    nara,
    giver: (name: string, report?: CloutReport) => giverOf(name, report, nara),
    add: (payload: typeof tease, ageS = 0) =>
      addEvent(ledger, newSyncEvent("social", clock.nowNs() - BigInt(ageS) * 10n ** 9n, payload)),
  };
}

test("a clout report replaces the estimate, and a reserved neighbour ignores postcards", () => {
  const { nara, giver, add } = createAnn();
  add(postcard);
  const own = pointsFrom(giver("ann"), "ann", nara)!;
  const givers = [giver("twin", new Map([["ann", -2]])), giver("reserved"), giver("twin")];
  expect(opinionsOfMe(givers, nara)).toMatchObject([
    { points: expect.closeTo(own, 9), isGuess: true, cause: "postcard", ignores: undefined },
    { points: 0, isGuess: true, ignores: "postcard" },
    { points: -2, isGuess: false },
  ]);
});

test("an opinion has no value unless it is reported or can be estimated", () => {
  const { nara, giver } = createAnn();
  const givers = [giver("twin", "silent"), giver("gone", new Map()), giver("new")];
  expect(givers.map(({ basis }) => basis)).toEqual(["silent", "away", "unknown"]);
  expect(opinionsOfMe(givers, nara)).toEqual([]);
});

test("a nara that is missing from a clout report has no clout, unless the report may be truncated", () => {
  const { nara, giver } = createAnn();
  const full = new Map(Array.from({ length: maxScores }, (_, index) => [`nara-${index}`, 1]));
  expect(pointsFrom(giver("twin", new Map()), "new", nara)).toBe(0);
  expect(pointsFrom(giver("twin", full), "new", nara)).toBeUndefined();
  expect(pointsFrom(giver("twin", full), "ann", nara)).toBe(0);
});

test.each(["ann", "twin", "reserved"])("the events in %s's opinion add up to it", (name) => {
  const { nara, giver, add } = createAnn();
  for (let hour = 0; hour < 30; hour++) add(hour % 3 === 0 ? postcard : tease, hour * 3600);
  add({ ...postcard, actor: "ann", target: "twin" });
  const { events, reasons, points } = explainOpinion(giver(name), "ann", nara);
  expect(events).toHaveLength(name === "reserved" ? 20 : 30);
  expect(sumPoints(reasons)).toBeCloseTo(points!, 9);
  expect(events.reduce((sum, event) => sum + event.points, 0)).toBeCloseTo(points!, 9);
});

test.each(["ann", "twin"])(
  "%s's explanation names the limits that apply, and still adds up",
  (name) => {
    const trust = {
      isBelievedInFull: (signer: string) => signer === "twin",
      cloutLimitsOf: () => ({ allowance: 3, strangerGain: 1, strangerLoss: 1 }),
    };
    const { nara, giver, add } = createAnn(50, 50, trust);
    add(postcard);
    for (let ageS = 0; ageS < 100; ageS++) {
      add(tease, ageS);
      add({ ...postcard, actor: "new", reason: "journey-timeout" }, ageS);
    }
    const { reasons, limits, points, cause, eventPoints, limitPoints } = explainOpinion(
      giver(name),
      "ann",
      nara,
    );
    const trusted = 0.65 * 1.125;
    expect(reasons).toMatchObject([
      { topic: "postcard", points: expect.closeTo(trusted) },
      { topic: "lost-postcard", points: expect.closeTo(-1) },
      { topic: "tease", points: expect.closeTo(3) },
    ]);
    expect(limits).toEqual([
      { source: "own", effect: "gain", points: 3 },
      { source: "strangers", effect: "loss", points: 1 },
    ]);
    expect([points, eventPoints + limitPoints]).toEqual(Array(2).fill(expect.closeTo(trusted + 2)));
    expect(cause).toBe("tease");
    expect(pointsFrom(giver("go"), "ann", nara)).toBeCloseTo(
      explainOpinion(giver("go"), "ann", nara).eventPoints,
    );
  },
);

test("an explanation separates an event's base points from personality and age", () => {
  const { nara, giver, add } = createAnn();
  add(postcard, Math.round(halfLifeS(nara.personality)));
  expect(explainOpinion(giver("ann"), "ann", nara).events).toMatchObject([
    { base: 0.65, decay: expect.closeTo(0.5, 4), points: expect.closeTo(0.65 * 1.125 * 0.5, 4) },
  ]);
});

test("an event without proof counts, but names nobody", () => {
  const { nara, giver, add } = createAnn();
  add(postcard);
  const ledger = { ...nara.ledger, trustOf: () => undefined };
  const { events, points } = explainOpinion(giver("ann"), "ann", { ...nara, ledger });
  expect(events).toMatchObject([{ facts: undefined, points }]);
});

test("many events with invented reasons give few groups and a short explanation", () => {
  const { nara, giver, add } = createAnn();
  for (let index = 0; index < 100; index++) add({ ...tease, reason: `joke ${index}` }, index);
  expect(nara.projections.clout.termsOf("ann", 0)).toHaveLength(2);
  expect(explainOpinion(giver("ann"), "ann", nara)).toMatchObject({
    eventCount: 100,
    events: { length: 40 },
  });
});

test("the reason for an opinion counts all sorts of teases together", () => {
  const { nara, giver, add } = createAnn();
  for (const ageS of [0, 1]) {
    add(postcard, ageS);
    for (const reason of ["comeback", "random", "nice-number", "high-restarts", "trend-abandon"])
      add({ ...tease, reason }, ageS);
  }
  expect(opinionsOfMe([giver("twin")], nara)).toMatchObject([{ cause: "tease" }]);
});

test("a reserved Go nara is expected to count postcards", () => {
  const { nara, giver, add } = createAnn();
  add(postcard);
  expect(pointsFrom(giver("go"), "ann", nara)).toBeGreaterThan(0);
});

test("a nara that ignores postcards estimates opinions, but does not rank them among exact scores", () => {
  const { nara, giver, add } = createAnn(29);
  add(tease);
  expect(pointsFrom(giver("twin"), "ann", nara)).toBeGreaterThan(0);
  const givers = [giver("twin"), giver("reserved", new Map())];
  expect(opinionsOfMe(givers, nara)).toMatchObject([{ name: "reserved" }]);
});

test("reasons count postcards instead of their events, and include what cannot be seen", () => {
  const { nara, giver, add } = createAnn();
  for (const ageS of [0, 600])
    for (const actor of ["twin", "go", "new"]) add({ ...postcard, actor }, ageS);
  const reserved = giver("reserved", new Map([["ann", -0.47]]));
  expect(explainOpinion(reserved, "ann", nara, [reserved, giver("ann")])).toMatchObject({
    reasons: [
      { topic: "postcard", count: 2, points: 0, objection: "sociability" },
      { topic: "unseen", points: -0.47 },
    ],
    contrast: { name: "ann", cause: "postcard" },
    events: [],
  });
});

test.each([
  ["nothing", "twin", 0, []],
  ["unseen", "twin", 0, [postcard]],
  ["unseen", "twin", -9, [tease]],
  ["bad-tease", "twin", -0.05, [tease]],
  ["ignored", "reserved", 0, [postcard]],
  ["postcard", "twin", 0.5, [postcard]],
  ["unseen", "twin", 9, [postcard]],
  ["unseen", "twin", -1, [postcard]],
  ["bad-tease", "reserved", -0.3, [postcard, tease]],
  ["lost-postcard", "twin", -0.4, [{ ...postcard, reason: "journey-timeout" }]],
])("the cause is %s if %s reports %d", (cause, name, points, events) => {
  const { nara, giver, add } = createAnn();
  for (const event of events) add(event);
  expect(explainOpinion(giver(name, new Map([["ann", points]])), "ann", nara).cause).toBe(cause);
});

test.each([
  [-0.3, -0.3, 0],
  [1, 1, 0],
  [-9, -0.3375, -8.6625],
  [9, 1.125, 7.875],
])("of a reported %d, one tease explains %d, and %d is unseen", (points, taste, unseen) => {
  const { nara, giver, add } = createAnn();
  add(tease);
  expect(
    explainOpinion(giver("twin", new Map([["ann", points]])), "ann", nara).reasons,
  ).toMatchObject([
    { topic: "tease", points: expect.closeTo(taste, 9) },
    { topic: "unseen", points: expect.closeTo(unseen, 9) },
  ]);
});

test.each([
  [50, 50, "twin", 1.2, undefined],
  [29, 50, "twin", 1.2, { trait: "sociability", topics: ["postcard"] }],
  // Postcards that come home never lower clout, and a giver cannot count what it ignores too.
  [29, 50, "twin", -1.2, undefined],
  [29, 50, "reserved", 1.2, undefined],
  [10, 50, "twin", -1.2, { trait: "sociability", topics: ["tease"] }],
  [50, 75, "twin", -1.2, { trait: "chill", topics: ["tease"] }],
  [50, 99, "twin", 1.2, { trait: "chill", topics: ["tease", "kept-note", "news"] }],
  [50, 99, "twin", -1.2, { trait: "chill", topics: ["tease", "news"] }],
])(
  "with sociability %d and chill %d, %s's %d is put down to the blind spot %o",
  (sociability, chill, name, points, blindSpot) => {
    const { nara, giver } = createAnn(sociability, chill);
    expect(opinionsOfMe([giver(name, new Map([["ann", points]]))], nara)).toMatchObject([
      { cause: "unseen", blindSpot },
    ]);
  },
);

test("a tease that this nara has sent but ignores explains both its own opinion and others'", () => {
  const { nara, giver } = createAnn(50, 75);
  nara.ignoredEvents.add(
    newSyncEvent("social", nara.clock.nowNs(), { ...tease, reason: "random" }),
  );
  const blindSpots = [{ trait: "chill", topics: ["tease"] }];
  expect(explainOpinion(giver("ann"), "ann", nara)).toMatchObject({
    points: 0,
    cause: "ignored",
    reasons: [{ topic: "tease", count: 1, objection: "chill" }],
    blindSpots,
    events: [],
  });
  expect(explainOpinion(giver("twin", new Map([["ann", -0.3]])), "ann", nara)).toMatchObject({
    cause: "bad-tease",
    blindSpots,
    events: [{ facts: { type: "tease" } }],
  });
});

test("a shy nara puts a high opinion down to its postcard rather than to its tease", () => {
  const { nara, giver } = createAnn(10);
  for (const payload of [
    { ...postcard, actor: "ann" },
    { ...tease, reason: "random" },
  ])
    nara.ignoredEvents.add(newSyncEvent("social", nara.clock.nowNs(), payload));
  expect(explainOpinion(giver("twin", new Map([["ann", 3]])), "ann", nara)).toMatchObject({
    cause: "postcard",
    reasons: [{ topic: "postcard", count: 1 }, { topic: "tease" }, { points: expect.closeTo(0) }],
  });
});
