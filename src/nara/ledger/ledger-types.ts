/** The interface of the ledger, and the trust that it attaches to each event. */
import type { Outcome } from "../base/outcome.ts";
import type { Cancel } from "../base/ports.ts";
import { isTrustedTier, type TierOf } from "../base/tiers.ts";
import type { EventKindName, SyncEvent, SyncEventOf } from "../events/sync-event.ts";
import type { SamplePool } from "./sample-pool.ts";

declare const checked: unique symbol;

/**
 * An event that is well formed, not known to be wrong, and has the correct id.
 *
 * The ledger accepts only this type. Checking the id needs a hash, which takes more time than everything
 * else that the ledger does with a new event, so the gate does it once.
 */
export type CheckedEvent = SyncEvent & { readonly [checked]: true };

/** For events that the gate has checked, that were in the ledger before, or that this nara has made itself. */
export const alreadyChecked = (event: SyncEvent): CheckedEvent => event as CheckedEvent;

/**
 * Why an event is believed.
 *
 * | proof | meaning |
 * |---|---|
 * | proven | the author signed it, or enough known voters signed the checkpoint |
 * | vouched | hearsay: an unsigned observation in a list that a peer signed. A full ledger forgets it first, unless a trusted nara vouches for it. Then it is as important as a tease |
 *
 * (docs/reference/differences.md, Trust)
 */
export type EventProof = "proven" | "vouched";

export type AddOptions =
  | { readonly proof?: "proven" }
  | {
      readonly proof: "vouched";
      /** Name of the peer that sent it. */
      readonly voucher: string;
    };

export interface EventTrust {
  readonly proof: EventProof;
  /**
   * Names of the peers that vouched for it, in order of arrival, each once. Empty for proven
   * events.
   */
  readonly vouchers: readonly string[];
}

export interface AddedEvent extends EventTrust {
  readonly event: SyncEvent;
  /** The event that was forgotten to make room for it. */
  readonly forgotten: SyncEvent | undefined;
}

/**
 * Why an event was forgotten:
 *
 * | reason | meaning |
 * |---|---|
 * | capacity | the ledger was full, or its capacity was reduced |
 * | ping_retention | there was a newer ping to the same target |
 * | compaction | there were too many observations by the same observer about the same subject |
 * | removed | its nara was removed, or the name of its reporter got a key again |
 * | replaced | a more trusted or better proven copy with the same id arrived |
 */
export type ForgetReason = "capacity" | "ping_retention" | "compaction" | "removed" | "replaced";

export interface ForgottenEvent extends EventTrust {
  readonly event: SyncEvent;
  readonly reason: ForgetReason;
}

/** How many events were forgotten, by kind and reason, since the ledger was created. */
export type ForgottenCounts = {
  readonly [Kind in EventKindName]: { readonly [Reason in ForgetReason]: number };
};

/**
 * | refusal | meaning |
 * |---|---|
 * | ledger_full | all events in the ledger are more important, or there is no place for another large event |
 * | outdated | there are newer pings to the same target, or better proven observations by the same observer about the same subject |
 */
export type AddRefusal = "duplicate" | "ledger_full" | "outdated";
export type AddOutcome = Outcome<AddedEvent, AddRefusal>;

/** Limits a search without looking at every event. */
export interface NewestFilter {
  /** Only events of this time or earlier. Unix nanoseconds. */
  readonly upToNs?: bigint | undefined;
  /**
   * Only events whose actor, target or emitter has a name that fits. It is called once for each
   * name.
   */
  readonly named?: ((name: string) => boolean) | undefined;
}

/** Reads the ledger. Each call returns a new list, in order of arrival unless stated otherwise. */
export interface LedgerReader {
  has(id: string): boolean;
  get(id: string): SyncEvent | undefined;
  /** Undefined if the event is not in the ledger. */
  trustOf(id: string): EventTrust | undefined;
  /** The vouchers of hearsay, or else the author. Empty if the event is not in the ledger. */
  reportersOf(id: string): readonly string[];
  /** Whether the event is in the ledger, and one of its reporters is trusted. */
  isTrusted(id: string): boolean;
  /** Whether an event of the ledger may be sent to others: it is neither hearsay nor a report of an untrusted nara. */
  mayShare(event: SyncEvent): boolean;
  events(): readonly SyncEvent[];
  /** All events that may be shared, for drawing a sample. */
  sharedSamplePool(): SamplePool;
  /** All events of one kind. */
  ofKind<Kind extends EventKindName>(kind: Kind): readonly SyncEventOf<Kind>[];
  /** All events whose actor or target has this name. */
  about(name: string): readonly SyncEvent[];
  /** All events of one kind whose target has this name. */
  targeting<Kind extends EventKindName>(kind: Kind, name: string): readonly SyncEventOf<Kind>[];
  /**
   * At most `limit` events later than `tsNs` for which `wanted` returns true, the oldest first.
   * Events of the same time are in order of arrival.
   */
  since(tsNs: bigint, limit?: number, wanted?: (event: SyncEvent) => boolean): readonly SyncEvent[];
  /**
   * At most `limit` events for which `wanted` returns true, the newest first. Of events with the
   * same time the last one that arrived comes first.
   */
  newest(
    limit: number,
    wanted?: (event: SyncEvent) => boolean,
    filter?: NewestFilter,
  ): readonly SyncEvent[];
  /**
   * Number of events for which `wanted` returns true and whose actor, target or emitter has a name
   * that fits.
   */
  countNaming(named: (name: string) => boolean, wanted: (event: SyncEvent) => boolean): number;
  count(): number;
  /** Number of events that are hearsay. */
  vouchedCount(): number;
  /** Number of events by kind. Kinds without events are missing. */
  countsByKind(): ReadonlyMap<EventKindName, number>;
  /** Number of events with priority 0: checkpoints, restarts and first sightings. */
  criticalCount(): number;
}

export interface Ledger extends LedgerReader {
  /**
   * Largest number of events. After it was reduced, the ledger may contain more until it has been
   * trimmed. New events never increase that number further.
   */
  readonly capacity: number;
  /** Changes the capacity and calls `trim` once. */
  setCapacity(capacity: number): void;
  /**
   * Forgets a few hundred events if there are more than the capacity allows. Returns whether all
   * surplus events are gone. For a large ledger it must be called many times, so that other tasks
   * can run in between ({@link trimInSteps}).
   */
  trim(): boolean;
  /**
   * Adds an event. All listeners have been called when it returns. Without options the event is
   * `proven`. Never throws.
   */
  add(event: CheckedEvent, options?: AddOptions): AddOutcome;
  /**
   * Forgets all events that name one of these naras or that are signed with its name. Returns their
   * number. It looks at each event once, however many names there are.
   */
  removeNaras(names: readonly string[]): number;
  /**
   * To be called when a name gets a key. Forgets all observations that it has signed or vouches for, and all its
   * events if one of them contains another key. Hearsay with other vouchers is added again.
   */
  forgetOnNewKey(name: string, publicKey: string): void;
  /** A number that increases whenever events are forgotten, but not when events are added. */
  version(): number;
  forgotten(): ForgottenCounts;
  /** Calls `listener` for each added event, until cancelled. */
  onAdd(listener: (added: AddedEvent) => void): Cancel;
  /**
   * Calls `listener` for each forgotten event, until cancelled. If the event made room for a new
   * one, this comes before `onAdd`.
   */
  onForget(listener: (forgotten: ForgottenEvent) => void): Cancel;
}

/** The vouchers of hearsay, or else the author. */
export const reportersOf = (event: SyncEvent, trust: EventTrust): readonly string[] =>
  trust.proof === "vouched" ? trust.vouchers : [event.emitter];

export const trustAll: TierOf = () => "trusted";

/** Whether a trusted nara has signed the event, or vouches for it. */
export const isTrusted = (event: SyncEvent, trust: EventTrust, tierOf: TierOf): boolean =>
  trust.proof === "vouched"
    ? trust.vouchers.some((name) => isTrustedTier(tierOf(name)))
    : isTrustedTier(tierOf(event.emitter));
