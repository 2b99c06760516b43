/** The installed app, a PWA (docs/explanation/browser.md). */
import { expect } from "@playwright/test";
import { startInProcess } from "../support/in-process-server.ts";
import { test, visitIsStored } from "../support/installable-browser.ts";
import {
  firstNeighbourName,
  naraNameOn,
  neighbourLink,
  openView,
  visit,
  visitAfterBirth,
} from "../support/nara-page.ts";
import { appIsCached } from "../support/two-builds.ts";

test("the app opens offline", { tag: "@smoke" }, async ({ openBrowser }) => {
  const browser = await openBrowser();
  await using server = await startInProcess({ residents: 0 });
  const page = await browser.newPage();
  const name = await visit(page, server.url);
  await appIsCached(page);
  await server.stop();
  // The HTTP cache would conceal files that the service worker has not precached.
  await (await browser.newCDPSession(page)).send("Network.clearBrowserCache");
  await browser.close();

  const app = await (await openBrowser()).newPage();
  await app.goto(server.url);
  expect(await naraNameOn(app)).toBe(name);
  await openView(app, "/settings");
  await expect(app.getByLabel("Quiet hours")).toBeVisible();
});

test("the app is installable, and shows the neighbours of the last visit while offline", async ({
  openBrowser,
}, testInfo) => {
  const browser = await openBrowser();
  await using server = await startInProcess({ residents: 1 });
  const page = await browser.newPage();
  const name = await visitAfterBirth(page, server.url);
  const devTools = await browser.newCDPSession(page);
  const { installabilityErrors } = await devTools.send("Page.getInstallabilityErrors");
  expect(installabilityErrors).toEqual([]);

  const neighbour = await firstNeighbourName(page);
  await page.evaluate(() => navigator.serviceWorker.ready);
  await visitIsStored(page);
  await server.stop();
  await browser.close();

  const app = await (await openBrowser()).newPage();
  await app.goto(`${server.url}/?from=launcher`);
  expect(await naraNameOn(app)).toBe(name);
  await expect(app.getByText("No connection.", { exact: true })).toBeVisible();
  await expect(app.getByRole("link", { name: /^Clout/ })).toContainText(/\d when last counted/);
  await app.getByRole("link", { name: "Neighbours", exact: true }).click();
  await expect(app.getByRole("region", { name: "Residents" })).toBeVisible();
  for (const width of [390, 1280]) {
    await app.setViewportSize({ width, height: 844 });
    await app.screenshot({ path: testInfo.outputPath(`offline-${width}.png`), fullPage: true });
  }
  await neighbourLink(app, neighbour).click();
  await expect(app.getByRole("dialog")).toContainText("recently awake");
});
