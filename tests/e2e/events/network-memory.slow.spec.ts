import { expect } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { createMemoryDump } from "../support/memory-dump.ts";
import { firstNeighbourName, importDump, openView, visitAfterBirth } from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";

test.use({ viewport: { width: 1440, height: 900 } });

let server: TestServer;
let neighbour: string;

test.beforeEach(async ({ page }) => {
  server = await startServer("--residents", "1", "--passive-residents");
  await visitAfterBirth(page, server.url);
  neighbour = await firstNeighbourName(page);
  await openView(page, "/settings?network");
  await importDump(page, createMemoryDump(1500, neighbour, Date.now()).dump);
  await expect(page.getByText("1 500 imported")).toBeVisible({ timeout: 60_000 });
  await page.keyboard.press("Escape");
  await openView(page, "/network");
});
test.afterEach(() => server.stop());

test("shrinking the ledger shows what was forgotten", async ({ page }) => {
  const memory = page.getByRole("region", { name: "Memory" });
  const hollowDots = memory.locator("[data-category=sighting] [data-fate=forgotten]");
  await expect(memory).toContainText(/1\s5\d\d events remembered/);
  await expect(hollowDots).toHaveCount(0);

  await memory.getByRole("link", { name: "Change size" }).click();
  await page.getByRole("dialog").getByLabel("Size").selectOption("Custom");
  const number = page.getByLabel("Number of events");
  await number.fill("99");
  await expect(page.locator("input:invalid")).toBeVisible();
  await number.fill("1000");
  await number.press("Enter");
  await page.keyboard.press("Escape");

  await expect(memory).toContainText(/1\s000 events remembered, 5\d\d forgotten/);
  await expect(hollowDots.first()).toBeVisible();
  await expect(memory).toContainText(/Up to \d+ events per dot/);
  await memory.getByRole("button", { name: "Table" }).click();
  const sightings = memory.getByRole("row", { name: /^sightings/ });
  await expect(sightings.getByRole("cell").last()).toHaveText(/^[1-9]\d* .* old$/);
  expect.soft(await axeViolationsOf(page)).toEqual([]);

  await page.goto(new URL("/settings?network", server.url).href);
  await expect(number).toHaveValue("1000");
});

test("a selected nara's life shows its evidence, and ignores untrusted reports", async ({
  page,
}) => {
  const memory = page.getByRole("region", { name: "Memory" });
  await expect(memory).toContainText(/recovered .* from 1 neighbour/, { timeout: 120_000 });
  await openView(page, `/network?nara=${neighbour}`);
  await expect(memory).toContainText(/About .*: \d\d events remembered/);

  const life = page.getByRole("dialog");
  const restarts = life.getByRole("group").filter({ hasText: /^Restarts/ });
  await restarts.locator("summary").click();
  await expect(restarts.locator(".belief")).toHaveText("0");
  await expect(restarts).toContainText(/summary \(up to .*\): 0\./);

  const timeline = life.getByRole("list", { name: "Timeline, newest first" });
  await timeline.getByText("First seen").click();
  await expect(timeline).not.toContainText("Restarted");
  expect.soft(await axeViolationsOf(page)).toEqual([]);
  await timeline
    .getByRole("button", { name: /says hey there/ })
    .first()
    .click();
  await expect(page).toHaveURL(/event=/);
  await expect(page.getByRole("log").getByRole("button", { expanded: true })).toBeVisible();
  await page.getByRole("button", { name: "Show all naras" }).click();
  await expect(memory).not.toContainText("About");

  await openView(page, "/network?nara=nobody");
  await expect(life).toContainText("no record");
  await life.getByRole("button", { name: "Close" }).click();
  await expect(life).toHaveCount(0);
});
