import { expect, test } from "vitest";
import { createTestPlayer } from "./testing/test-player.ts";

test("an experiment pauses between its steps, but its replay does not", async () => {
  const { player, after } = createTestPlayer();
  const before = await after(player.startExperiment("rumour"));
  const { guide } = await after(player.act({ type: "nextStep" }));
  expect(guide).toMatchObject({ phase: "ready", step: (before.guide?.step ?? 0) + 1 });
  expect(await after(player.open(await player.link()))).toMatchObject({
    guide,
    verdict: "reproduced",
  });
});
