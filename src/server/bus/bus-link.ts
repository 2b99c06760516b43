/**
 * Carries one exchange between two relays. It is a tunnel for this exchange only, with two subjects
 * of the broker instead of a socket. Each message contains its number in its direction (4 bytes,
 * from 0) and one frame of docs/reference/tunnel.md §3. A broker may lose messages. So when a number is
 * missing, the exchange is cancelled. Otherwise a part of a body could be missing.
 */
import type { Clock } from "../../nara/base/ports.ts";
import { type CancelReason, encodeFrame } from "../../tunnel/frames.ts";
import { createStreams, type Streams, type StreamsParts } from "../../tunnel/streams.ts";
import { busStreamLimits } from "./limits.ts";

export interface BusLink {
  readonly streams: Streams;
  receive(message: Uint8Array): void;
}

export interface BusLinkParts {
  readonly clock: Clock;
  /** `nara` for the relay that sends the request, `relay` for the one that answers. */
  readonly side: "nara" | "relay";
  send(message: Uint8Array): void;
  unsentBytes(): number;
  readonly serve: StreamsParts["serve"];
  onClosed(): void;
}

export function createBusLink(parts: BusLinkParts): BusLink {
  let sent = 0;
  let received = 0;
  const streams = createStreams({
    side: parts.side,
    clock: parts.clock,
    limits: busStreamLimits,
    transport: {
      send: (frame) => {
        parts.send(withNumber(sent, frame));
        sent += 1;
      },
      unsentBytes: parts.unsentBytes,
      close: () => {},
    },
    serve: parts.serve,
    onClosed: parts.onClosed,
  });
  return {
    streams,
    receive: (message) => {
      if (numberOf(message) !== received) return streams.close("something was lost on the way");
      received += 1;
      streams.receive(message.subarray(4));
    },
  };
}

/** The number of a message. Undefined when it has none. */
export function numberOf(message: Uint8Array): number | undefined {
  if (message.length < 4) return undefined;
  return new DataView(message.buffer, message.byteOffset).getUint32(0);
}

/** A link has only one exchange. It has the first number that a nara uses. */
const exchangeId = 1;

/**
 * A single message that cancels the exchange, for a relay that asked for a nara that cannot answer.
 */
export function cancelMessage(reason: CancelReason): Uint8Array {
  const frame = encodeFrame({ type: "cancel", stream: exchangeId, reason });
  return withNumber(0, frame ?? new Uint8Array());
}

function withNumber(number: number, frame: Uint8Array): Uint8Array {
  const message = new Uint8Array(4 + frame.length);
  new DataView(message.buffer).setUint32(0, number);
  message.set(frame, 4);
  return message;
}
