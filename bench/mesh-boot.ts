/**
 * Measures how long a new nara needs to fetch and verify 50,000 events from five residents of a
 * server, through the relay.
 */
import { WebSocket } from "ws";
import { createSystemClock } from "../src/adapters/clock.ts";
import { chooseCrypto } from "../src/adapters/crypto/choose-crypto.ts";
import { createTunnelClient } from "../src/adapters/mesh/tunnel-client.ts";
import { createWebSocketPlaza } from "../src/adapters/plaza/mqtt-web-socket.ts";
import { createSystemRandom } from "../src/adapters/random.ts";
import { maxBatchEvents } from "../src/nara/base/limits.ts";
import type { MeshSend } from "../src/nara/base/mesh-transport.ts";
import type { SyncEvent } from "../src/nara/events/sync-event.ts";
import { createIdentity } from "../src/nara/identity/identity.ts";
import { memoryProfile } from "../src/nara/identity/memory-mode.ts";
import { bindSoul } from "../src/nara/identity/soul.ts";
import { createNara, type Nara } from "../src/nara/nara.ts";
import { parseOptions } from "../src/server/options.ts";
import { createResidentNara } from "../src/server/residents/resident-nara.ts";
import { startServer } from "../src/server/server.ts";
import { mixWithRealSignatures } from "./event-mix.ts";
import { serveParent, startProcess } from "./mesh-processes.ts";
import { printMeasurement } from "./report.ts";
import { measureVerifyRates } from "./verify-rates.ts";

const requiredEvents = 50_000;
/** How much longer it may take than verifying the events alone. */
const maxRatio = 2;
const residents = 5;
/**
 * Events that the residents know together. Each event is known to one resident, except the first
 * hey-there of each nara.
 */
const residentEvents = 100_000;
/** Naras that signed these events. */
const authors = 400;
const nsPerS = 1_000_000_000n;
/**
 * Enough for the events of one resident. As a short memory it fetches few events from the others.
 */
const residentMemory = { ...memoryProfile("short"), maxEvents: 30_000 };

/**
 * Runs the server of the residents in its own process. Reports its port when the residents know all
 * events.
 */
export async function serveResidents(args: readonly string[]): Promise<void> {
  const parsed = parseOptions(args, {});
  if (!parsed.ok || parsed.value.type !== "run") throw new Error("these options are wrong");
  const naras: Nara[] = [];
  const started = await startServer({
    options: parsed.value.options,
    log: () => {},
    pageFolder: "dist/page",
    createResident: (identity, ports) => {
      const nara = createResidentNara({ identity, ports, memory: residentMemory });
      naras.push(nara);
      return nara;
    },
  });
  if (!started.ok) throw new Error(started.refusal);
  const untilNs = createSystemClock().nowNs() - 600n * nsPerS;
  const { events } = await mixWithRealSignatures({
    seed: "boot",
    count: residentEvents,
    naras: authors,
    untilNs,
  });
  while (naras.length < residents) await pauseShortly();
  const introducedNaras = new Set<string>();
  const isFirstHeyThere = ({ kind, emitter }: SyncEvent): boolean =>
    kind === "hey-there" && introducedNaras.size < introducedNaras.add(emitter).size;
  const knownToAll = new Set(events.filter(isFirstHeyThere));
  for (const [at, nara] of naras.entries()) {
    const knownToNara = events.filter(
      (event, index) => knownToAll.has(event) || index % residents === at,
    );
    for (let start = 0; start < knownToNara.length; start += maxBatchEvents) {
      await nara.remember(knownToNara.slice(start, start + maxBatchEvents));
    }
  }
  // The residents start too, and fetch events from each other. The measurement begins after that.
  while (naras.some(({ view }) => view().mesh.lastRecovery === null)) await pauseShortly();
  serveParent(Number(new URL(started.value.url).port), started.value.stop);
}

function pauseShortly(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, 100));
}

export async function reportBoot(): Promise<void> {
  const { rawPerS } = await measureVerifyRates();
  const server = await startProcess("residents", [
    "--port=0",
    "--plaza-tcp=off",
    `--residents=${residents}`,
    "--mesh-ports=26000-26999",
  ]);
  const bootS = (await measureBootMs(server.port)) / 1000;
  await server.stop();
  const baseline = requiredEvents / rawPerS;
  printMeasurement({
    name: `fetching and verifying ${requiredEvents} events from ${residents} residents`,
    figure: bootS,
    unit: "s",
    baseline,
    ratio: bootS / baseline,
    budget: `≤ ${maxRatio}× verifying alone`,
    isWithinBudget: bootS <= maxRatio * baseline,
  });
}

/** The time from the first request to the last event. */
async function measureBootMs(port: number): Promise<number> {
  const shared = {
    clock: createSystemClock(),
    random: createSystemRandom(),
    crypto: await chooseCrypto(globalThis.crypto.subtle),
    log: () => {},
  };
  const identity = createIdentity(bindSoul(new Uint8Array(32).fill(9), "newcomer"), "newcomer");
  const keyPair = shared.crypto.keyPair(identity.soul.seed);
  const openSocket = (url: string, protocol: string | string[]) =>
    new WebSocket(url, protocol, { perMessageDeflate: false }) as unknown as globalThis.WebSocket;
  const mesh = createTunnelClient({
    ...shared,
    url: `ws://127.0.0.1:${port}/tunnel`,
    identity: { name: identity.name, id: identity.id, keyPair },
    openSocket,
  });
  const plaza = createWebSocketPlaza({ url: `ws://127.0.0.1:${port}/mqtt`, openSocket });
  let firstRequestMs: number | undefined;
  const send: MeshSend = (to, request, bounds) => {
    if (request.target === "/events/sync") firstRequestMs ??= performance.now();
    return mesh.send(to, request, bounds);
  };
  const nara = createNara({
    identity,
    memory: memoryProfile("hog"),
    ports: { ...shared, mesh: { ...mesh, send }, plaza },
  });
  const bootTimeMs = await new Promise<number>((resolve, reject) => {
    nara.runtime.ledger.onAdd(() => {
      if (firstRequestMs === undefined || nara.runtime.ledger.count() < requiredEvents) return;
      resolve(performance.now() - firstRequestMs);
    });
    nara.watch(({ mesh: meshView }) => {
      if (meshView === undefined || meshView.lastRecovery === null) return;
      const count = nara.runtime.ledger.count();
      reject(new Error(`only ${count} events arrived: ${explainMissingEvents(nara)}`));
    });
    nara.start();
  });
  await nara.stop();
  mesh.stop();
  return bootTimeMs;
}

function explainMissingEvents({ runtime, view }: Nara): string {
  const drops = runtime.drops.all().map(({ reason, count }) => `${count} ${reason}`);
  return [...drops, `given up ${view().mesh.lastRecovery?.givenUp.join(", ")}`].join(", ");
}
