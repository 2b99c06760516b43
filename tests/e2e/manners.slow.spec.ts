import { expect, type Locator, type Page, test } from "@playwright/test";
import { complaintsOf } from "./support/axe.ts";
import { neighbours, openView, visitAfterBirth } from "./support/nara-page.ts";
import { startServer, type TestServer } from "./support/server.ts";

let server: TestServer;

test.beforeEach(async () => {
  server = await startServer("--residents", "1");
});

test.afterEach(async () => {
  await server.stop();
});

async function openSettings(page: Page, name: string): Promise<Locator> {
  await openView(page, "/settings/flair");
  const settings = page.getByRole("dialog", { name: "Settings" });
  await settings.getByRole("tab", { name }).click();
  return settings.getByRole("tabpanel", { name });
}

test("manners change without a restart, and stay after a reload", async ({ page, context }) => {
  const name = await visitAfterBirth(page, server.url);
  const other = await (await context.browser()?.newContext())?.newPage();
  if (other === undefined) throw new Error("no second profile");
  await visitAfterBirth(other, server.url);
  const seen = neighbours(other).filter({ hasText: name });
  await expect(seen).toBeVisible();

  const panel = await openSettings(page, "Behaviour");
  expect(await complaintsOf(page)).toEqual([]);
  await panel.getByRole("checkbox", { name: /^Only listen/ }).check();
  await panel.getByRole("checkbox", { name: /^Quiet hours/ }).check();
  await panel.getByLabel("From").fill("21:30");
  await panel.getByLabel("To", { exact: true }).fill("21:30");
  await panel.getByRole("button", { name: "Save" }).click();
  await expect(panel.getByText("Choose two different times.")).toBeVisible();
  await panel.getByLabel("To", { exact: true }).fill("06:00");
  await panel.getByRole("button", { name: "Save" }).click();
  await expect(panel.getByText("Saved.")).toBeVisible();
  await expect(seen).toContainText("offline");

  await page.reload();
  const again = await openSettings(page, "Behaviour");
  await expect(again.getByRole("checkbox", { name: /^Only listen/ })).toBeChecked();
  await expect(again.getByLabel("From")).toHaveValue("21:30");
  await again.getByRole("checkbox", { name: /^Only listen/ }).uncheck();
  await again.getByRole("button", { name: "Save" }).click();
  await expect(seen).not.toContainText("offline");
  await other.context().close();
});

test("teasing is on at first, and the choice stays after a reload", async ({ page }) => {
  await visitAfterBirth(page, server.url);
  const panel = await openSettings(page, "Behaviour");
  const teasesOthers = panel.getByRole("checkbox", { name: /^Tease others/ });
  await expect(teasesOthers).toBeChecked();
  await teasesOthers.uncheck();
  await panel.getByRole("button", { name: "Save" }).click();
  await expect(panel.getByText("Saved.")).toBeVisible();

  await page.reload();
  const again = await openSettings(page, "Behaviour");
  await expect(again.getByRole("checkbox", { name: /^Tease others/ })).not.toBeChecked();
});

test("every emoji of the flair is explained", async ({ page }) => {
  await visitAfterBirth(page, server.url);
  const panel = await openSettings(page, "Badges");
  const legend = panel.getByRole("list", { name: "Meaning of the badges" });
  await expect(legend.getByText("lives in a browser")).toBeVisible();
  await expect(legend.getByText("its soul was made for its name")).toBeVisible();
  expect(await complaintsOf(page)).toEqual([]);
});

test("the web API of a nara answers only while it is public", async ({ page, request }) => {
  const name = await visitAfterBirth(page, server.url);
  const panel = await openSettings(page, "Connection");
  const webApi = panel.getByRole("form", { name: "Web API" });
  const address = panel.getByRole("form", { name: "Mesh" }).locator("code").first();
  await expect(address).toHaveText(/^127\.0\.0\.1:\d+$/);
  const narae = `http://${await address.textContent()}/narae.json`;
  expect((await request.get(narae)).status()).toBe(404);

  await webApi.getByRole("checkbox", { name: /^Public web API/ }).check();
  await webApi.getByRole("button", { name: "Save" }).click();
  await expect(panel.getByText(`Open at http://${await address.textContent()}`)).toBeVisible();
  expect(await complaintsOf(page)).toEqual([]);
  const shown = await request.get(narae);
  expect(shown.status()).toBe(200);
  expect(await shown.text()).toContain(`"${name}"`);

  await webApi.getByRole("checkbox", { name: /^Public web API/ }).uncheck();
  await webApi.getByRole("button", { name: "Save" }).click();
  await expect(panel.getByText("Open at")).toBeHidden();
  expect((await request.get(narae)).status()).toBe(404);
});

test("without HTTPS, the settings say why the page cannot be installed", async ({ page }) => {
  await page.addInitScript(() =>
    Object.defineProperty(window, "isSecureContext", { value: false }),
  );
  await visitAfterBirth(page, server.url);
  await openSettings(page, "Badges");
  const settings = page.getByRole("dialog", { name: "Settings" });
  await expect(settings.getByText("does not begin with https")).toBeVisible();
});
