/** A screen costs what it shows. The times are in bench/features. */
import { expect } from "@playwright/test";
import { mintIdentity } from "../../../src/nara/identity/identity.ts";
import { generateUserData } from "../../support/large-user-data.ts";
import { newPhone, sendCommand } from "../support/commands.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { navigateTo, openView, visitAfterBirth } from "../support/nara-page.ts";
import { storeSoul } from "../support/souls.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 1, passiveResidents: true });

test("a phone builds only the creatures, album items and tabs that are in sight", async ({
  browser,
}) => {
  const user = mintIdentity(new Uint8Array(32).fill(7));
  const { owner, records } = generateUserData(user, { friends: 80, letters: 160, albumItems: 60 });
  const page = await newPhone(browser);
  await storeSoul(page, server.url, { soul: user.soulText, name: user.name });
  await visitAfterBirth(page, server.url);
  await sendCommand(page, "importUserData", [JSON.stringify({ owner, records })]);

  await navigateTo(page, "Post");
  const rows = page.locator(".pen-friends > li");
  await expect(rows).toHaveCount(80);
  for (const row of [rows.first(), rows.last()]) {
    await row.scrollIntoViewIfNeeded();
    await expect(row.locator(".creature > .body:not(:empty)")).toHaveCount(1);
    await expect(page.locator(".creature > .body:not(:empty)").nth(26)).toHaveCount(0);
  }

  await openView(page, "/album");
  const postcards = page.locator(".album-section", { has: page.locator(".postcard-thumbnail") });
  await expect(postcards.getByRole("heading")).toContainText("30");
  await expect(postcards.locator(".slot")).toHaveCount(11);
  await expect(page.locator(".album .slot:last-child .dream-image")).toHaveCount(1);
  await expect(page.locator(".undrawn-dream")).toHaveCount(0);
  await postcards.locator(".more").click();
  await expect(postcards.locator(".slot")).toHaveCount(22);

  await openView(page, "/network");
  await expect(page.locator(".log-panel")).toBeVisible();
  await expect(page.locator(".map-panel, .memory-panel")).toHaveCount(0);
  await page.getByRole("tab", { name: "Map" }).click();
  await expect(page.locator(".map-panel")).toBeVisible();
  await page.context().close();
});
