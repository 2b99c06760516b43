import { expect, test } from "vitest";
import { secondsOf } from "../../../nara/base/nanoseconds.ts";
import { alwaysEnglish } from "../../../nara/base/texts.ts";
import { newSyncEvent, type SyncEvent } from "../../../nara/events/sync-event.ts";
import { createLedger } from "../../../nara/ledger/ledger.ts";
import { noLife } from "../../../nara/neighbours/life-record.ts";
import type { Neighbour } from "../../../nara/neighbours/neighbour.ts";
import { zeroStatus } from "../../../nara/neighbours/status.ts";
import { createProjections } from "../../../nara/projections/projections.ts";
import { addEvent } from "../../../nara/testing/add-event.ts";
import { createVirtualClock } from "../../../nara/testing/virtual-clock.ts";
import { cloutLadder, cloutOrder, type PeerOpinions } from "./clout-ladder.ts";

const giver = { soulText: "s", personality: { agreeableness: 50, sociability: 50, chill: 50 } };
const minute = 60_000_000_000n;

const online = (name: string): Neighbour => ({
  name,
  status: {
    ...zeroStatus,
    personality: { ...giver.personality, sociability: name === "reserved" ? 29 : 50 },
  },
  life: { ...noLife, online: "ONLINE" },
  greetedMe: false,
});

function ladderAfter(
  eventsAt: (nowNs: bigint) => readonly SyncEvent[],
  names: readonly string[],
  {
    opinions = new Map(),
    sociability = 50,
  }: { opinions?: PeerOpinions; sociability?: number } = {},
) {
  const clock = createVirtualClock();
  const ledger = createLedger({ capacity: 1000 });
  const projections = createProjections(ledger, giver);
  for (const event of eventsAt(clock.nowNs())) addEvent(ledger, event);
  const neighbours = () => names.map(online);
  const scores = projections.clout.scores(secondsOf(clock.nowNs()));
  const order = cloutOrder({ name: "ann", points: scores.get("ann") ?? 0 }, neighbours(), scores);
  return cloutLadder(order, opinions, {
    me: { name: "ann" },
    personality: { ...giver.personality, sociability },
    texts: alwaysEnglish,
    clock,
    ledger,
    projections,
    neighbours,
  });
}

const postcard = (tsNs: bigint, target: string, how: string) =>
  newSyncEvent("social", tsNs, {
    type: "observation",
    actor: "c",
    target,
    reason: `journey-${how}`,
  });

test("the ladder includes this nara, and lists what changed each nara's clout", () => {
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
  expect(bob?.changes).toMatchObject([{ text: "a postcard came home to bob" }]);
  expect(bob?.changes[0]?.points).toBeCloseTo(bob?.points ?? 0, 9);
  expect(steps.map(({ place }) => place)).toEqual([1, 0, 0, 4]);
});

test("the ladder includes the neighbours' opinions of this nara", () => {
  const { opinionsOfMe } = ladderAfter(
    (nowNs) => [postcard(nowNs, "ann", "complete"), postcard(nowNs, "bob", "complete")],
    ["bob"],
  );
  expect(opinionsOfMe).toMatchObject([{ name: "bob" }]);
  expect(opinionsOfMe[0]?.points).toBeGreaterThan(0);
});

test("a bootstrap peer's reported opinion replaces the estimate", () => {
  const opinions = new Map([["bob", -2]]);
  const ladder = ladderAfter((nowNs) => [postcard(nowNs, "ann", "complete")], ["bob", "dave"], {
    opinions,
  });
  expect(ladder.opinionsOfMe).toMatchObject([
    { name: "dave", isGuess: true },
    { name: "bob", points: -2, isGuess: false },
  ]);
});

test("an unsociable nara does not estimate its neighbours' opinions", () => {
  const opinions = new Map([["bob", 3]]);
  const ladderWith = (names: readonly string[]) =>
    ladderAfter(() => [], names, { opinions, sociability: 29 });
  expect(ladderWith(["bob", "dave"])).toMatchObject({
    opinionsOfMe: [{ name: "bob", points: 3 }],
  });
  expect(ladderWith(["dave"])).toMatchObject({ opinionsOfMe: [] });
});

test("an unsociable neighbour gives no clout for postcards", () => {
  const { opinionsOfMe } = ladderAfter(
    (nowNs) => [postcard(nowNs, "ann", "complete")],
    ["reserved"],
  );
  expect(opinionsOfMe).toEqual([{ name: "reserved", points: 0, isGuess: true }]);
});
