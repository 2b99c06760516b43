/**
 * Measures the CPU usage of a visible page without user input, with three passive residents on the
 * plaza (docs/explanation/interface.md). All browser processes are counted, and Chromium renders in
 * software. The nara's idle animations and the residents' heartbeats are part of the measurement.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { CDPSession } from "@playwright/test";
import { startBuiltServer } from "../support/built-server.ts";
import { withChromium } from "../support/chromium.ts";
import { measureVerificationS } from "../support/cpu-baseline.ts";
import { printMeasurement } from "../support/report.ts";

/** With 0.25 ms per signature, this is 5 % of a core. */
const verificationsPerS = 200;
const maxRatio = 1.5;

/**
 * Measures and prints the idle CPU usage.
 * @param spanMs the duration of the warm-up, and also of each of the two measurements that follow
 */
export async function reportIdle(spanMs: number): Promise<void> {
  const baseline = await percentOfCore("reduce", spanMs);
  const value = await percentOfCore("no-preference", spanMs);
  printMeasurement({
    name: "CPU usage of an idle page, compared with reduced motion",
    value: value.atRest,
    unit: "% of a core",
    baseline: baseline.atRest,
    budget: { maxRatio },
  });
  printMeasurement({
    name: `the same, compared with verifying ${verificationsPerS} signatures a second`,
    value: value.atRest,
    unit: "% of a core",
    baseline: 100 * verificationsPerS * measureVerificationS(),
    budget: { maxRatio: 1 },
  });
  printMeasurement({
    name: "the minute before, which has a scene, compared with reduced motion",
    value: value.withScene,
    unit: "% of a core",
    baseline: baseline.withScene,
    budget: { maxRatio },
  });
}

/** Passive residents still welcome a visitor, and the last scene of that is in the second minute. */
async function percentOfCore(reducedMotion: "reduce" | "no-preference", spanMs: number) {
  const server = await startBuiltServer(["--residents", "3", "--passive-residents"]);
  return withChromium(async (browser) => {
    const page = await browser.newPage({ viewport: { width: 1280, height: 900 }, reducedMotion });
    await page.goto(server.url);
    await sleep(spanMs);
    const session = await browser.newBrowserCDPSession();
    const measure = async (): Promise<number> => {
      const startMs = performance.now();
      const beforeS = await cpuS(session);
      await sleep(spanMs);
      return (100_000 * ((await cpuS(session)) - beforeS)) / (performance.now() - startMs);
    };
    return { withScene: await measure(), atRest: await measure() };
  }).finally(server.stop);
}

async function cpuS(session: CDPSession): Promise<number> {
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}
