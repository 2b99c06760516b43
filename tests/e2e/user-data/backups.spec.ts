/** Signs in with backups and links as they come back from editors, mail and notes. */
import { readFileSync, truncateSync, writeFileSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import { openSetting, shownCode } from "../support/devices.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { buttonIn } from "../support/lab-page.ts";
import { expectOwnName, openView, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 0 });

const choose = (page: Page, content: string) =>
  page
    .getByLabel("Backup file")
    .setInputFiles({ name: "renamed.txt", mimeType: "text/plain", buffer: Buffer.from(content) });

test("a renamed file asks for its name only if it is unversioned, and a damaged one offers its soul", async ({
  page,
}) => {
  await page.goto(`${server.url}/sign-in`);
  await page.getByText("Use a backup file").click();
  await choose(page, "Buy milk");
  await expect(page.getByText("That's not a backup.")).toBeVisible();

  await choose(page, `${readFileSync("tests/fixtures/browser/ana-fern.soul.txt")}Saved in May\n`);
  await expect(page.getByLabel("Network name")).toBeFocused();
  await page.getByLabel("Network name").fill("ana-fem");
  await buttonIn(page, "Check").click();
  await expect(page.getByText("That name doesn't match this backup.")).toBeVisible();
  await page.getByLabel("Network name").fill("ana-fern");
  await buttonIn(page, "Check").click();
  await buttonIn(page, "Continue as Ana").click();
  await expect(page.getByText("Your backup has been restored.")).toBeVisible();
  await expectOwnName(page, "ana-fern");

  await openView(page, "/settings");
  const download = page.waitForEvent("download");
  await buttonIn(page, "Save a backup").click();
  const saved = readFileSync(await (await download).path(), "utf8");
  await openSetting(page, "I already have a nara");
  await page.getByText("Use a backup file").click();
  await page.getByLabel("Or paste its contents").fill(saved.slice(0, -99).replace(/^/gm, "> "));
  await buttonIn(page, "Check").click();
  await expect(page.getByText("You're already using this nara here.")).toBeVisible();
  await expect(page.getByText("Part of this backup is missing")).toBeVisible();
});

test("a file over the size limit is refused, and changed entries are counted before the rest is restored", async ({
  page,
}, testInfo) => {
  await page.goto(`${server.url}/sign-in`);
  await page.getByText("Use a backup file").click();
  const backup = readFileSync("tests/fixtures/browser/ana-fern.soul.txt", "utf8");
  const path = testInfo.outputPath("ana-fern.soul.txt");
  writeFileSync(path, backup);
  truncateSync(path, 96 * 2 ** 20 + 1);
  await page.getByLabel("Backup file").setInputFiles(path);
  await expect(page.getByText("That file is too big to be a backup.")).toBeVisible();

  // The first change is as an earlier restore has left it.
  writeFileSync(path, backup.replace("Dear Ben", "Dear B\ufffdn").replace('"Ben"', '"Bon"'));
  await page.getByLabel("Backup file").setInputFiles(path);
  await expect(page.getByText("1 entry in this backup was changed")).toBeVisible();
  await buttonIn(page, "Continue as Ana").click();
  await expect(page.getByText("Your backup has been restored.")).toBeVisible();
});

test("a mangled recovery link works, both opened and pasted", async ({ page, browser }) => {
  const name = await visitAfterBirth(page, server.url);
  await openSetting(page, "Recovery");
  await buttonIn(page, "Show recovery link").click();
  const link = await shownCode(page);

  const device = await browser.newPage();
  await device.goto(`${link.replace("#", "%23")}).`);
  await expect(device.getByRole("region", { name: "Nara found" })).toContainText(name);
  await device.goto(`${server.url}/sign-in`);
  await device.getByLabel("Code or recovery link").fill(`<${link.replace(/.{40}/g, "$&\n> ")}>.`);
  await buttonIn(device, "Continue").click();
  await expect(device.getByRole("region", { name: "Nara found" })).toContainText(name);
});
