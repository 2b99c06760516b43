/** The installed app (docs/explanation/phone-app.md). */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  type BrowserContext,
  chromium,
  expect,
  type LaunchOptions,
  type Page,
  test,
} from "@playwright/test";
import {
  firstNeighbourName,
  naraNameOn,
  neighbourLink,
  visit,
  visitAfterBirth,
} from "./support/nara-page.ts";
import { startServer } from "./support/server.ts";

let profile: string;
let browser: BrowserContext;

// Chromium installs no apps in the private windows of the other tests.
test.beforeEach(async ({ launchOptions }) => {
  profile = mkdtempSync(join(tmpdir(), "nara-profile-"));
  browser = await openBrowser(launchOptions);
});

const openBrowser = (options: LaunchOptions): Promise<BrowserContext> =>
  chromium.launchPersistentContext(profile, { ...options, serviceWorkers: "allow" });

test.afterEach(async () => {
  await browser.close();
  rmSync(profile, { recursive: true, force: true });
});

test(
  "the app can be installed, and opens when the server is stopped",
  { tag: "@core" },
  async ({ launchOptions }, testInfo) => {
    const server = await startServer("--residents", "1");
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

    browser = await openBrowser(launchOptions);
    const app = await browser.newPage();
    await app.goto(`${server.url}/?from=launcher`);
    expect(await naraNameOn(app)).toBe(name);
    await expect(app.getByText("No connection.", { exact: true })).toBeVisible();
    await app.getByRole("link", { name: "Neighbours", exact: true }).click();
    await expect(app.getByRole("region", { name: /^Your last visit/ })).toBeVisible();
    for (const width of [390, 1280]) {
      await app.setViewportSize({ width, height: 844 });
      await app.screenshot({ path: testInfo.outputPath(`offline-${width}.png`), fullPage: true });
    }
    await neighbourLink(app, neighbour).click();
    await expect(app.getByRole("dialog")).toContainText("Seen on your last visit");
  },
);

test("shared text becomes a draft without a connection, and is not sent", async () => {
  const server = await startServer("--residents", "0");
  const page = await browser.newPage();
  await visitAfterBirth(page, server.url);
  await page.evaluate(() => navigator.serviceWorker.ready);
  await server.stop();
  await page.goto(`${server.url}/post?text=look+at+https%3A%2F%2Fnara.example`);
  await expect(page.getByLabel("Message")).toHaveValue("look at https://nara.example");
  await expect(page.getByRole("region", { name: "On their way" })).toHaveCount(0);

  // Another website can cover the page and make the person click "Send" by a double click.
  const send = page.getByRole("button", { name: "Send" });
  const isDisabledOnFocus = await send.evaluate((button: HTMLButtonElement) => {
    window.dispatchEvent(new Event("focus"));
    return button.disabled;
  });
  expect(isDisabledOnFocus).toBe(true);
  await expect(send).toBeEnabled();
});

test("a visit on the second day offers recovery once", async ({ launchOptions }) => {
  const server = await startServer("--residents", "1");
  const page = await browser.newPage();
  await visitAfterBirth(page, server.url);
  await visitIsStored(page);
  await browser.close();

  browser = await openBrowser(launchOptions);
  const later = await browser.newPage();
  await later.clock.install({ time: Date.now() + 24 * 3_600_000 });
  await visit(later, server.url);
  await later.getByRole("button", { name: "Set up recovery" }).click();
  await expect(later.getByRole("button", { name: "Show recovery link" })).toBeVisible();
  // Passkeys cannot work at an IP address.
  await expect(later.getByRole("button", { name: "Create a passkey" })).toHaveCount(0);
  await expect(later.getByText("Set up recovery")).toHaveCount(0);
  await server.stop();
});

/** Waits until the browser has stored what the nara knows: after 10 s, or a minute later (src/worker/hosted-nara/visits.ts). */
async function visitIsStored(page: Page): Promise<void> {
  const isStored = () =>
    new Promise((resolve) => {
      const database = indexedDB.open("nara");
      database.onsuccess = () => {
        const stored = database.result.transaction("keep").objectStore("keep").get("last visit");
        stored.onsuccess = () => resolve(stored.result !== undefined);
      };
    });
  await expect.poll(() => page.evaluate(isStored), { timeout: 90_000 }).toBe(true);
}
