/**
 * Multiplexes HTTP requests over one WebSocket (docs/reference/tunnel.md §4). Both ends run this code, and both
 * can send requests. An exchange is one request and its response. Each is delivered whole.
 *
 * A small message is one frame. A large body follows its head in chunks, of which only a few may be
 * unacknowledged, so that other frames never queue behind all of it. The body with the fewest remaining bytes
 * goes first. So all incomplete bodies at the receiver together are never larger than the largest one.
 *
 * An exchange that exceeds a limit is cancelled. An end that violates the protocol loses the tunnel.
 */

import { accept, type Outcome, refuse } from "../nara/base/outcome.ts";
import type { Cancel, Clock } from "../nara/base/ports.ts";
import { type ByteQueue, createByteQueue } from "./byte-queue.ts";
import {
  type CancelReason,
  decodeFrame,
  encodeFrame,
  headLength,
  type MessageFrame,
  maxChunkBytes,
  type RequestHead,
  type ResponseHead,
  type TunnelFrame,
  validateHead,
} from "./frames.ts";

export const tunnelLimits = {
  /** A larger body is sent in chunks. */
  inlineBodyBytes: 4 * 1024,
  unacknowledgedChunks: 8,
  requestBodyBytes: 4 * 1024 * 1024,
  /** Requests that the other end may have open. */
  openRequests: 64,
  /** For a whole exchange, from its first byte to its last. */
  exchangeTimeoutMs: 60_000,
  /** No exchange begins while more bytes than this wait for the socket. */
  unsentBytes: 1024 * 1024,
  /** A ping is sent after this time without a frame from the other end. */
  pingIntervalMs: 15_000,
  /** The tunnel is closed after this time without a frame from the other end. */
  idleTimeoutMs: 40_000,
} as const;

export interface CallResponse {
  readonly head: ResponseHead;
  readonly body: Uint8Array;
}
export type CallResult = Outcome<CallResponse, CancelReason>;

/** Lets a caller cancel its call. An `AbortSignal` costs too much time for each request. */
export interface CancelToken {
  isCancelled: boolean;
  /** Set by the callee. */
  onCancel?: () => void;
  /** Set by the caller. Gets the size of the incomplete response so far, and returns false to cancel. */
  onProgress?: (bytes: number) => boolean;
}

export function signalCancel(token: CancelToken): void {
  token.isCancelled = true;
  token.onCancel?.();
}

/** Makes one HTTP request on the mesh. Never rejects. */
export type Call = (
  head: RequestHead,
  body: Uint8Array,
  token?: CancelToken,
) => Promise<CallResult>;

export interface RequestOptions {
  readonly maxResponseBytes: number;
  readonly timeoutMs?: number;
  readonly token?: CancelToken | undefined;
}

export interface Tunnel {
  /** Never rejects. */
  request(head: RequestHead, body: Uint8Array, options: RequestOptions): Promise<CallResult>;
  /** Handles one binary message from the socket. */
  receive(bytes: Uint8Array): void;
  /** Cancels all exchanges. Call it when the socket has closed. */
  dispose(): void;
}

export interface TunnelDeps {
  /** The requests of a nara have odd ids, and those of a relay even ones. */
  readonly side: "nara" | "relay";
  readonly clock: Pick<Clock, "after" | "monotonicMs">;
  readonly socket: {
    send(frame: Uint8Array): void;
    unsentBytes(): number;
    /** @param reason for people */
    close(reason: string): void;
  };
  /** Handles the requests of the other end. */
  serve(...call: Required<Parameters<Call>>): Promise<CallResult>;
  /**
   * Accounts for all that the tunnel retains: incomplete incoming messages with their heads, and unsent
   * responses. An outgoing request belongs to its caller, and a complete incoming one to `serve`.
   *
   * @param bytes negative when they are released
   * @returns false if there is no memory for them. Then their exchange is cancelled, which releases them
   */
  readonly charge?: (bytes: number) => boolean;
}

interface Exchange extends CancelToken {
  readonly id: number;
  /** Undefined if the other end has sent the request. */
  readonly resolve: ((result: CallResult) => void) | undefined;
  readonly callerToken: CancelToken | undefined;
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

/** What the objects and the timer of an exchange take, and the objects of one header. */
const bytesPerExchange = 2048;
const bytesPerField = 128;
/** A view may keep this many other bytes of its buffer in memory. */
const maxPinnedBytes = 512;

const noBytes = new Uint8Array();
const isLarge = (body: Uint8Array): boolean => body.length > tunnelLimits.inlineBodyBytes;
const memoryOf = ({ head, body }: IncomingMessage): number =>
  headLength(head) + bytesPerField * head.fields.length + body.retainedBytes();

/** Copies a view that would keep a larger buffer in memory, such as the read buffer of the socket. */
const unpinned = (view: Uint8Array): Uint8Array =>
  view.buffer.byteLength - view.length > maxPinnedBytes ? new Uint8Array(view) : view;

export function createTunnel(deps: TunnelDeps): Tunnel {
  const { clock, socket } = deps;
  const exchanges = new Map<number, Exchange>();
  /** The rest of each large body that is being sent. */
  const unsentBodies = new Map<Exchange, Uint8Array>();
  let lastOwnId = deps.side === "nara" ? 1 : 0;
  let servedCount = 0;
  let unacknowledged = 0;
  let lastFrameAtMs = clock.monotonicMs();
  let stopHeartbeat = clock.after(tunnelLimits.pingIntervalMs, heartbeat);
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
    { timeoutMs = tunnelLimits.exchangeTimeoutMs, token }: Partial<RequestOptions> = {},
    resolve?: Exchange["resolve"],
  ): Exchange {
    const exchange: Exchange = {
      id,
      resolve,
      callerToken: token,
      maxIncomingBytes,
      stopTimer: clock.after(timeoutMs, () => cancel(exchange, "deadline")),
      chargedBytes: 0,
      incoming: undefined,
      isCancelled: false,
    };
    exchanges.set(id, exchange);
    if (resolve === undefined) servedCount += 1;
    return exchange;
  }

  /** Ends an exchange at this end. @param result undefined if this end has sent its response */
  function finish(exchange: Exchange, result?: CallResult): void {
    if (!isOpen(exchange)) return;
    exchanges.delete(exchange.id);
    unsentBodies.delete(exchange);
    exchange.stopTimer();
    release(exchange);
    if (exchange.resolve === undefined) servedCount -= 1;
    if (result === undefined) return;
    exchange.resolve?.(result);
    if (!result.ok) signalCancel(exchange);
  }

  /** Ends an exchange at both ends. */
  function cancel(exchange: Exchange, reason: CancelReason): void {
    if (!isOpen(exchange)) return;
    finish(exchange, refuse(reason));
    send({ type: "cancel", id: exchange.id, reason });
  }

  /** Sets the bytes that an exchange retains now. False if there is no memory for them. */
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
    const isChunked = isLarge(whole);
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

  function respond(exchange: Exchange, result: CallResult) {
    if (!isOpen(exchange)) return;
    if (!result.ok) return cancel(exchange, result.refusal);
    const { head, body } = result.value;
    if (validateHead(head) !== undefined) cancel(exchange, "failed");
    else if (isLarge(body) && !retain(exchange, bytesPerExchange + body.length))
      cancel(exchange, "busy");
    else sendMessage(exchange, head, body);
  }

  function onRequest(frame: MessageFrame) {
    const { id } = frame;
    if (id % 2 === lastOwnId % 2 || exchanges.has(id)) return close("a request with a wrong id");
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
    if (incoming === undefined) return close("a chunk at the wrong time");
    const { head, bodyLength, body } = incoming;
    body.push(unpinned(bytes));
    if (body.length() > bodyLength) close("a body that is longer than announced");
    else if (body.length() === bodyLength) deliver(exchange, head, body.take(bodyLength));
    else if (!retain(exchange, bytesPerExchange + memoryOf(incoming))) cancel(exchange, "busy");
    else if (exchange.callerToken?.onProgress?.(body.length()) === false) cancel(exchange, "busy");
  }

  function deliver(exchange: Exchange, head: RequestHead | ResponseHead, bytes: Uint8Array): void {
    const body = unpinned(bytes);
    release(exchange);
    if ("status" in head) finish(exchange, accept({ head, body }));
    else void deps.serve(head, body, exchange).then((result) => respond(exchange, result));
  }

  function onFrame(frame: TunnelFrame) {
    // A frame for an unknown exchange is ignored, because it may have crossed a cancel.
    const exchange = exchanges.get(frame.id);
    switch (frame.type) {
      case "request":
        return onRequest(frame);
      case "response":
        if (exchange === undefined) return;
        if (exchange.resolve === undefined || exchange.incoming !== undefined)
          return close("a response at the wrong time");
        return onMessage(exchange, frame);
      case "chunk":
        if (exchange !== undefined) onChunk(exchange, frame.body);
        return send({ type: "ack", id: 0 });
      case "cancel":
        return exchange && finish(exchange, refuse(frame.reason));
      case "ping":
        return send({ type: "ack", id: 0 });
      case "ack":
        if (unacknowledged === 0) return close("an ack for nothing");
        unacknowledged -= 1;
        return sendChunks();
    }
  }

  function heartbeat() {
    const idleMs = clock.monotonicMs() - lastFrameAtMs;
    if (idleMs >= tunnelLimits.idleTimeoutMs) return close("nothing was heard any more");
    stopHeartbeat = clock.after(tunnelLimits.pingIntervalMs, heartbeat);
    if (idleMs >= tunnelLimits.pingIntervalMs) send({ type: "ping", id: 0 });
  }

  function dispose(): void {
    isClosed = true;
    stopHeartbeat();
    for (const exchange of exchanges.values()) finish(exchange, refuse("gone"));
  }

  function close(reason: string): void {
    dispose();
    socket.close(reason);
  }

  return {
    request: (head, body, options) =>
      new Promise((resolve) => {
        const { maxResponseBytes, token } = options;
        if (isClosed || token?.isCancelled) return resolve(refuse("gone"));
        if (validateHead(head) !== undefined) return resolve(refuse("failed"));
        if (isCongested()) return resolve(refuse("busy"));
        lastOwnId = (lastOwnId + 2) % 2 ** 32;
        const exchange = open(lastOwnId, maxResponseBytes, options, resolve);
        if (token !== undefined) token.onCancel = () => cancel(exchange, "gone");
        sendMessage(exchange, head, body);
      }),
    receive(bytes) {
      if (isClosed) return;
      lastFrameAtMs = clock.monotonicMs();
      const frame = decodeFrame(bytes);
      if (frame.ok) onFrame(frame.value);
      else close(frame.refusal);
    },
    dispose,
  };
}
