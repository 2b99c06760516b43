/**
 * Unicode in user text: joiners are preserved, bidi overrides are removed, and length is counted in
 * graphemes (src/nara/codec/written-text.ts).
 */
import { expect } from "@playwright/test";
import { serverForEachTest } from "../support/in-process-server.ts";
import { openView, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 2, passiveResidents: true });
const persian = "علی\u200cرضا";
const family = "👨‍👩‍👧‍👦";

test("a nickname keeps its joiners and loses its bidi override, and a neighbour sees it intact", async ({
  page,
  browser,
}) => {
  const other = await browser.newPage();
  await visitAfterBirth(other, server.url);
  await visitAfterBirth(page, server.url);
  await openView(page, "/settings");
  const field = page.getByLabel("Your nara's nickname");
  await field.fill(`\u202e${persian} ${family.repeat(5)}`);
  await field.press("Enter");
  await expect(field).toHaveValue(`${persian} ${family.repeat(5)}`);
  await expect(field).toHaveCSS("direction", "rtl");
  await openView(other, "/neighbours");
  await expect(other.getByRole("main")).toContainText(persian);
});

test("a postcard is counted in graphemes, and returns with its joiners intact", async ({
  page,
}) => {
  await visitAfterBirth(page, server.url);
  await expect(page.locator(".hill > li")).not.toHaveCount(0);
  await openView(page, "/post");
  await page.getByLabel("Message").fill(family.repeat(200));
  await expect(page.getByText("Your message is 37 characters too long.")).toBeVisible();
  await page.getByLabel("Message").fill(`${persian}\u202e${family.repeat(100)}`);
  await expect(page.locator(".postcard-length")).toHaveText("106 of /280");
  await page.getByRole("button", { name: "Send" }).click();
  await expect(page.getByRole("list", { name: "Returned postcards" })).toContainText(
    `${persian}${family.repeat(100)}`,
  );
});
