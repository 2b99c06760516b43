/**
 * Delivers each message to the members whose filters match its topic, in the order of arrival. It stores
 * nothing for later (docs/explanation/server.md, The plaza).
 *
 * Delivering takes time for each copy. So messages wait here, and are delivered in short slices between
 * which the server does its other work. Each slice costs a write to each socket. So after a slice that has
 * delivered everything, the next messages wait a moment and are written together.
 */

import mqttPacket from "mqtt-packet";
import { after, createSystemClock } from "../../adapters/clock.ts";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { createSystemRandom } from "../../adapters/random.ts";
import { type Cancel, type Clock, noMesh } from "../../nara/base/ports.ts";
import { createIdentity } from "../../nara/identity/identity.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { bindSoul } from "../../nara/identity/soul.ts";
import { createNara } from "../../nara/nara.ts";
import { openingTopic } from "../../nara/services/one-device.ts";
import { limits } from "../base/limits.ts";
import { bytesPerPiece } from "../entry/connection.ts";

export interface PlazaMessage {
  readonly topic: string;
  readonly payload: Uint8Array;
  /** The message as a PUBLISH with QoS 0. All members share these bytes. */
  readonly packet: Uint8Array;
  /** The same for MQTT 5. `mqtt5PacketOf` encodes it when the first such member needs it. */
  mqtt5Packet?: Uint8Array;
}

/** A client of a plaza, or a nara of this process. */
export interface Member {
  deliver(message: PlazaMessage): void;
  /** @param code of a WebSocket's close frame */
  close(code: number, reason: string): void;
}

export interface Membership {
  /** False if the member has too many filters. */
  subscribe(filter: string): boolean;
  /** False if the member did not have this filter. */
  unsubscribe(filter: string): boolean;
  leave(): void;
}

export type Broker = ReturnType<typeof createBroker>;

/** The bytes of one slice fit into the queue of a reader that keeps up. */
const slice = { ms: 10, bytes: limits.connection.queueBytes / 8 };
const gatheringMs = 20;

export function createBroker(clock: Pick<Clock, "monotonicMs">) {
  const members = new Set<Member>();
  const subscribers = new Map<string, Set<Member>>();
  const waiting: PlazaMessage[] = [];
  let waitingBytes = 0;
  let cancelSlice: Cancel | undefined;
  let lastSliceMs = Number.NEGATIVE_INFINITY;

  const planSlice = (delayMs: number): Cancel => {
    if (delayMs > 0) return after(delayMs, deliverSlice);
    const immediate = setImmediate(deliverSlice);
    return () => clearImmediate(immediate);
  };

  const deliverSlice = (): void => {
    const endMs = clock.monotonicMs() + slice.ms;
    for (let bytes = 0; bytes < slice.bytes && clock.monotonicMs() < endMs; ) {
      const message = waiting.shift();
      if (message === undefined) break;
      bytes += sizeOf(message);
      waitingBytes -= sizeOf(message);
      const readers = filtersMatching(message.topic).flatMap((filter) => [
        ...(subscribers.get(filter) ?? []),
      ]);
      for (const reader of new Set(readers)) reader.deliver(message);
    }
    lastSliceMs = clock.monotonicMs();
    cancelSlice?.();
    cancelSlice = waiting.length > 0 ? planSlice(0) : undefined;
  };

  return {
    members: (): readonly Member[] => [...members],
    count: (): number => members.size,
    join(member: Member): Membership {
      const filters = new Set<string>();
      const unsubscribe = (filter: string): boolean => {
        if (!filters.delete(filter)) return false;
        const narrowed = narrowFilter(filter);
        if ([...filters].some((other) => narrowFilter(other) === narrowed)) return true;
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
    /** False if too many messages wait. */
    publish(topic: string, payload: Uint8Array): boolean {
      if (waitingBytes > limits.plaza.waitingBytes) return false;
      const message = messageOn(topic, payload);
      waitingBytes += sizeOf(message);
      waiting.push(message);
      cancelSlice ??= planSlice(lastSliceMs + gatheringMs - clock.monotonicMs());
      return true;
    },
    /** Delivers all waiting messages now. */
    flush() {
      while (waiting.length > 0) deliverSlice();
    },
  };
}

export function messageOn(topic: string, payload: Uint8Array): PlazaMessage {
  const packet = encodePublish(topic, payload, 4);
  // A view of the packet, because the given payload may be a small part of a large buffer.
  return { topic, packet, payload: packet.subarray(packet.length - payload.length) };
}

export function mqtt5PacketOf(message: PlazaMessage): Uint8Array {
  message.mqtt5Packet ??= encodePublish(message.topic, message.payload, 5);
  return message.mqtt5Packet;
}

function encodePublish(topic: string, bytes: Uint8Array, protocolVersion: 4 | 5): Buffer {
  const payload = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const plain = { qos: 0, dup: false, retain: false } as const;
  return mqttPacket.generate({ cmd: "publish", topic, payload, ...plain }, { protocolVersion });
}

const sizeOf = ({ packet }: PlazaMessage): number => packet.length + bytesPerPiece;

/** A placeholder for any name in a topic. */
const anyName = "any-name";

/**
 * The topics on which naras publish. The services of a nara declare them. This file creates a nara,
 * never starts it, and reads its topics, so the list is always complete.
 */
function declaredTopics(): readonly (readonly string[])[] {
  const nara = createNara({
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

/** The largest number of levels in a topic of naras. */
const maxLevels = Math.max(...topics.map(({ length }) => length));

/** `nara/ledger/…/response` with the longest name fits. */
const maxFilterLength = 300;

export function mayPublish(topic: string): boolean {
  const levels = topic.split("/");
  return topics.some(
    (declared) =>
      declared.length === levels.length &&
      declared.every((level, index) => {
        const given = levels[index] ?? "";
        return level === anyName ? isValidPeerName(given) : level === given;
      }),
  );
}

/** The part of a filter that lies inside `nara/#`. So a wildcard in the first level reveals no other topics. */
const narrowFilter = (filter: string): string =>
  filter === "#" ? "nara/#" : filter.replace(/^\+\//, "nara/");

/** Allows filters that can match a topic inside `nara/#`. */
export function maySubscribe(filter: string): boolean {
  const levels = narrowFilter(filter).split("/");
  if (filter.length > maxFilterLength) return false;
  if (levels[0] !== "nara" || levels.length < 2 || levels.length > maxLevels) return false;
  return levels.every((level, index) => {
    if (level === "#") return index === levels.length - 1;
    return level === "+" || !/[+#\p{Cc}]/u.test(level);
  });
}

/** All narrowed filters that match a topic. `#` also matches the level above it (MQTT 3.1.1 §4.7.1). */
export function filtersMatching(topic: string): readonly string[] {
  const [root = "", ...levels] = topic.split("/", maxLevels + 1);
  const filters: string[] = [];
  let starts = [root];
  for (const level of levels) {
    filters.push(...starts.map((start) => `${start}/#`));
    starts = starts.flatMap((start) => [`${start}/${level}`, `${start}/+`]);
  }
  return [...filters, ...starts, ...starts.map((start) => `${start}/#`)];
}
