/**
 * Factories for the common kinds of behaviours. They include the standard stages for signing and
 * verification, so that a service declares only the payload. Other behaviours list their stages
 * explicitly (behaviour.ts).
 *
 * | factory | the message is |
 * |---|---|
 * | `meshRequest` | sent to one nara over the mesh, or with `alsoOverPlaza` over the plaza if either nara has no mesh address |
 * | `ephemeral` | broadcast on the plaza, and not stored |
 * | `local` | passed to the services of the same nara |
 *
 * The fourth pattern, `storedEvent`, declares events, which are stored in the ledger
 * (stored-event.ts).
 */

import { base58 } from "@scure/base";
import { sha256 } from "#sha256";
import type { DropReason } from "../base/drops.ts";
import { err, ok, type Result } from "../base/result.ts";
import { decodeBase64, encodeBase64 } from "../codec/base64.ts";
import { goString } from "../codec/go-format.ts";
import { formatRfc3339, parseRfc3339 } from "../codec/go-time.ts";
import { assertCodec, decodeGo, type GoType } from "../codec/go-types.ts";
import { type JsonLimits, plazaLimits } from "../codec/json-reader.ts";
import { utf8 } from "../codec/utf8.ts";
import { readWireMessage, wireMessage } from "../mesh/wire/protocol.ts";
import {
  type Behaviour,
  behaviour,
  type Decoded,
  type Draft,
  type Envelope,
  type Message,
  type ReceiveStage,
  type RequestBehaviour,
} from "./behaviour.ts";
import {
  byName,
  forMe,
  notBlocked,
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
  toServices,
  verified,
} from "./stages.ts";

/**
 * The option that all declarations of messages share.
 *
 * @category Service messages
 */
export interface VersionOptions {
  /**
   * The version of the payload, a positive integer. Default: 1.
   *
   * To change a payload, declare the same kind again with a higher version. A handler receives only
   * the version for which it is registered, and a nara drops versions that it does not declare.
   * The signature covers the fields but not the version, so rename a field if its meaning changes.
   */
  readonly version?: number;
}

/**
 * The limits that a recipient applies to a kind of message.
 *
 * @category Service messages
 */
export interface MessageOptions extends VersionOptions {
  /**
   * Lets a blocked nara's message reach the handler. The stash serves everybody, and silence in answer
   * to a game or a letter would reveal the block.
   *
   * @internal
   */
  readonly acceptsBlocked?: true;
  /** The rate limit: the number of messages accepted per author and minute. */
  readonly perMinute: number;
  /** Older messages are dropped, which limits replay attacks. Default: no limit. */
  readonly maxAgeMs?: number;
}

/**
 * The options of {@link meshRequest}.
 *
 * @category Service messages
 */
export interface MeshRequestOptions extends MessageOptions {
  /**
   * Overrides the JSON parsing limits, for payloads that are larger than usual.
   *
   * @internal
   */
  readonly limits?: JsonLimits;
  /** Whether a failed delivery is retried with exponential backoff. Default: false. */
  readonly isRetried?: boolean;
  /**
   * Whether the message is sent over the plaza, where anyone can read it, if the sender or the
   * recipient has no mesh address. Default: false.
   */
  readonly alsoOverPlaza?: boolean;
}

/**
 * The options of {@link ephemeral}.
 *
 * @category Service messages
 */
export interface EphemeralOptions extends MessageOptions {
  /**
   * The MQTT topic. All versions of a kind share it, and no other kind may use it. For a custom
   * service, it must have the form `nara/custom/NAME`, where the name consists of up to 64 letters,
   * digits, `-` and `_`.
   */
  readonly topic: string;
  /**
   * A cheap stage that runs before all others.
   *
   * @internal
   */
  readonly first?: ReceiveStage;
}

const checks = ({
  acceptsBlocked,
  perMinute,
  maxAgeMs = Number.POSITIVE_INFINITY,
}: MessageOptions): readonly ReceiveStage[] => [
  notRetained,
  notMyOwn,
  forMe,
  verified(byName),
  notFromFuture,
  pinsId,
  once,
  rateLimited(perMinute),
  notOlderThan(maxAgeMs),
  ...(acceptsBlocked ? [] : [notBlocked]),
];

/**
 * Declares a request to a single peer. Send it with `nara.request`, and handle it with
 * `nara.onRequest`.
 *
 * @param kind a unique name, such as `knocks:knock`
 * @param payload the codec of the payload, usually a {@link struct}
 * @param options `response` is the declaration of the response
 * @category Service messages
 */
export function meshRequest<Payload, Reply>(
  kind: string,
  payload: GoType<Payload>,
  options: MeshRequestOptions & { readonly response: Behaviour<Reply> },
): RequestBehaviour<Payload, Reply>;
/**
 * Declares a message to a single peer that has no response, or that is itself a response.
 *
 * @category Service messages
 */
export function meshRequest<Payload>(
  kind: string,
  payload: GoType<Payload>,
  options: MeshRequestOptions,
): Behaviour<Payload>;
export function meshRequest<Payload>(
  kind: string,
  payload: GoType<Payload>,
  options: MeshRequestOptions & { readonly response?: Behaviour },
) {
  if (options.response !== undefined && options.response.scope !== "network")
    throw new TypeError(`the response to ${kind} must be declared with meshRequest`);
  return behaviour(kind, {
    ...options,
    ...versionedEnvelope(kind, payload, options),
    emit: [signed, toPeer],
    receive: checks(options),
  });
}

/**
 * Declares a message that is broadcast on the plaza and not stored. Send it with `nara.emit`, and
 * handle it with `nara.on`.
 *
 * @category Service messages
 */
export const ephemeral = <Payload>(
  kind: string,
  payload: GoType<Payload>,
  options: EphemeralOptions,
): Behaviour<Payload> =>
  behaviour(kind, {
    ...versionedEnvelope(kind, payload, options),
    plaza: { filter: options.topic, topic: () => options.topic, qos: 0 },
    emit: [signed, toPlaza],
    receive: [...(options.first ? [options.first] : []), ...checks(options)],
  });

/**
 * Declares a message between the services of one nara, which need not depend on each other. It
 * never leaves the nara, and no other nara can send it.
 *
 * `nara.emit` calls all handlers before it returns, also in read-only mode. Do not emit it during
 * `setup`, when other services may not have registered their handlers yet.
 *
 * @example
 * ```js
 * const guestArrived = local("knocks:guest-arrived", struct({ name: text }));
 * nara.on(guestArrived, ({ payload }) => nara.log.info(`${payload.name} is here`));
 * nara.emit(guestArrived, { name: "bob" });
 * ```
 * @category Service messages
 */
export const local = <Payload>(
  kind: string,
  payload: GoType<Payload>,
  options: VersionOptions = {},
): Behaviour<Payload> =>
  behaviour(kind, {
    ...versionedEnvelope(kind, payload, { ...options, limits: noLimits }),
    scope: "local",
    emit: [toServices],
    receive: [],
  });

/** A local message is never parsed, so the parser's limits do not apply to it. */
const noLimits: JsonLimits = {
  size: Number.POSITIVE_INFINITY,
  depth: Number.POSITIVE_INFINITY,
  entries: Number.POSITIVE_INFINITY,
  stringBytes: Number.POSITIVE_INFINITY,
};

function versionedEnvelope<Payload>(
  kind: string,
  payload: GoType<Payload>,
  { version = 1, limits }: Pick<MeshRequestOptions, "version" | "limits">,
): Pick<Behaviour<Payload>, "version" | "envelope"> {
  validateDeclaration(kind, payload, version);
  return { version, envelope: runtimeMessage(payload, version, limits) };
}

/** Validates the arguments that all factories share, which may come from plain JavaScript. */
export function validateDeclaration(kind: string, payload: unknown, version: number): void {
  if (typeof kind !== "string" || kind === "")
    throw new TypeError("the kind of a message must be a non-empty string");
  assertCodec(payload, `the payload of ${kind}`);
  if (!Number.isSafeInteger(version) || version < 1)
    throw new TypeError(`the version of ${kind} must be a positive integer`);
}

const idLength = 16;

/**
 * Creates the envelope of a runtime message, which is the protocol's generic format for messages
 * between services (docs/reference/protocol/mesh-runtime-checkpoints.md §3 "Message").
 *
 * | part | content |
 * |---|---|
 * | id | first 16 characters of base58(SHA-256(kind ‖ from_id ‖ timestamp ‖ payload)) |
 * | signed | id, kind, from_id, to_id?, timestamp, payload, as JSON |
 * | not signed | version, content_key, from, to, in_reply_to |
 *
 * As in the reference, the payload and the timestamp are re-serialised before they are hashed or
 * verified. So the signature does not cover unknown fields.
 *
 * @param limits the JSON parsing limits for the payload. The other fields have the default limits
 */
export function runtimeMessage<Payload>(
  type: GoType<Payload>,
  version = 1,
  limits: JsonLimits = plazaLimits,
): Envelope<Payload> {
  const print = (message: Draft<Payload>): string => type.print(message.payload);

  return {
    validate: (payload) => type.validate?.(payload, "payload", limits),
    id: (draft) => messageId(draft.kind, draft.fromId, timeText(draft.tsNs), print(draft)),
    signedBytes: (message) => signedText(message, timeText(message.tsNs), print(message)),
    encode: (message) =>
      wireMessage.print({
        id: message.id,
        content_key: message.contentKey ?? "",
        kind: message.kind,
        version: message.version,
        from: message.from,
        from_id: message.fromId,
        to: message.to ?? "",
        to_id: message.toId ?? "",
        timestamp: timeText(message.tsNs),
        payload: print(message),
        signature: decodeBase64(message.signature) ?? null,
        in_reply_to: message.inReplyTo ?? "",
      }),
    decode(source): Result<Decoded<Payload>, DropReason> {
      const read = readWireMessage(source);
      if (!read.ok) return read;
      const fields = read.value;
      if (payloadVersionOf(fields) !== version) return err("unsupported_version");
      if (fields.payload === "") return err("malformed");
      const payload = decodeGo(type, fields.payload, limits);
      if (!payload.ok) return payload;
      const { timestamp } = fields;
      const printed = type.print(payload.value);
      const message: Message<Payload> = {
        id: fields.id,
        contentKey: fields.content_key || undefined,
        kind: fields.kind,
        version: fields.version,
        tsNs: parseRfc3339(timestamp)?.ns ?? 0n,
        from: fields.from,
        fromId: fields.from_id,
        to: fields.to || undefined,
        toId: fields.to_id || undefined,
        inReplyTo: fields.in_reply_to || undefined,
        payload: payload.value,
        signature: encodeBase64(fields.signature ?? new Uint8Array()),
      };
      // Also accept an id that was computed with an empty `from_id`, because the reference computes
      // the ids of requests that way (§3 "Message").
      const ids = [fields.from_id, ""].map((from) =>
        messageId(message.kind, from, timestamp, printed),
      );
      if (!ids.includes(message.id)) return err("id_mismatch");
      return ok({ message, signedBytes: signedText(message, timestamp, printed) });
    },
  };
}

/** Returns the version with which a payload is decoded. A missing one (0) means 1 (§3). */
export const payloadVersionOf = ({ version }: Pick<Message, "version">): number => version || 1;

/**
 * Computes the id of a runtime message.
 * @param payload the serialised payload. JSON `null` is hashed as an empty string
 */
export function messageId(kind: string, fromId: string, time: string, payload: string): string {
  const hashedPayload = payload === "null" ? "" : payload;
  return base58.encode(sha256(kind + fromId + time + hashedPayload)).slice(0, idLength);
}

function signedText(
  message: Pick<Message, "id" | "kind" | "fromId" | "toId">,
  time: string,
  payload: string,
): Uint8Array {
  const to = message.toId ? `,"to_id":${goString(message.toId)}` : "";
  return utf8(
    `{"id":${goString(message.id)},"kind":${goString(message.kind)},` +
      `"from_id":${goString(message.fromId)}${to},` +
      `"timestamp":${goString(time)},"payload":${payload}}`,
  );
}

/**
 * Formats a time as RFC 3339.
 * @throws RangeError outside the years 0–9999, which the reference cannot serialise either
 */
function timeText(tsNs: bigint): string {
  const time = formatRfc3339(tsNs);
  if (time === undefined) throw new RangeError(`${tsNs} ns is not a valid time`);
  return time;
}
