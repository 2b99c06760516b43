/**
 * Measures the frame rate and the memory of the Network page with a full ledger on a busy plaza.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { Browser, Page } from "@playwright/test";
import { nsOfMs } from "../../src/nara/base/nanoseconds.ts";
import { dumpLines } from "../../src/nara/sync/dump.ts";
import { storesEvent } from "../../src/nara/trust/personality-filter.ts";
import { addressOf } from "../../src/shared/addresses.ts";
import type {
  CommandInputs,
  CommandName,
  CommandResults,
  ToPage,
} from "../../src/worker/protocol.ts";
import { startBuiltServer } from "../support/built-server.ts";
import { framesPerSecond, heapMegabytes, withChromium } from "../support/chromium.ts";
import { type EventMix, mixWithRealSignatures } from "../support/event-mix.ts";
import { printMeasurement, type RatioBudget, type Unit } from "../support/report.ts";
import { startBusyPlaza } from "./busy-plaza.ts";

/** The warm-up is long, so that the bounded lists of the page are full before it is measured. */
const fullSize = {
  neighbours: 100,
  events: 80_000,
  perSecond: 50,
  warmUpMs: 180_000,
  spanMs: 120_000,
};
const smallSize = { neighbours: 10, events: 1000, perSecond: 5, warmUpMs: 4000, spanMs: 3000 };
type Size = typeof fullSize;

const minFrameRatio = 0.8;
const maxHeapRatio = 1.05;
/** A nara that receives less of the traffic than this has had an easier task than intended. */
const minLoadRatio = 0.95;

export async function reportNetwork(isSmall: boolean): Promise<void> {
  const size = isSmall ? smallSize : fullSize;
  const history = await createHistory(size);
  const server = await startBuiltServer(["--residents", "3", "--passive-residents"]);
  await withChromium(async (browser) => {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    await page.addInitScript(installProbe);
    await page.goto(server.url + addressOf("network"));
    await page.locator(".network-page").waitFor({ timeout: 120_000 });
    const plaza = await startBusyPlaza(server.mqttUrl, history.naras, size.perSecond);
    try {
      await fillLedger(page, history, size);
      await sleep(size.warmUpMs);
      await measure(browser, page, size);
    } finally {
      await plaza.stop();
    }
  }).finally(server.stop);
}

/** Returns more events than fit, of the 40 % of the mix that a nara of any personality stores. */
const createHistory = ({ events, neighbours }: Size): Promise<EventMix> =>
  mixWithRealSignatures({
    seed: "network page",
    count: 3 * events,
    naras: neighbours,
    untilNs: nsOfMs(Date.now() - 3_600_000),
    only: (event) => storesEvent({ agreeableness: 100, sociability: 0, chill: 100 }, event),
  });

async function fillLedger(page: Page, history: EventMix, size: Size): Promise<void> {
  const stored = await page.evaluate(
    async ({ dump, maxEvents }) => {
      await probe.request("changeSetting", [
        { setting: "memory", value: { mode: "custom", maxEvents } },
      ]);
      await probe.request("importEvents", [new Blob([dump])]);
      return (await probe.request("exportEvents", [])).events;
    },
    { dump: [...dumpLines(history.events)].join(""), maxEvents: size.events },
  );
  printRatio("events in the ledger", "", stored, size.events, { minRatio: minLoadRatio });
}

async function measure(browser: Browser, page: Page, size: Size): Promise<void> {
  const heaps = async () => ({
    page: await heapMegabytes(browser, "page"),
    worker: await heapMegabytes(browser, "shared_worker"),
  });
  const before = await heaps();
  const [frameRate, traffic] = await Promise.all([
    page.evaluate(framesPerSecond, size.spanMs),
    page.evaluate((spanMs) => probe.countTraffic(spanMs), size.spanMs),
  ]);
  const after = await heaps();
  await page.close();
  const emptyRate = await (await browser.newPage()).evaluate(framesPerSecond, size.spanMs / 6);

  printRatio("neighbours heard", "", traffic.senders, size.neighbours, { minRatio: minLoadRatio });
  printRatio("messages received", "/s", traffic.perSecond, size.perSecond, {
    minRatio: minLoadRatio,
  });
  printRatio("frame rate, compared with an empty page", "/s", frameRate, emptyRate, {
    minRatio: minFrameRatio,
  });
  for (const part of ["page", "worker"] as const) {
    const name = `heap of the ${part}, compared with ${size.spanMs / 1000} s earlier`;
    printRatio(name, "MB", after[part], before[part], { maxRatio: maxHeapRatio });
  }
}

function printRatio(
  name: string,
  unit: Unit,
  value: number,
  baseline: number,
  budget: RatioBudget,
): void {
  printMeasurement({ name: `Network page: ${name}`, value, unit, baseline, budget });
}

// The code below runs in the page.

/** Shares the page's own connection to its worker. */
interface Probe {
  request<Name extends CommandName>(
    name: Name,
    input: CommandInputs[Name],
  ): Promise<CommandResults[Name]>;
  /** Counts the received messages that reach the page in the trace. */
  countTraffic(spanMs: number): Promise<{ readonly perSecond: number; readonly senders: number }>;
}
declare const probe: Probe;

function installProbe(): void {
  let port: MessagePort;
  /** Far above the ids of the page's own commands. */
  let lastId = 1e9;
  window.SharedWorker = class extends SharedWorker {
    constructor(...args: ConstructorParameters<typeof SharedWorker>) {
      super(...args);
      port = this.port;
    }
  };
  const listen = (listener: (message: ToPage) => void) =>
    port.addEventListener("message", ({ data }) => listener(data));

  const installed: Probe = {
    request: (name, input) =>
      new Promise((resolve, reject) => {
        const id = ++lastId;
        listen((message) => {
          if (message.type !== "result" || message.id !== id) return;
          if (message.result.ok) resolve(message.result.value as never);
          else reject(new Error(message.result.error.code));
        });
        port.postMessage({ type: "command", id, name, input });
      }),
    async countTraffic(spanMs) {
      const senders = new Set<string>();
      let count = 0;
      listen((message) => {
        for (const entry of message.type === "trace" ? message.batch.entries : []) {
          if (entry.type !== "received" || entry.message.peer === undefined) continue;
          senders.add(entry.message.peer);
          count++;
        }
      });
      port.postMessage({ type: "trace", isSubscribed: true });
      await new Promise((resolve) => setTimeout(resolve, spanMs));
      return { perSecond: (1000 * count) / spanMs, senders: senders.size };
    },
  };
  Object.assign(window, { probe: installed });
}
