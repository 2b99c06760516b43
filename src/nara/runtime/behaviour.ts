/**
 * The types for behaviours, and their registry. A behaviour declares one kind of message: its
 * payload, its envelope (wire encoding and signed bytes), its topic on the plaza, and the stages of
 * its two pipelines. Services add only the handlers. Events, which are stored in the ledger, have a
 * shorter declaration (`EventBehaviour`).
 *
 * | pipeline | stages |
 * |---|---|
 * | emit (emitter.ts) | id → sign → transport |
 * | receive (receiver.ts) | decode → verify → deduplicate → rate limit → dispatch |
 *
 * Each version of a kind is a behaviour of its own, with its own payload type and handlers. A local
 * message has no receive pipeline: its only emit stage dispatches it.
 *
 * A "runtime message" is a message in the protocol's generic envelope (message-patterns.ts). Howdys
 * and newspapers have envelopes of their own.
 */
import type { DropError, DropReason } from "../base/drops.ts";
import type { Clock, KeyPair, PlazaQos, SignatureClaim } from "../base/ports.ts";
import { err, type Result } from "../base/result.ts";
import type { EventKind } from "../events/event-kind.ts";
import type { EventKindName, Payloads } from "../events/sync-event.ts";
import type { Directory } from "../trust/directory.ts";

/**
 * A message that a nara sends or receives, independent of its envelope. Messages are immutable, so
 * handlers see exactly what was signed.
 *
 * @category Service messages
 */
export interface Message<Payload = unknown> {
  /** `howdy`, `newspaper`, `stash:store`, … */
  readonly kind: string;
  /** The version of the payload. The signature does not cover it. */
  readonly version: number;
  /** A hash that the envelope computes from the content and the time. */
  readonly id: string;
  /**
   * The reference's key for deduplicating messages with the same meaning. This nara never sets it.
   */
  readonly contentKey: string | undefined;
  /**
   * When the author sent the message, in Unix nanoseconds. If the envelope has no timestamp, this
   * is the time of arrival.
   */
  readonly tsNs: bigint;
  /** Name of the author. */
  readonly from: string;
  /**
   * The id that the author claims. It is not authenticated: any nara can claim any id. If the
   * envelope has none, it is "", Go's zero value for `from_id`, which is hashed and signed.
   */
  readonly fromId: string;
  /** The recipient's name; undefined in a broadcast. */
  readonly to: string | undefined;
  readonly toId: string | undefined;
  /** In a response, the id of the request. */
  readonly inReplyTo: string | undefined;
  readonly payload: Payload;
  /** The Ed25519 signature in base64; "" until the message is signed, and in a local message. */
  readonly signature: string;
}

/**
 * Defaults for the fields that only runtime messages have. Other envelopes use them when decoding.
 */
export const onlyInRuntimeMessages = {
  version: 1,
  contentKey: undefined,
  fromId: "",
  to: undefined,
  toId: undefined,
  inReplyTo: undefined,
} as const;

/** How a message was received. */
export type Arrival =
  | { readonly path: "plaza"; readonly topic: string; readonly retained: boolean }
  | { readonly path: "mesh" };

/** A message before it gets its id and signature. */
export type Draft<Payload = unknown> = Omit<Message<Payload>, "id" | "contentKey" | "signature">;

/**
 * Deep-freezes a value, so that no handler can change what was signed. A `Uint8Array` cannot be
 * frozen, so handlers must copy bytes before modifying them.
 */
export function frozen<Value>(value: Value): Value {
  if (typeof value !== "object" || value === null || Object.isFrozen(value)) return value;
  if (value instanceof Uint8Array) return value;
  if (value instanceof Map) {
    for (const entry of value.values()) frozen(entry);
    return Object.freeze(Object.defineProperties(value, disabledMutators));
  }
  for (const entry of Object.values(value)) frozen(entry);
  return Object.freeze(value);
}

/**
 * A property descriptor for a method that throws. It replaces the mutating methods of a Map,
 * because `Object.freeze` does not protect a Map's entries.
 */
const throwingMethod = {
  value: () => {
    throw new TypeError("messages are immutable");
  },
};
const disabledMutators = { set: throwingMethod, delete: throwingMethod, clear: throwingMethod };

/**
 * Marks a `toId` that contains the recipient's name instead of the recipient's id
 * (docs/reference/differences.md, Runtime messages).
 */
export const namePrefix = "@";

/** The result of decoding a received text. */
export interface Decoded<Payload = unknown> {
  readonly message: Message<Payload>;
  /** The bytes that the signature covers, exactly as they were sent. */
  readonly signedBytes: Uint8Array;
}

/**
 * The wire format of a message: how it is encoded and decoded, how its id is computed, and which
 * bytes are signed.
 */
export interface Envelope<Payload = unknown> {
  /** Returns why a payload is invalid. The other methods assume that it is valid. */
  validate?(payload: unknown): string | undefined;
  id(draft: Draft<Payload>): string;
  signedBytes(message: Message<Payload>): Uint8Array;
  encode(message: Message<Payload>): string;
  decode(text: string, arrival: TextArrival): Result<Decoded<Payload>, DropReason>;
}

/** Where and when a text was received. */
export interface TextArrival {
  /** The MQTT topic; undefined if the text did not come from the plaza. */
  readonly topic?: string | undefined;
  readonly atNs: bigint;
}

/** The topics on which a kind of message is published. */
export interface PlazaTopic<Payload = unknown> {
  /** The topic filter to subscribe to. */
  readonly filter: string;
  readonly qos: PlazaQos;
  topic(message: Message<Payload>): string;
}

/**
 * The declaration of one version of a kind of message. `meshRequest`, `ephemeral` and `local`
 * return it.
 *
 * @category Service messages
 */
export interface Behaviour<Payload = unknown> {
  /** Carries the payload's type for the compiler. It never has a value. */
  readonly "~payload"?: Payload;
  /** @internal */
  readonly type: "message";
  /** The name of this kind of message, such as `knocks:knock`. */
  readonly kind: string;
  /** The version of the payload. */
  readonly version: number;
  /** A `local` message is never sent to the network, and never accepted from it. */
  readonly scope: "network" | "local";
  /** @internal */
  readonly envelope: Envelope<Payload>;
  /** @internal */
  readonly plaza: PlazaTopic<Payload> | undefined;
  /** @internal */
  readonly emit: readonly EmitStage[];
  /** @internal */
  readonly receive: readonly ReceiveStage[];
  /** Whether a failed delivery to a peer is retried with exponential backoff. */
  readonly isRetried: boolean;
  /** Whether the message falls back to the plaza if either nara has no mesh address. */
  readonly alsoOverPlaza: boolean;
  /** The behaviour of the response, if this message is a request. */
  readonly response?: Behaviour;
}

/**
 * The declaration of a message that has a response.
 *
 * @category Service messages
 */
export interface RequestBehaviour<Payload = unknown, Reply = unknown> extends Behaviour<Payload> {
  readonly response: Behaviour<Reply>;
}

/**
 * Why `nara.emit` has failed.
 *
 * | code | meaning |
 * |---|---|
 * | `undeclared` | No service of this nara lists the declaration |
 * | `read-only`, `stopped` | The nara is in read-only mode, or has stopped |
 * | `invalid-payload`, `too-large` | A field, which the message names, does not match its codec, or an event's payload exceeds 2 KB |
 * | `no-mesh` | An event needs the mesh, but the network has none, or the nara is disconnected |
 * | `rate-limited` | The nara has emitted too many events in the last minute |
 * | `not-stored` | The ledger has rejected the event, for example because the clock was set back |
 * | `unsupported` | The recipient of a message does not run the service |
 * | `not-sent` | A message lacks its recipient |
 *
 * @category Services
 */
export interface EmitError {
  readonly code:
    | "undeclared"
    | "read-only"
    | "stopped"
    | "invalid-payload"
    | "too-large"
    | "no-mesh"
    | "rate-limited"
    | "not-stored"
    | "unsupported"
    | "not-sent";
  /** A technical explanation in English. */
  readonly message: string;
}

export const invalidPayload = (kind: string, problem: string) =>
  err<EmitError>({ code: "invalid-payload", message: `${kind} is invalid: ${problem}` });

/**
 * Why a request has no response.
 *
 * @category Service messages
 */
export interface RequestError {
  readonly code: "timed-out" | "not-sent" | "stopped";
  /** A technical explanation in English. */
  readonly message: string;
}

/**
 * The response to a request, or the reason why there is none.
 *
 * @category Service messages
 */
export type RequestResult<Reply = unknown> = Result<Message<Reply>, RequestError>;

export function behaviour<Payload>(
  kind: string,
  options: Pick<Behaviour<Payload>, "envelope" | "emit" | "receive"> &
    Partial<Omit<Behaviour<Payload>, "kind" | "type">>,
): Behaviour<Payload> {
  return {
    type: "message",
    kind,
    version: 1,
    scope: "network",
    plaza: undefined,
    isRetried: false,
    alsoOverPlaza: false,
    ...options,
  };
}

// ── Pipeline stages ──────────────────────────────────────────────────────────────────────────

/**
 * The result of a receive stage: undefined to continue, or the reason to drop the message. Drops
 * are counted, but not logged as errors. If `missingId` is set, the message may be retried once
 * that nara id becomes known.
 */
export type StageResult = DropError | undefined;

export const proceed: StageResult = undefined;
export const drop = (reason: DropReason, missingId?: string): DropError => ({ reason, missingId });

/**
 * The public identity of this nara. Stages and services get it instead of the secret seed.
 *
 * @category Services
 */
export interface Self {
  readonly name: string;
  readonly id: string;
  /** Base64. */
  readonly publicKey: string;
}

/** The dependencies of receive stages. */
export interface ReceiveStageDeps {
  readonly me: Self;
  readonly clock: Pick<Clock, "nowNs">;
  readonly directory: Directory;
  /** The ids of recently verified messages, for deduplication. */
  readonly verifiedIds: Map<string, true>;
  /** Returns whether the user or the operator has blocked a nara. */
  isBlocked(name: string, key: string | undefined): boolean;
  /**
   * Verifies one signature. Signatures that are submitted in the same tick are verified as a batch.
   */
  verify(claim: SignatureClaim): Promise<boolean>;
  /**
   * Counts a message against the rate limit for `key`. Returns false if the limit of `perMinute` is
   * exceeded. Messages older than a minute have a separate counter. Otherwise an attacker could use
   * up an author's limit by replaying old messages.
   *
   * @param sentNs when the author sent the message, in Unix nanoseconds. Default: now
   */
  isWithinRate(key: string, perMinute: number, sentNs?: bigint): boolean;
}

/** The dependencies of emit stages. */
export interface EmitStageDeps {
  readonly keyPair: KeyPair;
  /**
   * Publishes on the plaza. Returns false if the nara is not connected. The message is then lost,
   * as in the reference.
   */
  publish(topic: string, text: string, qos: PlazaQos, message: Message): boolean;
  /**
   * Sends a runtime message to a peer over the mesh. If the peer has no address and the behaviour
   * has `alsoOverPlaza`, uses the plaza instead. If the message is a request and cannot be sent,
   * the pending request fails.
   */
  sendToPeer(to: string, message: Message, behaviour: Behaviour): void;
  /** Calls this nara's own handlers of a local message. */
  dispatch(message: Message, behaviour: Behaviour): void;
}

export interface ReceiveContext {
  readonly message: Message;
  readonly tools: ReceiveStageDeps;
  readonly arrival: Arrival;
  /** The bytes that the signature covers. */
  readonly signedBytes: Uint8Array;
  /** The signature verification that a stage has started. It may still be pending. */
  verification?: { readonly publicKey: string; readonly valid: Promise<boolean> };
}

export interface EmitStage {
  readonly name: string;
  /**
   * Returns the message for the next stage.
   * @throws if the message cannot be sent
   */
  run(context: { message: Message; behaviour: Behaviour; tools: EmitStageDeps }): Message;
}

export interface ReceiveStage {
  readonly name: string;
  /**
   * Runs for every message of a batch before `run` is called for any of them. Use it for cheap
   * checks and to start verification, so that the signatures of a batch are verified in parallel.
   */
  prepare?(context: ReceiveContext): StageResult;
  /** Runs for one message at a time, in order of arrival. */
  run?(context: ReceiveContext): StageResult | Promise<StageResult>;
}

/**
 * The part of an event kind's declaration that is needed for routing. Events have no stages of
 * their own, because all events pass the same checks on their way into the ledger.
 */
export type EventBehaviour<Kind extends EventKindName = EventKindName> = Pick<
  EventKind<Payloads[Kind], Kind>,
  "type" | "kind" | "plaza"
>;

// ── The registry ─────────────────────────────────────────────────────────────────────────────

export type AnyBehaviour = Behaviour | EventBehaviour;

/** Returns whether a value from a plain JavaScript program has the shape of a behaviour. */
export const isBehaviour = (value: unknown): value is AnyBehaviour =>
  ["message", "event"].includes(Object(value).type);

export const isLocal = (behaviour: AnyBehaviour): boolean =>
  behaviour.type === "message" && behaviour.scope === "local";

/**
 * Returns the key under which a behaviour's handlers are registered. It includes the scope, so that
 * a message from the network cannot reach the handler of a local message with the same name.
 */
export const behaviourKey = (behaviour: AnyBehaviour): string =>
  behaviour.type === "event"
    ? behaviour.kind
    : `${behaviour.scope} ${behaviour.kind} ${behaviour.version}`;

/** The behaviours that a nara's services have declared. */
export interface Registry {
  /** The topic filters to subscribe to. */
  readonly filters: readonly string[];
  /**
   * Registers a behaviour and the behaviour of its response. Idempotent, because two services may
   * declare the same behaviour.
   *
   * @throws Error if a version is declared twice, if two kinds share a topic, or if the versions of
   *   a kind differ in their topic or scope
   */
  add(behaviour: AnyBehaviour): void;
  has(behaviour: AnyBehaviour): boolean;
  /** Returns all versions of a kind of message that may arrive from the network. */
  versionsOf(kind: string): readonly Behaviour[];
  /** Returns the behaviour of a topic. Of several versions, it returns the first declared. */
  ofTopic(topic: string): AnyBehaviour | undefined;
}

export function createRegistry(behaviours: readonly AnyBehaviour[]): Registry {
  const kinds = new Map<string, readonly AnyBehaviour[]>();
  const byTopic = new Map<string, AnyBehaviour>();
  const byPrefix = new Map<string, AnyBehaviour>();
  const filters: string[] = [];
  const ofKind = (kind: string) => kinds.get(kind) ?? [];

  // Local behaviours are compared by key. A plugin imports the built-in ones from its own copy of
  // the library, and not from the server's.
  const has = (behaviour: AnyBehaviour): boolean =>
    ofKind(behaviour.kind).some((other) =>
      isLocal(other) ? behaviourKey(other) === behaviourKey(behaviour) : other === behaviour,
    );

  const addRoute = (behaviour: AnyBehaviour, filter: string): void => {
    const routes = filter.endsWith("/#") ? byPrefix : byTopic;
    const route = filter.endsWith("/#") ? filter.slice(0, -1) : filter;
    if (routes.has(route)) throw new Error(`two kinds have the topic ${filter}`);
    routes.set(route, behaviour);
    filters.push(filter);
  };

  const add = (behaviour: AnyBehaviour): void => {
    if (has(behaviour)) return;
    if (behaviour.type === "message" && behaviour.response) add(behaviour.response);
    const others = ofKind(behaviour.kind);
    for (const other of others) assertVersionsOfOneKind(behaviour, other);
    if (others.length === 0 && behaviour.plaza) addRoute(behaviour, behaviour.plaza.filter);
    if (behaviour.type === "event" && behaviour.plaza?.ownTopic)
      addRoute(behaviour, behaviour.plaza.ownTopic);
    kinds.set(behaviour.kind, [...others, behaviour]);
  };

  behaviours.forEach(add);
  return {
    filters,
    add,
    has,
    versionsOf: (kind) =>
      ofKind(kind).filter((each): each is Behaviour => each.type === "message" && !isLocal(each)),
    ofTopic(topic) {
      const exactMatch = byTopic.get(topic);
      if (exactMatch !== undefined) return exactMatch;
      for (const [prefix, behaviour] of byPrefix) if (topic.startsWith(prefix)) return behaviour;
      return undefined;
    },
  };
}

function assertVersionsOfOneKind(a: AnyBehaviour, b: AnyBehaviour): void {
  if (a.type === "event" || b.type === "event" || a.version === b.version)
    throw new Error(`${a.kind} is declared twice`);
  if (a.scope !== b.scope || a.plaza?.filter !== b.plaza?.filter)
    throw new Error(`all versions of ${a.kind} must use the same transport and topic`);
}
