/** A nara has the same name wherever the page shows it. */
import { expect } from "@playwright/test";
import { serverForEachTest } from "../support/in-process-server.ts";
import { openView, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 3 });

test.use({ serviceWorkers: "block" });

test("a resident of another village appears under its character's name", async ({ page }) => {
  const resident = {
    name: "nara-star-123",
    character: "lumi",
    village: 2,
    isOnline: true,
    flair: "",
    id: "id",
    publicKey: btoa("k".repeat(32)),
    aura: { primary: "#8E6BB5", secondary: "#A87315" },
    personality: { agreeableness: 60, sociability: 60, chill: 50 },
  };
  await page.route("**/embed/nara-star-123/news*", (route) =>
    route.fulfill({
      contentType: "text/event-stream",
      body: `data: ${JSON.stringify(resident)}\n\n`,
    }),
  );
  await visitAfterBirth(page, server.url);
  await openView(page, "/nara/nara-star-123");
  await expect(page.getByRole("dialog", { name: "Lumi nara-star-123" })).toBeVisible();
  await expect(page).toHaveTitle("Lumi · nara");
});
