/**
 * The intake: all events of other naras reach the ledger through it, however they arrived. It asks
 * the personality filter, the gate, the keyring, the limits and the ledger, in this order. It never
 * asks what is believed about a life. Long lists are divided into slices.
 * While the signatures of one slice are verified, the next one is prepared.
 */
import { BoundedMap } from "../base/bounded-map.ts";
import type { DropReason, Refusal } from "../base/drops.ts";
import { maxBatchEvents } from "../base/limits.ts";
import { secondsOf } from "../base/nanoseconds.ts";
import { type Clock, type ErasedNaras, noSharing, type Sharing } from "../base/ports.ts";
import { isTrustedTier, type TierOf } from "../base/tiers.ts";
import {
  bringsKey,
  type EventKindName,
  kindOf,
  mentionsOf,
  namesIn,
  type SyncEvent,
  type SyncEventOf,
} from "../events/sync-event.ts";
import type { Personality } from "../identity/looks.ts";
import type { AddOptions, AddRefusal, Ledger } from "../ledger/ledger.ts";
import { latestCheckpointOf, provenOnly } from "../ledger/queries.ts";
import type { Lives } from "../life/lives.ts";
import type { EventGate, IntakeSource, Judgement } from "./gate.ts";
import type { Keyring } from "./keyring.ts";
import { remembers } from "./personality-filter.ts";

export interface IntakeDeps {
  readonly gate: EventGate;
  readonly ledger: Ledger;
  readonly sharing?: Sharing;
  readonly erasures?: Pick<ErasedNaras, "has"> | undefined;
  /** The name of this nara. */
  readonly me: string;
  readonly keyring: Pick<Keyring, "keyOf" | "claimId" | "confirm" | "pin">;
  readonly personality: Personality;
  /** Default: the owner does not see teases that the personality ignores. */
  readonly ignoredTeases?: IgnoredTeases;
  readonly tierOf: TierOf;
  /** Lets other tasks run while a long list is processed. Without it they have to wait. */
  readonly clock?: Pick<Clock, "nowNs" | "yieldToEventLoop">;
  /** Gets each event that its author has signed, also if the ledger has no room for it. */
  readonly lives?: Pick<Lives, "takeEvent">;
  /** Called for each refused event. */
  countDrop(reason: DropReason): void;
  /** Called for each event that was added to the ledger. */
  onTaken?(taken: TakenEvent): void;
}

export interface TakenEvent {
  readonly event: SyncEvent;
  readonly source: IntakeSource;
  /** The id that the author of a hey_there or chau claims, which is not signed; "" for none. */
  readonly claimedId: string;
}

export interface IntakeResult {
  readonly added: number;
  readonly dropped: ReadonlyMap<DropReason, number>;
}

export type Intake = ReturnType<typeof createIntake>;

/**
 * Number of events that are judged together. It is large enough for fast verification, and small
 * enough not to block other tasks.
 */
const sliceLength = 256;
/** Number of events that are added without a pause. Services may need a millisecond for each. */
const addedAtOnce = 32;
/** Zines contain the events of five minutes (events-and-ledger §7), and this is more. */
const maxSecondHand = 12_000;
/** The page can show how each of this many latest events has arrived. */
const maxArrivals = 6000;

export function createIntake(deps: IntakeDeps) {
  const {
    gate,
    ledger,
    keyring,
    personality,
    ignoredTeases,
    clock,
    countDrop,
    erasures,
    sharing = noSharing,
  } = deps;
  const limiter = createSubjectLimiter(observationLimits);
  const checkpointLimiter = createSubjectLimiter(observationLimits);
  const secondHand = new BoundedMap<string, true>(maxSecondHand);
  const arrivals = new BoundedMap<string, IntakeSource>(maxArrivals);
  const rules = new Map<string, (event: never, source: IntakeSource) => DropReason | undefined>();
  const isTrusted = (name: string): boolean => isTrustedTier(deps.tierOf(name));

  /** True if the stored report is by another nara that is not trusted. Then the new copy may replace it. */
  const mayReplaceReport = ({ id, kind, emitter }: SyncEvent): boolean =>
    kind === "observation" &&
    ledger.reportersOf(id).every((name) => name !== emitter && !isTrusted(name));

  const isAboutErased = (event: SyncEvent): boolean =>
    erasures !== undefined && namesIn(event).some((name) => erasures.has(name));

  const whyNotWanted = (event: SyncEvent): DropReason | undefined => {
    if (isAboutErased(event)) return "unknown_subject";
    if (ledger.trustOf(event.id)?.proof === "proven" && !mayReplaceReport(event))
      return "duplicate";
    if (ignoredTeases?.get(event.id) !== undefined) return "duplicate";
    if (repeatsCheckpoint({ event })) return "repeated_checkpoint";
    const isWanted = remembers(personality, event) || ignoredTeases?.isWanted(event) === true;
    return isWanted ? undefined : "filtered";
  };

  /**
   * The sender may know the id of the author, also if this nara has the event already. Votes of the
   * author can only be verified with its id.
   */
  const noteClaimedId = (event: SyncEvent): void =>
    keyring.claimId(kindOf(event).claimedId?.(event.payload) ?? "", event.emitter);

  /** Tells the keyring what the gate has proved. Refuses if the name of the author has another key. */
  const pinProven = (judged: ProvenEvent): DropReason | undefined => {
    const { event, signedWith, claimedId, votes } = judged;
    const { emitter } = event;
    if (votes !== undefined) {
      for (const { voterId, voter } of votes) {
        if (keyring.keyOf(voter.name) === voter.publicKey)
          keyring.pin(voter.name, voterId, voter.publicKey, false);
      }
      return undefined;
    }
    if (!bringsKey(event)) return keyring.confirm(emitter, signedWith) ? undefined : "key_conflict";
    // The id is only claimed, because nobody signed it.
    const verdict = keyring.pin(emitter, "", signedWith);
    if (verdict !== "pinned" && verdict !== "known") return verdict;
    keyring.claimId(claimedId, emitter);
    return undefined;
  };

  /**
   * Whether somebody who is not trusted tells about a nara whose key is unknown. Otherwise one key could
   * fill the memory with invented names.
   */
  const mayBeInvented = ({ event }: BelievedEvent, source: IntakeSource): boolean => {
    if (event.kind === "checkpoint") return false;
    if (mentionsOf(event).every((name) => keyring.keyOf(name) !== undefined)) return false;
    const sender = "from" in source ? source.from : event.emitter;
    return ![sender, event.emitter].some(isTrusted);
  };

  const exceedsLimits = (judged: BelievedEvent, source: IntakeSource): boolean => {
    const { event } = judged;
    if (event.kind !== "observation" || !isLive(source) || ledger.has(event.id)) return false;
    if (isTrusted(reporterOf(judged))) return false;
    return !limiter.allow(event.payload.subject, secondsOf(event.tsNs));
  };

  /**
   * Whether the ledger has the same checkpoint, proven, with another event time. Voters do not sign that
   * time, so anybody could make a copy with another id.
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

  /**
   * Stores a refused checkpoint that Go naras accept, so that their view can be predicted (life/reports.ts). It
   * still counts as refused: no service is notified, and it is verified again when more voters are known.
   */
  const storeHearsay = ({ hearsay }: RefusedEvent, source: IntakeSource): void => {
    if (hearsay?.kind !== "checkpoint" || isAboutErased(hearsay)) return;
    const { subject, as_of_time } = hearsay.payload;
    if (as_of_time <= (latestCheckpointOf(ledger, subject)?.payload.as_of_time ?? 0n)) return;
    // Each one makes this nara sign a report.
    const nowS = secondsOf(clock?.nowNs() ?? hearsay.tsNs);
    if (isLive(source) && !checkpointLimiter.allow(subject, nowS)) return;
    ledger.add(sharing.keptCopyOf(hearsay), { proof: "vouched" });
  };

  /** @param senderKey the key that has verified the list of the event; undefined if there is no list */
  const addToLedger = (
    judged: Judgement,
    source: IntakeSource,
    senderKey?: string,
  ): DropReason | undefined => {
    if ("reason" in judged) {
      storeHearsay(judged, source);
      return judged.reason;
    }
    // The nara may have been erased while the signature was verified.
    if (isAboutErased(judged.event)) return "unknown_subject";
    // The ledger stores only the name of a voucher, which may have got another key by now.
    if (judged.proof === "vouched" && senderKey !== keyring.keyOf(judged.voucher))
      return "key_conflict";
    const refusal =
      (judged.proof === "proven" ? pinProven(judged) : undefined) ??
      // Each rule is called with events of its own kind only.
      rules.get(judged.event.kind)?.(judged.event as never, source);
    if (refusal !== undefined) return refusal;
    // The own events that come back are from an earlier run, about which others are the witnesses.
    if (judged.proof === "proven" && judged.event.emitter !== deps.me)
      deps.lives?.takeEvent(judged.event);
    if (!remembers(personality, judged.event)) {
      if (judged.proof === "proven") {
        ignoredTeases?.add(judged.event);
        arrivals.set(judged.event.id, source);
      }
      return "filtered";
    }
    if (repeatsCheckpoint(judged)) return "repeated_checkpoint";
    if (mayBeInvented(judged, source)) return "unknown_subject";
    if (exceedsLimits(judged, source)) return "rate_limited";
    const options: AddOptions =
      judged.proof === "vouched" ? { proof: "vouched", voucher: judged.voucher } : proven;
    const event = sharing.keptCopyOf(judged.event);
    const outcome = ledger.add(event, options);
    if (!outcome.ok) return outcome.refusal satisfies AddRefusal;
    arrivals.set(event.id, source);
    if ("from" in source && source.from !== event.emitter) secondHand.set(event.id, true);
    // Anybody who passes the event on could have changed the id.
    const claimedId = judged.proof === "proven" && source.path === "plaza" ? judged.claimedId : "";
    deps.onTaken?.({ event, source, claimedId });
    return undefined;
  };

  return {
    /** Why an event is not needed, even if it is valid; undefined if it is. */
    whyNotWanted,
    /** Sets a rule for one kind of verified event, which returns a reason if this nara knows that it is false. */
    refuseFalse<Kind extends EventKindName>(
      { kind }: { readonly kind: Kind },
      rule: (event: SyncEventOf<Kind>, source: IntakeSource) => DropReason | undefined,
    ): void {
      rules.set(kind, rule);
    },
    /** How an event has arrived; undefined if that is forgotten, or if it is an event of this nara. */
    arrivalOf: (id: string) => arrivals.get(id),
    /** Whether a recent event was received from another nara than its author. */
    isSecondHand: (id: string) => secondHand.has(id),
    /**
     * Begins to verify one event whose turn has not come yet. If the key of its author is unknown, the
     * event is not judged until its turn.
     *
     * @param whyRefused called when the event is proven. Returns a reason to refuse the event
     * @returns a function that adds the event, and resolves to the reason if it is refused
     */
    begin(event: SyncEvent, source: IntakeSource, whyRefused: () => DropReason | undefined) {
      // An earlier event that still waits may contain the key. Checkpoints have no author.
      const lacksKey =
        event.kind !== "checkpoint" &&
        !bringsKey(event) &&
        keyring.keyOf(event.emitter) === undefined;
      const pending = lacksKey ? undefined : gate.judge([event], source);
      return async (): Promise<Refusal | undefined> => {
        const [judged = { reason: "invalid" }] = await (pending ?? gate.judge([event], source));
        if ("reason" in judged) {
          storeHearsay(judged, source);
          return judged;
        }
        const reason = whyNotWanted(event) ?? whyRefused() ?? addToLedger(judged, source);
        return reason === undefined ? undefined : { reason };
      };
    },
    /**
     * Processes a list of events. If there are more than `maxBatchEvents`, the rest is dropped. Never
     * rejects.
     *
     * @param measure runs the work of adding each event, so that the sender can be charged for its time
     */
    async take(
      events: readonly SyncEvent[],
      source: IntakeSource,
      measure = <Result>(work: () => Result): Result => work(),
    ): Promise<IntakeResult> {
      const dropped = new Map<DropReason, number>();
      const senderKey = "from" in source ? keyring.keyOf(source.from) : undefined;
      let added = 0;
      const drop = (reason: DropReason): void => {
        dropped.set(reason, (dropped.get(reason) ?? 0) + 1);
        countDrop(reason);
      };
      /**
       * Removes events that have become known since the list arrived, so that they are not verified
       * again.
       */
      const withoutUnwanted = (list: readonly SyncEvent[]): readonly SyncEvent[] =>
        list.filter((event) => {
          const reason = whyNotWanted(event);
          if (reason !== undefined) drop(reason);
          if (reason === "duplicate") noteClaimedId(event);
          return reason === undefined;
        });
      const takeAll = async (wanted: readonly SyncEvent[]): Promise<void> => {
        let pending: Promise<readonly Judgement[]> | undefined;
        const finish = async (): Promise<void> => {
          for (const [index, judged] of ((await pending) ?? []).entries()) {
            if ((index + 1) % addedAtOnce === 0) await clock?.yieldToEventLoop();
            const reason = measure(() => addToLedger(judged, source, senderKey));
            if (reason === undefined) added++;
            else drop(reason);
          }
        };
        for (let start = 0; start < wanted.length; start += sliceLength) {
          await clock?.yieldToEventLoop();
          const next = gate.judge(
            withoutUnwanted(wanted.slice(start, start + sliceLength)),
            source,
          );
          await finish();
          pending = next;
        }
        await finish();
      };

      const introductions: SyncEvent[] = [];
      const others: SyncEvent[] = [];
      let count = 0;
      for (const event of events) {
        if (count++ >= maxBatchEvents) drop("too_many_entries");
        else (bringsKey(event) ? introductions : others).push(event);
      }
      // These events contain keys that the others need.
      await takeAll(introductions);
      await takeAll(others);
      return { added, dropped };
    },
  };
}

const proven: AddOptions = { proof: "proven" };

type BelievedEvent = Exclude<Judgement, Refusal>;
type RefusedEvent = Extract<Judgement, Refusal>;
type ProvenEvent = Extract<Judgement, { proof: "proven" }>;

const reporterOf = (judged: BelievedEvent): string =>
  judged.proof === "vouched" ? judged.voucher : judged.event.emitter;

/** Old events come in any order. Their number is limited only by the ledger. */
const isLive = ({ path }: IntakeSource): boolean => path !== "sync" && path !== "import";

interface SubjectLimits {
  readonly events: number;
  readonly windowS: number;
  /**
   * Number of subjects for which events are counted. If there are more, the least recently used one
   * is forgotten.
   */
  readonly subjects: number;
}

/** Limits of the reference, which never applies them. The limit on subjects is an addition. */
export const observationLimits: SubjectLimits = { events: 10, windowS: 300, subjects: 2000 };

/**
 * Limits the number of events about one nara within a period of event time, whoever sent them
 * (docs/reference/protocol/events-and-ledger.md §5, rate limit).
 *
 * @param counted stores the times of the counted events, by subject
 */
export function createSubjectLimiter(
  { events, windowS, subjects }: SubjectLimits,
  counted: Map<string, readonly number[]> = new BoundedMap(subjects),
) {
  return {
    /**
     * Counts an event about `subject` with time `tS`, Unix seconds. Returns false, and does not count
     * it, if there are too many.
     */
    allow(subject: string, tS: number): boolean {
      // Later events count too. Otherwise a sender could avoid the limit with old dates.
      const within = (counted.get(subject) ?? []).filter((earlierS) => earlierS >= tS - windowS);
      if (within.length >= events) return false;
      counted.set(subject, [...within, tS]);
      return true;
    },
  };
}

/**
 * The teases of or by this nara that its personality ignores (personality-filter.ts). They are not in
 * the ledger or in zines, and change no opinion. They are kept here because the owner of the nara
 * wants to know who teased it, and whom it teased.
 */
export type IgnoredTeases = ReturnType<typeof createIgnoredTeases>;

const maxTeases = 200;

export function createIgnoredTeases(me: string, onAdd: (tease: SyncEvent) => void = () => {}) {
  const teases = new BoundedMap<string, SyncEvent>(maxTeases);
  return {
    /** Whether the event is a tease of or by this nara. */
    isWanted: ({ kind, payload }: SyncEvent): boolean =>
      kind === "social" &&
      payload.type === "tease" &&
      (payload.target === me || payload.actor === me),
    /** @param event proven, and wanted */
    add(event: SyncEvent): void {
      teases.set(event.id, event);
      onAdd(event);
    },
    get: (id: string): SyncEvent | undefined => teases.get(id),
    /** Forgets the teases of and by this nara. */
    forget(name: string): void {
      for (const [id, tease] of teases) if (namesIn(tease).includes(name)) teases.delete(id);
    },
    /** In the order in which they arrived. */
    all: (): readonly SyncEvent[] => [...teases.values()],
  };
}
