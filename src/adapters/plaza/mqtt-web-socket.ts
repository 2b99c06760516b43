/** The plaza over a WebSocket, for browsers (docs/explanation/hosts.md). */

import type { Duplex, Writable } from "node:stream";
import { concatBytes } from "@noble/hashes/utils.js";
import { refuse } from "../../nara/base/outcome.ts";
import type { Plaza } from "../../nara/base/ports.ts";
import { waitAtMost } from "../../nara/base/retry.ts";
import type { CurrentTexts } from "../../nara/base/texts.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { after } from "../clock.ts";
import {
  type BrokerConnection,
  createMqttPlaza,
  type MqttPlazaSettings,
  reasonOf,
  reasonOfWebSocket,
  refusalCodes,
} from "./mqtt-plaza.ts";
import { createPacketSplitter } from "./packet-splitter.ts";
import { parsePlazaUrl } from "./plaza-url.ts";

/** MQTT 3.1.1 §6: the name of the WebSocket subprotocol. */
const protocols = ["mqtt"];

/** Longest wait for the `close` event, which follows an `error` event and has the reason. */
const closeEventTimeoutMs = 1_000;

export interface WebSocketPlazaSettings extends Pick<MqttPlazaSettings, "texts"> {
  /** `ws://` or `wss://`. It may contain a user and a password. */
  readonly url: string;
  /** Opens a socket. The default is the WebSocket of the browser. */
  readonly openSocket?: (url: string, protocols: string[]) => WebSocket;
}

/** With an invalid URL, each connection closes with the reason. */
export function createWebSocketPlaza(settings: WebSocketPlazaSettings): Plaza {
  const parsed = parsePlazaUrl(settings.url, ["ws", "wss"]);
  if (!parsed.ok) return unusablePlaza(parsed.refusal);
  const { address, query, user, password } = parsed.value;
  const openSocket = settings.openSocket ?? ((url, protocols) => new WebSocket(url, protocols));
  return createMqttPlaza({
    address,
    user,
    password,
    texts: settings.texts,
    writeCache: false,
    openConnection: () =>
      connectionOn(openSocket(address + query, protocols), address, settings.texts),
  });
}

function connectionOn(socket: WebSocket, address: string, texts?: CurrentTexts): BrokerConnection {
  let isOpened = false;
  let closeEvent: { readonly code: number; readonly reason: string } | undefined;
  let fault: unknown;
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
    fault = error;
  });

  return {
    stream,
    isRefused: () => fault === undefined && refusalCodes.some((code) => code === closeEvent?.code),
    explain: async () => {
      if (fault !== undefined) return reasonOf(fault, texts?.());
      await waitAtMost({ after }, closeEventTimeoutMs, closed);
      return closeEvent && reasonOfWebSocket(closeEvent, isOpened, address, texts?.());
    },
  };
}

/** A plaza whose connections close with this reason. It does not show the URL, which may contain a password. */
function unusablePlaza(why: string): Plaza {
  return {
    address: "",
    connect: (attempt) => {
      const closed = Promise.resolve().then(() => attempt.onClosed({ reason: why }));
      return { subscribe: async () => false, publish: () => false, close: () => closed };
    },
  };
}

/**
 * The stream that connects mqtt.js with a browser's WebSocket (docs/explanation/hosts.md).
 *
 * mqtt.js has a stream for this, but it writes after a timer. A worker that ends with its last page ends
 * before that, so its chau would never be sent. This stream sends each packet in the turn of the event
 * loop in which mqtt.js writes it. It also passes on each packet as soon as it has arrived.
 *
 * @param socket may still be connecting
 * @param onFault gets the error if the stream closes itself
 */
export function createWebSocketStream(
  socket: WebSocket,
  onFault: (fault: unknown) => void,
): Duplex {
  const split = createPacketSplitter();
  const closeListeners = new Set<() => void>();
  let reader: Writable | undefined;
  let isClosed = false;
  /** The parts of the next packet that mqtt.js has written so far. */
  let parts: Uint8Array[] = [];

  const send = (): void => {
    if (parts.length === 0 || socket.readyState !== socket.OPEN) return;
    const packet = concatBytes(...parts);
    parts = [];
    socket.send(packet);
  };

  const close = (fault?: unknown): void => {
    if (isClosed) return;
    isClosed = true;
    if (fault !== undefined) onFault(fault);
    parts = [];
    socket.close();
    // mqtt.js reports its error only after it has closed the stream.
    queueMicrotask(() => {
      for (const listener of closeListeners) listener();
    });
  };

  const receive = (data: unknown): void => {
    if (isClosed) return;
    const packets =
      data instanceof ArrayBuffer ? split(new Uint8Array(data)) : refuse("text is not MQTT");
    if (!packets.ok) {
      close(new Error(packets.refusal));
      return;
    }
    try {
      for (const packet of packets.value) if (!isClosed) reader?.write(packet);
    } catch (error) {
      // mqtt.js throws at some malformed packets.
      close(error);
    }
  };

  socket.binaryType = "arraybuffer";
  socket.addEventListener("open", send);
  socket.addEventListener("message", ({ data }: MessageEvent<unknown>) => receive(data));
  // The reason is in the close event that follows.
  socket.addEventListener("error", () => {});
  socket.addEventListener("close", () => close());

  /** Only what mqtt.js 5 uses of a stream. Errors are reported to it as `close`. */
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
    /** mqtt.js calls this before it writes the parts of a packet. */
    cork: () => {
      send();
      queueMicrotask(send);
    },
    uncork: () => {},
    write: (part: string | Uint8Array) => {
      if (!isClosed) parts.push(typeof part === "string" ? utf8(part) : part);
      return true;
    },
    end: () => socket.close(),
    destroy: close,
  };
  return stream as unknown as Duplex;
}
