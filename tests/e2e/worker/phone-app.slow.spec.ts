/** The installed app, a PWA (docs/explanation/browser.md). */
import { expect } from "@playwright/test";
import { test, visitIsStored } from "../support/installable-browser.ts";
import { skipFirstStep, visit, visitAfterBirth } from "../support/nara-page.ts";
import { startServer } from "../support/server.ts";

test("text shared with the offline app becomes a draft, and is not sent", async ({
  openBrowser,
}) => {
  const browser = await openBrowser();
  await using server = await startServer("--residents", "0");
  const page = await browser.newPage();
  await visitAfterBirth(page, server.url);
  await page.evaluate(() => navigator.serviceWorker.ready);
  await server.stop();
  await page.goto(`${server.url}/post?text=look+at+https%3A%2F%2Fnara.example`);
  await expect(page.getByLabel("Message")).toHaveValue("look at https://nara.example");
  await expect(page.getByRole("region", { name: "Not back yet" })).toHaveCount(0);

  // The button is briefly disabled when the window gains the focus, to prevent double-clickjacking:
  // another website could cover the page and trick the user into clicking "Send".
  const send = page.getByRole("button", { name: "Send" });
  const isDisabledOnFocus = await send.evaluate((button: HTMLButtonElement) => {
    window.dispatchEvent(new Event("focus"));
    return button.disabled;
  });
  expect(isDisabledOnFocus).toBe(true);
  await expect(send).toBeEnabled();
});

test("a visit on the second day offers recovery once", async ({ openBrowser }) => {
  let browser = await openBrowser();
  await using server = await startServer("--residents", "1");
  const page = await browser.newPage();
  await visitAfterBirth(page, server.url);
  await visitIsStored(page);
  await browser.close();

  browser = await openBrowser();
  const later = await browser.newPage();
  await later.clock.install({ time: Date.now() + 24 * 3_600_000 });
  await visit(later, server.url);
  // The night's dream and the resident's present come before any question.
  for (const name of [/^Good/, /^Open$/, "Thanks, Pim"])
    await later.getByRole("button", { name }).click();
  await skipFirstStep(later);
  await later.getByRole("button", { name: "Set up recovery" }).click();
  await expect(later.getByRole("button", { name: "Show recovery link" })).toBeVisible();
  // Passkeys are not offered, because they do not work on an IP address.
  await expect(later.getByRole("button", { name: "Create a passkey" })).toHaveCount(0);
  await expect(later.getByText("Set up recovery")).toHaveCount(0);
});
