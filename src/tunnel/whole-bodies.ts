/**
 * Sends and answers requests whose bodies are read into memory completely. Naras do this at their
 * end of a tunnel.
 */
import { accept, type Outcome, refuse } from "../nara/base/outcome.ts";
import { createByteQueue } from "./byte-queue.ts";
import type { CancelReason, RequestHead, ResponseHead } from "./frames.ts";
import type { Exchange, ExchangeListener, Streams } from "./streams.ts";

/** Collects the pieces of a body up to a maximum size. */
export interface BodyCollector {
  /** False when the body is larger than allowed. Then nothing of it is kept. */
  take(bytes: Uint8Array): boolean;
  /** Returns the whole body. Call it once. */
  body(): Uint8Array;
}

export function createBodyCollector(maxBytes: number): BodyCollector {
  const bytes = createByteQueue();
  let received = 0;
  return {
    take: (piece) => {
      received += piece.length;
      if (received > maxBytes) bytes.clear();
      else bytes.push(piece);
      return received <= maxBytes;
    },
    body: () => bytes.take(received),
  };
}

export interface WholeResponse {
  readonly head: ResponseHead;
  readonly body: Uint8Array;
}

/** Sends a request and waits for the whole answer. Never rejects. */
export function sendWholeRequest(
  streams: Pick<Streams, "open">,
  head: RequestHead,
  body: Uint8Array,
  bounds: { readonly timeoutMs: number; readonly maxBytes: number },
): Promise<Outcome<WholeResponse, CancelReason>> {
  return new Promise((resolve) => {
    const collector = createBodyCollector(bounds.maxBytes);
    let answer: ResponseHead | undefined;
    const exchange = streams.open(
      head,
      {
        onHead: (head) => {
          answer = head;
        },
        onBody: (bytes) => {
          if (collector.take(bytes)) return exchange?.consumed(bytes.length);
          exchange?.cancel("too large");
          resolve(refuse("too large"));
        },
        onEnd: () => {
          resolve(
            answer === undefined
              ? refuse("failed")
              : accept({ head: answer, body: collector.body() }),
          );
        },
        onDrain: () => {},
        onCancel: (reason) => resolve(refuse(reason)),
      },
      bounds,
    );
    if (exchange === undefined) return resolve(refuse("unreachable"));
    exchange.write(body);
    exchange.end();
  });
}

/**
 * Limits the memory for incomplete requests of all exchanges of one nara. Strangers may begin many
 * long requests and never complete them.
 */
export interface RequestMemory {
  /**
   * Reserves memory. Undefined when there is not enough. Otherwise call the result once to release
   * it.
   */
  reserve(bytes: number): (() => void) | undefined;
}

export function createRequestMemory(maxBytes: number): RequestMemory {
  let taken = 0;
  return {
    reserve: (bytes) => {
      if (taken + bytes > maxBytes) return undefined;
      taken += bytes;
      return () => {
        taken -= bytes;
      };
    },
  };
}

/** Shorter requests reserve no memory, so that long ones cannot prevent them. */
export const shortRequestBytes = 64 * 1024;
/** Long requests that a nara reads at the same time. */
export const maxLongRequests = 8;

/**
 * Reads the whole request, then answers it.
 *
 * @param answer never rejects.
 * @param memory limits requests longer than {@link shortRequestBytes}.
 */
export function serveWholeRequest(
  exchange: Exchange,
  maxBytes: number,
  answer: (body: Uint8Array) => Promise<WholeResponse>,
  memory: RequestMemory = createRequestMemory(maxBytes),
): ExchangeListener {
  const collector = createBodyCollector(maxBytes);
  let received = 0;
  let releaseMemory: (() => void) | undefined;
  const release = (): void => {
    releaseMemory?.();
    releaseMemory = undefined;
  };
  const cancel = (reason: CancelReason): void => {
    release();
    exchange.cancel(reason);
  };
  return {
    onBody: (bytes) => {
      received += bytes.length;
      if (received > shortRequestBytes && releaseMemory === undefined) {
        releaseMemory = memory.reserve(maxBytes);
        if (releaseMemory === undefined) return cancel("busy");
      }
      if (collector.take(bytes)) exchange.consumed(bytes.length);
      else cancel("too large");
    },
    onEnd: () => {
      release();
      void answer(collector.body()).then(({ head, body }) => {
        if (!exchange.respond(head)) return exchange.cancel("failed");
        exchange.write(body);
        exchange.end();
      });
    },
    onDrain: () => {},
    onCancel: release,
  };
}
