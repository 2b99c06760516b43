/** The links to the credits and licences (NOTICE.md), and to the privacy document. */
import { expect } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { test } from "../support/installable-browser.ts";
import { visit } from "../support/nara-page.ts";
import { startServer } from "../support/server.ts";
import { appIsCached } from "../support/two-builds.ts";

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

test("the help says that residents save events, and links to what the server knows", async ({
  openBrowser,
}) => {
  const browser = await openBrowser();
  await using server = await startServer("--residents", "1");
  const page = await browser.newPage();
  await visit(page, server.url);
  await appIsCached(page);
  await page.goto(`${server.url}/about`);
  await expect(page.getByRole("dialog")).toContainText("Residents also save their events");
  const opened = browser.waitForEvent("page");
  await page.getByRole("link", { name: "What the server knows" }).click();
  const privacy = await opened;
  await expect(privacy.getByRole("cell", { name: /^What residents know/ })).toBeVisible();
  await expect(privacy.locator('a[href*=".md"]')).toHaveCount(0);
  expect(await axeViolationsOf(privacy)).toEqual([]);
});
