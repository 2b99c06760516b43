/** Checks every view with axe, on a laptop and on a phone, in light and dark. */
import { expect, type Locator, type Page, test } from "@playwright/test";
import { addressOf, type ViewName } from "../../src/shared/addresses.ts";
import { expectNoComplaints } from "./support/axe.ts";
import { createMemoryDump } from "./support/memory-dump.ts";
import {
  firstNeighbourName,
  importMemories,
  naraNameOn,
  openView,
  visit,
} from "./support/nara-page.ts";
import { serverForAllTests } from "./support/shared-server.ts";

const server = serverForAllTests("--residents", "3", "--calm-residents");

/** Each test runs axe up to fifty times. */
test.describe.configure({ timeout: 240_000 });

const sheet = (page: Page): Locator => page.getByRole("dialog");

/** Opens a sheet, waits for this text in it, and checks it. */
async function checkSheet(page: Page, address: string, text: string | RegExp = ""): Promise<void> {
  await openView(page, address);
  await expect(sheet(page)).toContainText(text || /\S/);
  await expectNoComplaints(page, address);
}

async function closeSheet(page: Page): Promise<void> {
  await sheet(page).getByRole("button", { name: "Close", exact: true }).click();
  await expect(page.locator("dialog")).toHaveCount(0);
}

/** @returns the name of a neighbour */
async function openWithNeighbour(page: Page): Promise<string> {
  await visit(page, server.url);
  return firstNeighbourName(page);
}

test("a laptop and a phone show the whole map when it is chosen", async ({ page }) => {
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

test("axe finds no violation in the settings and the sheets of my nara", async ({ page }) => {
  await openWithNeighbour(page);
  await checkSheet(page, addressOf("nara", await naraNameOn(page)), "This is your nara.");
  await closeSheet(page);
  await checkSheet(page, addressOf("settings"));
  for (const fold of await sheet(page).locator("summary").all()) await fold.click();
  await expectNoComplaints(page, "all steps of the settings");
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

test("axe finds no violation in the sheets that show memories", async ({ page }) => {
  const neighbour = await openWithNeighbour(page);
  // With these teases, there is a ladder of clout.
  const { dump, events } = createMemoryDump(200, neighbour, Date.now());
  await openView(page, addressOf("hood", "memory"));
  await sheet(page).getByLabel("Size").selectOption("Custom");
  await importMemories(page, dump);
  await expect(sheet(page)).toContainText("200 imported");
  await expectNoComplaints(page, "memory settings");
  await closeSheet(page);

  await openView(page, addressOf("hood", "events"));
  const search = sheet(page).getByRole("combobox", { name: "Search" });
  // The list renders only its first rows, and the imported events are the oldest.
  await search.fill("citizen-");
  await expect(sheet(page).getByRole("listitem").first()).toContainText("citizen-");
  await expectNoComplaints(page, "memories");
  await search.fill("nobody-at-all");
  await expect(sheet(page)).toContainText("No events found.");
  await expectNoComplaints(page, "no memories");
  await closeSheet(page);

  await checkSheet(page, addressOf("nara", neighbour), "You two");
  await sheet(page).getByRole("link", { name: "Under the hood" }).click();
  const online = page.getByRole("group").filter({ hasText: /^Online status/ });
  await online.getByText("Online status").click();
  await expect(online).toHaveAttribute("open", "");
  await expectNoComplaints(page, "details of a neighbour");
  await closeSheet(page);

  await checkSheet(page, addressOf("event", events[0]?.id), "says hey there");
  await expect(sheet(page)).not.toContainText("Raw event");
  await sheet(page).getByText("Under the hood").click();
  await expect(sheet(page)).toContainText("Raw event");
  await expectNoComplaints(page, "an event under the hood");
  await closeSheet(page);

  for (const [address, text] of [
    [addressOf("clout"), "(you)"],
    [addressOf("game", neighbour), "Paper"],
  ] as const) {
    await checkSheet(page, address, text);
    await closeSheet(page);
  }
});
