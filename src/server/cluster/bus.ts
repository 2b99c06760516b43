/**
 * The message bus (publish/subscribe and request/response) between the servers of a cluster, and
 * its in-memory adapter. Every adapter must pass bus-acceptance.ts.
 *
 * A subject is any string, and is compared exactly. A message is delivered intact and at most once.
 * It also reaches subscribers on the sending server, but always asynchronously. The sender and the
 * handlers may share a message's buffer, so none of them may modify it.
 */

import type { Cancel } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import type { Boundary } from "../../relay/base/boundary.ts";

/** Larger messages are not delivered to other servers. */
export const maxBusMessageBytes = 17 * 1024 * 1024;

/**
 * Handles a message. For a request, it returns the response, or undefined to decline and let
 * another subscriber respond.
 */
export type BusHandler = (message: Uint8Array) => Promise<Uint8Array | undefined> | undefined;

/**
 * The response to a request, or one of these errors:
 * - "no-responders": the subject has no subscriber. This is reported immediately.
 * - "timeout": the request timed out, or all subscribers declined it.
 * - "lost": the bus is disconnected or closed.
 */
export type BusResponse = Result<Uint8Array, "no-responders" | "timeout" | "lost">;

export interface BusSubscription {
  /** Resolves when other servers can reach the handler, or when the bus is disconnected. */
  readonly ready: Promise<void>;
  /** Unsubscribes. Responses that the handler is still preparing are delivered. */
  cancel(): void;
}

export interface Bus {
  /** Sends a message to all subscribers. */
  publish(subject: string, message: Uint8Array): void;
  subscribe(subject: string, handler: BusHandler): BusSubscription;
  /** Sends a request to all subscribers, and resolves with the first response. */
  request(subject: string, message: Uint8Array, timeoutMs: number): Promise<BusResponse>;
  /**
   * Describes the current outage for /readyz, or returns undefined if the bus is available.
   * Subscribers on the same server are reachable even during an outage.
   */
  outage(): string | undefined;
  /** Calls the listener when an outage begins. A brief failover to another node does not count. */
  onLost(listener: (reason: string) => void): Cancel;
  /** Flushes published messages, and fails pending requests with "lost". */
  close(): Promise<void>;
}

/** Creates the bus of a single server. A request that all handlers decline fails immediately. */
export function createMemoryBus(): Bus {
  const subjects = new Map<string, Set<{ readonly handler: BusHandler }>>();
  const requests = createPendingRequests();
  let isClosed = false;

  function deliver(subject: string, message: Uint8Array): Promise<Uint8Array | undefined>[] {
    const subscribers = isClosed ? undefined : subjects.get(subject);
    return [...(subscribers ?? [])].map(async (subscriber) => {
      await Promise.resolve();
      return subscribers?.has(subscriber) ? subscriber.handler(message) : undefined;
    });
  }

  return {
    publish: (subject, message) => void deliver(subject, message),
    subscribe(subject, handler) {
      const subscriber = { handler };
      const subscribers = subjects.get(subject) ?? new Set();
      subjects.set(subject, subscribers.add(subscriber));
      const cancel = (): void => {
        if (subscribers.delete(subscriber) && subscribers.size === 0) subjects.delete(subject);
      };
      return { ready: Promise.resolve(), cancel };
    },
    async request(subject, message, timeoutMs) {
      if (isClosed) return err("lost");
      if (!subjects.has(subject)) return err("no-responders");
      return requests.start(timeoutMs, (id) => {
        const calls = deliver(subject, message).map(async (call) => {
          const response = await call;
          if (response !== undefined) requests.end(id, ok(response));
        });
        void Promise.all(calls).then(() => requests.end(id, err("timeout")));
      });
    },
    outage: () => undefined,
    onLost: () => () => {},
    async close() {
      isClosed = true;
      requests.failAll();
    },
  };
}

/** Wraps a bus, so that a handler that throws is reported, and declines its message. */
export const withBoundary = (bus: Bus, { report }: Boundary): Bus => ({
  ...bus,
  subscribe: (subject, handler) =>
    bus.subscribe(subject, async (message) => {
      try {
        return await handler(message);
      } catch (error) {
        return void report(error);
      }
    }),
});

/** Tracks pending requests by id, each with a timeout. */
export function createPendingRequests() {
  const pending = new Map<string, (response: BusResponse) => void>();
  let count = 0;
  const end = (id: string, response: BusResponse): void => pending.get(id)?.(response);
  return {
    /**
     * Starts a request by calling `send` with a new id. It fails with "timeout" after
     * `timeoutMs`.
     */
    start: (timeoutMs: number, send: (id: string) => void): Promise<BusResponse> =>
      new Promise((resolve) => {
        count += 1;
        const id = String(count);
        const timer = setTimeout(end, timeoutMs, id, err("timeout"));
        pending.set(id, (response) => {
          pending.delete(id);
          clearTimeout(timer);
          resolve(response);
        });
        send(id);
      }),
    end,
    failAll() {
      for (const id of pending.keys()) end(id, err("lost"));
    },
  };
}
