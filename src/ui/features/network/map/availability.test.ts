import { expect, test } from "vitest";
import { map } from "../../../../locales/en/network/map.ts";
import { offlinePlaza } from "../../../testing/fake-host.ts";
import { sampleView } from "../../../testing/sample-view.ts";
import {
  actionNames,
  describeCheckpointWait,
  type Situation,
  unavailableReason,
} from "./availability.ts";

const texts = map.unavailable;
const [nowMs, minuteMs] = [1_800_000_000_000, 60_000];
const view = { ...sampleView(18, nowMs), checkpoints: { ballot: null, castVotes: [] } };
const situation = (
  change: Partial<Situation["view"]>,
  obstacle?: NonNullable<Situation["readiness"]>["obstacle"],
): Situation => ({
  view: { ...view, ...change },
  readiness: { obstacle, notBeforeMs: nowMs + 3 * minuteMs },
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
  expect(obstacles({ stash: { ...view.stash, exists: false } })[2]).toBe(texts.noNote);
});

test.each([
  ["has-checkpoint", "in about 3 min"],
  ["not-reported-yet", "in about 5 min"],
  ["was-disconnected", "in a few minutes"],
] as const)("after %s, a checkpoint is not offered, but possible %s", (obstacle, wait) => {
  const waiting = situation({ me: { ...view.me, lastStartAtMs: nowMs - 3 * minuteMs } }, obstacle);
  expect(unavailableReason("checkpoint", waiting, texts)).toBeDefined();
  expect(describeCheckpointWait(waiting, map.checkpoint.waits)).toContain(wait);
});
