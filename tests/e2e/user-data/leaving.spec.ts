/** Shutting out a lost phone, and leaving no nara behind (docs/explanation/user-data.md). */
import { expect, type Page } from "@playwright/test";
import { sha256Hex } from "../../../src/nara/codec/sha256.ts";
import { axeViolationsOf } from "../support/axe.ts";
import { exposeWorkerPort, newPhone, sendCommand } from "../support/commands.ts";
import { continueAs, openSetting, shownCode, useHereButton } from "../support/devices.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { expectOwnName, naraNameOn, openView, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";

test.use({ viewport: { width: 390, height: 800 } });

const server = serverForEachTest({ residents: 1, passiveResidents: true });
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

async function inspect(page: Page, name: string): Promise<void> {
  await page.screenshot({ path: test.info().outputPath(`${name}.png`) });
  expect.soft(await axeViolationsOf(page)).toEqual([]);
}

test("after a recovery, the lost phone is signed out and its link is replaced", async ({
  page,
  browser,
}) => {
  const lost = await browser.newPage();
  const name = await visitAfterBirth(lost, server.url);
  await openSetting(lost, "Recovery");
  await button(lost, "Show recovery link").click();
  const link = await shownCode(lost);
  await expect.poll(() => lost.context().cookies()).toHaveLength(1);

  await page.goto(link);
  await continueAs(page, name);
  await expect(useHereButton(lost)).toBeVisible();
  await inspect(page, "question");
  await button(page, "Yes, show my devices").click();
  await expect(page.getByRole("dialog").getByRole("listitem")).toHaveText([
    /This device/,
    /Chrome on .*Last used/,
    /Recovery link.*Created on/,
  ]);
  await page.getByRole("button", { name: /^Sign out Chrome/ }).click();
  await inspect(page, "confirm");
  await button(page, "Sign it out").click();
  await expect(page.getByText("That device is signed out.")).toBeVisible();
  await button(page, "Replace Recovery link").click();
  await button(page, "Replace").click();
  expect(await shownCode(page)).not.toBe(link);
  await inspect(page, "replaced");

  await useHereButton(lost).click();
  await expect(lost.getByText("This device was signed out from another one")).toBeVisible();
  const stored = await lost.context().storageState({ indexedDB: true });
  expect([stored.cookies, JSON.stringify(stored).includes(name)]).toEqual([[], false]);
  await lost.goto(link);
  await expect(lost.getByText("No online backup was found")).toBeVisible();
  await openView(page, "/");
  await expectOwnName(page, name);
  await expect(button(page, "Yes, show my devices")).toBeHidden();
});

test("starting over and deleting leave no nara on the server", async ({
  page,
  context,
  request,
}) => {
  await exposeWorkerPort(context);
  await visitAfterBirth(page, server.url);
  const keys: string[] = [];
  const statuses = () =>
    Promise.all(
      keys.map(async (key) =>
        (await request.get(`${server.url}/recovery/souls/${sha256Hex(key)}`)).text(),
      ),
    );
  const register = async (): Promise<void> => {
    keys.push(await sendCommand(page, "addLinkKey", []));
    await expect.poll(async () => (await statuses()).at(-1)).not.toBe("");
  };
  await register();
  for (const name of ["second", "third"]) {
    await sendCommand(page, "rename", [name]);
    await register();
  }

  await openSetting(page, "Start over");
  await page.getByLabel("New name").fill("fourth");
  await button(page, "Preview").click();
  await page.getByLabel("Delete third").check();
  await inspect(page, "start-over");
  await page.getByRole("button", { name: "Start over as" }).click();
  await expectOwnName(page, "fourth");
  await register();
  await openView(page, "/settings");
  await page
    .getByRole("region", { name: "second" })
    .getByRole("button", { name: "Delete everywhere" })
    .click();
  await button(page, "Delete second").click();
  await expect(page.getByRole("region", { name: /^(second|third)$/ })).toHaveCount(0);
  expect((await statuses()).map((text) => text === "erased")).toEqual([false, true, true, false]);

  await page.locator("summary").getByText("Delete my nara").click();
  await page.getByLabel("I understand").check();
  await inspect(page, "delete");
  await button(page, "Delete fourth").click();
  await expect(page.getByText("Your nara has been deleted.")).toBeVisible();
  expect(await statuses()).toEqual(["erased", "erased", "erased", "erased"]);
});

test("a blocked nara is reported from the list of blocks, with its letter", async ({ browser }) => {
  const [ana, eve] = [await newPhone(browser), await newPhone(browser)];
  await Promise.all([ana, eve].map((page) => page.goto(server.url).then(() => naraNameOn(page))));
  await sendCommand(eve, "setPreferences", [{ nickname: "Eve" }]);
  const { code, from } = await sendCommand(eve, "invite", []);
  const { key } = (await sendCommand(ana, "invite", [])).from;
  await sendCommand(ana, "acceptInvitation", [code]);
  await expect(
    async () => void (await sendCommand(eve, "writeLetter", [key, "You smell"])),
  ).toPass();
  await expect(ana.locator("html")).toHaveAttribute("data-badge", "1");
  await sendCommand(ana, "block", [from.key, from.name, true]);

  await openView(ana, "/settings");
  await ana
    .getByText(/^Eve \(/)
    .first()
    .scrollIntoViewIfNeeded();
  await inspect(ana, "blocks");
  await ana.getByRole("link", { name: "Report" }).click();
  await expect(ana.getByText("You smell")).toHaveCount(0);
  await ana.getByText("Report something they wrote").click();
  await ana.getByLabel("You smell").check();
  await inspect(ana, "report");
  await expect(ana.getByRole("heading", { name: "Report this letter" })).toBeVisible();
  await button(ana, "Send report").click();
  await expect(ana.getByText("Your report has been sent.")).toBeVisible();
});
