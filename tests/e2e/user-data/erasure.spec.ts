/**
 * "Delete my nara", as the user, their other devices and a friend see it
 * (docs/explanation/server.md).
 */
import { readFile } from "node:fs/promises";
import { expect, type Page } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { continueAs, openSetting, shownCode, useHereButton } from "../support/devices.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import {
  expectOwnName,
  neighbourNamed,
  openView,
  shortName,
  visit,
  visitAfterBirth,
} from "../support/nara-page.ts";
import { test } from "../support/test.ts";

test.use({ viewport: { width: 390, height: 800 } });

const server = serverForEachTest({ residents: 1, passiveResidents: true });

test("deleting a nara clears all its tabs, and its other devices, links and friends show the deletion", async ({
  page: phone,
  context,
  browser,
}) => {
  const { url } = server;
  const desktop = { viewport: { width: 1280, height: 800 } };
  const [laptop, friend] = [await browser.newPage(desktop), await browser.newPage()];
  const ana = await visitAfterBirth(phone, url);
  const ben = await visitAfterBirth(friend, url);
  await phone.getByRole("link", { name: "Invite a friend" }).click();
  const invitation = phone.getByRole("textbox", { name: "Invitation link" });
  await expect(invitation).toHaveValue(/#/);
  await friend.goto(await invitation.inputValue());
  await button(friend, "Accept").click();
  await openView(phone, `/letters/${ben}`);
  await phone.getByLabel("Your letter").fill("A draft");

  await openSetting(phone, "Recovery");
  await button(phone, "Show recovery link").click();
  const link = await shownCode(phone);
  const download = phone.waitForEvent("download");
  await button(phone, "Save a backup").click();
  const backup = test.info().outputPath((await download).suggestedFilename());
  await (await download).saveAs(backup);
  const unused = await visitAfterBirth(laptop, url);
  await laptop.goto(link);
  await continueAs(laptop, ana);
  await useHereButton(phone).click();
  await expect(useHereButton(laptop)).toBeVisible();

  await test.step("the device is cleared", async () => {
    const otherTab = await context.newPage();
    await visit(otherTab, url);
    await openSetting(phone, "Delete my nara");
    const deleteButton = phone.getByRole("button", { name: /^Delete / });
    await expect(deleteButton).toBeDisabled();
    await phone.getByLabel("I understand").check();
    await deleteButton.scrollIntoViewIfNeeded();
    await inspect(phone, "confirm");
    const reloads = [phone, otherTab].map((tab) => tab.waitForEvent("load"));
    await deleteButton.click();
    await Promise.all(reloads);
    for (const tab of [phone, otherTab])
      await expect(tab.getByText("Your nara has been deleted.")).toBeVisible();
    await inspect(phone, "deleted");
    await expectNothingStored(phone);
  });

  await test.step("another device reports the deletion, and can be cleared", async () => {
    await useHereButton(laptop).click();
    await expect(laptop.getByRole("heading", { name: /has been deleted/ })).toBeVisible();
    const saving = laptop.waitForEvent("download");
    await button(laptop, "Save its data").first().click();
    const [, data = ""] = (await readFile(await (await saving).path(), "utf8")).split("Data:");
    expect(Buffer.from(data, "base64").toString()).toContain(ben);
    await inspect(laptop, "other-device");
    const reload = laptop.waitForEvent("load");
    await button(laptop, "Remove from this device").click();
    await reload;
    await expect(button(laptop, `Bring back ${shortName(unused)}`)).toBeVisible();
    await inspect(laptop, "removed");
    const stored = JSON.stringify(await laptop.context().storageState({ indexedDB: true }));
    for (const name of [ana, ben]) expect(stored).not.toContain(name);
  });

  await test.step("neither the recovery link nor the backup restores the nara", async () => {
    await laptop.goto(link);
    await expect(laptop.getByText("has been deleted and can't be recovered")).toBeVisible();
    await openSetting(friend, "I already have a nara");
    await friend.getByText("Use a backup file").click();
    await friend.locator("#soul-file").setInputFiles(backup);
    await friend.getByRole("button", { name: "Continue as" }).click();
    await expect(friend.getByRole("heading", { name: /has been deleted/ })).toBeVisible();
    await inspect(friend, "backup");
    await button(friend, `Bring back ${shortName(ben)}`).click();
    await expectOwnName(friend, ben);
  });

  await test.step("the deleted nara's data stays until the user removes it", async () => {
    await openView(friend, "/settings");
    await button(friend, "Remove").click();
    await inspect(friend, "remove");
    await button(friend, "Remove from this device").click();
    await expect(friend.getByText("Replaced naras")).toBeHidden();
  });

  await test.step("adding a device warns that a copy cannot be taken back", async () => {
    await openSetting(friend, "Add a device");
    await friend.getByText("whoever has copied your nara").scrollIntoViewIfNeeded();
    await inspect(friend, "add-device");
  });

  await test.step("the friend learns of the deletion before writing", async () => {
    await openView(friend, `/letters/${ana}`);
    await expect(friend.getByText("can't receive mail any more")).toBeVisible();
    await expect(friend.getByLabel("Your letter")).toBeHidden();
    await inspect(friend, "friend");
    await openView(friend, `/nara/${ana}`);
    await expect(friend.getByRole("dialog").getByText("Deleted", { exact: true })).toBeVisible();
    await expect(button(friend, "Remove friend")).toBeVisible();
    await expect(button(friend, "Block")).toBeHidden();
    await expect(friend.getByRole("link", { name: "Write a letter" })).toBeHidden();
    await openView(friend, "/neighbours");
    await expect(friend.getByRole("heading", { name: "Neighbours", level: 1 })).toBeVisible();
    await expect(neighbourNamed(friend, ana)).toHaveCount(0);
  });
});

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

/** Saves a screenshot, and checks the page with axe. */
async function inspect(page: Page, name: string): Promise<void> {
  await page.screenshot({ path: test.info().outputPath(`${name}.png`) });
  expect.soft(await axeViolationsOf(page)).toEqual([]);
}

async function expectNothingStored(page: Page): Promise<void> {
  const { cookies, origins } = await page.context().storageState({ indexedDB: true });
  expect(cookies).toEqual([]);
  // The reloaded page may already have cached the server's capabilities, which are not the user's data.
  expect(JSON.stringify(origins)).not.toMatch(/"key(Encoded)?":(?!"capabilities")|nara-tab:/);
}
