import { expect, test } from "vitest";
import { createInMemoryStore } from "./database.ts";
import { trackStrangerPolicy } from "./policy-tracker.ts";

test("the last known policy applies when offline, and after a response without the header", async () => {
  const values = createInMemoryStore();
  const online = trackStrangerPolicy(values);
  expect(online.current()).toBe("folded");
  await new Promise<void>((resolve) => {
    online.onChange(resolve);
    online.update("hidden");
  });

  const offline = trackStrangerPolicy(values);
  offline.update(null);
  await offline.loaded;
  expect(offline.current()).toBe("hidden");
});
