/**
 * Measures the bytes on a newcomer's WebSockets, at the TCP level: those of a visit to Home, and
 * those of then opening the clout ladder (bench/README.md).
 */
import { cpSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import type { Browser } from "@playwright/test";
import { navigateTo, visitAfterBirth } from "../../tests/e2e/support/nara-page.ts";
import { findSoul, storeSoul } from "../../tests/e2e/support/souls.ts";
import { temporaryDataDir } from "../../tests/support/temporary-data-dir.ts";
import { startBuiltServer } from "../support/built-server.ts";
import { withChromium } from "../support/chromium.ts";
import type { BenchOptions } from "../support/options.ts";
import { formatValue, printMeasurement } from "../support/report.ts";
import { waitUntil } from "../support/wait-until.ts";
import { openLink } from "./slow-link.ts";
import { checkLadder, waitForHome } from "./village-checks.ts";

/** The budget without a baseline, for the busy village after a week. */
const maxKilobytes = 705;
/** The personality decides which events a nara fetches, so every visitor has the same one. */
const soul = findSoul("guest-1", ({ sociability, chill }) => sociability > 50 && chill < 50);

interface Traffic {
  readonly visitKilobytes: number;
  readonly ladderKilobytes: number;
  /** The ladder's summary, which shows whether both builds have found the same people. */
  readonly status: string;
}

/** @param visitMs how long the visitor stays on Home */
export async function reportTraffic(visitMs: number, { aged, baseline }: BenchOptions) {
  const [ours, theirs] = await withChromium((browser) =>
    Promise.all([
      measureTraffic(browser, ".", aged, visitMs),
      baseline === undefined ? undefined : measureTraffic(browser, baseline, aged, visitMs),
    ]),
  );
  const village = aged ?? "a new village, because --aged names no folder";
  console.log(`  A visit of ${visitMs / 1000} s to ${village}.`);
  printMeasurement({
    name: "WebSocket traffic of the visit and the ladder",
    value: totalOf(ours),
    unit: "KB",
    ...(theirs === undefined
      ? { budget: { max: maxKilobytes } }
      : { baseline: totalOf(theirs), budget: { maxRatio: 0.5 } }),
  });
  console.log(`      this build: ${formatTraffic(ours)}`);
  if (theirs !== undefined) console.log(`      ${baseline}: ${formatTraffic(theirs)}`);
}

const totalOf = (traffic: Traffic): number => traffic.visitKilobytes + traffic.ladderKilobytes;

const formatTraffic = ({ visitKilobytes, ladderKilobytes, status }: Traffic): string =>
  `visit ${formatValue(visitKilobytes)} KB, ladder ${formatValue(ladderKilobytes)} KB ("${status}")`;

async function measureTraffic(
  browser: Browser,
  checkout: string,
  aged: string | undefined,
  visitMs: number,
): Promise<Traffic> {
  const data = temporaryDataDir([]);
  const [, copy] = data.options;
  if (aged !== undefined && copy !== undefined) cpSync(aged, copy, { recursive: true });
  const server = await startBuiltServer(data.options, [], checkout);
  const link = await openLink(server.port, { bitsPerS: Number.POSITIVE_INFINITY, roundTripMs: 0 });
  const profile = await browser.newContext();
  try {
    // Residents that have just started greet each other, which an ordinary visitor does not hear.
    await sleep(visitMs / 3);
    const page = await profile.newPage();
    await storeSoul(page, link.url, soul);
    await visitAfterBirth(page, link.url);
    await Promise.all([sleep(visitMs), waitForHome(page, 1)]);
    const visitKilobytes = link.webSocketBytes() / 1024;

    await navigateTo(page, "Neighbours");
    await page.getByRole("link", { name: "Clout", exact: true }).click();
    const summary = page.getByRole("dialog", { name: "Clout" }).getByRole("status").first();
    const readStatus = async () => (await summary.textContent()) ?? "";
    await waitUntil("the ladder has loaded", async () => !/^Catching up/.test(await readStatus()));
    // The rows may cause further requests.
    await sleep(visitMs / 60);
    const ladderKilobytes = link.webSocketBytes() / 1024 - visitKilobytes;
    return { visitKilobytes, ladderKilobytes, status: await checkLadder(page, 1) };
  } finally {
    await profile.close();
    link.close();
    await server.stop();
    data.remove();
  }
}
