/**
 * The service worker caches only files that pass the build's integrity check
 * (docs/explanation/browser.md).
 */
import { expect, type Page } from "@playwright/test";
import { faults, type Gateway, startGateway } from "../support/gateway.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { naraNameOn, navigateTo, shortName, visit } from "../support/nara-page.ts";
import { copyAsNextBuild } from "../support/next-build.ts";
import { startServerOf } from "../support/server.ts";
import { test } from "../support/test.ts";

test.use({ serviceWorkers: "allow" });
const server = serverForEachTest({ residents: 1 });
let gateway: Gateway;
test.beforeEach(async () => {
  gateway = await startGateway(server.url);
});
test.afterEach(() => gateway.stop());

const appIsCached = (page: Page): Promise<void> =>
  expect
    .poll(() => page.evaluate(() => navigator.serviceWorker.controller?.state))
    .toBe("activated");

for (const [file, fault] of [
  [/index\.html/, "a captive portal page"],
  [/assets\/es-/, "a truncated script"],
  [/service-worker/, "a captive portal page"],
] as const) {
  test(`the app is cached correctly after ${fault} for ${file.source}`, async ({ page }) => {
    gateway.injectFault(file, faults[fault], 1);
    const name = await visit(page, gateway.url);
    await appIsCached(page);
    expect(gateway.faultCount()).toBe(1);
    gateway.injectFault(/./, faults["a lost connection"]);
    await page.evaluate(() => localStorage.setItem("nara-tab:language", "es"));
    await page.reload();
    await expect(page.getByRole("link", { name: "Correo" })).toBeVisible();
    await expect(page.getByRole("heading", { level: 1 })).toHaveText(shortName(name));
  });
}

test("a page that a script optimiser has rewritten starts after the optimiser has gone", async ({
  page,
}) => {
  const html = await (await fetch(`${server.url}/index.html`)).text();
  const optimised = html
    .replace('type="module"', 'type="a1b2-module"')
    .replace("</head>", '<script src="/cdn/loader.js"></script></head>');
  gateway.injectFault(/index\.html/, (response) =>
    response.writeHead(200, { "content-type": "text/html" }).end(optimised),
  );
  const name = await visit(page, gateway.url);
  await appIsCached(page);
  expect(gateway.faultCount()).toBe(1);
  gateway.clearFault();
  expect(await visit(page, gateway.url)).toBe(name);
});

test("files that the browser has evicted are fetched from the server and cached again", async ({
  page,
}) => {
  const name = await visit(page, gateway.url);
  await appIsCached(page);
  const countStored = () =>
    page.evaluate(
      async () => (await (await caches.open((await caches.keys())[0] ?? "")).keys()).length,
    );
  const stored = await countStored();
  await page.evaluate(async () =>
    Promise.all((await caches.keys()).map((key) => caches.delete(key))),
  );
  await page.goto(`${gateway.url}/post`);
  await navigateTo(page, "Home");
  expect(await naraNameOn(page)).toBe(name);
  await expect.poll(countStored).toBe(stored);
});

test("an update that receives a captive portal page is downloaded again", async ({ page }) => {
  const name = await visit(page, gateway.url);
  await appIsCached(page);
  await using next = await startServerOf(copyAsNextBuild(), "--residents", "0");
  gateway.forwardTo(next.url);
  gateway.injectFault(/index\.html/, faults["a captive portal page"], 1);
  const isReloaded = page.waitForEvent("load");
  await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  await isReloaded;
  expect(gateway.faultCount()).toBe(1);
  expect(await naraNameOn(page)).toBe(name);
});
