/** The load test: `npm run load -- --help`. It prints a line each minute, and one line of JSON at the end. */
import { setTimeout as pause } from "node:timers/promises";
import { createSystemClock } from "../../src/adapters/clock.ts";
import { createNodeCrypto } from "../../src/adapters/crypto/server-crypto.ts";
import { createSystemRandom } from "../../src/adapters/random.ts";
import { errorMessage } from "../../src/nara/base/outcome.ts";
import { type Identity, mintIdentity } from "../../src/nara/identity/identity.ts";
import { startCorrespondence } from "./correspondence.ts";
import { type Crowd, createFigures } from "./figures.ts";
import { startLightClient } from "./light-client.ts";
import { createLightVillage, type LightVillage } from "./light-village.ts";
import { type LoadOptions, readLoadOptions, usage } from "./options.ts";
import { startRealVisitor } from "./real-visitor.ts";
import { type LoadedServers, startLoadedServers } from "./servers.ts";
import { createVisitorSockets } from "./visitor-socket.ts";

const minuteMs = 60_000;

async function runLoadTest(options: LoadOptions, servers: LoadedServers): Promise<void> {
  const { visitors, realNaras, minutes, fault } = options;
  console.log(
    `${visitors} visitors arrive within ${options.arrivalS} s. ${realNaras} are real naras. ` +
      `${visitors - realNaras} are light clients: they send what real ones send, correctly signed, ` +
      "but verify nothing and discard most of what they receive.",
  );
  const crowd: Crowd = { all: [], real: [], correspondence: startCorrespondence(options) };
  const figures = createFigures(crowd, servers);
  const startMs = performance.now();
  const until = (ms: number) => pause(Math.max(0, startMs + ms - performance.now()));
  /** Null while they are not back. */
  let secondsUntilAllBack: number | null = null;

  const causeFault = async ({ type, minute }: NonNullable<typeof fault>): Promise<void> => {
    await until(minute * minuteMs);
    const [faultMs, villages] = [performance.now(), await servers.villages()];
    console.log(type === "kill" ? "Killing a server and a NATS node." : "Restarting the servers.");
    await servers[type]();
    do await pause(500);
    while (!crowd.all.every((one) => one.isOnline()) || (await servers.villages()) < villages);
    secondsUntilAllBack = Math.round((performance.now() - faultMs) / 1000);
    console.log(`All visitors and residents are back after ${secondsUntilAllBack} s.`);
  };
  const printLines = async (): Promise<void> => {
    for (let minute = 1; minute - 1 < minutes; minute++) {
      await until(Math.min(minute, minutes) * minuteMs);
      console.log(`minute ${Math.min(minute, minutes)}: ${await figures.line()}`);
    }
  };

  // The test ends on time, also if a task has not ended. But it ends early if one fails.
  const tasks = Promise.all([
    arrive(options, servers.url, crowd, until),
    fault && causeFault(fault),
  ]);
  const printed = printLines();
  await Promise.race([printed, tasks.then(() => printed)]);
  const { serverLog, ...summary } = await figures.summary();
  for (const line of serverLog) console.error(line);
  const settings = { visitors, realNaras, lightClients: visitors - realNaras, minutes };
  const afterFault = fault && { fault: { ...fault, secondsUntilAllBack } };
  console.log(JSON.stringify({ ...settings, ...summary, ...afterFault }));
}

/** @param until waits until this many ms after the start */
async function arrive(
  { visitors, realNaras, arrivalS }: LoadOptions,
  server: string,
  crowd: Crowd,
  until: (ms: number) => Promise<void>,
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
  // Steps of the golden ratio put the real naras at different places in the order of their villages.
  const indexOfReal = (count: number): number =>
    Math.floor(((count + ((0.5 + count * 0.618) % 1)) * visitors) / realNaras);

  for (let index = 0; index < visitors; index++) {
    await until((1000 * arrivalS * index) / visitors);
    const sockets = createVisitorSockets(index);
    if (index >= indexOfReal(crowd.real.length)) {
      const visitor = await startRealVisitor(server, sockets);
      for (const list of [crowd.all, crowd.real]) list.push(visitor);
      crowd.correspondence.add(visitor.user);
    } else {
      const parts = { ...ports, ...sockets, server, villageAt, identity: newIdentity() };
      const client = await startLightClient(parts);
      crowd.all.push(client);
      crowd.correspondence.add(client.user);
    }
  }
}

/** @returns the exit code */
async function main(): Promise<number> {
  const options = readLoadOptions(process.argv.slice(2));
  if (!options.ok) {
    console.error(`${options.refusal} See --help.`);
    return 1;
  }
  if (options.value === "help") {
    console.log(usage);
    return 0;
  }
  const stops: (() => unknown)[] = [];
  const stop = async (): Promise<void> => {
    for (const stopPart of stops.splice(0).reverse()) await stopPart();
  };
  for (const signal of ["SIGINT", "SIGTERM"])
    process.once(signal, () => void stop().then(() => process.exit(1)));
  try {
    await runLoadTest(
      options.value,
      await startLoadedServers(options.value, (one) => stops.push(one)),
    );
    return 0;
  } catch (error) {
    console.error(errorMessage(error));
    return 1;
  } finally {
    await stop();
  }
}

// The visitors never stop by themselves.
process.exit(await main());
