import { expect } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 3 });
const viewport = { width: 390, height: 844 };
test.use({ viewport });

test("a newcomer is led to a first postcard, which somebody reads and stamps later", async ({
  page,
  browser,
}) => {
  await visitAfterBirth(page, server.url);
  await expect(page.getByText(/a little creature/)).toBeInViewport();
  await page.getByLabel(/What should the neighbours call/).fill("Ana");
  await page.getByRole("button", { name: "Done" }).click();
  await page.getByRole("link", { name: "Write a postcard" }).click();
  await expect(page.getByText("Your village keeps it for a week")).toBeVisible();
  await page.getByLabel("Message").fill("We meet on Thursday");
  await page.getByRole("button", { name: "Send", exact: true }).click();
  await expect(page.getByText("Kept until")).toBeVisible({ timeout: 30_000 });
  await page.getByRole("link", { name: "Home", exact: true }).click();
  await expect(page.locator(".fact-value[data-clout]")).toHaveText(/[1-9]/, { timeout: 30_000 });
  await expect(page.getByRole("link", { name: "Invite somebody" })).toBeInViewport();
  await page.goto("about:blank");

  await using other = await browser.newContext({ viewport });
  const reader = await other.newPage();
  await reader.goto(`${server.url}/post?week`);
  // A resident's welcome may name Ana too.
  const card = reader
    .getByRole("listitem")
    .filter({ has: reader.getByRole("link", { name: "Ana" }) });
  await expect(card).toContainText("A postcard from a stranger", { timeout: 30_000 });
  await expect(card).toContainText("new");
  await card.locator(".unfold").click();
  await card.getByText("Reply with a stamp").click();
  await card.getByRole("button", { name: "🌸" }).click();
  await expect(card).toContainText("You replied with 🌸");
  expect(await axeViolationsOf(reader)).toEqual([]);

  await page.goto(`${server.url}/album`);
  await expect(page.getByRole("dialog")).toContainText("Stamp from", { timeout: 30_000 });
  await page.goto(`${server.url}/post`);
  await page.getByRole("button", { name: "Take back" }).click();
  await expect(card).toHaveCount(0);
});
