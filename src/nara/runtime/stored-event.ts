/**
 * The specification's `StoredEvent` behaviour: a kind of event that a service declares. On the wire
 * and in the ledger, all such events are of the built-in kind `service` (events/service-event.ts).
 *
 * | step | where |
 * |---|---|
 * | sign and store | emitter.ts |
 * | spread and repair | services/history/service-events.ts |
 * | verify | trust/ingestion.ts, as for any other event |
 * | replace and evict | ledger/retention.ts and ledger/service-share.ts |
 * | read | event-queries.ts |
 */

import type { NaraName } from "../base/authorship.ts";
import type { DropReason } from "../base/drops.ts";
import { msOf } from "../base/nanoseconds.ts";
import { err, errorMessage, ok, type Result } from "../base/result.ts";
import { decodeGo, type GoType } from "../codec/go-types.ts";
import { hashId } from "../codec/hash-id.ts";
import {
  isPostKind,
  isServiceKindName,
  labelOf,
  maxDataBytesOf,
  type ServicePayload,
  sizeOfData,
} from "../events/service-event.ts";
import type { SyncEventOf } from "../events/sync-event.ts";
import { type EmitError, invalidPayload } from "./behaviour.ts";
import { validateDeclaration } from "./message-patterns.ts";

/**
 * The declaration of one version of a service's kind of event, as returned by {@link storedEvent}.
 *
 * @category Service events
 */
export interface ServiceEventKind<Payload = unknown> {
  readonly type: "service-event";
  /** The name of the kind, such as `poll:vote`. */
  readonly kind: string;
  /** The version of the payload. */
  readonly version: number;
  /** Encodes a payload as JSON. Throws if it does not match the codec. */
  encode(payload: Payload): string;
  /** Decodes a payload, and returns undefined if it does not match the codec. */
  decode(json: string): { readonly payload: Payload; readonly key: string | undefined } | undefined;
}

/**
 * The options of {@link storedEvent}.
 *
 * @category Service events
 */
export interface StoredEventOptions<Payload> {
  /**
   * Returns the key of an event. An author's newer event replaces its older one with the same key, also
   * across versions. The function must be pure. By default, events never replace each other.
   */
  readonly replaces?: (payload: Payload) => string;
  /**
   * The version of the payload, a positive integer. Default: 1. A nara stores only the versions that
   * it declares, so keep declaring an old version for as long as its events matter.
   */
  readonly version?: number;
}

/**
 * An event of a service's own kind. Its signature has been verified.
 *
 * @category Service events
 */
export interface ServiceEvent<Payload = unknown> {
  readonly type: "service";
  /** A hash of the content, which is the same at every nara. */
  readonly id: string;
  /** The name of the nara that has signed the event. */
  readonly author: NaraName;
  /** The author's public key, in base64. */
  readonly authorKey: string;
  /** When it was emitted by its author's clock, in Unix milliseconds. */
  readonly atMs: number;
  /** It matches the codec, but the author has chosen its values. */
  readonly payload: Payload;
}

/**
 * Declares a kind of event that naras store in their ledgers. List it in the `events` of a service,
 * write it with `nara.emit`, and read it with `nara.on`, `nara.events`, `nara.follow` or a projection.
 *
 * An event reaches every nara of the village that declares its kind, also after a partition or a
 * restart. It is lost once no such nara holds it. Events are public, and their payload may take 2 KB.
 * Each start fetches all events of the declared kinds. Even a confirmed event is lost if:
 *
 * - the server does not persist its residents, and restarts while no other nara holds the event
 * - memory is full. That can also undo a removal: a moderator soon has the most events, which are
 *   evicted first, and once a withdrawal is evicted, anybody can offer the withdrawn event again
 * - its author is erased from the server. Running naras keep their copy until they stop
 * - its author's name passes to another key. A server reserves the name while it stores the event,
 *   and a relay until it exits or its registry is full
 * - the server's clock is set back to before the event's date, and stays there for an hour
 *
 * @example
 * ```js
 * const vote = storedEvent("poll:vote", struct({ poll: text, choice: text }), {
 *   replaces: ({ poll }) => poll,
 * });
 * nara.emit(vote, { poll: "lunch", choice: "soup" });
 * for (const { author, payload } of nara.events({ kind: vote })) console.log(author, payload.choice);
 * ```
 * @param kind a unique name of up to 64 letters, digits and `_.:-`
 * @param payload the codec of the payload, usually a {@link struct}
 * @throws `TypeError` if an argument is invalid
 * @category Service events
 */
export function storedEvent<Payload>(
  kind: string,
  payload: GoType<Payload>,
  { replaces, version = 1, ...unknown }: StoredEventOptions<NoInfer<Payload>> = {},
): ServiceEventKind<Payload> {
  validateDeclaration(kind, payload, version);
  if (!isServiceKindName(kind))
    throw new TypeError(`the kind "${kind}" must consist of up to 64 letters, digits and _.:-`);
  if (replaces !== undefined && typeof replaces !== "function")
    throw new TypeError(`the option "replaces" of ${kind} must be a function`);
  for (const name of Object.keys(unknown))
    throw new TypeError(`${kind} has the unknown option "${name}"`);
  return {
    type: "service-event",
    kind,
    version,
    encode(value) {
      const problem = payload.validate?.(value, "payload");
      if (problem !== undefined) throw new TypeError(problem);
      return payload.print(value);
    },
    decode(json) {
      const decoded = decodeGo(payload, json);
      return decoded.ok ? { payload: decoded.value, key: replaces?.(decoded.value) } : undefined;
    },
  };
}

/** Returns whether a value from a plain JavaScript program is the result of `storedEvent`. */
export const isServiceEventKind = (value: unknown): value is ServiceEventKind =>
  Object(value).type === "service-event";

type EncodedPayload = Pick<ServicePayload, "data" | "replaces">;

/** Returns the fields for a payload, or why it cannot be emitted. */
export function encodePayload<Payload>(
  declared: ServiceEventKind<Payload>,
  payload: Payload,
): Result<EncodedPayload, EmitError> {
  const { kind } = declared;
  try {
    const data = declared.encode(payload);
    const bytes = sizeOfData(data);
    if (bytes > maxDataBytesOf(kind)) {
      const message = `the payload of ${kind} has ${bytes} bytes, and the limit is ${maxDataBytesOf(kind)}`;
      return err({ code: "too-large", message });
    }
    const fields = readFields(declared, data);
    return fields.ok ? fields : invalidPayload(kind, fields.error);
  } catch (error) {
    return invalidPayload(kind, errorMessage(error));
  }
}

function readFields(declared: ServiceEventKind, data: string): Result<EncodedPayload> {
  try {
    const decoded = declared.decode(data);
    if (decoded === undefined) return err("the payload cannot be decoded");
    const { key } = decoded;
    if (key === undefined) return ok({ data, replaces: "" });
    if (typeof key === "string") return ok({ data, replaces: hashId(key) });
    return err('"replaces" must return a string');
  } catch (error) {
    return err(`"replaces" failed: ${errorMessage(error)}`);
  }
}

/** Describes a stored event of the declared kind. */
export function toServiceEvent<Payload>(
  declared: ServiceEventKind<Payload>,
  { id, tsNs, payload: { author, public_key: authorKey, data } }: SyncEventOf<"service">,
): ServiceEvent<Payload> {
  const decoded = declared.decode(data);
  if (decoded === undefined) throw new Error(`${id} was stored without validation`);
  return { type: "service", id, author, authorKey, atMs: msOf(tsNs), payload: decoded.payload };
}

/** The kinds of events that a nara's services have declared. */
export interface ServiceKinds {
  /** Idempotent. @throws Error if another declaration has the same kind and version */
  add(declared: ServiceEventKind): void;
  has(declared: ServiceEventKind): boolean;
  /** Returns the label of each declaration. */
  labels(): readonly string[];
  /** Returns those of `labels` that are not built in. */
  customLabels(): readonly string[];
  /** Returns why this nara does not store an event, or undefined if it does. */
  dropReason(payload: ServicePayload): DropReason | undefined;
}

export function createServiceKinds(): ServiceKinds {
  const byLabel = new Map<string, ServiceEventKind>();
  return {
    add(declared) {
      if ((byLabel.get(labelOf(declared)) ?? declared) !== declared)
        throw new Error(`${declared.kind} is declared twice`);
      byLabel.set(labelOf(declared), declared);
    },
    has: (declared) => byLabel.get(labelOf(declared)) === declared,
    labels: () => [...byLabel.keys()],
    customLabels: () =>
      [...byLabel].flatMap(([label, { kind }]) => (isPostKind(kind) ? [] : label)),
    dropReason(payload) {
      const declared = byLabel.get(labelOf(payload));
      if (declared === undefined) return "no_handler";
      // An author that could choose `replaces` freely would have any number of events for one key.
      const fields = readFields(declared, payload.data);
      return fields.ok && fields.value.replaces === payload.replaces ? undefined : "invalid";
    },
  };
}

export const describeUndeclared = ({ kind }: ServiceEventKind): string =>
  `no service of this nara lists ${kind} in its events`;
