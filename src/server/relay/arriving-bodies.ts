/**
 * Limits the bodies that have not arrived completely, for all residents together. Their senders
 * decide how long that takes. So when there is no room, the body that began first is cancelled.
 * To keep others out, an attacker must then send the whole limit again and again.
 */
import type { Exchange, ExchangeListener, Streams } from "../../tunnel/streams.ts";

export interface ArrivingBodies {
  /**
   * Counts the answers to the requests that are opened with the result.
   *
   * @param onNoRoom called before an answer is cancelled because there is no room
   */
  countAnswers(streams: Pick<Streams, "open">, onNoRoom: () => void): Pick<Streams, "open">;
  /** Counts the request of this exchange while `serve` receives it. */
  countRequest(
    exchange: Exchange,
    serve: (exchange: Exchange) => ExchangeListener,
  ): ExchangeListener;
}

export function createArrivingBodies(maxBytes: number): ArrivingBodies {
  /** The bytes of each body by the function that cancels it. The oldest is first. */
  const bodies = new Map<() => void, number>();
  let totalBytes = 0;

  const forget = (cancel: () => void): void => {
    totalBytes -= bodies.get(cancel) ?? 0;
    bodies.delete(cancel);
  };
  const counting = (listener: ExchangeListener, cancel: () => void): ExchangeListener => ({
    ...listener,
    onBody: (bytes) => {
      bodies.set(cancel, (bodies.get(cancel) ?? 0) + bytes.length);
      totalBytes += bytes.length;
      listener.onBody(bytes);
      for (const oldest of bodies.keys()) {
        if (totalBytes <= maxBytes) break;
        forget(oldest);
        oldest();
      }
    },
    onEnd: () => {
      forget(cancel);
      listener.onEnd();
    },
    onCancel: (reason) => {
      forget(cancel);
      listener.onCancel(reason);
    },
  });

  return {
    countAnswers: (streams, onNoRoom) => ({
      open: (head, listener, options) => {
        const cancel = (): void => {
          onNoRoom();
          exchange?.cancel("busy");
          listener.onCancel("busy");
        };
        const onEnded = (): void => {
          forget(cancel);
          options?.onEnded?.();
        };
        const exchange = streams.open(head, counting(listener, cancel), { ...options, onEnded });
        return exchange;
      },
    }),
    countRequest: (exchange, serve) => {
      const cancel = (): void => {
        exchange.cancel("busy");
        listener.onCancel("busy");
      };
      const listener = serve({
        ...exchange,
        cancel: (reason) => {
          forget(cancel);
          exchange.cancel(reason);
        },
      });
      return counting(listener, cancel);
    },
  };
}
