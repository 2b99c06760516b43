/**
 * Test clients for a server's relay: naras with a tunnel, raw tunnels whose frames the test writes,
 * and plain HTTP and TCP clients.
 */

import { createHash } from "node:crypto";
import { once } from "node:events";
import { type IncomingMessage, type OutgoingHttpHeaders, request } from "node:http";
import { connect, type Socket as TcpSocket } from "node:net";
import { buffer } from "node:stream/consumers";
import { connectAsync } from "mqtt";
import { expect, vi } from "vitest";
import { WebSocket as Socket } from "ws";
import { createSystemClock } from "../../../src/adapters/clock.ts";
import { createNobleCrypto } from "../../../src/adapters/crypto/noble-crypto.ts";
import { createTunnelClient } from "../../../src/adapters/mesh/tunnel-client.ts";
import { createSystemRandom } from "../../../src/adapters/random.ts";
import type { MeshHandler, MeshRequest } from "../../../src/nara/base/ports.ts";
import { encodeBase64 } from "../../../src/nara/codec/base64.ts";
import { heyThereTopic } from "../../../src/nara/events/presence.ts";
import {
  encodeSyncEvent,
  newSyncEvent,
  signSyncEvent,
} from "../../../src/nara/events/sync-event.ts";
import { privateHost } from "../../../src/nara/mesh/wire/protocol.ts";
import {
  decodeFrame,
  encodeFrame,
  type RequestHead,
  type TunnelFrame,
} from "../../../src/tunnel/frames.ts";
import { respondToChallenge, type VillagePreference } from "../../../src/tunnel/handshake.ts";
import { tunnelVersion } from "../../../src/tunnel/version.ts";
import { startServer } from "./server.ts";

const crypto = createNobleCrypto();
const clock = createSystemClock();
const digestOf = (text: string): Buffer => createHash("sha256").update(text).digest();

/**
 * Derives a key seed from a name. A test nara uses the key of its own name, unless the test sets
 * `keyOwner`.
 */
export const seedOf = (owner: string) => new Uint8Array(digestOf(owner));
export const keyPairOf = (owner: string) => crypto.keyPair(seedOf(owner));
export const keyOf = (owner: string): string => encodeBase64(keyPairOf(owner).publicKey);
const identityOf = (name: string, owner: string) => ({
  name,
  id: "A1ice",
  keyPair: keyPairOf(owner),
});

/** Derives a loopback address from a name, so that each nara has its own client IP. */
export function clientIpOf(name: string): string {
  const digest = digestOf(name);
  return `127.${[0, 1, 2].map((index) => 100 + (digest.readUInt8(index) % 150)).join(".")}`;
}

export const until = <Value>(check: () => Value | Promise<Value>, timeout = 60_000) =>
  vi.waitUntil(check, { timeout, interval: 25 });

export function challengeResponseTo(
  challenge: string,
  name: string,
  owner = name,
  villagePreference?: VillagePreference,
): string {
  const { host } = JSON.parse(challenge) as { host: string };
  const response = respondToChallenge(
    challenge,
    identityOf(name, owner),
    host,
    Date.now(),
    villagePreference,
  );
  if (!response.ok) throw new Error(response.error);
  return response.value;
}

export const pingResponseOf = (name: string, owner = name): string =>
  `${JSON.stringify({ from: name, mesh_ip: "", public_key: keyOf(owner), t: 1 })}\n`;

export function heyThereOf(name: string, address: string, owner = name, signer = owner): string {
  const payload = { From: name, PublicKey: keyOf(owner), MeshIP: address };
  const event = newSyncEvent("hey-there", clock.nowNs(), payload);
  return encodeSyncEvent(signSyncEvent(event, name, keyPairOf(signer)));
}

/** Returns a correctly signed hey_there whose key ends in a line break, which base64 ignores. */
export function nonCanonicalHeyThereOf(name: string): string {
  const event = newSyncEvent("hey-there", clock.nowNs(), {
    From: name,
    PublicKey: `${keyOf(name)}\n`,
  });
  return encodeSyncEvent(signSyncEvent(event, name, keyPairOf(name)));
}

export function chauOf(name: string, owner = name, signer = owner): string {
  const event = newSyncEvent("chau", clock.nowNs(), { From: name, PublicKey: keyOf(owner) });
  return encodeSyncEvent(signSyncEvent(event, name, keyPairOf(signer)));
}

export const requestFrame = (
  id: number,
  head: RequestHead,
  body: Uint8Array = new Uint8Array(),
  chunkedBytes = 0,
): TunnelFrame => ({ type: "request", id, head, body, chunkedBytes });

export interface JoinOptions {
  readonly keyOwner?: string;
  readonly from?: string;
  /** By default, the nara joins the first village. */
  readonly villagePreference?: VillagePreference;
  /** By default, the nara responds to every request with its name. */
  readonly handler?: MeshHandler;
}

export async function startRelay(
  options: readonly string[] = [],
  overrides: Parameters<typeof startServer>[1] = {},
) {
  const server = await startServer(
    overrides.command ? options : ["--metrics", ...options],
    overrides,
  );
  const address = `127.0.0.1:${server.port}`;
  const tunnelUrl = `ws://${address}/tunnel`;
  const stops: (() => void)[] = [];

  /** The mesh port leads to every nara of the first village, even if it may not announce that. */
  const reachableAt = (given: string, village: number): string =>
    village === 1 && options.includes("--mesh-port")
      ? given.replace(privateHost, `127.0.0.1:${options[options.indexOf("--mesh-port") + 1]}`)
      : given;

  /** Opens a WebSocket to `/tunnel`. `closed` resolves with the close code and reason. */
  const connectRaw = (from: string, headers: Readonly<Record<string, string>> = {}) => {
    const socket = new Socket(`${tunnelUrl}?version=${tunnelVersion}`, "nara-tunnel", {
      localAddress: from,
      headers,
    });
    socket.on("error", () => {});
    stops.push(() => socket.terminate());
    const closed = new Promise<string>((resolve) => {
      socket.once("close", (code, reason) => resolve(`${code} ${reason}`));
    });
    const nextText = () =>
      new Promise<string>((resolve) => socket.once("message", (data) => resolve(String(data))));
    return { socket, closed, nextText, challenge: nextText() };
  };

  /**
   * Responds to the challenge. `outcome` is the welcome message, or the close code and reason of a
   * rejection.
   */
  const handshake = async (
    name: string,
    { keyOwner = name, from = clientIpOf(name), villagePreference }: JoinOptions = {},
  ) => {
    const raw = connectRaw(from);
    const welcome = raw.challenge.then((challenge) => {
      raw.socket.send(challengeResponseTo(challenge, name, keyOwner, villagePreference));
      return raw.nextText();
    });
    return { ...raw, outcome: await Promise.race([welcome, raw.closed]) };
  };

  /** Opens a tunnel whose frames the test writes and reads itself. */
  const openRawTunnel = async (name: string, settings: JoinOptions = {}) => {
    const { socket, closed, outcome } = await handshake(name, settings);
    expect(outcome).toMatch(/^\{/);
    const frames: TunnelFrame[] = [];
    socket.on("message", (bytes: Buffer) => {
      const frame = decodeFrame(bytes);
      if (frame.ok) frames.push(frame.value);
    });
    const sendFrames = (...outgoing: readonly TunnelFrame[]): void => {
      for (const frame of outgoing) socket.send(encodeFrame(frame));
    };
    const welcome = JSON.parse(outcome) as {
      address: string;
      village: number;
      session: string;
      guides: { name: string; key: string }[];
    };
    return {
      socket,
      closed,
      frames,
      sendFrames,
      ...welcome,
      address: reachableAt(welcome.address, welcome.village),
    };
  };

  /** Connects a nara with the page's tunnel client. The client stops instead of reconnecting. */
  const join = async (name: string, settings: JoinOptions = {}) => {
    const { keyOwner = name, from = clientIpOf(name) } = settings;
    const client = createTunnelClient({
      url: tunnelUrl,
      inVillage: settings.villagePreference,
      identity: identityOf(name, keyOwner),
      seed: seedOf(keyOwner),
      clock,
      random: createSystemRandom(),
      openSocket: (url, protocol) =>
        new Socket(url, protocol, { localAddress: from }) as unknown as WebSocket,
    });
    stops.push(client.stop);
    client.serve(
      settings.handler ??
        (async () => ({ status: 200, headers: new Map(), body: Buffer.from(name) })),
    );
    await new Promise<void>((resolve) =>
      client.onChange(() => client.lastCloseReason() === "busy" || resolve()),
    );
    expect(client.unreachableReason()).toBeUndefined();
    client.onChange(() => {
      if (client.unreachableReason() !== undefined) queueMicrotask(client.stop);
    });

    const send = (to: string, overrides: Partial<MeshRequest> = {}) =>
      client.send(
        `http://${to}`,
        {
          method: "GET",
          target: "/coordinates",
          headers: new Map(),
          body: new Uint8Array(),
          ...overrides,
        },
        { deadlineMs: 100_000, maxBodyBytes: 8 * 1024 * 1024 },
      );
    /** Sends a request, and resolves with "STATUS BODY" or with "ERROR TYPE: MESSAGE". */
    const fetchText = async (to: string, overrides: Partial<MeshRequest> = {}): Promise<string> => {
      const response = await send(to, overrides);
      if (!response.ok) return `${response.error.type}: ${response.error.message}`;
      return `${response.value.status} ${Buffer.from(response.value.body)}`;
    };
    return {
      client,
      server: client.server,
      address: reachableAt(client.address() ?? "", client.village()),
      send,
      fetchText,
    };
  };

  /** Returns the sum of all series of the metric `nara_relay_NAME`, regardless of their labels. */
  const metric = async (name: string): Promise<number> => {
    const { text } = await httpRequest(address, { path: "/metrics" });
    const lines = text.matchAll(new RegExp(`^nara_relay_${name}(?:\\{.*\\})? (\\S+)$`, "gm"));
    return [...lines].reduce((sum, [, value]) => sum + Number(value), 0);
  };

  const connectToPlaza = () => connectAsync(`ws://${address}/mqtt`, { reconnectPeriod: 0 });
  /** Uses the MQTT port if there is one, because only Go naras may state addresses of their own. */
  const publishHeyThere = async (text: string): Promise<void> => {
    const plaza = await (server.mqttPort
      ? connectAsync(`mqtt://127.0.0.1:${server.mqttPort}`, { reconnectPeriod: 0 })
      : connectToPlaza());
    await plaza.publishAsync(heyThereTopic, text, { qos: 1 });
    await plaza.endAsync();
  };
  /** Announces new naras on the plaza, and waits until the relay knows their addresses. */
  const announce = async (addressesByName: Readonly<Record<string, string>>): Promise<void> => {
    await until(() => metric("plaza_connected"));
    const naras = Object.entries(addressesByName);
    const expected = (await metric("announcements")) + naras.length;
    await Promise.all(
      naras.map(([name, meshAddress]) => publishHeyThere(heyThereOf(name, meshAddress))),
    );
    await until(async () => (await metric("announcements")) >= expected);
  };

  const stop = async (): Promise<void> => {
    for (const stopClient of stops) stopClient();
    await server.stop();
  };
  return {
    server,
    address,
    connectRaw,
    handshake,
    openRawTunnel,
    reachableAt,
    join,
    metric,
    connectToPlaza,
    publishHeyThere,
    announce,
    stop,
  };
}
export type RunningRelay = Awaited<ReturnType<typeof startRelay>>;
export type JoinedNara = Awaited<ReturnType<RunningRelay["join"]>>;

export interface HttpRequestOptions {
  readonly method?: string;
  readonly path?: string;
  readonly headers?: OutgoingHttpHeaders;
  readonly body?: Uint8Array;
  readonly from?: string;
}

/** Sends one HTTP request to `[label@]host:port` over a new connection. */
export async function httpRequest(
  address: string,
  { body, from, ...settings }: HttpRequestOptions = {},
) {
  const sent = request(`http://${address}`, { agent: false, localAddress: from, ...settings });
  sent.on("error", () => {}).end(body);
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  const bytes = await buffer(response);
  return { status: response.statusCode, headers: response.headers, bytes, text: String(bytes) };
}

/** Returns the header lines with which a raw request on the mesh port reaches this nara. */
export const headersFor = (label: string): string =>
  `Host: localhost\r\nAuthorization: Basic ${btoa(`${label}:`)}\r\n`;

/** Opens a connection that stays half open when the server ends its side. */
export function dial(address: string, from: string): TcpSocket {
  const { hostname, port } = new URL(`http://${address}`);
  const options = { host: hostname, port: Number(port), localAddress: from };
  return connect({ ...options, allowHalfOpen: true, noDelay: true }).on("error", () => {});
}

/** Resolves with everything that the server sends until it ends the connection. */
export function readToEnd(socket: TcpSocket): Promise<string> {
  let received = "";
  socket.setEncoding("latin1").on("data", (text) => {
    received += text;
  });
  return new Promise((resolve) => {
    socket.once("end", () => socket.destroy()).once("close", () => resolve(received));
  });
}

export function sendRaw(address: string, text: string): Promise<string> {
  const socket = dial(address, clientIpOf(text));
  socket.write(text, "latin1");
  return readToEnd(socket);
}
