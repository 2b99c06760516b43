/**
 * Requests samples of the neighbours' events, until there are enough events, or no neighbour has
 * more. If a neighbour sends less than a full sample, it has sent all its events and is not asked
 * again. (docs/reference/protocol/presence-and-life.md §3, Mesh sample)
 *
 * Some events are in all samples. If there are many of them, samples contain nothing else
 * (docs/reference/protocol/events-and-ledger.md §6). So if most events of a sample are known or of this kind,
 * the neighbour is asked for pages from then on. If most events of a page are known too, its next
 * page begins at the latest time that any neighbour has reached.
 *
 * The lists are added to the ledger one after the other, while the next ones are on their way.
 * Neighbours send mostly the same events, and an event that is known already is not verified again.
 */

import { maxSyncEvents } from "../../base/limits.ts";
import type { EventKindName } from "../../events/event-kinds.ts";
import { isAlwaysSampled, type SyncEvent } from "../../events/sync-event.ts";
import type { SyncQuestion } from "../../mesh/client.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { cursorAfter, type SyncResponse } from "../../sync/sync-response.ts";
import type { IntakeResult } from "../../trust/intake.ts";
import { isMostlyForged, type MemorySources } from "./memory-sources.ts";
import type { RecoveryPlan } from "./plan.ts";

export interface Sampling {
  /** Continues the requests. Must be called when neighbours may be able to answer again. */
  resume(): void;
  /** Stops all requests. `onEnd` is not called. */
  stop(): void;
  /** Whether no neighbour can be asked at the moment, although events are missing. */
  isWaiting(): boolean;
  /** Number of failed requests. */
  failures(): number;
}

export interface SamplingParts {
  readonly nara: Pick<ServiceContext, "mesh" | "take" | "countDrop" | "after" | "log">;
  readonly plan: RecoveryPlan;
  readonly sources: MemorySources;
  /** If present, all neighbours are asked for pages with these events, and not for samples. */
  readonly pages?: PageFilter;
  /** @param added number of new events */
  onTaken(added: number): void;
  onChange(): void;
  /** Called once, when there are enough events, or no neighbour has more. */
  onEnd(): void;
}

export interface PageFilter {
  /** The kinds of events that are requested. */
  readonly kinds: readonly EventKindName[];
  /** Unix nanoseconds. */
  readonly sinceNs: bigint;
}

/** Number of pages for each sample in the plan, from all neighbours together. */
const pagesPerSample = 2;

export function createSampling(parts: SamplingParts): Sampling {
  const { nara, plan, sources, pages } = parts;
  const isUnreachable = (): boolean => nara.mesh.address() === "";
  let samplesLeft = plan.calls;
  let pagesLeft = plan.calls * pagesPerSample;
  /**
   * The time at which the next page of each neighbour begins, in Unix nanoseconds. Only for
   * neighbours that are asked for pages.
   */
  const cursors = new Map<string, bigint>();
  const cursorOf = (name: string): bigint | undefined => cursors.get(name) ?? pages?.sinceNs;
  let eventCount = 0;
  let openRequests = 0;
  let failures = 0;
  let isWaiting = false;
  let hasEnded = false;
  let stopWaiting = (): void => {};
  let lastTaken: Promise<unknown> = Promise.resolve();

  const ask = async (name: string): Promise<void> => {
    const cursorNs = cursorOf(name);
    const { question, maxEvents } = questionAt(cursorNs, plan.page, pages?.kinds);
    const answer = await nara.mesh.client.fetchEvents(name, question);
    if (!answer.ok) {
      refundRequest(cursorNs);
      if (isUnreachable()) return sources.release(name);
      failures++;
      nara.log.info(`${name} sent no events: ${answer.refusal.why}`);
      return sources.markFailed(name, answer.refusal);
    }
    const { events, ids, drops } = answer.value;
    if (ids.length > maxEvents) return sources.markLied(name);
    for (const [reason, count] of drops) nara.countDrop(reason, count);
    const taken = await takeInTurn(events, name);
    eventCount += taken.added;
    parts.onTaken(taken.added);
    if (isMostlyForged(taken)) return sources.markLied(name);
    sources.markAnswered(name, hasSentAll(name, cursorNs, answer.value, taken));
  };

  const takeInTurn = (events: readonly SyncEvent[], from: string): Promise<IntakeResult> => {
    const taken = lastTaken.then(() => nara.take(events, { path: "sync", from }));
    lastTaken = taken;
    return taken;
  };

  /** Whether a neighbour has sent all its events. If not, decides what it is asked for next. */
  const hasSentAll = (
    name: string,
    cursorNs: bigint | undefined,
    answer: SyncResponse,
    taken: IntakeResult,
  ): boolean => {
    const isLessThanHalf = (count: number): boolean => 2 * count < answer.ids.length;
    const isMostlyNew = isLessThanHalf(taken.dropped.get("duplicate") ?? 0);
    if (cursorNs === undefined) {
      const isMostlyRandom = isLessThanHalf(answer.events.filter(isAlwaysSampled).length);
      if (!isMostlyNew || !isMostlyRandom) cursors.set(name, 0n);
      // A sample has a cursor if it is short only because its events are large.
      return answer.ids.length < plan.page && answer.nextCursor === "";
    }
    const nextNs = cursorAfter(answer, cursorNs);
    if (nextNs === undefined) return true;
    cursors.set(name, isMostlyNew ? nextNs : latestTime([nextNs, ...cursors.values()]));
    return false;
  };

  const refundRequest = (cursorNs: bigint | undefined): void => {
    if (cursorNs === undefined) samplesLeft++;
    else pagesLeft++;
  };

  const spendRequest = (name: string): boolean => {
    if (cursorOf(name) !== undefined) return pagesLeft-- > 0;
    return samplesLeft-- > 0;
  };

  const waitOrEnd = (): void => {
    const pauseMs = sources.remainingPauseMs();
    isWaiting = isUnreachable() || pauseMs !== undefined;
    if (isWaiting) {
      if (pauseMs !== undefined) stopWaiting = nara.after(pauseMs, resume);
      parts.onChange();
    } else {
      end();
    }
  };

  const end = (): void => {
    hasEnded = true;
    parts.onEnd();
  };

  const resume = (): void => {
    if (hasEnded) return;
    stopWaiting();
    isWaiting = false;
    const isEnough = (): boolean => eventCount >= plan.wanted || pagesLeft <= 0;
    while (openRequests < plan.parallel && !isEnough() && !isUnreachable()) {
      const name = sources.next();
      if (name === undefined) break;
      if (!spendRequest(name)) {
        sources.markAnswered(name, true);
        continue;
      }
      openRequests++;
      void ask(name).then(() => {
        openRequests--;
        parts.onChange();
        resume();
      });
    }
    if (openRequests > 0) return;
    if (isEnough()) end();
    else waitOrEnd();
  };

  const stop = (): void => {
    hasEnded = true;
    stopWaiting();
  };

  return { resume, stop, isWaiting: () => isWaiting, failures: () => failures };
}

/** The request for a neighbour, and how many events the answer may contain. */
function questionAt(
  cursorNs: bigint | undefined,
  page: number,
  kinds: readonly EventKindName[] | undefined,
): { readonly question: SyncQuestion; readonly maxEvents: number } {
  if (cursorNs === undefined) {
    return { question: { mode: "sample", sampleSize: page }, maxEvents: page };
  }
  // A page also contains all events with the same time as its last event (docs/reference/differences.md,
  // Lists of events).
  const question: SyncQuestion = { mode: "page", pageSize: page, cursorNs };
  const maxEvents = page + maxSyncEvents;
  return { question: kinds === undefined ? question : { ...question, kinds }, maxEvents };
}

function latestTime(times: readonly bigint[]): bigint {
  let last = 0n;
  for (const timeNs of times) if (timeNs > last) last = timeNs;
  return last;
}
