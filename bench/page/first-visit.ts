/**
 * Measures a first visit and a return visit over a slow link, with a new Chromium profile and a
 * server with the default residents (docs/how-to/benchmarks.md).
 */
import type { Browser, Page } from "@playwright/test";
import { connectAsync } from "mqtt";
import { naraNameOn } from "../../tests/e2e/support/nara-page.ts";
import { startBuiltServer } from "../support/built-server.ts";
import { withChromium } from "../support/chromium.ts";
import { median, printMeasurement } from "../support/report.ts";
import { waitUntil } from "../support/wait-until.ts";
import { type LinkSpeed, openLink } from "./slow-link.ts";

const slow: LinkSpeed = { bitsPerS: 1_600_000, roundTripMs: 150 };
const maxKilobytes = 357;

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
  /** Downloaded by the time that the hey_there reached the plaza. */
  readonly kilobytes: number;
}

/** @param checkout another built checkout, whose visits alternate with ours and are the baseline */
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
  console.log(`  Baseline: ${checkout ?? "the time until the nara runs in the same visit"}.`);
  const printEach = (name: string, read: (visits: Visits) => number): void => {
    const list = (all: Visits[]) => all.map((visits) => read(visits).toPrecision(3)).join(", ");
    console.log(`      ${name}: ${list(ours)}${checkout ? ` (baseline ${list(theirs)})` : ""}`);
  };
  for (const kind of ["first", "return"] as const) {
    const shownS = (visits: Visits): number => visits[kind].shownS;
    const runningS = (visits: Visits): number => visits[kind].runningS;
    printMeasurement({
      name: `${kind} visit, until the page shows its nara`,
      value: median(ours.map(shownS)),
      unit: "s",
      baseline: median(checkout ? theirs.map(shownS) : ours.map(runningS)),
      budget: { maxRatio: 0.5 },
    });
    printEach("shown", shownS);
    printEach("running", runningS);
    if (kind === "first") printEach("connected", ({ connectedS }) => connectedS);
  }
  const kilobytesOf = (all: Visits[]): number => median(all.map(({ kilobytes }) => kilobytes));
  printMeasurement({
    name: "downloaded before its hey_there",
    value: kilobytesOf(ours),
    unit: "KB",
    ...(checkout && { baseline: kilobytesOf(theirs) }),
    budget: { max: maxKilobytes },
  });
  printEach("HTTP responses with headers, without WebSockets", ({ kilobytes }) => kilobytes);
}

async function visitTwice(browser: Browser, checkout: string): Promise<Visits> {
  const server = await startBuiltServer([], [], checkout);
  const link = await openLink(server.port, slow);
  const plaza = await connectAsync(server.mqttUrl, { protocolVersion: 4 });
  const profile = await browser.newContext({ serviceWorkers: "allow" });
  try {
    const bytesByName = new Map<string, number>();
    plaza.on("message", (_topic, payload) => {
      const { From: name } = JSON.parse(payload.toString()).hey_there;
      if (!bytesByName.has(name)) bytesByName.set(name, link.httpBytes());
    });
    await plaza.subscribeAsync("nara/plaza/hey_there");
    await profile.addInitScript(markStages);
    const page = await profile.newPage();
    const first = await visit(page, link.url);
    const name = await naraNameOn(page);
    await waitUntil(`${name} says hey_there`, () => bytesByName.has(name));
    const connectedS =
      ((link.plazaOpenedAtMs() ?? NaN) - (await page.evaluate(() => performance.timeOrigin))) /
      1000;

    // The user returns to a cached app, whose workers have ended.
    await page.locator("html[data-step=home]").waitFor();
    await page.waitForFunction(() => navigator.serviceWorker.controller?.state === "activated");
    await page.close();
    const nextPage = await profile.newPage();
    await endWorkers(browser, nextPage);
    const kilobytes = (bytesByName.get(name) ?? NaN) / 1024;
    return { first, return: await visit(nextPage, link.url), connectedS, kilobytes };
  } finally {
    await profile.close();
    await plaza.endAsync();
    link.close();
    await server.stop();
  }
}

async function visit(page: Page, url: string): Promise<PageTimes> {
  await page.goto(url, { waitUntil: "commit" });
  const timeOf = (stage: string) =>
    page.evaluate(
      (name) =>
        new Promise<number>((resolve, reject) => {
          setTimeout(() => reject(new Error(`The nara is not ${name}.`)), 60_000);
          new PerformanceObserver((marks) => {
            for (const mark of marks.getEntriesByName(name)) resolve(mark.startTime / 1000);
          }).observe({ type: "mark", buffered: true });
        }),
      stage,
    );
  return { shownS: await timeOf("shown"), runningS: await timeOf("running") };
}

/** Waits until the nara's worker has closed itself, and then stops the service worker. */
async function endWorkers(browser: Browser, page: Page): Promise<void> {
  const targets = await browser.newBrowserCDPSession();
  await waitUntil("the nara's worker has ended", async () => {
    const { targetInfos } = await targets.send("Target.getTargets");
    return targetInfos.every(({ type }) => type !== "shared_worker");
  });
  const session = await page.context().newCDPSession(page);
  await session.send("ServiceWorker.enable");
  await session.send("ServiceWorker.stopAllWorkers");
}

/**
 * Runs in the page, and sets a performance mark in the first frame of each stage. Playwright's own
 * polling can be half a second late.
 */
function markStages(): void {
  for (const [stage, selector] of Object.entries({
    shown: ".hero .my-name",
    running: "[data-me]",
  })) {
    const observer = new MutationObserver(() => {
      if (!document.querySelector(selector)?.textContent) return;
      observer.disconnect();
      requestAnimationFrame(() => performance.mark(stage));
    });
    observer.observe(document, { childList: true, subtree: true, characterData: true });
  }
}
