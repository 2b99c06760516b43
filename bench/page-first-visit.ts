/**
 * Measures a first visit over a slow link, with a new Chromium profile and a server with the
 * default residents. The baseline is the same visit without throttling.
 */
import type { Browser } from "@playwright/test";
import { connectAsync } from "mqtt";
import { naraNameOn } from "../tests/e2e/support/nara-page.ts";
import type { BuiltServer } from "./built-server.ts";
import { withChromium } from "./chromium.ts";
import { median, printMeasurement } from "./report.ts";
import { type LinkSpeed, openLink } from "./slow-link.ts";
import { waitUntil } from "./wait-until.ts";

const slow: LinkSpeed = { bitsPerS: 1_600_000, roundTripMs: 150 };
const unlimited: LinkSpeed = { bitsPerS: Number.POSITIVE_INFINITY, roundTripMs: 0 };
const maxShownS = 3.5;
const maxKilobytes = 400;

interface Visit {
  /** Time from the start of the navigation until the page shows the name of its nara. */
  readonly shownMs: number;
  /** Bytes downloaded by the time that the nara's hey_there reached the plaza. */
  readonly httpBytes: number;
}

export async function reportFirstVisit(server: BuiltServer, runs: number): Promise<void> {
  const visits: Visit[] = [];
  const baselines: Visit[] = [];
  await withChromium(async (browser) => {
    for (let run = 0; run < runs; run++) {
      baselines.push(await visit(browser, server, unlimited));
      visits.push(await visit(browser, server, slow));
    }
  });
  console.log(
    `  A first visit over 1.6 Mbit/s with 150 ms RTT, median of ${runs}. Baseline: unthrottled.`,
  );
  const report = (name: string, unit: "s" | "KB", max: number, read: (visit: Visit) => number) => {
    const [value, baseline] = [median(visits.map(read)), median(baselines.map(read))];
    printMeasurement(
      unit === "s"
        ? { name, value, unit, baseline, budget: { deadline: max } }
        : { name, value, unit, baseline, budget: { max } },
    );
    const all = visits.map((visit) => read(visit).toPrecision(3));
    console.log(`      each visit: ${all.join(", ")} ${unit}`);
  };
  report("until the page shows its nara", "s", maxShownS, ({ shownMs }) => shownMs / 1000);
  report(
    "downloaded before its hey_there",
    "KB",
    maxKilobytes,
    ({ httpBytes }) => httpBytes / 1024,
  );
  console.log(
    "      Counted: HTTP responses with headers, for the page, its worker and its service",
  );
  console.log("      worker. Not counted: WebSockets.");
}

async function visit(browser: Browser, server: BuiltServer, speed: LinkSpeed): Promise<Visit> {
  const link = await openLink(server.port, speed);
  const plaza = await connectAsync(server.mqttUrl, { protocolVersion: 4 });
  const profile = await browser.newContext({ serviceWorkers: "allow" });
  try {
    const bytesByName = new Map<string, number>();
    plaza.on("message", (_topic, payload) => {
      const { From: name } = JSON.parse(payload.toString()).hey_there;
      if (!bytesByName.has(name)) bytesByName.set(name, link.httpBytes());
    });
    await plaza.subscribeAsync("nara/plaza/hey_there");
    const page = await profile.newPage();
    await page.addInitScript(markWhenShown);
    await page.goto(link.url, { waitUntil: "commit" });
    await page.locator("[data-me]").first().waitFor({ timeout: 60_000 });
    const name = await naraNameOn(page);
    await waitUntil(`${name} says hey_there`, () => bytesByName.has(name));
    const httpBytes = bytesByName.get(name);
    const shownMs = await page.evaluate(() => performance.getEntriesByName("shown")[0]?.startTime);
    if (httpBytes === undefined || shownMs === undefined) throw new Error(`${name} was not shown`);
    return { shownMs, httpBytes };
  } finally {
    await profile.close();
    await plaza.endAsync();
    link.close();
  }
}

/**
 * Runs in the page, and sets a performance mark when the nara's name appears. Playwright's own
 * polling can be half a second late.
 */
function markWhenShown(): void {
  const observer = new MutationObserver(() => {
    if (!document.querySelector("[data-me]")?.textContent) return;
    observer.disconnect();
    requestAnimationFrame(() => performance.mark("shown"));
  });
  observer.observe(document, { childList: true, subtree: true, characterData: true });
}
