/** A note that friends keep comes back in another browser (docs/explanation/stash.md). */
import { type Browser, expect, type Locator, type Page, test } from "@playwright/test";
import { complaintsOf } from "./support/axe.ts";
import {
  expectQuestionBeforeClosing,
  naraNameOn,
  neighbours,
  openView,
  visitAfterBirth,
} from "./support/nara-page.ts";
import { startServer, type TestServer } from "./support/server.ts";

let server: TestServer;

const residents = ["--residents", "3", "--calm-residents", "--mesh-host", "127.0.0.1"];

test.beforeEach(async () => {
  server = await startServer(...residents);
});

test.afterEach(async () => {
  await server.stop();
});

/** A nara asks for its note 8 s after its start. Friends send it after a hey_there. */
const recoveryMs = 60_000;
/** A friend that does not know the nara yet ignores its request, and is asked again after a minute. */
const friendsMs = 100_000;
const words = "the key is under the third stone\n– not the second";

async function profileIn(browser: Browser) {
  const context = await browser.newContext();
  const page = await context.newPage();
  return { context, page, name: await visitAfterBirth(page, server.url) };
}

async function openNotebook(page: Page): Promise<Locator> {
  await openView(page, "/under-the-hood/memory");
  await page.getByRole("link", { name: "Open notebook" }).click();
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

test("a soul that is imported in another browser gets its note back", async ({ browser }) => {
  test.setTimeout(300_000);
  const first = await profileIn(browser);
  await expect(neighbours(first.page)).toHaveCount(3, { timeout: recoveryMs });

  const notebook = await openNotebook(first.page);
  await notebook.getByLabel("Your note").fill(words);
  await expect(notebook.getByText("Unsaved changes")).toBeVisible();
  await first.page.keyboard.press("Escape");
  await expect(notebook).toHaveCount(0);
  await openNotebook(first.page);
  await expect(notebook.getByLabel("Your note")).toHaveValue(words);
  await notebook.getByRole("button", { name: "Save" }).click();
  await expect(confidants(notebook)).toHaveCount(3, { timeout: friendsMs });
  await expect(notebook.getByText("Your note is safe")).toBeVisible();
  await notebook.getByLabel("Your note").fill("a mistake");
  await expect(notebook.getByText("Saved.", { exact: true })).toHaveCount(0);
  await expectQuestionBeforeClosing(first.page);
  await notebook.getByRole("button", { name: "Discard changes" }).click();
  await expect(notebook.getByLabel("Your note")).toHaveValue(words);
  expect(await complaintsOf(first.page)).toEqual([]);
  await first.page.keyboard.press("Escape");

  await openView(first.page, "/under-the-hood/nara");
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
  await expect(newSettings.getByText("Your notebook has unsaved text")).toBeVisible();
  await newSettings.getByRole("button", { name: `Restore ${first.name}` }).click();
  await expect.poll(() => naraNameOn(second.page)).toBe(first.name);
  await expect(newSettings).toHaveCount(0);

  const again = await openNotebook(second.page);
  await expect(again.getByLabel("Your note")).toHaveValue(words, { timeout: recoveryMs });
  await expect(confidants(again)).toHaveCount(3, { timeout: recoveryMs });

  await test.step("a note that arrives while the person types appears above the draft", async () => {
    await again.getByLabel("Your note").fill("milk");
    const otherTab = await second.context.newPage();
    await otherTab.goto(`${server.url}/notebook`);
    await expect(otherTab.getByLabel("Your note")).toHaveValue(words);
    await otherTab.getByLabel("Your note").fill("bread");
    await otherTab.getByRole("button", { name: "Save" }).click();
    await expect(again.getByLabel("Your note")).toHaveValue("bread\n\nmilk");
    await otherTab.close();
  });

  await test.step("the device keeps the note while the server restarts, and new friends get it", async () => {
    await again.getByRole("button", { name: "Save" }).click();
    await expect(again.getByText("Saved.", { exact: true })).toBeVisible();
    await server.stop();
    await expect(confidants(again)).toHaveCount(0, { timeout: recoveryMs });
    await expect(again.getByText("Saved on this device")).toBeVisible();
    server = await startServer("--port", new URL(server.url).port, ...residents);
    await expect(confidants(again)).toHaveCount(3, { timeout: friendsMs });
  });
  await second.context.close();
});
