/**
 * Ingestion: the only path by which events from other naras reach the ledger, whatever their
 * transport. Each event passes these steps in order:
 *
 * 1. The personality filter, which drops events that this nara is not interested in. A service's
 *    event is dropped unless this nara runs that service.
 * 2. The verifier (event-verifier.ts). An event is "proven" if its author has signed it, and a
 *    checkpoint if enough trusted voters have. An unsigned event is "vouched" if a peer has signed
 *    the list that contains it.
 * 3. The keyring, which decides whether the key may hold the author's name (key-claims.ts).
 * 4. The lives (life/lives.ts), which record a proven event even if a later step drops it.
 * 5. Rate limits (flood-guard.ts).
 * 6. The ledger.
 *
 * Admission never depends on this nara's current view of a peer's life (online state, restarts and
 * uptime). Lists of events enter through list-ingestion.ts.
 */

import type { Personality } from "../base/appearance.ts";
import { BoundedMap } from "../base/bounded-map.ts";
import type { DropError, DropReason } from "../base/drops.ts";
import { type ErasedNaras, noSharing, type Sharing } from "../base/ports.ts";
import { isTrustedTier, type TierOf } from "../base/tiers.ts";
import type { ServicePayload } from "../events/service-event.ts";
import {
  carriedKeyOf,
  type EventKindName,
  embedsKey,
  namesIn,
  type SyncEvent,
  type SyncEventOf,
} from "../events/sync-event.ts";
import type { CheckedEvent } from "../ledger/event-trust.ts";
import type { AddError, AddOptions, Ledger } from "../ledger/ledger.ts";
import { latestCheckpointOf } from "../ledger/queries.ts";
import type { Lives } from "../life/lives.ts";
import type { AcceptedEvent, EventOrigin, VerificationResult } from "./event-verifier.ts";
import { createFloodGuard } from "./flood-guard.ts";
import type { IgnoredEvents } from "./ignored-events.ts";
import {
  createListIngestion,
  type IngestionResult,
  type ListDeps,
  type SignedList,
} from "./list-ingestion.ts";
import { storesEvent } from "./personality-filter.ts";

export interface IngestionDeps extends ListDeps {
  readonly ledger: Ledger;
  readonly sharing?: Sharing;
  readonly erasures?: Pick<ErasedNaras, "has"> | undefined;
  /** The name of this nara. */
  readonly me: string;
  readonly personality: Personality;
  /**
   * Collects the events that concern the user but that the personality filter drops. If omitted,
   * they are discarded.
   */
  readonly ignoredEvents?: IgnoredEvents;
  /** Says why a service's event is unwanted. If omitted, all of them are. */
  readonly serviceKinds?: { dropReason(payload: ServicePayload): DropReason | undefined };
  readonly tierOf: TierOf;
  /** Receives each event that its author has signed, even if the ledger does not store it. */
  readonly lives?: Pick<Lives, "recordEvent">;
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
    directory,
    personality,
    ignoredEvents,
    clock,
    erasures,
    sharing = noSharing,
  } = deps;
  const floodGuard = createFloodGuard(deps);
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
    if (floodGuard.repeatsCheckpoint(event)) return "repeated_checkpoint";
    if (event.kind === "service")
      return deps.serviceKinds ? deps.serviceKinds.dropReason(event.payload) : "no_handler";
    const isWanted = storesEvent(personality, event) || ignoredEvents?.isWanted(event) === true;
    return isWanted ? undefined : "filtered";
  };

  /** Reports what the verification has proved. Returns an error if the author has another key. */
  const reportKeys = ({ event, signedWith, claimedId, votes = [] }: ProvenEvent) => {
    for (const { voterId, voter } of votes)
      directory.pin(voter.name, voterId, voter.publicKey, "vote");
    // Only a checkpoint has votes instead of a signature.
    if (signedWith === undefined) return undefined;
    const source = carriedKeyOf(event) === undefined ? "signature" : "event";
    return directory.pin(event.emitter, claimedId, signedWith, source);
  };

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
    if (!floodGuard.allowsHearsay(subject, clock?.nowNs() ?? hearsay.tsNs, source)) return;
    store(sharing.internEvent(hearsay), source, { proof: "vouched" });
  };

  /**
   * Reports the keys that a verified event proves. Returns a drop reason if the event conflicts with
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
    if (verified.proof === "vouched" && list?.senderKey !== directory.keyOf(verified.voucher))
      return "key_conflict";
    return (
      (verified.proof === "proven" ? reportKeys(verified) : undefined) ??
      // The cast is safe, because rules are looked up by the event's kind.
      rules.get(verified.event.kind)?.(verified.event as never, source)
    );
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
    const flood = floodGuard.floodReason(verified, source);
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
        directory.keyOf(event.emitter) === undefined;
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
    ingest: createListIngestion({ ...deps, unwantedReason, addToLedger }),
  };
}

const proven: AddOptions = { proof: "proven" };

type RejectedEvent = Extract<VerificationResult, DropError>;
type ProvenEvent = Extract<VerificationResult, { proof: "proven" }>;
