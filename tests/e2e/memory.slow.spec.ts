import { expect, type Locator, type Page, test } from "@playwright/test";
import { complaintsOf } from "./support/axe.ts";
import { startBroker } from "./support/broker.ts";
import { recordLongTasks, scrollToEnd } from "./support/long-tasks.ts";
import { createMemoryDump, type MemoryDump } from "./support/memory-dump.ts";
import {
  firstNeighbourName,
  importMemories,
  missedEventsAreFetched,
  neighbourNamed,
  neighbours,
  openView,
  shortName,
  shownNameOn,
  visitAfterBirth,
} from "./support/nara-page.ts";
import { startServer, type TestServer } from "./support/server.ts";

/** The number of events in a short memory, and a smaller number for tests that need fewer. */
const lifetime = 20_000;
const youth = 3000;

let server: TestServer;

test.beforeEach(async () => {
  // The tests count events, so the resident must not add many.
  server = await startServer("--residents", "1", "--calm-residents");
});

test.afterEach(async () => {
  await server.stop();
});

const memories = (page: Page): Locator => page.getByRole("dialog", { name: "Under the hood" });
const list = (page: Page): Locator =>
  memories(page).getByRole("region", { name: "Events, newest first" });
const rows = (page: Page): Locator => list(page).getByRole("listitem");

async function openMemorySettings(page: Page): Promise<Locator> {
  await openView(page, "/under-the-hood/memory");
  return memories(page);
}

async function importEvents(page: Page, dump: string): Promise<void> {
  await openMemorySettings(page);
  await importMemories(page, dump);
}

/** Opens a page, waits for a neighbour, and imports `length` events. */
async function openWithMemories(
  page: Page,
  length: number,
): Promise<MemoryDump & { readonly neighbour: string }> {
  await visitAfterBirth(page, server.url);
  const neighbour = await firstNeighbourName(page);
  const life = createMemoryDump(length, neighbour, Date.now());
  const panel = await openMemorySettings(page);
  await panel.getByLabel("Size").selectOption("medium");
  await expect(panel.getByText("of 80 000 events")).toBeVisible();
  await page.keyboard.press("Escape");
  await importEvents(page, life.dump);
  const account = `${length / 1000} 000 imported, 0 already known, 0 rejected.`;
  await expect(panel.getByText(account)).toBeVisible({ timeout: 120_000 });
  await page.keyboard.press("Escape");
  return { ...life, neighbour };
}

test("all 20 000 events can be scrolled through without long pauses", async ({ page }) => {
  // It draws hundreds of frames, which takes two minutes on two slow cores.
  test.setTimeout(360_000);
  const life = await openWithMemories(page, lifetime);
  await openView(page, "/under-the-hood/events");
  await expect(memories(page).getByText(/^20\s\d{3} events$/)).toBeVisible();
  await expect(rows(page).first()).toHaveAttribute("aria-posinset", "1");
  expect(await rows(page).count()).toBeLessThan(60);

  const stop = await recordLongTasks(page);
  const frames = await scrollToEnd(list(page), 3000);
  const longTasks = await stop();
  expect(frames.length).toBeGreaterThan(300);
  expect(longTasks.filter((ms) => ms > 200)).toEqual([]);
  const oldest = life.events[0]!;
  await expect(rows(page).last()).toContainText(`${shortName(oldest.emitter)} says hey there`);
  // A new event changes both numbers, so they are read together.
  const { position, size } = await rows(page)
    .last()
    .evaluate((row) => ({
      position: Number(row.getAttribute("aria-posinset")),
      size: Number(row.getAttribute("aria-setsize")),
    }));
  expect(position).toBeGreaterThanOrEqual(lifetime);
  expect(size).toBe(position);
  expect(await rows(page).count()).toBeLessThan(60);
});

test("the keyboard jumps to the end of a long list and back", async ({ page }) => {
  const life = await openWithMemories(page, lifetime);
  await openView(page, "/under-the-hood/events");
  await expect(rows(page).first()).toBeVisible();
  await list(page).focus();
  await page.keyboard.press("End");
  await expect(rows(page).last()).toContainText(`${life.events[0]!.emitter} says hey there`);
  await page.keyboard.press("Home");
  await expect(rows(page).first()).toHaveAttribute("aria-posinset", "1");
});

test("the list is filtered by kind and by name", async ({ page }) => {
  const life = await openWithMemories(page, youth);
  const [name, other] = [life.names[7]!, life.names[9]!];
  const fits = (one: string): number =>
    life.events.filter(
      (event) =>
        event.kind === "social" &&
        (event.payload.actor.includes(one) || event.payload.target.includes(one)),
    ).length;
  await openView(page, "/under-the-hood/events");
  const pill = memories(page).getByRole("button", { name: /^Social/ });
  await pill.click();
  await expect(pill).toHaveAttribute("aria-pressed", "true");
  const box = memories(page).getByRole("combobox", { name: "Search" });
  await box.fill(name);
  await expect(
    memories(page).getByText(new RegExp(`^${fits(name)} of 3\\s0\\d\\d events`)),
  ).toBeVisible();
  for (const text of await rows(page).allInnerTexts()) {
    expect(text).toContain(shortName(name));
  }
  await box.fill(other);
  await expect(memories(page).getByText(new RegExp(`^${fits(other)} of`))).toBeVisible();
  await expect(rows(page).first()).toContainText(shortName(other));
  await box.fill("nobody-at-all");
  await expect(memories(page).getByText("No events found.")).toBeVisible();
  await box.fill("");
  await memories(page)
    .getByRole("button", { pressed: true, name: /^Social/ })
    .click();
  await expect(memories(page).getByText(/^3\s0\d\d events$/)).toBeVisible();
});

test("an empty list shows the first event that arrives", async ({ page, context }) => {
  const plaza = await startBroker();
  const alone = await startServer("--plaza", plaza.url, "--residents", "0");
  await plaza.stop();
  await visitAfterBirth(page, alone.url);
  await openView(page, "/under-the-hood/events");
  await expect(memories(page).getByText("No events found.")).toBeVisible();

  const sameNara = await context.newPage();
  await visitAfterBirth(sameNara, alone.url);
  await importEvents(sameNara, createMemoryDump(100, "citizen-1", Date.now()).dump);
  await expect(rows(page).first()).toBeVisible();
  await expect(memories(page).getByText("No events found.")).toBeHidden();
  await alone.stop();
});

test("a belief names its source, and reports of strangers do not change it", async ({ page }) => {
  const { neighbour } = await openWithMemories(page, youth);
  // Before the page has fetched missed events, it only knows from a howdy that the neighbour is online.
  await missedEventsAreFetched(page);
  const shownNeighbour = await shownNameOn(page, neighbour);
  await neighbourNamed(page, neighbour).getByRole("link").press("Enter");
  await page.getByRole("dialog").getByRole("link", { name: "Under the hood" }).click();
  const profile = memories(page);
  await expect(profile.getByLabel("As of")).toBeVisible();
  const restarts = profile.getByRole("group").filter({ hasText: /^Restarts/ });
  await restarts.locator("summary").click();
  await expect(restarts.locator(".belief")).toHaveText("0");
  await expect(restarts).toContainText(/summary up to .*: 0\./);
  expect.soft(await complaintsOf(page), "why").toEqual([]);

  await profile.getByRole("button", { name: "Events" }).click();
  await expect(memories(page).getByRole("combobox", { name: "Search" })).toHaveValue(neighbour);
  await expect(rows(page).first()).toContainText(shownNeighbour);
});

test("a smaller memory forgets events immediately, and counts them by kind and reason", async ({
  page,
}) => {
  await openWithMemories(page, youth);
  const panel = await openMemorySettings(page);
  await panel.getByLabel("Size").selectOption("Custom");
  const number = panel.getByLabel("Number of events");
  await number.fill("999");
  await expect(panel.locator("input:invalid")).toBeVisible();
  await number.fill("1000");
  await number.press("Enter");
  await expect(panel.getByText("1 000 of 1 000 events")).toBeVisible();
  const seen = panel.getByRole("row", { name: /^Sightings/ });
  await expect(seen).toContainText("ledger full");
  await page.reload();
  await expect(number).toHaveValue("1000");
});

test("exported events are imported by another nara, which knows them already the second time", async ({
  page,
  browser,
}) => {
  const life = createMemoryDump(300, "citizen-1", Date.now());
  await visitAfterBirth(page, server.url);
  // The first events move the buttons below the timeline, so the test waits for them.
  await expect(neighbours(page).first()).toBeVisible();
  await importEvents(page, `${life.dump}no event at all\n`);
  const panel = memories(page);
  await expect(panel.getByText("300 imported, 0 already known, 1 rejected.")).toBeVisible();
  await expect(panel.getByText("First invalid line: 301.")).toBeVisible();
  const downloading = page.waitForEvent("download");
  await panel.getByRole("button", { name: "Export events" }).click();
  const download = await downloading;
  expect(download.suggestedFilename()).toMatch(/^[a-z0-9-]+\.memories\.jsonl$/);

  const yours = await browser.newContext();
  const there = await yours.newPage();
  await visitAfterBirth(there, server.url);
  // If a key became known between the two imports, the second one would add the events of its owner.
  await expect(neighbours(there)).toHaveCount(2);
  const other = await openMemorySettings(there);
  for (const expected of [
    /^3\d\d imported, \d+ already known/,
    /^0 imported, 3\d\d already known/,
  ]) {
    await other.getByLabel("Import events").setInputFiles(await download.path());
    await expect(other.getByText(expected)).toBeVisible();
  }
  await yours.close();
});
