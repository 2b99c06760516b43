/** Connects to a plaza from Node, over TCP, TLS or WebSocket. */

import { connect as connectTcp, isIP } from "node:net";
import { connect as connectTls } from "node:tls";
import { createWebSocketStream, WebSocket } from "ws";
import { accept, type Outcome } from "../../nara/base/outcome.ts";
import type { Plaza } from "../../nara/base/ports.ts";
import {
  type BrokerConnection,
  createMqttPlaza,
  reasonOfHttpAnswer,
  reasonOfNodeSocket,
  reasonOfWebSocket,
} from "./mqtt-plaza.ts";
import { type PlazaUrl, parsePlazaUrl } from "./plaza-url.ts";

export interface NodePlazaSettings {
  /** `mqtt://`, `mqtts://`, `ws://` or `wss://`. */
  readonly url: string;
  /** User and password are used instead of those in the URL. */
  readonly user?: string | undefined;
  readonly password?: string | undefined;
  /** False accepts any certificate. */
  readonly rejectUnauthorized?: boolean;
}

/** Refuses an invalid URL. */
export function createNodePlaza(settings: NodePlazaSettings): Outcome<Plaza> {
  const parsed = parsePlazaUrl(settings.url);
  if (!parsed.ok) return parsed;
  const url = parsed.value;
  const insecure = settings.rejectUnauthorized === false;
  return accept(
    createMqttPlaza({
      address: url.address,
      user: settings.user ?? url.user,
      password: settings.password ?? url.password,
      writeCache: true,
      openConnection: () =>
        url.scheme === "ws" || url.scheme === "wss"
          ? openWebSocket(url, insecure)
          : openSocket(url, insecure),
    }),
  );
}

/** As long as the MQTT handshake that follows may take (mqtt-plaza.ts). */
const openTimeoutMs = 10_000;

/** Size of one WebSocket message. It may contain several packets; naras accept up to 256 KB in each. */
const maxMessageBytes = 4 * 1024 * 1024;

/** @param insecure accepts any certificate */
function openSocket(url: PlazaUrl, insecure: boolean): BrokerConnection {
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
  let fault: Error | undefined;
  socket.on("error", (error) => {
    fault ??= error;
  });
  socket.setTimeout(openTimeoutMs, () =>
    socket.destroy(Object.assign(new Error("no answer in time"), { code: "ETIMEDOUT" })),
  );
  socket.once(secure ? "secureConnect" : "connect", () => socket.setTimeout(0));
  return { stream: socket, explain: async () => fault && reasonOfNodeSocket(fault, url.address) };
}

function openWebSocket(url: PlazaUrl, insecure: boolean): BrokerConnection {
  const socket = new WebSocket(url.address + url.query, ["mqtt"], {
    rejectUnauthorized: !insecure,
    handshakeTimeout: openTimeoutMs,
    ...messageBounds(maxMessageBytes),
  });
  let fault: Error | undefined;
  let closeReason: string | undefined;
  let refusal: string | undefined;
  let isOpen = false;
  socket.once("unexpected-response", (_request, { statusCode }) => {
    refusal = reasonOfHttpAnswer(statusCode, url.address);
    socket.terminate();
  });
  socket.once("open", () => {
    isOpen = true;
  });
  socket.once("error", (error) => {
    fault ??= error;
  });
  socket.once("close", (code, reason) => {
    closeReason = reasonOfWebSocket({ code, reason: reason.toString() }, isOpen, url.address);
  });
  const stream = createWebSocketStream(socket);
  stream.on("error", () => {});
  stream.on("end", () => stream.destroy());
  return {
    stream,
    explain: async () =>
      refusal ?? (fault === undefined ? closeReason : reasonOfNodeSocket(fault, url.address)),
  };
}

/**
 * The largest number of pieces of a message: fragments, or reads from the socket. ws keeps a list of them
 * until the message is complete, and each takes about 200 bytes. Honest programs send one fragment, and
 * TCP segments usually have at least 536 bytes (RFC 9293 §3.7.1). Half of that leaves room for segments
 * that a proxy has split.
 */
const maxMessagePieces = (maxMessageBytes: number): number => Math.ceil(maxMessageBytes / 256);

/** Options of ws that bound one WebSocket message, in bytes and in pieces. */
export const messageBounds = (maxMessageBytes: number) => ({
  maxPayload: maxMessageBytes,
  maxFragments: maxMessagePieces(maxMessageBytes),
  maxBufferedChunks: maxMessagePieces(maxMessageBytes),
});
