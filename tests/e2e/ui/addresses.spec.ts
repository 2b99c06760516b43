/**
 * Browser history: every view has a URL (docs/explanation/interface.md). A sheet is a view that
 * opens as a dialog.
 */
import { expect, type Page } from "@playwright/test";
import { serverForEachTest } from "../support/in-process-server.ts";
import { firstNeighbourName, neighbours, openView, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 1 });

test.use({ reducedMotion: "no-preference" });

const pathOf = (page: Page): string => new URL(page.url()).pathname;
const sheet = (page: Page) => page.getByRole("dialog");

test("Back closes a sheet, Forward opens it again, and Escape closes all sheets", async ({
  page,
}) => {
  await visitAfterBirth(page, server.url);
  await page.getByRole("link", { name: "Neighbours", exact: true }).click();
  await expect(page.getByRole("region", { name: "Residents" })).toBeVisible();
  const card = neighbours(page).getByRole("link");
  const name = await firstNeighbourName(page);
  await card.click();
  await expect(sheet(page)).toHaveAccessibleName(new RegExp(`${name}$`));
  expect(pathOf(page)).toBe(`/nara/${name}`);

  await page.goBack();
  await expect(sheet(page)).toHaveCount(0);
  await expect(card).toBeFocused();
  await page.goForward();
  await expect(sheet(page)).toHaveAccessibleName(new RegExp(`${name}$`));

  await openView(page, "/about");
  await expect(sheet(page)).not.toHaveAccessibleName(new RegExp(`${name}$`));
  await page.keyboard.press("Escape");
  await expect(sheet(page)).toHaveCount(0);
  await expect.poll(() => pathOf(page)).toBe("/neighbours");
});
