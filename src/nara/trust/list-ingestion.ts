/**
 * Feeds a list of events through ingestion (ingestion.ts), and counts its drops. Long lists are
 * processed in pipelined slices: the next slice is prepared while the signatures of the previous
 * slice are being verified.
 */
import type { DropReason } from "../base/drops.ts";
import { maxBatchEvents, zineSpanNs } from "../base/limits.ts";
import type { Clock } from "../base/ports.ts";
import { embedsKey, isSigned, kindOf, type SyncEvent } from "../events/sync-event.ts";
import type { Directory } from "./directory.ts";
import type { EventOrigin, EventVerifier, VerificationResult } from "./event-verifier.ts";

export interface IngestionResult {
  readonly added: number;
  readonly dropped: ReadonlyMap<DropReason, number>;
  /** The signed events that were dropped because they do not match their author's known key. */
  readonly disputed: readonly SyncEvent[];
}

/** What the events of a signed list have in common. */
export interface SignedList {
  readonly from: string;
  /** The key that verified the list. */
  readonly senderKey: string | undefined;
  /** The start of a zine's time window when the list arrived. */
  readonly zineStartNs: bigint;
}

export interface ListDeps {
  readonly verifier: EventVerifier;
  readonly directory: Pick<Directory, "keyOf" | "pin">;
  /** Used to yield to the event loop during a long list. If omitted, ingestion does not yield. */
  readonly clock?: Pick<Clock, "nowNs" | "yieldToEventLoop">;
  /** Called for each dropped event of a list. */
  countDrop(reason: DropReason, event: SyncEvent, source: EventOrigin): void;
}

/** Adds the steps that each event passes before and after its verification. */
interface ListIngestionDeps extends ListDeps {
  unwantedReason(event: SyncEvent): DropReason | undefined;
  addToLedger(
    verified: VerificationResult,
    source: EventOrigin,
    list?: SignedList,
  ): DropReason | undefined;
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

export function createListIngestion(deps: ListIngestionDeps) {
  const { verifier, directory, clock, countDrop, unwantedReason, addToLedger } = deps;
  /**
   * Records the nara id that a duplicate hey_there or chau claims for its author. The stored copy
   * may lack the id, which is needed to verify the author's checkpoint votes.
   */
  const noteClaimedId = (event: SyncEvent): void => {
    const id = kindOf(event).claimedId?.(event.payload);
    const publicKey = id && directory.keyOf(event.emitter);
    if (publicKey) directory.pin(event.emitter, id, publicKey, "duplicate");
  };

  return async (
    events: readonly SyncEvent[],
    source: EventOrigin,
    measure = <Output>(work: () => Output): Output => work(),
  ): Promise<IngestionResult> => {
    const dropped = new Map<DropReason, number>();
    const zineStartNs = (clock?.nowNs() ?? 0n) - zineSpanNs;
    const list =
      "from" in source
        ? { from: source.from, senderKey: directory.keyOf(source.from), zineStartNs }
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
