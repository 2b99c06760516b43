/**
 * Many naras join a plaza within ten seconds. Measures how much each of them receives in its first
 * minute, how many howdys answer one hey_there, and how much memory their process uses, also in the
 * minutes in which they report about each other.
 *
 * One server provides the plaza. Another server runs all naras and joins this plaza.
 */
import { setTimeout as pause } from "node:timers/promises";
import { listenToPlaza, type PlazaMessage } from "../tests/e2e/support/plaza-listener.ts";
import { resourcesOf, startBuiltServer } from "./built-server.ts";
import { median, printMeasurement } from "./report.ts";
import { waitUntil } from "./wait-until.ts";

const sizes = {
  full: { crowd: 60, trafficS: 60, memoryS: 300 },
  small: { crowd: 6, trafficS: 10, memoryS: 10 },
};
/** Budgets, for a crowd of 60. */
const maxReceivedMegabytes = 2.5;
const maxHowdys = 12;
const maxHowdyBytes = 3 * 1024;
const maxProcessMegabytes = 600;

const megabyte = 1024 * 1024;

export async function reportCrowd(isSmall: boolean): Promise<void> {
  const { crowd, trafficS, memoryS } = isSmall ? sizes.small : sizes.full;
  const plaza = await startBuiltServer(["--residents", "0"]);
  try {
    const listener = await listenToPlaza(plaza.mqttUrl);
    const naras = await startBuiltServer(["--residents", String(crowd), "--plaza", plaza.mqttUrl]);
    try {
      await waitUntil("a nara says hey_there", () => listener.messages().some(isHeyThere));
      await pause(trafficS * 1000);
      reportTraffic(listener.messages(), crowd, trafficS);
      reportHowdys(listener.messages());
      await listener.close();
      await pause((memoryS - trafficS) * 1000);
      const figure = resourcesOf(naras).peakMegabytes;
      printMeasurement({
        name: `peak memory of ${crowd} naras in ${memoryS} s, compared with only a plaza`,
        figure,
        unit: "MB",
        baseline: resourcesOf(plaza).peakMegabytes,
        budget: `≤ ${maxProcessMegabytes} MB`,
        isWithinBudget: figure <= maxProcessMegabytes,
      });
    } finally {
      await naras.stop();
    }
  } finally {
    await plaza.stop();
  }
}

function reportTraffic(messages: readonly PlazaMessage[], crowd: number, spanS: number): void {
  // A nara's own messages do not count.
  const figure = (megabytesOf(messages) * (crowd - 1)) / crowd;
  printMeasurement({
    name: `received by each of ${crowd} naras in the first ${spanS} s`,
    figure,
    unit: "MB",
    budget: `≤ ${maxReceivedMegabytes} MB`,
    isWithinBudget: figure <= maxReceivedMegabytes,
  });
  for (const kind of new Set(messages.map(kindOf))) {
    const ofKind = messages.filter((message) => kindOf(message) === kind);
    console.log(`      ${kind}: ${ofKind.length} messages, ${megabytesOf(ofKind).toFixed(2)} MB`);
  }
}

function reportHowdys(messages: readonly PlazaMessage[]): void {
  const answers: { count: number }[] = [];
  /** The answers to the latest hey_there of each nara. */
  const latest = new Map<string, { count: number }>();
  for (const message of messages) {
    if (isHeyThere(message)) {
      const answer = { count: 0 };
      answers.push(answer);
      latest.set(JSON.parse(message.payload).hey_there.From, answer);
    } else if (isHowdy(message)) {
      const answer = latest.get(JSON.parse(message.payload).To);
      if (answer !== undefined) answer.count++;
    }
  }
  const counts = answers.map(({ count }) => count);
  const largestBytes = Math.max(0, ...messages.filter(isHowdy).map(bytesOf));
  for (const [name, figure, unit, max] of [
    [
      `most answers to one hey_there (median ${median(counts)})`,
      Math.max(...counts),
      "howdys",
      maxHowdys,
    ],
    ["largest howdy", largestBytes, "bytes", maxHowdyBytes],
  ] as const) {
    printMeasurement({ name, figure, unit, budget: `≤ ${max}`, isWithinBudget: figure <= max });
  }
}

const isHeyThere = ({ topic }: PlazaMessage): boolean => topic === "nara/plaza/hey_there";
const isHowdy = ({ topic }: PlazaMessage): boolean => topic === "nara/plaza/howdy";
const kindOf = ({ topic }: PlazaMessage): string => topic.replace(/(?<=^nara\/newspaper)\/.*/, "");
const bytesOf = ({ payload }: PlazaMessage): number => Buffer.byteLength(payload);
const megabytesOf = (messages: readonly PlazaMessage[]): number =>
  messages.reduce((sum, message) => sum + bytesOf(message), 0) / megabyte;
