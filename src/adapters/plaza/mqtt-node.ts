/** Implements the `Plaza` port for Node: an MQTT connection over TCP, TLS or WebSocket. */

import { connect as connectTcp, isIP } from "node:net";
import { Duplex } from "node:stream";
import { connect as connectTls } from "node:tls";
import type { Plaza, PlazaError } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { requireMqttClient, webSockets } from "../commonjs.ts";
import {
  type BrokerConnection,
  createMqttPlaza,
  describeNodeSocketError,
  describeWebSocketClose,
} from "./mqtt-plaza.ts";
import { createPacketSplitter } from "./packet-splitter.ts";
import { type PlazaUrl, parsePlazaUrl } from "./plaza-url.ts";

export interface NodePlazaOptions {
  /** `mqtt://`, `mqtts://`, `ws://` or `wss://`. */
  readonly url: string;
  /** `user` and `password` override the credentials in the URL. */
  readonly user?: string | undefined;
  readonly password?: string | undefined;
  /** Additional headers for the handshake of a WebSocket. */
  readonly headers?: Readonly<Record<string, string>>;
  /** Set to false to disable TLS certificate verification. */
  readonly rejectUnauthorized?: boolean;
}

/** Creates a plaza without connecting to it. Returns an error if the URL is invalid. */
export function createNodePlaza(settings: NodePlazaOptions): Result<Plaza> {
  const parsed = parsePlazaUrl(settings.url);
  if (!parsed.ok) return parsed;
  const url = parsed.value;
  const insecure = settings.rejectUnauthorized === false;
  const { headers = {} } = settings;
  const isWebSocket = url.scheme === "ws" || url.scheme === "wss";
  if (!isWebSocket && Object.keys(headers).length > 0)
    return err("headers need an address that begins with ws:// or wss://");
  return ok(
    createMqttPlaza({
      address: url.address,
      user: settings.user ?? url.user,
      password: settings.password ?? url.password,
      clientClass: requireMqttClient(),
      openConnection: () =>
        withPacketSplitter(
          isWebSocket ? openWebSocket(url, insecure, headers) : openSocket(url, insecure),
        ),
    }),
  );
}

/** Timeout for opening the socket. It equals the timeout of the MQTT handshake in mqtt-plaza.ts. */
const openTimeoutMs = 10_000;

/**
 * Maximum size of a WebSocket message. One message may contain several MQTT packets, each with a
 * payload of up to 256 KB.
 */
const maxMessageBytes = 4 * 1024 * 1024;

type NodeConnection = BrokerConnection & { readonly stream: Duplex };

/** Passes on only the packets that are safe for mqtt.js, and closes the connection at any other. */
function withPacketSplitter({ stream: socket, explain }: NodeConnection): BrokerConnection {
  const split = createPacketSplitter();
  let violation: PlazaError | undefined;
  // A failed write also closes the socket, whose error `explain` reports.
  const stream = new Duplex({
    read: () => socket.resume(),
    writev: (chunks, done) =>
      socket.write(Buffer.concat(chunks.map(({ chunk }) => chunk)), () => done()),
    final: (done) => socket.end(() => done()),
    destroy(error, done) {
      if (socket.closed) done(error);
      else socket.once("close", () => done(error)).destroy();
    },
  });
  socket.on("data", (chunk: Buffer) => {
    const packets = split(chunk);
    if (!packets.ok) {
      violation = {
        code: "closed",
        detail: `the broker has violated the protocol: ${packets.error}`,
      };
      socket.destroy();
    } else for (const packet of packets.value) if (!stream.push(packet)) socket.pause();
  });
  socket.once("close", () => stream.push(null));
  stream.once("end", () => stream.destroy());
  return { stream, explain: async () => violation ?? explain() };
}

/**
 * Opens a TCP or TLS connection.
 * @param insecure disables certificate verification
 */
function openSocket(url: PlazaUrl, insecure: boolean): NodeConnection {
  const { host, port } = url;
  const secure = url.scheme === "mqtts";
  const socket = secure
    ? connectTls({
        host,
        port,
        rejectUnauthorized: !insecure,
        ...(isIP(host) === 0 ? { servername: host } : {}),
      })
    : connectTcp({ host, port });
  socket.setNoDelay(true);
  let socketError: Error | undefined;
  socket.on("error", (error) => {
    socketError ??= error;
  });
  socket.setTimeout(openTimeoutMs, () =>
    socket.destroy(Object.assign(new Error("connect timeout"), { code: "ETIMEDOUT" })),
  );
  socket.once(secure ? "secureConnect" : "connect", () => socket.setTimeout(0));
  return {
    stream: socket,
    explain: async () => socketError && describeNodeSocketError(socketError, url.address),
  };
}

function openWebSocket(
  url: PlazaUrl,
  insecure: boolean,
  headers: Readonly<Record<string, string>>,
): NodeConnection {
  const socket = new webSockets.WebSocket(url.address + url.query, ["mqtt"], {
    rejectUnauthorized: !insecure,
    headers,
    handshakeTimeout: openTimeoutMs,
    ...messageLimits(maxMessageBytes),
  });
  let socketError: Error | undefined;
  let closeReason: PlazaError | undefined;
  let upgradeError: PlazaError | undefined;
  let isOpen = false;
  socket.once("unexpected-response", (_request, { statusCode }) => {
    const detail = `${url.address} rejected the WebSocket upgrade (HTTP ${statusCode})`;
    upgradeError = { code: "closed", detail };
    socket.terminate();
  });
  socket.once("open", () => {
    isOpen = true;
  });
  socket.once("error", (error) => {
    socketError ??= error;
  });
  socket.once("close", (code, reason) => {
    closeReason = describeWebSocketClose({ code, reason: reason.toString() }, isOpen, url.address);
  });
  const stream = webSockets.createWebSocketStream(socket);
  stream.on("error", () => {});
  stream.on("end", () => stream.destroy());
  return {
    stream,
    explain: async () =>
      upgradeError ??
      (socketError === undefined ? closeReason : describeNodeSocketError(socketError, url.address)),
  };
}

/**
 * Returns the maximum number of chunks (WebSocket fragments or socket reads) in one message.
 *
 * ws buffers the chunks until the message is complete, with an overhead of about 200 bytes each, so
 * tiny chunks could exhaust memory. Well-behaved peers send a single fragment, in TCP segments of
 * usually at least 536 bytes (RFC 9293 §3.7.1). The limit assumes half that size, because a proxy
 * may split segments.
 */
const maxMessageChunks = (maxMessageBytes: number): number => Math.ceil(maxMessageBytes / 256);

/** Returns the ws options that limit the size and the number of chunks of one WebSocket message. */
export const messageLimits = (maxMessageBytes: number) => ({
  maxPayload: maxMessageBytes,
  maxFragments: maxMessageChunks(maxMessageBytes),
  maxBufferedChunks: maxMessageChunks(maxMessageBytes),
});
