/**
 * Measures the time from opening the URL to the first hey_there on the plaza, in a new Chromium
 * profile.
 *
 * A nara waits for a random time below 5 s between its last subscription and its hey_there
 * (docs/reference/protocol/presence-and-life.md §1). The measurement ends before this pause, when the broker
 * receives the last subscription. The length of the pause is checked separately.
 */
import { spawnSync } from "node:child_process";
import { type AddressInfo, createServer } from "node:net";
import { Aedes } from "aedes";
import { freePort } from "../e2e/support/free-port.ts";
import { startProgram } from "../e2e/support/program.ts";
import { launchChromium } from "./launch-chromium.ts";
import { median, printMeasurement } from "./report.ts";

const runs = 5;
const budgetMs = 800;
/** The longest pause of the protocol, and 250 ms for signing and for a busy machine. */
const longestPauseMs = 5000 + 250;
const heyThereTopic = "nara/plaza/hey_there";

interface PageStart {
  /** Until the page's load event. */
  readonly loadedMs: number;
  /** Until the broker received the last subscription. */
  readonly subscribedMs: number;
  /** Until the broker received the hey_there. */
  readonly heyThereMs: number;
}

const build = spawnSync(process.execPath, ["scripts/build.mjs", "--if-needed"], {
  stdio: "inherit",
});
if (build.status !== 0) {
  throw new Error("the build failed");
}
const browser = await launchChromium();
const broker = await startTimedBroker();
const url = `http://127.0.0.1:${await freePort()}`;
const server = await startProgram(
  process.execPath,
  ["dist/server/main.js", "--port", new URL(url).port, "--residents", "0", "--plaza", broker.url],
  /http:\/\/[^\s/]+:\d+/,
);
try {
  const all: PageStart[] = [];
  for (let run = 0; run < runs; run += 1) all.push(await measurePageStart());
  report(all);
} finally {
  await browser.close();
  await server.stop();
  await broker.stop();
}

function report(all: readonly PageStart[]): void {
  const figure = median(all.map(({ subscribedMs }) => subscribedMs));
  const baseline = median(all.map(({ loadedMs }) => loadedMs));
  const pauses = all.map(({ heyThereMs, subscribedMs }) => heyThereMs - subscribedMs);
  printMeasurement({
    name: "URL to hey_there, without the pause before it",
    figure,
    unit: "ms",
    baseline,
    ratio: figure / baseline,
    budget: `≤ ${budgetMs} ms`,
    isWithinBudget: figure <= budgetMs,
  });
  printMeasurement({
    name: "longest pause before hey_there",
    figure: Math.max(...pauses),
    unit: "ms",
    budget: `≤ ${longestPauseMs} ms`,
    isWithinBudget: Math.max(...pauses) <= longestPauseMs,
  });
}

/** Uses a new browser profile each time: without cache, soul and worker. */
async function measurePageStart(): Promise<PageStart> {
  const context = await browser.newContext();
  const page = await context.newPage();
  const heyThere = broker.nextHeyThere();
  const startedAt = performance.now();
  await page.goto(url, { waitUntil: "load" });
  const loadedMs = performance.now() - startedAt;
  const heard = await heyThere;
  await context.close();
  return {
    loadedMs,
    subscribedMs: heard.subscribedAt - startedAt,
    heyThereMs: heard.publishedAt - startedAt,
  };
}

interface HeyThereTimes {
  readonly subscribedAt: number;
  readonly publishedAt: number;
}

/** A broker that records the times of subscriptions and of the hey_there. */
async function startTimedBroker() {
  const aedes = await Aedes.createBroker();
  let subscribedAt = Number.NaN;
  let resolveHeyThere: (heard: HeyThereTimes) => void = () => {};
  aedes.on("subscribe", () => {
    subscribedAt = performance.now();
  });
  aedes.on("publish", ({ topic }, client) => {
    if (client !== null && topic === heyThereTopic)
      resolveHeyThere({ subscribedAt, publishedAt: performance.now() });
  });
  const listener = createServer((socket) => aedes.handle(socket));
  await new Promise<void>((resolve) => listener.listen(0, "127.0.0.1", resolve));
  return {
    url: `mqtt://127.0.0.1:${(listener.address() as AddressInfo).port}`,
    nextHeyThere: () =>
      new Promise<HeyThereTimes>((resolve) => {
        resolveHeyThere = resolve;
      }),
    stop: async () => {
      listener.close();
      await new Promise<void>((resolve) => aedes.close(resolve));
    },
  };
}
