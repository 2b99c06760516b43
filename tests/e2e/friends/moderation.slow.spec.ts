/** A user reports a letter and a postcard, and the operator blocks their sender (docs/how-to/administration.md). */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Browser, expect, type Page } from "@playwright/test";
import { runServer } from "../../server/support/server.ts";
import { axeViolationsOf } from "../support/axe.ts";
import { exposeWorkerPort, sendCommand } from "../support/commands.ts";
import { navigateTo, openView, shortName, visitAfterBirth } from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";

let server: TestServer;
let folder: string;

test.beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), "nara-moderation-"));
  server = await startServer(
    ...["--residents", "1", "--passive-residents", "--data-dir", folder],
    ...["--contact", "abuse@nara.example", "--terms-url", "https://nara.example/terms"],
  );
});
test.afterEach(async () => {
  await server.stop();
  rmSync(folder, { recursive: true });
});

const administer = async (...args: string[]) =>
  (await runServer([...args, "--data-dir", folder])).stdout;
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

async function newPhone(browser: Browser): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 390, height: 800 } });
  await exposeWorkerPort(context);
  return context.newPage();
}

test("reports reach the operator, who blocks the sender", async ({ browser }) => {
  const [ana, eve] = [await newPhone(browser), await newPhone(browser)];
  await visitAfterBirth(ana, server.url);
  const eveName = await visitAfterBirth(eve, server.url);
  await sendCommand(eve, "setPreferences", [{ nickname: "Eve" }]);
  const invitation = await sendCommand(ana, "invite", []);
  await sendCommand(eve, "acceptInvitation", [invitation.code]);
  await sendCommand(eve, "writeLetter", [invitation.from.key, "You smell"]);
  await sendCommand(eve, "queuePostcard", ["Buy my pebbles"]);

  await openView(ana, `/letters/${eveName}`);
  await ana.getByRole("button", { name: /to open/i }).click();
  await ana.getByRole("dialog").getByRole("link", { name: "Block or report" }).click();
  await expect(ana.getByText("Whoever runs this site will see this letter")).toBeVisible();
  await ana.getByLabel("What's wrong?").fill("Rude");
  expect(await axeViolationsOf(ana)).toEqual([]);
  await button(ana, "Send report").click();
  await expect(ana.getByText("Your report has been sent.")).toBeFocused();
  await ana.keyboard.press("Escape");

  await navigateTo(ana, "Post");
  const card = ana.getByRole("listitem").filter({ hasText: "Buy my pebbles" });
  await card.getByRole("link", { name: "Block or report" }).click();
  await button(ana, "Send report").click();
  await expect(ana.getByText("Your report has been sent.")).toBeVisible();
  await button(ana, "Block").click();
  await expect(button(ana, "Unblock")).toBeVisible();
  await expect(ana.locator("body")).not.toContainText(/Eve\b|Buy my pebbles/);
  await ana.keyboard.press("Escape");
  await expect(card).toBeHidden();
  await expect(ana.getByRole("main")).toBeFocused();

  await openView(ana, `/letters/${eveName}`);
  await expect(ana.getByRole("dialog", { name: "Blocked nara" })).toBeVisible();
  await expect(ana.locator("body")).not.toContainText(/Eve\b|You smell/);
  await expect(ana.getByLabel("Your letter")).toBeHidden();
  await openView(ana, "/settings");
  await button(ana, `Unblock Eve (${shortName(eveName)})`).click();
  await expect(ana.getByRole("heading", { name: "Settings" })).toBeFocused();
  await openView(ana, `/letters/${eveName}`);
  await expect(ana.getByRole("dialog")).toContainText("You smell");

  const reports = await administer("reports");
  expect(reports).toMatch(new RegExp(`letter +proven +${eveName}`));
  expect(reports).toMatch(new RegExp(`postcard +proven +${eveName}`));
  expect(await administer("block", eveName)).toContain(`the key of ${eveName}`);
  await expect(eve.getByText(/You've been blocked.*abuse@nara\.example/)).toBeVisible();
  await expect(eve.getByText("Retrying")).toBeHidden();

  await openView(eve, "/about");
  const link = (name: string) => eve.getByRole("dialog").getByRole("link", { name });
  await expect(link("abuse@nara.example")).toHaveAttribute("href", "mailto:abuse@nara.example");
  await expect(link("Terms of use")).toHaveAttribute("href", "https://nara.example/terms");
});
