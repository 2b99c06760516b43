import { expect, type Locator, type Page } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { neighbourNamed, openView, visitAfterBirth } from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";
import { evaluateAll } from "../support/waiting-reads.ts";

/**
 * A nara's preferences (quiet hours, read-only mode, public web API), and explanations in the page.
 */
let server: TestServer;

test.beforeEach(async () => {
  server = await startServer("--residents", "1");
});

test.afterEach(async () => {
  await server.stop();
});

async function openSheet(page: Page, address: string): Promise<Locator> {
  await openView(page, address);
  return page.getByRole("dialog");
}

test("preferences apply without a restart, and persist across a reload", async ({
  page,
  context,
}) => {
  const name = await visitAfterBirth(page, server.url);
  const other = await (await context.browser()?.newContext())?.newPage();
  if (other === undefined) throw new Error("no second profile");
  await visitAfterBirth(other, server.url);
  await openView(other, "/neighbours");
  const seen = neighbourNamed(other, name);
  await expect(seen).toBeVisible();

  const panel = await openSheet(page, "/settings");
  expect(await axeViolationsOf(page)).toEqual([]);
  await panel.getByRole("checkbox", { name: /^Quiet hours/ }).check();
  await expect(panel.getByLabel("From")).toBeVisible();
  // Enter both times in one task, so that the first is saved only after the second was entered.
  await evaluateAll(panel.locator("input[type=time]"), (inputs) => {
    for (const input of inputs as HTMLInputElement[]) {
      input.value = "21:30";
      input.dispatchEvent(new Event("change"));
    }
  });
  const secondTab = await context.newPage();
  await secondTab.goto(`${server.url}/settings`);
  await expect(secondTab.getByLabel("From", { exact: true })).toHaveValue("21:30");
  await secondTab.close();
  await expect(panel.getByLabel("To", { exact: true })).toHaveValue("21:30");
  await expect(panel.getByText("Choose different start and end times.")).toBeVisible();
  await panel.getByLabel("To", { exact: true }).fill("06:00");
  await page.getByText("Network and memory").click();
  await panel.getByRole("checkbox", { name: /^Read-only mode/ }).check();
  await expect(seen).toContainText("asleep");

  await page.reload();
  const reloadedPanel = await openSheet(page, "/settings");
  await expect(reloadedPanel.getByLabel("From")).toHaveValue("21:30");
  await expect(reloadedPanel.getByLabel("To", { exact: true })).toHaveValue("06:00");
  await page.getByText("Network and memory").click();
  await expect(reloadedPanel.getByRole("checkbox", { name: /^Read-only mode/ })).toBeChecked();
  await reloadedPanel.getByRole("checkbox", { name: /^Read-only mode/ }).uncheck();
  await expect(seen).not.toContainText("asleep");
});

test("every emoji of the flair is explained", async ({ page }) => {
  await openView(page, `/network?nara=${await visitAfterBirth(page, server.url)}`);
  const legend = page.getByRole("group").filter({ hasText: /^Badges/ });
  await legend.getByText("Badges").click();
  await expect(legend.getByText("lives in a browser")).toBeVisible();
  await expect(legend.getByText("its soul is bonded to its name")).toBeVisible();
  expect(await axeViolationsOf(page)).toEqual([]);
});

test("a nara's web API responds only while it is enabled", async ({ page, request }) => {
  const name = await visitAfterBirth(page, server.url);
  const panel = await openSheet(page, "/settings?network");
  await expect(panel.getByRole("region", { name: "Mesh" })).toContainText("this server only");
  const narae = `${server.url}/naras/${name}/narae.json`;
  expect((await request.get(narae)).status()).toBe(404);

  await panel.getByRole("checkbox", { name: /^Public web API/ }).check();
  await expect(panel.getByText(`Available at ${narae}`)).toBeVisible();
  expect(await axeViolationsOf(page)).toEqual([]);
  await expect.poll(async () => (await request.get(narae)).status()).toBe(200);
  const response = await request.get(narae);
  expect(await response.text()).toContain(`"${name}"`);

  await panel.getByRole("checkbox", { name: /^Public web API/ }).uncheck();
  await expect(panel.getByText("Available at")).toBeHidden();
  expect((await request.get(narae)).status()).toBe(404);
});

test("without HTTPS, the help explains why the app cannot be installed", async ({ page }) => {
  await page.addInitScript(() =>
    Object.defineProperty(window, "isSecureContext", { value: false }),
  );
  await visitAfterBirth(page, server.url);
  const help = await openSheet(page, "/about");
  await expect(help.getByText("doesn't use https")).toBeVisible();
});
