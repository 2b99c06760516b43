import { expect, test } from "vitest";
import { english } from "../../../nara/base/texts.ts";
import { newSyncEvent } from "../../../nara/events/sync-event.ts";
import { descriptionOf, entryFieldsOf } from "./event-entries.ts";

test("a backfill of a Go nara is not shown as a restart", () => {
  const payload = { observer: "alice", subject: "bob", type: "restart", is_backfill: true };
  const backfill = newSyncEvent("observation", 1n, payload);
  expect(descriptionOf(backfill, english).text).toBe("someone remembers bob");
  expect(entryFieldsOf(backfill, "carol").action).toBe("backfill");
});
