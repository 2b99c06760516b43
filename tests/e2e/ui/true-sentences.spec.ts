/** No screen contradicts itself, and a notice about a past action stays true (promise 9). */
import { expect, type Page } from "@playwright/test";
import { newPhone, sendCommand } from "../support/commands.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { expectOwnName, navigateTo, openView, visitAfterBirth } from "../support/nara-page.ts";
import { findSociableSoul } from "../support/souls.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 2, passiveResidents: true });

/**
 * Assigns `fields` to each object from the worker that has all of their keys. That stands in for a past
 * that would take days to arrange.
 */
const pretend = (page: Page, fields: Record<string, unknown>) =>
  page.addInitScript((replacements) => {
    const rewrite = (value: unknown): void => {
      if (typeof value !== "object" || value === null) return;
      if (Object.keys(replacements).every((key) => key in value))
        Object.assign(value, replacements);
      for (const child of Object.values(value)) rewrite(child);
    };
    const data = Object.getOwnPropertyDescriptor(MessageEvent.prototype, "data")!;
    Object.defineProperty(MessageEvent.prototype, "data", {
      get() {
        const message = data.get!.call(this);
        rewrite(message);
        return message;
      },
    });
  }, fields);

test("the notice about an imported soul does not change when the nara makes its first backup", async ({
  browser,
}) => {
  const page = await newPhone(browser);
  const { soul, name } = findSociableSoul("imported-1");
  await visitAfterBirth(page, server.url);
  await openView(page, "/settings");
  await page.locator("summary").getByText("I already have a nara").click();
  await page.getByText("Use a backup file").click();
  await page
    .getByLabel("Backup file")
    .setInputFiles({ name: `${name}.soul.txt`, mimeType: "text/plain", buffer: Buffer.from(soul) });
  await page.getByRole("button", { name: "Continue as" }).click();
  await expectOwnName(page, name);
  await navigateTo(page, "Home");
  const notice = page.getByRole("alert").filter({ hasText: "online backup" });
  await expect(notice).toContainText(/no online backup/i);

  await sendCommand(page, "setPreferences", [{ nickname: "Ana" }]);
  await sendCommand(page, "syncNow", []);
  await openView(page, "/settings");
  await expect(page.getByRole("region", { name: "Sync" })).toContainText("Backed up just now");
  await page.keyboard.press("Escape");
  await navigateTo(page, "Home");
  await expect(notice).toContainText(/no online backup/i);
});

test("a resident that the nara has known for days is not called a new acquaintance", async ({
  page,
}) => {
  await pretend(page, { sinceMs: Date.now() - 6.5 * 86_400_000, opinionOfMe: 0 });
  await visitAfterBirth(page, server.url);
  await navigateTo(page, "Neighbours");
  await page.getByRole("region", { name: "Residents" }).getByRole("link", { name: "Pim" }).click();
  const profile = page.getByRole("dialog");
  await expect(profile).toContainText("known each other for at least 6 days");
  await expect(profile).toContainText(/each day you drop by|about to tell you/);
  await expect(profile).not.toContainText("just met");
});

test("the timeline accounts for the uptime that it does not show", async ({ page }) => {
  await pretend(page, { uptimeMs: 3 * 3_600_000, restarts: 0 });
  await visitAfterBirth(page, server.url);
  const residents = page.locator(".hill > li");
  await openView(page, `/network?nara=${await residents.first().getAttribute("data-nara")}`);
  await expect(page.getByRole("dialog")).toContainText(/Another \d h.* of uptime/);
});

test("the plant and the hat are explained only when the user taps them", async ({ browser }) => {
  const page = await newPhone(browser);
  await pretend(page, { trendEmoji: "🎩" });
  await visitAfterBirth(page, server.url);
  const hint = page.locator(".hint");
  const nara = page.getByRole("button", { name: /^Pat / });
  await nara.press("Enter");
  const neighbour = await page.locator(".hill > li").first().getAttribute("data-nara");
  await sendCommand(page, "wave", [neighbour!]);
  await expect(page.locator(".garden > g")).toHaveCount(1);
  await expect(hint).toHaveCount(0);
  await page.getByRole("button", { name: "Your nara's plant" }).click();
  await expect(hint).toContainText("seed");
  await nara.locator(".accessory").click();
  await expect(hint).toContainText("trend");
});

test("every form refuses a long or blank nickname, in the same words", async ({ browser }) => {
  const [page, guest] = [await newPhone(browser), await newPhone(browser)];
  const expectRefusals = async (on: Page, label: string): Promise<void> => {
    for (const [typed, message] of [
      ["a".repeat(33), "Use 32 characters or fewer."],
      [" \u200b ", "Use at least one visible character."],
    ] as const) {
      await on.getByLabel(label).fill(typed);
      await on.getByLabel(label).press("Enter");
      await expect(on.getByLabel(label)).toHaveAccessibleDescription(message);
    }
  };
  await visitAfterBirth(page, server.url);
  const question = "What should the neighbours call your nara?";
  await expectRefusals(page, question);
  await openView(page, "/settings");
  await expectRefusals(page, "Your nara's nickname");
  await openView(page, "/invite");
  await expectRefusals(page, "Your nara's nickname");
  await guest.goto(await page.locator("input[readonly]").inputValue());
  await guest.getByRole("button", { name: "Accept" }).waitFor();
  await expectRefusals(guest, "Your nara's nickname");

  await page.goto(server.url);
  await page.getByLabel(question).fill("👨‍👩‍👧‍👦".repeat(32));
  await page.getByLabel(question).press("Enter");
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("👨‍👩‍👧‍👦".repeat(32));
});

test("Home and the profile name the same colours when the aura drifts", async ({ browser }) => {
  const page = await newPhone(browser);
  const name = await visitAfterBirth(page, server.url);
  await openView(page, `/nara/${name}`);
  await page.getByRole("dialog").locator(".aura-card").waitFor();
  await page.evaluate(() => {
    const data = Object.getOwnPropertyDescriptor(MessageEvent.prototype, "data")!;
    Object.defineProperty(MessageEvent.prototype, "data", {
      get() {
        const message = data.get!.call(this);
        if (message?.delta?.me)
          message.delta.me.aura = { primary: "#3aa0d8", secondary: "#8a5cf0" };
        return message;
      },
    });
  });
  await sendCommand(page, "setPreferences", [{ nickname: "Ana" }]);
  await expect(page.locator(".aura-card .fact-value")).toHaveText(
    Array(2).fill("azure and violet"),
  );
});
