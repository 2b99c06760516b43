import { expect, test } from "vitest";
import { createValuesInMemory } from "../storage/database.ts";
import { trackStrangerPolicy } from "./strangers.ts";

test("the last policy of the server applies without a connection, and after an error page", async () => {
  const values = createValuesInMemory();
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
