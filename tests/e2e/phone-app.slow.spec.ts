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
import { firstOfFreePorts } from "./support/free-port.ts";
import {
  firstNeighbourName,
  naraNameOn,
  neighbourLink,
  openView,
  visit,
  visitAfterBirth,
} from "./support/nara-page.ts";
import { copyAsNextBuild } from "./support/next-build.ts";
import { startServer, startServerOf } from "./support/server.ts";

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

test("an update reloads all tabs, and the nara keeps its memories", { tag: "@core" }, async () => {
  const update = await openBeforeUpdate();
  const { page, name } = update;
  const other = await browser.newPage();
  await visit(other, update.url);
  await expect(other.getByText(notice)).toBeVisible();
  const reloaded = other.waitForEvent("load");
  await page.getByRole("button", { name: "Update" }).click();
  await reloaded;
  for (const tab of [page, other]) {
    await expect(tab.getByText(notice)).toHaveCount(0);
    expect(await naraNameOn(tab)).toBe(name);
  }
  // The neighbour lived on the old server, so the nara has not met it since.
  await openView(page, "/under-the-hood/events");
  const memories = page.getByRole("region", { name: "Events, newest first" });
  await expect(memories.getByText("Pim").first()).toBeVisible();
  await update.stop();
});

test("an update asks about a draft first, and a person who cancels the reload can update later", async () => {
  const { page, stop } = await openBeforeUpdate();
  await openView(page, "/notebook");
  await page.getByLabel("Your note").fill("milk");
  await page.keyboard.press("Escape");
  const update = page.getByRole("button", { name: "Update" });
  await update.click();
  await expect(page.getByText("Your notebook has unsaved text")).toBeVisible();
  await expect(update).toHaveText("Update anyway");
  const cancelled = page.waitForEvent("dialog").then((question) => question.dismiss());
  await update.click();
  await cancelled;
  await expect(update).toBeEnabled();

  await openView(page, "/notebook");
  await expect(page.getByLabel("Your note")).toHaveValue("milk");
  await page.getByRole("button", { name: "Discard changes" }).click();
  await page.keyboard.press("Escape");
  await update.click();
  await expect(page.getByText(notice)).toHaveCount(0);
  await stop();
});

test("a waiting update is installed when the only page starts", async () => {
  const { page, name, stop } = await openBeforeUpdate();
  let loads = 0;
  page.on("domcontentloaded", () => loads++);
  await page.addInitScript(storeFilesLoadedAtTakeOver);
  await page.reload();
  // Chromium delays the update by minutes if the page loads a file while the old service worker stops.
  const loadedFiles = () =>
    page
      .evaluate(() => sessionStorage.getItem("loaded at take-over"))
      // A reload interrupts the question.
      .catch(() => null);
  await expect.poll(loadedFiles, { timeout: 60_000 }).toMatch(/\/later-views-\S+\.js/);
  const isWaiting = (): Promise<boolean> =>
    page
      .evaluate(async () => (await navigator.serviceWorker.ready).waiting !== null)
      .catch(() => true);
  await expect.poll(isWaiting, { timeout: 60_000 }).toBe(false);
  // The page has the old version until it reloads itself.
  await expect.poll(() => loads).toBeGreaterThan(1);
  expect(await naraNameOn(page)).toBe(name);
  await expect(page.getByText(notice)).toHaveCount(0);
  await stop();
});

/** Runs in the page. */
function storeFilesLoadedAtTakeOver(): void {
  ServiceWorker.prototype.postMessage = new Proxy(ServiceWorker.prototype.postMessage, {
    apply(post, worker, parameters) {
      if (parameters[0].type === "take-over") {
        const files = performance.getEntriesByType("resource").map(({ name }) => name);
        sessionStorage.setItem("loaded at take-over", files.join(" "));
      }
      return Reflect.apply(post, worker, parameters);
    },
  });
}

/** Waits until the browser has stored what the nara knows: after 10 s, or a minute later (src/worker/visits.ts). */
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

const notice = "A new version is available.";

/** Opens a page, and waits until it says that the server has a new version. */
async function openBeforeUpdate() {
  const port = ["--port", String(await firstOfFreePorts(1))];
  const server = await startServer(...port, "--residents", "1");
  const page = await browser.newPage();
  const name = await visitAfterBirth(page, server.url);
  await expect(page.getByRole("link", { name: "Pim" }).first()).toBeVisible();
  await page.evaluate(() => navigator.serviceWorker.ready);
  await server.stop();

  const nextBuild = copyAsNextBuild();
  const nextServer = await startServerOf(nextBuild, ...port, "--residents", "0");
  await page.evaluate(async () => (await navigator.serviceWorker.ready).update());
  // The browser first stores all files of the new version.
  await expect(page.getByText(notice)).toBeVisible({ timeout: 60_000 });
  const stop = async (): Promise<void> => {
    await nextServer.stop();
    rmSync(nextBuild, { recursive: true });
  };
  return { page, name, url: server.url, stop };
}
