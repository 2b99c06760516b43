/**
 * Limits the bytes of requests that each source has sent into a tunnel, and that its nara has not read yet.
 * All frames share one connection. Without this limit, the requests of others would wait behind those of
 * one source for many seconds on a slow link. Bodies wait at the relay, and heads are refused.
 */
import { type ByteQueue, createByteQueue } from "../../tunnel/byte-queue.ts";
import { lengthOfHead } from "../../tunnel/frames.ts";
import type { Exchange, ExchangeListener } from "../../tunnel/streams.ts";
import { type AskForReceipt, bytesPerReceipt } from "../entry/read-receipts.ts";
import { type NetworkSource, widestNetworkOf } from "../entry/sources.ts";
import { unreadRequestLimits } from "./limits.ts";
import type { NaraChannel } from "./nara-channel.ts";

export interface UnreadRequests {
  /** Whether the source may begin another request. */
  hasRoomFor(source: NetworkSource): boolean;
  /** Counts the requests that the source sends through this channel, and delays their bodies. */
  limit(channel: NaraChannel, source: NetworkSource): NaraChannel;
}

interface Body {
  readonly network: string;
  readonly listener: ExchangeListener;
  exchange: Exchange | undefined;
  readonly waiting: ByteQueue;
  /** False when the exchange was cancelled, or the answer is complete. */
  isNeeded: boolean;
  /** Whether the windows of the tunnel have no room. */
  isChannelFull: boolean;
  /** Whether `write` has returned false and `onDrain` was not called since. */
  isWriterWaiting: boolean;
  isEnding: boolean;
}

export function createUnreadRequests(askForReceipt: AskForReceipt): UnreadRequests {
  /** By network. Networks without unread bytes are removed. */
  const unread = new Map<string, number>();
  const unreadOf = (network: string): number => unread.get(network) ?? 0;
  let sinceLastPing = { bytes: 0, byNetwork: new Map<string, number>() };
  /** In the order of their turns. */
  const waitingBodies = new Set<Body>();

  const countSent = (network: string, bytes: number): void => {
    const { byNetwork } = sinceLastPing;
    unread.set(network, unreadOf(network) + bytes);
    byNetwork.set(network, (byNetwork.get(network) ?? 0) + bytes);
    sinceLastPing.bytes += bytes;
    if (sinceLastPing.bytes < bytesPerReceipt) return;
    sinceLastPing = { bytes: 0, byNetwork: new Map() };
    askForReceipt(() => countRead(byNetwork));
  };
  const countRead = (byNetwork: ReadonlyMap<string, number>): void => {
    for (const [network, bytes] of byNetwork) {
      if (unreadOf(network) > bytes) unread.set(network, unreadOf(network) - bytes);
      else unread.delete(network);
    }
    // A body that has sent a piece goes to the end of the set, so this loop comes to it again.
    for (const body of waitingBodies) sendPiece(body);
  };

  /** Sends one piece of the body. Returns false if nothing waits, or there is no room. */
  const sendPiece = (body: Body): boolean => {
    const hasRoom = unreadOf(body.network) < unreadRequestLimits.bodiesWaitAtBytes;
    if (!hasRoom || body.isChannelFull || body.waiting.length() === 0) return false;
    const piece = body.waiting.take(bytesPerReceipt);
    waitingBodies.delete(body);
    if (body.waiting.length() > 0) waitingBodies.add(body);
    body.isChannelFull = body.exchange?.write(piece) === false;
    countSent(body.network, piece.length);
    finishSending(body);
    return true;
  };
  const sendWaiting = (body: Body): void => {
    while (sendPiece(body));
    finishSending(body);
  };
  const dropBody = (body: Body): void => {
    body.isNeeded = false;
    body.waiting.clear();
    waitingBodies.delete(body);
  };

  const open = (
    channel: NaraChannel,
    network: string,
    ...[head, listener, options]: Parameters<NaraChannel["open"]>
  ): Exchange | undefined => {
    const body: Body = {
      network,
      listener,
      exchange: undefined,
      waiting: createByteQueue(),
      isNeeded: true,
      isChannelFull: false,
      isWriterWaiting: false,
      isEnding: false,
    };
    const exchange = channel.open(
      head,
      {
        ...listener,
        onDrain: () => {
          body.isChannelFull = false;
          sendWaiting(body);
        },
        onEnd: () => {
          dropBody(body);
          listener.onEnd();
        },
        onCancel: (reason) => {
          dropBody(body);
          listener.onCancel(reason);
        },
      },
      options,
    );
    if (exchange === undefined) return undefined;
    body.exchange = exchange;
    countSent(network, lengthOfHead(head));
    return {
      ...exchange,
      write: (bytes) => {
        if (!body.isNeeded) return true;
        body.waiting.push(bytes);
        if (bytes.length > 0) waitingBodies.add(body);
        sendWaiting(body);
        body.isWriterWaiting = body.isChannelFull || body.waiting.length() > 0;
        return !body.isWriterWaiting;
      },
      end: () => {
        body.isEnding = true;
        finishSending(body);
      },
      cancel: (reason) => {
        dropBody(body);
        exchange.cancel(reason);
      },
    };
  };

  return {
    hasRoomFor: (source) =>
      unreadOf(widestNetworkOf(source)) < unreadRequestLimits.headsRefusedAtBytes,
    limit: (channel, source) => ({
      open: (...request) => open(channel, widestNetworkOf(source), ...request),
    }),
  };
}

/** When all waiting bytes are sent: tells the writer that there is room, and the nara that the body is complete. */
function finishSending(body: Body): void {
  if (!body.isNeeded || body.waiting.length() > 0) return;
  if (body.isWriterWaiting && !body.isChannelFull) {
    body.isWriterWaiting = false;
    body.listener.onDrain();
  }
  if (body.isEnding) body.exchange?.end();
}
