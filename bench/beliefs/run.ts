/**
 * Compares what naras believe about each other (online state, start time, restarts, uptime) with
 * the ground truth, once a minute. The network has churn: besides a server's residents, one page
 * stays open, one page returns repeatedly, and one-off visitors each stay for a minute.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { Browser, BrowserContext, Page } from "@playwright/test";
import { firstOfFreePorts } from "../../tests/e2e/support/free-port.ts";
import { naraNameOn, openView } from "../../tests/e2e/support/nara-page.ts";
import { startBuiltServer } from "../support/built-server.ts";
import { withChromium } from "../support/chromium.ts";
import type { BenchOptions } from "../support/options.ts";
import { printMeasurement } from "../support/report.ts";
import { compareBeliefs, type Mistakes, noMistakes, type Presence } from "./mistakes.ts";

/** A page's duty cycle: how many minutes it stays open, and then closed. */
interface DutyCycle {
  readonly open: number;
  readonly closed: number;
}

interface Network {
  readonly browser: Browser;
  readonly pageUrl: string;
  /** The ground truth, by nara name. */
  readonly presences: Map<string, Presence>;
  /** The length of one minute of the schedule. `--small` shortens it. */
  readonly minuteMs: number;
  readonly minutes: number;
}

const residentCount = 3;
const visitorCycle: DutyCycle = { open: 1, closed: 0.5 };
const sizes = {
  full: { minuteMs: 60_000, minutes: 10, regularCycle: { open: 6, closed: 3 } },
  small: { minuteMs: 6_000, minutes: 5, regularCycle: { open: 1, closed: 0.5 } },
};

export async function run(options: BenchOptions): Promise<void> {
  const { regularCycle, minuteMs, ...size } = options.isSmall ? sizes.small : sizes.full;
  const minutes = options.minutes ?? size.minutes;
  const firstApi = await firstOfFreePorts(residentCount);
  const server = await startBuiltServer([
    "--residents",
    String(residentCount),
    "--api",
    String(firstApi),
    "--allow-egress",
    "127.0.0.0/8",
    ...(options.plaza === undefined ? [] : ["--plaza", options.plaza, "--mesh-host", "127.0.0.1"]),
  ]);
  const residentApis = Array.from(
    { length: residentCount },
    (_, index) => `http://127.0.0.1:${firstApi + index}`,
  );
  await withChromium(async (browser) => {
    const network: Network = {
      browser,
      pageUrl: server.url,
      presences: new Map(),
      minuteMs,
      minutes,
    };
    const staying = await openPage(network, await newProfile(network));
    const ownApis = [...residentApis, await openWebApi(staying.page)];
    const endMs = Date.now() + minutes * minuteMs;
    await Promise.all([
      compareUntil(network, endMs, ownApis, options.referenceApis),
      visitUntil(network, endMs),
      comeBackUntil(network, endMs, regularCycle),
    ]);
  }).finally(server.stop);
}

async function compareUntil(
  { presences, minutes, minuteMs }: Network,
  endMs: number,
  ownApis: readonly string[],
  referenceApis: readonly string[],
): Promise<void> {
  const [ours, theirs] = [noMistakes(), noMistakes()];
  for (let minutesLeft = minutes - 1; minutesLeft >= 0; minutesLeft--) {
    await sleep(Math.max(0, endMs - minutesLeft * minuteMs - Date.now()));
    await compareBeliefs(ownApis, presences, ours);
    await compareBeliefs(referenceApis, presences, theirs);
  }
  console.log(`  Compared ${ours.beliefs} beliefs about ${presences.size} naras.`);
  report(ours, theirs);
}

function newProfile({ browser }: Network): Promise<BrowserContext> {
  return browser.newContext({ reducedMotion: "reduce" });
}

/** Opens a page, and records the start and the end of its nara's session in `presences`. */
async function openPage({ pageUrl, presences }: Network, profile: BrowserContext) {
  const page = await profile.newPage();
  const sinceS = Date.now() / 1000;
  await page.goto(pageUrl);
  // The first page may have to wait for a busy machine.
  await page.locator("[data-me]").first().waitFor({ timeout: 60_000 });
  const name = await naraNameOn(page);
  const before = presences.get(name);
  const earlier = before && {
    bornS: before.earlier?.bornS ?? before.sinceS,
    restarts: (before.earlier?.restarts ?? 0) + 1,
  };
  presences.set(name, { sinceS, untilS: undefined, earlier });
  return {
    page,
    async close() {
      await page.close({ runBeforeUnload: true });
      presences.set(name, { sinceS, untilS: Date.now() / 1000, earlier });
    },
  };
}

/** Enables the web API of a page's nara through the UI, and returns the API's origin. */
async function openWebApi(page: Page): Promise<string> {
  await openView(page, "/settings?network");
  await page.getByLabel("Public web API").check();
  return ((await page.locator(".web-api code").textContent()) ?? "").replace("/narae.json", "");
}

/**
 * Opens and closes one-off visitors until `endMs`. The whole browser profile closes each time, so
 * the relay has to publish the nara's chau as its last will.
 */
async function visitUntil(network: Network, endMs: number): Promise<void> {
  const { open, closed } = visitorCycle;
  while (Date.now() + open * network.minuteMs < endMs) {
    const profile = await newProfile(network);
    const visitor = await openPage(network, profile);
    await sleep(open * network.minuteMs);
    await visitor.close();
    await profile.close();
    await sleep(closed * network.minuteMs);
  }
}

async function comeBackUntil(
  network: Network,
  endMs: number,
  { open, closed }: DutyCycle,
): Promise<void> {
  const profile = await newProfile(network);
  while (Date.now() + (open + closed) * network.minuteMs < endMs) {
    const regular = await openPage(network, profile);
    await sleep(open * network.minuteMs);
    await regular.close();
    await sleep(closed * network.minuteMs);
  }
}

function report(ours: Mistakes, theirs: Mistakes): void {
  const hasBaseline = theirs.beliefs > 0;
  const kinds = Object.keys(ours.counts) as (keyof Mistakes["counts"])[];
  for (const kind of kinds) {
    const value = shareOf(ours, kind);
    const baseline = shareOf(theirs, kind);
    printMeasurement({
      name: kind,
      value,
      unit: "%",
      ...(hasBaseline && { baseline }),
      budget: { max: hasBaseline ? baseline : 0 },
    });
  }
  printMeasurement({
    name: "most minutes with the same wrong belief",
    value: longestMinutes(ours),
    unit: "",
    ...(hasBaseline && { baseline: longestMinutes(theirs) }),
    budget: { max: longestMinutes(theirs) },
  });
  for (const [mistake, count] of [...ours.examples].slice(0, 20)) {
    console.log(`    ${mistake}, ${count} ${count === 1 ? "minute" : "minutes"}`);
  }
}

function longestMinutes({ examples }: Mistakes): number {
  return Math.max(0, ...examples.values());
}

/** Returns the mistakes of one kind as a percentage of all compared beliefs. */
function shareOf({ counts, beliefs }: Mistakes, kind: keyof Mistakes["counts"]): number {
  return beliefs === 0 ? 0 : (100 * counts[kind]) / beliefs;
}
