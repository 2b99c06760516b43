/**
 * Deep links: every view has a URL (docs/explanation/interface.md). A sheet is a view that opens as
 * a dialog.
 */
import { expect, type Page } from "@playwright/test";
import { serverForEachTest } from "../support/in-process-server.ts";
import { firstNeighbourName, naraNameOn, visit, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 1 });

const sheet = (page: Page) => page.getByRole("dialog");

test("a deep link opens its sheet, with the home page underneath", async ({ page, context }) => {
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

test("a link to something unknown shows a message, even if the URL is malformed or contains HTML", async ({
  page,
}) => {
  const errors: string[] = [];
  page.on("pageerror", ({ message }) => errors.push(message));
  await visit(page, server.url);
  for (const [path, text] of [
    ["/nara/<img src=x onerror=alert(1)>", "isn't here"],
    ["/nara/%E0%", "isn't here"],
    ["/network?nara=nobody", "About nobody: 0 events"],
    ["/network?event=unknown", "doesn't remember this event"],
    ["/post/unknown", "This postcard isn't in your album"],
  ] as const) {
    await page.goto(server.url + path);
    await expect(page.getByText(text)).toBeVisible();
  }
  expect(errors).toEqual([]);
});

test("a failed look-up is not shown as an unknown nara", async ({ page }) => {
  await visit(page, server.url);
  await page.context().route("**/news*", (route) => route.fulfill({ status: 503 }));
  await page.goto(`${server.url}/nara/quiet-fern`);
  await expect(sheet(page).getByText("Couldn't look up this nara")).toBeVisible();
});
