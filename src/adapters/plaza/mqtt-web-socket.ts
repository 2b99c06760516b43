/** Implements the `Plaza` port for browsers: MQTT over the standard WebSocket API. */

import type { Duplex, Writable } from "node:stream";
import { concatBytes } from "@noble/hashes/utils.js";
import type { Plaza, PlazaClosed } from "../../nara/base/ports.ts";
import { err } from "../../nara/base/result.ts";
import { waitAtMost } from "../../nara/base/retry.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { parseBusyReason } from "../../tunnel/busy-reason.ts";
import type { ClientSocket } from "../client-socket.ts";
import { after } from "../clock.ts";
import {
  type BrokerConnection,
  createMqttPlaza,
  describeMqttError,
  describeWebSocketClose,
  rejectionCloseCodes,
} from "./mqtt-plaza.ts";
import { createPacketSplitter } from "./packet-splitter.ts";
import { parsePlazaUrl } from "./plaza-url.ts";

/** The WebSocket subprotocol of MQTT (MQTT 3.1.1 §6). */
const protocols = ["mqtt"];

/**
 * How long to wait for the `close` event after an `error` event. Only the `close` event carries the
 * reason.
 */
const closeEventTimeoutMs = 1_000;

export interface WebSocketPlazaOptions {
  /** A `ws://` or `wss://` URL, which may contain credentials. */
  readonly url: string;
  /** Opens a socket. Defaults to the global `WebSocket`. */
  readonly openSocket?: (url: string, protocols: string[]) => ClientSocket;
}

/**
 * Creates a plaza without connecting to it. If the URL is invalid, every connection attempt closes
 * with the parse error as its reason.
 */
export function createWebSocketPlaza(settings: WebSocketPlazaOptions): Plaza {
  const parsed = parsePlazaUrl(settings.url, ["ws", "wss"]);
  if (!parsed.ok) return createFailingPlaza({ error: { code: "closed", detail: parsed.error } });
  const { address, query, user, password } = parsed.value;
  const openSocket = settings.openSocket ?? ((url, protocols) => new WebSocket(url, protocols));
  return createMqttPlaza({
    address,
    user,
    password,
    openConnection: () => wrapSocket(openSocket(address + query, protocols), address),
  });
}

function wrapSocket(socket: ClientSocket, address: string): BrokerConnection {
  let isOpened = false;
  let closeEvent: { readonly code: number; readonly reason: string } | undefined;
  let streamError: unknown;
  socket.addEventListener("open", () => {
    isOpened = true;
  });
  const closed = new Promise<void>((resolve) => {
    socket.addEventListener("close", (event) => {
      closeEvent = event;
      resolve();
    });
  });
  const stream = createWebSocketStream(socket, (error) => {
    streamError = error;
  });

  return {
    stream,
    refusal() {
      if (streamError !== undefined || !rejectionCloseCodes.includes(closeEvent?.code ?? 0))
        return undefined;
      const retryAfterMs = parseBusyReason(closeEvent?.reason ?? "");
      return retryAfterMs === undefined ? { isRejected: true } : { retryAfterMs };
    },
    explain: async () => {
      if (streamError !== undefined) return describeMqttError(streamError);
      await waitAtMost({ after }, closeEventTimeoutMs, closed);
      return closeEvent && describeWebSocketClose(closeEvent, isOpened, address);
    },
  };
}

/**
 * Returns a plaza whose connections close immediately with the given reason. Its address is empty,
 * because an invalid URL may contain a password.
 */
export function createFailingPlaza(failure: PlazaClosed): Plaza {
  return {
    address: "",
    connect: (attempt) => {
      const closed = Promise.resolve().then(() => attempt.onClosed(failure));
      return { subscribe: async () => false, publish: () => false, close: () => closed };
    },
  };
}

/**
 * Adapts a browser WebSocket to the stream interface that mqtt.js expects.
 *
 * The stream that ships with mqtt.js defers writes with a timer. When the last page closes, the
 * browser may terminate the worker before that timer fires, and the nara's chau would be lost. This
 * stream sends each packet in the same turn of the event loop in which mqtt.js writes it, and
 * delivers incoming packets without delay.
 *
 * @param socket may still be connecting
 * @param onError called with the error if the stream closes because of invalid input
 */
export function createWebSocketStream(
  socket: ClientSocket,
  onError: (error: unknown) => void,
): Duplex {
  const split = createPacketSplitter();
  const closeListeners = new Set<() => void>();
  let reader: Writable | undefined;
  let isClosed = false;
  /** The chunks of the outgoing packet that mqtt.js has written so far. */
  let chunks: Uint8Array[] = [];

  const send = (): void => {
    if (chunks.length === 0 || socket.readyState !== socket.OPEN) return;
    const packet = concatBytes(...chunks);
    chunks = [];
    socket.send(packet);
  };

  const close = (error?: unknown): void => {
    if (isClosed) return;
    isClosed = true;
    if (error !== undefined) onError(error);
    chunks = [];
    socket.close();
    // Notify the listeners in a microtask, because mqtt.js closes the stream before it emits its
    // error.
    queueMicrotask(() => {
      for (const listener of closeListeners) listener();
    });
  };

  const receive = (data: unknown): void => {
    if (isClosed) return;
    const packets =
      data instanceof ArrayBuffer ? split(new Uint8Array(data)) : err("text is not MQTT");
    if (!packets.ok) {
      close(new Error(packets.error));
      return;
    }
    try {
      for (const packet of packets.value) if (!isClosed) reader?.write(packet);
    } catch (error) {
      // mqtt.js throws on some malformed packets.
      close(error);
    }
  };

  socket.binaryType = "arraybuffer";
  socket.addEventListener("open", send);
  socket.addEventListener("message", ({ data }) => receive(data));
  // Ignore errors: a `close` event with the reason always follows.
  socket.addEventListener("error", () => {});
  socket.addEventListener("close", () => close());

  /**
   * Implements only the stream methods that mqtt.js calls, which is why package.json pins its
   * version. Errors reach mqtt.js as a `close` event.
   */
  const stream = {
    pipe: (to: Writable) => {
      reader = to;
    },
    on: (event: string, listener: () => void) => {
      if (event === "close") closeListeners.add(listener);
    },
    removeListener: (_event: string, listener: () => void) => {
      closeListeners.delete(listener);
    },
    setMaxListeners: () => {},
    /** mqtt.js calls `cork` before it writes each packet, so the call marks a packet boundary. */
    cork: () => {
      send();
      queueMicrotask(send);
    },
    uncork: () => {},
    write: (chunk: string | Uint8Array) => {
      if (!isClosed) chunks.push(typeof chunk === "string" ? utf8(chunk) : chunk);
      return true;
    },
    end: () => socket.close(),
    destroy: close,
  };
  // biome-ignore lint/plugin: mqtt.js demands the type of a Node stream, which browsers lack.
  return stream as unknown as Duplex;
}
