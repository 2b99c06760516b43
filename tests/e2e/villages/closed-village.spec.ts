import { type Browser, expect, type Page } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { serverForEachTest, startInProcess } from "../support/in-process-server.ts";
import { openView, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 2 });
const viewport = { width: 390, height: 844 };
const slow = { timeout: 30_000 };
test.use({ viewport });

const newPhone = async (browser: Browser) =>
  (await browser.newContext({ viewport, reducedMotion: "reduce" })).newPage();

async function chooseNickname(page: Page, nickname: string) {
  await page.getByLabel(/What should the neighbours call/).fill(nickname);
  await page.getByRole("button", { name: "Done" }).click();
}

test("an organiser gathers a club, pins a postcard for those who are away, and removes a member", async ({
  page,
  browser,
}) => {
  await visitAfterBirth(page, server.url);
  await chooseNickname(page, "Ana");
  await openView(page, "/my-village");
  await page.getByLabel("Village name").fill("The Middlemarchers");
  await page.getByRole("button", { name: "Start the village" }).click();
  const link = await page.getByLabel("Village link").inputValue(slow);

  const ben = await newPhone(browser);
  await ben.goto(link);
  await expect(ben.getByRole("dialog")).toContainText("Your nara lives here", slow);
  await ben.getByRole("button", { name: "Go in" }).click();
  await chooseNickname(ben, "Ben");
  await expect(page.getByRole("button", { name: "Manage Ben" })).toBeVisible(slow);
  await ben.goto("about:blank");

  const cleo = await newPhone(browser);
  await visitAfterBirth(cleo, server.url);
  await chooseNickname(cleo, "Cleo");
  await expect(cleo.locator(".name-tag").first()).toBeAttached(slow);
  await cleo.goto(link);
  await expect(cleo.getByRole("dialog")).toContainText("Your clout stays behind", slow);
  await cleo.getByRole("button", { name: "Move here" }).click();
  await cleo.getByRole("button", { name: "Go in" }).click(slow);
  await openView(cleo, "/post");
  await cleo.getByLabel("Message").fill("Buy my book");
  await cleo.getByRole("button", { name: "Send", exact: true }).click();

  await openView(page, "/post");
  const spam = page.locator(".kept").getByText("Buy my book");
  await expect(spam).toBeVisible(slow);
  await page.getByLabel("Message").fill("We meet on Thursday");
  await page.getByRole("button", { name: "Send", exact: true }).click();
  await page
    .locator(".kept li", { hasText: "Thursday" })
    .getByRole("button", { name: "Pin" })
    .click(slow);
  await expect(page.getByRole("region", { name: "Pinned" })).toBeVisible();

  await page.getByRole("link", { name: "The Middlemarchers" }).click();
  await page.getByRole("button", { name: "Manage Cleo" }).click();
  expect(await axeViolationsOf(page)).toEqual([]);
  await page.getByRole("button", { name: "Remove" }).click();
  await expect(page.getByRole("heading", { name: "2 members" })).toBeVisible();
  await expect(page.getByText("Buy my book")).toHaveCount(0);
  await openView(cleo, "/");
  await expect(cleo.getByText("You're no longer a member of")).toBeVisible(slow);
  await expect(cleo.getByText("Thursday")).toHaveCount(0);
  await cleo.goto(link);
  await expect(cleo.getByRole("alert")).toContainText("This link no longer works", slow);

  await ben.goto(server.url);
  const pinned = ben.getByRole("region", { name: "Pinned" });
  await expect(pinned).toContainText("We meet on Thursday", slow);
  await expect(pinned.getByRole("img", { name: "keeper" })).toBeVisible();
  await expect(ben.getByRole("link", { name: "1 postcard to read" })).toBeVisible(slow);
  await pinned.getByRole("button", { name: "Got it" }).click();
  await expect(pinned).toHaveCount(0);
  for (const phone of [ben, cleo]) await phone.context().close();
});

test("a private server asks for an invitation, and admits whoever pastes its link", async ({
  page,
}) => {
  await using site = await startInProcess({ residents: 1, private: true });
  await page.goto(site.url);
  await expect(page.getByRole("heading", { name: "This site is private" })).toBeVisible(slow);
  await page.getByRole("link", { name: "I have a village's link" }).click();
  await page.getByLabel("Village link").fill(`Come in: <${site.keeperLink}>.`);
  await page.getByRole("button", { name: "Go in" }).click(slow);
  await expect(page.locator(".name-tag").first()).toBeAttached({ timeout: 15_000 });
  await page.getByRole("link", { name: "Your village" }).click();
  await expect(page.getByLabel("Village link")).toHaveValue(/\/join#v/);
});
