/** A device that yields the nara hands over what it has written (docs/explanation/user-data.md). */
import { expect, type Page } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { continueAs, openSetting, shownCode, useHereButton, useLink } from "../support/devices.ts";
import { test } from "../support/installable-browser.ts";
import { conversation, openView, visit, visitAfterBirth } from "../support/nara-page.ts";
import { startServer } from "../support/server.ts";
import { startSilentProxy } from "../support/silent-proxy.ts";
import { appIsCached } from "../support/two-builds.ts";

test("a letter and a note from an offline start arrive, although the device has to yield", async ({
  openBrowser,
  browser,
}) => {
  test.setTimeout(400_000);
  await using server = await startServer("--residents", "1", "--passive-residents");
  const proxy = await startSilentProxy(server.url);
  using _ = { [Symbol.dispose]: proxy.stop };
  const [laptop, friend] = [await browser.newPage(), await browser.newPage()];
  const firstVisit = await (await openBrowser()).newPage();
  const ana = await visitAfterBirth(firstVisit, proxy.url);
  await appIsCached(firstVisit);
  const ben = await visitAfterBirth(friend, server.url);
  await friend.getByRole("link", { name: "Invite a friend" }).click();
  const invitation = friend.getByRole("textbox", { name: "Invitation link" });
  await expect(invitation).toHaveValue(/#/);
  await firstVisit.goto((await invitation.inputValue()).replace(server.url, proxy.url));
  await button(firstVisit, "Accept").click();
  await expect(firstVisit.getByLabel("Your letter")).toBeVisible();
  await openSetting(firstVisit, "Add a device");
  await useLink(laptop, `${server.url}/sign-in#${await shownCode(firstVisit)}`);
  await continueAs(laptop, ana);
  await firstVisit.context().close();

  proxy.fallSilent();
  const phone = await (await openBrowser()).newPage();
  await visit(phone, proxy.url);
  await openView(phone, `/letters/${ben}`);
  await phone.getByLabel("Your letter").fill("Written offline");
  await button(phone, "Send letter").click();
  await expect(phone.getByLabel("Your letter")).toHaveValue("");
  await openView(phone, "/notebook");
  await phone.getByLabel("Your note").fill("milk");
  await button(phone, "Save").click();
  await expect(phone.getByText("Saved.", { exact: true })).toBeVisible();

  const storageState = await laptop.context().storageState({ indexedDB: true });
  await laptop.context().close();
  const reopened = await browser.newPage({ storageState });
  await visit(reopened, server.url);
  await openView(reopened, "/notebook");
  proxy.recover();

  const patiently = expect.configure({ timeout: 120_000 });
  await patiently(useHereButton(phone)).toBeVisible();
  await patiently(reopened.getByLabel("Your note")).toHaveValue("milk");
  await openView(reopened, `/letters/${ben}`);
  await patiently(conversation(reopened).getByText("Written offline")).toBeVisible();
  await patiently(conversation(reopened).getByText("Delivered").last()).toBeVisible();
  await patiently(phone.getByText("only on this device")).toHaveCount(0);
  expect(await axeViolationsOf(phone)).toEqual([]);
});

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
