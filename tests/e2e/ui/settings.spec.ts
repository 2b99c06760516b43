/** The settings sheet: switches, backup and restore, and sync. */
import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { serverForEachTest } from "../support/in-process-server.ts";
import { naraNameOn, openView, shortName, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 0 });

test("Safari on a Mac has the switch for notifications, and an iPhone must install the app", async ({
  browser,
}) => {
  for (const maxTouchPoints of [0, 5]) {
    const page = await browser.newPage();
    await page.addInitScript((value) => {
      Object.defineProperties(navigator, {
        standalone: { value: false },
        maxTouchPoints: { value },
      });
      Object.defineProperty(Notification, "permission", { value: "default" });
      if (value > 0) Reflect.deleteProperty(window, "PushManager");
    }, maxTouchPoints);
    await page.goto(`${server.url}/settings`);
    const toggle = page.getByRole("checkbox", { name: /^Notifications/ });
    await expect(
      maxTouchPoints === 0 ? toggle : page.getByText("To get notifications, add"),
    ).toBeVisible();
  }
});

test("the switches of the settings apply immediately", async ({ page }) => {
  await visitAfterBirth(page, server.url);
  await openView(page, "/settings");
  const settings = page.getByRole("dialog", { name: "Settings" });
  await settings.getByLabel("Tease the neighbours").uncheck();
  await settings.getByLabel("No eyes").check();
  await settings.getByLabel("Quiet hours").check();
  await expect(settings.getByLabel("From")).toHaveValue("22:00");

  await page.reload();
  await expect(settings.getByLabel("Tease the neighbours")).not.toBeChecked();
  await expect(settings.getByLabel("No eyes")).toBeChecked();
  await expect(settings.getByLabel("Quiet hours")).toBeChecked();
});

test("a backup restores a nara after its user has started over", async ({ page }) => {
  const name = await visitAfterBirth(page, server.url);
  await openView(page, "/settings?backup");
  await expect(page.getByRole("button", { name: "Save a backup" })).toBeFocused();
  const downloading = page.waitForEvent("download");
  await page.keyboard.press("Enter");
  const backup = await downloading;

  await page.getByText("Start over").click();
  await expect(page.getByText(/other devices.*recovery link stay with it/)).toBeVisible();
  await page.getByLabel("New name").fill("quiet-fern");
  await page.getByRole("button", { name: "Preview" }).click();
  await page.getByRole("button", { name: "Start over as quiet-fern" }).click();
  await page.getByRole("link", { name: `Bring back ${shortName(name)}` }).click();
  await expect(page.getByRole("button", { name: `Bring back ${shortName(name)}` })).toBeVisible();

  await page.locator("summary").getByText("I already have a nara").click();
  await page.getByText("Use a backup file").click();
  await page.getByLabel("Backup file").setInputFiles({
    name: backup.suggestedFilename(),
    mimeType: "text/plain",
    buffer: await readFile(await backup.path()),
  });
  await page.getByRole("button", { name: `Continue as ${shortName(name)}` }).click();
  await expect.poll(() => naraNameOn(page)).toBe(name);
});

test("sync starts with the first change, and turning it off needs a confirmation", async ({
  page,
}) => {
  await visitAfterBirth(page, server.url);
  await openView(page, "/settings");
  const sync = page.getByRole("region", { name: "Sync" });
  await expect(sync).toContainText("Nothing to back up yet");
  await page.getByLabel("Tease the neighbours").uncheck();
  await expect(sync).toContainText("Backed up just now");

  await sync.getByRole("checkbox").click();
  await expect(sync.getByRole("alert")).toContainText("deletes your online backup");
  await expect(sync.getByRole("checkbox")).toBeChecked();
  await sync.getByRole("button", { name: "Turn off and delete" }).click();
  await expect(sync).toContainText("Everything stays on this device");
  // The switch changes only once the worker has confirmed the change, which is too late for `check`.
  await sync.getByRole("checkbox").click();
  await expect(sync.getByRole("checkbox")).toBeChecked();
  await expect(sync).toContainText("Backed up just now");
});
