/** A note that confidants store is recovered in another browser (docs/explanation/events.md). */
import { type Browser, expect, type Locator, type Page } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { naraNameOn, neighbours, openView, visitAfterBirth } from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";

let server: TestServer;

const residents = ["--residents", "3", "--passive-residents"];

test.beforeEach(async () => {
  server = await startServer(...residents);
});

test.afterEach(async () => {
  await server.stop();
});

/**
 * Timeout for recovering a note. A nara requests its note 8 s after it starts, and confidants also
 * send it after a hey_there.
 */
const recoveryMs = 60_000;
/**
 * Timeout for finding confidants. A confidant that does not know the nara yet ignores its request,
 * which is retried after a minute.
 */
const replicationMs = 100_000;
const noteText = "the key is under the third stone\n– not the second";

async function profileIn(browser: Browser) {
  const context = await browser.newContext();
  const page = await context.newPage();
  return { context, page, name: await visitAfterBirth(page, server.url) };
}

async function openNotebook(page: Page): Promise<Locator> {
  await openView(page, "/notebook");
  return page.getByRole("dialog", { name: "Notebook" });
}

async function openSettings(page: Page, step: string): Promise<Locator> {
  await openView(page, "/settings");
  const settings = page.getByRole("dialog", { name: "Settings" });
  await settings.getByText(step, { exact: true }).click();
  return settings;
}

const confidants = (notebook: Locator): Locator =>
  notebook.getByRole("list", { name: "Confidants" }).getByRole("listitem");

test("a soul that is imported in another browser recovers its note", async ({ browser }) => {
  const first = await profileIn(browser);
  await expect(neighbours(first.page)).toHaveCount(3, { timeout: recoveryMs });

  const notebook = await openNotebook(first.page);
  await notebook.getByLabel("Your note").fill(noteText);
  await expect(notebook.getByText("Unsaved changes")).toBeVisible();
  await first.page.keyboard.press("Escape");
  await expect(notebook).toHaveCount(0);
  await openNotebook(first.page);
  await expect(notebook.getByLabel("Your note")).toHaveValue(noteText);
  await notebook.getByRole("button", { name: "Save" }).click();
  await expect(confidants(notebook)).toHaveCount(3, { timeout: replicationMs });
  await expect(notebook.getByText("Your note is safe")).toBeVisible();
  await notebook.getByLabel("Your note").fill("a mistake");
  await expect(notebook.getByText("Saved.", { exact: true })).toHaveCount(0);
  await notebook.getByRole("button", { name: "Discard changes" }).click();
  await expect(notebook.getByLabel("Your note")).toHaveValue(noteText);
  expect(await axeViolationsOf(first.page)).toEqual([]);
  await first.page.keyboard.press("Escape");

  await openView(first.page, "/settings?network");
  await first.page.getByRole("button", { name: "Show" }).click();
  const soul = await first.page.locator("code.soul").textContent();
  await first.context.close();

  const second = await profileIn(browser);
  expect(second.name).not.toBe(first.name);
  await (await openNotebook(second.page)).getByLabel("Your note").fill("a draft of another nara");
  await second.page.keyboard.press("Escape");
  const newSettings = await openSettings(second.page, "I already have a nara");
  await newSettings.getByText("Use a backup file").click();
  await newSettings.getByLabel("Or paste its contents").fill(soul ?? "");
  await newSettings.getByRole("button", { name: "Check" }).click();
  await expect(newSettings.getByText("You have an unfinished note")).toBeVisible();
  await newSettings.getByRole("button", { name: "Continue as" }).click();
  await expect.poll(() => naraNameOn(second.page)).toBe(first.name);
  await expect(newSettings).toHaveCount(0);

  const restoredNotebook = await openNotebook(second.page);
  await expect(restoredNotebook.getByLabel("Your note")).toHaveValue(noteText, {
    timeout: recoveryMs,
  });
  await expect(confidants(restoredNotebook)).toHaveCount(3, { timeout: recoveryMs });

  await test.step("the note stays on the device during a server restart, and is sent to new confidants", async () => {
    await restoredNotebook.getByLabel("Your note").fill("milk");
    await restoredNotebook.getByRole("button", { name: "Save" }).click();
    await expect(restoredNotebook.getByText("Saved.", { exact: true })).toBeVisible();
    await server.stop();
    await expect(confidants(restoredNotebook)).toHaveCount(0, { timeout: recoveryMs });
    await expect(restoredNotebook.getByText("Saved on this device")).toBeVisible();
    server = await startServer("--port", new URL(server.url).port, ...residents);
    await expect(confidants(restoredNotebook)).toHaveCount(3, { timeout: replicationMs });
  });
});
