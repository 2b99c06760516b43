/**
 * The NATS adapter of `Bus`. Subscribers on the same server are reached in memory, even while NATS
 * is unavailable. Remote subscribers decline a request silently, so a declined request ends with
 * its timeout. Messages are split into chunks that fit the NATS payload limit.
 *
 * | NATS subject | carries |
 * |---|---|
 * | `nara.2.to.<the subject in base64url, or its SHA-256 if it is long>` | chunks of messages and requests |
 * | `nara.2.answer.<server>.<request>` | chunks of responses |
 */
import { createHash, randomUUID } from "node:crypto";
import type { Msg, NatsConnection, Subscription } from "@nats-io/transport-node";
import { LRUCache } from "lru-cache";
import type { Log } from "../../nara/base/ports.ts";
import { err, ok } from "../../nara/base/result.ts";
import type { Boundary } from "../../relay/base/boundary.ts";
import { limits } from "../base/limits.ts";
import {
  type Bus,
  type BusResponse,
  createMemoryBus,
  createPendingRequests,
  maxBusMessageBytes,
  withBoundary,
} from "./bus.ts";
import { type NatsLink, respondsToPing, subjectRoot } from "./nats-link.ts";

interface NatsListener {
  readonly subject: string;
  readonly onChunk: (chunk: Msg) => unknown;
  subscription?: Subscription | undefined;
}

/**
 * The status that NATS returns for a request without subscribers (docs.nats.io, "no responders").
 */
const noRespondersCode = 503;
const defaultMaxPayload = 1024 * 1024;
/** Flow control: after sending this many bytes, ping NATS to learn when it has consumed them. */
const confirmEveryBytes = 256 * 1024;
const maxPlainSubjectLength = 200;

export function createNatsBus(link: NatsLink, log: Log, boundary: Boundary): Bus {
  const local = withBoundary(createMemoryBus(), boundary);
  const requests = createPendingRequests();
  const join = createChunkJoiner();
  const inbox = `${subjectRoot}.answer.${randomUUID()}.`;
  const listeners = new Set<NatsListener>([{ subject: `${inbox}*`, onChunk: onResponseChunk }]);
  let isClosed = false;
  let unconfirmedBytes = 0;
  let bytesSincePing = 0;

  const connection = (): NatsConnection | undefined => (isClosed ? undefined : link.connection());

  function listen(listener: NatsListener): void {
    listener.subscription = connection()?.subscribe(listener.subject, {
      callback: (error, chunk) => {
        if (error === null) boundary.contain(() => listener.onChunk(chunk));
        else log({ level: "warn", service: "bus", text: error.message });
      },
    });
  }

  function onResponseChunk(chunk: Msg): void {
    const id = chunk.subject.slice(inbox.length);
    const response = join(chunk.sid, chunk.data);
    if (response !== undefined) requests.end(id, ok(response));
    else if (chunk.headers?.code === noRespondersCode) requests.end(id, err("no-responders"));
  }

  function send(subject: string, message: Uint8Array, options: { reply?: string } = {}): void {
    const nats = connection();
    if (nats === undefined || message.length > maxBusMessageBytes) return;
    // Drop the message if the backlog is full, because NATS disconnects a slow consumer at 64 MB.
    if (unconfirmedBytes + message.length > limits.hosting.backlogBytes) return;
    for (const chunk of splitIntoChunks(message, nats.info?.max_payload ?? defaultMaxPayload)) {
      nats.publish(subject, chunk, options);
    }
    unconfirmedBytes += message.length;
    bytesSincePing += message.length;
    if (bytesSincePing < confirmEveryBytes) return;
    const bytes = bytesSincePing;
    bytesSincePing = 0;
    void respondsToPing(nats).then(() => {
      unconfirmedBytes -= bytes;
    });
  }

  async function requestRemote(subject: string, message: Uint8Array, timeoutMs: number) {
    if (connection() === undefined) return err("lost" as const);
    return requests.start(timeoutMs, (id) =>
      send(natsSubject(subject), message, { reply: `${inbox}${id}` }),
    );
  }

  function useConnection(): void {
    requests.failAll();
    for (const listener of listeners) listen(listener);
  }
  useConnection();
  link.onChange(useConnection);

  return {
    publish(subject, message) {
      local.publish(subject, message);
      send(natsSubject(subject), message);
    },
    subscribe(subject, handler) {
      const here = local.subscribe(subject, handler);
      const listener: NatsListener = {
        subject: natsSubject(subject),
        async onChunk({ sid, data, reply }) {
          const message = join(sid, data);
          if (message === undefined || !listeners.has(listener)) return;
          const response = await handler(message);
          if (response !== undefined && reply) send(reply, response);
        },
      };
      listeners.add(listener);
      listen(listener);
      const nats = connection();
      return {
        ready: nats === undefined ? Promise.resolve() : respondsToPing(nats).then(() => {}),
        cancel() {
          here.cancel();
          if (listeners.delete(listener)) listener.subscription?.unsubscribe();
        },
      };
    },
    request: (subject, message, timeoutMs) =>
      firstResponse(
        local.request(subject, message, timeoutMs),
        requestRemote(subject, message, timeoutMs),
      ),
    outage: link.outage,
    onLost: link.onLost,
    async close() {
      const nats = connection();
      isClosed = true;
      listeners.clear();
      requests.failAll();
      await local.close();
      if (nats !== undefined) await respondsToPing(nats);
    },
  };
}

async function firstResponse(
  here: Promise<BusResponse>,
  others: Promise<BusResponse>,
): Promise<BusResponse> {
  const first = await Promise.race([here, others]);
  if (first.ok) return first;
  const [own, foreign] = await Promise.all([here, others]);
  if (own.ok) return own;
  return !foreign.ok && foreign.error === "no-responders" ? own : foreign;
}

/**
 * Encodes a bus subject, because NATS limits the length, and treats spaces, dots, `*` and `>`
 * specially.
 */
const natsSubject = (subject: string): string =>
  subject.length <= maxPlainSubjectLength
    ? `${subjectRoot}.to.=${Buffer.from(subject).toString("base64url")}`
    : `${subjectRoot}.to.${createHash("sha256").update(subject).digest("hex")}`;

const idBytes = 16;
const headBytes = idBytes + 8;

/**
 * Splits a message into chunks of at most `maxChunkBytes`. Each chunk starts with the message's id
 * (16 bytes), the message's length (4 bytes) and the chunk's offset (4 bytes).
 */
export function* splitIntoChunks(message: Uint8Array, maxChunkBytes: number): Iterable<Uint8Array> {
  const head = Buffer.alloc(headBytes, randomUUID().replaceAll("-", ""), "hex");
  head.writeUInt32BE(message.length, idBytes);
  const step = Math.max(1, maxChunkBytes - headBytes);
  for (let offset = 0; offset === 0 || offset < message.length; offset += step) {
    head.writeUInt32BE(offset, idBytes + 4);
    yield Buffer.concat([head, message.subarray(offset, offset + step)]);
  }
}

/**
 * Creates a function that reassembles chunks, and returns the message when its last chunk arrives.
 * If a chunk is missing, the message is dropped. `receiver` identifies the subscription, because
 * several subscriptions can receive the same chunks.
 */
export function createChunkJoiner(): (
  receiver: number,
  chunk: Uint8Array,
) => Uint8Array | undefined {
  const incomplete = new LRUCache<string, { bytes: Uint8Array; filled: number }>({
    max: limits.server.cacheEntries,
    maxSize: limits.hosting.backlogBytes,
    ttl: limits.connection.heartbeatMs,
    ttlAutopurge: true,
  });
  return (receiver, chunk) => {
    if (chunk.length < headBytes) return undefined;
    const head = Buffer.from(chunk.subarray(0, headBytes));
    const length = head.readUInt32BE(idBytes);
    const offset = head.readUInt32BE(idBytes + 4);
    const filled = offset + chunk.length - headBytes;
    if (length > maxBusMessageBytes) return undefined;
    if (offset === 0 && filled === length) return new Uint8Array(chunk.subarray(headBytes));
    const key = `${receiver} ${head.toString("hex", 0, idBytes)}`;
    const message =
      offset === 0 ? { bytes: new Uint8Array(length), filled: 0 } : incomplete.get(key);
    incomplete.delete(key);
    if (message?.filled !== offset || filled > message.bytes.length) return undefined;
    const { bytes } = message;
    bytes.set(chunk.subarray(headBytes), offset);
    if (filled === bytes.length) return bytes;
    incomplete.set(key, { bytes, filled }, { size: bytes.length });
    return undefined;
  };
}
