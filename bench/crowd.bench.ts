/**
 * Many naras join a plaza within ten seconds. Measures how much each of them receives in its first
 * minute, how many howdys answer one hey_there, and how much memory their process uses, also in the
 * minutes in which they report about each other.
 *
 *     npm run bench -- crowd
 *     CROWD=150 npm run bench -- crowd     with another number of naras
 *
 * One server provides the plaza. Another server runs all naras and joins this plaza.
 */
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import mqtt from "mqtt";
import { median, printMeasurement } from "./report.ts";

const crowd = Number(process.env.CROWD ?? 60);
const minuteMs = 60_000;
const minutesForReports = 5;
/** Budgets, for a crowd of 60. */
const maxReceivedMegabytes = 2.5;
const maxHowdys = 12;
const maxHowdyBytes = 3 * 1024;
const maxProcessMegabytes = 600;

const root = process.cwd();
const megabyte = 1024 * 1024;

interface TrafficOfKind {
  messages: number;
  bytes: number;
}

spawnSync(process.execPath, [join(root, "scripts", "build.mjs"), "--if-needed"], {
  stdio: "inherit",
});
const plaza = await startServer(["--residents", "0", "--mesh-ports", "off", "--plaza-tcp", "0"]);
const [plazaUrl = ""] = /mqtt:\/\/\S+/.exec(plaza.banner) ?? [];
const traffic = await listenTo(plazaUrl);
const naras = await startServer([
  ...["--residents", String(crowd), "--plaza", plazaUrl],
  ...["--mesh-ports", "20000-20999"],
]);
try {
  await traffic.firstHeyThere;
  await pause(minuteMs);
  reportTraffic(traffic);
  reportMemory("in the first minute", naras.process);
  await pause((minutesForReports - 1) * minuteMs);
  reportMemory(`in ${minutesForReports} minutes`, naras.process);
} finally {
  traffic.stop();
  await Promise.all([naras.stop(), plaza.stop()]);
}

function reportTraffic({ byKind, howdysTo, largestHowdyBytes }: Traffic): void {
  const sent = [...byKind.values()].reduce((sum, { bytes }) => sum + bytes, 0);
  const heardMegabytes = (sent * (crowd - 1)) / crowd / megabyte;
  const answers = howdysTo.flat();
  printMeasurement({
    name: `received by each of ${crowd} naras in the first minute`,
    figure: heardMegabytes,
    unit: "MB",
    budget: `≤ ${maxReceivedMegabytes} MB`,
    isWithinBudget: heardMegabytes <= maxReceivedMegabytes,
  });
  for (const [kind, { messages, bytes }] of [...byKind].sort((a, b) => b[1].bytes - a[1].bytes)) {
    console.log(`      ${kind}: ${messages} messages, ${(bytes / megabyte).toFixed(2)} MB`);
  }
  const mostAnswers = Math.max(...answers);
  printMeasurement({
    name: `most howdys to one hey_there (median ${median(answers)})`,
    figure: mostAnswers,
    unit: "howdys",
    budget: `≤ ${maxHowdys}`,
    isWithinBudget: mostAnswers <= maxHowdys,
  });
  printMeasurement({
    name: "largest howdy",
    figure: largestHowdyBytes,
    unit: "bytes",
    budget: `≤ ${maxHowdyBytes}`,
    isWithinBudget: largestHowdyBytes <= maxHowdyBytes,
  });
}

function reportMemory(period: string, server: ChildProcess): void {
  const processMegabytes = peakMegabytes(server);
  printMeasurement({
    name: `peak memory of the process with ${crowd} naras ${period}`,
    figure: processMegabytes,
    unit: "MB",
    budget: `≤ ${maxProcessMegabytes} MB`,
    isWithinBudget: processMegabytes <= maxProcessMegabytes,
  });
}

interface Traffic {
  readonly byKind: ReadonlyMap<string, TrafficOfKind>;
  /** The number of howdys to each hey_there, by nara. */
  readonly howdysTo: readonly (readonly number[])[];
  readonly largestHowdyBytes: number;
  readonly firstHeyThere: Promise<void>;
  stop(): void;
}

async function listenTo(url: string): Promise<Traffic> {
  const byKind = new Map<string, TrafficOfKind>();
  const answersByName = new Map<string, number[]>();
  let largestHowdyBytes = 0;
  let resolveFirstHeyThere = (): void => {};
  const firstHeyThere = new Promise<void>((resolve) => {
    resolveFirstHeyThere = resolve;
  });
  const client = await mqtt.connectAsync(url, { clientId: "observer" });
  client.on("message", (topic, payload) => {
    const kind = topic.replace(/^nara\/newspaper\/.*/, "nara/newspaper");
    const heard = byKind.get(kind) ?? { messages: 0, bytes: 0 };
    heard.messages += 1;
    heard.bytes += payload.length;
    byKind.set(kind, heard);
    if (topic === "nara/plaza/hey_there") {
      resolveFirstHeyThere();
      const { From: from } = JSON.parse(payload.toString("utf8")).hey_there;
      answersByName.set(from, [...(answersByName.get(from) ?? []), 0]);
    }
    if (topic === "nara/plaza/howdy") {
      largestHowdyBytes = Math.max(largestHowdyBytes, payload.length);
      const { To: to } = JSON.parse(payload.toString("utf8"));
      const answers = answersByName.get(to);
      if (answers !== undefined) answers[answers.length - 1] = (answers.at(-1) ?? 0) + 1;
    }
  });
  await client.subscribeAsync("nara/#");
  return {
    byKind,
    get howdysTo() {
      return [...answersByName.values()];
    },
    get largestHowdyBytes() {
      return largestHowdyBytes;
    },
    firstHeyThere,
    stop: () => void client.end(true),
  };
}

interface StartedServer {
  readonly process: ChildProcess;
  readonly banner: string;
  stop(): Promise<void>;
}

/** Resolves when the server has printed its addresses. */
function startServer(options: readonly string[]): Promise<StartedServer> {
  const program = join(root, "dist", "server", "main.js");
  const child = spawn(process.execPath, [program, "--port", "0", "--souls", "off", ...options], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const stopped = new Promise<void>((resolve) => child.once("exit", () => resolve()));
  let banner = "";
  return new Promise((resolve, reject) => {
    child.once("exit", () =>
      reject(new Error(`the server stopped while it started: ${options.join(" ")}`)),
    );
    child.stdout.setEncoding("utf8").on("data", (text: string) => {
      banner += text;
      if (!banner.includes("Ctrl+C")) return;
      resolve({
        process: child,
        banner,
        stop: () => {
          child.kill("SIGTERM");
          return stopped;
        },
      });
    });
  });
}

/** The peak of the physical memory of a process (Linux only). */
function peakMegabytes({ pid }: ChildProcess): number {
  const status = readFileSync(`/proc/${pid}/status`, "utf8");
  return Number(/VmHWM:\s+(\d+)/.exec(status)?.[1]) / 1024;
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve, ms);
  });
}
