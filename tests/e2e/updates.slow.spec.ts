/** Pages follow the build of their server (docs/explanation/updates.md). */
import { rmSync } from "node:fs";
import { expect, type Page, test } from "@playwright/test";
import { type Gateway, startGateway } from "./support/gateway.ts";
import { naraNameOn, openView, visit, visitAfterBirth } from "./support/nara-page.ts";
import { copyAsNextBuild } from "./support/next-build.ts";
import { startServer, startServerOf, type TestServer } from "./support/server.ts";

test.use({ serviceWorkers: "allow" });

let nextBuild: string;
let present: TestServer;
let next: TestServer;
let gateway: Gateway;

test.beforeEach(async () => {
  nextBuild = copyAsNextBuild();
  [present, next] = await Promise.all([
    startServer("--residents", "1"),
    startServerOf(nextBuild, "--residents", "0"),
  ]);
  gateway = await startGateway(present.url);
});
test.afterEach(async () => {
  await Promise.all([gateway.stop(), present.stop(), next.stop()]);
  rmSync(nextBuild, { recursive: true });
});

test("opening a link updates all tabs, which keep their addresses, drafts and memories", {
  tag: "@core",
}, async ({ page, context }) => {
  const name = await visitAfterBirth(page, gateway.url);
  await openView(page, "/under-the-hood/events");
  const memories = page.getByRole("region", { name: "Events, newest first" });
  const firstEvent = await memories.getByRole("link").last().getAttribute("href");
  await page.keyboard.press("Escape");
  await appIsStored(page);
  await openView(page, "/post");
  await page.getByLabel("Message").fill("hello");
  await openView(page, "/notebook");
  await page.getByLabel("Your note").fill("milk");

  gateway.forwardTo(next.url);
  const reloaded = page.waitForEvent("load");
  const other = await context.newPage();
  await other.goto(`${gateway.url}/about#fragment`);
  await reloaded;
  expect(await naraNameOn(page)).toBe(name);
  await expect(page.getByLabel("Your note")).toHaveValue("milk");
  await page.getByRole("button", { name: "Discard changes" }).click();
  await page.keyboard.press("Escape");
  await openView(page, "/post");
  await expect(page.getByLabel("Message")).toHaveValue("hello");
  // The new server has no residents, so nobody else could have told the nara about this event.
  await openView(page, "/under-the-hood/events");
  await expect(memories.locator(`a[href="${firstEvent}"]`)).toBeVisible();
  await expect(other).toHaveURL(`${gateway.url}/about#fragment`);
});

test("a page follows a rollback, but only after the hold-down time", async ({ page }) => {
  const name = await visit(page, gateway.url);
  await appIsStored(page);
  gateway.forwardTo(next.url);
  await resumeAndReload(page);
  await appIsStored(page);

  gateway.forwardTo(present.url);
  const stateAfterInstall = await page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update();
    const worker = registration.installing;
    if (worker === null) return "redundant";
    await new Promise((resolve) => worker.addEventListener("statechange", resolve));
    return worker.state;
  });
  expect(stateAfterInstall).toBe("redundant");

  // A test cannot set the clock of a service worker, so it backdates the update.
  await page.evaluate(async () => {
    const cache = await caches.open("last-update");
    const update = await (await cache.match("last-update"))?.json();
    await cache.put("last-update", Response.json({ ...update, atMs: 0 }));
  });
  await resumeAndReload(page);
  expect(await naraNameOn(page)).toBe(name);
});

test("a link with a secret is used only by the new build", async ({ page }) => {
  await visit(page, gateway.url);
  await appIsStored(page);
  gateway.forwardTo(next.url);
  const loads: string[] = [];
  page.on("domcontentloaded", () => loads.push(page.url()));
  await page.goto(`${gateway.url}/sign-in#not-a-code`);
  await expect(page.getByText("This link is incomplete")).toBeVisible();
  expect(loads).toHaveLength(2);
});

test.describe("without a service worker, as in an embed", () => {
  test.use({ serviceWorkers: "block" });

  test("all tabs follow the one that was loaded last, also after a rollback", async ({
    page,
    context,
  }) => {
    const name = await visit(page, gateway.url);
    for (const server of [next, present]) {
      gateway.forwardTo(server.url);
      const reloaded = page.waitForEvent("load");
      expect(await visit(await context.newPage(), gateway.url)).toBe(name);
      await reloaded;
      expect(await naraNameOn(page)).toBe(name);
    }
  });
});

const appIsStored = async (page: Page): Promise<void> => {
  await naraNameOn(page);
  await expect
    .poll(() => page.evaluate(() => navigator.serviceWorker.controller?.state))
    .toBe("activated");
};

async function resumeAndReload(page: Page): Promise<void> {
  const reloaded = page.waitForEvent("load");
  await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  await reloaded;
}
