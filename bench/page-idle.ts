/**
 * Measures the processor time of a visible page that nobody touches, with three calm residents on the
 * plaza. All processes of the browser count. Chromium renders in software. The habits of the nara and
 * the residents' signs of life count as idle. (docs/explanation/battery.md)
 */
import { setTimeout as pause } from "node:timers/promises";
import type { CDPSession } from "@playwright/test";
import { startBuiltServer } from "./built-server.ts";
import { withChromium } from "./chromium.ts";
import { printMeasurement } from "./report.ts";

const maxPercent = 5;
const maxRatio = 1.5;

/** @param spanMs the page settles for this time, and is then measured for the same time. */
export async function reportIdle(spanMs: number): Promise<void> {
  const baseline = await percentOfCore("reduce", spanMs);
  const figure = await percentOfCore("no-preference", spanMs);
  printMeasurement({
    name: "an idle page, compared with one without animations",
    figure,
    unit: "% of a core",
    baseline,
    ratio: figure / baseline,
    budget: `≤ ${maxPercent} %, and ≤ ${maxRatio} × the baseline`,
    isWithinBudget: figure <= maxPercent && figure <= maxRatio * baseline,
  });
}

async function percentOfCore(
  reducedMotion: "reduce" | "no-preference",
  spanMs: number,
): Promise<number> {
  const server = await startBuiltServer(["--residents", "3", "--calm-residents"]);
  return withChromium(async (browser) => {
    const page = await browser.newPage({ viewport: { width: 1280, height: 900 }, reducedMotion });
    await page.goto(server.url);
    await pause(spanMs);
    const session = await browser.newBrowserCDPSession();
    const startMs = performance.now();
    const beforeS = await cpuS(session);
    await pause(spanMs);
    return (100_000 * ((await cpuS(session)) - beforeS)) / (performance.now() - startMs);
  }).finally(server.stop);
}

async function cpuS(session: CDPSession): Promise<number> {
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}
