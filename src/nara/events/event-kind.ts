/**
 * The interface that each kind of event implements: its wire format, signed content, validation
 * and retention.
 *
 * "§" refers to docs/reference/protocol/events-and-ledger.md unless another document is named.
 */
import type { DropReason } from "../base/drops.ts";
import type { PlazaQos } from "../base/ports.ts";
import type { GoType } from "../codec/go-types.ts";

/** Eviction priority. A full ledger evicts priority 4 first and priority 0 last (§5, Prune). */
export type Priority = 0 | 1 | 2 | 3 | 4;

/**
 * How long the ledger retains an event (ledger/retention.ts). A regular event stays until the ledger
 * is full. A replaceable event also gives way to newer events of its series.
 */
export type Retention = { readonly class: "regular" } | Replaceable;

export interface Replaceable {
  readonly class: "replaceable";
  /** Events with the same target and the same value here form a series. Unique across kinds. */
  readonly series: string;
  /** The maximum number of events in the series. */
  readonly limit: number;
  /** Whether the earliest event stays too. It counts towards the limit. */
  readonly keepsEarliest?: boolean;
  /** Whether several actors share the series, so that none may displace all the others. */
  readonly isShared?: boolean;
  /** A higher limit for unsigned events, while the ledger has no checkpoint about the target. */
  readonly unsignedLimit?: number;
}

export const regular: Retention = { class: "regular" };

/** How events of a kind are sent and received on the plaza. */
export interface EventTopic<Payload> {
  /** The MQTT topic on which the events are published and received. */
  readonly filter: string;
  /** A second topic, which only our naras read. An event goes there if its emitter asks for it. */
  readonly ownTopic?: string;
  readonly qos: PlazaQos;
  /**
   * Rate limit per author, in events per minute. The limit should be generous, because dropped
   * events are not resent.
   */
  readonly perMinute: number;
  /**
   * Returns whether the nara publishes the event on the plaza when it emits the event. By default,
   * all events are published.
   */
  isPublished?(payload: Payload): boolean;
  /** Validates an event that arrived from the plaza. Returns a reason to drop it, or undefined. */
  dropReason?(payload: Payload): DropReason | undefined;
}

/** The declaration of one kind of event. Payload fields have the same names as on the wire. */
export interface EventKind<
  Payload,
  Name extends string = string,
  PayloadKey extends string = string,
> {
  /** Distinguishes events from messages (runtime/behaviour.ts). */
  readonly type: "event";
  /** The name of the kind. On the wire, it is in the field `svc`. */
  readonly kind: Name;
  /** Absent if events of this kind travel only over the mesh. */
  readonly plaza?: EventTopic<Payload>;
  /** The key of the payload in an event on the wire. */
  readonly payloadKey: PayloadKey;
  readonly payload: GoType<Payload>;
  /** Returns the canonical text from which the id and the signature are computed (§2). */
  content(payload: Payload): string;
  /**
   * Validates the payload against §2. Returns an error message, or undefined if the payload is
   * valid.
   */
  validate(payload: Payload): string | undefined;
  /** Returns the name of the acting nara, or "" for a checkpoint, which has several signers. */
  actor(payload: Payload): string;
  /** Returns the name of the nara that the event is about. */
  target(payload: Payload): string;
  /** Returns all non-empty names in the payload, including actor and target. */
  mentions(payload: Payload): readonly string[];
  /**
   * Returns the free-form strings that `content` joins with colons. They must not contain colons,
   * or the content would be ambiguous.
   */
  freeTexts(payload: Payload): readonly string[];
  /**
   * Returns the base64 public key that a greeting announces, with which the event must be signed.
   * Absent for all other kinds.
   */
  embeddedKey?(payload: Payload): string;
  /** Like `embeddedKey`, for a kind that carries its author's key without being a greeting. */
  authorKey?(payload: Payload): string;
  /** A string of the payload that may exceed `maxFieldBytes`, because `validate` limits it. */
  readonly longField?: string;
  /**
   * Returns the author's id from the field `ID`, or "" if it is empty. The field is unsigned, so
   * any forwarding peer could have changed it.
   */
  claimedId?(payload: Payload): string;
  /**
   * Returns whether all numbers and times in the payload are within plausible ranges.
   *
   * @param eventNs the event's timestamp, in Unix nanoseconds
   */
  isPossible?(payload: Payload, eventNs: bigint): boolean;
  /**
   * Resets the fields that no signature covers to their canonical values (§3, "Unprotected
   * fields"). May return the same object if nothing changes.
   *
   * @param eventNs the event's timestamp, in Unix nanoseconds
   */
  withoutUnsignedFields?(payload: Payload, eventNs: bigint): Payload;
  /**
   * Returns whether the event is on the protocol's blocklist. Such an event is never stored, even
   * if it is well-formed.
   */
  isKnownWrong?(payload: Payload): boolean;
  priority(payload: Payload): Priority;
  /**
   * Returns the event's retention class. Default: regular.
   *
   * @param eventNs the event's timestamp, in Unix nanoseconds
   */
  retention(payload: Payload, eventNs: bigint): Retention;
  /**
   * Returns whether the event is always included when a peer requests a random sample of the ledger
   * (§6).
   */
  alwaysSampled(payload: Payload): boolean;
  /**
   * Whether the kind determines online state, restarts and uptime. A nara fetches the events of
   * such kinds that it has missed, besides interactions.
   */
  readonly determinesLives: boolean;
}

type SetByDeclaration = "type" | "kind";
type Optional = "mentions" | "freeTexts" | "alwaysSampled" | "retention";

/**
 * The options of {@link eventKind}: an `EventKind` in which members with defaults are optional.
 */
type EventKindOptions<Payload, PayloadKey extends string> = Omit<
  EventKind<Payload, string, PayloadKey>,
  SetByDeclaration | Optional
> &
  Partial<Pick<EventKind<Payload>, Optional>>;

/**
 * Declares a kind of event. Unlike messages, events are stored in the ledger and forwarded to
 * peers.
 */
export function eventKind<Payload, const Name extends string, const PayloadKey extends string>(
  kind: Name,
  options: EventKindOptions<NoInfer<Payload>, PayloadKey> & { readonly payload: GoType<Payload> },
): EventKind<Payload, Name, PayloadKey> {
  return {
    type: "event",
    kind,
    mentions: (payload) => distinctNames(options.actor(payload), options.target(payload)),
    freeTexts: () => [],
    alwaysSampled: () => false,
    retention: () => regular,
    ...options,
  };
}

/**
 * Returns the non-empty names without duplicates. Avoids loops and sets, because the ledger calls
 * this for every event.
 */
export function distinctNames(first: string, second: string, third = ""): readonly string[] {
  if (third !== "" && third !== first && third !== second)
    return [...distinctNames(first, second), third];
  if (first === "") return second === "" ? [] : [second];
  return second === "" || second === first ? [first] : [first, second];
}
