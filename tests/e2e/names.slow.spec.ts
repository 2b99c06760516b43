/** The question that follows the birth, and how a generated name is shown. */
import { expect, type Page, test } from "@playwright/test";
import { complaintsOf } from "./support/axe.ts";
import { openView, skipNameQuestion, visit } from "./support/nara-page.ts";
import { serverForAllTests } from "./support/shared-server.ts";
import { findSoul, storeSoul } from "./support/souls.ts";

const server = serverForAllTests("--residents", "1");
const question = (page: Page) => page.getByLabel("What should the neighbours call you?");
const heading = (page: Page) => page.getByRole("heading", { level: 1 });

test("the answer to the question becomes the nickname", async ({ page }) => {
  await visit(page, server.url);
  await expect(question(page)).toBeInViewport();
  await expect(question(page)).not.toBeFocused();
  expect(await complaintsOf(page)).toEqual([]);
  await question(page).fill("Ana");
  await question(page).press("Enter");
  await expect(heading(page)).toHaveText("Ana");
  await expect(question(page)).toHaveCount(0);
});

test("a user who skips it is not asked again, and the full name is on the profile", async ({
  page,
}) => {
  const soul = findSoul("salty-donut-996", () => true);
  await storeSoul(page, server.url, soul);
  await visit(page, server.url);
  await skipNameQuestion(page);
  await page.reload();
  await expect(page.getByRole("link", { name: /^Aura/ })).toBeVisible();
  await expect(question(page)).toHaveCount(0);
  await expect(heading(page)).toHaveText("Salty Donut");
  await openView(page, `/nara/${soul.name}`);
  await expect(page.getByRole("dialog")).toHaveAccessibleName("Salty Donut salty-donut-996");
});
