import { expect, type Locator } from "@playwright/test";
import { timeline, visit } from "../support/nara-page.ts";
import { listenToPlaza } from "../support/plaza-listener.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";

let server: TestServer;

test.use({ reducedMotion: "no-preference" });

test.beforeEach(async () => {
  server = await startServer();
});

test.afterEach(async () => {
  await server.stop();
});

test("within a minute, a new nara has a name, a creature, howdys and diary entries", async ({
  page,
}, testInfo) => {
  test.setTimeout(60_000);
  const expectOnLaptopAndPhone = async (view: string, element: Locator) => {
    for (const width of [1280, 390]) {
      await page.setViewportSize({ width, height: 844 });
      await expect(element).toBeVisible();
      await page.screenshot({ path: testInfo.outputPath(`${view}-${width}.png`) });
    }
  };
  await page.setViewportSize({ width: 390, height: 844 });
  const listener = await listenToPlaza(server.plazaUrl);
  const name = await visit(page, server.url);
  const greeters = () => listener.greetersOf(name).length;
  await expect.poll(greeters, { timeout: 50_000 }).toBeGreaterThanOrEqual(3);
  await expect(timeline(page).nth(3)).toBeAttached({ timeout: 50_000 });
  await expect(page.getByRole("button", { name: "Skip the animation" })).toHaveCount(0);
  // The minute does not include the screenshots.
  test.setTimeout(testInfo.project.timeout);
  await expectOnLaptopAndPhone("home", page.locator(".pat .creature .eye").first());

  await page.getByRole("link", { name: "Neighbours", exact: true }).click();
  const neighbour = page.getByRole("region", { name: "Residents" }).getByRole("listitem").first();
  await neighbour.scrollIntoViewIfNeeded();
  await expectOnLaptopAndPhone("neighbours", neighbour.locator(".creature .body"));
  await listener.close();
});
