/**
 * Attacks a server with a small heap while three pages and seven residents use it, and measures
 * whether the attacks disturb them. Requires Linux, where all of 127.0.0.0/8 is loopback.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { Browser } from "@playwright/test";
import { visitAfterBirth } from "../../tests/e2e/support/nara-page.ts";
import { listenToPlaza, type PlazaMessage } from "../../tests/e2e/support/plaza-listener.ts";
import { publicMesh } from "../../tests/server/support/server.ts";
import { type BuiltServer, resourcesOf, startBuiltServer } from "../support/built-server.ts";
import { withChromium } from "../support/chromium.ts";
import type { BenchOptions } from "../support/options.ts";
import { median, printMeasurement } from "../support/report.ts";
import { waitUntil } from "../support/wait-until.ts";
import { maxPageLoadMs, reportAttackTests } from "./tests.ts";
import { type RunningAttacks, startAttacks } from "./traffic.ts";

interface Schedule {
  readonly pages: number;
  /** Time before the attacks, in which all naras exchange their hey_theres and howdys. */
  readonly settleMs: number;
  readonly attackMs: number;
  /** Time after the attacks, in which the server closes all connections of the attackers. */
  readonly recoverMs: number;
}

const full: Schedule = { pages: 3, settleMs: 30_000, attackMs: 600_000, recoverMs: 130_000 };
const small: Schedule = { pages: 1, settleMs: 6_000, attackMs: 8_000, recoverMs: 1_000 };
const heapMegabytes = 512;
const residents = 7;
/**
 * Allowed growth of memory and open files, as a factor. Some growth is normal, because the
 * residents' ledgers fill up and Node does not return all free memory to the operating system.
 */
const maxGrowth = 1.25;

export async function run({ isSmall, minutes }: BenchOptions): Promise<void> {
  const size = isSmall ? small : full;
  const schedule = minutes === undefined ? size : { ...size, attackMs: minutes * 60_000 };
  const server = await startBuiltServer(
    ["--residents", String(residents), ...(await publicMesh())],
    [`--max-old-space-size=${heapMegabytes}`],
  );
  await withChromium((browser) => measure(server, browser, schedule)).finally(server.stop);
  await reportAttackTests(isSmall);
}

async function measure(server: BuiltServer, browser: Browser, schedule: Schedule): Promise<void> {
  const plaza = await listenToPlaza(server.mqttUrl);
  for (let index = 0; index < schedule.pages; index++) {
    await visitAfterBirth(await browser.newPage({ reducedMotion: "reduce" }), server.url);
  }
  const count = residents + schedule.pages;
  await waitUntil(`${count} naras are online`, () => addressesIn(plaza.messages()).size >= count);
  await sleep(schedule.settleMs);
  const addresses = addressesIn(plaza.messages());
  const names = [...addresses.keys()];
  const baselineLoadMs = await measurePageLoads(server, 3_000);
  const before = printResources("before", server);

  const messagesBefore = plaza.messages().length;
  const attacks = startAttacks({
    httpPort: server.port,
    mqttPort: server.mqttPort,
    names,
    meshAddresses: [...addresses.values()].filter((address) => address !== ""),
  });
  const pageLoadMs = await measurePageLoads(server, schedule.attackMs).finally(attacks.stop);
  await sleep(schedule.recoverMs);
  const afterwards = printResources("afterwards", server);
  await plaza.close();

  const disturbed = plaza
    .messages()
    .slice(messagesBefore)
    .filter(({ topic, payload }) => {
      const [, kind] = /^nara\/plaza\/(hey_there|chau)$/.exec(topic) ?? [];
      return kind !== undefined && names.includes(JSON.parse(payload)[kind].From);
    });
  printMeasurement({
    name: `disconnections of the ${names.length} naras`,
    value: disturbed.length,
    unit: "",
    budget: { max: 0 },
  });
  reportSuccesses(attacks);
  for (const [name, unit, value, baseline] of [
    ["memory afterwards", "MB", afterwards.megabytes, before.megabytes],
    ["file descriptors afterwards", "", afterwards.openFiles, before.openFiles],
  ] as const) {
    printMeasurement({
      name,
      value,
      unit,
      baseline,
      budget: { maxRatio: maxGrowth },
    });
  }
  printMeasurement({
    name: `slowest page load (median ${Math.round(median(pageLoadMs))} ms)`,
    value: Math.max(...pageLoadMs),
    unit: "ms",
    baseline: Math.max(...baselineLoadMs),
    budget: { deadline: maxPageLoadMs },
  });
}

function reportSuccesses(attacks: RunningAttacks): void {
  const value = attacks.successes().length;
  printMeasurement({
    name: "attacks that succeeded",
    value,
    unit: "",
    budget: { max: 0 },
  });
  for (const success of new Set(attacks.successes())) console.log(`      ! ${success}`);
  for (const [name, count] of Object.entries(attacks.counts())) {
    console.log(`      tried ${count} times: ${name}`);
  }
}

/**
 * Returns mesh addresses by name, with "" for a nara that has none. Howdys are read too, because a
 * nara may have sent its hey_there before the listener subscribed.
 */
function addressesIn(messages: readonly PlazaMessage[]): ReadonlyMap<string, string> {
  const addresses = new Map<string, string>();
  for (const { topic, payload } of messages) {
    if (topic === "nara/plaza/hey_there") {
      const { From, MeshIP } = JSON.parse(payload).hey_there;
      addresses.set(From, MeshIP ?? "");
    } else if (topic === "nara/plaza/howdy") {
      const { From, Me } = JSON.parse(payload);
      addresses.set(From, Me.MeshIP ?? "");
    }
  }
  return addresses;
}

/** Loads the page once a second for `spanMs`. Returns the duration of each load in ms. */
async function measurePageLoads(server: BuiltServer, spanMs: number): Promise<readonly number[]> {
  const durationsMs: number[] = [];
  const beganMs = performance.now();
  while (performance.now() < beganMs + spanMs) {
    const startMs = performance.now();
    await (await fetch(server.url)).text();
    durationsMs.push(performance.now() - startMs);
    if (durationsMs.length % 30 === 0) {
      printResources(`after ${Math.round((startMs - beganMs) / 1000)} s`, server);
    }
    await sleep(1_000);
  }
  return durationsMs;
}

function printResources(when: string, server: BuiltServer) {
  const { megabytes, openFiles } = resourcesOf(server);
  console.log(`      ${when}: ${Math.round(megabytes)} MB, ${openFiles} file descriptors`);
  return { megabytes, openFiles };
}
