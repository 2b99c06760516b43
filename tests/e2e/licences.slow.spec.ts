/** The links to the credits and licences (NOTICE.md). */
import { expect } from "@playwright/test";
import { test } from "./support/installable-browser.ts";
import { visit } from "./support/nara-page.ts";
import { startServer } from "./support/server.ts";
import { appIsCached } from "./support/two-builds.ts";

test("the help and the lab link to their licences, which the service worker does not cache", async ({
  openBrowser,
}) => {
  const browser = await openBrowser();
  await using server = await startServer("--residents", "0");
  const page = await browser.newPage();
  await visit(page, server.url);
  await appIsCached(page);
  const isCached = async () => Boolean(await caches.match("/licences.txt", { ignoreSearch: true }));
  expect(await page.evaluate(isCached)).toBe(false);

  for (const [path, bundled] of [
    ["/about", "mqtt"],
    ["/lab/", "fast-check"],
  ]) {
    await page.goto(server.url + path);
    const opened = browser.waitForEvent("page");
    await page.getByRole("link", { name: "Credits and licences" }).click();
    await expect((await opened).locator("pre")).toContainText(`Package: ${bundled}`);
  }
});
