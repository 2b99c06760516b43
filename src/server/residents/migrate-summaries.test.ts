import { expect, test } from "vitest";
import { heartbeatPayload } from "../../nara/events/social.ts";
import { newSyncEvent } from "../../nara/events/sync-event.ts";
import { unknownLife } from "../../nara/life/evidence.ts";
import { findGoNaras } from "./migrate-summaries.ts";

const arrival = (emitter: string, MeshIP: string) => ({
  ...newSyncEvent("hey-there", 1n, { From: emitter, MeshIP }),
  emitter,
});
const events = [
  { ...newSyncEvent("social", 2n, heartbeatPayload("regular")), emitter: "regular" },
  arrival("regular", "100.64.0.1"),
  arrival("passer-by", ""),
  arrival("gopher", "100.64.0.2"),
];

test("in the data of an earlier release, a nara with an address and no heartbeat is a Go nara", () => {
  expect(findGoNaras([{ life: unknownLife }], events)).toEqual(["gopher"]);
});

test("summaries that name implementations are left to speak for themselves", () => {
  expect(findGoNaras([{ life: { ...unknownLife, implementation: "ours" } }], events)).toEqual([]);
});
