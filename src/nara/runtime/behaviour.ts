/**
 * A behaviour declares one kind of message: its payload, its envelope, its topic
 * on the plaza, and the stages that it passes when it is sent and received. Services only add their
 * decisions. Events have a shorter declaration (`EventBehaviour`).
 *
 * | pipeline | stages |
 * |---|---|
 * | emit (emitter.ts) | id → sign → transport |
 * | receive (receiver.ts) | decode → verify → deduplicate → rate limit → dispatch |
 */
import type { DropReason, Refusal } from "../base/drops.ts";
import type { Outcome } from "../base/outcome.ts";
import type { Clock, KeyPair, PlazaQos, SignatureClaim } from "../base/ports.ts";
import type { EventKind } from "../events/event-kind.ts";
import type { EventKindName, Payloads } from "../events/sync-event.ts";
import type { Keyring } from "../trust/keyring.ts";

/**
 * A message that a nara sends or receives, independent of its envelope. Messages are immutable, so
 * handlers see exactly what was signed.
 */
export interface Message<Payload = unknown> {
  /** `howdy`, `newspaper`, `stash:store`, … */
  readonly kind: string;
  /** This nara sends and handles only version 1. */
  readonly version: number;
  /**
   * Computed from the content by the envelope. The same content at the same time has the same id.
   */
  readonly id: string;
  /** The reference gives equal keys to messages with the same meaning. This nara sends "". */
  readonly contentKey: string;
  /**
   * When its author sent it, in Unix nanoseconds. If the envelope contains no time, it is the time
   * of arrival.
   */
  readonly tsNs: bigint;
  /** Name of the author. */
  readonly from: string;
  /** The id that the author claims; "" if the envelope contains none. Several naras may claim one id. */
  readonly fromId: string;
  readonly to: string;
  readonly toId: string;
  /** Id of the message that it answers; "" for none. */
  readonly inReplyTo: string;
  readonly payload: Payload;
  /** Base64 of the Ed25519 signature; "" if it is not signed yet. */
  readonly signature: string;
}

/** Values of the fields that only runtime messages have, for all other messages. */
export const onlyInRuntimeMessages = {
  version: 1,
  contentKey: "",
  fromId: "",
  to: "",
  toId: "",
  inReplyTo: "",
} as const;

/** How a message was received. */
export type Arrival =
  | { readonly path: "plaza"; readonly topic: string; readonly retained: boolean }
  | { readonly path: "mesh" };

/** A message without id and signature. */
export type Draft<Payload = unknown> = Omit<Message<Payload>, "id" | "contentKey" | "signature">;

/**
 * Freezes a value and everything in it, so that no handler can change what was signed. Bytes cannot
 * be frozen, so handlers must copy them before changing them.
 */
export function frozen<Value>(value: Value): Value {
  if (typeof value !== "object" || value === null || Object.isFrozen(value)) return value;
  if (value instanceof Uint8Array) return value;
  if (value instanceof Map) {
    for (const entry of value.values()) frozen(entry);
    return Object.freeze(Object.defineProperties(value, unchangeable));
  }
  for (const entry of Object.values(value)) frozen(entry);
  return Object.freeze(value);
}

/** The methods of a frozen Map can still change it, so they are replaced. */
const refuseChange = {
  value: () => {
    throw new TypeError("messages are immutable");
  },
};
const unchangeable = { set: refuseChange, delete: refuseChange, clear: refuseChange };

/** Marks a `toId` that is a name (docs/reference/differences.md, Runtime messages). */
export const namePrefix = "@";

/** The result of decoding a received text. */
export interface Decoded<Payload = unknown> {
  readonly message: Message<Payload>;
  /** The bytes that the signature covers, exactly as they were sent. */
  readonly signedBytes: Uint8Array;
}

/** Converts a message to text and back. It also defines the id and the signed bytes. */
export interface Envelope<Payload = unknown> {
  id(draft: Draft<Payload>): string;
  signedBytes(message: Message<Payload>): Uint8Array;
  encode(message: Message<Payload>): string;
  decode(text: string, arrival: TextArrival): Outcome<Decoded<Payload>, DropReason>;
}

/** Where and when a text was received. */
export interface TextArrival {
  /** MQTT topic; "" if it did not come from the plaza. */
  readonly topic: string;
  readonly atNs: bigint;
}

/** The topics on which a kind of message is published. */
export interface PlazaTopic<Payload = unknown> {
  /** The topic filter to subscribe to. */
  readonly filter: string;
  readonly qos: PlazaQos;
  topic(message: Message<Payload>): string;
}

export interface Behaviour<Payload = unknown> {
  readonly type: "message";
  readonly kind: string;
  readonly envelope: Envelope<Payload>;
  readonly plaza: PlazaTopic<Payload> | undefined;
  readonly emit: readonly EmitStage[];
  readonly receive: readonly ReceiveStage[];
  /** If a peer is unreachable, the message is retried with exponential backoff. */
  readonly isRetried: boolean;
  /** If a peer has no address, messages of this kind go to it over the plaza. */
  readonly alsoOverPlaza: boolean;
  /** The kind of message with which the receiver answers. */
  readonly answer?: Behaviour;
}

export interface BehaviourWithAnswer<Payload = unknown, Answer = unknown>
  extends Behaviour<Payload> {
  readonly answer: Behaviour<Answer>;
}

export type CallRefusal =
  | { readonly type: "timed-out" }
  | { readonly type: "not-sent"; readonly why: string }
  | { readonly type: "stopped" };

export type CallOutcome<Answer = unknown> = Outcome<Message<Answer>, CallRefusal>;

export function behaviour<Payload>(
  kind: string,
  options: Pick<Behaviour<Payload>, "envelope" | "emit" | "receive"> &
    Partial<Omit<Behaviour<Payload>, "kind" | "type">>,
): Behaviour<Payload> {
  return {
    type: "message",
    kind,
    plaza: undefined,
    isRetried: false,
    alsoOverPlaza: false,
    ...options,
  };
}

// ── Stages: the steps of a behaviour's way out and in ─────────────────────────────────────────

/**
 * The result of a receive stage: undefined to continue, or why the message is dropped. A drop is counted, and is
 * no error. If there is a `missingId`, the inbox may postpone the message and check it again later.
 */
export type StageResult = Refusal | undefined;

export const proceed: StageResult = undefined;
export const drop = (reason: DropReason, missingId?: string): Refusal => ({ reason, missingId });

/** The identity of this nara for stages and services, without its secret seed. */
export interface Self {
  readonly name: string;
  readonly id: string;
  /** Base64. */
  readonly publicKey: string;
}

/** What the receiver gives to receive stages. */
export interface StageTools {
  readonly me: Self;
  readonly clock: Pick<Clock, "nowNs">;
  readonly keyring: Keyring;
  /** Ids of the messages that were verified and accepted before. */
  readonly verifiedIds: Map<string, true>;
  /** @param aheadMs time of arrival by this clock, minus the time at which the author sent it */
  noteSkew(author: string, aheadMs: number): void;
  /**
   * Verifies one signature. All signatures that are requested in one turn of the event loop are
   * verified together.
   */
  verify(claim: SignatureClaim): Promise<boolean>;
  /**
   * Counts a message for `key`. Returns false if there are more than `perMinute` in a minute. Anybody
   * can publish old messages again, so those have a limit of their own.
   *
   * @param sentNs when its author sent it, Unix nanoseconds. Default: now
   */
  isWithinRate(key: string, perMinute: number, sentNs?: bigint): boolean;
}

/** What the emitter gives to emit stages. */
export interface EmitTools {
  readonly keyPair: KeyPair;
  /** Returns false if the plaza is not open. The message is lost then, as in the reference. */
  publish(topic: string, text: string, qos: PlazaQos): boolean;
  /**
   * Sends a runtime message to a peer over the mesh, or over the plaza if the peer has no address and
   * the behaviour allows it. If that fails, the call that it belongs to fails, too.
   */
  sendToPeer(message: Message, behaviour: Behaviour): void;
}

export interface ReceiveContext {
  readonly message: Message;
  readonly tools: StageTools;
  readonly arrival: Arrival;
  /** The bytes that the signature covers. */
  readonly signedBytes: Uint8Array;
  /** The verification, which may still be running. */
  verification?: { readonly publicKey: string; readonly valid: Promise<boolean> };
}

export interface EmitStage {
  readonly name: string;
  /** Returns the message for the next stage. @throws if it cannot be sent */
  run(context: { message: Message; behaviour: Behaviour; tools: EmitTools }): Message;
}

export interface ReceiveStage {
  readonly name: string;
  /**
   * Runs for all messages of a batch before `run` is called for any of them. It does cheap checks
   * and starts the verification, so that the signatures of a batch are verified in parallel.
   */
  prepare?(context: ReceiveContext): StageResult;
  /** Runs in the order in which the messages arrived. */
  run?(context: ReceiveContext): StageResult | Promise<StageResult>;
}

/**
 * What the runtime must know of a kind of event to send and receive it. All events are checked by
 * the same intake (trust/intake.ts).
 */
export type EventBehaviour<Kind extends EventKindName = EventKindName> = Pick<
  EventKind<Payloads[Kind], Kind>,
  "type" | "kind" | "plaza"
>;

// ── The registry ─────────────────────────────────────────────────────────────────────────────

export type AnyBehaviour = Behaviour | EventBehaviour;

export type Registry = ReturnType<typeof createRegistry>;

/**
 * Finds behaviours by kind or by topic.
 *
 * @throws Error if a kind or a topic is declared twice, which is a mistake in the program
 */
export function createRegistry(behaviours: readonly AnyBehaviour[]) {
  const kinds = new Map<string, AnyBehaviour>();
  const byTopic = new Map<string, AnyBehaviour>();
  const byPrefix = new Map<string, AnyBehaviour>();
  const filters: string[] = [];
  /** Adds a behaviour and its answer, unless they are known. One service may send what another one answers. */
  const add = (behaviour: AnyBehaviour): void => {
    if (kinds.get(behaviour.kind) === behaviour) return;
    if (behaviour.type === "message" && behaviour.answer) add(behaviour.answer);
    if (kinds.has(behaviour.kind)) throw new Error(`${behaviour.kind} is declared twice`);
    kinds.set(behaviour.kind, behaviour);
    const filter = behaviour.plaza?.filter;
    if (filter === undefined) return;
    const places = filter.endsWith("/#") ? byPrefix : byTopic;
    const place = filter.endsWith("/#") ? filter.slice(0, -1) : filter;
    if (places.has(place)) throw new Error(`two kinds have the topic ${filter}`);
    places.set(place, behaviour);
    filters.push(filter);
  };
  behaviours.forEach(add);
  return {
    /** The topic filters to subscribe to. */
    filters,
    add,
    ofKind: (kind: string) => kinds.get(kind),
    ofTopic(topic: string): AnyBehaviour | undefined {
      const exactMatch = byTopic.get(topic);
      if (exactMatch !== undefined) return exactMatch;
      for (const [prefix, behaviour] of byPrefix) if (topic.startsWith(prefix)) return behaviour;
      return undefined;
    },
  };
}
