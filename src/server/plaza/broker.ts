/**
 * An in-memory MQTT message broker. It delivers each message to the members whose filters match its
 * topic, in order of arrival, and retains nothing (docs/explanation/server.md, The plaza). This
 * file also defines the topics to which a client may publish and subscribe.
 *
 * Fan-out costs CPU time for every subscriber, so messages are queued and delivered in short time
 * slices, between which the event loop does other work. Each slice costs one write per socket. To
 * batch these writes, the broker waits briefly after a slice that has emptied the queue.
 */

import mqttPacket from "mqtt-packet";
import { after, createSystemClock } from "../../adapters/clock.ts";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { createSystemRandom } from "../../adapters/random.ts";
import { createAppNara } from "../../app/app-nara.ts";
import { openingTopic } from "../../app/services/one-device.ts";
import { type Cancel, type Clock, noMesh } from "../../nara/base/ports.ts";
import { createIdentity } from "../../nara/identity/identity.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { bindSoul } from "../../nara/identity/soul.ts";
import { isCustomTopic } from "../../nara/runtime/custom-topics.ts";
import { limits } from "../base/limits.ts";
import { chunkOverheadBytes } from "../entry/connection.ts";

export interface PlazaMessage {
  readonly topic: string;
  readonly payload: Uint8Array;
  /** The message encoded as an MQTT 3.1.1 PUBLISH with QoS 0. All members share these bytes. */
  readonly packet: Uint8Array;
  /** The message encoded for MQTT 5. `mqtt5PacketOf` computes it lazily. */
  mqtt5Packet?: Uint8Array;
}

/** A participant of the broker: an MQTT client, or a nara that runs in this process. */
export interface Member {
  deliver(message: PlazaMessage): void;
  /**
   * Disconnects the member.
   * @param code a WebSocket close code
   */
  close(code: number, reason: string): void;
}

export interface Membership {
  /** Adds a topic filter. Returns false if the member has reached its filter limit, or has left. */
  subscribe(filter: string): boolean;
  /** Removes a topic filter. Returns false if the member was not subscribed to it. */
  unsubscribe(filter: string): boolean;
  leave(): void;
}

export type Broker = ReturnType<typeof createBroker>;

/**
 * The budget of one slice. The byte limit ensures that a slice cannot overflow the send queue of a
 * client that reads fast enough.
 */
const sliceBudget = { ms: 10, bytes: limits.connection.queueBytes / 8 };
/** How long new messages are batched after a slice has emptied the queue. */
const batchDelayMs = 20;

export function createBroker(clock: Pick<Clock, "monotonicMs">) {
  const members = new Set<Member>();
  const subscribers = new Map<string, Set<Member>>();
  const queue: PlazaMessage[] = [];
  let queuedBytes = 0;
  let cancelSlice: Cancel | undefined;
  let batchUntilMs = clock.monotonicMs();

  const scheduleSlice = (delayMs: number): Cancel => {
    if (delayMs > 0) return after(delayMs, deliverSlice);
    const immediate = setImmediate(deliverSlice);
    return () => clearImmediate(immediate);
  };

  const deliverSlice = (): void => {
    const endMs = clock.monotonicMs() + sliceBudget.ms;
    for (let bytes = 0; bytes < sliceBudget.bytes && clock.monotonicMs() < endMs; ) {
      const message = queue.shift();
      if (message === undefined) break;
      bytes += sizeOf(message);
      queuedBytes -= sizeOf(message);
      const recipients = filtersMatching(message.topic).flatMap((filter) => [
        ...(subscribers.get(filter) ?? []),
      ]);
      for (const recipient of new Set(recipients)) recipient.deliver(message);
    }
    batchUntilMs = clock.monotonicMs() + batchDelayMs;
    cancelSlice?.();
    cancelSlice = queue.length > 0 ? scheduleSlice(0) : undefined;
  };

  return {
    members: (): readonly Member[] => [...members],
    count: (): number => members.size,
    join(member: Member): Membership {
      const filters = new Set<string>();
      const unsubscribe = (filter: string): boolean => {
        if (!filters.delete(filter)) return false;
        const narrowed = narrowFilter(filter);
        if ([...filters].some((remaining) => narrowFilter(remaining) === narrowed)) return true;
        subscribers.get(narrowed)?.delete(member);
        if (subscribers.get(narrowed)?.size === 0) subscribers.delete(narrowed);
        return true;
      };
      members.add(member);
      return {
        subscribe(filter) {
          const isFull = filters.size >= limits.plaza.filters && !filters.has(filter);
          if (!members.has(member) || isFull) return false;
          filters.add(filter);
          const narrowed = narrowFilter(filter);
          subscribers.set(narrowed, (subscribers.get(narrowed) ?? new Set()).add(member));
          return true;
        },
        unsubscribe,
        leave() {
          members.delete(member);
          for (const filter of filters) unsubscribe(filter);
        },
      };
    },
    /**
     * Queues a message for delivery. Returns false if the queue is full and the message is dropped.
     */
    publish(topic: string, payload: Uint8Array): boolean {
      if (queuedBytes > limits.plaza.queueBytes) return false;
      const message = createPlazaMessage(topic, payload);
      queuedBytes += sizeOf(message);
      queue.push(message);
      cancelSlice ??= scheduleSlice(batchUntilMs - clock.monotonicMs());
      return true;
    },
    /** Delivers all queued messages synchronously. */
    flush() {
      while (queue.length > 0) deliverSlice();
    },
  };
}

export function createPlazaMessage(topic: string, payload: Uint8Array): PlazaMessage {
  const packet = encodePublish(topic, payload, 4);
  // Use a view of the packet as the payload, because the original may pin a much larger buffer.
  return { topic, packet, payload: packet.subarray(packet.length - payload.length) };
}

/** Returns the message encoded as an MQTT 5 PUBLISH. The result is memoized on the message. */
export function mqtt5PacketOf(message: PlazaMessage): Uint8Array {
  message.mqtt5Packet ??= encodePublish(message.topic, message.payload, 5);
  return message.mqtt5Packet;
}

function encodePublish(topic: string, bytes: Uint8Array, protocolVersion: 4 | 5): Buffer {
  const payload = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const plain = { qos: 0, dup: false, retain: false } as const;
  return mqttPacket.generate({ cmd: "publish", topic, payload, ...plain }, { protocolVersion });
}

const sizeOf = ({ packet }: PlazaMessage): number => packet.length + chunkOverheadBytes;

/** A placeholder for the topic level that holds a nara's name. */
const anyName = "any-name";

/**
 * Returns the topics to which naras publish, each split into its levels. The topics are read from a
 * dummy nara that is never started, so that the list cannot get out of date.
 */
function declaredTopics(): readonly (readonly string[])[] {
  const nara = createAppNara({
    identity: createIdentity(bindSoul(new Uint8Array(32), anyName), anyName),
    ports: {
      clock: createSystemClock(),
      random: createSystemRandom(),
      crypto: createNobleCrypto(),
      log: () => {},
      plaza: {
        address: "",
        connect: () => {
          throw new Error("this nara is never started");
        },
      },
      mesh: noMesh,
    },
  });
  const ownTopic = openingTopic(nara.runtime.me.publicKey);
  return nara.runtime.plazaFilters.map((filter) =>
    (filter === ownTopic ? `nara/opening/${anyName}` : filter.replace("#", anyName)).split("/"),
  );
}

const topics = declaredTopics();

/** The maximum number of levels in a topic that naras use. */
const maxLevels = Math.max(...topics.map(({ length }) => length));

/** Long enough for `nara/ledger/<name>/response` with the longest valid name. */
const maxFilterLength = 300;

/**
 * Returns whether clients may publish to a topic. Only the topics of the built-in services, and the
 * namespace for custom services, are allowed.
 */
export function mayPublish(topic: string): boolean {
  if (isCustomTopic(topic)) return true;
  const levels = topic.split("/");
  return topics.some(
    (declared) =>
      declared.length === levels.length &&
      declared.every((level, index) => {
        const actual = levels[index] ?? "";
        return level === anyName ? isValidPeerName(actual) : level === actual;
      }),
  );
}

/**
 * Restricts a filter to `nara/#`, so that a wildcard in the first level cannot match other topics.
 */
const narrowFilter = (filter: string): string =>
  filter === "#" ? "nara/#" : filter.replace(/^\+\//, "nara/");

/** Returns whether a filter is valid and can match a topic inside `nara/#`. */
export function maySubscribe(filter: string): boolean {
  const levels = narrowFilter(filter).split("/");
  if (filter.length > maxFilterLength) return false;
  if (levels[0] !== "nara" || levels.length < 2 || levels.length > maxLevels) return false;
  return levels.every((level, index) => {
    if (level === "#") return index === levels.length - 1;
    return level === "+" || !/[+#\p{Cc}]/u.test(level);
  });
}

/**
 * Returns every filter that matches a topic, restricted to `nara/#` as by `narrowFilter`. `#` also
 * matches its parent level (MQTT 3.1.1 §4.7.1).
 */
export function filtersMatching(topic: string): readonly string[] {
  const [root = "", ...levels] = topic.split("/", maxLevels + 1);
  const filters: string[] = [];
  let prefixes = [root];
  for (const level of levels) {
    filters.push(...prefixes.map((prefix) => `${prefix}/#`));
    prefixes = prefixes.flatMap((prefix) => [`${prefix}/${level}`, `${prefix}/+`]);
  }
  return [...filters, ...prefixes, ...prefixes.map((prefix) => `${prefix}/#`)];
}
