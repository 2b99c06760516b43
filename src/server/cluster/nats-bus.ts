/**
 * The bus between several servers. Subscribers of the same server are reached in memory, also while NATS
 * is lost. Other servers do not say that they decline a request, so it then ends with its timeout.
 *
 * | subject in NATS | carries |
 * |---|---|
 * | `nara.2.to.<the subject in base64url, or its SHA-256 if it is long>` | pieces of messages and requests |
 * | `nara.2.answer.<server>.<request>` | pieces of answers |
 */
import { createHash, randomUUID } from "node:crypto";
import type { Msg, NatsConnection, Subscription } from "@nats-io/transport-node";
import { LRUCache } from "lru-cache";
import { accept, refuse } from "../../nara/base/outcome.ts";
import type { Log } from "../../nara/base/ports.ts";
import { limits } from "../base/limits.ts";
import {
  type Bus,
  type BusAnswer,
  createMemoryBus,
  createOpenRequests,
  maxBusMessageBytes,
} from "./bus.ts";
import { answersPing, type NatsLink, subjectRoot } from "./nats-link.ts";

interface NatsListener {
  readonly subject: string;
  readonly onPiece: (piece: Msg) => void;
  subscription?: Subscription | undefined;
}

/** The status that NATS sends when nobody listens to a subject (docs.nats.io, "no responders"). */
const noRespondersCode = 503;
const defaultMaxPayload = 1024 * 1024;
/** After so many bytes, a ping finds out when NATS has read them. */
const confirmEveryBytes = 256 * 1024;
const maxPlainSubjectLength = 200;

export function createNatsBus(link: NatsLink, log: Log): Bus {
  const local = createMemoryBus();
  const requests = createOpenRequests();
  const join = createPieceJoiner();
  const inbox = `${subjectRoot}.answer.${randomUUID()}.`;
  const listeners = new Set<NatsListener>([{ subject: `${inbox}*`, onPiece: onAnswerPiece }]);
  let isClosed = false;
  let unconfirmedBytes = 0;
  let bytesSincePing = 0;

  const connection = (): NatsConnection | undefined => (isClosed ? undefined : link.connection());

  function listen(listener: NatsListener): void {
    listener.subscription = connection()?.subscribe(listener.subject, {
      callback: (error, piece) => {
        if (error === null) listener.onPiece(piece);
        else log({ level: "warn", service: "bus", text: error.message });
      },
    });
  }

  function onAnswerPiece(piece: Msg): void {
    const id = piece.subject.slice(inbox.length);
    const answer = join(piece.sid, piece.data);
    if (answer !== undefined) requests.end(id, accept(answer));
    else if (piece.headers?.code === noRespondersCode) requests.end(id, refuse("nobody"));
  }

  function send(subject: string, message: Uint8Array, options: { reply?: string } = {}): void {
    const nats = connection();
    if (nats === undefined || message.length > maxBusMessageBytes) return;
    // NATS ends a reader that lags by 64 MB.
    if (unconfirmedBytes + message.length > limits.server.backlogBytes) return;
    for (const piece of cutIntoPieces(message, nats.info?.max_payload ?? defaultMaxPayload)) {
      nats.publish(subject, piece, options);
    }
    unconfirmedBytes += message.length;
    bytesSincePing += message.length;
    if (bytesSincePing < confirmEveryBytes) return;
    const bytes = bytesSincePing;
    bytesSincePing = 0;
    void answersPing(nats).then(() => {
      unconfirmedBytes -= bytes;
    });
  }

  async function askOthers(subject: string, message: Uint8Array, timeoutMs: number) {
    if (connection() === undefined) return refuse("lost" as const);
    return requests.start(timeoutMs, (id) =>
      send(natsSubject(subject), message, { reply: `${inbox}${id}` }),
    );
  }

  function useConnection(): void {
    requests.loseAll();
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
        onPiece({ sid, data, reply }) {
          const message = join(sid, data);
          if (message === undefined) return;
          // The NATS client would catch the errors of a handler that runs inside its callback.
          queueMicrotask(async () => {
            const answer = listeners.has(listener) ? await handler(message) : undefined;
            if (answer !== undefined && reply) send(reply, answer);
          });
        },
      };
      listeners.add(listener);
      listen(listener);
      const nats = connection();
      return {
        ready: nats === undefined ? Promise.resolve() : answersPing(nats).then(() => {}),
        cancel() {
          here.cancel();
          if (listeners.delete(listener)) listener.subscription?.unsubscribe();
        },
      };
    },
    request: (subject, message, timeoutMs) =>
      firstAnswer(
        local.request(subject, message, timeoutMs),
        askOthers(subject, message, timeoutMs),
      ),
    trouble: link.trouble,
    onLost: link.onLost,
    async close() {
      const nats = connection();
      isClosed = true;
      listeners.clear();
      requests.loseAll();
      await local.close();
      if (nats !== undefined) await answersPing(nats);
    },
  };
}

async function firstAnswer(
  here: Promise<BusAnswer>,
  others: Promise<BusAnswer>,
): Promise<BusAnswer> {
  const first = await Promise.race([here, others]);
  if (first.ok) return first;
  const [own, foreign] = await Promise.all([here, others]);
  if (own.ok) return own;
  return !foreign.ok && foreign.refusal === "nobody" ? own : foreign;
}

/** NATS limits the length of a subject, and gives a meaning to spaces, dots, `*` and `>`. */
const natsSubject = (subject: string): string =>
  subject.length <= maxPlainSubjectLength
    ? `${subjectRoot}.to.=${Buffer.from(subject).toString("base64url")}`
    : `${subjectRoot}.to.${createHash("sha256").update(subject).digest("hex")}`;

const idBytes = 16;
const headBytes = idBytes + 8;

/**
 * Cuts messages into pieces that fit into NATS, and joins them again. A piece has the id of its message
 * (16 bytes), the length of the message (4), its own offset (4), and then its part of the message.
 */
export function* cutIntoPieces(message: Uint8Array, maxPieceBytes: number): Iterable<Uint8Array> {
  const head = Buffer.alloc(headBytes, randomUUID().replaceAll("-", ""), "hex");
  head.writeUInt32BE(message.length, idBytes);
  const step = Math.max(1, maxPieceBytes - headBytes);
  for (let offset = 0; offset === 0 || offset < message.length; offset += step) {
    head.writeUInt32BE(offset, idBytes + 4);
    yield Buffer.concat([head, message.subarray(offset, offset + step)]);
  }
}

/**
 * @returns a function that gives the message with its last piece. A missing piece loses the message.
 *   `receiver` separates subscriptions that get the same pieces.
 */
export function createPieceJoiner(): (
  receiver: number,
  piece: Uint8Array,
) => Uint8Array | undefined {
  const unfinished = new LRUCache<string, { bytes: Uint8Array; filled: number }>({
    max: limits.server.remembered,
    maxSize: limits.server.backlogBytes,
    ttl: limits.connection.heartbeatMs,
    ttlAutopurge: true,
  });
  return (receiver, piece) => {
    if (piece.length < headBytes) return undefined;
    const head = Buffer.from(piece.subarray(0, headBytes));
    const length = head.readUInt32BE(idBytes);
    const offset = head.readUInt32BE(idBytes + 4);
    const filled = offset + piece.length - headBytes;
    if (length > maxBusMessageBytes) return undefined;
    if (offset === 0 && filled === length) return new Uint8Array(piece.subarray(headBytes));
    const key = `${receiver} ${head.toString("hex", 0, idBytes)}`;
    const message =
      offset === 0 ? { bytes: new Uint8Array(length), filled: 0 } : unfinished.get(key);
    unfinished.delete(key);
    if (message?.filled !== offset || filled > message.bytes.length) return undefined;
    const { bytes } = message;
    bytes.set(piece.subarray(headBytes), offset);
    if (filled === bytes.length) return bytes;
    unfinished.set(key, { bytes, filled }, { size: bytes.length });
    return undefined;
  };
}
