/**
 * Measures a first visit and a return visit over a slow link, with a new Chromium profile and a
 * server with the default residents (bench/README.md).
 */
import type { Browser, Page } from "@playwright/test";
import { startBuiltServer } from "../support/built-server.ts";
import { withChromium } from "../support/chromium.ts";
import { median, printMeasurement } from "../support/report.ts";
import { waitUntil } from "../support/wait-until.ts";
import { openLink, slowSpeed } from "./slow-link.ts";
import { endWorkers, markStages, timeOfStage } from "./stages.ts";

const kilobytesPerS = slowSpeed.bitsPerS / 8 / 1024;
const maxKilobytes = 330;

/** Times from the start of the navigation. */
interface PageTimes {
  /** Until the page has drawn its nara. */
  readonly shownS: number;
  /** Until Home shows the running nara. */
  readonly runningS: number;
}

interface Visits {
  readonly first: PageTimes;
  readonly return: PageTimes;
  /** Until the first visit connects to the plaza. Its hey_there follows after a random delay. */
  readonly connectedS: number;
  /** HTTP responses with headers, until the nara runs and connects. */
  readonly kilobytes: number;
}

/** @param checkout another built checkout, whose visits alternate with ours */
export async function reportVisits(runs: number, checkout: string | undefined): Promise<void> {
  const ours: Visits[] = [];
  const theirs: Visits[] = [];
  await withChromium(async (browser) => {
    for (let run = 0; run < runs; run++) {
      if (checkout !== undefined) theirs.push(await visitTwice(browser, checkout));
      ours.push(await visitTwice(browser, "."));
    }
  });
  console.log(`  Visits over 1.6 Mbit/s with 150 ms RTT, median of ${runs}.`);
  console.log(
    "  Baselines: the time that its bytes alone take for a first visit, and the first visit for a return.",
  );
  const printRuns = (read: (visits: Visits) => number): void => {
    const list = (all: Visits[]) => all.map((visits) => read(visits).toPrecision(3)).join(", ");
    console.log(`      runs: ${list(ours)}`);
    if (checkout === undefined) return;
    const theirMedian = median(theirs.map(read));
    const ratio = (median(ours.map(read)) / theirMedian).toFixed(2);
    console.log(
      `      ${ratio} × ${checkout}: ${theirMedian.toPrecision(3)} (runs: ${list(theirs)})`,
    );
  };
  const printTime = (
    name: string,
    read: (visits: Visits) => number,
    baseline: number,
    maxRatio: number,
  ): void => {
    printMeasurement({
      name,
      value: median(ours.map(read)),
      unit: "s",
      baseline,
      budget: { maxRatio },
    });
    printRuns(read);
  };

  const kilobytes = median(ours.map((visits) => visits.kilobytes));
  const transferS = kilobytes / kilobytesPerS;
  const firstS = (stage: keyof PageTimes): number => median(ours.map(({ first }) => first[stage]));
  printTime("first visit, shown", ({ first }) => first.shownS, transferS, 1);
  printTime("first visit, running", ({ first }) => first.runningS, transferS, 1.75);
  printTime("first visit, connected", ({ connectedS }) => connectedS, transferS, 2);
  printTime("return visit, shown", (visits) => visits.return.shownS, firstS("shownS"), 0.5);
  printTime("return visit, running", (visits) => visits.return.runningS, firstS("runningS"), 0.5);
  printMeasurement({
    name: "downloaded until the nara connects",
    value: kilobytes,
    unit: "KB",
    budget: { max: maxKilobytes },
  });
  printRuns((visits) => visits.kilobytes);
}

async function visitTwice(browser: Browser, checkout: string): Promise<Visits> {
  const server = await startBuiltServer([], [], checkout);
  const link = await openLink(server.port, slowSpeed);
  const profile = await browser.newContext({ serviceWorkers: "allow" });
  try {
    await profile.addInitScript(markStages, { shown: ".hero .my-name", running: "[data-me]" });
    const page = await profile.newPage();
    const first = await visit(page, link.url);
    await waitUntil("the nara connects", () => link.plazaOpenedAtMs() !== undefined);
    const kilobytes = link.httpBytes() / 1024;
    const startedAtMs = await page.evaluate(() => performance.timeOrigin);
    const connectedS = ((link.plazaOpenedAtMs() ?? NaN) - startedAtMs) / 1000;

    // The user returns to a cached app, whose workers have ended. Getting there is not measured,
    // so skip the birth animation, and fill the cache at full speed.
    link.setBandwidth(Number.POSITIVE_INFINITY);
    await page.evaluate(() => document.querySelector<HTMLElement>(".skip")?.click());
    await page.locator("html[data-step=home]").waitFor();
    await page.waitForFunction(() => navigator.serviceWorker.controller?.state === "activated");
    await page.close();
    const nextPage = await profile.newPage();
    await endWorkers(browser, nextPage);
    link.setBandwidth(slowSpeed.bitsPerS);
    return { first, return: await visit(nextPage, link.url), connectedS, kilobytes };
  } finally {
    await profile.close();
    link.close();
    await server.stop();
  }
}

async function visit(page: Page, url: string): Promise<PageTimes> {
  await page.goto(url, { waitUntil: "commit" });
  return { shownS: await timeOfStage(page, "shown"), runningS: await timeOfStage(page, "running") };
}
