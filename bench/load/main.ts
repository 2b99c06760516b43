/**
 * The load test: `npm run load -- --help`. It prints a progress line every minute, and a one-line
 * JSON summary at the end. It exits with 1 if it has failed (support/checks.ts).
 */
import { constants, setPriority } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { createSystemClock } from "../../src/adapters/clock.ts";
import { createNodeCrypto } from "../../src/adapters/crypto/server-crypto.ts";
import { createSystemRandom } from "../../src/adapters/random.ts";
import { errorMessage } from "../../src/nara/base/result.ts";
import { type Identity, mintIdentity } from "../../src/nara/identity/identity.ts";
import { shutdownSignals } from "../../src/relay/process/daemon.ts";
import { checkWork, isDone, runChecked, type Work } from "../support/checks.ts";
import { startCorrespondence } from "./correspondence.ts";
import { listProbeWork, probeArgument, runLetterProbe, startLetterProbe } from "./letter-probe.ts";
import { startLightClient } from "./light-client.ts";
import { createLightVillage, type LightVillage } from "./light-village.ts";
import { type LoadOptions, parseLoadOptions, usage } from "./options.ts";
import { startRealVisitor } from "./real-visitor.ts";
import { type LoadedServers, startLoadedServers } from "./servers.ts";
import { type Crowd, createLoadStats } from "./stats.ts";
import { createVisitorSockets, type VisitorSockets } from "./visitor-socket.ts";

const minuteMs = 60_000;
/** The arrivals last until this long after the last visitor is online, when it has been greeted. */
const greetingMs = 10_000;
/** Long enough for two letters of the probe. */
const minIdleMs = 3000;
/** How long the last visitors, friendships and letters may take after the end. */
const maxDrainMs = 300_000;

async function runLoadTest(options: LoadOptions, servers: LoadedServers): Promise<void> {
  const { visitors, realNaras, minutes, fault } = options;
  console.log("Measuring the latency of letters on the idle server.");
  const idleMs = Math.max(minIdleMs, Math.min(minuteMs, (minutes * minuteMs) / 6));
  const probe = await startLetterProbe(servers.url, idleMs);
  // Real visitors have their own devices, so these must not take a core from the server or the probe.
  setPriority(constants.priority.PRIORITY_BELOW_NORMAL);
  console.log(
    `${visitors} visitors arrive within ${options.arrivalS} s. ${realNaras} are real naras. ` +
      `${visitors - realNaras} are light clients: they send what real ones send, correctly signed, ` +
      "but verify nothing and discard most of what they receive.",
  );
  const crowd: Crowd = {
    all: [],
    real: [],
    secondsUntilOnline: [],
    failures: {},
    correspondence: startCorrespondence(options),
  };
  const stats = createLoadStats(crowd, servers, probe);
  const startMs = performance.now();
  const until = (ms: number) => sleep(Math.max(0, startMs + ms - performance.now()));
  /** The recovery time after the injected fault. Null until all visitors and residents are back. */
  let secondsUntilAllBack: number | null = null;

  const injectFault = async ({ type, minute }: NonNullable<typeof fault>): Promise<void> => {
    await until(minute * minuteMs);
    const [faultMs, villages] = [performance.now(), await servers.villages()];
    console.log(type === "kill" ? "Killing a server and a NATS node." : "Restarting the servers.");
    await servers[type]();
    do await sleep(500);
    while (
      !crowd.all.every((visitor) => visitor.isOnline()) ||
      (await servers.villages()) < villages
    );
    secondsUntilAllBack = Math.round((performance.now() - faultMs) / 1000);
    console.log(`All visitors and residents are back after ${secondsUntilAllBack} s.`);
  };
  const printLines = async (): Promise<void> => {
    for (let minute = 1; minute - 1 < minutes; minute++) {
      await until(Math.min(minute, minutes) * minuteMs);
      console.log(`minute ${Math.min(minute, minutes)}: ${await stats.line()}`);
    }
  };

  const listWork = async (): Promise<readonly Work[]> => [
    {
      what: "visitors online",
      done: crowd.all.filter((it) => it.isOnline()).length,
      claimed: visitors,
    },
    { what: "faults survived", done: secondsUntilAllBack === null ? 0 : 1, claimed: fault ? 1 : 0 },
    ...crowd.correspondence.work(),
    ...listProbeWork(await probe.report()),
  ];
  const drain = async (): Promise<readonly Work[]> => {
    const endMs = performance.now() + maxDrainMs;
    for (; ; await sleep(1000)) {
      const work = await listWork();
      const hasGivenUp = Object.keys(crowd.failures).length > 0 || performance.now() > endMs;
      if (work.every(isDone) || hasGivenUp) return work;
    }
  };

  const arrived = arrive(options, servers.url, crowd).then(() => sleep(greetingMs));
  const tasks = Promise.all([
    Promise.race([arrived, until(minutes * minuteMs)]).then(probe.pause),
    fault && injectFault(fault),
  ]);
  // The test ends even if a task is still running, and ends early if a task fails.
  const drained = printLines().then(drain);
  (await Promise.race([drained, tasks.then(() => drained)])).forEach(checkWork);
  const { serverWarnings, ...summary } = await stats.summary();
  for (const line of serverWarnings) console.warn(line);
  const settings = { visitors, realNaras, lightClients: visitors - realNaras, minutes };
  const failedVisitors = visitors - crowd.secondsUntilOnline.length;
  const afterFault = fault && { fault: { ...fault, secondsUntilAllBack } };
  console.log(JSON.stringify({ ...settings, failedVisitors, ...summary, ...afterFault }));
}

/**
 * Starts the visitors, evenly spread over the arrival period. Resolves when each is online or has
 * given up.
 */
async function arrive(
  { visitors, realNaras, arrivalS }: LoadOptions,
  server: string,
  crowd: Crowd,
): Promise<void> {
  const [clock, random] = [createSystemClock(), { ...createSystemRandom(), fraction: Math.random }];
  const ports = { clock, random, crypto: createNodeCrypto(clock) };
  const villages: LightVillage[] = [];
  const villageAt = (number: number) => (villages[number] ??= createLightVillage());
  const names = new Set<string>();
  const newIdentity = (): Identity => {
    const identity = mintIdentity(random.bytes(32));
    if (names.has(identity.name)) return newIdentity();
    names.add(identity.name);
    return identity;
  };
  // Offset each real nara by a multiple of the golden ratio (a low-discrepancy sequence), so that
  // the real naras join their villages at different positions in the order of arrival.
  const indexOfReal = (count: number): number =>
    Math.floor(((count + ((0.5 + count * 0.618) % 1)) * visitors) / realNaras);

  const startReal = async (sockets: VisitorSockets) => {
    const visitor = await startRealVisitor(server, sockets);
    crowd.real.push(visitor);
    return visitor;
  };
  const startLight = (sockets: VisitorSockets) =>
    startLightClient({ ...ports, ...sockets, server, villageAt, identity: newIdentity() });

  const startMs = performance.now();
  let realCount = 0;
  const visit = async (index: number): Promise<void> => {
    const isReal = index >= indexOfReal(realCount);
    if (isReal) realCount += 1;
    const dueMs = startMs + (1000 * arrivalS * index) / visitors;
    await sleep(Math.max(0, dueMs - performance.now()));
    const visitor = await (isReal ? startReal : startLight)(createVisitorSockets(index));
    crowd.all.push(visitor);
    crowd.correspondence.watch(visitor.user);
    while (!visitor.isOnline()) await sleep(100);
    crowd.secondsUntilOnline.push((performance.now() - dueMs) / 1000);
    crowd.correspondence.add(visitor.user);
  };
  const countFailure = (error: unknown): void => {
    const message = errorMessage(error);
    crowd.failures[message] = (crowd.failures[message] ?? 0) + 1;
  };
  await Promise.all(
    Array.from({ length: visitors }, (_, index) => visit(index).catch(countFailure)),
  );
}

/** Runs the load test, and returns the exit code. */
async function main(): Promise<number> {
  const options = parseLoadOptions(process.argv.slice(2));
  if (!options.ok) {
    console.error(`${options.error} See --help.`);
    return 1;
  }
  if (options.value === "help") {
    console.log(usage);
    return 0;
  }
  const cleanups: (() => unknown)[] = [];
  const stop = async (): Promise<void> => {
    for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
  };
  const signalled = new Promise((resolve) => {
    for (const signal of shutdownSignals) process.on(signal, resolve);
  });
  void signalled.then(stop).then(() => process.exit(1));
  const { value } = options;
  const hasPassed = await runChecked(() =>
    startLoadedServers(value, (cleanup) => cleanups.push(cleanup))
      .then((servers) => runLoadTest(value, servers))
      .finally(stop),
  );
  return hasPassed ? 0 : 1;
}

if (process.argv[2] === probeArgument) await runLetterProbe(process.argv[3] ?? "");
// Exit explicitly, because the visitors' sockets and timers would keep the process alive.
else process.exit(await main());
