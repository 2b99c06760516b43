/**
 * The device stores the user's note even without confidants, and neither a draft nor a second version is
 * lost (docs/explanation/events.md).
 */
import { type Browser, expect, type Page } from "@playwright/test";
import { freePort } from "../../support/free-ports.ts";
import { useHereButton, useLink } from "../support/devices.ts";
import { type InProcessServer, startInProcess } from "../support/in-process-server.ts";
import { openView, shortName, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";

let server: InProcessServer;
let name: string;

test.beforeEach(async ({ page }) => {
  server = await startInProcess({ port: await freePort(), residents: 0 });
  name = await visitAfterBirth(page, server.url);
  await openView(page, "/notebook");
  await page.getByLabel("Your note").fill("milk");
});

test.afterEach(() => server.stop());

async function save(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("Saved.", { exact: true })).toBeVisible();
  await expect(page.getByText("Saved on this device")).toBeVisible();
}

async function moveToPhone(page: Page, browser: Browser): Promise<Page> {
  const code = await page.locator(".link-code code").textContent();
  const phone = await browser.newPage();
  await useLink(phone, `${server.url}/sign-in#${code?.replaceAll(" ", "")}`);
  await phone.getByRole("button", { name: `Continue as ${shortName(name)}` }).click();
  return phone;
}

async function openMove(page: Page): Promise<void> {
  await page.keyboard.press("Escape");
  await openView(page, "/settings");
  await page.getByText("Add a device", { exact: true }).click();
}

test("a note without confidants persists until the next visit, and is then sent to new confidants", async ({
  page,
  browser,
}) => {
  await save(page);
  const storageState = await page.context().storageState({ indexedDB: true });
  await page.context().close();
  await server.stop();
  const port = Number(new URL(server.url).port);
  server = await startInProcess({ port, residents: 3 });

  const nextVisit = await browser.newPage({ storageState });
  await nextVisit.goto(`${server.url}/notebook`);
  await expect(nextVisit.getByLabel("Your note")).toHaveValue("milk");
  await expect(nextVisit.getByText("Your note is safe")).toBeVisible({ timeout: 120_000 });
});

test("a note without confidants moves to another device, and a draft that stays behind can be copied", async ({
  page,
  browser,
}) => {
  await save(page);
  await page.getByLabel("Your note").fill("milk and eggs");
  await openMove(page);
  const phone = await moveToPhone(page, browser);
  await expect(phone.getByRole("heading", { name: shortName(name), level: 1 })).toBeVisible();
  await openView(phone, "/notebook");
  await expect(phone.getByLabel("Your note")).toHaveValue("milk");
  await expect(page.getByLabel("Your unfinished text")).toHaveValue("milk and eggs");

  await test.step("the draft and a change from the other device become two versions", async () => {
    await phone.getByLabel("Your note").fill("tea");
    await phone.getByRole("button", { name: "Save" }).click();
    await expect(phone.getByText("Saved.", { exact: true })).toBeVisible();
    await useHereButton(page).click();
    await expect(useHereButton(phone)).toBeVisible();
    await openView(page, "/notebook");
    const [field, other] = [
      page.getByLabel("Your note", { exact: true }),
      page.locator(".earlier-text"),
    ];
    await expect(other).toHaveText("tea");
    await expect(field).toHaveValue("milk and eggs");
    await page.getByRole("button", { name: "Save" }).click();
    await expect(page.getByRole("button", { name: "Use this note" })).toBeVisible();
    await openView(page, "/");
    await page.getByRole("link", { name: "Your note has two versions" }).click();
    await page.getByRole("button", { name: "Use this note" }).click();
    await page.getByRole("button", { name: "Save" }).click();
    await page.getByRole("button", { name: "Delete this version" }).waitFor();
    await expect(other).toHaveText("milk and eggs");
    await page.getByRole("button", { name: "Delete this version" }).click();
    await page.getByRole("button", { name: "Delete", exact: true }).click();
    await expect(page.getByText("Saved.", { exact: true })).toBeVisible();
    await expect(other).toHaveCount(0);
    await expect(field).toHaveValue("tea");
  });
});
