/** What the page offers and claims under the server's options (docs/reference/capabilities.md). */
import { expect, type Page } from "@playwright/test";
import { openSetting, shownCode } from "../support/devices.ts";
import { neighbours, openView, visitAfterBirth } from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";
import { createTunnelProxy } from "../support/tunnel-proxy.ts";

test.use({ viewport: { width: 390, height: 800 } });

let server: TestServer;
test.afterEach(() => server.stop());

async function deleteNara(page: Page): Promise<void> {
  await page.getByLabel(/^I understand/).check();
  await page.getByRole("button", { name: /^Delete / }).click();
  await expect(page.getByRole("button", { name: "Start with a new nara" })).toBeVisible();
}

test("in a private mesh, postcards, recovery and deletion all work", async ({ page, browser }) => {
  server = await startServer("--residents", "2", "--plaza-tcp", "0");
  await visitAfterBirth(page, server.url);
  await expect(neighbours(page)).toHaveCount(2);
  await openView(page, "/post");
  await page.getByLabel("Message").fill("Hello");
  await page.getByRole("button", { name: "Send", exact: true }).click();
  await expect(page.getByRole("heading", { name: "Back home" })).toBeVisible();

  await openSetting(page, "Recovery");
  await page.getByRole("button", { name: "Show recovery link" }).click();
  const link = await shownCode(page);
  await openSetting(page, "Delete my nara");
  await deleteNara(page);
  await expect(page.getByText("Your nara has been deleted.")).toBeVisible();
  const laptop = await browser.newPage();
  await laptop.goto(link);
  await expect(laptop.getByText("has been deleted and can't be recovered")).toBeVisible();
});

test("a server that stores in memory promises nothing that a restart would undo", async ({
  page,
}) => {
  server = await startServer("--residents", "0", "--data-dir", "off");
  await visitAfterBirth(page, server.url);
  await openView(page, "/about");
  await expect(page.getByText("This site keeps no backup of your nara.")).toBeVisible();
  await expect(page.getByRole("dialog")).not.toContainText(/residents|cookie|reports/i);

  await openSetting(page, "Sign out");
  await expect(page.getByText("This may be the only copy of your nara.")).toBeVisible();
  await expect(page.getByText("This site doesn't offer sync.")).toBeVisible();
  await expect(page.getByText("This site doesn't offer notifications.")).toBeVisible();
  await expect(page.getByText("Recovery", { exact: true })).toHaveCount(0);
  await openSetting(page, "Delete my nara");
  await expect(page.getByText("may bring it back later")).toBeVisible();
  await page.setViewportSize({ width: 390, height: 2000 });
  await deleteNara(page);
  await expect(page.getByText("Code or recovery link")).toHaveCount(0);
  await expect(page.getByText("Your nara has been deleted.")).toHaveCount(0);
});

test("an outage withdraws no offer, and prevents deletion", async ({ page }) => {
  server = await startServer("--residents", "0");
  await visitAfterBirth(page, server.url);
  await openSetting(page, "Delete my nara");
  await server.stop();
  await expect(page.getByText("Can't back up right now.")).toBeVisible();
  await expect(page.getByText("Recovery", { exact: true })).toBeVisible();
  await page.getByLabel(/^I understand/).check();
  await page.getByRole("button", { name: /^Delete / }).click();
  await expect(page.getByText("Can't reach the server. Check your connection")).toBeVisible();
});

test("behind a proxy that hides the capabilities, the page promises nothing", async ({ page }) => {
  server = await startServer("--residents", "0", "--data-dir", "off");
  await using proxy = await createTunnelProxy(server.url, "/healthz");
  await visitAfterBirth(page, proxy.url);
  await openView(page, "/about");
  await expect(page.getByRole("link", { name: "eljojo/nara" })).toBeVisible();
  await expect(page.getByRole("dialog")).not.toContainText("cookie");
  await openSetting(page, "Delete my nara");
  await expect(page.getByText("This site doesn't offer sync.")).toBeVisible();
  await expect(page.getByText("Recovery", { exact: true })).toHaveCount(0);
  await expect(page.getByText("this site hasn't confirmed that")).toBeVisible();
  await expect(page.getByText("This can't be undone")).toHaveCount(0);
  await deleteNara(page);
  await expect(page.getByText("Your nara has been deleted.")).toHaveCount(0);
});
