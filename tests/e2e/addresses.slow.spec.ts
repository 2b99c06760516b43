/** Every view has an address (docs/explanation/layout.md, Addresses). */
import { expect, type Page, test } from "@playwright/test";
import {
  firstNeighbourName,
  naraNameOn,
  neighbours,
  visit,
  visitAfterBirth,
} from "./support/nara-page.ts";
import { serverForAllTests } from "./support/shared-server.ts";

const server = serverForAllTests("--residents", "1");

test.use({ reducedMotion: "no-preference" });

const pathOf = (page: Page): string => new URL(page.url()).pathname;
const sheet = (page: Page) => page.getByRole("dialog");

test("Back closes a sheet, Forward opens it again, and Escape closes all sheets", {
  tag: "@core",
}, async ({ page }) => {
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

  await sheet(page).getByRole("link", { name: "Under the hood" }).click();
  await expect(sheet(page)).toHaveAccessibleName("Under the hood");
  await expect(sheet(page).getByLabel("Inspect")).toHaveValue(name);
  await page.keyboard.press("Escape");
  await expect(sheet(page)).toHaveCount(0);
  await expect.poll(() => pathOf(page)).toBe("/neighbours");
});

test("a shared link opens what it names, and the home page is below it", async ({
  page,
  context,
}) => {
  await visitAfterBirth(page, server.url);
  const name = await firstNeighbourName(page);
  const shared = await context.newPage();
  await shared.goto(`${server.url}/nara/${name}`);
  await expect(sheet(shared)).toHaveAccessibleName(new RegExp(`${name}$`));
  await expect(sheet(shared).getByText("You two", { exact: true })).toBeVisible();
  await shared.getByRole("button", { name: "Close" }).click();
  await expect(sheet(shared)).toHaveCount(0);
  expect(await naraNameOn(shared)).toBe(await naraNameOn(page));
});

test("a shared link also shows a nara that is asleep", async ({ page, browser }) => {
  const asleep = await visitAfterBirth(page, server.url);
  // The resident has heard of the nara.
  await expect(page.getByRole("region", { name: "Diary" })).toContainText("says howdy");
  await page.close({ runBeforeUnload: true });
  const newcomer = await browser.newPage();
  await newcomer.goto(`${server.url}/embed/${asleep}`);
  await expect(newcomer.getByText("asleep")).toBeVisible();
  await newcomer.goto(`${server.url}/nara/${asleep}`);
  await expect(sheet(newcomer).getByText("Asleep right now.")).toBeVisible();
  await newcomer.close();
});

test("a link to something unknown says so, whatever its address contains", async ({ page }) => {
  const errors: string[] = [];
  page.on("pageerror", ({ message }) => errors.push(message));
  await visit(page, server.url);
  for (const [path, text] of [
    ["/nara/<img src=x onerror=alert(1)>", "haven't met yet"],
    ["/nara/%E0%", "haven't met yet"],
    ["/under-the-hood/unknown?name=<b>", "No checkpoints yet"],
    ["/event/unknown", "doesn't remember this."],
    ["/post/unknown", "This postcard isn't in your album"],
  ] as const) {
    await page.goto(server.url + path);
    await expect(sheet(page).getByText(text)).toBeVisible();
  }
  expect(errors).toEqual([]);
});
