/** A hostile broker, which can deliver any message on any topic. */
import type { Plaza, PlazaAttempt } from "../../src/nara/base/ports.ts";

export interface HostilePlaza {
  readonly plaza: Plaza;
  /** Delivers a message to the nara, even on a topic to which it has not subscribed. */
  deliver(topic: string, payload: Uint8Array, retained?: boolean): void;
  /** Disconnects the nara, which then reconnects. */
  cut(): void;
  /** All messages that the nara published, oldest first. */
  readonly published: readonly { readonly topic: string; readonly payload: Uint8Array }[];
  clearPublished(): void;
}

export function createHostilePlaza(): HostilePlaza {
  const published: { topic: string; payload: Uint8Array }[] = [];
  let connection: PlazaAttempt | undefined;
  return {
    published,
    clearPublished: () => void published.splice(0),
    deliver(topic, payload, retained = false) {
      connection?.onFrame({ topic, payload, retained });
    },
    cut: () => connection?.onClosed({ error: { code: "closed", detail: "disconnected" } }),
    plaza: {
      address: "memory://hostile",
      connect(attempt) {
        connection = attempt;
        void Promise.resolve().then(() => attempt.onOpen());
        return {
          subscribe: async () => true,
          publish(topic, payload) {
            published.push({ topic, payload });
            return true;
          },
          async close() {
            connection = undefined;
            attempt.onClosed({ error: { code: "closed", detail: "left" } });
          },
        };
      },
    },
  };
}
