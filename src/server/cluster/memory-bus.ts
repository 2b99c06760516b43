import { accept, refuse } from "../../nara/base/outcome.ts";
import type { Bus, BusHandler } from "./bus.ts";
import { createOpenRequests } from "./open-requests.ts";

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
