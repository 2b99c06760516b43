/** A client of the plaza, connected over WebSocket or TCP. */
import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import { createWebSocketStream, type WebSocket } from "ws";
import { closeWebSocket } from "../entry/close-web-socket.ts";
import { endConnection, resetConnection } from "../entry/end-connection.ts";
import type { NetworkSource } from "../entry/sources.ts";
import { readAheadOfPausedBytes, tcpProbeAfterMs } from "../limits.ts";

/** WebSocket close codes, RFC 6455 §7.4.1 and its registry. */
export const closeCode = {
  normal: 1000,
  goingAway: 1001,
  policy: 1008,
  restart: 1012,
  tryLater: 1013,
} as const;

export interface CloseReason {
  readonly code: number;
  /** For people. It is cut to the length that a WebSocket close frame allows. */
  readonly reason: string;
}

/** What is different for a client in a village. */
export interface VillageRules {
  /** Reserves the name for the client's source. False if the source may not use it (village-names.ts). */
  claimName(name: string): boolean;
  /** The client leaves a chau for the case that it disappears (village-chaus.ts). */
  keepChau(name: string, chau: Buffer): void;
}

export interface ClientConnection {
  readonly stream: Duplex;
  readonly source: NetworkSource;
  /**
   * Whether the client may speak in any number of names. Only connections of the server itself may,
   * because the relay publishes the chaus of other naras.
   */
  readonly mayUseAnyName?: boolean;
  /** Only for the reader of a village. */
  readonly village?: VillageRules;
  /** The server's own plaza sends these to the client when it subscribes to exactly this topic. */
  recentMessagesOn?(topic: string): readonly string[];
  /** Closes the connection. If the client does not answer in time, it is ended anyway. */
  close(closeReason: CloseReason): void;
  /** Closes the connection of a client that does not read. */
  reset(): void;
}

export function webSocketClient(
  socket: WebSocket,
  connection: Duplex,
  source: NetworkSource,
): ClientConnection {
  if ("setKeepAlive" in connection) (connection as Socket).setKeepAlive(true, tcpProbeAfterMs);
  const stream = createWebSocketStream(socket, {
    readableHighWaterMark: readAheadOfPausedBytes,
  });
  stream.on("error", () => {});
  // Otherwise the stream of a client that has left stays open, and keeps its place.
  stream.once("end", () => stream.destroy());
  // A paused stream ends only when it is read. Nothing more can arrive, so this reads the rest.
  socket.once("close", () => stream.read());
  return {
    stream,
    source,
    close: ({ code, reason }) => {
      closeWebSocket(socket, code, reason);
      // Without this, the client's answer to the close frame would not be read.
      stream.resume();
    },
    reset: () => resetConnection(connection),
  };
}

export function tcpClient(socket: Socket, source: NetworkSource): ClientConnection {
  socket.setNoDelay(true);
  socket.setKeepAlive(true, tcpProbeAfterMs);
  socket.on("error", () => {});
  return {
    stream: socket,
    source,
    close: () => endConnection(socket),
    reset: () => resetConnection(socket),
  };
}
