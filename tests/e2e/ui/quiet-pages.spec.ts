/** The pages show only what has something to say (docs/explanation/interface.md). */
import { expect, type Page } from "@playwright/test";
import { newPhone, sendCommand } from "../support/commands.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import {
  firstNeighbourName,
  navigateTo,
  openView,
  skipFirstStep,
  visitAfterBirth,
} from "../support/nara-page.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 2, passiveResidents: true });

const suggestions =
  /neighbours call|notify me|Set up recovery|Give it a pat|has a seed|Take a nap|Write a postcard|Invite somebody|Send a postcard|Tease \w+|Bring a friend/g;

const expectOnlySuggestion = (page: Page, text: RegExp) =>
  expect
    .poll(async () => (await page.getByRole("main").textContent())?.match(suggestions))
    .toEqual([expect.stringMatching(text)]);

test("Home makes one suggestion at a time, and the seed and the nap wait for an action", async ({
  browser,
}) => {
  const page = await newPhone(browser);
  await visitAfterBirth(page, server.url);
  const neighbour = await firstNeighbourName(page);
  for (const step of [/neighbours call/, /Write a postcard/, /Invite somebody/]) {
    await expectOnlySuggestion(page, step);
    await skipFirstStep(page);
  }
  await expectOnlySuggestion(page, /Give it a pat/);
  await page.getByRole("button", { name: /^Pat / }).click();
  await expectOnlySuggestion(page, /postcard|Tease|friend/);
  await expect(page.locator(".garden > g")).toHaveCount(0);
  await sendCommand(page, "wave", [neighbour]);
  await expect(page.locator(".garden > g")).toHaveCount(1);
  await expectOnlySuggestion(page, /Take a nap/);
  await page.context().close();
});

test("an unanswered question stays when other offers become due", async ({ browser }) => {
  const [page, friend] = [await newPhone(browser), await newPhone(browser)];
  for (const each of [page, friend]) await visitAfterBirth(each, server.url);
  const field = page.getByLabel("What should the neighbours call");
  await field.fill("An");
  await openView(friend, "/invite");
  const link = await friend.getByRole("textbox", { name: "Invitation link" }).inputValue();
  await sendCommand(page, "acceptInvitation", [new URL(link).hash.slice(1)]);
  await expect(friend.getByText("1 person has accepted.")).toBeVisible();
  await expect(field).toBeVisible();
  await expect(field).toHaveValue("An");
  await field.press("Enter");
  await expectOnlySuggestion(page, /notify me|recovery/);
  for (const each of [page, friend]) await each.context().close();
});

test("a new user sees no empty sections, and one link to Help", async ({ page }) => {
  await visitAfterBirth(page, server.url);
  await navigateTo(page, "Post");
  await expect(page.getByRole("heading", { level: 2 })).toHaveText(["Letters", "Postcards"]);
  await navigateTo(page, "Me");
  await expect(page.getByRole("link", { name: /^Help|What is this/ })).toHaveCount(1);
  await expect(page.getByText(/^Mood: /)).toBeVisible();
  await page.getByRole("link", { name: /^Notebook/ }).click();
  await expect(page.getByLabel("Your note")).toBeVisible();
  await expect(page.getByRole("heading", { name: "Confidants" })).toHaveCount(0);
  await openView(page, "/album");
  await expect(page.getByText("Nothing here yet.")).toBeVisible();
  await expect(page.locator(".album-section")).toHaveCount(0);
});
