/** A server with two public domains (docs/explanation/user-data.md, "Several domains"). */

import { expect, type Page } from "@playwright/test";
import { freePort } from "../../support/free-ports.ts";
import { ensureChromium } from "../support/chromium.ts";
import {
  addAuthenticator,
  continueAs,
  openSetting,
  shownCode,
  useLink,
} from "../support/devices.ts";
import { openView, visitAfterBirth } from "../support/nara-page.ts";
import { scanScreen } from "../support/qr-codes.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";

let server: TestServer | undefined;
test.afterEach(() => server?.stop());

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const mainAddress = (page: Page) => page.getByRole("region", { name: "Main address" });

test("a user takes their nara to the main domain, where their passkey does not count", async ({
  launchOptions,
  playwright,
}) => {
  const port = String(await freePort());
  const [main, secondary] = [`http://main.test:${port}`, `http://secondary.test:${port}`];
  const urls = `${main},${secondary}`;
  server = await startServer("--residents", "0", "--port", port, "--public-url", urls);
  await using browser = await playwright.chromium.launch({
    ...launchOptions,
    executablePath: ensureChromium(),
    args: [
      ...(launchOptions.args ?? []),
      "--host-resolver-rules=MAP *.test 127.0.0.1",
      `--unsafely-treat-insecure-origin-as-secure=${urls}`,
    ],
  });
  const page = await browser.newPage();
  const name = await visitAfterBirth(page, secondary);

  await test.step("a passkey counts on its own domain", async () => {
    await addAuthenticator(page);
    await openView(page, "/recovery-options");
    await button(page, "Create a passkey").click();
    await expect(page.getByText("Passkey for secondary.test Created")).toBeVisible();
    await button(page, "Show recovery link").click();
    expect(await shownCode(page)).toContain(`${main}/sign-in#`);
    await openSetting(page, "Sign out");
    await expect(page.getByText("Everything's backed up.")).toBeVisible();
  });

  await test.step("without sync, Settings offers a backup file", async () => {
    await expect(page.getByRole("link", { name: main })).toHaveAttribute("href", `${main}/sign-in`);
    await page.getByLabel("Back up and sync").click();
    await button(page, "Turn off and delete").click();
    const download = page.waitForEvent("download");
    await mainAddress(page).getByRole("button", { name: "Save a backup" }).click();
    expect((await download).suggestedFilename()).toBe(`${name}.soul.txt`);
    await page.getByLabel("Back up and sync").click();
  });

  await test.step("the link and the QR code sign in on the main domain", async () => {
    await mainAddress(page).getByText("Add a device", { exact: true }).click();
    await expect(page.getByText("Add a device", { exact: true })).toHaveCount(1);
    const link = `${main}/sign-in#${await shownCode(page)}`;
    expect(await scanScreen(mainAddress(page).getByRole("img"))).toBe(link);
    await expect(page.getByRole("link", { name: "on this device" })).toHaveAttribute("href", link);
    await useLink(page, link);
    await continueAs(page, name);
  });

  await openSetting(page, "Sign out");
  await expect(page.getByText("Save this link first.")).toBeVisible();
  expect(await shownCode(page)).toContain(`${main}/sign-in#`);
  await expect(button(page, "Sign out anyway")).toBeVisible();
  await expect(page.getByText("sign out there too")).toBeVisible();
  await expect(mainAddress(page)).toHaveCount(0);
});
