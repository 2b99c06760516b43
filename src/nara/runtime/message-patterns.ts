/**
 * Short declarations for the usual kinds of messages. The runtime signs and checks them, so that a
 * service only has to name the payload. Unusual kinds list their stages themselves (behaviour.ts).
 *
 * | declaration | the message |
 * |---|---|
 * | `meshRequest` | is sent to one nara over the mesh. With `alsoOverPlaza`, naras without a mesh get it, too |
 * | `ephemeral` | is published on the plaza, and nobody remembers it |
 *
 * Messages that naras remember are events. `storedEvent` declares them (events/event-kind.ts).
 */

import { base58 } from "@scure/base";
import { sha256 } from "#sha256";
import type { DropReason } from "../base/drops.ts";
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import { decodeBase64, encodeBase64 } from "../codec/base64.ts";
import { goString } from "../codec/go-format.ts";
import { formatRfc3339, parseRfc3339 } from "../codec/go-time.ts";
import { decodeGo, type GoType } from "../codec/go-types.ts";
import { type JsonLimits, plazaLimits } from "../codec/json-reader.ts";
import { utf8 } from "../codec/utf8.ts";
import { readWireMessage, wireMessage } from "../mesh/wire/protocol.ts";
import {
  type Behaviour,
  type BehaviourWithAnswer,
  behaviour,
  type Decoded,
  type Draft,
  type Envelope,
  type Message,
  type ReceiveStage,
} from "./behaviour.ts";
import {
  byName,
  forMe,
  notFromFuture,
  notMyOwn,
  notOlderThan,
  notRetained,
  once,
  pinsId,
  rateLimited,
  signed,
  toPeer,
  toPlaza,
  verified,
} from "./stages.ts";

interface CheckOptions {
  /** Messages of one author that are accepted in a minute. */
  readonly perMinute: number;
  /** Older messages are dropped. Default: no limit. */
  readonly maxAgeMs?: number;
}

interface MeshOptions extends CheckOptions {
  /** Only for payloads that are larger than usual. */
  readonly limits?: JsonLimits;
  readonly isRetried?: boolean;
  readonly alsoOverPlaza?: boolean;
}

const checks = ({
  perMinute,
  maxAgeMs = Number.POSITIVE_INFINITY,
}: CheckOptions): readonly ReceiveStage[] => [
  notRetained,
  notMyOwn,
  forMe,
  verified(byName),
  notFromFuture,
  pinsId,
  once,
  rateLimited(perMinute),
  notOlderThan(maxAgeMs),
];

/** With an `answer`, services send the message with `nara.call`, and receive it with `nara.answer`. */
export function meshRequest<Payload, Answer>(
  kind: string,
  payload: GoType<Payload>,
  options: MeshOptions & { readonly answer: Behaviour<Answer> },
): BehaviourWithAnswer<Payload, Answer>;
export function meshRequest<Payload>(
  kind: string,
  payload: GoType<Payload>,
  options: MeshOptions,
): Behaviour<Payload>;
export function meshRequest<Payload>(
  kind: string,
  payload: GoType<Payload>,
  options: MeshOptions & { readonly answer?: Behaviour },
) {
  return behaviour(kind, {
    ...options,
    envelope: runtimeMessage({ 1: payload }, options.limits),
    emit: [signed, toPeer],
    receive: checks(options),
  });
}

/** @param options `first`: a cheap check that comes before all others */
export const ephemeral = <Payload>(
  kind: string,
  payload: GoType<Payload>,
  options: CheckOptions & { readonly topic: string; readonly first?: ReceiveStage },
): Behaviour<Payload> =>
  behaviour(kind, {
    envelope: runtimeMessage({ 1: payload }),
    plaza: { filter: options.topic, topic: () => options.topic, qos: 0 },
    emit: [signed, toPlaza],
    receive: [...(options.first ? [options.first] : []), ...checks(options)],
  });

const idLength = 16;

/** The type of the payload for each version. */
export type PayloadTypes<Payload> = Readonly<Record<number, GoType<Payload>>>;

/**
 * The envelope of runtime messages, which one nara sends to another.
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §3 "Message")
 *
 * | | |
 * |---|---|
 * | id | first 16 characters of base58(SHA-256(kind ‖ from_id ‖ timestamp ‖ payload)) |
 * | signed | id, kind, from_id, to_id?, timestamp, payload, as JSON |
 * | not signed | version, content_key, from, to, in_reply_to |
 *
 * Like the reference, this program prints the payload and the time again before it hashes or
 * verifies them. So unknown fields are not covered by the signature.
 *
 * @param limits of the payload. The other fields have the usual limits
 */
export function runtimeMessage<Payload>(
  payloads: PayloadTypes<Payload>,
  limits: JsonLimits = plazaLimits,
): Envelope<Payload> {
  /** A text without a version is read as version 1 (§3 "Receive"), although no handler gets it. */
  const typeOf = (version: number): GoType<Payload> | undefined => payloads[version || 1];
  const print = (message: Draft<Payload>): string => {
    const type = typeOf(message.version);
    if (type === undefined)
      throw new RangeError(`${message.kind} has no version ${message.version}`);
    return type.print(message.payload);
  };

  return {
    id: (draft) => messageId(draft.kind, draft.fromId, timeText(draft.tsNs), print(draft)),
    signedBytes: (message) => signedText(message, timeText(message.tsNs), print(message)),
    encode: (message) =>
      wireMessage.print({
        id: message.id,
        content_key: message.contentKey,
        kind: message.kind,
        version: message.version,
        from: message.from,
        from_id: message.fromId,
        to: message.to,
        to_id: message.toId,
        timestamp: timeText(message.tsNs),
        payload: print(message),
        signature: decodeBase64(message.signature) ?? null,
        in_reply_to: message.inReplyTo,
      }),
    decode(source): Outcome<Decoded<Payload>, DropReason> {
      const read = readWireMessage(source);
      if (!read.ok) return read;
      const fields = read.value;
      const type = typeOf(fields.version);
      if (type === undefined) return refuse("unsupported_version");
      if (fields.payload === "") return refuse("malformed");
      const payload = decodeGo(type, fields.payload, limits);
      if (!payload.ok) return payload;
      const { timestamp } = fields;
      const printed = type.print(payload.value);
      const message: Message<Payload> = {
        id: fields.id,
        contentKey: fields.content_key,
        kind: fields.kind,
        version: fields.version,
        tsNs: parseRfc3339(timestamp)?.ns ?? 0n,
        from: fields.from,
        fromId: fields.from_id,
        to: fields.to,
        toId: fields.to_id,
        inReplyTo: fields.in_reply_to,
        payload: payload.value,
        signature: encodeBase64(fields.signature ?? new Uint8Array()),
      };
      // In a call, the reference computes the id before it sets `from_id` (§3 "Message").
      const ids = [message.fromId, ""].map((from) =>
        messageId(message.kind, from, timestamp, printed),
      );
      if (!ids.includes(message.id)) return refuse("id_mismatch");
      return accept({ message, signedBytes: signedText(message, timestamp, printed) });
    },
  };
}

/** @param payload as printed. `null` is hashed as an empty text */
export function messageId(kind: string, fromId: string, time: string, payload: string): string {
  const hashedPayload = payload === "null" ? "" : payload;
  return base58.encode(sha256(kind + fromId + time + hashedPayload)).slice(0, idLength);
}

function signedText(
  message: Pick<Message, "id" | "kind" | "fromId" | "toId">,
  time: string,
  payload: string,
): Uint8Array {
  const to = message.toId === "" ? "" : `,"to_id":${goString(message.toId)}`;
  return utf8(
    `{"id":${goString(message.id)},"kind":${goString(message.kind)},` +
      `"from_id":${goString(message.fromId)}${to},` +
      `"timestamp":${goString(time)},"payload":${payload}}`,
  );
}

/** @throws RangeError outside the years 0–9999, which the reference cannot print either */
function timeText(tsNs: bigint): string {
  const time = formatRfc3339(tsNs);
  if (time === undefined) throw new RangeError(`${tsNs} ns is not a valid time`);
  return time;
}
