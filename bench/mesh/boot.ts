/**
 * Measures boot recovery: how long a new nara without bootstrap peers takes to fetch and verify
 * 50,000 events from five residents of a server, through the relay.
 */
import { WebSocket } from "ws";
import { createSystemClock } from "../../src/adapters/clock.ts";
import { chooseCrypto } from "../../src/adapters/crypto/web-crypto.ts";
import { createTunnelClient } from "../../src/adapters/mesh/tunnel-client.ts";
import { createWebSocketPlaza } from "../../src/adapters/plaza/mqtt-web-socket.ts";
import { createSystemRandom } from "../../src/adapters/random.ts";
import { type AppNara, createAppNara } from "../../src/app/app-nara.ts";
import { hpke } from "../../src/app/base/hpke.ts";
import { maxSyncEvents } from "../../src/nara/base/limits.ts";
import type { MeshSend } from "../../src/nara/base/ports.ts";
import type { SyncEvent } from "../../src/nara/events/sync-event.ts";
import { memoryProfile } from "../../src/nara/identity/host.ts";
import { createIdentity } from "../../src/nara/identity/identity.ts";
import { bindSoul } from "../../src/nara/identity/soul.ts";
import { alreadyChecked } from "../../src/nara/ledger/event-trust.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { historyService } from "../../src/nara/services/history/history.ts";
import { storesEvent } from "../../src/nara/trust/personality-filter.ts";
import { createResidentNara } from "../../src/server/residents/node-host.ts";
import { mixWithRealSignatures } from "../support/event-mix.ts";
import { rawClaims, rawVerify } from "../support/raw-verify.ts";
import { printMeasurement } from "../support/report.ts";
import { waitUntil } from "../support/wait-until.ts";
import { serveParent, startProcess, startServerWith } from "./processes.ts";

/**
 * `mixed` events are generated and signed by `authors` naras. Over a quarter of the events are
 * shareable (`isShareable`) and are distributed over the residents, which gives twice the
 * `required` number.
 */
const sizes = {
  full: { required: 50_000, mixed: 370_000, authors: 400 },
  small: { required: 2_000, mixed: 15_000, authors: 50 },
};
/** Maximum ratio between the recovery time and the time of signature verification alone. */
const maxRatio = 2;
const residents = 5;
const nsPerS = 1_000_000_000n;
/**
 * The capacity is enough for one resident's share of the events. The mode is "short", so that the
 * residents fetch few events from each other.
 */
const residentMemory = { ...memoryProfile("short"), maxEvents: 50_000 };

/**
 * Runs the residents' server in this child process. Reports the port to the parent once the
 * residents hold all events.
 */
export async function serveResidents(isSmall: boolean): Promise<void> {
  const untilNs = createSystemClock().nowNs() - 600n * nsPerS;
  const { mixed, authors } = isSmall ? sizes.small : sizes.full;
  const only = (event: SyncEvent): boolean => event.kind === "hey-there" || isShareable(event);
  const mix = { seed: "boot", count: mixed, naras: authors, untilNs, only };
  const { events } = await mixWithRealSignatures(mix);
  const naras: Nara[] = [];
  const options = [`--residents=${residents}`];
  const port = await startServerWith(options, {
    createResident: (identity, ports) => {
      const nara = createResidentNara({ identity, ports, memory: residentMemory });
      naras.push(nara);
      return nara;
    },
  });
  await waitUntil("all residents have started", () => naras.length === residents);
  const introduced = new Set<string>();
  const isFirstHeyThere = ({ kind, emitter }: SyncEvent): boolean => {
    if (kind !== "hey-there" || introduced.has(emitter)) return false;
    introduced.add(emitter);
    return true;
  };
  // Every resident gets the keys of the authors, and two of them get each other event. A nara pages
  // through the history of only two peers, so any two residents must know enough events.
  const keys = events.filter(isFirstHeyThere);
  const others = events.filter(isShareable);
  for (const [residentIndex, nara] of naras.entries()) {
    await nara.restoreEvents(keys);
    fill(
      nara,
      others.filter((_, index) => (index + residentIndex) % residents < 2),
    );
  }
  // The residents run their own boot recovery from each other. A full-size measurement waits until
  // that has finished.
  const hasRecovered = ({ runtime }: Nara): boolean =>
    runtime.apiOf(historyService).lastRecovery() !== null;
  await waitUntil("the residents have recovered", () => isSmall || naras.every(hasRecovered));
  serveParent(port);
}

export async function reportBoot(isSmall: boolean): Promise<void> {
  const { required } = isSmall ? sizes.small : sizes.full;
  const baseline = await measureVerifyingS(required);
  const server = await startProcess("residents", isSmall);
  const bootS = (await measureBootMs(server.port, required).finally(server.stop)) / 1000;
  printMeasurement({
    name: `fetching ${required} events, compared with only verifying them`,
    value: bootS,
    unit: "s",
    baseline,
    budget: { maxRatio },
  });
}

/**
 * Returns whether every nara stores the event and shares it with others. This excludes:
 * - observations, which are not shared if their author is untrusted (ledger/event-store.ts);
 * - pings, hey_theres and chaus, because a ledger retains only the newest of each nara;
 * - social events that some personalities ignore, because the residents' personalities are random.
 */
function isShareable(event: SyncEvent): boolean {
  const pickiest = { agreeableness: 100, sociability: 0, chill: 100 };
  return (event.kind === "social" || event.kind === "seen") && storesEvent(pickiest, event);
}

/**
 * Adds events to a ledger without verifying them. Verification can take minutes, and after five, a
 * nara forgets authors that have long been absent.
 * @throws if the nara would not share all of them.
 */
function fill({ name, runtime }: Nara, events: readonly SyncEvent[]): void {
  for (const event of events) runtime.ledger.add(alreadyChecked(event));
  const offered = new Set(Array.from(runtime.ledger.sharedSamplePool(), ({ id }) => id));
  const missing = events.filter(({ id }) => !offered.has(id)).length;
  if (missing > 0) throw new Error(`${name} does not share ${missing} of ${events.length} events`);
}

async function measureVerifyingS(count: number): Promise<number> {
  const claims = await rawClaims(await mixWithRealSignatures({ seed: "raw", count, naras: 50 }));
  const startMs = performance.now();
  for (let start = 0; start < count; start += maxSyncEvents) {
    await rawVerify(claims.slice(start, start + maxSyncEvents));
  }
  return (performance.now() - startMs) / 1000;
}

/**
 * Starts a new nara, and returns the time from its first sync request until it holds `required`
 * events.
 */
async function measureBootMs(port: number, required: number): Promise<number> {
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
  const nara = createAppNara({
    hpke,
    identity,
    memory: memoryProfile("hog"),
    // Hide the bootstrap peers, because a nara that has them fetches only the latest events, not
    // the history.
    ports: { ...shared, mesh: { ...mesh, send, bootstrapPeers: () => [] }, plaza },
  });
  return new Promise<number>((resolve, reject) => {
    nara.runtime.ledger.onAdd(() => {
      if (firstRequestMs === undefined || nara.runtime.ledger.count() < required) return;
      resolve(performance.now() - firstRequestMs);
    });
    nara.watch(({ mesh: meshView }) => {
      if (meshView === undefined || meshView.lastRecovery === null) return;
      const count = nara.runtime.ledger.count();
      reject(new Error(`only ${count} events arrived: ${explainMissingEvents(nara)}`));
    });
    nara.start();
  }).finally(async () => {
    await nara.stop();
    mesh.stop();
  });
}

function explainMissingEvents({ runtime, view }: AppNara): string {
  const drops = runtime.drops.all().map(({ reason, count }) => `${count} ${reason}`);
  return [...drops, `responses from ${view().mesh.lastRecovery?.sources.join(", ")}`].join(", ");
}
