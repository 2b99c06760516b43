/** Records all messages on a plaza, and publishes none. */
import { connectAsync } from "mqtt";

export interface PlazaMessage {
  readonly topic: string;
  readonly payload: string;
}

export interface PlazaListener {
  /** All messages so far, oldest first. */
  messages(): readonly PlazaMessage[];
  /** The first message that matches. Resolves immediately if it has already arrived. */
  waitFor(matches: (message: PlazaMessage) => boolean): Promise<PlazaMessage>;
  /** Names of the naras that have sent a howdy to this one. */
  greetersOf(name: string): readonly string[];
  close(): Promise<void>;
}

/** @param url `ws://` or `mqtt://`, with user and password if the plaza requires them. */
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
    waitFor: (fits) => {
      const received = messages.find(fits);
      if (received !== undefined) {
        return Promise.resolve(received);
      }
      return new Promise((resolve) => {
        const listener = (message: PlazaMessage): void => {
          if (fits(message)) {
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
