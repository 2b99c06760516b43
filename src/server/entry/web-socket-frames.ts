/**
 * Limits how many WebSocket frames arrive, for each connection and for each source, and how long a
 * message may take. Also disconnects clients that do not read.
 *
 * A frame can have 6 bytes, so Node reads 11,000 in one step. With TLS, a frame can also arrive in
 * hundreds of pieces. The `ws` package tells its users about whole messages, pings and pongs, but not
 * about fragments, and it cannot stop in the middle of what was read. It also keeps unfinished messages
 * in memory without a time limit. So this file reads the heads of the frames before `ws` gets them.
 */
import { randomBytes } from "node:crypto";
import type { Duplex } from "node:stream";
import type { WebSocket } from "ws";
import { type FrameLimits, frameLimits, maxWebSocketMessageBytes } from "../limits.ts";
import { closeCode } from "../plaza/client-connection.ts";
import { createStuckCheck } from "../plaza/stuck-check.ts";
import { createUnfinishedMessageLimit } from "../plaza/unfinished-messages.ts";
import { createSourceBudgets } from "../relay/budgets.ts";
import { closeWebSocket } from "./close-web-socket.ts";
import { resetConnection } from "./end-connection.ts";
import { interceptData } from "./intercept-data.ts";
import type { NetworkSource } from "./sources.ts";
import { createTokenBucket } from "./token-bucket.ts";

/** A TLS record has at least 22 bytes around such a piece. */
const tinyPieceBytes = 16;
/**
 * The longest message, with the masks of its fragments. `ws` counts only their payloads, but each keeps all
 * bytes in memory that were read with it, also pings and pongs.
 */
const maxUnfinishedBytes = maxWebSocketMessageBytes + 16 * 1024;

/** A new WebSocket, and the connection on which it speaks. */
export interface OpenedWebSocket {
  readonly socket: WebSocket;
  readonly connection: Duplex;
  readonly source: NetworkSource;
}

/**
 * @param onClosed called with the reason when a WebSocket is closed.
 * @returns must be called for each new WebSocket, before anything was read from it.
 */
export function createFrameLimit(
  onClosed: (reason: string) => void,
  limits: FrameLimits = frameLimits,
): (opened: OpenedWebSocket) => void {
  const nowMs = (): number => performance.now();
  const ofSources = createSourceBudgets(limits.perSource, nowMs);
  const limitUnfinished = createUnfinishedMessageLimit();
  return ({ socket, connection, source }) => {
    const { perSecond, burst } = limits.perConnection;
    const ofConnection = createTokenBucket(perSecond, burst, nowMs);
    const frames = createFrameReader();
    let isClosed = false;
    /** More than one for each frame. */
    let tinyPieces = 0;
    /** Why the connection must be closed instead of reading these bytes. */
    const refusalOf = (bytes: Buffer): string | undefined => {
      const count = frames.count(bytes);
      if (frames.unfinishedBytes() > maxUnfinishedBytes) return "too long a message";
      if (count > 0) {
        tinyPieces = Math.max(0, tinyPieces - count);
        const mayPass = ofConnection.take(count) && ofSources.take(source, count);
        return mayPass ? undefined : "too many frames";
      }
      if (bytes.length < tinyPieceBytes) tinyPieces += 1;
      return tinyPieces > limits.maxTinyPieces ? "too many tiny pieces" : undefined;
    };
    const close = (reason: string): void => {
      isClosed = true;
      clearInterval(progressCheck);
      connection.pause();
      onClosed(reason);
      closeWebSocket(socket, closeCode.policy, reason);
    };
    const countUnfinished = limitUnfinished(source, () => close("too many unfinished messages"));
    // Pings show whether the other end reads what the server sends. Otherwise that would fill the memory of
    // the system, which Node does not report. Each ping has new bytes, so only a client that has read
    // everything before it can answer. Browsers do so without the page.
    /** In hex, which takes less memory than a buffer. */
    let lastPing: string | undefined;
    let answeredPings = 0;
    socket.on("pong", (answer: Buffer) => {
      if (answer.toString("hex") === lastPing) answeredPings += 1;
    });
    const isMessageStuck = createStuckCheck();
    const isReaderStuck = createStuckCheck();
    const progressCheck = setInterval(() => {
      // While the server does not read, neither the rest of the message nor an answer can arrive.
      const isReading = !connection.isPaused();
      if (isMessageStuck(isReading && frames.isInMessage(), frames.messagesBegun())) {
        return close("too slow a message");
      }
      if (!isReaderStuck(isReading, answeredPings)) {
        const bytes = randomBytes(8);
        lastPing = bytes.toString("hex");
        return socket.ping(bytes);
      }
      onClosed("too slow a reader");
      resetConnection(connection);
    }, limits.progressTimeoutMs);
    connection.on("close", () => {
      clearInterval(progressCheck);
      countUnfinished(0);
    });
    interceptData(connection, (bytes, passOn) => {
      if (isClosed) return;
      const refusal = refusalOf(bytes);
      if (refusal !== undefined) return close(refusal);
      countUnfinished(frames.unfinishedBytes());
      if (isClosed) return;
      passOn(bytes);
    });
  };
}

/** All frames of clients have a mask (RFC 6455 §5.1). `ws` refuses others. */
const maskBytes = 4;

interface FrameReader {
  /** Reads the next bytes. Returns the number of frames whose length has arrived with them. */
  count(bytes: Buffer): number;
  /** Whether a part of a message has arrived, but not all of it. */
  isInMessage(): boolean;
  /** Size of this part, with the pings and pongs between its fragments. */
  unfinishedBytes(): number;
  /** Pings and pongs between the fragments of a message are not counted. */
  messagesBegun(): number;
}

/** Reads the heads of frames (RFC 6455 §5.2). */
function createFrameReader(): FrameReader {
  /** Bytes that were read of the head: two, and then the length if that takes 2 or 8 more. */
  let headBytes = 0;
  let firstByte = 0;
  let extendedBytes = 0;
  let payloadBytes = 0;
  let bytesToSkip = 0;
  let isInMessage = false;
  let messageBytes = 0;
  let messagesBegun = 0;
  /** Whether more fragments of the message must follow. */
  let isFragmented = false;
  const count = (bytes: Buffer): number => {
    let frames = 0;
    let at = 0;
    while (at < bytes.length) {
      if (bytesToSkip > 0) {
        const skipped = Math.min(bytesToSkip, bytes.length - at);
        bytesToSkip -= skipped;
        at += skipped;
        messageBytes += skipped;
        if (bytesToSkip === 0) isInMessage = isFragmented;
        continue;
      }
      if (!isInMessage) {
        messagesBegun += 1;
        messageBytes = 0;
      }
      isInMessage = true;
      const byte = bytes[at] ?? 0;
      headBytes += 1;
      at += 1;
      if (headBytes === 1) firstByte = byte;
      else if (headBytes === 2) {
        const length = byte & 0x7f;
        extendedBytes = length === 127 ? 8 : length === 126 ? 2 : 0;
        payloadBytes = extendedBytes === 0 ? length : 0;
      } else payloadBytes = payloadBytes * 256 + byte;
      if (headBytes < 2 + extendedBytes) continue;
      bytesToSkip = maskBytes + payloadBytes;
      headBytes = 0;
      frames += 1;
      const [isControl, isLast] = [firstByte & 0x08, firstByte & 0x80];
      if (isControl === 0) isFragmented = isLast === 0;
    }
    return frames;
  };
  return {
    count,
    isInMessage: () => isInMessage,
    unfinishedBytes: () => (isInMessage ? messageBytes : 0),
    messagesBegun: () => messagesBegun,
  };
}
