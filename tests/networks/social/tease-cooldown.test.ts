/** The cooldown that the page states holds after the page is reopened, and on another device. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { msOf } from "../../../src/nara/base/nanoseconds.ts";
import { startPostNetwork } from "../../support/post-network.ts";

test("a neighbour can be teased again after five minutes, wherever the nara has run since", async () => {
  const visit = fc.record({
    awayS: fc.nat(200),
    isNewDevice: fc.boolean(),
    target: fc.constantFrom("resident-0", "resident-1"),
  });
  await fc.assert(
    fc.asyncProperty(fc.array(visit, { minLength: 5, maxLength: 6 }), async (visits) => {
      const { open, close, done, during, clock } = await startPostNetwork();
      let deviceStore = createMemoryDevice();
      const endsAtMs = new Map<string, number>();
      for (const { awayS, isNewDevice, target } of visits) {
        if (isNewDevice) deviceStore = createMemoryDevice();
        const ana = await open("ana", { deviceStore });
        // The user's first change turns sync on.
        await done(ana.setPreferences({ nickname: "Ana" }));
        const nowMs = msOf(clock.nowNs());
        const dueAtMs = Math.max(nowMs, endsAtMs.get(target) ?? 0);
        const shown = ana.view().neighbours.find(({ name }) => name === target);
        expect(Math.max(nowMs, shown!.userMayTeaseAtMs)).toBe(dueAtMs);
        const teased = await during(ana.tease(target), 12);
        expect(teased.ok || teased.error.code).toBe(dueAtMs === nowMs || "tease-cooldown");
        if (teased.ok) endsAtMs.set(target, nowMs + 300_000);
        await close(ana);
        await clock.pass({ seconds: awayS });
      }
    }),
    { seed: 1, numRuns: 4, endOnFailure: true },
  );
});
