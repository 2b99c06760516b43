/**
 * Migration of naras when a server changes its domain (docs/how-to/hosting.md). 127.0.0.1 is the
 * old domain and `localhost` the new one, because browsers treat them as different sites.
 */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, type Page, test } from "@playwright/test";
import { createRecord } from "../../src/nara/user-data/records.ts";
import { shortName } from "../../src/shared/short-name.ts";
import { startFirefox } from "./engines/firefox.ts";
import { axeViolationsOf } from "./support/axe.ts";
import { continueAs, ownName, shownCode } from "./support/devices.ts";
import { freePort } from "./support/free-port.ts";
import { expectOwnName, openView, visit, visitAfterBirth } from "./support/nara-page.ts";
import { startServer, type TestServer } from "./support/server.ts";
import { startWebsite } from "./support/website.ts";

test.use({ viewport: { width: 390, height: 800 } });

let server: TestServer | undefined;
let dataDir: string;
let port: string;
let oldUrl: string;
let newUrl: string;

test.beforeEach(async () => {
  dataDir = mkdtempSync(join(tmpdir(), "nara-domain-"));
  port = String(await freePort());
  [oldUrl, newUrl] = [`http://127.0.0.1:${port}`, `http://localhost:${port}`];
});
test.afterEach(async () => {
  await server?.stop();
  server = undefined;
  rmSync(dataDir, { recursive: true });
});

async function restart(...options: readonly string[]): Promise<void> {
  await server?.stop();
  server = await startServer("--port", port, "--data-dir", dataDir, "--residents", "0", ...options);
}
const changeDomain = (...options: readonly string[]) =>
  restart("--public-url", `${newUrl},${oldUrl}`, ...options);

test.describe("with the app cached by the service worker", () => {
  test.use({ serviceWorkers: "allow" });

  test("without sync, a nara moves with megabytes of data, and the server never sees its soul", async ({
    page,
    context,
  }) => {
    test.setTimeout(300_000);
    await restart("--sync", "off");
    const name = await visitAfterBirth(page, oldUrl);
    await page.evaluate(() => navigator.serviceWorker.ready);
    const { soul, userData } = await saveBackup(page);
    await page.goto(`${oldUrl}/healthz`);
    await page.evaluate(storeRecords(userData.owner));
    await changeDomain("--sync", "off");

    const seen: string[] = [];
    context.on("request", (request) => seen.push(request.url(), request.postData() ?? ""));
    page.on("framenavigated", (frame) => seen.push(frame.url()));
    await page.goto(`${oldUrl}/neighbours?a=b#c`, { waitUntil: "commit" });
    await expect(page).toHaveURL(`${newUrl}/neighbours?a=b#c`, { timeout: 90_000 });
    await openView(page, "/");
    await expectOwnName(page, name);
    await expect(page.getByText("Your nara has moved to localhost")).toBeVisible();
    await inspect(page, "notice");
    expect((await saveBackup(page)).userData.records).toEqual(expect.arrayContaining(largeData));
    expect(seen.filter((text) => text.includes(soul))).toEqual([]);

    await test.step("the old domain stores nothing, and only redirects", async () => {
      await page.goto(`${oldUrl}/healthz`);
      expect(await page.evaluate(inDatabase("store.count()"))).toBe(0);
      await page.goto(oldUrl, { waitUntil: "commit" });
      await expectOwnName(page, name);
      await expect(page).toHaveURL(`${newUrl}/`);
    });
  });
});

test("old invitations, recovery links, cookies and embeds keep working", async ({
  page,
  browser,
}) => {
  await restart();
  const name = await visitAfterBirth(page, oldUrl);
  await page.getByRole("link", { name: "Invite a friend" }).click();
  const field = page.getByRole("textbox", { name: "Invitation link" });
  await expect(field).toHaveValue(/#/);
  const invitation = await field.inputValue();
  await openView(page, "/recovery-options");
  await page.getByRole("button", { name: "Show recovery link" }).click();
  const recoveryLink = await shownCode(page);
  await expect.poll(() => page.context().cookies()).toHaveLength(1);
  const cookies = await page.context().cookies();
  await page.close();
  await changeDomain();

  await test.step("a new user opens the invitation, and gets a nara at the new domain", async () => {
    const newcomer = await browser.newPage();
    await newcomer.goto(invitation, { waitUntil: "commit" });
    await expect(newcomer.getByRole("button", { name: "Accept" })).toBeVisible();
    expect(newcomer.url()).toContain(`${newUrl}/accept`);
    await newcomer.goto(`${oldUrl}/healthz`);
    expect(await newcomer.evaluate(inDatabase("store.count()"))).toBe(0);
    await newcomer.close();
  });

  await test.step("the recovery link signs in at the new domain", async () => {
    const device = await browser.newPage();
    await device.goto(recoveryLink, { waitUntil: "commit" });
    await continueAs(device, name);
    await expect(device).toHaveURL(`${newUrl}/`);
    await device.close();
  });

  const device = await browser.newPage();
  await test.step("a browser that has only the cookie moves, and gets a new cookie", async () => {
    await device.context().addCookies(cookies);
    expect(await visit(device, oldUrl)).toBe(name);
    await expect.poll(() => device.context().cookies()).toMatchObject([{ domain: "localhost" }]);
  });

  await test.step("an embed stays at the old domain", async () => {
    const website = await startWebsite();
    website.html = `<script src="${oldUrl}/embed.js"></script><nara-embed village="blog"></nara-embed>`;
    await device.goto(website.url).finally(() => website.stop());
    await expect(device.frameLocator("iframe").locator(".creature").first()).toBeVisible();
    expect(device.frames()[1]?.url()).toContain(`${oldUrl}/village/blog`);
  });
});

test("a user with a nara at each domain chooses one, and can restore the other", async ({
  page,
}) => {
  await restart();
  const [atOld, atNew] = [await visit(page, oldUrl), await visit(page, newUrl)];
  await changeDomain();
  await page.goto(oldUrl, { waitUntil: "commit" });
  await expect(page.getByRole("button", { name: `Continue as ${shortName(atOld)}` })).toBeVisible();
  await inspect(page, "choice");
  await page.reload();
  await expect(page.getByText("From the old address · No friends yet")).toBeVisible();
  await page.getByRole("button", { name: `Continue as ${shortName(atOld)}` }).click();
  await expectOwnName(page, atOld);
  await expect(page.getByText("has moved in")).toBeHidden();
  await openView(page, "/settings");
  await expect(page.getByText("stays on this device until you sign out")).toBeVisible();
  await page.getByRole("button", { name: `Bring back ${atNew}` }).click();
  await expectOwnName(page, atNew);
});

test("if the new domain fails, the user can continue at the old domain and retry", async ({
  page,
  context,
}) => {
  await restart();
  const name = await visit(page, oldUrl);
  await changeDomain();
  await context.route(`${newUrl}/handover-worker.js`, (route) => route.abort());
  await page.goto(oldUrl, { waitUntil: "commit" });
  await expect(page.getByRole("alert")).toContainText("Nothing has been lost.");
  await inspect(page, "failure");
  await page.getByRole("button", { name: "Continue at 127.0.0.1" }).click();
  await expectOwnName(page, name);
  await expect(page).toHaveURL(`${oldUrl}/`);

  await context.unrouteAll();
  const secondTab = await context.newPage();
  expect(await visit(secondTab, oldUrl)).toBe(name);
  await expect(secondTab).toHaveURL(`${newUrl}/`);
});

test("an app on iOS explains how to move, and keeps its nara", async ({ page }) => {
  await restart();
  const name = await visit(page, oldUrl);
  await changeDomain();
  await page.addInitScript(() => {
    const match = window.matchMedia.bind(window);
    window.matchMedia = (query) => match(query.includes("standalone") ? "all" : query);
    Object.assign(navigator, { standalone: true });
  });
  await page.goto(oldUrl, { waitUntil: "commit" });
  await expect(page.getByText("add it to your Home Screen")).toBeVisible();
  await inspect(page, "ios");
  await page.getByRole("button", { name: "Continue at 127.0.0.1" }).click();
  await expect(ownName(page)).toHaveAttribute("data-me", name);
});

test("a nara moves with megabytes of data in Firefox", async () => {
  await restart();
  const firefox = await startFirefox();
  try {
    const tab = await firefox.openTab(oldUrl);
    // Errors are ignored, because `evaluate` fails while the tab is navigating.
    const shown = () =>
      tab
        .evaluate(`location.origin + " " + document.querySelector("[data-me]").dataset.me`)
        .catch(() => "");
    await expect.poll(shown).toContain(oldUrl);
    const before = String(await shown());
    await tab.evaluate(storeRecords("KEY"));
    await changeDomain();
    await tab.evaluate("void setTimeout(() => location.reload())").catch(() => {});
    await expect.poll(shown, { timeout: 90_000 }).toBe(before.replace(oldUrl, newUrl));
    const count = inDatabase(`store.count(IDBKeyRange.bound("data of KEY ", "data of KEY!"))`);
    expect(await tab.evaluate(count)).toBe(largeData.length);
  } finally {
    await firefox.close();
  }
});

/** 2.5 MB of records, which exceeds the URL length limit of every browser. */
const largeData = Array.from({ length: 50 }, (_, id) =>
  createRecord(`test/${id}`, "x".repeat(50_000), 1),
);

/**
 * Returns a JavaScript expression that runs `request` on the app's IndexedDB object store, and
 * resolves to its result.
 */
const inDatabase = (request: string): string => `new Promise((resolve) => {
  indexedDB.open("nara").onsuccess = ({ target: { result: database } }) => {
    const store = database.transaction("keep", "readwrite").objectStore("keep");
    const request = ${request};
    store.transaction.oncomplete = () => resolve(request.result);
    database.close();
  };
})`;

const storeRecords = (owner: string): string =>
  inDatabase(`${JSON.stringify(largeData)}
    .map((record) => store.put(JSON.stringify(record), "data of ${owner} record " + record.key))[0]`);

async function saveBackup(page: Page) {
  await openView(page, "/settings");
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save a backup" }).first().click();
  const [soul = "", json = ""] = readFileSync(await (await download).path(), "utf8").split("\n");
  return { soul, userData: JSON.parse(json) as { owner: string; records: unknown[] } };
}

/** Saves a screenshot, and checks the page with axe. */
async function inspect(page: Page, name: string): Promise<void> {
  await page.screenshot({ path: test.info().outputPath(`${name}.png`), fullPage: true });
  expect(await axeViolationsOf(page)).toEqual([]);
}
