/** The plaza over a WebSocket, for browsers (docs/explanation/hosts.md). */
import type { Plaza } from "../../nara/base/ports.ts";
import type { CurrentTexts } from "../../nara/base/texts.ts";
import { type BrokerConnection, createMqttPlaza, type MqttPlazaSettings } from "./mqtt-plaza.ts";
import { parsePlazaUrl } from "./plaza-url.ts";
import { reasonOf, reasonOfWebSocket, refusalCodes } from "./reasons.ts";
import { createWebSocketStream } from "./web-socket-stream.ts";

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
  let isRefused = false;
  let fault: unknown;
  socket.addEventListener("open", () => {
    isOpened = true;
  });
  const closed = new Promise<{ readonly code: number; readonly reason: string }>((resolve) => {
    socket.addEventListener("close", ({ code, reason }) => resolve({ code, reason }));
  });
  const stream = createWebSocketStream(socket, (error) => {
    fault = error;
  });

  return {
    stream,
    isRefused: () => isRefused,
    explain: async () => {
      if (fault !== undefined) return reasonOf(fault, texts?.());
      let timer: ReturnType<typeof setTimeout> | undefined;
      const timeout = new Promise<undefined>((resolve) => {
        timer = setTimeout(() => resolve(undefined), closeEventTimeoutMs);
      });
      const closeEvent = await Promise.race([closed, timeout]);
      clearTimeout(timer);
      isRefused = closeEvent !== undefined && refusalCodes.includes(closeEvent.code);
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
