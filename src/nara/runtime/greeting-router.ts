/**
 * What the plaza of a village with residents does beyond MQTT, so that an arrival costs in proportion
 * to the village, and not to its square. It applies only to our naras, which alone subscribe to a
 * peer topic.
 *
 * Invariants:
 * 1. A nara that subscribes gets the latest newspaper of each client that is there. So nobody repeats
 *    a newspaper for it, and only residents and Go naras reply with a howdy (trust/trust.ts).
 * 2. A howdy to one of our naras reaches no other client of ours.
 * 3. A newspaper is stored for its own connection, and only until that says chau or ends.
 */

import { fromUtf8 } from "../codec/utf8.ts";
import { chauTopic } from "../events/presence.ts";
import { howdyTopic, namesInHowdy, newspaperTopic } from "./greeting-topics.ts";
import { peerTopic } from "./plaza-connection.ts";

interface Published {
  readonly topic: string;
  readonly payload: Uint8Array;
}

/** The router's side of one connection. */
export interface GreetingClient {
  /** Returns the messages to send after the client has subscribed to a filter. */
  subscribed(filter: string): readonly Published[];
  published(message: Published): void;
  wants(message: Published): boolean;
  leave(): void;
}

/** Bounds what a connection can make the plaza store. A newspaper of ours has about a kilobyte. */
const maxNewspaperBytes = 4096;

/** Returns a function that adds a client by its id. */
export function createGreetingRouter(): (name: string) => GreetingClient {
  const newspapers = new Map<GreetingClient, Published>();
  /** The number of connections of our naras, by name. */
  const ours = new Map<string, number>();
  /** All receivers of a howdy share its payload. */
  const addressees = new WeakMap<Uint8Array, string | undefined>();

  const addresseeOf = (payload: Uint8Array): string | undefined => {
    if (!addressees.has(payload))
      addressees.set(payload, namesInHowdy(fromUtf8(payload.subarray(0, 1024)))?.to);
    return addressees.get(payload);
  };

  return (name) => {
    let isOurs = false;
    const setOurs = (value: boolean): void => {
      const count = (ours.get(name) ?? 0) + Number(value) - Number(isOurs);
      isOurs = value;
      if (count > 0) ours.set(name, count);
      else ours.delete(name);
    };
    const client: GreetingClient = {
      subscribed(filter) {
        if (isOurs || filter !== peerTopic(name)) return [];
        setOurs(true);
        return [...newspapers.values()].filter(({ topic }) => topic !== newspaperTopic(name));
      },
      published({ topic, payload }) {
        if (topic === chauTopic) newspapers.delete(client);
        else if (isOurs && topic === newspaperTopic(name) && payload.length <= maxNewspaperBytes)
          newspapers.set(client, { topic, payload: Uint8Array.from(payload) });
      },
      wants({ topic, payload }) {
        const to = isOurs && topic === howdyTopic ? addresseeOf(payload) : undefined;
        return to === undefined || to === name || !ours.has(to);
      },
      leave() {
        setOurs(false);
        newspapers.delete(client);
      },
    };
    return client;
  };
}
