/**
 * An in-memory MQTT message broker. It delivers each message to the members whose filters match its
 * topic, in order of arrival, and retains nothing (docs/explanation/relay.md, The plaza).
 *
 * Fan-out costs CPU time for every subscriber, so messages are queued and delivered in short time
 * slices, between which the event loop does other work. Each slice costs one write per socket. To
 * batch these writes, the broker waits briefly after a slice that has emptied the queue.
 */

import { after } from "../../adapters/clock.ts";
import { mqttPacket } from "../../adapters/commonjs.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { chunkOverheadBytes } from "../admission/connection.ts";
import { limits } from "../base/limits.ts";
import { filtersMatching, narrowFilter, topicPatterns } from "./topics.ts";

export interface PlazaMessage {
  readonly topic: string;
  readonly payload: Uint8Array;
  /** The message encoded as an MQTT 3.1.1 PUBLISH with QoS 0. All members share these bytes. */
  readonly packet: Uint8Array;
  /** The message encoded for MQTT 5. `mqtt5PacketOf` computes it lazily. */
  mqtt5Packet?: Uint8Array;
}

/** A participant of the broker: an MQTT client, or a nara that runs in this process. */
export interface BrokerMember {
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

export interface Broker {
  members(): readonly BrokerMember[];
  count(): number;
  /** Adds a member, which receives nothing until it subscribes. */
  join(member: BrokerMember): Membership;
  /**
   * Queues a message for delivery. Returns false if the queue is full and the message is dropped.
   */
  publish(topic: string, payload: Uint8Array): boolean;
  /** Delivers all queued messages synchronously. */
  flush(): void;
}

/**
 * The budget of one slice. The byte limit ensures that a slice cannot overflow the send queue of a
 * client that reads fast enough.
 */
const sliceBudget = { ms: 10, bytes: limits.connection.queueBytes / 8 };
/**
 * How long new messages are batched after a slice has emptied the queue. Newspapers are the most
 * frequent messages and nobody replies to them, so they wait longer, or until another message is due.
 */
const batchDelayMs = { newspaper: 1000, other: 20 };

export function createBroker(clock: Pick<Clock, "monotonicMs">): Broker {
  const members = new Set<BrokerMember>();
  const subscribers = new Map<string, Set<BrokerMember>>();
  const queue: PlazaMessage[] = [];
  let queuedBytes = 0;
  let cancelSlice: Cancel | undefined;
  /** When the next slice is scheduled to start, or undefined while the queue is empty. */
  let nextSliceMs: number | undefined;
  let lastSliceMs = clock.monotonicMs() - batchDelayMs.newspaper;

  /** Ensures that a slice starts no later than `dueMs`. */
  const scheduleSlice = (dueMs: number): void => {
    if (nextSliceMs !== undefined && dueMs >= nextSliceMs) return;
    cancelSlice?.();
    nextSliceMs = dueMs;
    const delayMs = dueMs - clock.monotonicMs();
    cancelSlice = delayMs > 0 ? after(delayMs, deliverSlice) : immediately(deliverSlice);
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
    cancelSlice?.();
    [lastSliceMs, nextSliceMs] = [clock.monotonicMs(), undefined];
    if (queue.length > 0) scheduleSlice(lastSliceMs);
  };

  return {
    members: (): readonly BrokerMember[] => [...members],
    count: (): number => members.size,
    join(member: BrokerMember): Membership {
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
    publish(topic: string, payload: Uint8Array): boolean {
      if (queuedBytes > limits.plaza.queueBytes) return false;
      const message = createPlazaMessage(topic, payload);
      queuedBytes += sizeOf(message);
      queue.push(message);
      const canWait =
        filtersMatching(topic).includes(topicPatterns.newspaper) && queuedBytes < sliceBudget.bytes;
      scheduleSlice(lastSliceMs + batchDelayMs[canWait ? "newspaper" : "other"]);
      return true;
    },
    flush() {
      while (queue.length > 0) deliverSlice();
    },
  };
}

function immediately(task: () => void): Cancel {
  const immediate = setImmediate(task);
  return () => clearImmediate(immediate);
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
