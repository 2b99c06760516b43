/**
 * Store-and-forward between two friends whose pages are never open at the same time
 * (docs/explanation/friends.md).
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Browser, expect, type Page } from "@playwright/test";
import { useLink } from "../support/devices.ts";
import { expectOwnName, openView, visitAfterBirth } from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";

const phone = { viewport: { width: 375, height: 600 }, reducedMotion: "reduce" } as const;
const question = "Do you still have my umbrella?";
const answer = "Yes, and a snail lives in it now.";

let folder: string;
let server: TestServer;

async function start(...options: string[]): Promise<void> {
  server = await startServer(
    "--residents",
    "2",
    "--passive-residents",
    "--verbose",
    "--data-dir",
    folder,
    ...options,
  );
}

test.beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), "nara-pen-friends-"));
  await start();
});
test.afterEach(async () => {
  await server.stop();
  rmSync(folder, { recursive: true });
});

/**
 * Returns a function that runs one session of a user. Each session gets a new browser context with
 * the storage of the previous session.
 */
function createUser(browser: Browser) {
  let storageState: Awaited<ReturnType<ReturnType<Page["context"]>["storageState"]>> | undefined;
  return async <Output>(visit: (page: Page) => Promise<Output>): Promise<Output> => {
    const context = await browser.newContext({ ...phone, ...(storageState && { storageState }) });
    const result = await visit(await context.newPage());
    storageState = await context.storageState({ indexedDB: true });
    await context.close();
    return result;
  };
}

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

async function write(page: Page, text: string): Promise<void> {
  await page.getByLabel("Your letter").fill(text);
  await button(page, "Send letter").click();
  await expect(
    page.getByRole("listitem").filter({ hasText: text }).getByText(/^Sent/),
  ).toBeVisible();
}

const openEnvelope = (page: Page) => page.getByRole("button", { name: "Tap to open" }).click();

const allFiles = (): string =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => readFileSync(join(entry.parentPath, entry.name), "utf8"))
    .join();

test("two users become friends, write across a server restart, play, and keep their letters on new devices", async ({
  browser,
}, info) => {
  const [asAna, asBen] = [createUser(browser), createUser(browser)];
  const screenshot = (page: Page, name: string) =>
    page.screenshot({ path: info.outputPath(`${name}.png`) });

  const [ana, link] = await asAna(async (page) => {
    const name = await visitAfterBirth(page, server.url);
    await page.getByRole("link", { name: "Invite a friend" }).click();
    const field = page.getByRole("textbox", { name: "Invitation link" });
    await expect(field).toHaveValue(/#/);
    await expect(button(page, "Share link")).toBeInViewport({ ratio: 1 });
    await screenshot(page, "invite");
    return [name, await field.inputValue()] as const;
  });

  await asBen(async (page) => {
    await page.goto(link);
    await expect(button(page, "Accept")).toBeInViewport({ ratio: 1 });
    await page.getByLabel("Your nara's nickname").fill("Ben");
    await screenshot(page, "accept");
    await button(page, "Accept").click();
    await write(page, question);
  });

  expect(allFiles()).toContain('"sealed"');
  expect(allFiles() + server.output()).not.toContain("umbrella");
  // A nara that is still connected at a shutdown counts as online for a few minutes afterwards.
  const logged = (text: string) => server.output().split(text).length;
  await expect.poll(() => logged(" connected at ") - logged("tunnel closed")).toBe(0);
  await server.stop();
  await start("--port", new URL(server.url).port);

  const ben = await asAna(async (page) => {
    await page.goto(server.url);
    await expect(page.getByText("A letter from Ben")).toBeVisible();
    await screenshot(page, "home");
    await page.getByText("A letter from Ben").click();
    await openEnvelope(page);
    await expect(page.getByText(question)).toBeVisible();
    const name = new URL(page.url()).pathname.split("/").at(-1);
    await openView(page, `/nara/${name}/game`);
    await button(page, "Rock").click();
    await expect(page.getByText("Ben's turn. You'll see who won when Ben's back.")).toBeVisible();
    await openView(page, `/letters/${name}`);
    await write(page, answer);
    return name;
  });

  await asBen(async (page) => {
    await page.goto(`${server.url}/letters/${ana}`);
    await openEnvelope(page);
    await expect(page.getByText(answer)).toBeVisible();
    await expect(page.getByText("Delivered")).toBeVisible();
    await screenshot(page, "letters");
    await openView(page, `/nara/${ana}/game`);
    await button(page, "Paper").click();
    await expect(page.getByText("You lead 1–0.")).toBeVisible();
    // Mail is sent in order, so once this letter is sent, the move has been sent too.
    await openView(page, `/letters/${ana}`);
    await write(page, "Your move.");
  });

  const moved = await browser.newPage(phone);
  await asAna(async (page) => {
    await page.goto(`${server.url}/nara/${ben}/game`);
    await expect(page.getByText("Ben leads 1–0.")).toBeVisible();
    await openView(page, "/settings");
    await page.getByText("Add a device", { exact: true }).click();
    const code = await page.locator(".link-code code").textContent();
    await useLink(moved, `${server.url}/sign-in#${code?.replaceAll(" ", "")}`);
    await moved.getByRole("button", { name: "Continue as" }).click();
    await expectOwnName(moved, ana);
  });
  await openView(moved, `/letters/${ben}`);
  for (const text of [question, answer]) await expect(moved.getByText(text)).toHaveCount(1);
  await openView(moved, "/settings");
  const download = moved.waitForEvent("download");
  await button(moved, "Save a backup").first().click();
  const backup = info.outputPath((await download).suggestedFilename());
  await (await download).saveAs(backup);
  await moved.context().close();

  await createUser(browser)(async (page) => {
    await visitAfterBirth(page, server.url);
    await openView(page, "/settings");
    await page.locator("summary").getByText("I already have a nara").click();
    await page.getByText("Use a backup file").click();
    await page.getByLabel("Backup file").setInputFiles(backup);
    await page.getByRole("button", { name: "Continue as" }).click();
    await expect(page.getByRole("dialog")).toHaveCount(0);
    await expectOwnName(page, ana);
    await openView(page, `/letters/${ben}`);
    await expect(page.getByText(question)).toBeVisible();
    await write(page, "You won.");
  });

  await asBen(async (page) => {
    await page.goto(`${server.url}/nara/${ana}/game`);
    await expect(page.getByText("You lead 1–0.")).toBeVisible();
    await openView(page, `/nara/${ana}`);
    await screenshot(page, "friend");
  });
});
