/**
 * Measures the processor time of a page that nobody touches, with three calm residents on the plaza.
 * The time of all processes of the browser counts. Chromium renders in software (`--disable-gpu`).
 *
 * The budgets are for a plaza on which nothing happens (`--calm-residents`). The habits of the nara and the
 * residents' signs of life count as idle. One more page shows the cost with the residents' daily life.
 *
 *     npm run bench -- idle
 *
 * The idle pages are open at the same time, each with its own browser and server.
 */
import { setTimeout as pause } from "node:timers/promises";
import type { Browser, BrowserContextOptions, CDPSession } from "@playwright/test";
import { browserPercentOfCore } from "./browser-cpu.ts";
import { buildIfNeeded, startBuiltServer } from "./built-server.ts";
import { launchChromium } from "./launch-chromium.ts";
import { printMeasurement } from "./report.ts";

const residents = 3;
/** By then the page is painted, the naras have greeted each other, and the code is compiled. */
const settleMs = 60_000;
/** In its first minutes, Chromium collects garbage in all processes. That would be most of a hidden page's figure. */
const hiddenSettleMs = 180_000;
const measureMs = 60_000;
const maxVisiblePercent = 5;
const maxHiddenPercent = 0.5;

const calm = ["--calm-residents"];

const desktop: BrowserContextOptions = { viewport: { width: 1280, height: 900 } };
const phone: BrowserContextOptions = {
  viewport: { width: 390, height: 844 },
  deviceScaleFactor: 3,
  isMobile: true,
  hasTouch: true,
};

buildIfNeeded();
const [still, visible, phoneSize, hidden, empty] = await Promise.all([
  percentOfCore(calm, (browser, url) =>
    openVisible(browser, url, { ...desktop, reducedMotion: "reduce" }),
  ),
  percentOfCore(calm, (browser, url) => openVisible(browser, url, desktop)),
  percentOfCore(calm, (browser, url) => openVisible(browser, url, phone)),
  percentOfCore(calm, openHidden, hiddenSettleMs),
  percentOfCore(calm, (browser) => openHidden(browser, "about:blank"), hiddenSettleMs),
]);
console.log("  Nothing happens on the plaza. The baseline is a visible page without animations.");
report("a visible page", visible, maxVisiblePercent, still);
report("a visible page of phone size", phoneSize, maxVisiblePercent, still);
console.log("  The baseline of the hidden page is an empty one.");
report("a hidden page", hidden, maxHiddenPercent, empty);
// This page is measured alone, because its load would raise the figures of the idle pages.
const lively = await percentOfCore([], (browser, url) => openVisible(browser, url, desktop));
console.log(
  `  With the residents' daily life, a visible page uses ${lively.toFixed(1)} % of a core.`,
);

function report(name: string, percent: number, maxPercent: number, baseline: number): void {
  printMeasurement({
    name: `${name}, idle`,
    figure: percent,
    unit: "% of a core",
    baseline,
    ratio: percent / baseline,
    budget: `≤ ${maxPercent} %`,
    isWithinBudget: percent <= maxPercent,
  });
}

/** @param open opens the page of a new server in a new browser. */
async function percentOfCore(
  serverOptions: readonly string[],
  open: (browser: Browser, url: string) => Promise<void>,
  waitMs = settleMs,
): Promise<number> {
  const browser = await launchChromium();
  const server = await startBuiltServer(residents, serverOptions);
  try {
    await open(browser, server.url);
    await pause(waitMs);
    return await browserPercentOfCore(browser, measureMs);
  } finally {
    await browser.close();
    await server.stop();
  }
}

async function openVisible(
  browser: Browser,
  url: string,
  options: BrowserContextOptions,
): Promise<void> {
  const page = await browser.newPage(options);
  await page.goto(url);
}

/**
 * Opens the page behind another tab.
 *
 * @throws if it is visible there.
 */
async function openHidden(browser: Browser, url: string): Promise<void> {
  // Opened through the DevTools protocol: a page that Playwright opens always counts as visible.
  const session = await browser.newBrowserCDPSession();
  const { browserContextId } = await session.send("Target.createBrowserContext");
  const tab = { url, browserContextId, newWindow: true };
  const { targetId } = await session.send("Target.createTarget", tab);
  await session.send("Target.createTarget", { url: "about:blank", browserContextId });
  let visibility: unknown;
  while (visibility === undefined) {
    // The answer is undefined while the page loads.
    await pause(1000);
    visibility = await evaluateInPage(session, targetId, "document.visibilityState");
  }
  if (visibility !== "hidden") throw new Error(`the background tab is ${visibility}, not hidden`);
}

/** Evaluates an expression in a page that Playwright does not control. */
async function evaluateInPage(
  session: CDPSession,
  targetId: string,
  expression: string,
): Promise<unknown> {
  const { sessionId } = await session.send("Target.attachToTarget", { targetId });
  const answer = new Promise<string>((resolve) => {
    session.once("Target.receivedMessageFromTarget", ({ message }) => resolve(message));
  });
  const question = { id: 1, method: "Runtime.evaluate", params: { expression } };
  const message = JSON.stringify(question);
  await session.send("Target.sendMessageToTarget", { sessionId, message });
  const { result } = JSON.parse(await answer);
  await session.send("Target.detachFromTarget", { sessionId });
  return result?.result?.value;
}
