import { expect, test } from "vitest";
import { english } from "../base/texts.ts";
import { newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { createLedger } from "../ledger/ledger.ts";
import { noLife } from "../neighbours/life-record.ts";
import type { Neighbour } from "../neighbours/neighbourhood.ts";
import { zeroStatus } from "../neighbours/status.ts";
import { createProjections } from "../projections/projections.ts";
import { addEvent } from "../testing/add-event.ts";
import { createVirtualClock } from "../testing/virtual-clock.ts";
import { cloutLadder } from "./clout-ladder.ts";
import type { ScoresByGuide } from "./clout-of-others.ts";

const giver = { soulText: "s", personality: { agreeableness: 50, sociability: 50, chill: 50 } };
const minute = 60_000_000_000n;

const online = (name: string): Neighbour => ({
  name,
  status: {
    ...zeroStatus,
    personality: { ...giver.personality, sociability: name === "reserved" ? 29 : 50 },
  },
  life: { ...noLife, online: "ONLINE" },
  isMet: true,
  greetedMe: false,
  noticedRestarts: 0,
});

function ladderAfter(
  eventsAt: (nowNs: bigint) => readonly SyncEvent[],
  names: readonly string[],
  { answers = new Map(), sociability = 50 }: { answers?: ScoresByGuide; sociability?: number } = {},
) {
  const clock = createVirtualClock();
  const ledger = createLedger({ capacity: 1000 });
  const projections = createProjections(ledger, giver, clock);
  for (const event of eventsAt(clock.nowNs())) addEvent(ledger, event);
  const neighbours = () => names.map(online);
  return cloutLadder(
    {
      myName: "ann",
      clock,
      ledger,
      projections,
      neighbours,
      giver: { personality: { ...giver.personality, sociability } },
    },
    english,
    answers,
  );
}

const postcard = (tsNs: bigint, target: string, how: string) =>
  newSyncEvent("social", tsNs, {
    type: "observation",
    actor: "c",
    target,
    reason: `journey-${how}`,
  });

test("the ladder contains my nara, and says what changed the clout of each", () => {
  const { steps } = ladderAfter(
    (nowNs) => [
      postcard(nowNs - 120n * minute, "bob", "complete"),
      postcard(nowNs - 5n * minute, "bob", "complete"),
      postcard(nowNs - 4n * minute, "carol", "timeout"),
    ],
    ["bob", "dave"],
  );
  expect(steps.map(({ name }) => name)).toEqual(["bob", "ann", "dave", "carol"]);
  const [bob, ann] = steps;
  expect(ann).toMatchObject({ points: 0, changes: [] });
  expect(bob?.changes).toMatchObject([{ text: "a postcard of bob has returned", times: 2 }]);
  expect(bob?.changes[0]?.points).toBeCloseTo(bob?.points ?? 0, 9);
  expect(bob?.pointsBefore).toBeGreaterThan(0);
  expect(bob?.pointsBefore).toBeLessThan(bob?.points ?? 0);
});

test("neighbours judge my nara, but not themselves", () => {
  const { steps, opinionsOfMe } = ladderAfter(
    (nowNs) => [postcard(nowNs, "ann", "complete"), postcard(nowNs, "bob", "complete")],
    ["bob"],
  );
  expect(opinionsOfMe).toMatchObject([{ name: "bob" }]);
  expect(opinionsOfMe[0]?.points).toBeGreaterThan(0);
  expect(steps.find(({ name }) => name === "bob")?.byNeighbours).toBe(0);
  expect(steps.find(({ name }) => name === "ann")?.byNeighbours).toBe(opinionsOfMe[0]?.points);
});

test("the answer of a guide replaces the guess of its opinion", () => {
  const answers = new Map([["bob", new Map([["ann", -2]])]]);
  const ladder = ladderAfter((nowNs) => [postcard(nowNs, "ann", "complete")], ["bob", "dave"], {
    answers,
  });
  expect(ladder.isRoughGuess).toBe(false);
  expect(ladder.opinionsOfMe).toMatchObject([
    { name: "dave", isGuess: true },
    { name: "bob", points: -2, isGuess: false },
  ]);
  expect(ladder.steps.find(({ name }) => name === "ann")?.opinions).toEqual(ladder.opinionsOfMe);
});

test("a reserved nara guesses only if no online neighbour has answered", () => {
  const answers = new Map([["bob", new Map([["ann", 3]])]]);
  const ladderWith = (names: readonly string[]) =>
    ladderAfter(() => [], names, { answers, sociability: 29 });
  expect(ladderWith(["bob", "dave"])).toMatchObject({
    opinionsOfMe: [{ name: "bob", points: 3 }],
    isRoughGuess: false,
  });
  expect(ladderWith(["dave"])).toMatchObject({
    opinionsOfMe: [{ name: "dave" }],
    isRoughGuess: true,
  });
});

test("a reserved neighbour gives no clout for postcards", () => {
  const { opinionsOfMe } = ladderAfter(
    (nowNs) => [postcard(nowNs, "ann", "complete")],
    ["reserved"],
  );
  expect(opinionsOfMe).toEqual([{ name: "reserved", points: 0, isGuess: true }]);
});

test("several witnesses of one postcard are counted as reports, and teases are not", () => {
  const social = (tsNs: bigint, type: string, actor: string, target: string, reason: string) =>
    newSyncEvent("social", tsNs, { type, actor, target, reason });
  const { steps } = ladderAfter(
    (nowNs) => [
      ...["c", "d", "e"].map((by) => social(nowNs, "observation", by, "bob", "journey-complete")),
      social(nowNs, "tease", "ann", "bob", "random"),
    ],
    [],
  );
  const changesOf = (wanted: string) => steps.find(({ name }) => name === wanted)?.changes;
  expect(changesOf("bob")).toMatchObject([{ times: 3, isReport: true }]);
  expect(changesOf("ann")).toMatchObject([{ times: 1, isReport: false }]);
});
