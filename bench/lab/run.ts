/** Measures the lab's real page in Chromium, and compares it with the same run in Node. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Browser, Page } from "@playwright/test";
import { computeBuildId } from "../../scripts/loading-plugins.ts";
import { labLimits } from "../../src/lab/contract/script.ts";
import { encodeLink, type LabLink, parseLink } from "../../src/lab/link.ts";
import { createRecording } from "../../src/lab/recording.ts";
import { createRun } from "../../src/lab/run/run.ts";
import { page as texts } from "../../src/locales/en/lab/index.ts";
import { startBuiltServer } from "../support/built-server.ts";
import { framesPerSecond, heapMegabytes, withChromium } from "../support/chromium.ts";
import type { BenchOptions } from "../support/options.ts";
import { median, printMeasurement } from "../support/report.ts";

const build = computeBuildId();
/** At 60 frames a second, these are 100 ms and 300 ms. */
const pauseFrames = { median: 6, maximum: 18 };

export async function run({ isSmall }: BenchOptions): Promise<void> {
  const server = await startBuiltServer(["--residents", "0"]);
  await withChromium(async (browser) => {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: "en" });
    page.setDefaultTimeout(30 * 60_000);
    const frameMs = 1000 / (await page.evaluate(framesPerSecond, 2000));
    const openPaused = async (naraCount: number): Promise<void> => {
      const script = { seed: 1, naraCount, actions: [] };
      const { moment } = await createRecording(script, createHeadlessRun);
      await page.goto("about:blank");
      await page.goto(`${server.url}/lab/#${await encodeLink({ build, ...moment(), focus: {} })}`);
      await button(page, texts.time.play).waitFor({ timeout: 60_000 });
      await page.getByRole("combobox", { name: texts.time.speed }).selectOption("Infinity");
    };
    // The margin lets the benchmark pause the run before it ends by itself.
    const sixthMs = isSmall ? 120_000 : labLimits.maxDurationMs / 6 - 120_000;
    await openPaused(8);
    await reportSpeed(page, sixthMs);
    await reportControls(page, 8, frameMs);
    await reportHidden(page);
    await reportMemory(browser, page, 5 * sixthMs, 6 * sixthMs);
    await openPaused(labLimits.maxNaras);
    await reportControls(page, labLimits.maxNaras, frameMs);
  }).finally(server.stop);
}

async function reportSpeed(page: Page, untilMs: number): Promise<void> {
  const pageMs = await playUntil(page, untilMs);
  const link = await copyLink(page);
  const startMs = performance.now();
  const headless = createHeadlessRun(link.script);
  await headless.advanceTo(link.atMs);
  const [value, baseline] = [link.atMs / pageMs, link.atMs / (performance.now() - startMs)];
  printMeasurement({
    name: "Speed with 8 naras, compared with the same run in Node",
    value,
    unit: "× real time",
    baseline,
    budget: { minRatio: 0.5 },
  });
  const verdict = headless.checksum() === link.checksum ? "the same" : "different";
  console.log(`  After ${link.atMs} virtual ms, Node and Chromium have ${verdict} ledgers.`);
}

async function reportControls(page: Page, naraCount: number, frameMs: number): Promise<void> {
  const delaysMs: number[] = [];
  for (let round = 0; round < 10; round += 1) {
    await toggle(page, "play");
    await sleep(200);
    const { clickedMs, shownMs } = await toggle(page, "pause");
    delaysMs.push(shownMs - clickedMs);
  }
  const delayMs = { median: median(delaysMs), maximum: Math.max(...delaysMs) };
  for (const statistic of ["median", "maximum"] as const)
    printMeasurement({
      name: `Delay of Pause with ${naraCount} naras, ${statistic}, compared with an empty frame`,
      value: delayMs[statistic],
      unit: "ms",
      baseline: frameMs,
      budget: { maxRatio: pauseFrames[statistic] },
    });
}

async function reportHidden(page: Page): Promise<void> {
  // Headless Chromium never hides a page, so the page is only told that it is hidden.
  const setHidden = (hidden: boolean) =>
    page.evaluate((value) => {
      Object.defineProperties(document, {
        hidden: { value, configurable: true },
        visibilityState: { value: value ? "hidden" : "visible", configurable: true },
      });
      document.dispatchEvent(new Event("visibilitychange"));
    }, hidden);
  await toggle(page, "play");
  await setHidden(true);
  const { atMs } = await copyLink(page);
  await sleep(2000);
  printMeasurement({
    name: "Virtual milliseconds that pass in a hidden tab",
    value: (await copyLink(page)).atMs - atMs,
    unit: "",
    budget: { max: 0 },
  });
  await toggle(page, "pause");
  await setHidden(false);
}

async function reportMemory(
  browser: Browser,
  page: Page,
  fromMs: number,
  toMs: number,
): Promise<void> {
  const heapsAt = async (ms: number) => {
    await playUntil(page, ms);
    return {
      page: await heapMegabytes(browser, "page"),
      worker: await heapMegabytes(browser, "worker"),
    };
  };
  const [before, after] = [await heapsAt(fromMs), await heapsAt(toMs)];
  for (const part of ["page", "worker"] as const)
    printMeasurement({
      name: `Heap of the ${part} at the end, compared with 5/6 of the run`,
      value: after[part],
      unit: "MB",
      baseline: before[part],
      budget: { maxRatio: 1.1 },
    });
}

/** Plays to at least a virtual time, pauses, and returns the real time that this took. */
async function playUntil(page: Page, untilMs: number): Promise<number> {
  const { clickedMs } = await toggle(page, "play");
  await page.waitForFunction(
    (ms) => {
      const parts = document.querySelector("[role=timer]")?.textContent?.split(":") ?? [];
      return 1000 * parts.reduce((seconds, part) => 60 * seconds + Number(part), 0) >= ms;
    },
    untilMs,
    { polling: 100 },
  );
  return (await toggle(page, "pause")).shownMs - clickedMs;
}

/** Presses Play or Pause, and waits until a frame from the worker has changed the button. */
const toggle = (page: Page, label: "play" | "pause") =>
  button(page, texts.time[label]).evaluate(async (element: HTMLElement) => {
    const clickedMs = performance.now();
    element.click();
    await new Promise((resolve) => {
      const changes = { subtree: true, childList: true, characterData: true };
      new MutationObserver(resolve).observe(element, changes);
    });
    return { clickedMs, shownMs: performance.now() };
  });

async function copyLink(page: Page): Promise<LabLink> {
  await page.evaluate(() => history.replaceState(null, "", location.pathname));
  await button(page, texts.copyLink).dispatchEvent("click");
  await page.waitForFunction(() => location.hash);
  const link = await parseLink(await page.evaluate(() => location.hash), build);
  if (!link.ok) throw new Error(`The page's link is ${link.error}.`);
  return link.value;
}

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

const createHeadlessRun = (setup: Parameters<typeof createRun>[0]) => createRun(setup);
