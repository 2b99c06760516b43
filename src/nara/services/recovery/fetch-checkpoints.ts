/**
 * Fetches checkpoints from neighbours, page by page, until five neighbours have sent some. The
 * number of neighbours, the pages and the time are limited, so that a neighbour with endless
 * pages cannot block the recovery. (docs/reference/protocol/mesh-runtime-checkpoints.md §5, Boot sync; Weaknesses, endless
 * cursor)
 */
import { maxSyncEvents } from "../../base/limits.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { cursorAfter } from "../../sync/sync-response.ts";
import { isMostlyForged } from "./memory-sources.ts";
import { retryOnTransportError } from "./retry-on-transport-error.ts";

export interface FetchCheckpointsParts {
  readonly nara: Pick<ServiceContext, "mesh" | "take" | "clock" | "after">;
  /** Names of the neighbours, in the order in which they are asked. */
  readonly names: readonly string[];
  onTaken(name: string, added: number): void;
  /** A neighbour has sent forged checkpoints, or has never reached the end. */
  onGivenUp(name: string): void;
}

/** Neighbours that must have sent some checkpoints (§5). */
const enoughSources = 5;
/**
 * Largest number of neighbours that are asked. If nobody has checkpoints, the reference asks all
 * neighbours. Each nara that starts would then send requests to all others.
 */
const maxAsked = 20;
/** Checkpoints in one page (§5). */
const pageSize = 1000;
/**
 * A page also contains all events with the same time as its last event (docs/reference/differences.md, Lists
 * of events).
 */
const maxEventsOfPage = pageSize + maxSyncEvents;
/**
 * With one checkpoint a day for each of 500 naras, this is enough for two months. Other neighbours
 * send the rest.
 */
const maxPages = 30;
/**
 * Time for all pages of one neighbour, including two pauses after lost connections. At the
 * reference's 10 s for each page, half of the pages are read in this time.
 */
const maxDurationMs = 300_000;

/**
 * Ends when enough neighbours have sent checkpoints, or enough were asked.
 *
 * @returns whether some checkpoints could not be verified, because the id of a nara in them is
 * unknown
 */
export async function fetchCheckpoints(parts: FetchCheckpointsParts): Promise<boolean> {
  let sources = 0;
  let hasUnknownIds = false;
  for (const name of parts.names.slice(0, maxAsked)) {
    if (sources === enoughSources) break;
    const pages = await fetchAllPages(name, parts);
    if (pages.isGivenUp) parts.onGivenUp(name);
    else if (pages.count > 0) sources++;
    hasUnknownIds ||= pages.hasUnknownIds;
  }
  return hasUnknownIds;
}

interface PagesResult {
  /** Number of received checkpoints. */
  readonly count: number;
  /** The neighbour never reached its last page, or sent mostly forged checkpoints. */
  readonly isGivenUp: boolean;
  readonly hasUnknownIds: boolean;
}

async function fetchAllPages(name: string, parts: FetchCheckpointsParts): Promise<PagesResult> {
  const byCursor = await readPages(name, parts, pagesByCursor);
  const needsNoFallback = byCursor.count > 0 || byCursor.isGivenUp;
  return needsNoFallback ? byCursor : readPages(name, parts, pagesByOffset);
}

/** Reads pages until the last one. */
async function readPages(
  name: string,
  parts: FetchCheckpointsParts,
  createReader: (name: string, parts: FetchCheckpointsParts) => PageReader,
): Promise<PagesResult> {
  const { nara } = parts;
  const readPage = createReader(name, parts);
  const endMs = nara.clock.monotonicMs() + maxDurationMs;
  let count = 0;
  let hasUnknownIds = false;
  for (let pages = 0; pages < maxPages && nara.clock.monotonicMs() < endMs; pages++) {
    const page = await readPage();
    if (page === undefined) return { count, isGivenUp: false, hasUnknownIds };
    const taken = await nara.take(page.events, { path: "sync", from: name });
    parts.onTaken(name, taken.added);
    if (isMostlyForged(taken)) return { count: 0, isGivenUp: true, hasUnknownIds };
    hasUnknownIds ||= unknownIdReasons.some((reason) => taken.dropped.has(reason));
    count += page.events.length;
    if (page.isLast) return { count, isGivenUp: false, hasUnknownIds };
  }
  return { count, isGivenUp: true, hasUnknownIds };
}

/** Why a checkpoint cannot be verified until newspapers or guides have told more about its voters. */
const unknownIdReasons = ["unknown_subject", "unknown_voter", "untrusted_voters"] as const;

interface Page {
  readonly events: readonly SyncEvent[];
  readonly isLast: boolean;
}

/** Reads the next page; undefined if there is no valid answer. */
type PageReader = () => Promise<Page | undefined>;

const pagesByCursor = (name: string, { nara }: FetchCheckpointsParts): PageReader => {
  let cursorNs = 0n;
  return async () => {
    const question = { mode: "page", kinds: ["checkpoint"], pageSize, cursorNs } as const;
    const answer = await retryOnTransportError(nara, () =>
      nara.mesh.client.fetchEvents(name, question),
    );
    if (!answer.ok || answer.value.ids.length > maxEventsOfPage) return undefined;
    const next = cursorAfter(answer.value, cursorNs);
    cursorNs = next ?? cursorNs;
    return { events: answer.value.events, isLast: next === undefined };
  };
};

const pagesByOffset = (name: string, { nara }: FetchCheckpointsParts): PageReader => {
  let offset = 0;
  return async () => {
    const answer = await retryOnTransportError(nara, () =>
      nara.mesh.client.fetchCheckpoints(name, pageSize, offset),
    );
    if (!answer.ok || answer.value.ids.length > maxEventsOfPage) return undefined;
    const { events, ids, hasMore } = answer.value;
    offset += ids.length;
    return { events, isLast: !hasMore || ids.length === 0 };
  };
};
