/** Sends a tunnel's frames, and detects when the other end does not read them. */
import type { Writable } from "node:stream";
import type { WebSocket } from "ws";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { frameReadTimeoutMs, unsentFrameBytes } from "./limits.ts";

export interface FrameSender {
  send(frame: Uint8Array): void;
  /** Bytes that the socket has not sent yet, including the memory for keeping them. */
  unsentBytes(): number;
  /** Stops checking. Call it when the tunnel has ended. */
  stop(): void;
}

/**
 * @param connection the TCP connection under the WebSocket.
 * @param countUnsent the result of the `SlowReaderLimit` of all tunnels.
 * @param onSlowReader called when a frame has waited for longer than `frameReadTimeoutMs`.
 */
export function createFrameSender(
  socket: Pick<WebSocket, "send" | "bufferedAmount">,
  connection: Pick<Writable, "cork" | "uncork">,
  clock: Clock,
  countUnsent: (bytes: number) => void,
  onSlowReader: () => void,
): FrameSender {
  let queued = 0;
  let sent = 0;
  let stopCheck: Cancel = () => {};
  const checkLater = (): void => {
    const queuedAtLastCheck = queued;
    stopCheck = clock.after(frameReadTimeoutMs, () => {
      if (sent < queuedAtLastCheck) onSlowReader();
      else checkLater();
    });
  };
  checkLater();
  let isBatching = false;
  /**
   * Writes all frames of one turn of the event loop together, because each write is a system call.
   */
  const batchWrites = (): void => {
    if (isBatching) return;
    isBatching = true;
    connection.cork();
    setImmediate(() => {
      isBatching = false;
      connection.uncork();
    });
  };
  const unsentBytes = (): number => socket.bufferedAmount + (queued - sent) * unsentFrameBytes;
  let hasStopped = false;
  const count = (): void => countUnsent(hasStopped ? 0 : unsentBytes());
  return {
    send: (frame) => {
      batchWrites();
      queued += 1;
      socket.send(frame, () => {
        sent += 1;
        count();
      });
      count();
    },
    unsentBytes,
    stop: () => {
      stopCheck();
      hasStopped = true;
      count();
    },
  };
}
