/**
 * Attacks a server with a small heap while three pages and five residents use it, and measures
 * whether the attacks disturb them.
 *
 *     npm run bench -- attacks                       attacks for one minute
 *     ATTACK_MINUTES=10 npm run bench -- attacks     attacks for ten minutes
 *
 * Memory and open files are read from /proc, so this runs on Linux only.
 */
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import { freePort } from "../e2e/support/free-port.ts";
import { visitAfterBirth } from "../e2e/support/nara-page.ts";
import { listenToPlaza, type PlazaMessage } from "../e2e/support/plaza-listener.ts";
import { startAttacks } from "./attack-traffic.ts";
import { launchChromium } from "./launch-chromium.ts";
import { median, printMeasurement } from "./report.ts";

const minutes = Number(process.env.ATTACK_MINUTES ?? 1);
const heapMegabytes = 512;
const residents = 5;
const pages = 3;
/** By then all naras have greeted each other. */
const settleMs = 40_000;
/** By then the server has closed all connections of the attackers. */
const recoverMs = 130_000;
const maxPageLoadMs = 2_000;

spawnSync(process.execPath, ["scripts/build.mjs", "--if-needed"], { stdio: "inherit" });
const [httpPort, mqttPort] = [await freePort(), await freePort()];
const server = await startServer();
const plaza = await listenToPlaza(`mqtt://127.0.0.1:${mqttPort}`);
const browser = await launchChromium();
try {
  const visitors: string[] = [];
  for (let index = 0; index < pages; index++) {
    const page = await (await browser.newContext({ reducedMotion: "reduce" })).newPage();
    visitors.push(await visitAfterBirth(page, `http://127.0.0.1:${httpPort}`));
  }
  await pause(settleMs);
  const heyTheres = plaza.messages().filter(isHeyThere).map(heyThereOf);
  const addresses = new Map(heyTheres.map(({ From, MeshIP }) => [From, MeshIP]));
  const names = [...addresses.keys()];
  if (names.length !== residents + pages)
    throw new Error(`${names.length} naras are present, not ${residents + pages}`);
  printProcessState("before", server);

  const messagesBefore = plaza.messages().length;
  const attacks = startAttacks({
    httpPort,
    mqttPort,
    names,
    meshPorts: [...addresses.values()].map((address) => Number(address.split(":").at(-1))),
  });
  const pageLoadMs: number[] = [];
  const beganMs = performance.now();
  const endMs = beganMs + minutes * 60_000;
  for (let round = 1; performance.now() < endMs; round++) {
    pageLoadMs.push(await measurePageLoadMs());
    const elapsedS = Math.round((performance.now() - beganMs) / 1000);
    if (round % 30 === 0) printProcessState(`after ${elapsedS} s`, server);
    await pause(1_000);
  }
  attacks.stop();
  await pause(recoverMs);
  printProcessState("afterwards", server);

  const disturbed = plaza
    .messages()
    .slice(messagesBefore)
    .filter(({ topic, payload }) => {
      if (topic === "nara/plaza/chau") return names.includes(JSON.parse(payload).chau.From);
      return isHeyThere({ topic, payload }) && names.includes(heyThereOf({ payload }).From);
    });
  console.log(`      attacks: ${JSON.stringify(attacks.counts())}`);
  for (const success of new Set(attacks.successes())) console.log(`      ! ${success}`);
  printMeasurement({
    name: `disconnections of the ${names.length} naras`,
    figure: disturbed.length,
    unit: "times",
    budget: "0",
    isWithinBudget: disturbed.length === 0,
  });
  printMeasurement({
    name: "attacks that succeeded",
    figure: attacks.successes().length,
    unit: "",
    budget: "0",
    isWithinBudget: attacks.successes().length === 0,
  });
  printMeasurement({
    name: `longest time to load the page (median ${Math.round(median(pageLoadMs))} ms)`,
    figure: Math.max(...pageLoadMs),
    unit: "ms",
    budget: `≤ ${maxPageLoadMs} ms`,
    isWithinBudget: Math.max(...pageLoadMs) <= maxPageLoadMs,
  });
} finally {
  await browser.close();
  await plaza.close();
  const ended = once(server, "exit");
  server.kill("SIGTERM");
  await ended;
}

async function startServer(): Promise<ChildProcess> {
  const child = spawn(
    process.execPath,
    [
      `--max-old-space-size=${heapMegabytes}`,
      "dist/server/main.js",
      ...["--port", String(httpPort), "--plaza-tcp", String(mqttPort)],
      ...["--residents", String(residents), "--souls", "off"],
      ...["--mesh-ports", "21000-21099"],
    ],
    { stdio: ["ignore", "pipe", "ignore"] },
  );
  await once(child.stdout, "data");
  return child;
}

function isHeyThere({ topic }: PlazaMessage): boolean {
  return topic === "nara/plaza/hey_there";
}

function heyThereOf({ payload }: Pick<PlazaMessage, "payload">): { From: string; MeshIP: string } {
  return JSON.parse(payload).hey_there;
}

async function measurePageLoadMs(): Promise<number> {
  const startedMs = performance.now();
  const response = await fetch(`http://127.0.0.1:${httpPort}/`);
  await response.text();
  return performance.now() - startedMs;
}

function printProcessState(when: string, { pid }: ChildProcess): void {
  const status = readFileSync(`/proc/${pid}/status`, "utf8");
  const megabytes = Math.round(Number(/VmRSS:\s+(\d+)/.exec(status)?.[1]) / 1024);
  const files = readdirSync(`/proc/${pid}/fd`).length;
  console.log(`      ${when}: ${megabytes} MB, ${files} open files`);
}
