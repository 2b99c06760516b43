/**
 * Dreams, the daily picture that a nara brings back, on Home and in the album
 * (docs/explanation/interface.md).
 */
import { expect } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { returnAfterDays } from "../support/calendar.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 3, passiveResidents: true });

test.use({ viewport: { width: 390, height: 800 } });

test("returning on another day shows one dream, which is saved in the album", async ({ page }) => {
  await visitAfterBirth(page, server.url);
  await expect(page.locator(".hill > li").first()).toBeVisible();
  await returnAfterDays(page, 1);
  const dream = page.getByRole("region", { name: "Today's dream" });
  await expect(dream).toContainText("Last night's dream · New place, 1 of 24");
  const title = (await dream.getByRole("img").getAttribute("alt")) ?? "";
  const caption = (await dream.locator(".dream-caption").textContent()) ?? "";
  await expect(dream.getByRole("button", { name: /^Good/ })).toBeInViewport();
  expect(await axeViolationsOf(page)).toEqual([]);
  await dream.getByRole("button", { name: /^Good/ }).click();
  await expect(dream).toBeHidden();

  await page.goto(`${server.url}/album`);
  const album = page.getByRole("dialog", { name: "Album" });
  await expect(album.getByRole("heading", { name: "Dreams 1 of 24" })).toBeVisible();
  await expect(album.getByRole("listitem")).toHaveCount(1);
  await expect(dream).toBeHidden();
  await album.getByRole("img", { name: title }).click();
  await expect(album).toContainText(caption);
  expect(await axeViolationsOf(page)).toEqual([]);
  const download = page.waitForEvent("download");
  await album.getByRole("button", { name: "Share" }).click();
  expect((await download).suggestedFilename()).toMatch(/^nara-dream-.+\.png$/);
});
