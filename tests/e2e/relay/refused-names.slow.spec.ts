/** What the page does if the server does not grant its name (docs/explanation/relay.md). */
import { expect, type Page } from "@playwright/test";
import { nameRefusalReason } from "../../../src/tunnel/handshake.ts";
import { takeName } from "../../support/take-name.ts";
import { axeViolationsOf } from "../support/axe.ts";
import { openSetting } from "../support/devices.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import {
  expectOwnName,
  naraNameOn,
  neighbours,
  openView,
  visit,
  visitAfterBirth,
} from "../support/nara-page.ts";
import { test } from "../support/test.ts";
import { createTunnelProxy } from "../support/tunnel-proxy.ts";

const server = serverForEachTest({ residents: 1 });
test.use({ viewport: { width: 375, height: 740 } });
const notice = (page: Page) => page.locator(".notice[role=alert]");

test("a newcomer learns why it is refused, and gets another name by itself if its own is taken", async ({
  page,
}) => {
  await using proxy = await createTunnelProxy(server.url);
  proxy.refuseWith(1013, nameRefusalReason("full", ""));
  const name = await visit(page, proxy.url);
  await expect(notice(page)).toContainText("This site is full");
  await page.getByLabel("What should the neighbours call your nara?").fill("Ana");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Ana");

  await takeName(name, server.url);
  proxy.forward();
  await expect(notice(page)).toContainText(`The name ${name} was taken`, { timeout: 60_000 });
  await expect(neighbours(page).first()).toBeVisible();
  await page.reload();
  await expect(notice(page)).toContainText(`is now ${await naraNameOn(page)}`);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Ana");
  await notice(page).getByRole("button").click();
  await expect(notice(page)).toHaveCount(0);
});

test("a nara that once had its name asks before it takes another", async ({ page }) => {
  await using proxy = await createTunnelProxy(server.url);
  const name = await visit(page, proxy.url);
  await expect(neighbours(page).first()).toBeVisible();
  proxy.refuseWith(1008, nameRefusalReason("taken", name));
  await expect(notice(page)).toContainText("Another nara has your nara's name");
  expect(await naraNameOn(page)).toBe(name);
  expect(await axeViolationsOf(page)).toEqual([]);
  await expect(notice(page).getByRole("button")).toHaveText(["Get a new name"]);
  await page.getByRole("button", { name: "Get a new name" }).click();
  await expect(notice(page)).toContainText(`The name ${name} was taken`);
});

test("dialogs and their actions show the refusal, and do not blame the connection", async ({
  page,
}) => {
  await visitAfterBirth(page, server.url);
  await openView(page, "/invite");
  const { pathname, hash } = new URL(await page.locator("dialog input[readonly]").inputValue());
  await using proxy = await createTunnelProxy(server.url);
  proxy.refuseWith(1013, nameRefusalReason("full", ""));
  await page.goto(proxy.url + pathname + hash);
  const dialog = page.getByRole("dialog");
  await expect(dialog.getByRole("alert")).toContainText("This site is full");
  await expect(dialog).not.toContainText("connection");

  await openSetting(page, "Recovery");
  await page.getByRole("button", { name: "Show recovery link" }).click();
  await expect(dialog.locator(".feedback.error")).toContainText("This site is full");
  await page.reload();
  await openSetting(page, "Delete my nara");
  await page.getByLabel(/^I understand/).check();
  await page.getByRole("button", { name: /^Delete / }).click();
  await expect(dialog.locator(".feedback.error")).toContainText("This site is full");
});

test("a backup from before a change of name follows it without asking", async ({
  page,
  browser,
}) => {
  await takeName("quiet-fern", server.url);
  await visit(page, server.url);
  await page.getByLabel("What should the neighbours call your nara?").fill("Ana");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Ana");
  await openSetting(page, "Start over");
  await page.getByLabel("New name").fill("quiet-fern");
  await page.getByRole("button", { name: "Preview" }).click();
  await page.getByRole("button", { name: "Start over as quiet-fern" }).click();
  await page.getByRole("link", { name: "Bring back" }).click();
  await expect(page.getByRole("button", { name: "Bring back Ana" })).toBeVisible();
  const downloading = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save a backup" }).click();
  const backup = test.info().outputPath("quiet-fern.soul.txt");
  await (await downloading).saveAs(backup);
  await page.getByRole("dialog").getByRole("button", { name: "Get a new name" }).click();
  await page.keyboard.press("Escape");
  await expect(neighbours(page).first()).toBeVisible();
  await expect(notice(page)).toContainText("The name quiet-fern was taken");
  const name = await naraNameOn(page);

  const laptop = await browser.newPage();
  await visitAfterBirth(laptop, server.url);
  await openSetting(laptop, "I already have a nara");
  await laptop.getByText("Use a backup file").click();
  await laptop.locator("#soul-file").setInputFiles(backup);
  await laptop.getByRole("button", { name: "Continue as" }).click();
  await expectOwnName(laptop, name);
  await expect(notice(laptop)).toContainText("The name quiet-fern was taken");
});
