/** An idle page draws few frames, but its creatures move (docs/explanation/interface.md). */
import { expect } from "@playwright/test";
import { countIdleFrames, maxIdleFrames } from "../support/idle-frames.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { navigateTo, openView, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";

// Neighbours would cause scenes, at times that the page's clock does not control.
const server = serverForEachTest({ residents: 0 });

test.use({ reducedMotion: "no-preference" });

test("Home, a sheet and Neighbours draw less than a frame a second while idle", async ({
  page,
}) => {
  await page.clock.install();
  await visitAfterBirth(page, server.url);
  const root = page.locator("html");
  const home = await countIdleFrames(root);
  await openView(page, "/settings");
  await expect(page.getByLabel("No eyes")).toBeVisible();
  const sheet = await countIdleFrames(root);
  await page.keyboard.press("Escape");
  await navigateTo(page, "Neighbours");
  const neighbours = await countIdleFrames(root);
  expect(home).toBeGreaterThan(15);
  for (const frames of [home, sheet, neighbours]) expect(frames).toBeLessThanOrEqual(maxIdleFrames);
});
