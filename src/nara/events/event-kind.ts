/** The properties that each kind of event declares. */
import type { DropReason } from "../base/drops.ts";
import type { PlazaQos } from "../base/ports.ts";
import type { Texts, Words } from "../base/texts.ts";
import type { GoType } from "../codec/go-types.ts";

/**
 * An event in words, for one line of the timeline (docs/reference/protocol/ui-and-api.md §b, event table).
 */
export interface EventDescription extends Words {
  readonly icon: string;
}

/**
 * How important an event is: the ledger forgets events of priority 4 first, and those of priority 0
 * last (docs/reference/protocol/events-and-ledger.md §5, Prune).
 */
export type Priority = 0 | 1 | 2 | 3 | 4;

/** How events of a kind are sent and received on the plaza. */
export interface EventTopic<Payload> {
  /** The topic on which they are published and received. */
  readonly filter: string;
  readonly qos: PlazaQos;
  /**
   * Largest number of events accepted from one author in a minute. The limit is high, because
   * refused events are lost. The reference sends a hey_there at most every 5 s.
   * (docs/reference/protocol/presence-and-life.md §1, §2)
   */
  readonly perMinute: number;
  /** Whether `emit` publishes an event. By default, it publishes all of them. */
  isPublished?(payload: Payload): boolean;
  /** A rule that only applies to events from the plaza. */
  whyRefused?(payload: Payload): DropReason | undefined;
}

/** Fields of the payload have the same names as on the wire. */
export interface EventKind<
  Payload,
  Name extends string = string,
  PayloadKey extends string = string,
> {
  /** Distinguishes events from messages (runtime/behaviour.ts). */
  readonly type: "event";
  /** The name of the kind. On the wire, it is in the field `svc`. */
  readonly kind: Name;
  /** Without it, events of this kind are only sent over the mesh. */
  readonly plaza?: EventTopic<Payload>;
  /** The key of the payload in an event on the wire. */
  readonly payloadKey: PayloadKey;
  readonly payload: GoType<Payload>;
  /** The text from which id and signature are computed (docs/reference/protocol/events-and-ledger.md §2). */
  content(payload: Payload): string;
  /** Which rule of docs/reference/protocol/events-and-ledger.md §2 the payload breaks; undefined if none. */
  whyInvalid(payload: Payload): string | undefined;
  /** Name of the nara that did it; "" for checkpoints, which several naras sign. */
  actor(payload: Payload): string;
  /** Name of the nara it is about. */
  target(payload: Payload): string;
  /** All names in the payload, including actor and target, without "". */
  mentions(payload: Payload): readonly string[];
  /** Free texts that `content` joins with colons. They must not contain colons themselves. */
  freeTexts(payload: Payload): readonly string[];
  /** The key in the payload, base64, for kinds that have one. The event must be signed with it. */
  embeddedKey?(payload: Payload): string;
  /**
   * The id that the author claims, from the field `ID`; "" for none. No signature covers it, so
   * anybody could have changed it.
   */
  claimedId?(payload: Payload): string;
  /**
   * Whether all numbers and times in the payload are possible.
   *
   * @param eventNs time of the event, Unix nanoseconds
   */
  isPossible?(payload: Payload, eventNs: bigint): boolean;
  /**
   * The payload as its author would have written it, without values that no signature covers
   * (docs/reference/protocol/events-and-ledger.md §3, "Covered by neither"). Returns the same object if
   * nothing changes.
   *
   * @param eventNs time of the event, Unix nanoseconds
   */
  withoutUnsignedFields?(payload: Payload, eventNs: bigint): Payload;
  /** Whether the event is well formed but known to be wrong. It is never remembered. */
  isKnownWrong?(payload: Payload): boolean;
  priority(payload: Payload): Priority;
  /** Whether every sample contains the event (docs/reference/protocol/events-and-ledger.md §6). */
  alwaysSampled(payload: Payload): boolean;
  /**
   * Whether a nara asks for the events of this kind that it missed while its machine slept. It asks
   * for those from which opinions are computed, because there are ten times as many of all others.
   */
  readonly isFetchedAfterSleep: boolean;
  /** Chooses an icon, and one of the texts in src/locales/en/nara.ts. */
  describe(payload: Payload, texts: Texts): EventDescription;
}

type SetByDeclaration = "type" | "kind";
type Optional = "mentions" | "freeTexts" | "alwaysSampled";

/** What a kind must declare. The rest has defaults. */
type EventKindOptions<Payload, PayloadKey extends string> = Omit<
  EventKind<Payload, string, PayloadKey>,
  SetByDeclaration | Optional
> &
  Partial<Pick<EventKind<Payload>, Optional>>;

/** Declares a kind of event: naras store it in their ledgers, and pass it on. */
export function storedEvent<Payload, const Name extends string, const PayloadKey extends string>(
  kind: Name,
  options: EventKindOptions<NoInfer<Payload>, PayloadKey> & { readonly payload: GoType<Payload> },
): EventKind<Payload, Name, PayloadKey> {
  return {
    type: "event",
    kind,
    mentions: (payload) => distinctNames(options.actor(payload), options.target(payload)),
    freeTexts: () => [],
    alwaysSampled: () => false,
    ...options,
  };
}

/** All names that are not empty, each once. It has no loop, because the ledger calls it for every event. */
export function distinctNames(first: string, second: string, third = ""): readonly string[] {
  if (third !== "" && third !== first && third !== second)
    return [...distinctNames(first, second), third];
  if (first === "") return second === "" ? [] : [second];
  return second === "" || second === first ? [first] : [first, second];
}
