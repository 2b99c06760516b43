/**
 * A common interface for long-lived connections: WebSockets, MQTT over TCP, and server-sent events.
 * It enforces the limits in `limits.connection` (send queue size, deadline and ping timeout), and
 * charges buffered data in both directions to the client IP's memory limit. A connection that
 * exceeds a limit is closed with a reason, and so is one whose handlers throw.
 */

import type { Socket } from "node:net";
import type { WebSocket } from "ws";
import { createListeners } from "../../nara/base/listeners.ts";
import type { Boundary, Contain } from "../base/boundary.ts";
import { limits } from "../base/limits.ts";
import { type ClientIp, closeTimeoutMs, limitMessages } from "./client-ips.ts";
import type { HttpExchange } from "./http-server.ts";

/** WebSocket close codes, RFC 6455 §7.4.1 and its registry. */
export const closeCode = {
  normal: 1000,
  goingAway: 1001,
  policy: 1008,
  internalError: 1011,
  restart: 1012,
  tryLater: 1013,
} as const;

export interface Connection {
  readonly clientIp: ClientIp;
  /**
   * Runs work for this connection, which is closed if the work fails. The handlers below are
   * contained already.
   */
  readonly contain: Contain;
  /** Receives each WebSocket message or TCP chunk. The protocol layer assigns this handler. */
  onMessage(bytes: Buffer, isBinary: boolean): void;
  /**
   * An optional hook that returns a last message to send before the server closes the connection.
   */
  finalMessage?(code: number, reason: string | undefined): Uint8Array | undefined;
  /**
   * Calls `listener` once when the connection closes. It receives a reason only if the server
   * closed the connection and gave one.
   */
  onClose(listener: (reason: string | undefined) => void): void;
  isOpen(): boolean;
  /** Sends data. The writes of one task, such as a slice of the broker, are batched. */
  send(data: Uint8Array | string): void;
  unsentBytes(): number;
  /**
   * Backpressure: returns false if the client is falling behind, so the caller should skip optional
   * messages.
   */
  hasCapacity(): boolean;
  /** Reports how many received bytes the protocol layer is buffering, for memory accounting. */
  setRetainedBytes(bytes: number): void;
  /**
   * Closes the connection after `ms`. Each call replaces the previous deadline, and 0 clears it.
   */
  setDeadline(ms: number, reason?: string): void;
  /**
   * Closes the connection. `reason` is human-readable, and is truncated to fit a WebSocket close
   * frame.
   */
  close(code: number, reason?: string): void;
}

/** The operations that differ between the kinds of connection. */
interface Transport {
  write(data: Uint8Array | string, onWritten: () => void): void;
  end(code: number, reason: string | undefined): void;
  /** Sends a ping. Returns false if the previous ping got no pong. */
  ping?(): boolean;
}

/** Node's memory overhead for each buffered chunk. */
export const chunkOverheadBytes = 256;
/** A close frame has at most 125 bytes, of which the code takes 2 (RFC 6455 §5.5.1). */
export const maxReasonBytes = 123;

export function createWebSocketConnection(
  ws: WebSocket,
  socket: Socket,
  clientIp: ClientIp,
  boundary: Boundary,
): Connection {
  let hasPong = true;
  let partialBytes = 0;
  let isMessageComplete = false;
  const { connection, receive, countPartial, finish } = openConnection(socket, clientIp, boundary, {
    write: (data, onWritten) => ws.send(data, onWritten),
    end: (code, reason) => {
      if (reason === undefined) return ws.close(code);
      const truncated = Buffer.from(reason).toString("utf8", 0, maxReasonBytes);
      ws.close(code, truncated.replace(/\ufffd$/, ""));
    },
    // Browsers reply to pings without running page scripts, so a frozen tab stays connected.
    ping: () => {
      const hadPong = hasPong;
      hasPong = false;
      ws.ping();
      return hadPong;
    },
  });
  // `ws` buffers chunks until a message is complete, but does not expose their size, so count them
  // here.
  socket.on("data", ({ length }: Buffer) => {
    partialBytes = isMessageComplete ? 0 : partialBytes + length + chunkOverheadBytes;
    isMessageComplete = false;
    countPartial(partialBytes);
  });
  ws.on("message", (bytes: Buffer, isBinary) => {
    // The chunk that completed this message must not be counted. The `data` listener above receives
    // that chunk after this listener has run.
    isMessageComplete = true;
    receive(bytes, isBinary);
  });
  ws.on("pong", () => {
    hasPong = true;
  });
  // On an error, such as an oversized message, `ws` has already sent its own close frame.
  ws.on("error", ({ message }) => connection.close(closeCode.policy, message));
  ws.on("close", finish);
  return connection;
}

export function createTcpConnection(
  socket: Socket,
  clientIp: ClientIp,
  boundary: Boundary,
): Connection {
  const { connection, receive, finish } = openConnection(socket, clientIp, boundary, {
    write: (data, onWritten) => socket.write(data, onWritten),
    end: () => socket.end(),
  });
  socket.on("data", (bytes: Buffer) => receive(bytes, true));
  socket.on("end", () => connection.close(closeCode.normal));
  socket.on("close", finish);
  return connection;
}

/** Starts a response with server-sent events, and returns it as a connection. */
export function openEventStream({ response, clientIp, boundary }: HttpExchange): Connection {
  const { socket } = response.req;
  // Disable the idle timeout, because there may be no event for a long time.
  socket.setTimeout(0);
  response.writeHead(200, {
    "content-type": "text/event-stream; charset=utf-8",
    // Over TLS, nginx would otherwise hold the events back until its buffer is full.
    "x-accel-buffering": "no",
  });
  const { connection, finish } = openConnection(socket, clientIp, boundary, {
    write: (data, onWritten) => response.write(data, onWritten),
    end: () => response.end(),
  });
  response.on("close", finish);
  return connection;
}

function openConnection(
  socket: Socket,
  clientIp: ClientIp,
  boundary: Boundary,
  transport: Transport,
) {
  const { queueBytes, heartbeatMs } = limits.connection;
  const hold = clientIp.hold();
  const buffered = { unsent: 0, partial: 0, retained: 0 };
  let closeListeners = createListeners<string | undefined>();
  let state: "open" | "closing" | "closed" = "open";
  let hasProgressed = true;
  let deadline: NodeJS.Timeout | undefined;
  // TCP keepalive detects dead peers on transports that have no pings.
  socket.setKeepAlive(true, heartbeatMs / 2);

  const count = (kind: keyof typeof buffered, bytes: number): void => {
    if (state === "closed") return;
    buffered[kind] = bytes;
    const fits = hold(buffered.unsent + buffered.partial + buffered.retained);
    if (buffered.unsent > queueBytes) close(closeCode.policy, "slow consumer");
    else if (!fits && state === "open") close(closeCode.tryLater, limitMessages.memory);
    else if (!fits) socket.destroy();
  };
  const heartbeat = setInterval(() => {
    const isAlive = hasProgressed && transport.ping?.() !== false;
    hasProgressed = buffered.unsent === 0;
    if (!isAlive) close(closeCode.policy, "slow consumer");
  }, heartbeatMs);

  const stopServing = (next: typeof state, reason?: string): void => {
    state = next;
    clearInterval(heartbeat);
    clearTimeout(deadline);
    // `stopServing` runs for both "closing" and "closed". Replace the listeners, so that each is
    // called only once.
    const pending = closeListeners;
    closeListeners = createListeners();
    pending.notify(reason);
  };
  const close = (code: number, reason?: string): void => {
    if (state !== "open") return;
    boundary.contain(() => {
      const finalMessage = connection.finalMessage?.(code, reason);
      if (finalMessage !== undefined) transport.write(finalMessage, () => {});
      transport.end(code, reason);
    });
    stopServing("closing", reason);
    deadline = setTimeout(() => socket.destroy(), closeTimeoutMs);
  };
  const abort = (): void => close(closeCode.internalError, "internal error");
  const contain: Contain = (work) => boundary.contain(work, abort);

  const connection: Connection = {
    clientIp,
    contain,
    onMessage: () => {},
    onClose: (listener) => void closeListeners.add((reason) => contain(() => listener(reason))),
    isOpen: () => state === "open",
    send(data) {
      if (state !== "open") return;
      if (socket.writableCorked === 0) {
        socket.cork();
        // Requests are handled in immediates, so another one would run a whole iteration later.
        process.nextTick(() => socket.uncork());
      }
      const bytes = data.length + chunkOverheadBytes;
      transport.write(data, () => {
        hasProgressed = true;
        count("unsent", buffered.unsent - bytes);
      });
      count("unsent", buffered.unsent + bytes);
    },
    unsentBytes: () => buffered.unsent,
    hasCapacity: () =>
      buffered.unsent === 0 || (buffered.unsent < queueBytes / 2 && clientIp.hasSpareMemory()),
    setRetainedBytes: (bytes) => count("retained", bytes),
    setDeadline(ms, reason) {
      if (state !== "open") return;
      clearTimeout(deadline);
      deadline = ms === 0 ? undefined : setTimeout(close, ms, closeCode.policy, reason);
    },
    close,
  };
  return {
    connection,
    receive(bytes: Buffer, isBinary: boolean): void {
      if (state !== "open") return;
      // A client that sends messages, and has nothing left to read, needs no ping.
      if (buffered.unsent === 0) heartbeat.refresh();
      contain(() => connection.onMessage(bytes, isBinary));
    },
    countPartial: (bytes: number): void => count("partial", bytes),
    finish(): void {
      stopServing("closed");
      hold(0);
    },
  };
}
