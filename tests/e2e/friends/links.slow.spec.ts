/**
 * Links that users share: to an offline nara, and invitations that other apps have mangled or
 * opened in an in-app browser.
 */
import { type Browser, expect, type Page } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { shortName, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";

// Only a nara of another village can be patted. A neighbour gets a wave instead.
const server = serverForEachTest({ residents: 1, passiveResidents: true, villageSize: 1 });

const newPhone = async (browser: Browser, userAgent?: string): Promise<Page> => {
  const viewport = { width: 390, height: 800 };
  return (await browser.newContext({ viewport, ...(userAgent && { userAgent }) })).newPage();
};
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const linkField = (page: Page) => page.getByRole("textbox", { name: "Invitation link" });
const offer = (page: Page) => page.getByText("wants to be your friend.");

async function createInvitation(browser: Browser): Promise<string> {
  const page = await newPhone(browser);
  await page.goto(`${server.url}/invite`);
  const link = await linkField(page).inputValue();
  await page.context().close();
  return link;
}

test("a user pats an offline nara and sends a friend request", async ({ browser, request }) => {
  const ana = await newPhone(browser);
  const name = await visitAfterBirth(ana, server.url);
  await expect
    .poll(async () => (await request.get(`${server.url}/card/${name}.png`)).status())
    .toBe(200);
  const ben = await newPhone(browser);
  await visitAfterBirth(ben, server.url);
  await expect(ben.locator(".hill > li").first()).toBeVisible();
  await ana.close({ runBeforeUnload: true });

  await ben.goto(`${server.url}/embed/${name}`);
  await expect(ben.getByText("asleep")).toBeVisible();
  await ben.goto(`${server.url}/nara/${name}`);
  await expect(ben.getByRole("dialog").getByText("asleep", { exact: true })).toBeVisible();
  await button(ben, "Pat").click();
  await expect(ben.getByText(`${shortName(name)} will find out`)).toBeVisible();
  await button(ben, "Ask to be friends").click();
  await expect(ben.getByText("Request sent.")).toBeVisible();
  expect(await axeViolationsOf(ben)).toEqual([]);
  await ben.context().close();

  const back = await ana.context().newPage();
  await back.goto(server.url);
  const news = back.getByRole("region", { name: "While you were away" });
  await expect(news).toContainText("patted you");
  await news.getByRole("button", { name: "Dismiss" }).click();
  await expect(offer(back)).toBeVisible();
  expect(await axeViolationsOf(back)).toEqual([]);
  await button(back, "Accept").click();
  await expect(back).toHaveURL(/\/letters\//);
});

test("an invitation survives a percent-encoded hash, and a truncated invitation can be pasted in full", async ({
  browser,
}) => {
  const link = await createInvitation(browser);
  expect(link.length - server.url.length).toBeLessThan(60);
  const ben = await newPhone(browser);
  await ben.goto(`${link.replace("#", "%23")}).`);
  await expect(offer(ben)).toBeVisible();
  await ben.goto("about:blank");
  await ben.goto(link.slice(0, -10));
  await expect(ben.getByText("This invitation is incomplete.")).toBeVisible();
  await linkField(ben).fill(`> Join me! ${link.slice(0, -10)}=\n> ${link.slice(-10)} Love, Ana`);
  await button(ben, "Accept").click();
  await expect(ben).toHaveURL(/\/letters\//);
});

test("an in-app browser suggests the default browser before a nara is created", async ({
  browser,
}) => {
  const link = await createInvitation(browser);
  const page = await newPhone(browser, "Mozilla/5.0 (Linux; Android 14; wv) Instagram 360.0");
  await page.goto(link);
  await expect(page.getByRole("link", { name: "Open in browser" })).toHaveAttribute(
    "href",
    `${link.replace("http:", "intent:")}#Intent;scheme=http;end`,
  );
  await expect(page.getByLabel("Link to this page")).toHaveValue(link);
  expect(await axeViolationsOf(page)).toEqual([]);
  expect(await page.evaluate(() => indexedDB.databases())).toEqual([]);

  await button(page, "Continue here anyway").click();
  await expect(offer(page)).toBeVisible();
  await page.reload();
  await expect(offer(page)).toBeVisible();
});
