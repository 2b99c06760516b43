/**
 * When browser storage is denied, full, corrupt or cleared, the nara keeps running and the page
 * reports the problem.
 */

import { mkdirSync, writeFileSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import { ensureChromium } from "../support/chromium.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { naraNameOn, openView, visitAfterBirth } from "../support/nara-page.ts";
import { storeValue } from "../support/souls.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 1, passiveResidents: true });

const notice = (page: Page) => page.getByRole("alert");

async function expectNicknameFeedback(
  page: Page,
  feedback: RegExp,
  nickname = "Ada",
): Promise<void> {
  await openView(page, "/settings");
  await page.getByLabel("Your nara's nickname").fill(nickname);
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await expect(page.getByRole("dialog").getByText(feedback)).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page).toHaveURL(`${server.url}/`);
}

/** Terminates the worker and reopens the page, so that only persisted state survives. */
async function reopen(page: Page): Promise<void> {
  const cdp = await page.context().newCDPSession(page);
  await page.goto(`${server.url}/healthz`);
  const { targetInfos } = await cdp.send("Target.getTargets");
  for (const { type, targetId } of targetInfos) {
    if (type === "shared_worker") await cdp.send("Target.closeTarget", { targetId });
  }
  await page.goto(server.url);
}

const nameAtNextVisit = (page: Page): Promise<string> => reopen(page).then(() => naraNameOn(page));

test("with all cookies blocked, a nara runs in memory and offers a backup", async ({
  playwright,
  launchOptions,
}, info) => {
  const profile = info.outputPath("profile");
  mkdirSync(`${profile}/Default`, { recursive: true });
  const blocked = { profile: { default_content_setting_values: { cookies: 2 } } };
  writeFileSync(`${profile}/Default/Preferences`, JSON.stringify(blocked));
  await using context = await playwright.chromium.launchPersistentContext(profile, {
    ...launchOptions,
    executablePath: ensureChromium(),
  });
  const page = await context.newPage();
  const errors: Error[] = [];
  page.on("pageerror", (error) => errors.push(error));

  const name = await visitAfterBirth(page, server.url);
  await expect(notice(page)).toContainText("is blocking storage");
  await expectNicknameFeedback(page, /Couldn't save this/);
  const download = page.waitForEvent("download");
  await notice(page).getByRole("button", { name: "Save a backup" }).click();
  expect((await download).suggestedFilename()).toBe(`${name}.soul.txt`);
  expect(errors).toEqual([]);
});

test("a nara that is created while the storage quota is exhausted is stored once there is space", async ({
  page,
}) => {
  const cdp = await page.context().newCDPSession(page);
  await page.goto(`${server.url}/healthz`);
  await cdp.send("Storage.overrideQuotaForOrigin", { origin: server.url, quotaSize: 1 });
  const name = await visitAfterBirth(page, server.url);
  await expect(notice(page)).toContainText("out of space");

  await cdp.send("Storage.overrideQuotaForOrigin", { origin: server.url });
  await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  await expect(notice(page)).toHaveCount(0);
  expect(await nameAtNextVisit(page)).toBe(name);
});

test("a page whose site data is cleared reports it, and can store its nara again", async ({
  page,
}) => {
  const name = await visitAfterBirth(page, server.url);
  await expectNicknameFeedback(page, /^Saved/);
  const cdp = await page.context().newCDPSession(page);
  await cdp.send("Storage.clearDataForOrigin", { origin: server.url, storageTypes: "all" });
  await expect(notice(page)).toContainText("has deleted your nara");
  await page.setViewportSize({ width: 390, height: 800 });
  await expectNicknameFeedback(page, /Couldn't save that/, "Eve");

  await notice(page).getByRole("button", { name: "Put it back" }).click();
  await expect(notice(page)).toHaveCount(0);
  await nameAtNextVisit(page);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Ada");
  await openView(page, "/settings");
  await expect(page.getByLabel("Your nara's nickname")).toHaveValue("Eve");
  await expect(page.getByText("Unsaved changes")).toBeVisible();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save a backup" }).click();
  expect((await download).suggestedFilename()).toBe(`${name}.soul.txt`);
});

test("a stored soul that becomes corrupt while the page is open is not overwritten", async ({
  page,
}) => {
  await visitAfterBirth(page, server.url);
  await storeValue(page, "soul", "garbage");
  await expectNicknameFeedback(page, /Couldn't save that/);
  await expect(notice(page)).toContainText("is damaged");
});

test("a database without its object store gets a new one", async ({ page }) => {
  await page.goto(`${server.url}/healthz`);
  await page.evaluate(async () => {
    const request = indexedDB.open("nara");
    await new Promise((resolve) => request.addEventListener("success", resolve));
    request.result.close();
  });
  const name = await visitAfterBirth(page, server.url);
  expect(await nameAtNextVisit(page)).toBe(name);
});

test("unreadable records are reported until the notice is closed, and newer data stops the app", async ({
  page,
}, info) => {
  await page.setViewportSize({ width: 390, height: 800 });
  const name = await visitAfterBirth(page, server.url);
  await storeValue(page, "replaced soul", ["garbage", 5]);
  expect(await nameAtNextVisit(page)).toBe(name);
  await expect(notice(page)).toContainText("2 saved items on this device couldn't be read");
  await page.screenshot({ path: info.outputPath("unreadable.png") });
  await notice(page).getByRole("button", { name: "Close" }).click();
  await nameAtNextVisit(page);
  await expect(notice(page)).toHaveCount(0);
  await storeValue(page, "replaced soul", ["garbage"]);
  await nameAtNextVisit(page);
  await expect(notice(page)).toHaveCount(0);
  await storeValue(page, "unsent postcards", "garbage");
  await nameAtNextVisit(page);
  await expect(notice(page)).toContainText("2 saved items");
  await notice(page).getByRole("button", { name: "Close" }).click();

  await storeValue(page, "format", 2);
  await expectNicknameFeedback(page, /Couldn't save that/);
  await expect(notice(page)).toContainText("A newer version");
  await reopen(page);
  await expect(page.getByText("A newer version of this app saved your nara")).toBeVisible();
  await expect(page.getByRole("button")).toHaveText(["Reload page"]);
  await page.screenshot({ path: info.outputPath("newer.png") });
});
