/** Two friends write to each other, and the page shows where each letter is. */

import { expect, test } from "@playwright/test";
import { ask, newPhone } from "./support/commands.ts";
import { serverForAllTests } from "./support/shared-server.ts";

const server = serverForAllTests("--residents", "1", "--calm-residents");

test("a letter reaches a friend, and its draft survives a failed save", async ({ browser }) => {
  const [ana, ben] = [await newPhone(browser), await newPhone(browser)];
  await ana.goto(`${server.url}/invite`);
  await ben.goto(await ana.locator("input[readonly]").inputValue());
  await ben.getByRole("button", { name: "Accept" }).click();
  const paper = ben.getByLabel("Your letter");
  await paper.fill("Dear Ana");
  await ana.keyboard.press("Escape");

  const cdp = await ben.context().newCDPSession(ben);
  await cdp.send("Storage.clearDataForOrigin", { origin: server.url, storageTypes: "indexeddb" });
  await ben.getByRole("button", { name: "Send letter" }).click();
  await expect(ben.getByText("Couldn't save that")).toBeVisible();
  await expect(paper).toHaveValue("Dear Ana");

  await ask(ben, "storeAgain", []);
  await ben.getByRole("button", { name: "Send letter" }).click();
  await ana.getByRole("link", { name: "A letter from" }).click();
  await ana.getByRole("button", { name: "Tap to open" }).click();
  await expect(ana.locator(".letter-text")).toHaveText(["Dear Ana"]);
  await expect(ben.locator(".letter")).toHaveText([/Dear Ana.*Delivered/]);
  await Promise.all([ana.context().close(), ben.context().close()]);
});
