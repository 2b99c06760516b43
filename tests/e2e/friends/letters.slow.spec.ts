/** Two friends exchange letters, and the page shows the delivery status of each letter. */
import { expect } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { newPhone, sendCommand } from "../support/commands.ts";
import {
  closeLastPage,
  conversation,
  navigateTo,
  shortName,
  visit,
  visitAfterBirth,
} from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";
import { boxOf } from "../support/waiting-reads.ts";

let server: TestServer;

test.beforeEach(async () => {
  server = await startServer("--residents", "1", "--passive-residents");
});
test.afterEach(() => server.stop());

test("a letter to an offline friend is stored, and is shown first when the friend returns", async ({
  browser,
}) => {
  const ana = await newPhone(browser);
  const anaName = await visitAfterBirth(ana, server.url);
  await expect(ana.locator(".hill > li")).toHaveCount(1);
  await navigateTo(ana, "Post");
  await expect(ana.getByRole("region", { name: "Letters" }).getByRole("link")).toHaveText(
    "Invite a friend",
  );
  const { code, from } = await sendCommand(ana, "invite", []);
  await closeLastPage(ana);

  const ben = await newPhone(browser);
  const benName = await visitAfterBirth(ben, server.url);
  await sendCommand(ben, "acceptInvitation", [code]);
  await sendCommand(ben, "greetFriend", [from.key, "tease"]);
  await expect(ben.getByRole("link", { name: `${shortName(anaName)}, on the hill` })).toBeVisible();
  await navigateTo(ben, "Post");
  await ben.getByRole("link", { name: "Write the first letter" }).click();
  const letterField = ben.getByLabel("Your letter");
  await letterField.fill("a".repeat(1002));
  await expect(ben.getByText("2 characters too long")).toBeVisible();
  await letterField.fill("Dear Ana,\nthe worm wants a rematch.");
  await ben.reload();
  await expect(letterField).toHaveValue("Dear Ana,\nthe worm wants a rematch.");
  await ben.getByRole("button", { name: "Send letter" }).click();
  await expect(letterField).toHaveValue("");
  const bensLetters = ben.getByRole("list", { name: "Letters" }).getByRole("listitem");
  await expect(bensLetters).toHaveText([/rematch.*Sent/]);

  const back = await ana.context().newPage();
  await visit(back, server.url);
  // The scene of a tease holds back the next one, so that the user has time to reply.
  await expect(back.locator(".thing[data-kind=words]", { hasText: "a letter" })).toBeVisible({
    timeout: 60_000,
  });
  await expect(back.getByRole("link", { name: "Post 1 unread letter" })).toBeVisible();
  await expect(back.locator("html")).toHaveAttribute("data-badge", "1");
  await expect(back.getByRole("region", { name: "While you were away" })).toContainText(
    `${shortName(benName)} teased you`,
  );
  await expect(back.getByRole("region", { name: "Diary" })).toContainText(
    `${shortName(benName)} said yes`,
  );
  expect(await axeViolationsOf(back)).toEqual([]);
  await expect(bensLetters).toHaveText([/Delivered/]);
  await ben.keyboard.press("Escape");

  // Home shows the letter's card once the news is dismissed.
  await back.getByRole("button", { name: "Dismiss" }).click();
  await back.getByRole("link", { name: `A letter from ${shortName(benName)}` }).click();
  const envelope = back.getByRole("button", { name: "Tap to open" });
  await expect(envelope).toBeVisible();
  await expect(conversation(back)).not.toContainText("rematch");
  await expect(back.locator("html")).toHaveAttribute("data-badge", "1");
  expect(await axeViolationsOf(back)).toEqual([]);
  await envelope.press("Enter");
  await expect(back.locator(":focus")).toContainText("the worm wants a rematch.");
  await expect(back.locator("html")).toHaveAttribute("data-badge", "0");
  await back.getByLabel("Your letter").fill("Any time.");
  await back.getByRole("button", { name: "Send letter" }).click();
  const inbox = ben.getByRole("region", { name: "Letters" });
  await expect(inbox).toContainText("A sealed letter");
  expect(await axeViolationsOf(back)).toEqual([]);
  await inbox.getByRole("link").click();
  await ben.getByRole("button", { name: "Tap to open" }).click();
  await expect(ben.getByRole("log")).toContainText("Any time.");
  await ben.keyboard.press("Escape");
  await expect(inbox).toContainText("Any time.");
});

test("a letter that arrives in an open conversation is announced, has working links, and can be selected", async ({
  browser,
}) => {
  const [ana, ben] = [await newPhone(browser), await newPhone(browser)];
  await visitAfterBirth(ana, server.url);
  await visitAfterBirth(ben, server.url);
  const { code, from } = await sendCommand(ana, "invite", []);
  await sendCommand(ben, "acceptInvitation", [code]);
  await navigateTo(ana, "Post");
  await ana.getByRole("link", { name: "Write the first letter" }).click();

  const field = ana.getByLabel("Your letter");
  const emptyHeight = (await boxOf(field)).height;
  await field.fill("one\ntwo\nthree");
  expect((await boxOf(field)).height).toBeGreaterThan(emptyHeight);

  await sendCommand(ben, "writeLetter", [from.key, "Look: https://example.org/soup.\nשלום!"]);
  await sendCommand(ben, "writeLetter", [from.key, "Bring a spoon"]);
  const log = conversation(ana).getByRole("log");
  await log.getByRole("button", { name: "2 letters from" }).click();
  await expect(log.locator(".letter-text p:dir(ltr)")).toHaveText([/^Look/, "Bring a spoon"]);
  await expect(log.locator(".letter-text p:dir(rtl)")).toHaveText(["שלום!"]);
  await expect(log.locator(".letter-text a")).toHaveAttribute("href", "https://example.org/soup");
  await expect(field).toBeFocused();

  await log.getByText("Bring a spoon").hover();
  await ana.mouse.down();
  await ana.mouse.move(5, 5);
  await ana.mouse.up();
  await expect(log).toBeVisible();
  await ana.mouse.click(5, 5);
  await expect(log).toBeHidden();
});

test("the postcard of a blocked nara is hidden in Post and in the diary", async ({ browser }) => {
  const [ana, ben] = [await newPhone(browser), await newPhone(browser)];
  const anaName = await visitAfterBirth(ana, server.url);
  const benName = await visitAfterBirth(ben, server.url);
  await expect(ben.getByRole("link", { name: `${shortName(anaName)}, on the hill` })).toBeVisible();
  await expect(ana.getByRole("link", { name: `${shortName(benName)}, on the hill` })).toBeVisible();
  const { from } = await sendCommand(ben, "invite", []);
  await sendCommand(ben, "queuePostcard", ["buy my pebbles"]);
  const diary = ana.getByRole("region", { name: "Diary" });
  await expect(diary).toContainText(`postcard from ${shortName(benName)}`, { ignoreCase: true });
  await expect(diary).not.toContainText("buy my pebbles");
  await sendCommand(ana, "block", [from.key, benName, true]);
  await expect(diary).not.toContainText(shortName(benName));
  await expect(ana.getByRole("link", { name: `${shortName(benName)}, on the hill` })).toBeHidden();
  await navigateTo(ana, "Post");
  await expect(ana.getByRole("main")).not.toContainText(`From ${shortName(benName)}`);
  await sendCommand(ana, "block", [from.key, benName, false]);
  await ana.getByRole("button", { name: "Show message" }).click();
  await expect(ana.getByRole("main")).toContainText("buy my pebbles");
  const card = ana.getByRole("listitem").filter({ hasText: "buy my pebbles" });
  await card.getByRole("link", { name: "Block or report" }).click();
  await expect(ana.getByRole("dialog")).toContainText("buy my pebbles");
});
