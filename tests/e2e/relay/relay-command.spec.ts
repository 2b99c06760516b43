/** Real pages behind `nara-tab relay`. */
import { expect } from "@playwright/test";
import { openSetting } from "../support/devices.ts";
import { meshIsJoined } from "../support/joined-mesh.ts";
import { neighbourNamed, openView, visitAfterBirth } from "../support/nara-page.ts";
import { listenToPlaza } from "../support/plaza-listener.ts";
import { startRelayCommand, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";

test.use({ viewport: { width: 390, height: 800 } });

let relay: TestServer;
test.beforeEach(async () => {
  relay = await startRelayCommand();
});
test.afterEach(() => relay.stop());

test("two pages meet and exchange a postcard", async ({ page, browser }) => {
  const plaza = await listenToPlaza(relay.plazaUrl);
  const alice = await visitAfterBirth(page, relay.url);
  const other = await browser.newPage();
  const bob = await visitAfterBirth(other, relay.url);
  for (const name of [alice, bob]) await meshIsJoined(relay.url, plaza.messages, name);
  await plaza.close();
  await expect(neighbourNamed(page, bob)).toBeVisible({ timeout: 60_000 });
  await expect(neighbourNamed(other, alice)).toBeVisible({ timeout: 60_000 });

  await openView(page, "/post");
  await page.getByLabel("Message").fill("Hello from the hill");
  await page.getByRole("button", { name: "Send", exact: true }).click();
  await expect(page.getByRole("list", { name: "Returned postcards" })).toContainText(
    "Hello from the hill",
  );
});

test("the page claims no backup, recovery or erasure", async ({ page }) => {
  await visitAfterBirth(page, relay.url);
  await openView(page, "/about");
  await expect(page.getByText("This site keeps no backup of your nara.")).toBeVisible();
  await expect(page.getByRole("dialog")).not.toContainText(/residents|cookie|reports/);
  await openSetting(page, "Delete my nara");
  await expect(page.getByText("This site doesn't offer sync.")).toBeVisible();
  await expect(page.getByText("Recovery", { exact: true })).toHaveCount(0);
  await page.getByLabel(/^I understand/).check();
  await page.getByRole("button", { name: /^Delete / }).click();
  await expect(page.getByRole("button", { name: "Start with a new nara" })).toBeVisible();
  await expect(page.getByText("Your nara has been deleted.")).toHaveCount(0);
  expect(await page.context().cookies()).toEqual([]);
});
