import { expect, test } from "vitest";
import { offlinePlaza } from "../../../testing/fake-host.ts";
import { sampleView } from "../../../testing/sample-view.ts";
import { listAvailableActions } from "./availability.ts";

const nowMs = 1_800_000_000_000;
const view = sampleView(18, nowMs);
const mesh = { ...view.mesh, error: { code: "no-mesh", detail: "no relay" } as const };
const plaza = offlinePlaza(nowMs);

test.each([
  ["nothing", {}, ["postcard", "checkpoint", "stash"]],
  ["neighbours", { neighbours: [] }, []],
  ["any connection", { mesh, plaza }, []],
  ["the mesh", { mesh }, ["checkpoint"]],
  ["the plaza", { plaza }, ["postcard", "stash"]],
  ["a note", { stash: { ...view.stash, exists: false } }, ["postcard", "checkpoint"]],
  [
    "its earlier stash",
    { stash: { ...view.stash, isSearching: true } },
    ["postcard", "checkpoint"],
  ],
])("a nara that lacks %s is offered only what can start", (_, change, actions) => {
  expect(listAvailableActions({ ...view, ...change }, { obstacle: undefined })).toEqual(actions);
});

test("a checkpoint is offered only once the nara says that it is ready", () => {
  for (const readiness of [undefined, { obstacle: "has-checkpoint" } as const])
    expect(listAvailableActions(view, readiness)).not.toContain("checkpoint");
});
