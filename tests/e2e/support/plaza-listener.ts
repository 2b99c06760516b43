/** A passive MQTT subscriber that records all messages on a plaza. */
import { connectAsync } from "mqtt";

export interface PlazaMessage {
  readonly topic: string;
  readonly payload: string;
}

export interface PlazaListener {
  /** Returns all messages so far, oldest first. */
  messages(): readonly PlazaMessage[];
  /** Resolves to the first matching message, immediately if it has already arrived. */
  waitFor(matches: (message: PlazaMessage) => boolean): Promise<PlazaMessage>;
  /** Returns the names of the naras that have sent a howdy to `name`. */
  greetersOf(name: string): readonly string[];
  close(): Promise<void>;
}

/**
 * Connects to a plaza and starts recording.
 * @param url a `ws://` or `mqtt://` URL, with user and password if the broker requires them
 */
export async function listenToPlaza(url: string): Promise<PlazaListener> {
  const client = await connectAsync(url, { protocolVersion: 4, reconnectPeriod: 0 });
  const messages: PlazaMessage[] = [];
  const listeners = new Set<(message: PlazaMessage) => void>();
  client.on("message", (topic, payload) => {
    const message = { topic, payload: payload.toString() };
    messages.push(message);
    for (const listener of listeners) {
      listener(message);
    }
  });
  await client.subscribeAsync("nara/#");
  return {
    messages: () => messages,
    waitFor: (matches) => {
      const received = messages.find(matches);
      if (received !== undefined) {
        return Promise.resolve(received);
      }
      return new Promise((resolve) => {
        const listener = (message: PlazaMessage): void => {
          if (matches(message)) {
            listeners.delete(listener);
            resolve(message);
          }
        };
        listeners.add(listener);
      });
    },
    greetersOf: (name) => {
      const howdys = messages
        .filter(({ topic }) => topic === "nara/plaza/howdy")
        .map(({ payload }) => JSON.parse(payload) as { From: string; To: string });
      return [...new Set(howdys.filter(({ To }) => To === name).map(({ From }) => From))];
    },
    close: () => client.endAsync(),
  };
}
