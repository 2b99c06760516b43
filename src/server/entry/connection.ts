/**
 * A connection that stays open: a WebSocket, MQTT over TCP, or a stream of events. All have the same four
 * limits (`limits.connection`): a size, a queue, a deadline and a heartbeat. What waits in either direction
 * counts as memory of the source. Over a limit, the connection is closed with the reason.
 */

import type { ServerResponse } from "node:http";
import type { Socket } from "node:net";
import type { WebSocket } from "ws";
import { createListeners } from "../../nara/base/listeners.ts";
import { limits } from "../base/limits.ts";
import { closingMs, overLimit, type Source } from "./sources.ts";

/** WebSocket close codes, RFC 6455 §7.4.1 and its registry. */
export const closeCode = {
  normal: 1000,
  goingAway: 1001,
  policy: 1008,
  restart: 1012,
  tryLater: 1013,
  /** The nara can use the plaza without a tunnel. */
  noAddress: 4503,
} as const;

export interface Connection {
  readonly source: Source;
  /** Gets each WebSocket message, or each piece of TCP. Its owner sets it. */
  onMessage(bytes: Buffer, isBinary: boolean): void;
  /** Returns the last message to send when the connection is being closed, if any. Its owner may set it. */
  finalMessage?(code: number, reason: string): Uint8Array | undefined;
  /** @param listener is called once, with the reason if the server has closed the connection, or "" */
  onClose(listener: (reason: string) => void): void;
  isOpen(): boolean;
  /** All that is sent in one turn of the event loop is written together. */
  send(data: Uint8Array | string): void;
  unsentBytes(): number;
  /** Whether its reader keeps up. If not, leave out what it can do without. */
  hasRoom(): boolean;
  /** Counts received bytes that the owner keeps for now. */
  keep(bytes: number): void;
  /** Closes the connection after this time, unless it is called again before. 0 never closes it. */
  setDeadline(ms: number, reason?: string): void;
  /** @param reason for people. It is cut to the length that a WebSocket allows */
  close(code: number, reason: string): void;
}

/** What differs between the kinds of connections. */
interface Wire {
  write(data: Uint8Array | string, onWritten: () => void): void;
  end(code: number, reason: string): void;
  /** Asks for a sign of life. False if the last one has not come. */
  ping?(): boolean;
}

/** Node needs this much memory for each piece that waits, besides its bytes. */
export const bytesPerPiece = 256;
/** A close frame has 125 bytes, and the code takes 2 (RFC 6455 §5.5.1). */
export const maxReasonBytes = 123;

export function webSocketConnection(ws: WebSocket, socket: Socket, source: Source): Connection {
  let hasAnswered = true;
  let unfinishedBytes = 0;
  const { connection, receive, countUnfinished, finish } = openConnection(socket, source, {
    write: (data, onWritten) => ws.send(data, onWritten),
    end: (code, reason) => {
      const cut = Buffer.from(reason).toString("utf8", 0, maxReasonBytes);
      ws.close(code, cut.replace(/\ufffd$/, ""));
    },
    // Browsers answer without the page, so a frozen tab stays.
    ping: () => {
      const hadAnswered = hasAnswered;
      hasAnswered = false;
      ws.ping();
      return hadAnswered;
    },
  });
  // `ws` keeps the pieces of a message until it is complete, and does not tell how many there are.
  socket.on("data", ({ length }: Buffer) => {
    unfinishedBytes = unfinishedBytes < 0 ? 0 : unfinishedBytes + length + bytesPerPiece;
    countUnfinished(unfinishedBytes);
  });
  ws.on("message", (bytes: Buffer, isBinary) => {
    // The listener above comes after that of `ws`, and then starts from zero.
    unfinishedBytes = -1;
    receive(bytes, isBinary);
  });
  ws.on("pong", () => {
    hasAnswered = true;
  });
  // `ws` has sent its close frame already, for example because a message is too large.
  ws.on("error", ({ message }) => connection.close(closeCode.policy, message));
  ws.on("close", finish);
  return connection;
}

export function tcpConnection(socket: Socket, source: Source): Connection {
  const { connection, receive, finish } = openConnection(socket, source, {
    write: (data, onWritten) => socket.write(data, onWritten),
    end: () => socket.end(),
  });
  socket.on("data", (bytes: Buffer) => receive(bytes, true));
  socket.on("end", () => connection.close(closeCode.normal, ""));
  socket.on("close", finish);
  return connection;
}

/** Answers with server-sent events. */
export function eventStream(response: ServerResponse, source: Source): Connection {
  const { socket } = response.req;
  // There may be no event for a long time.
  socket.setTimeout(0);
  response.writeHead(200, { "content-type": "text/event-stream; charset=utf-8" });
  const { connection, finish } = openConnection(socket, source, {
    write: (data, onWritten) => response.write(data, onWritten),
    end: () => response.end(),
  });
  response.on("close", finish);
  return connection;
}

function openConnection(socket: Socket, source: Source, wire: Wire) {
  const { queueBytes, heartbeatMs } = limits.connection;
  const hold = source.hold();
  const waiting = { unsent: 0, unfinished: 0, kept: 0 };
  let closeListeners = createListeners<string>();
  let state: "open" | "closing" | "closed" = "open";
  let hasProgressed = true;
  let deadline: NodeJS.Timeout | undefined;
  // Without pings, only the system can notice that the other end is gone.
  socket.setKeepAlive(true, heartbeatMs / 2);

  const count = (kind: keyof typeof waiting, bytes: number): void => {
    if (state === "closed") return;
    waiting[kind] = bytes;
    const fits = hold(waiting.unsent + waiting.unfinished + waiting.kept);
    if (waiting.unsent > queueBytes) close(closeCode.policy, "too slow a reader");
    else if (!fits && state === "open") close(closeCode.tryLater, overLimit.memory);
    else if (!fits) socket.destroy();
  };
  const heartbeat = setInterval(() => {
    const isAlive = hasProgressed && wire.ping?.() !== false;
    hasProgressed = waiting.unsent === 0;
    if (!isAlive) close(closeCode.policy, "too slow a reader");
  }, heartbeatMs);

  const stopServing = (next: typeof state, reason: string): void => {
    state = next;
    clearInterval(heartbeat);
    clearTimeout(deadline);
    // This runs for both "closing" and "closed", but each listener is called only once.
    const pending = closeListeners;
    closeListeners = createListeners();
    pending.notify(reason);
  };
  const close = (code: number, reason: string): void => {
    if (state !== "open") return;
    const finalMessage = connection.finalMessage?.(code, reason);
    if (finalMessage !== undefined) wire.write(finalMessage, () => {});
    wire.end(code, reason);
    stopServing("closing", reason);
    deadline = setTimeout(() => socket.destroy(), closingMs);
  };

  const connection: Connection = {
    source,
    onMessage: () => {},
    onClose: (listener) => void closeListeners.add(listener),
    isOpen: () => state === "open",
    send(data) {
      if (state !== "open") return;
      if (socket.writableCorked === 0) {
        socket.cork();
        setImmediate(() => socket.uncork());
      }
      const bytes = data.length + bytesPerPiece;
      wire.write(data, () => {
        hasProgressed = true;
        count("unsent", waiting.unsent - bytes);
      });
      count("unsent", waiting.unsent + bytes);
    },
    unsentBytes: () => waiting.unsent,
    hasRoom: () =>
      waiting.unsent === 0 || (waiting.unsent < queueBytes / 2 && source.hasSpareMemory()),
    keep: (bytes) => count("kept", bytes),
    setDeadline(ms, reason = "") {
      if (state !== "open") return;
      clearTimeout(deadline);
      deadline = ms === 0 ? undefined : setTimeout(close, ms, closeCode.policy, reason);
    },
    close,
  };
  return {
    connection,
    receive(bytes: Buffer, isBinary: boolean): void {
      if (state === "open") connection.onMessage(bytes, isBinary);
    },
    countUnfinished: (bytes: number): void => count("unfinished", bytes),
    finish(): void {
      stopServing("closed", "");
      hold(0);
    },
  };
}
