/**
 * Measures a join storm, in which many naras join a plaza within ten seconds: how much each nara
 * receives in its first minute, how many howdys answer one hey_there, and the peak memory of their
 * process. Memory is watched for longer, to include the minutes in which the naras emit
 * observations about each other.
 *
 * One server provides the broker. A second server runs all naras, and connects to that broker.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { listenToPlaza, type PlazaMessage } from "../../tests/e2e/support/plaza-listener.ts";
import { resourcesOf, startBuiltServer } from "../support/built-server.ts";
import { median, printMeasurement } from "../support/report.ts";
import { waitUntil } from "../support/wait-until.ts";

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
      await sleep(trafficS * 1000);
      reportTraffic(listener.messages(), crowd, trafficS);
      reportHowdys(listener.messages());
      await listener.close();
      await sleep((memoryS - trafficS) * 1000);
      const value = resourcesOf(naras).peakMegabytes;
      printMeasurement({
        name: `peak memory of ${crowd} naras in ${memoryS} s, compared with a broker alone`,
        value,
        unit: "MB",
        baseline: resourcesOf(plaza).peakMegabytes,
        budget: { max: maxProcessMegabytes },
      });
    } finally {
      await naras.stop();
    }
  } finally {
    await plaza.stop();
  }
}

function reportTraffic(messages: readonly PlazaMessage[], crowd: number, spanS: number): void {
  // Subtract the share of the traffic that the nara itself has published.
  const value = (megabytesOf(messages) * (crowd - 1)) / crowd;
  printMeasurement({
    name: `received by each of ${crowd} naras in the first ${spanS} s`,
    value,
    unit: "MB",
    budget: { max: maxReceivedMegabytes },
  });
  for (const kind of new Set(messages.map(kindOf))) {
    const ofKind = messages.filter((message) => kindOf(message) === kind);
    console.log(`      ${kind}: ${ofKind.length} messages, ${megabytesOf(ofKind).toFixed(2)} MB`);
  }
}

function reportHowdys(messages: readonly PlazaMessage[]): void {
  const counters: { count: number }[] = [];
  /** The howdy counter for the latest hey_there of each nara, by name. */
  const latest = new Map<string, { count: number }>();
  for (const message of messages) {
    if (isHeyThere(message)) {
      const counter = { count: 0 };
      counters.push(counter);
      latest.set(JSON.parse(message.payload).hey_there.From, counter);
    } else if (isHowdy(message)) {
      const counter = latest.get(JSON.parse(message.payload).To);
      if (counter !== undefined) counter.count++;
    }
  }
  const counts = counters.map(({ count }) => count);
  const largestBytes = Math.max(0, ...messages.filter(isHowdy).map(bytesOf));
  for (const [name, value, unit, max] of [
    [
      `most howdys for one hey_there (median ${median(counts)})`,
      Math.max(...counts),
      "",
      maxHowdys,
    ],
    ["largest howdy", largestBytes, "bytes", maxHowdyBytes],
  ] as const) {
    printMeasurement({ name, value, unit, budget: { max } });
  }
}

const isHeyThere = ({ topic }: PlazaMessage): boolean => topic === "nara/plaza/hey_there";
const isHowdy = ({ topic }: PlazaMessage): boolean => topic === "nara/plaza/howdy";
const kindOf = ({ topic }: PlazaMessage): string => topic.replace(/(?<=^nara\/newspaper)\/.*/, "");
const bytesOf = ({ payload }: PlazaMessage): number => Buffer.byteLength(payload);
const megabytesOf = (messages: readonly PlazaMessage[]): number =>
  messages.reduce((sum, message) => sum + bytesOf(message), 0) / megabyte;
