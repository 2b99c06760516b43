/**
 * The port over which servers talk to each other. Every adapter passes bus-acceptance.ts.
 *
 * A subject is any text, and is compared exactly. A message arrives whole and at most once. It also
 * reaches the subscribers of the same server, but never before the call has returned. Sender and
 * handlers may share the bytes of a message, so nobody changes them.
 */
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Cancel } from "../../nara/base/ports.ts";

/** A larger message does not reach other servers. */
export const maxBusMessageBytes = 17 * 1024 * 1024;

/** The result answers a request. Undefined leaves it to others. The bus catches no errors. */
export type BusHandler = (message: Uint8Array) => Promise<Uint8Array | undefined> | undefined;

/**
 * - "nobody": there is no subscriber. This is known at once.
 * - "no answer": the time has passed, or all have declined.
 * - "lost": the bus is lost or closed.
 */
export type BusAnswer = Outcome<Uint8Array, "nobody" | "no answer" | "lost">;

export interface BusSubscription {
  /** Resolves when other servers can reach the handler, or when the bus is lost. */
  readonly ready: Promise<void>;
  /** The handler is not called again. The answers of its earlier calls still arrive. */
  cancel(): void;
}

export interface Bus {
  /** Sends a message to all subscribers. */
  publish(subject: string, message: Uint8Array): void;
  subscribe(subject: string, handler: BusHandler): BusSubscription;
  /** Sends a message to all subscribers, and gives the first answer. */
  request(subject: string, message: Uint8Array, timeoutMs: number): Promise<BusAnswer>;
  /** "" or why the bus is lost, for /readyz. Subscribers of the same server are still reached. */
  trouble(): string;
  /** Calls the listener when `trouble` begins. A short move to another node is none. */
  onLost(listener: (reason: string) => void): Cancel;
  /** Sends what was published, and ends open requests with "lost". */
  close(): Promise<void>;
}

/** The bus of a single server. A request that all handlers decline ends at once. */
export function createMemoryBus(): Bus {
  const subjects = new Map<string, Set<{ readonly handler: BusHandler }>>();
  const requests = createOpenRequests();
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
      if (isClosed) return refuse("lost");
      if (!subjects.has(subject)) return refuse("nobody");
      return requests.start(timeoutMs, (id) => {
        const calls = deliver(subject, message).map(async (call) => {
          const answer = await call;
          if (answer !== undefined) requests.end(id, accept(answer));
        });
        void Promise.all(calls).then(() => requests.end(id, refuse("no answer")));
      });
    },
    trouble: () => "",
    onLost: () => () => {},
    async close() {
      isClosed = true;
      requests.loseAll();
    },
  };
}

export function createOpenRequests() {
  const open = new Map<string, (answer: BusAnswer) => void>();
  let count = 0;
  const end = (id: string, answer: BusAnswer): void => open.get(id)?.(answer);
  return {
    /** Calls `send` with a new id. After `timeoutMs` the request ends with "no answer". */
    start: (timeoutMs: number, send: (id: string) => void): Promise<BusAnswer> =>
      new Promise((resolve) => {
        count += 1;
        const id = String(count);
        const timer = setTimeout(end, timeoutMs, id, refuse("no answer"));
        open.set(id, (answer) => {
          open.delete(id);
          clearTimeout(timer);
          resolve(answer);
        });
        send(id);
      }),
    end,
    loseAll() {
      for (const id of open.keys()) end(id, refuse("lost"));
    },
  };
}
