/**
 * Measures the relay's latency, its throughput, and its memory usage with large responses and with
 * idle tunnels.
 */
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { WebSocket } from "ws";
import { createSystemClock } from "../../src/adapters/clock.ts";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { createTunnelClient, type TunnelClient } from "../../src/adapters/mesh/tunnel-client.ts";
import { createSystemRandom } from "../../src/adapters/random.ts";
import type { MeshHandler } from "../../src/nara/base/ports.ts";
import { createIdentity } from "../../src/nara/identity/identity.ts";
import { bindSoul } from "../../src/nara/identity/soul.ts";
import { limits } from "../../src/server/base/limits.ts";
import { createResidentNara } from "../../src/server/residents/node-host.ts";
import { publicMesh } from "../../tests/server/support/server.ts";
import { median, printMeasurement } from "../support/report.ts";
import { createKeepAliveAgent, sendAsFastAsPossible, sendAtRate } from "./load.ts";
import {
  type ChildProcess,
  responseBody,
  serveParent,
  startProcess,
  startServerWith,
} from "./processes.ts";

/**
 * Lifts the rate limits, because the benchmark sends more requests from one client IP than the
 * relay allows.
 */
const unlimitedRate = { perSecond: 1e9, burst: 1e9 };
const clientIpLimits = {
  ...limits.clientIp,
  requests: unlimitedRate,
  cpuMs: unlimitedRate,
  handlerMs: unlimitedRate,
};

/**
 * The latency that the relay may add, as a ratio to the median of a direct request. If that takes
 * 0.6 ms, the budgets are 0.5 ms and 3 ms.
 */
const latencyBudgets = [
  { percentile: 50, maxRatio: 0.8 },
  { percentile: 99, maxRatio: 5 },
];
const minThroughputShare = 0.65;
const maxTunnelKb = 25;
/** The number of naras over which the requests are spread. */
const naraCount = limits.addresses.capacity;

const routes = ["direct", "socket", "relay"] as const;
type Route = (typeof routes)[number];

const sizes = {
  full: { steadyRequests: 400, fastRequests: 3000, idleTunnels: 2000 },
  small: { steadyRequests: 20, fastRequests: 100, idleTunnels: 50 },
};

export async function reportRelay(isSmall: boolean): Promise<void> {
  const { steadyRequests, fastRequests, idleTunnels } = isSmall ? sizes.small : sizes.full;
  const [relay, direct, socket] = await Promise.all([
    startProcess("relay", isSmall),
    startProcess("direct", isSmall),
    startProcess("socket", isSmall),
  ]);
  try {
    const naras = await Promise.all(
      Array.from({ length: naraCount }, (_, n) =>
        openTunnel(relay, `nara-${n}`, respondWithSuccess),
      ),
    );
    const addresses = naras.flatMap((nara) => nara.address() ?? []);
    const bare = await respondThroughSocket(socket);
    const urls = {
      direct: urlOf(direct),
      socket: urlOf(socket),
      relay: `http://${addresses[0]}/ping`,
    };
    await reportLatency(urls, steadyRequests);
    await reportThroughput(addresses, socket, fastRequests);
    bare.terminate();
    for (const nara of naras) nara.stop();
    await reportIdleTunnels(relay, idleTunnels);
  } finally {
    await Promise.all([relay.stop(), direct.stop(), socket.stop()]);
  }
  // Use a new process, because memory that is still being released would distort the result.
  const freshRelay = await startProcess("relay", isSmall);
  await reportUnreadResponses(freshRelay).finally(freshRelay.stop);
}

/** Runs the relay's server in this child process. */
export async function serveRelay(): Promise<void> {
  const port = await startServerWith(["--residents=0", ...(await publicMesh())], {
    clientIpLimits,
    createResident: (identity, ports) => createResidentNara({ identity, ports }),
  });
  serveParent(port);
}

async function respondWithSuccess() {
  return {
    status: 200,
    headers: new Map([["content-type", "application/json"]]),
    body: responseBody,
  };
}

/** Connects to the minimal relay, and responds to the requests that it forwards. */
async function respondThroughSocket({ port }: ChildProcess): Promise<WebSocket> {
  const bare = new WebSocket(`ws://127.0.0.1:${port}/`, { perMessageDeflate: false });
  await once(bare, "open");
  return bare.on("message", (data: Buffer) =>
    bare.send(Buffer.concat([data.subarray(0, 4), responseBody])),
  );
}

/**
 * Reports the latency that the relay adds to a direct request, at 200 requests per second. A plain
 * WebSocket shows how much of that any tunnel would add.
 */
async function reportLatency(urls: Record<Route, string>, count: number): Promise<void> {
  const agent = createKeepAliveAgent();
  const body = Buffer.from("{}");
  const steady = { perS: 200, count, agent };
  const latenciesMs: Record<Route, number[]> = { direct: [], socket: [], relay: [] };
  for (let round = 0; round < 6; round++) {
    for (const route of routes) {
      const samples = await sendAtRate(urls[route], body, steady);
      // Discard the first round, which opens the connections and warms up the JIT compiler.
      if (round > 0) latenciesMs[route].push(...samples);
    }
  }
  agent.destroy();
  const quantile = (route: Route, share: number): number =>
    latenciesMs[route].toSorted((a, b) => a - b)[Math.floor(latenciesMs[route].length * share)] ??
    NaN;
  for (const { percentile, maxRatio } of latencyBudgets) {
    const addedMs = (route: Route): number =>
      quantile(route, percentile / 100) - quantile("direct", percentile / 100);
    printMeasurement({
      name: `p${percentile} latency added by the relay, compared with a direct request`,
      value: addedMs("relay"),
      unit: "ms",
      baseline: median(latenciesMs.direct),
      budget: { maxRatio },
    });
    console.log(`      a plain WebSocket adds ${addedMs("socket").toFixed(2)} ms`);
  }
}

/**
 * Reports the relay's throughput for small requests. The baseline is a minimal server that forwards
 * them through one WebSocket.
 */
async function reportThroughput(
  addresses: readonly string[],
  socket: ChildProcess,
  count: number,
): Promise<void> {
  const urls = addresses.map((address) => `http://${address}/ping`);
  const agent = createKeepAliveAgent();
  const fast = { parallelRequests: 32, count, agent };
  const body = Buffer.from('{"from":"somebody"}');
  const rates: { readonly relay: number[]; readonly bare: number[] } = { relay: [], bare: [] };
  for (let round = 0; round < 5; round++) {
    rates.bare.push(await sendAsFastAsPossible([urlOf(socket)], body, fast));
    rates.relay.push(await sendAsFastAsPossible(urls, body, fast));
  }
  agent.destroy();
  const [value, baseline] = [median(rates.relay.slice(1)), median(rates.bare.slice(1))];
  printMeasurement({
    name: "small requests through the relay, compared with a plain WebSocket",
    value,
    unit: "/s",
    baseline,
    budget: { minRatio: minThroughputShare },
  });
}

/**
 * Checks that a slow reader cannot exhaust the relay's memory. The relay buffers whole responses,
 * bounded by the memory quota of the client IP. One client requests twice that quota, and reads
 * nothing.
 */
async function reportUnreadResponses(relay: ChildProcess): Promise<void> {
  const mb = 1024 * 1024;
  const body = new Uint8Array(4 * mb);
  const budgetMb = limits.clientIp.memoryBytes / mb;
  const count = (2 * limits.clientIp.memoryBytes) / body.length;
  const nara = await openTunnel(relay, "bob", async () => ({
    status: 200,
    headers: new Map(),
    body,
  }));
  const before = await relay.usedBytes();
  const unread: IncomingMessage[] = [];
  while (unread.length < count) {
    const options = { agent: false, localAddress: "127.0.0.66" };
    const [response] = await once(
      request(`http://${nara.address()}/events/sync`, options).end(),
      "response",
    );
    unread.push(response);
  }
  const value = ((await relay.usedBytes()) - before) / mb;
  for (const response of unread) response.destroy();
  nara.stop();
  printMeasurement({
    name: `buffered for one client IP that reads none of ${count} responses of 4 MB`,
    value,
    unit: "MB",
    budget: { max: budgetMb },
  });
}

/** Reports the memory per idle tunnel. The tunnels come from ten client IPs. */
async function reportIdleTunnels(relay: ChildProcess, count: number): Promise<void> {
  const before = await relay.usedBytes();
  const tunnels: TunnelClient[] = [];
  const batchSize = 50;
  for (let start = 0; start < count; start += batchSize) {
    const opening = Array.from({ length: batchSize }, (_, n) =>
      openTunnel(relay, `idle-${start + n}`, undefined, `127.0.0.${2 + ((start + n) % 10)}`),
    );
    tunnels.push(...(await Promise.all(opening)));
  }
  const value = ((await relay.usedBytes()) - before) / count / 1024;
  for (const tunnel of tunnels) tunnel.stop();
  printMeasurement({
    name: `memory for each of ${count} idle tunnels`,
    value,
    unit: "KB",
    budget: { max: maxTunnelKb },
  });
}

/** Opens a tunnel, and resolves when the relay has assigned the nara a mesh address. */
function openTunnel(
  relay: ChildProcess,
  name: string,
  handler?: MeshHandler,
  localAddress = "127.0.0.1",
): Promise<TunnelClient> {
  const seed = new Uint8Array(32);
  seed.set(Buffer.from(name));
  const { id, soul } = createIdentity(bindSoul(seed, name), name);
  return new Promise((resolve, reject) => {
    const tunnel = createTunnelClient({
      url: `ws://127.0.0.1:${relay.port}/tunnel`,
      identity: { name, id, keyPair: createNobleCrypto().keyPair(soul.seed) },
      clock: createSystemClock(),
      random: createSystemRandom(),
      openSocket: (url, protocol) =>
        new WebSocket(url, protocol, {
          localAddress,
          perMessageDeflate: false,
        }) as unknown as globalThis.WebSocket,
    });
    if (handler !== undefined) tunnel.serve(handler);
    tunnel.onChange(() => {
      if (tunnel.unreachableReason() === undefined) resolve(tunnel);
      else if (tunnel.lastCloseReason() !== "busy")
        reject(new Error(`${name} has no tunnel: ${tunnel.unreachableReason()}`));
    });
  });
}

function urlOf({ port }: ChildProcess): string {
  return `http://127.0.0.1:${port}/ping`;
}
