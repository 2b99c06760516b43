/**
 * Compares what naras believe about each other with the truth, once a minute, in a living network:
 * residents of a server, one page that stays, one that comes back again and again, and pages that open for a
 * minute and close again.
 *
 *     BELIEFS_MINUTES=30     how long to watch (default: 10)
 *     BELIEFS_PLAZA=URL      plaza to join (default: the server's own)
 *     BELIEFS_APIS=URL,URL   web APIs of naras of the reference on that plaza. Their mistakes are the
 *                            baseline
 */
import type { BrowserContext, Page } from "@playwright/test";
import { firstOfFreePorts, freePort } from "../e2e/support/free-port.ts";
import { naraNameOn, openView } from "../e2e/support/nara-page.ts";
import { startProgram } from "../e2e/support/program.ts";
import { compareBeliefs, type Mistakes, noMistakes, type Presence } from "./belief-mistakes.ts";
import { launchChromium } from "./launch-chromium.ts";
import { printMeasurement } from "./report.ts";

const minutes = Number(process.env.BELIEFS_MINUTES ?? 10);
if (!(minutes >= 1)) throw new Error("BELIEFS_MINUTES must be a number, at least 1");
const plaza = process.env.BELIEFS_PLAZA;
const referenceApis = (process.env.BELIEFS_APIS ?? "").split(",").filter((url) => url !== "");
const residentCount = 3;
const minuteMs = 60_000;
/** A visitor closes its page after this time. The next one comes half a minute later. */
const visitMs = 60_000;
const betweenVisitsMs = 30_000;
/** The page that comes back is open for the first of these times, and closed for the second. */
const regularStayMs = 6 * minuteMs;
const regularAbsenceMs = 3 * minuteMs;

const browser = await launchChromium();
const firstApi = await firstOfFreePorts(residentCount);
const pageUrl = `http://127.0.0.1:${await freePort()}`;
const server = await startProgram(
  process.execPath,
  [
    ...["dist/server/main.js", "--port", new URL(pageUrl).port, "--souls", "off"],
    ...["--residents", String(residentCount), "--api", String(firstApi)],
    ...["--allow-egress", "127.0.0.0/8"],
    ...(plaza === undefined ? ["--plaza-tcp", "off"] : ["--plaza", plaza]),
  ],
  /http:\/\/[^\s/]+:\d+/,
);
const ownApis = Array.from(
  { length: residentCount },
  (_, index) => `http://127.0.0.1:${firstApi + index}`,
);
const presences = new Map<string, Presence>();
try {
  const staying = await openPage(await newProfile());
  ownApis.push(await openWebApi(staying.page));
  const endMs = Date.now() + minutes * minuteMs;
  const visits = Promise.all([visitUntil(endMs), comeBackUntil(endMs)]);
  const [ours, theirs] = [noMistakes(), noMistakes()];
  for (let minute = 1; minute <= minutes; minute++) {
    await sleep(endMs - (minutes - minute) * minuteMs - Date.now());
    await compareBeliefs(ownApis, presences, ours);
    await compareBeliefs(referenceApis, presences, theirs);
  }
  await visits;
  await staying.close();
  report(ours, theirs);
} finally {
  await browser.close();
  await server.stop();
}

function newProfile(): Promise<BrowserContext> {
  return browser.newContext({ reducedMotion: "reduce" });
}

/** Opens a page, and notes how long its nara is present. */
async function openPage(profile: BrowserContext) {
  const page = await profile.newPage();
  const sinceS = Date.now() / 1000;
  await page.goto(pageUrl);
  // The first page may have to wait for a busy machine.
  await page.locator("[data-me]").first().waitFor({ timeout: minuteMs });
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

/** Turns on the web API of a page, as a person does. @returns its address */
async function openWebApi(page: Page): Promise<string> {
  await openView(page, "/settings/connection");
  const form = page.getByRole("form", { name: "Web API" });
  await form.getByRole("checkbox").check();
  await form.getByRole("button", { name: "Save" }).click();
  return new URL((await form.locator("code").textContent()) ?? "").origin;
}

/** The whole profile closes, so its relay has to say chau. */
async function visitUntil(endMs: number): Promise<void> {
  while (Date.now() + visitMs < endMs) {
    const profile = await newProfile();
    const visitor = await openPage(profile);
    await sleep(visitMs);
    await visitor.close();
    await profile.close();
    await sleep(betweenVisitsMs);
  }
}

async function comeBackUntil(endMs: number): Promise<void> {
  const profile = await newProfile();
  while (Date.now() + regularStayMs + regularAbsenceMs < endMs) {
    const regular = await openPage(profile);
    await sleep(regularStayMs);
    await regular.close();
    await sleep(regularAbsenceMs);
  }
}

function report(ours: Mistakes, theirs: Mistakes): void {
  const hasBaseline = theirs.beliefs > 0;
  const kinds = Object.keys(ours.counts) as (keyof Mistakes["counts"])[];
  for (const kind of kinds) {
    const figure = shareOf(ours, kind);
    const baseline = shareOf(theirs, kind);
    printMeasurement({
      name: kind,
      figure,
      unit: "%",
      ...(hasBaseline && { baseline }),
      budget: hasBaseline ? "≤ the reference" : "0 %",
      isWithinBudget: figure <= (hasBaseline ? baseline : 0),
    });
  }
  printMeasurement({
    name: "most minutes in which one belief was wrong",
    figure: longestMinutes(ours),
    unit: "min",
    ...(hasBaseline && { baseline: longestMinutes(theirs) }),
    budget: hasBaseline ? "≤ the reference" : "0 min",
    isWithinBudget: longestMinutes(ours) <= longestMinutes(theirs),
  });
  for (const [mistake, count] of [...ours.examples].slice(0, 20)) {
    console.log(`    ${mistake}, ${count} ${count === 1 ? "minute" : "minutes"}`);
  }
}

function longestMinutes({ examples }: Mistakes): number {
  return Math.max(0, ...examples.values());
}

/** In percent of all compared beliefs. */
function shareOf({ counts, beliefs }: Mistakes, kind: keyof Mistakes["counts"]): number {
  return beliefs === 0 ? 0 : (100 * counts[kind]) / beliefs;
}

function sleep(durationMs: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, Math.max(0, durationMs)));
}
