/**
 * Dreams, the daily picture that a nara brings back, on Home and in the album
 * (docs/explanation/interface.md).
 */
import { expect } from "@playwright/test";
import { serverForEachTest } from "../support/in-process-server.ts";
import { openView, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 3, passiveResidents: true });

test.use({ viewport: { width: 390, height: 800 } });

test("a new user is offered a nap, and sends the dream to a friend", async ({ page, browser }) => {
  await visitAfterBirth(page, server.url);
  await page.getByLabel("What should the neighbours call your nara?").fill("Ana");
  await page.keyboard.press("Enter");
  await openView(page, "/invite");
  const ben = await (await browser.newContext()).newPage();
  await ben.goto(await page.locator("input[readonly]").inputValue());
  await ben.getByRole("button", { name: "Accept" }).click();
  await page.keyboard.press("Escape");

  // Dismiss the two offers that the first friendship triggers, because they take precedence over
  // the nap.
  for (const offer of ["Yes, notify me", "Set up recovery"]) {
    await expect(page.getByRole("button", { name: offer })).toBeVisible();
    await page.getByRole("button", { name: "No thanks" }).click();
  }
  await page.getByRole("button", { name: /^Pat / }).click();
  await page.getByRole("button", { name: "Take a nap" }).click({ timeout: 60_000 });
  const dream = page.getByRole("region", { name: "Today's dream" });
  const title = (await dream.getByRole("img").getAttribute("alt")) ?? "";
  const caption = (await dream.locator(".dream-caption").textContent()) ?? "";
  await dream.getByRole("button", { name: "Send to" }).click();
  await expect(dream).toContainText("On its way");

  const conversation = ben.getByRole("dialog");
  await conversation.getByRole("button", { name: /open/i }).click();
  await expect(conversation.getByRole("img", { name: title })).toBeVisible();
  await expect(conversation).toContainText(caption);
});
