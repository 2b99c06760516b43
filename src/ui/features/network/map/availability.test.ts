import { expect, test } from "vitest";
import { map } from "../../../../locales/en/network/map.ts";
import { offlinePlaza } from "../../../testing/fake-host.ts";
import { sampleView } from "../../../testing/sample-view.ts";
import {
  actionNames,
  describeFirstVoteWait,
  type Situation,
  unavailableReason,
} from "./availability.ts";

const texts = map.unavailable;
const [nowMs, minuteMs] = [1_800_000_000_000, 60_000];
const view = { ...sampleView(18, nowMs), checkpoints: { ballot: null, castVotes: [] } };
const situation = (change: Partial<Situation["view"]>, checkpointAtMs?: number): Situation => ({
  view: { ...view, ...change },
  checkpointAtMs,
  nowMs,
});

test("each action names what it lacks", () => {
  const obstacles = (change: Partial<Situation["view"]>) =>
    actionNames.map((action) => unavailableReason(action, situation(change), texts));
  const mesh = { ...view.mesh, error: { code: "no-mesh", detail: "no relay" } as const };
  const plaza = offlinePlaza(nowMs);
  expect(obstacles({ neighbours: [] })).toEqual(actionNames.map(() => texts.alone));
  expect(obstacles({ mesh, plaza })).toEqual(actionNames.map(() => texts.offline));
  expect(obstacles({ mesh })).toEqual([texts.noMesh, undefined, texts.noMesh]);
  expect(obstacles({ neighbours: view.neighbours.slice(0, 5) })[1]).toContain("needs 6");
  expect(obstacles({ plaza })).toEqual([undefined, texts.noPlaza, undefined]);
  expect(obstacles({ stash: { ...view.stash, isSearching: true } })).toEqual([
    undefined,
    undefined,
    texts.searching,
  ]);
});

test("says how long the user must wait after a checkpoint and after a start", () => {
  const afterCheckpoint = (minutes: number) =>
    unavailableReason("checkpoint", situation({}, nowMs - minutes * minuteMs), texts);
  expect([7, 10].map(afterCheckpoint)).toEqual(["Available again in 3 min.", undefined]);
  const afterStart = (minutes: number) => {
    const me = { ...view.me, lastStartAtMs: nowMs - minutes * minuteMs };
    return describeFirstVoteWait(situation({ me }), texts);
  };
  expect([3, 8].map(afterStart)).toEqual(["Warm-up ends within 5 min.", undefined]);
});
