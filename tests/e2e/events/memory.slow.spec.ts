import { expect, type Locator, type Page } from "@playwright/test";
import { startBroker } from "../support/broker.ts";
import { recordLongTasks, scrollToEnd } from "../support/long-tasks.ts";
import { createListedDump, createMemoryDump } from "../support/memory-dump.ts";
import {
  firstNeighbourName,
  importDump,
  neighbours,
  openView,
  shortName,
  visitAfterBirth,
} from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";
import { allOf } from "../support/waiting-reads.ts";

/** The capacity of the short memory mode, and a smaller count for tests that need fewer events. */
const largeCount = 20_000;
const smallCount = 3000;

let server: TestServer;

test.beforeEach(async () => {
  // The tests count events, so the resident must not add many.
  server = await startServer("--residents", "1", "--passive-residents");
});

test.afterEach(async () => {
  await server.stop();
});

const settings = (page: Page): Locator => page.getByRole("dialog", { name: "Settings" });
const list = (page: Page): Locator => page.getByRole("log");
const logPanel = (page: Page): Locator => page.getByRole("region", { name: "Events", exact: true });
const summary = (page: Page): Locator => logPanel(page).getByRole("status");
const rows = (page: Page): Locator => list(page).getByRole("listitem");

async function openMemorySettings(page: Page): Promise<Locator> {
  await openView(page, "/settings?network");
  return settings(page);
}

async function importEvents(page: Page, dump: string): Promise<void> {
  await openMemorySettings(page);
  await importDump(page, dump);
}

/** Imports a dump of `length` events into a ledger that has room for them. */
async function importAll(page: Page, dump: string, length: number): Promise<void> {
  const panel = await openMemorySettings(page);
  await panel.getByLabel("Size").selectOption("medium");
  await expect(panel.getByText("of 80 000 events")).toBeVisible();
  await page.keyboard.press("Escape");
  await importEvents(page, dump);
  const summary = `${length / 1000} 000 imported, 0 already known, 0 rejected.`;
  await expect(panel.getByText(summary)).toBeVisible({ timeout: 120_000 });
  await page.keyboard.press("Escape");
}

test("all 20 000 events can be scrolled through without long tasks, and the keyboard jumps to either end", async ({
  page,
}) => {
  await visitAfterBirth(page, server.url);
  await importAll(page, createListedDump(largeCount, Date.now()), largeCount);
  await openView(page, "/network");
  await expect(logPanel(page).getByText(/from 20\s\d{3} events/)).toBeVisible();
  await expect(rows(page).first()).toHaveAttribute("aria-posinset", "1");
  expect((await allOf(rows(page))).length).toBeLessThan(60);

  const stop = await recordLongTasks(page);
  const frames = await scrollToEnd(list(page), 3000);
  const longTasks = await stop();
  expect(frames.length).toBeGreaterThan(200);
  expect(longTasks.filter((ms) => ms > 200)).toEqual([]);
  await expect(rows(page).last()).toContainText("citizen-0 says hey there");
  // Read both attributes atomically, because a new event changes both.
  const { position, size } = await rows(page)
    .last()
    .evaluate((row) => ({
      position: Number(row.getAttribute("aria-posinset")),
      size: Number(row.getAttribute("aria-setsize")),
    }));
  expect(position).toBeGreaterThanOrEqual(largeCount);
  expect(size).toBe(position);
  expect((await allOf(rows(page))).length).toBeLessThan(60);

  await list(page).press("Home");
  await expect(rows(page).first()).toHaveAttribute("aria-posinset", "1");
  await page.keyboard.press("End");
  await expect(rows(page).last()).toContainText("citizen-0 says hey there");
});

test("the list is filtered by kind and by name", async ({ page }) => {
  await visitAfterBirth(page, server.url);
  const imported = createMemoryDump(smallCount, await firstNeighbourName(page), Date.now());
  await importAll(page, imported.dump, smallCount);
  const [name, other] = [imported.names[7]!, imported.names[9]!];
  const countTeases = (nara: string): number =>
    imported.events.filter(
      ({ kind, payload }) => kind === "social" && [payload.actor, payload.target].includes(nara),
    ).length;
  await openView(page, "/network");
  const pill = logPanel(page).getByRole("button", { name: "small talk", exact: true });
  await pill.click();
  await expect(pill).toHaveAttribute("aria-pressed", "true");
  const box = page.getByLabel("Search events");
  for (const wanted of [name, other]) {
    await box.fill(shortName(wanted));
    await expect(summary(page)).toHaveText(`${countTeases(wanted)} found`);
    await expect(rows(page).first()).toContainText(shortName(wanted));
    await expect(rows(page).filter({ hasNotText: shortName(wanted) })).toHaveCount(0);
  }
  await box.fill("nobody-at-all");
  await expect(summary(page)).toHaveText("No events found.");

  // A link reveals an event, even if it is old and does not match the search.
  await openView(page, `/network?event=${imported.events[0]!.id}`);
  await expect(rows(page).first()).toContainText("valid, by citizen-0");
});

test("an empty list shows the first event that arrives", async ({ page, context }) => {
  const plaza = await startBroker();
  await using alone = await startServer("--plaza", plaza.url, "--residents", "0");
  await plaza.stop();
  await visitAfterBirth(page, alone.url);
  await openView(page, "/network");
  await expect(summary(page)).toHaveText("No events yet.");

  const sameNara = await context.newPage();
  await visitAfterBirth(sameNara, alone.url);
  await importEvents(sameNara, createMemoryDump(100, "citizen-1", Date.now()).dump);
  await expect(rows(page).first()).toBeVisible();
  await expect(logPanel(page).getByText("No events yet.")).toBeHidden();
});

test("another nara imports exported events, and a second import adds nothing", async ({
  page,
  browser,
}) => {
  const imported = createMemoryDump(300, "citizen-1", Date.now());
  await visitAfterBirth(page, server.url);
  // Wait for the first events, because they shift the buttons below the timeline.
  await expect(neighbours(page).first()).toBeVisible();
  await importEvents(page, `${imported.dump}no event at all\n`);
  const panel = settings(page);
  await expect(panel.getByText("300 imported, 0 already known, 1 rejected.")).toBeVisible();
  await expect(panel.getByText("First invalid line: 301.")).toBeVisible();
  const downloading = page.waitForEvent("download");
  await panel.getByRole("button", { name: "Export events" }).click();
  const download = await downloading;
  expect(download.suggestedFilename()).toMatch(/^[a-z0-9-]+\.memories\.jsonl$/);

  const otherContext = await browser.newContext();
  const otherPage = await otherContext.newPage();
  await visitAfterBirth(otherPage, server.url);
  // Wait until both neighbours' keys are known. If a key arrived between the two imports, the
  // second import would add that neighbour's events.
  await expect(neighbours(otherPage)).toHaveCount(2);
  const otherPanel = await openMemorySettings(otherPage);
  for (const expected of [
    // The teases and greetings may already have arrived through the changes feed.
    /^[1-3]\d\d imported, \d+ already known/,
    /^0 imported, 3\d\d already known/,
  ]) {
    await otherPanel.getByLabel("Import events").setInputFiles(await download.path());
    await expect(otherPanel.getByText(expected)).toBeVisible();
  }
});
