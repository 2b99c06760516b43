import { expect, test } from "vitest";
import { createMemoryValues } from "../testing/memory-values.ts";
import { trackCapabilities } from "./capability-tracker.ts";

test("an app that starts offline knows the last announcement, until a new one arrives", async () => {
  const values = createMemoryValues();
  trackCapabilities(values).update("mesh");
  await expect.poll(() => values.get("capabilities")).toBeDefined();
  const restarted = trackCapabilities(values);
  await expect.poll(restarted.current).toEqual(new Set(["mesh"]));
  restarted.update("mesh, sync");
  expect(restarted.current()).toEqual(new Set(["mesh", "sync"]));
});
