/** The page distinguishes users from residents, and shows users by their nicknames. */
import { type Browser, expect, type Page } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { navigateTo, openView, visitAfterBirth } from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { findSoul, storeSoul, storeValue } from "../support/souls.ts";
import { test } from "../support/test.ts";

let server: TestServer;

test.beforeEach(async () => {
  server = await startServer("--residents", "3", "--passive-residents");
});
test.afterEach(() => server.stop());

async function openNara(browser: Browser, name: string, nickname: string): Promise<Page> {
  const page = await (
    await browser.newContext({ viewport: { width: 390, height: 844 } })
  ).newPage();
  await storeSoul(
    page,
    server.url,
    findSoul(name, ({ chill }) => chill < 50),
  );
  await visitAfterBirth(page, server.url);
  await openView(page, "/settings");
  await page.getByLabel("Your nara's nickname").fill(nickname);
  await page.getByLabel("Your nara's nickname").press("Enter");
  await page.keyboard.press("Escape");
  await expect(page).toHaveTitle(`${nickname} · nara`);
  return page;
}

const latestEvents = (page: Page) =>
  page.getByRole("region", { name: "Diary" }).getByRole("listitem");

test("users are listed before residents, by their nicknames", async ({ browser }) => {
  const mochi = await openNara(browser, "zebra-1", "Mochi");
  const ben = await openNara(browser, "zebra-2", "Ben");
  await navigateTo(ben, "Neighbours");
  const person = ben.getByRole("region", { name: "People" }).getByRole("link");
  await expect(person).toHaveText("Mochi", { timeout: 60_000 });
  await expect(ben.getByRole("heading", { level: 2 })).toHaveText(["People", "Residents"]);
  const residents = ben.getByRole("region", { name: "Residents" });
  await expect(residents).toContainText("collects stones");
  await expect(residents.getByRole("listitem")).toHaveCount(3);
  await expect(residents.locator(".person")).toHaveCount(0);
  expect(await axeViolationsOf(ben)).toEqual([]);

  await person.click();
  await expect(ben).toHaveTitle("Mochi · nara");
  const profile = ben.getByRole("dialog", { name: "Mochi zebra-1" });
  await profile.getByRole("button", { name: "Tease Mochi" }).click();
  await expect(profile.getByRole("list", { name: "Lately" })).toContainText("you tease Mochi");
  expect(await axeViolationsOf(ben)).toEqual([]);

  const tease = latestEvents(mochi).filter({ hasText: "Ben teases you" }).first();
  await expect(tease).toBeVisible({ timeout: 60_000 });
  await expect(tease).not.toContainText("unprompted");
  // Rows that were already in view stay there, so Home is opened anew.
  await navigateTo(mochi, "Neighbours");
  await navigateTo(mochi, "Home");
  const diary = mochi.getByRole("region", { name: "Diary" });
  const fromResidents = diary.getByRole("list", { name: /from the residents$/ });
  await expect(fromResidents).toBeHidden();
  await diary.getByText(/^\d+ things? from the residents$/).click();
  await expect(fromResidents.getByRole("listitem").first()).toBeVisible();
  expect(await axeViolationsOf(mochi)).toEqual([]);
  await tease.getByRole("link").press("Enter");
  await expect(mochi.getByRole("dialog", { name: "Ben zebra-2" })).toBeVisible();
});

// A nara teases spontaneously only at random, so the test plants such a tease in the stored last
// visit.
test("the diary marks a spontaneous tease by the user's nara as unprompted", async ({ page }) => {
  const soul = findSoul("zebra-1", () => true);
  await storeSoul(page, server.url, soul);
  const tease = {
    id: "1",
    type: "tease",
    actor: "zebra-1",
    target: "fox",
    atMs: Date.now(),
    reason: "boo",
    isOwnIdea: true,
    isMine: true,
  };
  const lastVisit = { naraId: soul.id, endedAtMs: Date.now(), neighbours: [], news: [tease] };
  await storeValue(page, "last visit", lastVisit);
  await visitAfterBirth(page, server.url);
  await expect(page.getByRole("region", { name: "Diary" })).toContainText(
    "zebra-1 teases fox unprompted: “boo”",
  );
});
