/**
 * Ingestion: the only path by which events from other naras reach the ledger, whatever their
 * transport. Each event passes these steps in order:
 *
 * 1. The personality filter, which drops events that this nara is not interested in. A service's
 *    event is dropped unless this nara runs that service.
 * 2. The verifier (event-verifier.ts). An event is "proven" if its author has signed it, and a
 *    checkpoint if enough trusted voters have. An unsigned event is "vouched" if a peer has signed
 *    the list that contains it.
 * 3. The keyring, which pins the author's key on first use.
 * 4. The lives (life/lives.ts), which record a proven event even if a later step drops it.
 * 5. Rate limits.
 * 6. The ledger.
 *
 * Admission never depends on this nara's current view of a peer's life (online state, restarts and
 * uptime). Long lists are processed in pipelined slices: the next slice is prepared while the
 * signatures of the previous slice are being verified.
 */
import { BoundedMap } from "../base/bounded-map.ts";
import type { DropError, DropReason } from "../base/drops.ts";
import { maxBatchEvents, zineSpanNs } from "../base/limits.ts";
import { secondsOf } from "../base/nanoseconds.ts";
import { type Clock, type ErasedNaras, noSharing, type Sharing } from "../base/ports.ts";
import { isTrustedTier, type TierOf } from "../base/tiers.ts";
import type { ServicePayload } from "../events/service-event.ts";
import { journeyStepOf } from "../events/social.ts";
import {
  carriedKeyOf,
  type EventKindName,
  embedsKey,
  isSigned,
  kindOf,
  mentionsOf,
  namesIn,
  oldestFirst,
  type SyncEvent,
  type SyncEventOf,
} from "../events/sync-event.ts";
import type { Personality } from "../identity/appearance.ts";
import type { CheckedEvent } from "../ledger/event-trust.ts";
import type { AddError, AddOptions, Ledger } from "../ledger/ledger.ts";
import { latestCheckpointOf, provenOnly } from "../ledger/queries.ts";
import type { Lives } from "../life/lives.ts";
import type { EventOrigin, EventVerifier, VerificationResult } from "./event-verifier.ts";
import type { Keyring } from "./keyring.ts";
import { storesEvent } from "./personality-filter.ts";

export interface IngestionDeps {
  readonly verifier: EventVerifier;
  readonly ledger: Ledger;
  readonly sharing?: Sharing;
  readonly erasures?: Pick<ErasedNaras, "has"> | undefined;
  /** The name of this nara. */
  readonly me: string;
  readonly keyring: Pick<Keyring, "keyOf" | "claimId" | "confirm" | "pin">;
  readonly personality: Personality;
  /**
   * Collects the events that concern the user but that the personality filter drops. If omitted,
   * they are discarded.
   */
  readonly ignoredEvents?: IgnoredEvents;
  /** Says why a service's event is unwanted. If omitted, all of them are. */
  readonly serviceKinds?: { dropReason(payload: ServicePayload): DropReason | undefined };
  readonly tierOf: TierOf;
  /** Used to yield to the event loop during a long list. If omitted, ingestion does not yield. */
  readonly clock?: Pick<Clock, "nowNs" | "yieldToEventLoop">;
  /** Receives each event that its author has signed, even if the ledger does not store it. */
  readonly lives?: Pick<Lives, "recordEvent">;
  /** Called for each dropped event of a list. */
  countDrop(reason: DropReason, event: SyncEvent, source: EventOrigin): void;
  /** Called for each event that was added to the ledger, even for an unproven checkpoint. */
  onStored?(event: SyncEvent, source: EventOrigin, isProven: boolean): void;
  /** Called for each event that was accepted and added to the ledger. */
  onIngested?(ingested: IngestedEvent): void;
  /**
   * Called once for each accepted hey_there and chau that a full ledger has rejected. Services must
   * learn that a neighbour has started or stopped, whether or not the ledger remembers it.
   */
  onUnstoredGreeting?(greeting: IngestedEvent): void;
}

export interface IngestedEvent {
  readonly event: SyncEvent;
  readonly source: EventOrigin;
  /** The unsigned nara id that the author of a hey_there or chau claims, if any. */
  readonly claimedId: string | undefined;
}

export interface IngestionResult {
  readonly added: number;
  readonly dropped: ReadonlyMap<DropReason, number>;
  /** The signed events that were dropped because they do not match their author's known key. */
  readonly disputed: readonly SyncEvent[];
}

/** The path by which other naras' events are verified and enter the ledger. */
export interface Ingestion {
  /**
   * Returns the reason to drop an event regardless of its signature, for example that it is a
   * duplicate. Returns undefined if there is no such reason.
   */
  unwantedReason(event: SyncEvent): DropReason | undefined;
  /**
   * Sets an additional validation rule for verified events of one kind. The rule returns a drop
   * reason if this nara knows the event to be false.
   */
  setValidator<Kind extends EventKindName>(
    behaviour: { readonly kind: Kind },
    rule: (event: SyncEventOf<Kind>, source: EventOrigin) => DropReason | undefined,
  ): void;
  /**
   * Returns how an event arrived; undefined for this nara's own events, and for events that are
   * no longer tracked.
   */
  arrivalOf(id: string): EventOrigin | undefined;
  /** Returns whether a recent event was received from a nara other than its author. */
  isSecondHand(id: string): boolean;
  /**
   * Starts verifying a single queued event ahead of its turn. If the author's key is unknown,
   * verification is deferred until the returned function is called.
   *
   * @param validate an additional check that runs after successful verification, and returns a
   *   drop reason or undefined
   * @returns a function that stores the event. It resolves with an error if the event is dropped
   */
  begin(
    event: SyncEvent,
    source: EventOrigin,
    validate: () => DropReason | undefined,
  ): () => Promise<DropError | undefined>;
  /**
   * Verifies and stores a list of events. Events beyond `maxBatchEvents` are dropped. Never
   * rejects.
   *
   * @param measure wraps the storing of each event, so that its CPU time can be charged to the
   *   sender's rate limit
   */
  ingest(
    events: readonly SyncEvent[],
    source: EventOrigin,
    measure?: <Output>(work: () => Output) => Output,
  ): Promise<IngestionResult>;
}

/**
 * The number of events that are verified as one batch. It is large enough for efficient
 * verification, and small enough not to block the event loop.
 */
const sliceLength = 256;
/**
 * The number of events that are stored between yields to the event loop. The handlers of services
 * may take a millisecond per event.
 */
const addedAtOnce = 32;
/**
 * The capacity of the set of second-hand events, which were received from a nara other than their
 * author. Zines omit such events, so the set must cover a zine's five minutes of traffic
 * (events-and-ledger.md §7).
 */
const maxSecondHand = 12_000;
/**
 * The number of recent events whose source is recorded, so that the UI can show how an event
 * arrived.
 */
const maxArrivals = 6000;
/** The number of rejected greetings whose ids are remembered: one for each possible neighbour. */
const maxUnstoredGreetings = 2000;

export function createIngestion(deps: IngestionDeps): Ingestion {
  const {
    verifier,
    ledger,
    keyring,
    personality,
    ignoredEvents,
    clock,
    erasures,
    sharing = noSharing,
  } = deps;
  const limiter = createSubjectLimiter(observationLimits);
  const checkpointLimiter = createSubjectLimiter(observationLimits);
  const secondHand = new BoundedMap<string, true>(maxSecondHand);
  const arrivals = new BoundedMap<string, EventOrigin>(maxArrivals);
  const unstoredGreetings = new BoundedMap<string, true>(maxUnstoredGreetings);
  const rules = new Map<string, (event: never, source: EventOrigin) => DropReason | undefined>();
  const isTrusted = (name: string): boolean => isTrustedTier(deps.tierOf(name));

  /**
   * Returns whether a new copy of an observation may replace the stored copy. It may not if the
   * stored copy was signed or vouched for by a trusted nara, or by the signer of the new copy.
   */
  const mayReplaceReport = ({ id, kind, emitter }: SyncEvent): boolean =>
    kind === "observation" &&
    ledger.attestersOf(id).every((name) => name !== emitter && !isTrusted(name));

  const isAboutErased = (event: SyncEvent): boolean =>
    erasures !== undefined && namesIn(event).some((name) => erasures.has(name));

  const unwantedReason = (event: SyncEvent): DropReason | undefined => {
    if (isAboutErased(event)) return "unknown_subject";
    if (ledger.trustOf(event.id)?.proof === "proven" && !mayReplaceReport(event))
      return "duplicate";
    if (ignoredEvents?.get(event.id) !== undefined) return "duplicate";
    if (repeatsCheckpoint({ event })) return "repeated_checkpoint";
    if (event.kind === "service")
      return deps.serviceKinds ? deps.serviceKinds.dropReason(event.payload) : "no_handler";
    const isWanted = storesEvent(personality, event) || ignoredEvents?.isWanted(event) === true;
    return isWanted ? undefined : "filtered";
  };

  /**
   * Records in the keyring what the verification has proved. Returns a drop reason if the author's
   * name is pinned to another key.
   */
  const pinProven = (verified: ProvenEvent): DropReason | undefined => {
    const { event, signedWith, claimedId, votes = [] } = verified;
    const { emitter } = event;
    // Only a checkpoint has votes instead of a signature.
    if (signedWith === undefined) {
      for (const { voterId, voter } of votes) {
        if (keyring.keyOf(voter.name) === voter.publicKey)
          keyring.pin(voter.name, voterId, voter.publicKey, false);
      }
      return undefined;
    }
    if (carriedKeyOf(event) === undefined)
      return keyring.confirm(emitter, signedWith) ? undefined : "key_conflict";
    // The signature does not cover the id, so pin only the key, and record the id as a claim.
    const pinResult = keyring.pin(emitter, undefined, signedWith);
    if (pinResult !== "pinned" && pinResult !== "known") return pinResult;
    keyring.claimId(claimedId, emitter);
    return undefined;
  };

  /**
   * Returns whether an event comes from an untrusted nara and mentions a nara whose key is unknown.
   * Such events are dropped, because a single attacker could otherwise fill the ledger with made-up
   * names.
   */
  const mayBeSybil = ({ event }: AcceptedEvent, source: EventOrigin): boolean => {
    if (event.kind === "checkpoint") return false;
    if (mentionsOf(event).every((name) => keyring.keyOf(name) !== undefined)) return false;
    const sender = "from" in source ? source.from : event.emitter;
    return ![sender, event.emitter].some(isTrusted);
  };

  const exceedsLimits = (verified: AcceptedEvent, source: EventOrigin): boolean => {
    const { event } = verified;
    if (event.kind !== "observation" || !isLive(source) || ledger.has(event.id)) return false;
    if (isTrusted(attesterOf(verified))) return false;
    return !limiter.allow(event.payload.subject, secondsOf(event.tsNs));
  };

  /**
   * Returns whether the ledger already has the same proven checkpoint under another timestamp.
   * Voters do not sign the event's timestamp, so anybody could change it to create a copy with a
   * new id.
   */
  const repeatsCheckpoint = ({ event }: { readonly event: SyncEvent }): boolean =>
    event.kind === "checkpoint" &&
    provenOnly(ledger)
      .targeting("checkpoint", event.payload.subject)
      .some(
        ({ id, payload }) =>
          id !== event.id &&
          payload.subject_id === event.payload.subject_id &&
          payload.as_of_time === event.payload.as_of_time,
      );

  const store = (event: CheckedEvent, source: EventOrigin, options: AddOptions) => {
    const added = ledger.add(event, options);
    if (added.ok) deps.onStored?.(event, source, added.value.proof === "proven");
    return added;
  };

  /**
   * Stores a rejected checkpoint as unproven if the reference would accept it. The nara needs such
   * checkpoints to predict what the reference concludes from the ledger (life/go-accounting.ts). The
   * checkpoint still counts as dropped: no service is notified, and the checkpoint is verified
   * again when more voters are known.
   */
  const storeHearsay = ({ hearsay }: RejectedEvent, source: EventOrigin): void => {
    if (hearsay?.kind !== "checkpoint" || isAboutErased(hearsay)) return;
    const { subject, as_of_time } = hearsay.payload;
    if (as_of_time <= (latestCheckpointOf(ledger, subject)?.payload.as_of_time ?? 0n)) return;
    // Rate limit these checkpoints, because this nara may react to each with a signed observation
    // (life/go-accounting.ts).
    const nowS = secondsOf(clock?.nowNs() ?? hearsay.tsNs);
    if (isLive(source) && !checkpointLimiter.allow(subject, nowS)) return;
    store(sharing.internEvent(hearsay), source, { proof: "vouched" });
  };

  /**
   * Pins the keys that a verified event proves. Returns a drop reason if the event conflicts with
   * the keyring or with the validator of its kind.
   */
  const authenticate = (
    verified: AcceptedEvent,
    source: EventOrigin,
    list?: SignedList,
  ): DropReason | undefined => {
    // Check again, because the operator may have erased the nara during verification.
    if (isAboutErased(verified.event)) return "unknown_subject";
    // The ledger records a voucher only by name, so make sure that the name still belongs to the
    // key that signed the list.
    if (verified.proof === "vouched" && list?.senderKey !== keyring.keyOf(verified.voucher))
      return "key_conflict";
    return (
      (verified.proof === "proven" ? pinProven(verified) : undefined) ??
      // The cast is safe, because rules are looked up by the event's kind.
      rules.get(verified.event.kind)?.(verified.event as never, source)
    );
  };

  /** Returns a drop reason if an authentic event may be part of a flood. */
  const floodReason = (verified: AcceptedEvent, source: EventOrigin): DropReason | undefined => {
    if (repeatsCheckpoint(verified)) return "repeated_checkpoint";
    if (mayBeSybil(verified, source)) return "unknown_subject";
    return exceedsLimits(verified, source) ? "rate_limited" : undefined;
  };

  /** Records how a stored event arrived, and notifies the services. */
  const announce = (
    event: SyncEvent,
    verified: AcceptedEvent,
    source: EventOrigin,
    list?: SignedList,
  ): void => {
    arrivals.set(event.id, source);
    // Older events cannot enter a zine, and a long history would displace those that can.
    if (list !== undefined && list.from !== event.emitter && event.tsNs >= list.zineStartNs)
      secondHand.set(event.id, true);
    // Use the unsigned id only if the event came from the plaza, because a peer that forwards an
    // event could have changed the id.
    const claimedId =
      verified.proof === "proven" && source.path === "plaza" ? verified.claimedId : undefined;
    deps.onIngested?.({ event, source, claimedId });
  };

  /** Peers offer an event again if the ledger lacks it, so its id is remembered here. */
  const announceUnstored = ({ event, proof }: AcceptedEvent, source: EventOrigin): void => {
    if (proof !== "proven" || !embedsKey(event) || unstoredGreetings.has(event.id)) return;
    unstoredGreetings.set(event.id, true);
    deps.onUnstoredGreeting?.({ event, source, claimedId: undefined });
  };

  /**
   * Stores a verified event, or returns the reason for dropping it.
   * @param list the signed list that contains the event, if any
   */
  const addToLedger = (
    verified: VerificationResult,
    source: EventOrigin,
    list?: SignedList,
  ): DropReason | undefined => {
    if ("reason" in verified) {
      storeHearsay(verified, source);
      return verified.reason;
    }
    const error = authenticate(verified, source, list);
    if (error !== undefined) return error;
    // Skip this nara's own events. They date from before its last restart, and the nara takes its
    // history for that time from the observations of peers.
    if (verified.proof === "proven" && verified.event.emitter !== deps.me)
      deps.lives?.recordEvent(verified.event);
    if (!storesEvent(personality, verified.event)) {
      if (verified.proof === "proven") {
        ignoredEvents?.add(verified.event);
        arrivals.set(verified.event.id, source);
      }
      return "filtered";
    }
    const flood = floodReason(verified, source);
    if (flood !== undefined) return flood;
    const options: AddOptions =
      verified.proof === "vouched" ? { proof: "vouched", voucher: verified.voucher } : proven;
    const event = sharing.internEvent(verified.event);
    const added = store(event, source, options);
    if (!added.ok && added.error === "ledger_full") announceUnstored(verified, source);
    if (!added.ok) return added.error satisfies AddError;
    announce(event, verified, source, list);
    return undefined;
  };

  return {
    unwantedReason,
    setValidator<Kind extends EventKindName>(
      { kind }: { readonly kind: Kind },
      rule: (event: SyncEventOf<Kind>, source: EventOrigin) => DropReason | undefined,
    ): void {
      rules.set(kind, rule);
    },
    arrivalOf: (id) => arrivals.get(id),
    isSecondHand: (id) => secondHand.has(id),
    begin(event, source, validate) {
      // An earlier event in the queue may still provide a missing key. Checkpoints have no author,
      // so they need no author's key.
      const lacksKey =
        event.kind !== "checkpoint" &&
        carriedKeyOf(event) === undefined &&
        keyring.keyOf(event.emitter) === undefined;
      const pending = lacksKey ? undefined : verifier.verify([event], source);
      return async (): Promise<DropError | undefined> => {
        const [verified = { reason: "invalid" }] = await (pending ??
          verifier.verify([event], source));
        if ("reason" in verified) {
          storeHearsay(verified, source);
          return verified;
        }
        const reason = unwantedReason(event) ?? validate() ?? addToLedger(verified, source);
        return reason === undefined ? undefined : { reason };
      };
    },
    ingest: createListIngestion(deps, { unwantedReason, addToLedger }),
  };
}

/** The steps that each event of a list passes, before and after its verification. */
interface EventSteps extends Pick<Ingestion, "unwantedReason"> {
  addToLedger(
    verified: VerificationResult,
    source: EventOrigin,
    list?: SignedList,
  ): DropReason | undefined;
}

/** Creates the function that orders a list, verifies it in pipelined slices, and counts its drops. */
function createListIngestion(
  { verifier, keyring, clock, countDrop }: IngestionDeps,
  { unwantedReason, addToLedger }: EventSteps,
): Ingestion["ingest"] {
  /**
   * Records the nara id that a duplicate hey_there or chau claims for its author. The stored copy
   * may lack the id, which is needed to verify the author's checkpoint votes.
   */
  const noteClaimedId = (event: SyncEvent): void =>
    keyring.claimId(kindOf(event).claimedId?.(event.payload), event.emitter);

  return async (events, source, measure = <Output>(work: () => Output): Output => work()) => {
    const dropped = new Map<DropReason, number>();
    const zineStartNs = (clock?.nowNs() ?? 0n) - zineSpanNs;
    const list =
      "from" in source
        ? { from: source.from, senderKey: keyring.keyOf(source.from), zineStartNs }
        : undefined;
    let added = 0;
    const disputed: SyncEvent[] = [];
    const drop = (reason: DropReason, event: SyncEvent): void => {
      if (isSigned(event) && (reason === "key_conflict" || reason === "invalid_signature"))
        disputed.push(event);
      dropped.set(reason, (dropped.get(reason) ?? 0) + 1);
      countDrop(reason, event, source);
    };
    /**
     * Drops unwanted events just before their slice is verified, so that events that have been
     * stored in the meantime are not verified again.
     */
    const withoutUnwanted = (slice: readonly SyncEvent[]): readonly SyncEvent[] =>
      slice.filter((event) => {
        const reason = unwantedReason(event);
        if (reason !== undefined) drop(reason, event);
        if (reason === "duplicate") noteClaimedId(event);
        return reason === undefined;
      });
    const ingestInSlices = async (wanted: readonly SyncEvent[]): Promise<void> => {
      let slice: readonly SyncEvent[] = [];
      let pending: Promise<readonly VerificationResult[]> | undefined;
      const finish = async (): Promise<void> => {
        const results = await pending;
        for (const [index, event] of slice.entries()) {
          const verified = results?.[index] ?? { reason: "invalid" };
          if ((index + 1) % addedAtOnce === 0) await clock?.yieldToEventLoop();
          const reason = measure(() => addToLedger(verified, source, list));
          if (reason === undefined) added++;
          else drop(reason, event);
        }
      };
      for (let start = 0; start < wanted.length; start += sliceLength) {
        await clock?.yieldToEventLoop();
        const nextSlice = withoutUnwanted(wanted.slice(start, start + sliceLength));
        const next = verifier.verify(nextSlice, source);
        await finish();
        slice = nextSlice;
        pending = next;
      }
      await finish();
    };

    const keyEvents: SyncEvent[] = [];
    const others: SyncEvent[] = [];
    let count = 0;
    for (const event of events) {
      if (count++ >= maxBatchEvents) drop("too_many_entries", event);
      else (embedsKey(event) ? keyEvents : others).push(event);
    }
    // Ingest hey_theres and chaus first, because they contain the keys that are needed to verify
    // the other events.
    await ingestInSlices(keyEvents);
    await ingestInSlices(others);
    return { added, dropped, disputed };
  };
}

const proven: AddOptions = { proof: "proven" };

/** What the events of a signed list have in common. */
interface SignedList {
  readonly from: string;
  /** The key that verified the list. */
  readonly senderKey: string | undefined;
  /** The start of a zine's time window when the list arrived. */
  readonly zineStartNs: bigint;
}

type AcceptedEvent = Exclude<VerificationResult, DropError>;
type RejectedEvent = Extract<VerificationResult, DropError>;
type ProvenEvent = Extract<VerificationResult, { proof: "proven" }>;

const attesterOf = (verified: AcceptedEvent): string =>
  verified.proof === "vouched" ? verified.voucher : verified.event.emitter;

/**
 * Returns whether a source delivers current events. Syncs and imports deliver history in any order,
 * so they are bounded only by the ledger's capacity, not by a rate limit.
 */
const isLive = ({ path }: EventOrigin): boolean => path !== "sync" && path !== "import";

interface SubjectLimits {
  readonly events: number;
  readonly windowS: number;
  /**
   * The number of subjects that are tracked. Beyond that, the least recently used subject is
   * evicted.
   */
  readonly subjects: number;
}

/**
 * The rate limit on observations about one nara. The reference defines this limit, but never
 * applies it. The reference also has no bound on `subjects`.
 */
export const observationLimits: SubjectLimits = { events: 10, windowS: 300, subjects: 2000 };

/**
 * Creates a sliding-window rate limiter for the events about one nara, from all senders together.
 * The window is based on event timestamps, not on arrival times
 * (docs/reference/protocol/events-and-ledger.md §5, rate limit).
 *
 * @param counted stores the timestamps of the counted events, by subject
 */
export function createSubjectLimiter(
  { events, windowS, subjects }: SubjectLimits,
  counted: Map<string, readonly number[]> = new BoundedMap(subjects),
) {
  return {
    /**
     * Counts an event about `subject` with the timestamp `tS`, in Unix seconds. If the limit is
     * reached, returns false and does not count the event.
     */
    allow(subject: string, tS: number): boolean {
      // Count events with later timestamps too, so that a sender cannot evade the limit by
      // backdating.
      const within = (counted.get(subject) ?? []).filter((earlierS) => earlierS >= tS - windowS);
      if (within.length >= events) return false;
      counted.set(subject, [...within, tS]);
      return true;
    },
  };
}

/**
 * Holds the events that the personality has filtered out (personality-filter.ts), but that the user
 * must still see: teases from or to this nara, and its own notice that its postcard came home. They
 * are not in the ledger or in zines, and do not affect the clout that this nara gives.
 */
export interface IgnoredEvents {
  /** Returns whether an event is of a sort that is held here. */
  isWanted(event: SyncEvent): boolean;
  /** Stores an event. It must be verified, and must pass `isWanted`. */
  add(event: SyncEvent): void;
  get(id: string): SyncEvent | undefined;
  /** Deletes all events that involve the nara `name`, and returns them. */
  forget(name: string): readonly SyncEvent[];
  /** Returns all events, in order of arrival. */
  all(): readonly SyncEvent[];
}

const maxIgnoredEvents = 200;

/** @param onlineMinutesOf decides between authors that have equally many events */
export function createIgnoredEvents(
  me: string,
  onAdd: (event: SyncEvent) => void = () => {},
  onlineMinutesOf: (name: string) => number = () => 0,
): IgnoredEvents {
  const events = new Map<string, SyncEvent>();

  /** Evicts the oldest event of the busiest author, so that a flood displaces only itself. */
  const evict = (): void => {
    const counts = new Map<string, number>();
    for (const { emitter } of events.values()) counts.set(emitter, (counts.get(emitter) ?? 0) + 1);
    const most = Math.max(...counts.values());
    const [first] = oldestFirst(
      [...events.values()].filter(({ emitter }) => counts.get(emitter) === most),
    )
      .map(({ id, emitter }) => ({ id, minutes: onlineMinutesOf(emitter) }))
      .sort((a, b) => a.minutes - b.minutes);
    if (first !== undefined) events.delete(first.id);
  };

  return {
    isWanted: ({ kind, payload }) =>
      kind === "social" &&
      (payload.type === "tease"
        ? payload.target === me || payload.actor === me
        : journeyStepOf(payload.reason) === "postcard-return" &&
          payload.target === me &&
          payload.actor === me),
    add(event) {
      events.set(event.id, event);
      if (events.size > maxIgnoredEvents) evict();
      if (events.has(event.id)) onAdd(event);
    },
    get: (id) => events.get(id),
    forget(name) {
      const involved = [...events.values()].filter((event) => namesIn(event).includes(name));
      for (const { id } of involved) events.delete(id);
      return involved;
    },
    all: () => [...events.values()],
  };
}
