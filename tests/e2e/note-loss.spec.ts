/** The page warns before text of the notebook can be lost (docs/explanation/stash.md). */
import { expect, test } from "@playwright/test";
import { expectQuestionBeforeClosing, openView, visitAfterBirth } from "./support/nara-page.ts";
import { startServer, type TestServer } from "./support/server.ts";

let server: TestServer;
let name: string;

test.beforeEach(async ({ page }) => {
  server = await startServer("--residents", "0");
  name = await visitAfterBirth(page, server.url);
  await openView(page, "/notebook");
  await page.getByLabel("Your note").fill("milk");
});

test.afterEach(() => server.stop());

test("the page warns before the only copy leaves for a website or another plaza", async ({
  page,
}) => {
  const warning = page.getByRole("dialog").getByText("may have the only copy of your note");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("Not saved yet.")).toHaveCount(0);
  await page.keyboard.press("Escape");
  await openView(page, "/readers/example.org");
  await expect(warning).toBeVisible();
  await page.keyboard.press("Escape");

  await openView(page, "/under-the-hood/connection");
  await expect(page.getByLabel("Another plaza")).toBeVisible();
  await expect(warning).toHaveCount(0);
  await page.getByLabel("Another plaza").fill("wss://plaza.example/mqtt");
  await expect(warning).toBeVisible();
});

test("a draft can be copied after the nara has moved to another device", async ({
  page,
  browser,
}) => {
  await page.keyboard.press("Escape");
  await openView(page, "/settings");
  await page.getByText("Move to another device", { exact: true }).click();
  await expect(page.getByText("Your notebook has unsaved text")).toBeVisible();
  const code = await page.locator(".moving-code code").textContent();
  const phone = await browser.newPage();
  await phone.goto(`${server.url}/bring#${code?.replaceAll(" ", "")}`);
  await phone.getByRole("button", { name: `Bring ${name} here` }).click();
  await expect(page.getByLabel("Unsaved text of your notebook")).toHaveValue("milk");
  await expectQuestionBeforeClosing(page);
  await phone.close();
});
