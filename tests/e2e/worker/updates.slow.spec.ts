/** Pages update themselves to the build of their server (docs/explanation/browser.md). */
import { expect, type Page } from "@playwright/test";
import { startFirefox } from "../support/engines/firefox.ts";
import { nameOfNara, read } from "../support/engines/tab-actions.ts";
import { naraNameOn, visit } from "../support/nara-page.ts";
import { appIsCached, test } from "../support/two-builds.ts";

test("a page follows a rollback, but only after the hold-down time", async ({
  page,
  gateway,
  current,
  next,
}) => {
  const name = await visit(page, gateway.url);
  await appIsCached(page);
  gateway.forwardTo(next.url);
  await resumeAndReload(page);
  await appIsCached(page);

  gateway.forwardTo(current.url);
  const stateAfterInstall = await page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update();
    const worker = registration.installing;
    if (worker === null) return "redundant";
    await new Promise((resolve) => worker.addEventListener("statechange", resolve));
    return worker.state;
  });
  expect(stateAfterInstall).toBe("redundant");

  // Backdate the last update, because a test cannot set the clock of a service worker.
  await page.evaluate(async () => {
    const cache = await caches.open("last-update");
    const update = await (await cache.match("last-update"))?.json();
    await cache.put("last-update", Response.json({ ...update, atMs: 0 }));
  });
  await resumeAndReload(page);
  expect(await naraNameOn(page)).toBe(name);
});

test("a visible page updates when the server offers another version of the tunnel protocol", async ({
  page,
  gateway,
  current,
  next,
}) => {
  const name = await visit(page, gateway.url);
  await appIsCached(page);
  const reloaded = page.waitForEvent("load");
  gateway.forwardTo(next.url);
  gateway.changeTunnelVersion();
  await current.stop();
  await reloaded;
  expect(await naraNameOn(page)).toBe(name);
});

test("a link with a secret is consumed only by the new build", async ({ page, gateway, next }) => {
  await visit(page, gateway.url);
  await appIsCached(page);
  gateway.forwardTo(next.url);
  const loads: string[] = [];
  page.on("domcontentloaded", () => loads.push(page.url()));
  await page.goto(`${gateway.url}/sign-in#not-a-code`);
  await expect(page.getByText("This link is incomplete")).toBeVisible();
  expect(loads).toHaveLength(2);
});

test("an open tab updates itself in Firefox, and keeps its nara and URL", async ({
  gateway,
  next,
}) => {
  const firefox = await startFirefox("reduce");
  try {
    const url = `${gateway.url}/about#fragment`;
    const tab = await firefox.openTab(url);
    const name = await nameOfNara(tab);
    await expect
      .poll(() => read(tab, "navigator.serviceWorker.controller?.state"))
      .toBe("activated");

    gateway.forwardTo(next.url);
    await firefox.openTab(gateway.url);
    await expect.poll(() => read(tab, "document.head.innerHTML")).toContain("next.js");
    expect(await nameOfNara(tab)).toBe(name);
    expect(await read(tab, "location.href")).toBe(url);
  } finally {
    await firefox.close();
  }
});

test.describe("without a service worker, as in an embed", () => {
  test.use({ serviceWorkers: "block" });

  test("all tabs switch to the build of the most recently loaded tab, even after a rollback", async ({
    page,
    context,
    gateway,
    current,
    next,
  }) => {
    const name = await visit(page, gateway.url);
    for (const server of [next, current]) {
      gateway.forwardTo(server.url);
      const reloaded = page.waitForEvent("load");
      expect(await visit(await context.newPage(), gateway.url)).toBe(name);
      await reloaded;
      expect(await naraNameOn(page)).toBe(name);
    }
  });
});

async function resumeAndReload(page: Page): Promise<void> {
  const reloaded = page.waitForEvent("load");
  await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  await reloaded;
}
