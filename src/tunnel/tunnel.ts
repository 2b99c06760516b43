/**
 * Multiplexes HTTP requests over one WebSocket (docs/reference/tunnel.md §4). One end is a nara,
 * and the other end is the server's relay, which forwards mesh requests. Both ends run this code,
 * and both can send requests. An exchange is one request and its response. Messages are buffered
 * and delivered whole, not streamed.
 *
 * A small message is a single frame. A large body follows its head in chunks, with a sliding window
 * of unacknowledged chunks to avoid head-of-line blocking. The body with the fewest remaining bytes
 * is sent first, which limits how much the receiver has to buffer.
 *
 * An exchange that exceeds a limit is cancelled. A protocol violation closes the tunnel.
 */

import type { Cancel, Clock } from "../nara/base/ports.ts";
import { err, ok, type Result } from "../nara/base/result.ts";
import { createWatchdog, type StallLimits } from "../nara/base/watchdog.ts";
import { type ByteQueue, createByteQueue } from "./byte-queue.ts";
import {
  type CancelReason,
  decodeFrame,
  encodeFrame,
  headLength,
  type MessageFrame,
  maxChunkBytes,
  maxFrameBytes,
  messageLength,
  type RequestHead,
  type ResponseHead,
  type TunnelFrame,
  validateHead,
} from "./frames.ts";

export const tunnelLimits = {
  /** A larger body is sent in chunks, unless it and the send buffer together fit in one frame. */
  inlineBodyBytes: 4 * 1024,
  unacknowledgedChunks: 8,
  requestBodyBytes: 4 * 1024 * 1024,
  /** The maximum number of concurrent incoming requests. */
  openRequests: 64,
  /** The timeout for a whole exchange, from its first byte to its last. */
  exchangeTimeoutMs: 60_000,
  /**
   * Backpressure: new exchanges are rejected while the socket's send buffer holds more bytes than
   * this.
   */
  unsentBytes: 1024 * 1024,
} as const;

export interface TunnelResponse {
  readonly head: ResponseHead;
  readonly body: Uint8Array;
}
export type ExchangeResult = Result<TunnelResponse, CancelReason>;

export interface ExchangeOptions {
  /** Aborting cancels the request, with the error "gone". */
  readonly signal?: AbortSignal;
  /** Receives the number of response bytes so far. Returning false fails the request as "busy". */
  readonly onProgress?: (bytes: number) => boolean;
}

/** Sends one HTTP request on the mesh. The promise never rejects: failures are in the result. */
export type SendRequest = (
  head: RequestHead,
  body: Uint8Array,
  options?: ExchangeOptions,
) => Promise<ExchangeResult>;

export interface TunnelRequestOptions extends ExchangeOptions {
  readonly maxResponseBytes: number;
  readonly timeoutMs?: number;
}

export interface Tunnel {
  /** Sends a request to the other end. The promise never rejects: failures are in the result. */
  request(
    head: RequestHead,
    body: Uint8Array,
    options: TunnelRequestOptions,
  ): Promise<ExchangeResult>;
  /** Handles one binary message from the socket. */
  receive(bytes: Uint8Array): void;
  /** Cancels all exchanges. Call it when the socket has closed. */
  dispose(): void;
}

export interface TunnelDeps {
  /** Determines the request ids: a nara uses odd ids, and a relay uses even ids. */
  readonly side: "nara" | "relay";
  readonly clock: Pick<Clock, "after" | "monotonicMs">;
  readonly socket: {
    send(frame: Uint8Array): void;
    unsentBytes(): number;
    /**
     * Closes the socket.
     * @param reason a human-readable close reason
     */
    close(reason: string): void;
  };
  /** Handles the requests of the other end. Node creates `signal` only if it is read. */
  serve(
    head: RequestHead,
    body: Uint8Array,
    options: Pick<AbortController, "signal">,
  ): Promise<ExchangeResult>;
  /**
   * Reports the memory that the tunnel retains for incomplete incoming messages and unsent
   * responses. Outgoing requests and complete incoming requests are not included.
   *
   * @param bytes the change in retained bytes, negative when memory is released
   * @returns false if the memory limit is exceeded. The tunnel then cancels the exchange and
   *   releases its bytes
   */
  readonly charge?: (bytes: number) => boolean;
  /** Returns when to ping a silent peer, and when to give up on it (base/watchdog.ts). */
  readonly stallLimits?: () => StallLimits;
  /** An error boundary for the work that has no caller: timers, and responses to requests. */
  readonly contain?: (work: () => unknown) => void;
}

interface Exchange {
  readonly id: number;
  /** Settles an outgoing request. Undefined if the exchange is an incoming request. */
  readonly resolve: ((result: ExchangeResult) => void) | undefined;
  /** Aborts the handler of an incoming request. */
  readonly controller: AbortController;
  readonly onProgress: ExchangeOptions["onProgress"];
  readonly maxIncomingBytes: number;
  readonly stopTimer: Cancel;
  chargedBytes: number;
  /** The message whose chunks are arriving. */
  incoming: IncomingMessage | undefined;
}

interface IncomingMessage {
  readonly head: RequestHead | ResponseHead;
  readonly bodyLength: number;
  readonly body: ByteQueue;
}

/** The estimated memory overhead of one exchange, including its timer, and of one header. */
const bytesPerExchange = 2048;
const bytesPerField = 128;
/** A view is copied if it would pin more than this many other bytes of its buffer. */
const maxPinnedBytes = 512;

const noBytes = new Uint8Array();
const isLarge = (body: Uint8Array): boolean => body.length > tunnelLimits.inlineBodyBytes;
const memoryOf = ({ head, body }: IncomingMessage): number =>
  headLength(head) + bytesPerField * head.fields.length + body.retainedBytes();

/**
 * Returns the view, or a copy if the view would pin a larger buffer, such as the socket's read
 * buffer.
 */
const unpinned = (view: Uint8Array): Uint8Array =>
  view.buffer.byteLength - view.length > maxPinnedBytes ? new Uint8Array(view) : view;

/** The close reason for a peer that has fallen silent. */
export const idleReason = "idle timeout";

export function createTunnel(deps: TunnelDeps): Tunnel {
  const { clock, socket, contain = (work) => work() } = deps;
  const after: Clock["after"] = (delayMs, task) => clock.after(delayMs, () => contain(task));
  const exchanges = new Map<number, Exchange>();
  /** The remaining bytes of each large body that is being sent. */
  const unsentBodies = new Map<Exchange, Uint8Array>();
  let lastOwnId = deps.side === "nara" ? 1 : 0;
  let servedCount = 0;
  let unacknowledged = 0;
  const watchdog = createWatchdog({
    clock: { after, monotonicMs: () => clock.monotonicMs() },
    limits: deps.stallLimits,
    probe: () => send({ type: "ping", id: 0 }),
    onStalled: () => close(idleReason),
  });
  let isClosed = false;

  function send(frame: TunnelFrame): void {
    if (frame.type === "chunk" || frame.type === "ping") unacknowledged += 1;
    if (!isClosed) socket.send(encodeFrame(frame));
  }

  const isCongested = (): boolean => socket.unsentBytes() > tunnelLimits.unsentBytes;
  const isOpen = (exchange: Exchange): boolean => exchanges.get(exchange.id) === exchange;

  function open(
    id: number,
    maxIncomingBytes: number,
    { timeoutMs = tunnelLimits.exchangeTimeoutMs, onProgress }: Partial<TunnelRequestOptions> = {},
    resolve?: Exchange["resolve"],
  ): Exchange {
    const exchange: Exchange = {
      id,
      resolve,
      controller: new AbortController(),
      onProgress,
      maxIncomingBytes,
      stopTimer: after(timeoutMs, () => cancel(exchange, "deadline")),
      chargedBytes: 0,
      incoming: undefined,
    };
    exchanges.set(id, exchange);
    if (resolve === undefined) servedCount += 1;
    return exchange;
  }

  /**
   * Ends an exchange locally, without notifying the other end.
   *
   * @param result undefined if the exchange ends because this end has sent its response
   */
  function finish(exchange: Exchange, result?: ExchangeResult): void {
    if (!isOpen(exchange)) return;
    exchanges.delete(exchange.id);
    unsentBodies.delete(exchange);
    exchange.stopTimer();
    release(exchange);
    if (exchange.resolve === undefined) servedCount -= 1;
    if (result === undefined) return;
    if (exchange.resolve !== undefined) exchange.resolve(result);
    else if (!result.ok) exchange.controller.abort(result.error);
  }

  /** Ends an exchange at both ends. */
  function cancel(exchange: Exchange, reason: CancelReason): void {
    if (!isOpen(exchange)) return;
    finish(exchange, err(reason));
    send({ type: "cancel", id: exchange.id, reason });
  }

  /**
   * Updates the memory charged for an exchange to `bytes`. Returns false if that exceeds the limit.
   */
  function retain(exchange: Exchange, bytes: number): boolean {
    const moreBytes = bytes - exchange.chargedBytes;
    exchange.chargedBytes = bytes;
    return moreBytes === 0 || (deps.charge?.(moreBytes) ?? true);
  }

  function release(exchange: Exchange): void {
    exchange.incoming = undefined;
    retain(exchange, 0);
  }

  function sendMessage(exchange: Exchange, head: RequestHead | ResponseHead, whole: Uint8Array) {
    const { id } = exchange;
    const isChunked =
      isLarge(whole) && socket.unsentBytes() + messageLength(head, whole) > maxFrameBytes;
    const body = isChunked ? noBytes : whole;
    const chunkedBytes = whole.length - body.length;
    if (isChunked) unsentBodies.set(exchange, whole);
    send(
      "status" in head
        ? { type: "response", id, head, body, chunkedBytes }
        : { type: "request", id, head, body, chunkedBytes },
    );
    if (isChunked) sendChunks();
    else if (exchange.resolve === undefined) finish(exchange);
  }

  function sendChunks(): void {
    while (unsentBodies.size > 0 && unacknowledged < tunnelLimits.unacknowledgedChunks) {
      const [exchange, rest] = [...unsentBodies].reduce((shortest, next) =>
        next[1].length < shortest[1].length ? next : shortest,
      );
      if (rest.length > maxChunkBytes) unsentBodies.set(exchange, rest.subarray(maxChunkBytes));
      else if (exchange.resolve === undefined) finish(exchange);
      else unsentBodies.delete(exchange);
      send({ type: "chunk", id: exchange.id, body: rest.subarray(0, maxChunkBytes) });
    }
  }

  function respond(exchange: Exchange, result: ExchangeResult) {
    if (!isOpen(exchange)) return;
    if (!result.ok) return cancel(exchange, result.error);
    const { head, body } = result.value;
    if (validateHead(head) !== undefined) cancel(exchange, "failed");
    else if (isLarge(body) && !retain(exchange, bytesPerExchange + body.length))
      cancel(exchange, "busy");
    else sendMessage(exchange, head, body);
  }

  function onRequest(frame: MessageFrame) {
    const { id } = frame;
    if (id % 2 === lastOwnId % 2 || exchanges.has(id)) return close("invalid request id");
    if (servedCount >= tunnelLimits.openRequests || isCongested())
      return send({ type: "cancel", id, reason: "busy" });
    onMessage(open(id, tunnelLimits.requestBodyBytes), frame);
  }

  function onMessage(exchange: Exchange, { head, body, chunkedBytes }: MessageFrame) {
    const bodyLength = body.length + chunkedBytes;
    if (bodyLength > exchange.maxIncomingBytes) return cancel(exchange, "too large");
    if (chunkedBytes === 0) return deliver(exchange, head, body);
    exchange.incoming = { head, bodyLength, body: createByteQueue() };
    onChunk(exchange, body);
  }

  function onChunk(exchange: Exchange, bytes: Uint8Array) {
    const { incoming } = exchange;
    if (incoming === undefined) return close("unexpected chunk frame");
    const { head, bodyLength, body } = incoming;
    body.push(unpinned(bytes));
    if (body.length() > bodyLength) close("body exceeds its declared length");
    else if (body.length() === bodyLength) deliver(exchange, head, body.take(bodyLength));
    else if (!retain(exchange, bytesPerExchange + memoryOf(incoming))) cancel(exchange, "busy");
    else if (exchange.onProgress?.(body.length()) === false) cancel(exchange, "busy");
  }

  function deliver(exchange: Exchange, head: RequestHead | ResponseHead, bytes: Uint8Array): void {
    const body = unpinned(bytes);
    release(exchange);
    if ("status" in head) finish(exchange, ok({ head, body }));
    else contain(async () => respond(exchange, await deps.serve(head, body, exchange.controller)));
  }

  function onFrame(frame: TunnelFrame) {
    // Frames for an unknown exchange are ignored, because they may have been in flight when it was
    // cancelled.
    const exchange = exchanges.get(frame.id);
    switch (frame.type) {
      case "request":
        return onRequest(frame);
      case "response":
        if (exchange === undefined) return;
        if (exchange.resolve === undefined || exchange.incoming !== undefined)
          return close("unexpected response frame");
        return onMessage(exchange, frame);
      case "chunk":
        if (exchange !== undefined) onChunk(exchange, frame.body);
        return send({ type: "ack", id: 0 });
      case "cancel":
        return exchange && finish(exchange, err(frame.reason));
      case "ping":
        return send({ type: "ack", id: 0 });
      case "ack":
        if (unacknowledged === 0) return close("unexpected ack frame");
        unacknowledged -= 1;
        return sendChunks();
    }
  }

  /** A relay is patient, because a page may be suspended. */
  function suspectIfWaiting(): void {
    if (deps.side === "nara" && exchanges.size > servedCount) watchdog.suspect();
  }

  function dispose(): void {
    isClosed = true;
    watchdog.stop();
    for (const exchange of exchanges.values()) finish(exchange, err("gone"));
  }

  function close(reason: string): void {
    dispose();
    socket.close(reason);
  }

  return {
    request: (head, body, options) =>
      new Promise((resolve) => {
        const { maxResponseBytes, signal } = options;
        if (isClosed || signal?.aborted) return resolve(err("gone"));
        if (validateHead(head) !== undefined) return resolve(err("failed"));
        if (isCongested()) return resolve(err("busy"));
        lastOwnId = (lastOwnId + 2) % 2 ** 32;
        const onAbort = (): void => cancel(exchange, "gone");
        const exchange = open(lastOwnId, maxResponseBytes, options, (result) => {
          signal?.removeEventListener("abort", onAbort);
          resolve(result);
        });
        signal?.addEventListener("abort", onAbort);
        sendMessage(exchange, head, body);
        suspectIfWaiting();
      }),
    receive(bytes) {
      if (isClosed) return;
      watchdog.feed();
      const frame = decodeFrame(bytes);
      if (frame.ok) onFrame(frame.value);
      else close(frame.error);
      suspectIfWaiting();
    },
    dispose,
  };
}
