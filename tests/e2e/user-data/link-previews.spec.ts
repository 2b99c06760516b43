/** Link previews and scanners load a link's page, which must not use the link up. */
import { expect, type Page } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { continueAs, openSetting, shownCode, useLink } from "../support/devices.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { conversation, openView, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 0 });

const shownLink = async (page: Page) => `${server.url}/sign-in#${await shownCode(page)}`;
const newCodeButton = (page: Page) => page.getByRole("button", { name: "Get a new code" });

test("a link that adds a device survives a preview", async ({ page, browser }) => {
  const name = await visitAfterBirth(page, server.url);
  await openSetting(page, "Add a device");
  const preview = await browser.newPage();
  await preview.goto(await shownLink(page));
  await expect(preview.getByRole("button", { name: /^(Add this|Continue as)/ })).toBeVisible();
  // A messenger's "Open in browser" passes on the current URL.
  expect(preview.url()).toBe(await shownLink(page));
  expect(await axeViolationsOf(preview)).toEqual([]);

  const phone = await browser.newPage();
  await useLink(phone, preview.url());
  await expect(phone).toHaveURL(`${server.url}/sign-in`);
  await continueAs(phone, name);
  await expect(page.getByRole("heading", { name: "Device added" })).toBeVisible();
  for (const other of [preview, phone]) await other.context().close();
});

test("the first device hides a used code, and a new code revokes the shown one", async ({
  page,
  browser,
}) => {
  const name = await visitAfterBirth(page, server.url);
  await openSetting(page, "Add a device");
  const phone = await browser.newPage();
  await phone.goto(`${server.url}/sign-in`);
  const enter = async (code: string): Promise<void> => {
    await phone.getByLabel("Code or recovery link").fill(code);
    await phone.getByRole("button", { name: "Continue" }).click();
  };
  await enter(await shownCode(page));
  await phone.getByRole("button", { name: "Cancel" }).click();
  await expect(page.locator(".link-code")).toHaveCount(0);
  await expect(page.getByText("The code has been used or has expired.")).toBeVisible();

  await newCodeButton(page).click();
  const replaced = await shownCode(page);
  await newCodeButton(page).click();
  const latest = await shownCode(page);
  await enter(replaced);
  await expect(phone.getByText("This code is wrong, used, expired")).toBeVisible();
  await enter(latest);
  await continueAs(phone, name);
  await phone.context().close();
});

test("an invitation survives a preview", async ({ page, browser }) => {
  await visitAfterBirth(page, server.url);
  await openView(page, "/invite");
  const link = await page.getByRole("textbox", { name: "Invitation link" }).inputValue();
  const [preview, friend] = [await browser.newPage(), await browser.newPage()];
  await preview.goto(link);
  await expect(preview.getByRole("button", { name: "Accept" })).toBeEnabled();
  await preview.context().close();
  await friend.goto(link);
  await friend.getByRole("button", { name: "Accept" }).click();
  await expect(conversation(friend)).toBeVisible();
  await expect(page.getByText("1 person has accepted.")).toBeVisible();
  await friend.context().close();
});
