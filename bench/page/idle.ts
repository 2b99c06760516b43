/**
 * Measures the CPU usage of a visible page without user input (docs/explanation/interface.md). All
 * browser processes are counted, and Chromium renders in software. The pages of all variants are open
 * at the same time, each with a browser and a server of its own.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { CDPSession } from "@playwright/test";
import { startBuiltServer } from "../support/built-server.ts";
import { withChromium } from "../support/chromium.ts";
import { measureVerificationS } from "../support/cpu-baseline.ts";
import { formatValue, printMeasurement } from "../support/report.ts";
import { waitForHome } from "./village-checks.ts";

const maxRatio = 1.5;
/** With 0.25 ms per signature, this is 5 % of a core. */
const verificationsPerS = 200;

/** Passive residents still welcome a visitor, so about one scene plays in each of the first minutes. */
const companies = {
  "an idle page without neighbours": 0,
  "with three residents, and their scenes": 3,
};

/**
 * @param warmUpMs how long the pages are open before they are measured for twice that time
 * @param checkout another built checkout, which is measured at the same time
 */
export async function reportIdle(warmUpMs: number, checkout: string | undefined): Promise<void> {
  console.log("  CPU usage. The baseline is the same page with reduced motion.");
  const compare = (residents: number, folder: string) =>
    Promise.all([
      percentOfCore(residents, folder, "no-preference", warmUpMs),
      percentOfCore(residents, folder, "reduce", warmUpMs),
    ]);
  for (const [name, residents] of Object.entries(companies)) {
    const [[value, baseline], theirs] = await Promise.all([
      compare(residents, "."),
      checkout === undefined ? undefined : compare(residents, checkout),
    ]);
    printMeasurement({ name, value, unit: "% of a core", baseline, budget: { maxRatio } });
    printMeasurement({
      name: `  compared with verifying ${verificationsPerS} signatures a second`,
      value,
      unit: "% of a core",
      baseline: 100 * verificationsPerS * measureVerificationS(),
      budget: { maxRatio: 1 },
    });
    if (theirs === undefined) continue;
    const [moving, still] = theirs;
    console.log(
      `      ${checkout}: ${formatValue(moving)} %, ratio ${formatValue(moving / still)}`,
    );
  }
}

async function percentOfCore(
  residents: number,
  checkout: string,
  reducedMotion: "reduce" | "no-preference",
  warmUpMs: number,
): Promise<number> {
  const options = [
    "--residents",
    `${residents}`,
    ...(residents > 0 ? ["--passive-residents"] : []),
  ];
  const server = await startBuiltServer(options, [], checkout);
  return withChromium(async (browser) => {
    const page = await browser.newPage({ viewport: { width: 1280, height: 900 }, reducedMotion });
    await page.goto(server.url);
    await Promise.all([sleep(warmUpMs), waitForHome(page, residents)]);
    const session = await browser.newBrowserCDPSession();
    const [startMs, beforeS] = [performance.now(), await cpuS(session)];
    await sleep(2 * warmUpMs);
    return (100_000 * ((await cpuS(session)) - beforeS)) / (performance.now() - startMs);
  }).finally(server.stop);
}

async function cpuS(session: CDPSession): Promise<number> {
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}
