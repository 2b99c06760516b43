/** Two friends exchange letters, and the page shows the delivery status of each letter. */
import { expect } from "@playwright/test";
import { newPhone, sendCommand } from "./support/commands.ts";
import { serverForAllTests } from "./support/shared-server.ts";
import { test } from "./support/test.ts";

const server = serverForAllTests("--residents", "1", "--passive-residents");

test("a letter reaches a friend, and its draft survives a failed save", { tag: "@smoke" }, async ({
  browser,
}) => {
  const [ana, ben] = [await newPhone(browser), await newPhone(browser)];
  await ana.goto(`${server.url}/invite`);
  await ben.goto(await ana.locator("input[readonly]").inputValue());
  await ben.getByRole("button", { name: "Accept" }).click();
  const letterField = ben.getByLabel("Your letter");
  await letterField.fill("Dear Ana");
  await ana.keyboard.press("Escape");

  const cdp = await ben.context().newCDPSession(ben);
  await cdp.send("Storage.clearDataForOrigin", { origin: server.url, storageTypes: "indexeddb" });
  await ben.getByRole("button", { name: "Send letter" }).click();
  await expect(ben.getByText("Couldn't save that")).toBeVisible();
  await expect(letterField).toHaveValue("Dear Ana");

  await sendCommand(ben, "storeAgain", []);
  await ben.getByRole("button", { name: "Send letter" }).click();
  await ana.getByRole("link", { name: "A letter from" }).click();
  await ana.getByRole("button", { name: "Tap to open" }).click();
  await expect(ana.locator(".letter-text")).toHaveText(["Dear Ana"]);
  await expect(ben.locator(".letter")).toHaveText([/Dear Ana.*Delivered/]);
});
