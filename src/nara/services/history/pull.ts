/**
 * `pull` is the one way in which a nara fetches events over the mesh
 * (docs/reference/protocol/events-and-ledger.md §6). A job says what to ask, and how much (policy.ts).
 *
 * The first peers of a list take turns, until they have sent everything or the budget is used up. A peer that
 * fails is not asked again, and a spare one takes its place.
 *
 * - Each pull ends, whatever the peers answer, because its budget limits the requests and their sizes.
 * - A peer has at most one open request.
 * - Lists enter the ledger one after the other. Peers send mostly the same events, and a known event is not
 *   verified again.
 */

import pLimit from "p-limit";
import type { DropReason } from "../../base/drops.ts";
import { maxSyncEvents } from "../../base/limits.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import { isOverloaded, type SyncQuestion } from "../../mesh/client.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { cursorAfter, type SyncResponse } from "../../sync/sync-response.ts";
import type { IntakeResult } from "../../trust/intake.ts";

export interface PullJob {
  readonly query: PullQuery;
  readonly budget: PullBudget;
}

export interface PullQuery extends Pick<SyncQuestion, "kinds" | "subjects" | "sinceNs"> {
  /**
   * | mode | a peer sends | it is asked again |
   * |---|---|---|
   * | latest | its latest events that match the query | never |
   * | recent | its latest events of all times | never |
   * | page | all events that match the query, the oldest first | while it has another page |
   * | sample | a random choice, which prefers important events | while its samples are full and mostly new |
   */
  readonly mode: "latest" | "recent" | "page" | "sample";
  /** Events in one answer. */
  readonly size: number;
}

export interface PullBudget {
  /** Peers that take turns. */
  readonly peers: number;
  /** Further peers, which replace those that fail. */
  readonly spares: number;
  /** Answers from all peers together. */
  readonly answers: number;
  /** Requests that are open at the same time. */
  readonly parallel: number;
}

export interface PullHooks {
  /** Asked before each request. True ends the pull. */
  isEnough?(): boolean;
  /** Chooses the events of an answer that go to the intake. Default: all. */
  select?(events: readonly SyncEvent[], peer: string): EventChoice | Promise<EventChoice>;
  /** A valid answer is in the ledger. */
  onTaken?(taken: IntakeResult, peer: string): void;
}
type EventChoice = readonly SyncEvent[];

/**
 * | outcome | the peer |
 * |---|---|
 * | complete | has sent everything |
 * | partial | has answered, and has more |
 * | silent | has not answered its last request, but may do so later |
 * | failed | has refused, or has sent something invalid |
 */
export type PeerOutcome = "complete" | "partial" | "silent" | "failed";

/** The outcome of each peer that was asked, in the order of the list. */
export type Pulled = ReadonlyMap<string, PeerOutcome>;

export const peersWith = (pulled: Pulled, ...outcomes: readonly PeerOutcome[]): string[] =>
  [...pulled].filter(([, outcome]) => outcomes.includes(outcome)).map(([peer]) => peer);

export const answeringPeers = (pulled: Pulled): string[] =>
  peersWith(pulled, "complete", "partial");

interface PullRequest {
  readonly peer: string;
  /** Where its page begins, Unix nanoseconds. */
  readonly cursorNs: bigint;
}

interface PullStep {
  readonly outcome: PeerOutcome;
  /** The next request to the same peer. */
  readonly next?: PullRequest;
}

/** A list is forged if it has at least this many forged events, and fewer new valid ones. */
const minForged = 10;

/** @param peers names, the most promising first */
export async function pull(
  nara: Pick<ServiceContext, "mesh" | "intake" | "drops">,
  { query, budget }: PullJob,
  peers: readonly string[],
  hooks: PullHooks = {},
): Promise<Pulled> {
  const spares = peers
    .slice(0, budget.peers + budget.spares)
    .map((peer): PullRequest => ({ peer, cursorNs: query.sinceNs ?? 0n }));
  const waiting = spares.splice(0, budget.peers);
  const outcomes = new Map<string, PeerOutcome>();
  let answersLeft = budget.answers;
  const takeMutex = pLimit(1);

  const send = async (request: PullRequest): Promise<PullStep> => {
    const { peer, cursorNs } = request;
    const answer = await nara.mesh.client.fetchEvents(peer, questionOf(query, cursorNs));
    if (!answer.ok) {
      const { type, status } = answer.refusal;
      const isTemporary = ["unreachable", "timeout", "busy"].includes(type) || isOverloaded(status);
      return { outcome: isTemporary ? "silent" : "failed" };
    }
    const { events, ids, drops } = answer.value;
    // A page also contains all events with the same time as its last event.
    const maxEvents = query.size + (query.mode === "page" ? maxSyncEvents : 0);
    if (ids.length > maxEvents) return { outcome: "failed" };
    for (const [reason, count] of drops) nara.drops.count(reason, count);
    const chosen = (await hooks.select?.(events, peer)) ?? events;
    const taken = await takeMutex(() => nara.intake.take(chosen, { path: "sync", from: peer }));
    const step = stepAfter(query, request, answer.value, taken);
    if (step.outcome !== "failed") hooks.onTaken?.(taken, peer);
    return step;
  };

  const work = async (): Promise<void> => {
    while (answersLeft > 0 && !hooks.isEnough?.()) {
      const request = waiting.shift();
      if (request === undefined) return;
      answersLeft--;
      // The entry is made now, to keep the order of the list.
      outcomes.set(request.peer, "silent");
      const { outcome, next } = await send(request);
      outcomes.set(request.peer, outcome);
      if (next !== undefined) waiting.push(next);
      if (outcome === "silent" || outcome === "failed") {
        answersLeft++;
        waiting.unshift(...spares.splice(0, 1));
      }
    }
  };

  await Promise.all(Array.from({ length: budget.parallel }, work));
  return outcomes;
}

function questionOf(query: PullQuery, cursorNs: bigint): SyncQuestion {
  const { mode, size, kinds = null, subjects = null, sinceNs = 0n } = query;
  switch (mode) {
    case "latest":
      return { kinds, subjects, sinceNs, maxEvents: size };
    case "recent":
      return { kinds, subjects, mode, limit: size };
    case "page":
      return { kinds, subjects, mode, pageSize: size, cursorNs };
    case "sample":
      return { kinds, subjects, mode, sampleSize: size };
  }
}

function stepAfter(
  { mode, size }: PullQuery,
  request: PullRequest,
  answer: SyncResponse,
  { added, dropped }: IntakeResult,
): PullStep {
  const countOf = (reason: DropReason): number => dropped.get(reason) ?? 0;
  const forged = countOf("id_mismatch") + countOf("invalid_signature");
  if (forged >= minForged && forged > added) return { outcome: "failed" };
  const cursorNs = mode === "page" ? cursorAfter(answer, request.cursorNs) : undefined;
  if (cursorNs !== undefined) return { outcome: "partial", next: { ...request, cursorNs } };
  // A sample has a cursor if it is short only because its events are large.
  const isFullSample =
    mode === "sample" && (answer.ids.length === size || answer.nextCursor !== "");
  if (!isFullSample) return { outcome: "complete" };
  const isMostlyNew = 2 * countOf("duplicate") < answer.ids.length;
  return isMostlyNew ? { outcome: "partial", next: request } : { outcome: "partial" };
}
