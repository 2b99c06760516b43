import { expect, test } from "vitest";
import { secondsOf } from "../../../nara/base/nanoseconds.ts";
import { newSyncEvent, type SyncEvent } from "../../../nara/events/sync-event.ts";
import { createLedger } from "../../../nara/ledger/ledger.ts";
import { noLife } from "../../../nara/neighbours/life-record.ts";
import type { Neighbour } from "../../../nara/neighbours/neighbour.ts";
import { zeroStatus } from "../../../nara/neighbours/status.ts";
import { createProjections } from "../../../nara/projections/projections.ts";
import { addEvent } from "../../../nara/testing/add-event.ts";
import { createVirtualClock } from "../../../simulation/virtual-clock.ts";
import { cloutLadder, cloutOrder } from "./clout-ladder.ts";

const giver = { soulText: "s", personality: { agreeableness: 50, sociability: 50, chill: 50 } };
const minute = 60_000_000_000n;

const online = (name: string): Neighbour => ({
  name,
  status: zeroStatus,
  life: { ...noLife, online: "ONLINE" },
  greetedMe: false,
});

function ladderAfter(eventsAt: (nowNs: bigint) => readonly SyncEvent[], names: readonly string[]) {
  const clock = createVirtualClock();
  const ledger = createLedger({ capacity: 1000 });
  const projections = createProjections(ledger, giver);
  for (const event of eventsAt(clock.nowNs())) addEvent(ledger, event);
  const neighbours = () => names.map(online);
  const scores = projections.clout.scores(secondsOf(clock.nowNs()));
  const order = cloutOrder({ name: "ann", points: scores.get("ann") ?? 0 }, neighbours(), scores);
  return cloutLadder(order, {
    me: { name: "ann" },
    clock,
    ledger,
    projections,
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
  expect(bob?.changes).toMatchObject([{ facts: { type: "postcard-return", target: "bob" } }]);
  expect(bob?.changes[0]?.points).toBeCloseTo(bob?.points ?? 0, 9);
  expect(steps.map(({ place }) => place)).toEqual([1, 0, 0, 4]);
});
