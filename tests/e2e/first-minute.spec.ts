import { expect, test } from "@playwright/test";
import { neighbours, timeline, visit } from "./support/nara-page.ts";
import { listenToPlaza } from "./support/plaza-listener.ts";
import { startServer, type TestServer } from "./support/server.ts";

let server: TestServer;

test.use({ reducedMotion: "no-preference" });

test.beforeEach(async () => {
  server = await startServer();
});

test.afterEach(async () => {
  await server.stop();
});

for (const width of [1280, 390]) {
  test(`within a minute, a new nara has a name, a creature, howdys and diary entries, at ${width} px`, async ({
    page,
  }, testInfo) => {
    test.setTimeout(60_000);
    await page.setViewportSize({ width, height: 844 });
    const listener = await listenToPlaza(server.plazaUrl);
    const name = await visit(page, server.url);
    await expect(page.locator(".pat .creature .eye").first()).toBeVisible();
    const greeters = () => listener.greetersOf(name).length;
    await expect.poll(greeters, { timeout: 50_000 }).toBeGreaterThanOrEqual(3);
    await expect.poll(() => timeline(page).count(), { timeout: 50_000 }).toBeGreaterThanOrEqual(4);
    await expect(page.getByRole("button", { name: "Skip the animation" })).toHaveCount(0);
    for (const place of ["home", "street"] as const) {
      if (place === "street") {
        await page.getByRole("link", { name: "Neighbours", exact: true }).click();
        const neighbour = neighbours(page).first();
        await neighbour.scrollIntoViewIfNeeded();
        await expect(neighbour.locator(".creature .body")).toBeVisible();
      }
      const path = testInfo.outputPath(`${place}-${width}.png`);
      await page.screenshot({ path });
      await testInfo.attach(`${place}, ${width} px wide`, { path });
    }
    await listener.close();
  });
}
