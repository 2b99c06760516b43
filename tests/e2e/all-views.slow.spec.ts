/** Checks every view with axe, at laptop and phone width, in light and dark mode. */
import { expect, type Locator, type Page, test } from "@playwright/test";
import { addressOf, type ViewName } from "../../src/shared/addresses.ts";
import { expectNoAxeViolations } from "./support/axe.ts";
import { createMemoryDump } from "./support/memory-dump.ts";
import {
  firstNeighbourName,
  importDump,
  naraNameOn,
  openView,
  visit,
} from "./support/nara-page.ts";
import { serverForAllTests } from "./support/shared-server.ts";

const server = serverForAllTests("--residents", "3", "--passive-residents");

/** The timeout is long, because each test runs axe up to fifty times. */
test.describe.configure({ timeout: 240_000 });

const sheet = (page: Page): Locator => page.getByRole("dialog");

/** Opens a sheet (a view in a dialog), waits until it contains `text`, and checks it with axe. */
async function checkSheet(page: Page, address: string, text: string | RegExp = ""): Promise<void> {
  await openView(page, address);
  await expect(sheet(page)).toContainText(text || /\S/);
  await expectNoAxeViolations(page, address);
}

async function closeSheet(page: Page): Promise<void> {
  await sheet(page).getByRole("button", { name: "Close", exact: true }).click();
  await expect(page.locator("dialog")).toHaveCount(0);
}

/** Opens the page, waits for a neighbour, and returns the neighbour's name. */
async function openWithNeighbour(page: Page): Promise<string> {
  await visit(page, server.url);
  return firstNeighbourName(page);
}

test("selecting the map shows all of it, on a laptop and on a phone", async ({ page }) => {
  await openWithNeighbour(page);
  await openView(page, addressOf("hood", "table"));
  for (const size of [
    { width: 1280, height: 720 },
    { width: 360, height: 640 },
  ]) {
    await page.setViewportSize(size);
    await page.getByRole("button", { name: "Table" }).click();
    await page.getByRole("button", { name: "Map" }).click();
    await expect(page.locator(".neighbour-map > svg")).toBeInViewport({
      ratio: 1,
      timeout: 120_000,
    });
    await expect(page.getByRole("button", { name: "Map" })).toBeInViewport();
  }
});

test("axe finds no violation in the settings and in the sheets of the user's own nara", async ({
  page,
}) => {
  await openWithNeighbour(page);
  await checkSheet(page, addressOf("nara", await naraNameOn(page)), "This is your nara.");
  await closeSheet(page);
  await checkSheet(page, addressOf("settings"));
  for (const summary of await sheet(page).locator("summary").all()) await summary.click();
  await expectNoAxeViolations(page, "settings with all sections expanded");
  await closeSheet(page);
  for (const tab of ["nara", "table", "map", "connection"]) {
    await checkSheet(page, addressOf("hood", tab));
    await closeSheet(page);
  }
  const views: readonly ViewName[] = [
    "album",
    "notebook",
    "about",
    "signIn",
    "recovery",
    "readers",
    "postcard",
  ];
  for (const view of views) {
    await checkSheet(page, addressOf(view, "example.org"));
    await closeSheet(page);
  }
});

test("axe finds no violation in the sheets that show events", async ({ page }) => {
  const neighbour = await openWithNeighbour(page);
  // The dump contains teases, which fill the clout ranking.
  const { dump, events } = createMemoryDump(200, neighbour, Date.now());
  await openView(page, addressOf("hood", "memory"));
  await sheet(page).getByLabel("Size").selectOption("Custom");
  await importDump(page, dump);
  await expect(sheet(page)).toContainText("200 imported");
  await expectNoAxeViolations(page, "memory settings");
  await closeSheet(page);

  await openView(page, addressOf("hood", "events"));
  const search = sheet(page).getByRole("combobox", { name: "Search" });
  // Search for the imported events, because they are the oldest and the list renders only its first
  // rows.
  await search.fill("citizen-");
  await expect(sheet(page).getByRole("listitem").first()).toContainText("citizen-");
  await expectNoAxeViolations(page, "event list");
  await search.fill("nobody-at-all");
  await expect(sheet(page)).toContainText("No events found.");
  await expectNoAxeViolations(page, "empty event list");
  await closeSheet(page);

  await checkSheet(page, addressOf("nara", neighbour), "You two");
  await sheet(page).getByRole("link", { name: "Under the hood" }).click();
  const online = page.getByRole("group").filter({ hasText: /^Online status/ });
  await online.getByText("Online status").click();
  await expect(online).toHaveAttribute("open", "");
  await expectNoAxeViolations(page, "details of a neighbour");
  await closeSheet(page);

  await checkSheet(page, addressOf("event", events[0]?.id), "says hey there");
  await expect(sheet(page)).not.toContainText("Raw event");
  await sheet(page).getByText("Under the hood").click();
  await expect(sheet(page)).toContainText("Raw event");
  await expectNoAxeViolations(page, "an event under the hood");
  await closeSheet(page);

  for (const [address, text] of [
    [addressOf("clout"), "(you)"],
    [addressOf("game", neighbour), "Paper"],
  ] as const) {
    await checkSheet(page, address, text);
    await closeSheet(page);
  }
});
