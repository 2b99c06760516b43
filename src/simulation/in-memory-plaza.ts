/**
 * An in-memory MQTT broker with fault injection. It supports topic filters and retained
 * messages, and allows one connection per client id.
 */

import { createListeners } from "../nara/base/listeners.ts";
import type {
  Cancel,
  Clock,
  Plaza,
  PlazaAttempt,
  PlazaLink,
  PlazaQos,
} from "../nara/base/ports.ts";
import { createGreetingRouter, type GreetingClient } from "../nara/runtime/greeting-router.ts";
import type { DeliveryDelays } from "./network-conditions.ts";

/** A message that the broker has received. */
export interface PlazaTraffic {
  /** The sender's client id. Defaults to "" for injected messages. */
  readonly from: string;
  readonly topic: string;
  readonly payload: Uint8Array;
  readonly qos: PlazaQos;
}

export interface ConnectionChange {
  readonly clientId: string;
  readonly isOpen: boolean;
}

export interface InMemoryPlaza {
  readonly plaza: Omit<Plaza, "connect"> & {
    /** @param name the nara's name, if the client id stands for its device */
    connect(attempt: PlazaAttempt, name?: string): PlazaLink;
  };
  /** Everything published and injected so far, oldest first. */
  readonly traffic: readonly PlazaTraffic[];
  /** Makes this the plaza of a village with these residents, which hear everything. */
  routeGreetings(residents: readonly string[]): void;
  /** Returns the client ids of the open connections. */
  clients(): readonly string[];
  /** Closes all connections, and makes new ones fail until `up` is called. */
  down(reason?: string): void;
  up(): void;
  /** Rejects all new connections with this reason. Pass undefined to accept them again. */
  rejectWith(reason: string | undefined): void;
  /** Closes the connection of one client, as if its network had failed. */
  cut(clientId: string, reason?: string): void;
  /** Cuts off one client, and makes its connections fail until the returned function is called. */
  block(clientId: string): Cancel;
  /** Calls `listener` when the broker opens or closes a connection, before the client notices. */
  onConnection(listener: (change: ConnectionChange) => void): Cancel;
  /**
   * Publishes a message without a client. With `retained`, the message has the RETAIN flag and is
   * stored for later subscribers. `from` sets the sender that is recorded in `traffic`.
   */
  inject(
    topic: string,
    payload: Uint8Array,
    options?: { readonly retained?: boolean; readonly from?: string },
  ): void;
}

export interface InMemoryPlazaSettings {
  /** The clock for deliveries. Without one, messages are delivered in a microtask. */
  readonly clock?: Clock;
  /** The delay from publishing to delivery. Requires `clock`. */
  readonly latencyMs?: number;
  /** Per-message delays to each client; overrides `latencyMs`. Requires `clock`. */
  readonly deliveryDelaysMs?: DeliveryDelays;
  /** Receives each published message. If set, `traffic` stays empty. */
  readonly onTraffic?: (sent: PlazaTraffic) => void;
  /** Called before each delivery to a client. */
  readonly onDelivery?: (to: string, sent: PlazaTraffic) => void;
}

interface PlazaMember {
  readonly attempt: PlazaAttempt;
  readonly filters: Set<string>;
  readonly greeter: GreetingClient;
  life: "opening" | "open" | "closed";
}

export function createInMemoryPlaza(settings: InMemoryPlazaSettings = {}): InMemoryPlaza {
  const members = new Map<string, PlazaMember>();
  const retainedMessages = new Map<string, Uint8Array>();
  const traffic: PlazaTraffic[] = [];
  const blocks = new Set<{ readonly clientId: string }>();
  const connections = createListeners<ConnectionChange>();
  const addGreeter = createGreetingRouter();
  const residents = new Set<string>();
  let isUp = true;
  let error: string | undefined;

  const soon = (task: () => void, delayMs = 0): void => {
    if (settings.clock === undefined) void Promise.resolve().then(task);
    else settings.clock.after(delayMs, task);
  };
  const afterLatency = (task: () => void): void => soon(task, settings.latencyMs ?? 0);

  const end = (member: PlazaMember, reason: string): void => {
    if (member.life === "closed") return;
    member.life = "closed";
    member.greeter.leave();
    const { clientId } = member.attempt;
    if (members.get(clientId) === member) {
      members.delete(clientId);
      connections.notify({ clientId, isOpen: false });
    }
    member.attempt.onClosed({ error: { code: "closed", detail: reason } });
  };

  const cut: InMemoryPlaza["cut"] = (clientId, reason = "the connection to the plaza was lost") => {
    const member = members.get(clientId);
    if (member !== undefined) end(member, reason);
  };

  /** Delivers a message to one client. All clients share the payload, so none may modify it. */
  const deliverTo = (
    member: PlazaMember,
    topic: string,
    payload: Uint8Array,
    retained: boolean,
  ): void => {
    if (member.life !== "open") return;
    member.attempt.onFrame({ topic, payload, retained });
  };

  const isRouted = ({ attempt }: PlazaMember): boolean =>
    residents.size > 0 && !residents.has(attempt.clientId);

  const route = (sent: PlazaTraffic, retained: boolean): void => {
    if (settings.onTraffic === undefined) traffic.push(sent);
    else settings.onTraffic(sent);
    const { deliveryDelaysMs } = settings;
    const isSubscribed = subscribersOf(sent.topic);
    const wants = (member: PlazaMember): boolean =>
      isSubscribed(member) && (!isRouted(member) || member.greeter.wants(sent));
    const deliver = (member: PlazaMember): void => {
      if (member.life !== "open" || !wants(member)) return;
      settings.onDelivery?.(member.attempt.clientId, sent);
      deliverTo(member, sent.topic, sent.payload, retained);
    };
    if (deliveryDelaysMs === undefined) {
      afterLatency(() => [...members.values()].forEach(deliver));
      return;
    }
    for (const member of members.values()) {
      if (!wants(member)) continue;
      for (const delayMs of deliveryDelaysMs(sent.from, member.attempt.clientId)) {
        soon(() => deliver(member), delayMs);
      }
    }
  };

  const admit = (member: PlazaMember): void => {
    if (member.life !== "opening") return;
    const { clientId } = member.attempt;
    const isReachable = isUp && ![...blocks].some((block) => block.clientId === clientId);
    const obstacle = isReachable ? error : "no response from the plaza in memory";
    if (obstacle !== undefined) {
      end(member, obstacle);
      return;
    }
    const earlier = members.get(clientId);
    if (earlier !== undefined) end(earlier, "another connection took this name");
    members.set(clientId, member);
    member.life = "open";
    connections.notify({ clientId, isOpen: true });
    member.attempt.onOpen();
  };

  const linkOf = (member: PlazaMember): PlazaLink => ({
    subscribe: async (filter) => {
      if (member.life !== "open") return false;
      member.filters.add(filter);
      const newspapers = isRouted(member) ? member.greeter.subscribed(filter) : [];
      if (newspapers.length > 0)
        afterLatency(() => {
          for (const { topic, payload } of newspapers) deliverTo(member, topic, payload, false);
        });
      soon(() => {
        for (const [topic, payload] of retainedMessages) {
          if (topicMatches(filter, topic)) deliverTo(member, topic, payload, true);
        }
      });
      return true;
    },
    publish: (topic, payload, qos) => {
      if (member.life !== "open") return false;
      member.greeter.published({ topic, payload });
      route({ from: member.attempt.clientId, topic, payload: payload.slice(), qos }, false);
      return true;
    },
    close: () =>
      new Promise((resolve) => {
        soon(() => {
          end(member, "left the plaza");
          resolve();
        });
      }),
  });

  return {
    plaza: {
      address: "memory://plaza",
      connect: (attempt, name = attempt.clientId) => {
        const greeter = addGreeter(name);
        const member: PlazaMember = { attempt, filters: new Set(), greeter, life: "opening" };
        afterLatency(() => admit(member));
        return linkOf(member);
      },
    },
    traffic,
    routeGreetings(names) {
      for (const name of names) residents.add(name);
    },
    clients: () => [...members.keys()],
    down: (reason = "the connection to the plaza was lost") => {
      isUp = false;
      for (const member of [...members.values()]) end(member, reason);
    },
    up: () => {
      isUp = true;
    },
    rejectWith: (reason) => {
      error = reason;
    },
    cut,
    block(clientId) {
      const block = { clientId };
      blocks.add(block);
      cut(clientId);
      return () => void blocks.delete(block);
    },
    onConnection: connections.add,
    inject: (topic, payload, options = {}) => {
      const retained = options.retained === true;
      const copy = payload.slice();
      if (retained) retainedMessages.set(topic, copy);
      route({ from: options.from ?? "", topic, payload: copy, qos: 0 }, retained);
    },
  };
}

/**
 * Returns a predicate that tests whether a client subscribes to `topic`. Filter matches are
 * memoized, because most clients use the same filters.
 */
function subscribersOf(topic: string): (member: PlazaMember) => boolean {
  const compared = new Map<string, boolean>();
  const matches = (filter: string): boolean => {
    const known = compared.get(filter) ?? topicMatches(filter, topic);
    compared.set(filter, known);
    return known;
  };
  return ({ filters }) => {
    for (const filter of filters) if (matches(filter)) return true;
    return false;
  };
}

/**
 * Matches a topic against a filter (MQTT 3.1.1 §4.7). `+` matches one level, and a trailing `#`
 * matches the parent level and everything below it.
 */
export function topicMatches(filter: string, topic: string): boolean {
  const wanted = filter.split("/");
  const levels = topic.split("/");
  if (topic.startsWith("$") && (wanted[0] === "+" || wanted[0] === "#")) return false;
  for (const [index, part] of wanted.entries()) {
    if (part === "#") return true;
    if (levels[index] === undefined || (part !== "+" && part !== levels[index])) return false;
  }
  return wanted.length === levels.length;
}
