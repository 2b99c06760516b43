/**
 * Carries many HTTP exchanges at the same time through one tunnel (docs/reference/tunnel.md §4). Both ends
 * use this code, and both can open exchanges. An end never sends more body bytes than the other end
 * has allowed, for each exchange and for the tunnel. So the memory for unread bytes is limited. An
 * end that breaks the rules loses the tunnel, with a reason. When one exchange fails, only that
 * exchange is cancelled.
 */
import type { Cancel, Clock } from "../nara/base/ports.ts";
import { type ByteQueue, createByteQueue } from "./byte-queue.ts";
import {
  type CancelReason,
  decodeFrame,
  encodeFrame,
  faultOfHead,
  maxBodyChunkBytes,
  type RequestHead,
  type ResponseHead,
  type TunnelFrame,
} from "./frames.ts";

export interface StreamLimits {
  /** Body bytes of one exchange that may wait for the receiver to consume them. */
  readonly streamWindowBytes: number;
  /** Body bytes of all exchanges together that may wait for the receiver. */
  readonly tunnelWindowBytes: number;
  /** How many exchanges the other end may have open. */
  readonly maxStreams: number;
  /** Time for a whole exchange, from its first byte to its last. */
  readonly exchangeTimeoutMs: number;
  /** A ping is sent after this time without a frame from the other end. */
  readonly pingEveryMs: number;
  /** The tunnel is closed after this time without a frame from the other end. */
  readonly silenceMs: number;
  /** Bytes that may wait in the socket. The windows alone keep an honest end below this. */
  readonly maxUnsentBytes: number;
  /** While more bytes than this wait in the socket, small pieces of a body wait for more bytes. */
  readonly delaySmallPiecesAboveBytes: number;
}

/** Both ends start with the same windows (docs/reference/tunnel.md §4). */
export const streamLimits: StreamLimits = {
  streamWindowBytes: 256 * 1024,
  tunnelWindowBytes: 512 * 1024,
  maxStreams: 64,
  exchangeTimeoutMs: 60_000,
  pingEveryMs: 15_000,
  silenceMs: 40_000,
  maxUnsentBytes: 2 * 1024 * 1024,
  delaySmallPiecesAboveBytes: 16 * 1024,
};

/** A smaller piece of a body is only sent alone when nothing follows soon (docs/reference/tunnel.md §4). */
const smallPieceBytes = 4 * 1024;
/** How often small pieces are tried again while the socket is behind. */
const retrySmallPiecesMs = 20;

/**
 * All answers share the tunnel's window. If unread bytes fill more than this part of it, readers that
 * have taken nothing for `maxStallMs` lose their answer. Callers give up after 5 s
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1), so others must get their turn before.
 */
const crowdedPart = 3 / 4;
const maxStallMs = 3_000;
/** How often stalled readers are looked for while there is little room. */
const stallsCheckedEveryMs = 1_000;

/** Sends frames to the other end, usually through a WebSocket. */
export interface FrameTransport {
  send(frame: Uint8Array): void;
  /** Bytes that are not sent yet, including the memory for keeping them. */
  unsentBytes(): number;
  /** Closes the connection. `reason` is for people. */
  close(reason: string): void;
}

/** One end of an exchange. Calls after its end do nothing. */
export interface Exchange {
  /** Sends the head of the answer. Only for the end that answers. False if the head is invalid. */
  respond(head: ResponseHead): boolean;
  /** Sends body bytes. False: there is no room for more now, so wait for `onDrain`. */
  write(bytes: Uint8Array): boolean;
  /** This end's body is complete. */
  end(): void;
  /** Cancels the exchange. The other end gets the reason. This end's listener is not called. */
  cancel(reason: CancelReason): void;
  /**
   * Call this when so many bytes from `onBody` are no longer in memory. The other end may then send
   * as many more.
   */
  consumed(bytes: number): void;
}

/** Receives what the other end of an exchange sends. */
export interface ExchangeListener {
  /** The head of the answer. Only for the end that sent the request. */
  onHead?(head: ResponseHead): void;
  onBody(bytes: Uint8Array): void;
  /** The other end's body is complete. */
  onEnd(): void;
  /**
   * All waiting bytes are sent, so there is room for more. Also called when this end's body is
   * complete.
   */
  onDrain(): void;
  /** The exchange was cancelled. No other function is called after this one. */
  onCancel(reason: CancelReason): void;
}

export interface StreamsParts {
  /**
   * Decides the numbers of exchanges that this end opens: odd ones for naras, even ones for relays.
   */
  readonly side: "nara" | "relay";
  readonly clock: Clock;
  readonly transport: FrameTransport;
  readonly limits?: StreamLimits | undefined;
  /** The other end sends a request. */
  serve(head: RequestHead, exchange: Exchange): ExchangeListener;
  /**
   * Called once, after all exchanges were cancelled. `by` tells which end closed the tunnel and
   * gave the reason.
   */
  onClosed(reason: string, by: "us" | "them"): void;
}

export interface OpenOptions {
  readonly timeoutMs?: number;
  /** Called once when the exchange has ended in any way, and no longer counts for either end. */
  readonly onEnded?: () => void;
}

export interface Streams {
  /** Handles one binary message from the socket. */
  receive(bytes: Uint8Array): void;
  /** Sends a request. Undefined when its head is invalid or the tunnel cannot take it. */
  open(head: RequestHead, listener: ExchangeListener, options?: OpenOptions): Exchange | undefined;
  /** How many exchanges are open, whichever end opened them. */
  openCount(): number;
  /** Body bytes that were received and not consumed yet. */
  unconsumedBytes(): number;
  /** Sends a goodbye frame and closes the tunnel. */
  close(reason: string): void;
  /** Call this when the socket has ended. */
  connectionLost(reason: string): void;
}

interface StreamState {
  readonly id: number;
  readonly isOwn: boolean;
  readonly stopTimer: Cancel;
  readonly onEnded: (() => void) | undefined;
  listener: ExchangeListener | undefined;
  /** Body bytes that this end may still send. */
  sendWindow: number;
  /**
   * Additional bytes that the other end has allowed. They are added to `sendWindow` when there are
   * at least `minFrameBodyBytes`.
   */
  newlyGranted: number;
  /** Body bytes that wait to be sent. */
  readonly unsent: ByteQueue;
  /** Whether `write` has returned false and `onDrain` was not called since. */
  isWriterWaiting: boolean;
  isEnding: boolean;
  isSendEnded: boolean;
  /** Body bytes that the other end may still send. */
  receiveWindow: number;
  /** Body bytes that were received and not consumed. */
  unconsumed: number;
  /** When bytes were last consumed, or when the first unconsumed ones arrived. */
  lastTakenAtMs: number;
  /** Consumed bytes that the other end was not yet allowed to send again. */
  notGrantedAgain: number;
  hasHead: boolean;
  isReceiveEnded: boolean;
}

export function createStreams(parts: StreamsParts): Streams {
  const { clock, transport } = parts;
  const limits = parts.limits ?? streamLimits;
  const ourParity = parts.side === "nara" ? 1 : 0;
  const streams = new Map<number, StreamState>();
  let lastOwnId = parts.side === "nara" ? -1 : 0;
  let lastOtherId = 0;
  let openedByOther = 0;
  let sendWindow = limits.tunnelWindowBytes;
  let newlyGranted = 0;
  let receiveWindow = limits.tunnelWindowBytes;
  let notGrantedAgain = 0;
  let lastFrameAtMs = clock.monotonicMs();
  let isClosed = false;
  let stopPings: Cancel = () => {};
  /** Whether a timer is set that sends small pieces. */
  let isSendScheduled = false;
  /** Whether a timer is set that looks for stalled readers. */
  let isStallCheckScheduled = false;
  // An honest end allows half of a window at a time, which is more than this.
  const minFrameBodyBytes = Math.min(
    smallPieceBytes,
    limits.streamWindowBytes / 4,
    limits.tunnelWindowBytes / 4,
  );

  const endAll = (reason: string, by: "us" | "them"): void => {
    if (isClosed) return;
    isClosed = true;
    stopPings();
    for (const stream of [...streams.values()]) {
      removeStream(stream);
      stream.listener?.onCancel("gone");
    }
    parts.onClosed(reason, by);
  };
  const sendFrame = (frame: TunnelFrame): boolean => {
    const bytes = encodeFrame(frame);
    if (bytes === undefined || isClosed) return false;
    transport.send(bytes);
    if (transport.unsentBytes() > limits.maxUnsentBytes) {
      transport.close("too slow a reader");
      endAll("too slow a reader", "us");
      return false;
    }
    return true;
  };
  const close = (reason: string) => {
    if (isClosed) return;
    sendFrame({ type: "goodbye", stream: 0, reason });
    transport.close(reason);
    endAll(reason, "us");
  };

  const grantTunnel = (bytes: number): void => {
    notGrantedAgain += bytes;
    // Half of what slow readers leave free. Half of the whole window may never become free.
    const isEnough = notGrantedAgain >= Math.max(receiveWindow, minFrameBodyBytes);
    if (!isEnough || isClosed) return;
    const granted = notGrantedAgain;
    notGrantedAgain = 0;
    receiveWindow += granted;
    sendFrame({ type: "window", stream: 0, bytes: granted });
  };
  const removeStream = (stream: StreamState): void => {
    if (!streams.delete(stream.id)) return;
    if (!stream.isOwn) openedByOther -= 1;
    stream.stopTimer();
    stream.unsent.clear();
    grantTunnel(stream.unconsumed);
    stream.unconsumed = 0;
    stream.onEnded?.();
  };
  const removeWhenDone = (stream: StreamState): void => {
    if (stream.isSendEnded && stream.isReceiveEnded && stream.unconsumed === 0) {
      removeStream(stream);
    }
  };
  const isOpen = (stream: StreamState): boolean => streams.get(stream.id) === stream;

  const sendableBytes = (stream: StreamState): number => Math.min(stream.sendWindow, sendWindow);
  /**
   * Sends one piece of the waiting bytes. Returns whether it did. Pieces of one byte must not
   * become a frame each, because a frame takes some hundred bytes of memory at both ends.
   *
   * @param isLate whether a small piece may be sent now, because no more bytes are expected soon.
   */
  const sendPiece = (stream: StreamState, isLate = stream.isEnding): boolean => {
    const waiting = stream.unsent.length();
    const size = Math.min(waiting, sendableBytes(stream), maxBodyChunkBytes);
    if (size === 0 || isClosed) return false;
    if (size < minFrameBodyBytes && size === waiting && !isLate) return false;
    stream.sendWindow -= size;
    sendWindow -= size;
    return sendFrame({ type: "body", stream: stream.id, bytes: stream.unsent.take(size) });
  };
  /**
   * When all waiting bytes are sent: tells the writer that there is room, and the other end that
   * the body is complete.
   */
  const finishSending = (stream: StreamState): void => {
    if (!isOpen(stream) || stream.unsent.length() > 0) return;
    if (stream.isWriterWaiting) {
      stream.isWriterWaiting = false;
      stream.listener?.onDrain();
    }
    if (isOpen(stream) && stream.isEnding && !stream.isSendEnded) {
      stream.isSendEnded = true;
      sendFrame({ type: "end", stream: stream.id });
      removeWhenDone(stream);
    }
  };
  /**
   * Sends one piece of each exchange in turn, so that a long body does not use up the tunnel's
   * window alone.
   */
  const sendWaiting = (among: Iterable<StreamState>): void => {
    const waiting = [...among].filter((stream) => stream.unsent.length() > 0);
    let sent = true;
    while (sent) {
      sent = false;
      for (const stream of waiting) sent = sendPiece(stream, true) || sent;
    }
    for (const stream of waiting) finishSending(stream);
  };
  /**
   * Waits a moment, because a program that reads from a socket often writes many small pieces one
   * after the other.
   */
  const sendSmallPiecesSoon = (waitMs = 0): void => {
    if (isSendScheduled) return;
    isSendScheduled = true;
    clock.after(waitMs, () => {
      isSendScheduled = false;
      if (isClosed) return;
      if (transport.unsentBytes() > limits.delaySmallPiecesAboveBytes)
        sendSmallPiecesSoon(retrySmallPiecesMs);
      else sendWaiting(streams.values());
    });
  };

  const addStream = (id: number, isOwn: boolean, options: OpenOptions = {}): StreamState => {
    const stream: StreamState = {
      id,
      isOwn,
      stopTimer: clock.after(options.timeoutMs ?? limits.exchangeTimeoutMs, () => {
        cancel(stream, "deadline");
        stream.listener?.onCancel("deadline");
      }),
      onEnded: options.onEnded,
      listener: undefined,
      sendWindow: limits.streamWindowBytes,
      newlyGranted: 0,
      unsent: createByteQueue(),
      isWriterWaiting: false,
      isEnding: false,
      isSendEnded: false,
      receiveWindow: limits.streamWindowBytes,
      unconsumed: 0,
      lastTakenAtMs: 0,
      notGrantedAgain: 0,
      hasHead: false,
      isReceiveEnded: false,
    };
    streams.set(id, stream);
    if (!isOwn) openedByOther += 1;
    return stream;
  };
  const cancel = (stream: StreamState, reason: CancelReason): void => {
    if (!isOpen(stream)) return;
    removeStream(stream);
    sendFrame({ type: "cancel", stream: stream.id, reason });
  };
  const unconsumedBytes = (): number => limits.tunnelWindowBytes - receiveWindow - notGrantedAgain;
  /** Whether slow readers may block others. A single exchange blocks nobody. */
  const isCrowded = (): boolean =>
    !isClosed && streams.size > 1 && unconsumedBytes() > limits.tunnelWindowBytes * crowdedPart;
  const watchForStalledReaders = (): void => {
    if (isStallCheckScheduled || !isCrowded()) return;
    isStallCheckScheduled = true;
    clock.after(stallsCheckedEveryMs, () => {
      isStallCheckScheduled = false;
      if (isCrowded()) cancelStalledReaders();
      watchForStalledReaders();
    });
  };
  /** Only answers are cancelled. The readers of requests are the naras themselves. */
  const cancelStalledReaders = (): void => {
    const stalledSinceMs = clock.monotonicMs() - maxStallMs;
    const stalled = [...streams.values()].filter(
      ({ isOwn, unconsumed, lastTakenAtMs }) =>
        isOwn && unconsumed > 0 && lastTakenAtMs <= stalledSinceMs,
    );
    for (const stream of stalled) {
      cancel(stream, "deadline");
      stream.listener?.onCancel("deadline");
    }
  };
  const exchangeOf = (stream: StreamState): Exchange => ({
    respond: (head) => {
      if (stream.isOwn || stream.hasHead || !isOpen(stream)) return false;
      stream.hasHead = sendFrame({ type: "response", stream: stream.id, head });
      return stream.hasHead;
    },
    write: (bytes) => {
      if (!isOpen(stream) || stream.isEnding) return true;
      stream.unsent.push(bytes);
      while (sendPiece(stream));
      const waiting = stream.unsent.length();
      if (waiting > 0) sendSmallPiecesSoon();
      const hasRoom = waiting <= sendableBytes(stream);
      if (!hasRoom) stream.isWriterWaiting = true;
      return hasRoom;
    },
    end: () => {
      if (!isOpen(stream)) return;
      stream.isEnding = true;
      while (sendPiece(stream));
      finishSending(stream);
    },
    cancel: (reason) => cancel(stream, reason),
    consumed: (bytes) => {
      if (!isOpen(stream)) return;
      const freed = Math.min(bytes, stream.unconsumed);
      stream.unconsumed -= freed;
      stream.lastTakenAtMs = clock.monotonicMs();
      stream.notGrantedAgain += freed;
      if (stream.notGrantedAgain * 2 >= limits.streamWindowBytes && !stream.isReceiveEnded) {
        const granted = stream.notGrantedAgain;
        stream.notGrantedAgain = 0;
        stream.receiveWindow += granted;
        sendFrame({ type: "window", stream: stream.id, bytes: granted });
      }
      grantTunnel(freed);
      removeWhenDone(stream);
    },
  });

  const wasOpened = (id: number): boolean =>
    id % 2 === ourParity ? id <= lastOwnId : id <= lastOtherId;

  const onRequest = (id: number, head: RequestHead) => {
    if (id % 2 === ourParity || id <= lastOtherId) return close("an exchange numbered wrong");
    lastOtherId = id;
    if (openedByOther >= limits.maxStreams) {
      sendFrame({ type: "cancel", stream: id, reason: "busy" });
      return;
    }
    const stream = addStream(id, false);
    stream.listener = parts.serve(head, exchangeOf(stream));
  };
  const onBody = (id: number, bytes: Uint8Array) => {
    receiveWindow -= bytes.length;
    if (receiveWindow < 0) return close("more than the tunnel was granted");
    const stream = streams.get(id);
    // This end cancelled the exchange while these bytes were on their way.
    if (stream === undefined) return grantTunnel(bytes.length);
    stream.receiveWindow -= bytes.length;
    if (stream.receiveWindow < 0) return close("more than an exchange was granted");
    if (stream.unconsumed === 0) stream.lastTakenAtMs = clock.monotonicMs();
    stream.unconsumed += bytes.length;
    stream.listener?.onBody(bytes);
    // Less of the window is left now, so fewer consumed bytes are enough.
    grantTunnel(0);
    watchForStalledReaders();
  };
  const onEnd = (stream: StreamState): void => {
    stream.isReceiveEnded = true;
    stream.listener?.onEnd();
    if (stream.isOwn && !stream.isSendEnded && isOpen(stream)) {
      // The answer is complete before the whole request was sent. So the rest of the request is not
      // needed.
      stream.isSendEnded = true;
      stream.isEnding = true;
      stream.unsent.clear();
      sendFrame({ type: "cancel", stream: stream.id, reason: "gone" });
    }
    removeWhenDone(stream);
  };
  /**
   * Uses a larger window only when it has grown enough for a frame. Otherwise an end that allows
   * one byte at a time would get one frame for each byte.
   */
  const onWindow = (id: number, bytes: number) => {
    if (id === 0) {
      newlyGranted += bytes;
      const left = sendWindow + newlyGranted;
      if (left > limits.tunnelWindowBytes) return close("a window that was never used");
      if (newlyGranted < minFrameBodyBytes) return;
      sendWindow = left;
      newlyGranted = 0;
      return sendWaiting(streams.values());
    }
    const stream = streams.get(id);
    if (stream === undefined) return;
    stream.newlyGranted += bytes;
    const left = stream.sendWindow + stream.newlyGranted;
    if (left > limits.streamWindowBytes) return close("a window that was never used");
    if (stream.newlyGranted < minFrameBodyBytes) return;
    stream.sendWindow = left;
    stream.newlyGranted = 0;
    sendWaiting([stream]);
  };

  const receive = (bytes: Uint8Array) => {
    if (isClosed) return;
    lastFrameAtMs = clock.monotonicMs();
    const decoded = decodeFrame(bytes);
    if (!decoded.ok) return close(decoded.refusal);
    const frame = decoded.value;
    if (frame.type === "request") return onRequest(frame.stream, frame.head);
    if (frame.type === "ping") return void sendFrame({ ...frame, type: "pong" });
    if (frame.type === "pong") return;
    if (frame.type === "goodbye") {
      transport.close(frame.reason);
      return endAll(frame.reason, "them");
    }
    if (frame.stream !== 0 && !wasOpened(frame.stream)) return close("an unknown exchange");
    const stream = streams.get(frame.stream);
    const isHeadMissing = stream?.isOwn === true && !stream.hasHead;
    switch (frame.type) {
      case "response":
        if (stream === undefined) return;
        if (!isHeadMissing) return close("an answer that nobody waits for");
        stream.hasHead = true;
        return stream.listener?.onHead?.(frame.head);
      case "body":
        if (isHeadMissing || stream?.isReceiveEnded) return close("a body at the wrong time");
        return onBody(frame.stream, frame.bytes);
      case "end":
        if (stream === undefined) return;
        if (isHeadMissing || stream.isReceiveEnded) return close("an end at the wrong time");
        return onEnd(stream);
      case "cancel":
        if (stream === undefined) return;
        removeStream(stream);
        return stream.listener?.onCancel(frame.reason);
      case "window":
        return onWindow(frame.stream, frame.bytes);
    }
  };

  const watchForSilence = (): void => {
    stopPings = clock.after(limits.pingEveryMs, () => {
      const silentMs = clock.monotonicMs() - lastFrameAtMs;
      if (silentMs >= limits.silenceMs) return close("nothing was heard any more");
      if (silentMs >= limits.pingEveryMs) sendFrame({ type: "ping", stream: 0, token: 0 });
      if (!isClosed) watchForSilence();
    });
  };
  watchForSilence();

  return {
    receive,
    open: (head, listener, options) => {
      if (isClosed || lastOwnId > 2 ** 32 - 3 || faultOfHead(head) !== undefined) return undefined;
      // With so many unsent bytes, another request could exceed the limit and close the tunnel.
      if (transport.unsentBytes() * 2 > limits.maxUnsentBytes) return undefined;
      lastOwnId += 2;
      const stream = addStream(lastOwnId, true, options);
      stream.listener = listener;
      sendFrame({ type: "request", stream: stream.id, head });
      return isClosed ? undefined : exchangeOf(stream);
    },
    openCount: () => streams.size,
    unconsumedBytes,
    close,
    connectionLost: (reason) => endAll(reason, "them"),
  };
}
