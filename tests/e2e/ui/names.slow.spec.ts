/** The nickname prompt on the first visit, and how a generated name is displayed. */
import { expect, type Page } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { openView, skipFirstStep, visit } from "../support/nara-page.ts";
import { findSoul, storeSoul } from "../support/souls.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 1 });
const namePrompt = (page: Page) => page.getByLabel("What should the neighbours call your nara?");
const heading = (page: Page) => page.getByRole("heading", { level: 1 });

test("the text entered at the prompt becomes the nickname", async ({ page }) => {
  await visit(page, server.url);
  await expect(namePrompt(page)).toBeInViewport();
  await expect(namePrompt(page)).not.toBeFocused();
  expect(await axeViolationsOf(page)).toEqual([]);
  await namePrompt(page).fill("Ana");
  await namePrompt(page).press("Enter");
  await expect(heading(page)).toHaveText("Ana");
  await expect(namePrompt(page)).toHaveCount(0);
});

test("a user who skips the prompt is not asked again, and the profile shows the full name", async ({
  page,
}) => {
  const soul = findSoul("salty-donut-996", () => true);
  await storeSoul(page, server.url, soul);
  await visit(page, server.url);
  await skipFirstStep(page);
  await page.reload();
  await expect(page.getByRole("link", { name: /^Aura/ })).toBeVisible();
  await expect(namePrompt(page)).toHaveCount(0);
  await expect(heading(page)).toHaveText("Salty Donut");
  await openView(page, `/nara/${soul.name}`);
  await expect(page.getByRole("dialog")).toHaveAccessibleName("Salty Donut salty-donut-996");
});
