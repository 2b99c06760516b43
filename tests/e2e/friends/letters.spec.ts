/** Two friends exchange letters and challenges, and the page announces each of them. */
import { expect } from "@playwright/test";
import { newPhone, sendCommand } from "../support/commands.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { naraNameOn, navigateTo, openView, timeline } from "../support/nara-page.ts";
import { test } from "../support/test.ts";
import { boxOf } from "../support/waiting-reads.ts";

const server = serverForEachTest({ residents: 1, passiveResidents: true });

test("a letter reaches a friend, and its draft survives a failed save", { tag: "@smoke" }, async ({
  browser,
}) => {
  const [ana, ben] = [await newPhone(browser), await newPhone(browser)];
  await ana.goto(`${server.url}/invite`);
  await ben.goto(await ana.locator("input[readonly]").inputValue());
  await ben.getByRole("button", { name: "Accept" }).click();
  const letterField = ben.getByLabel("Your letter");
  await letterField.fill("Dear Ana");
  await ana.keyboard.press("Escape");

  const cdp = await ben.context().newCDPSession(ben);
  await cdp.send("Storage.clearDataForOrigin", { origin: server.url, storageTypes: "indexeddb" });
  await ben.getByRole("button", { name: "Send letter" }).click();
  await expect(ben.getByText("Couldn't save that")).toBeVisible();
  await expect(letterField).toHaveValue("Dear Ana");

  await sendCommand(ben, "storeAgain", []);
  await ben.getByRole("button", { name: "Send letter" }).click();
  await ana.getByRole("link", { name: "A letter from" }).click();
  await ana.getByRole("button", { name: "Tap to open" }).click();
  await expect(ana.locator(".letter-text")).toHaveText(["Dear Ana"]);
  await expect(ben.locator(".letter")).toHaveText([/Dear Ana.*Delivered/]);
});

test("a letter from the time of a block stays marked as not delivered", async ({ browser }) => {
  const [ana, ben] = [await newPhone(browser), await newPhone(browser)];
  await ana.goto(`${server.url}/invite`);
  await ben.goto(await ana.locator("input[readonly]").inputValue());
  await ben.getByRole("button", { name: "Accept" }).click();
  const write = async (text: string): Promise<void> => {
    await ben.getByLabel("Your letter").fill(text);
    await ben.getByRole("button", { name: "Send letter" }).click();
  };
  await write("First");
  await expect(ben.locator(".letter")).toHaveText([/Delivered/]);
  const { from } = await sendCommand(ben, "invite", []);
  // The server learns of a block with the next update of the mailbox, which `invite` awaits.
  const block = async (shouldBlock: boolean): Promise<void> => {
    await sendCommand(ana, "block", [from.key, from.name, shouldBlock]);
    await sendCommand(ana, "invite", []);
  };
  await block(true);
  await write("Second");
  await expect(ben.locator(".letter").last()).toHaveText(/Second.*Not delivered/);
  await block(false);
  await ben.reload();
  await write("Third");
  await expect(ben.locator(".letter")).toHaveText([/First$/, /Not delivered/, /Third.*Delivered/]);
});

test("a friend's challenge has a card, a badge and a row in the inbox, until it is answered", async ({
  browser,
}) => {
  const [ana, ben] = [await newPhone(browser), await newPhone(browser)];
  await ana.goto(`${server.url}/invite`);
  await ben.goto(await ana.locator("input[readonly]").inputValue());
  await ben.getByRole("button", { name: "Accept" }).click();
  await ben.getByLabel("Your letter").waitFor();
  await ana.keyboard.press("Escape");
  await openView(ben, `/nara/${await naraNameOn(ana)}/game`);
  await ben.getByRole("button", { name: "Rock" }).click();

  const card = ana.getByRole("link", { name: "A challenge from" });
  await expect(card).toBeInViewport();
  await expect(timeline(ana).filter({ hasText: "made a move" })).toHaveCount(0);
  await expect(ana.locator("html")).toHaveAttribute("data-badge", "1");
  await ana.getByRole("link", { name: "Post 1 challenge" }).click();
  await expect(ana.locator(".pen-friends")).toContainText("A challenge: your turn");

  await navigateTo(ana, "Home");
  await card.click();
  await ana.getByRole("button", { name: "Paper" }).click();
  await expect(ana.locator("html")).toHaveAttribute("data-badge", "0");
  await expect(ana.locator(".letter-card")).toHaveCount(0);
});

test("a letter that is being read keeps its place when a 31st arrives", async ({ browser }) => {
  const [ana, ben] = [await newPhone(browser), await newPhone(browser)];
  await ana.goto(`${server.url}/invite`);
  await ben.goto(await ana.locator("input[readonly]").inputValue());
  await ben.getByRole("button", { name: "Accept" }).click();
  await ben.getByLabel("Your letter").waitFor();
  const [anaKey, benKey] = [
    (await sendCommand(ana, "invite", [])).from.key,
    (await sendCommand(ben, "invite", [])).from.key,
  ];
  for (let count = 1; count <= 30; count++)
    await sendCommand(ben, "writeLetter", [anaKey, `Letter ${count}`]);
  await expect(ben.locator(".letter").last()).toHaveText(/Letter 30.*Delivered/);
  const first = ben.getByText("Letter 1", { exact: true });
  await first.scrollIntoViewIfNeeded();
  const { y } = await boxOf(first);

  await sendCommand(ana, "writeLetter", [benKey, "Letter 31"]);
  await ben.getByRole("button", { name: "Tap to open" }).waitFor();
  await expect(ben.locator(".letter")).toHaveCount(30);
  expect(Math.abs((await boxOf(first)).y - y)).toBeLessThan(2);
});
