import { expect, test } from "vitest";
import { newSyncEvent } from "../../nara/events/sync-event.ts";
import { createHistories } from "./histories.ts";

test("histories are bounded, but keep the user's events and the followed one", () => {
  const histories = createHistories(() => 0);
  const events = Array.from({ length: 3000 }, (_, at) => newSyncEvent("chau", BigInt(at), {}));
  histories.follow(events[1]!.id);
  for (const [at, event] of events.entries()) {
    histories.begin({ event, creator: "pax", isProven: true }, at === 0 ? "requested" : "routine");
    histories.record("pax", { type: "stored", event: events[0]!, origin: { path: "own" } });
    histories.record("pax", { type: "forgotten", event: events[0]!, reason: "capacity" });
  }
  const counts = [2, 1, 0].map((at) => histories.follow(events[at]!.id)?.fates.length);
  expect(counts).toEqual([undefined, 0, 12]);
});

test("an event that gives way to a newer one is replaced, not forgotten", () => {
  const histories = createHistories(() => 0);
  const event = newSyncEvent("chau", 1n, {});
  histories.begin({ event, creator: "pax", isProven: true }, "requested");
  histories.record("pax", { type: "stored", event, origin: { path: "own" } });
  histories.record("pax", { type: "forgotten", event, reason: "replaced" });
  expect(histories.follow(event.id)?.fates.map(({ type }) => type)).toEqual(["stored", "replaced"]);
});
