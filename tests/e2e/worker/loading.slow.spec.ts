/** The page shows its nara before the second stages have loaded (docs/explanation/browser.md). */
import { expect, type Page } from "@playwright/test";
import { faults, type Gateway, startGateway } from "../support/gateway.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { naraNameOn, navigateTo, shortName, visit } from "../support/nara-page.ts";
import { copyAsNextBuild } from "../support/next-build.ts";
import { startServerOf } from "../support/server.ts";
import { test } from "../support/test.ts";
import { boxOf } from "../support/waiting-reads.ts";

const server = serverForEachTest({ residents: 1 });
let gateway: Gateway;
test.beforeEach(async () => {
  gateway = await startGateway(server.url);
});
test.afterEach(() => gateway.stop());

const app = /assets\/app-.{8}\.js/;
const runtime = /assets\/.*runtime/;
const heading = (page: Page) => page.locator(".my-name");
const patButton = (page: Page) => page.getByRole("button", { name: /^Pat / });

for (const width of [390, 1280]) {
  test(`a newborn reacts to a pat, and stays in place when it runs, at ${width} px`, async ({
    page,
  }, info) => {
    await page.setViewportSize({ width, height: 800 });
    gateway.injectFault(new RegExp(`${app.source}|${runtime.source}`), faults["no response"]);
    await page.goto(gateway.url, { waitUntil: "commit" });
    await patButton(page).click();
    await expect(page.locator(".creature")).toHaveAttribute("data-mood", "stirring");
    await page.screenshot({ path: info.outputPath("starting.png") });
    const measure = () =>
      Promise.all([heading(page).textContent(), boxOf(heading(page)), boxOf(patButton(page))]);
    const before = await measure();
    gateway.clearFault();
    await page.locator("[data-me]").waitFor();
    expect(await measure()).toEqual(before);
  });
}

for (const [name, other] of Object.entries({
  "the recovery cookie": /recovery\/cookie/,
  "the server's time": /healthz/,
})) {
  test(`the runtime and ${name} are requested concurrently`, async ({ page }) => {
    const pending = new Set<unknown>();
    gateway.injectFault(new RegExp(`${runtime.source}|${other.source}`), (response) => {
      pending.add(response.req.url);
      response.on("close", () => pending.delete(response.req.url));
    });
    await page.goto(gateway.url);
    await expect.poll(() => pending.size).toBe(2);
    // Neither request has had to time out and be repeated.
    expect(gateway.faultCount()).toBe(2);
  });
}

test("the nara retains the keyboard focus when the app takes over", async ({ page }) => {
  await page.route(app, async (route) => {
    await patButton(page).focus();
    await route.continue();
  });
  await visit(page, server.url);
  await expect(patButton(page)).toBeFocused();
});

for (const host of ["SharedWorker", "leading tab"]) {
  test(`two tabs get one nara from a ${host} whose runtime fails to load at first`, async ({
    context,
  }) => {
    if (host !== "SharedWorker")
      await context.addInitScript(() => Reflect.deleteProperty(window, "SharedWorker"));
    gateway.injectFault(runtime, faults["a captive portal page"]);
    const tabs = [await context.newPage(), await context.newPage()] as const;
    await Promise.all(tabs.map((tab) => tab.goto(gateway.url)));
    for (const tab of tabs) await expect(tab.getByText("Couldn't load your nara")).toBeVisible();
    gateway.clearFault();
    expect(await naraNameOn(tabs[0])).toBe(await naraNameOn(tabs[1]));
  });
}

test("the app and its lazy views recover from a cached bad response", async ({ page }, info) => {
  await page.setViewportSize({ width: 390, height: 800 });
  gateway.injectFault(app, faults["a captive portal page"]);
  await page.goto(gateway.url);
  await expect(heading(page)).toBeVisible();
  await expect(page.getByRole("status")).toContainText("Couldn't load");
  await page.screenshot({ path: info.outputPath("failed.png") });
  gateway.clearFault();
  await naraNameOn(page);
  await navigateTo(page, "Me");
});

for (const [stage, file] of Object.entries({ app, runtime })) {
  test(`the nara survives a new build that is deployed before the ${stage} has loaded`, async ({
    page,
  }) => {
    gateway.injectFault(file, faults["a lost connection"]);
    await using next = await startServerOf(copyAsNextBuild(), "--residents", "0");
    await page.goto(gateway.url);
    const shown = await heading(page).textContent();
    await expect(page.getByText(/Couldn't load/)).toBeVisible();
    gateway.forwardTo(next.url);
    gateway.clearFault();
    expect(shortName(await naraNameOn(page))).toBe(shown);
  });
}

test("a returning user sees the nickname before the app has loaded", async ({ page }) => {
  await visit(page, gateway.url);
  await page.getByLabel("What should the neighbours call your nara?").fill("Ana");
  await page.getByRole("button", { name: "Done" }).click();
  await expect(heading(page)).toHaveText("Ana");
  await page.route(app, () => {});
  await page.reload({ waitUntil: "commit" });
  await expect(heading(page)).toHaveText("Ana");
});
