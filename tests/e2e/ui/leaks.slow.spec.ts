/**
 * Leak test: the numbers of IndexedDB connections, listeners, timers and DOM nodes stay flat,
 * however many views a user opens.
 */
import { type CDPSession, expect, type Page } from "@playwright/test";
import { addresses, addressOf, isPage, type ViewName } from "../../../src/shared/addresses.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { firstNeighbourName, openView, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 2, passiveResidents: true });

/**
 * These rounds are not measured, because the views are still loading and the diary is still
 * filling.
 */
const warmUpRounds = 3;
const rounds = 11;

test.describe.configure({ timeout: 480_000 });

/**
 * Runs in the page, and tracks in `window.pendingTimers` the timers that have neither fired nor
 * been cleared.
 */
function watchTimers(): void {
  const pendingTimers = new Set<number>();
  const { setTimeout, setInterval, clearTimeout } = window as Window;
  const clear = (id: number): void => {
    pendingTimers.delete(id);
    clearTimeout(id);
  };
  const watch = (start: typeof setTimeout) => (run: () => void, ms: number) => {
    const id = start(() => {
      if (start === setTimeout) pendingTimers.delete(id);
      run();
    }, ms);
    pendingTimers.add(id);
    return id;
  };
  Object.assign(window, { pendingTimers, clearTimeout: clear, clearInterval: clear });
  Object.assign(window, { setTimeout: watch(setTimeout), setInterval: watch(setInterval) });
}

async function countResources(cdp: CDPSession) {
  const evaluate = async (expression: string) =>
    (await cdp.send("Runtime.evaluate", { expression })).result;
  const { objectId: prototypeObjectId = "" } = await evaluate("IDBDatabase.prototype");
  const { objects } = await cdp.send("Runtime.queryObjects", { prototypeObjectId });
  await cdp.send("HeapProfiler.collectGarbage");
  const { nodes, jsEventListeners: listeners } = await cdp.send("Memory.getDOMCounters");
  const timers: number = (await evaluate("pendingTimers.size")).value;
  return { connections: Number(objects.description?.match(/\d+/)), listeners, timers, nodes };
}

/**
 * Opens and closes every view. It avoids locators, because their element handles would keep DOM
 * nodes alive.
 */
async function visitAllViews(page: Page, neighbour: string): Promise<void> {
  const searches: Partial<Record<ViewName, string>> = {
    network: `?nara=${neighbour}`,
    settings: "?network",
  };
  // The details of the Network page are a dialog too, which stays open behind a sheet.
  const sheet = "dialog:not(.dashboard *)";
  for (const name of (Object.keys(addresses) as ViewName[]).reverse()) {
    await openView(page, addressOf(name, neighbour) + (searches[name] ?? ""));
    const shown = isPage(name) ? `html[data-page=${name}] h1` : `${sheet}[open]`;
    await page.waitForFunction((selector) => document.querySelector(selector) !== null, shown);
    if (isPage(name)) continue;
    await page.keyboard.press("Escape");
    await page.waitForFunction((selector) => document.querySelector(selector) === null, sheet);
  }
}

test("nothing leaks in many rounds through all views", async ({ page, context }) => {
  await page.addInitScript(watchTimers);
  await visitAfterBirth(page, server.url);
  const neighbour = await firstNeighbourName(page);
  const cdp = await context.newCDPSession(page);
  for (let round = 0; round < warmUpRounds; round++) await visitAllViews(page, neighbour);
  const counts = [await countResources(cdp)];
  for (let round = 0; round < rounds; round++) {
    await visitAllViews(page, neighbour);
    counts.push(await countResources(cdp));
  }
  // Use the median growth per round: a leak grows in every round, whereas the scene and the diary
  // grow only when a resident acts.
  const medianGrowth = (kind: "listeners" | "timers" | "nodes") =>
    counts
      .slice(1)
      .map((count, round) => count[kind] - counts[round]![kind])
      .sort((a, b) => a - b)[Math.floor(rounds / 2)];

  // Only the worker opens the database.
  expect.soft(counts.at(-1)?.connections).toBe(0);
  expect.soft(medianGrowth("listeners")).toBeLessThan(1);
  expect.soft(medianGrowth("timers")).toBeLessThan(1);
  expect.soft(medianGrowth("nodes")).toBeLessThan(40);
});
