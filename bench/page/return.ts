/**
 * Measures a regular's return to a week-old village, over a slow link and with a slow processor
 * (bench/README.md). The app is cached, and its workers have ended.
 */
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Browser, Page } from "@playwright/test";
import { newlyStartedS } from "../../src/nara/services/presence/howdy-responder.ts";
import { addressOf } from "../../src/shared/addresses.ts";
import { visitAfterBirth } from "../../tests/e2e/support/nara-page.ts";
import { storeSoul } from "../../tests/e2e/support/souls.ts";
import { startBuiltServer } from "../support/built-server.ts";
import { withChromium } from "../support/chromium.ts";
import { formatValue, median, printMeasurement } from "../support/report.ts";
import {
  type WeekOldVillage,
  waitUntilRestored,
  writeWeekOldVillage,
} from "../support/week-old-village.ts";
import { openLink, slowSpeed } from "./slow-link.ts";
import { endWorkers, markStages, timeOfStage } from "./stages.ts";
import { checkLadder } from "./village-checks.ts";

const cpuSlowdown = 4;
const maxKilobytes = 250;
const rows = [
  { key: "homeS", name: "Home", unit: "s", target: 1 },
  { key: "hillS", name: "neighbours on the hill", unit: "s", target: 2 },
  { key: "ladderS", name: "the complete ladder, opened at once", unit: "s", target: 4 },
  { key: "kilobytes", name: "bytes until then", unit: "KB", target: maxKilobytes },
] as const;

/** Times are from the start of the navigation. Bytes are those of both directions. */
type Return = Readonly<Record<(typeof rows)[number]["key"], number>> & {
  /** The ladder's summary, which shows whether both builds have found the same people. */
  readonly status: string;
};

/** @param baseline another built checkout, which is measured on a copy of each village */
export async function reportReturns(isSmall: boolean, baseline: string | undefined): Promise<void> {
  const [runs, regularCount] = isSmall ? [1, 2] : [3, 25];
  console.log(
    `  Returns over 1.6 Mbit/s with 150 ms RTT, the page's CPU ${cpuSlowdown} times slower, median of ${runs}.`,
  );
  await withChromium(async (browser) => {
    const checkouts = baseline === undefined ? ["."] : [".", baseline];
    let smaller: readonly Return[] | undefined;
    for (const count of [regularCount, 10 * regularCount]) {
      const [ours = [], theirs] = await measureVillage(browser, count, checkouts, runs);
      for (const { key, name, unit, target } of rows) {
        const valuesOf = (all: readonly Return[]) => all.map((one) => one[key]);
        const list = (all: readonly Return[]) => valuesOf(all).map(formatValue).join(", ");
        const value = median(valuesOf(ours));
        if (smaller !== undefined) {
          const budget = { maxRatio: 10 };
          printMeasurement({ name, value, unit, baseline: median(valuesOf(smaller)), budget });
        } else if (unit === "KB") printMeasurement({ name, value, unit, budget: { max: target } });
        else printMeasurement({ name, value, unit, budget: { deadline: target } });
        console.log(`      runs: ${list(ours)}`);
        if (theirs === undefined) continue;
        const theirValue = median(valuesOf(theirs));
        console.log(
          `      ${(value / theirValue).toFixed(2)} × ${baseline}: ${formatValue(theirValue)} (runs: ${list(theirs)})`,
        );
      }
      console.log(`      The ladder says "${ours.at(-1)?.status}"`);
      if (theirs !== undefined) console.log(`      In ${baseline}: "${theirs.at(-1)?.status}"`);
      smaller = ours;
    }
  });
}

async function measureVillage(
  browser: Browser,
  regularCount: number,
  checkouts: readonly string[],
  runs: number,
): Promise<Return[][]> {
  const folder = mkdtempSync(join(tmpdir(), "nara-"));
  try {
    const original = join(folder, "village");
    const village = await writeWeekOldVillage(original, regularCount, "return");
    console.log(`  A village with ${regularCount} regulars and ${village.eventCount} events:`);
    const results: Return[][] = [];
    for (const [index, checkout] of checkouts.entries()) {
      const dataDir = join(folder, `copy-${index}`);
      cpSync(original, dataDir, { recursive: true });
      results.push(await measureBuild(browser, checkout, dataDir, village, runs));
    }
    return results;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function measureBuild(
  browser: Browser,
  checkout: string,
  dataDir: string,
  village: WeekOldVillage,
  runs: number,
): Promise<Return[]> {
  const { regular, regularCount, residents } = village;
  const server = await startBuiltServer(["--data-dir", dataDir, "--verbose"], [], checkout);
  // Residents that have just started are slow to greet.
  const settled = sleep(1000 * newlyStartedS);
  const link = await openLink(server.port, { ...slowSpeed, bitsPerS: Number.POSITIVE_INFINITY });
  const profile = await browser.newContext({ viewport: { width: 390, height: 844 } });
  const linkBytes = (): number => link.httpBytes() + link.webSocketBytes();
  const openLadder = async (page: Page): Promise<number> => {
    await page.goto(link.url + addressOf("clout"), { waitUntil: "commit" });
    return timeOfStage(page, "ladder");
  };
  const comeBack = async <Output>(measure: (page: Page) => Promise<Output>): Promise<Output> => {
    for (const open of profile.pages()) await open.close();
    const page = await profile.newPage();
    await endWorkers(browser, page);
    const session = await profile.newCDPSession(page);
    await session.send("Emulation.setCPUThrottlingRate", { rate: cpuSlowdown });
    return measure(page);
  };
  try {
    await profile.addInitScript(markStages, {
      home: "[data-me]",
      // Sleepers come from the cache, whereas a resident stands there only once it is known to be awake.
      hill: residents.map(({ name }) => `.hill > [data-nara="${name}"]`).join(),
      ladder: ".clout .ladder",
    });
    await waitUntilRestored(server, village);
    // The previous visit fills the caches.
    const previous = await profile.newPage();
    await storeSoul(previous, link.url, { soul: regular.soulText, name: regular.name });
    await visitAfterBirth(previous, link.url);
    await previous.waitForFunction(() => navigator.serviceWorker.controller?.state === "activated");
    await openLadder(previous);
    await settled;
    link.setBandwidth(slowSpeed.bitsPerS);

    const returns: Return[] = [];
    for (let run = 0; run < runs; run++) {
      // The ladder covers the hill, so each has a visit of its own.
      const onHome = await comeBack(async (page) => {
        await page.goto(link.url, { waitUntil: "commit" });
        return { homeS: await timeOfStage(page, "home"), hillS: await timeOfStage(page, "hill") };
      });
      const onLadder = await comeBack(async (page) => {
        const bytesBefore = linkBytes();
        const ladderS = await openLadder(page);
        const kilobytes = (linkBytes() - bytesBefore) / 1024;
        return { ladderS, kilobytes, status: await checkLadder(page, regularCount) };
      });
      returns.push({ ...onHome, ...onLadder });
    }
    return returns;
  } finally {
    await profile.close();
    link.close();
    await server.stop();
  }
}
