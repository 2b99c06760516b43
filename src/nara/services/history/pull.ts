/**
 * Fetches events with the specification's sync modes (docs/reference/protocol/events-and-ledger.md
 * §6), which is the only way with Go naras. `pull` runs a job: a query and a budget (go-history.ts).
 *
 * The first peers in a list are queried round-robin, until they have sent everything or the budget
 * is exhausted. A peer that fails is replaced by a spare, and is not queried again.
 *
 * Invariants:
 * - A pull terminates whatever the peers send, because the budget limits the number and size of the
 *   requests.
 * - Rejected events do not count against a peer. It may be honest, and know their author by another key.
 * - Each peer has at most one request in flight.
 * - Responses are ingested one at a time. Peers send mostly the same events, so this avoids
 *   verifying an event twice.
 */

import pLimit from "p-limit";
import { maxSyncEvents } from "../../base/limits.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import { isOverloaded, type SyncOptions } from "../../mesh/client.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { cursorAfter, type SyncResponse } from "../../sync/sync-response.ts";
import type { IngestionResult } from "../../trust/list-ingestion.ts";

export interface PullJob {
  readonly query: PullQuery;
  readonly budget: PullBudget;
}

export interface PullQuery extends Pick<SyncOptions, "kinds" | "subjects" | "sinceNs"> {
  /**
   * | mode | the response contains | the peer is queried again |
   * |---|---|---|
   * | latest | the latest matching events since `sinceNs` | never |
   * | recent | the latest matching events, regardless of `sinceNs` | never |
   * | page | one page of all matching events, oldest first | while it has more pages |
   * | sample | a random sample that favours important events | while its samples are full and mostly new |
   */
  readonly mode: "latest" | "recent" | "page" | "sample";
  /** The number of events per response. */
  readonly size: number;
}

export interface PullBudget {
  /** The number of peers that are queried round-robin. */
  readonly peers: number;
  /** The number of further peers that may replace failed ones. */
  readonly spares: number;
  /** The maximum number of successful responses from all peers together. */
  readonly responses: number;
  /** The maximum number of requests in flight. */
  readonly parallel: number;
}

export interface PullHooks {
  /** Called before each request. Return true to end the pull. */
  isEnough?(): boolean;
  /** Selects the events of a response to ingest. By default, all are ingested. */
  select?(events: readonly SyncEvent[], peer: string): EventSelection | Promise<EventSelection>;
  /** Called after a valid response has been ingested. */
  onIngested?(result: IngestionResult, peer: string): void;
}
type EventSelection = readonly SyncEvent[];

/**
 * | outcome | meaning |
 * |---|---|
 * | complete | the peer has sent everything |
 * | partial | the peer has responded, and has more events |
 * | silent | the last request failed temporarily, such as by a timeout |
 * | failed | the peer rejected the request, or sent an invalid response |
 */
export type PeerOutcome = "complete" | "partial" | "silent" | "failed";

/** The outcome for each queried peer, in the order of the peer list. */
export type PullResult = ReadonlyMap<string, PeerOutcome>;

export const peersWith = (pulled: PullResult, ...outcomes: readonly PeerOutcome[]): string[] =>
  [...pulled].filter(([, outcome]) => outcomes.includes(outcome)).map(([peer]) => peer);

export const respondingPeers = (pulled: PullResult): string[] =>
  peersWith(pulled, "complete", "partial");

interface PullRequest {
  readonly peer: string;
  /** The start of the requested page, in Unix nanoseconds. */
  readonly cursorNs: bigint;
}

interface PullStep {
  readonly outcome: PeerOutcome;
  /** The next request to the same peer. */
  readonly next?: PullRequest;
}

/**
 * Runs a job, and ingests the fetched events.
 *
 * @param peers The peers' names, in order of preference.
 */
export async function pull(
  nara: Pick<ServiceContext, "mesh" | "ingestion" | "drops">,
  { query, budget }: PullJob,
  peers: readonly string[],
  hooks: PullHooks = {},
): Promise<PullResult> {
  const spares = peers
    .slice(0, budget.peers + budget.spares)
    .map((peer): PullRequest => ({ peer, cursorNs: query.sinceNs ?? 0n }));
  const waiting = spares.splice(0, budget.peers);
  const outcomes = new Map<string, PeerOutcome>();
  let responsesLeft = budget.responses;
  const ingestMutex = pLimit(1);

  const send = async (request: PullRequest): Promise<PullStep> => {
    const { peer, cursorNs } = request;
    const response = await nara.mesh.client.fetchEvents(peer, toSyncOptions(query, cursorNs));
    if (!response.ok) {
      const { type, status } = response.error;
      const isTemporary = ["unreachable", "timeout", "busy"].includes(type) || isOverloaded(status);
      return { outcome: isTemporary ? "silent" : "failed" };
    }
    const { events, ids, drops } = response.value;
    // A page may exceed its size, because it includes all events with the same timestamp as its
    // last one.
    const maxEvents = query.size + (query.mode === "page" ? maxSyncEvents : 0);
    if (ids.length > maxEvents) return { outcome: "failed" };
    for (const [reason, count] of drops) nara.drops.count(reason, count);
    // Only a changes feed offers service events, and its subscriber checks their authors.
    const requested = events.filter(({ kind }) => kind !== "service");
    const chosen = (await hooks.select?.(requested, peer)) ?? requested;
    const result = await ingestMutex(() =>
      nara.ingestion.ingest(chosen, { path: "sync", from: peer }),
    );
    hooks.onIngested?.(result, peer);
    return stepAfter(query, request, response.value, result);
  };

  const work = async (): Promise<void> => {
    while (responsesLeft > 0 && !hooks.isEnough?.()) {
      const request = waiting.shift();
      if (request === undefined) return;
      responsesLeft--;
      // Insert the entry before sending, so that the map's order is that of the peer list.
      outcomes.set(request.peer, "silent");
      const { outcome, next } = await send(request);
      outcomes.set(request.peer, outcome);
      if (next !== undefined) waiting.push(next);
      if (outcome === "silent" || outcome === "failed") {
        responsesLeft++;
        waiting.unshift(...spares.splice(0, 1));
      }
    }
  };

  await Promise.all(Array.from({ length: budget.parallel }, work));
  return outcomes;
}

function toSyncOptions(query: PullQuery, cursorNs: bigint): SyncOptions {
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
  response: SyncResponse,
  { dropped }: IngestionResult,
): PullStep {
  const cursorNs = mode === "page" ? cursorAfter(response, request.cursorNs) : undefined;
  if (cursorNs !== undefined) return { outcome: "partial", next: { ...request, cursorNs } };
  // A sample with fewer than `size` events is still full if the peer truncated it at its byte
  // limit. The peer signals that with a cursor.
  const isFullSample =
    mode === "sample" && (response.ids.length === size || response.nextCursor !== undefined);
  if (!isFullSample) return { outcome: "complete" };
  const isMostlyNew = 2 * (dropped.get("duplicate") ?? 0) < response.ids.length;
  return isMostlyNew ? { outcome: "partial", next: request } : { outcome: "partial" };
}
