/** A relay for tests, with normal tunnels, raw sockets, and callers that send exact bytes. */

import { once } from "node:events";
import { type Socket as Connection, connect, createServer } from "node:net";
import { Hono } from "hono";
import { WebSocket as Socket } from "ws";
import { createSystemClock } from "../../adapters/clock.ts";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { createTunnelClient, type TunnelClient } from "../../adapters/mesh/tunnel-client.ts";
import { listen } from "../../adapters/plaza/test-broker.ts";
import { createSystemRandom } from "../../adapters/random.ts";
import type { MeshHandler, MeshHint } from "../../nara/base/mesh-transport.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { answerChallenge } from "../../tunnel/handshake.ts";
import { createEntryRules, type EntryRules } from "../entry/entry-rules.ts";
import { listenOn } from "../entry/listen.ts";
import { readProxyList } from "../entry/sources.ts";
import { createWebServer } from "../web/web-server.ts";
import { createAnnouncedNaras } from "./announced-naras.ts";
import { createMetrics } from "./metrics.ts";
import { createRelayMesh, type RelayMeshParts } from "./relay-mesh.ts";

const crypto = createNobleCrypto();
export const keyOf = (fill: number) => crypto.keyPair(new Uint8Array(32).fill(fill));

/** Entry rules that believe `X-Forwarded-For`, so that a test can send from many sources. */
export function entriesBehindProxy(): EntryRules {
  const proxies = readProxyList("loopback");
  if (!proxies.ok) throw new Error(proxies.refusal);
  return createEntryRules({ ownHosts: ["a"], trustedProxies: proxies.value });
}

/** Ports that programs do not get by chance, on any system. */
const rangePorts = { first: 10_000, last: 32_767 };
const maxRangeLength = 41;

/**
 * Reserves ports of 127.0.0.1 for one test. A server that listens before the first port, until the
 * process ends, keeps all other tests from using the same range.
 */
export async function freeRange(
  length = maxRangeLength,
): Promise<{ readonly first: number; readonly last: number }> {
  for (let mark = rangePorts.first; mark + length <= rangePorts.last; mark += maxRangeLength + 1) {
    const options = { host: "127.0.0.1", port: mark, optionToChange: "" };
    const isReserved = await listenOn(createServer().unref(), options);
    if (isReserved.ok) return { first: mark + 1, last: mark + length };
  }
  throw new Error("all ranges of ports are in use");
}

/** Announced naras, as if their hey_theres had been received on the plaza. */
export function createAnnouncedNarasWith(hints: readonly MeshHint[] = []) {
  const naras = createAnnouncedNaras(() => performance.now(), 1_000);
  for (const hint of hints) naras.keep(hint, 0n);
  return { ...naras, isConnected: () => true, publishChau: () => {} };
}

export interface JoinedNara {
  readonly client: TunnelClient;
  /** Undefined when the relay refused the tunnel. `why` is the reason. */
  readonly address: string | undefined;
  readonly why: string;
}

/** A relay on a free port, without a page and a plaza. */
export async function openTestRelay(parts: Partial<RelayMeshParts> = {}) {
  const clock: Clock = parts.clock ?? createSystemClock();
  const metrics = createMetrics();
  // Callers in tests send `Host: a`.
  const entries = parts.entries ?? createEntryRules({ ownHosts: ["a"], count: metrics.refuse });
  const mesh = createRelayMesh({
    clock,
    random: createSystemRandom(),
    crypto,
    log: () => {},
    host: "127.0.0.1",
    meshHost: undefined,
    addressing: { mode: "ports", range: await freeRange() },
    metrics,
    ...parts,
    entries,
  });
  const server = createWebServer({
    admitTunnel: mesh.admit,
    metrics: mesh.metrics,
    entries,
    pages: new Hono(),
    admit: () => {},
  });
  const connections = new Set<Connection>();
  server.on("connection", (connection) => connections.add(connection));
  const tunnelUrl = `ws://127.0.0.1:${await listen(server)}/tunnel`;
  const clients: TunnelClient[] = [];

  /** @param source the IP address from which it comes, for relays with `entriesBehindProxy`. */
  const join = (
    name: string,
    key: number,
    handler?: MeshHandler,
    source?: string,
  ): Promise<JoinedNara> =>
    new Promise((resolve) => {
      const client = createTunnelClient({
        url: tunnelUrl,
        identity: { name, id: "A1ice", keyPair: keyOf(key) },
        clock,
        random: createSystemRandom(),
        openSocket: (url, protocol) => {
          const headers = source === undefined ? {} : { "x-forwarded-for": source };
          return new Socket(url, protocol, { headers }) as unknown as WebSocket;
        },
      });
      if (handler !== undefined) client.serve(handler);
      clients.push(client);
      client.onChange(() => {
        const why = client.trouble();
        resolve({ client, why, address: why === "" ? client.address() : undefined });
      });
    });
  /**
   * Opens a socket without answering the challenge. Gives access to the challenge, and to the
   * reason when the relay closes it.
   */
  const connectRaw = async (host?: string) => {
    const headers = host === undefined ? {} : { headers: { host } };
    const socket = new Socket(tunnelUrl, "nara-tunnel", headers);
    socket.on("error", () => {});
    const closed = once(socket, "close").then(([code, reason]) => `${code} ${String(reason)}`);
    const challenge = once(socket, "message").then(([data]) => String(data));
    return { socket, closed, challenge };
  };
  /** Opens a real tunnel whose frames the test writes itself. */
  const openRawTunnel = async (name: string, key: number) => {
    const { socket, closed, challenge: text } = await connectRaw();
    socket.send(answerOf(await text, name, key, msOf(clock.nowNs())));
    const [welcome] = await once(socket, "message");
    const { address } = JSON.parse(String(welcome)) as { address: string };
    return { socket, closed, address };
  };
  const refusals = (reason: string): number => {
    const line = mesh
      .metrics()
      .split("\n")
      .find((textLine) =>
        textLine.startsWith(`nara_relay_refusals_total{reason=${JSON.stringify(reason)}}`),
      );
    return Number(line?.split(" ").at(-1) ?? 0);
  };
  const gauge = (name: string): number => {
    const line = mesh
      .metrics()
      .split("\n")
      .find((textLine) => textLine.startsWith(`nara_relay_${name} `));
    return Number(line?.split(" ").at(-1) ?? Number.NaN);
  };
  return {
    mesh,
    clock,
    tunnelUrl,
    join,
    connectRaw,
    openRawTunnel,
    refusals,
    gauge,
    stop: async () => {
      for (const client of clients) client.stop();
      await mesh.stop();
      server.close();
      for (const connection of connections) connection.destroy();
    },
  };
}
export type TestRelay = Awaited<ReturnType<typeof openTestRelay>>;

/** The correct answer to a challenge. */
export function answerOf(challenge: string, name: string, key: number, nowMs: number): string {
  const identity = { name, id: "A1ice", keyPair: keyOf(key) };
  const { host } = JSON.parse(challenge) as { host: string };
  const answer = answerChallenge(challenge, identity, host, nowMs);
  if (!answer.ok) throw new Error(answer.refusal);
  return answer.value;
}

export const echo: MeshHandler = async (request) => ({
  status: 200,
  headers: new Map([
    ["x-nara-name", "zoë"],
    ["x-heard", "not carried"],
    ["content-type", "text/plain"],
  ]),
  body: Buffer.from(
    `${request.method} ${request.target} ${request.headers.get("x-nara-name")} ${request.body.length}`,
  ),
});

/** The JSON with which this nara answers `/ping`. */
export const pingAnswerOf = (name: string, key: number): string => {
  const publicKey = Buffer.from(keyOf(key).publicKey).toString("base64");
  return `{"from":"${name}","mesh_ip":"","public_key":"${publicKey}","t":1}\n`;
};

/** Sends bytes to an address and returns everything that is received until the connection ends. */
export async function sendRaw(address: string | undefined, text: string): Promise<string> {
  const [host = "", port] = (address ?? "").split(":");
  const socket = connect(Number(port), host);
  const received: Buffer[] = [];
  socket.on("data", (bytes) => received.push(bytes));
  socket.on("error", () => {});
  socket.write(text, "latin1");
  await new Promise((resolve) => socket.once("close", resolve));
  return Buffer.concat(received).toString("latin1");
}
export const statusOf = (received: string): string => received.slice(9, 12);

/** Waits until a condition is true. The test's own timeout ends a wait that takes too long. */
export async function waitUntil(holds: () => boolean): Promise<void> {
  while (!holds()) await new Promise(setImmediate);
}
