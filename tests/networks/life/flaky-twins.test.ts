/** The cheapest cases of the twin experiment on flaky links. See also flaky-twins.slow.test.ts. */
import { expect, test } from "vitest";
import { faultAndRepair, longVisit, startFlakyNetwork } from "../../support/flaky-twins.ts";

test.each(["127.0.0.1:7643", "100.64.1.1:7643", "erin@127.0.0.1"])(
  "control: Go naras stop pinging each other when a nara announces %s",
  async (meshIp) => {
    const { network, measurePings } = await startFlakyNetwork({ goCount: 3, seed: "" }, "default");
    expect(await measurePings(2)).toBeGreaterThan(3);
    network.join("erin", { meshIp });
    await network.clock.pass({ seconds: 10 });
    expect(await measurePings(2)).toBe(0);
  },
);

test.each(["default", "tailnet"] as const)(
  "%s setup: Go naras keep pinging each other while a page is open",
  (setup) => longVisit({ goCount: 6, seed: "" }, setup, 10),
);

test.each(["the tailnet is lost midway", "the port is blocked from the start"] as const)(
  "if %s, our naras withdraw until it is repaired",
  (fault) => faultAndRepair({ goCount: 3, seed: "" }, fault),
);
