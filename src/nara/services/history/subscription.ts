/**
 * A subscription to one peer's changes feed (sync/changes.ts): the only way in which our naras fetch
 * each other's history.
 *
 * Invariants:
 * - The cursor passes an event once it has been received. Each event is thus offered once, and what
 *   this nara rejects, ignores or forgets is not fetched again.
 * - The exception is an event for which this nara had no key, or a key that does not verify it. When
 *   that name gets a new key, the cursor returns to the event, and until it has, the feed has not ended.
 * - Checkpoints are offered anew each time that their end has been reached.
 * - A poll takes bounded time and work, whatever the peer sends.
 */

import pLimit from "p-limit";
import { isTrustedTier } from "../../base/tiers.ts";
import { isSigned, namesIn, type SyncEvent } from "../../events/sync-event.ts";
import type { PeerResult } from "../../mesh/client.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import {
  type FeedCursor,
  type FeedFilter,
  type FeedPart,
  type FeedResponse,
  initialCursor,
  maxChanges,
} from "../../sync/changes.ts";
import { unpackEvents } from "../../sync/packed-events.ts";
import type { IngestionResult } from "../../trust/list-ingestion.ts";
import { fetchGreetings, findMissingKeys, maxMissingKeys } from "./missing-keys.ts";
import { pinAuthors } from "./name-owners.ts";

/** `behind` means that the peer has responded, and that the next poll continues. */
export type PollOutcome = "ended" | "behind" | "failed";

export interface PollOptions {
  /** Whether this nara lacks nearly all events, so that a round of ids would be wasted. */
  readonly bodies?: boolean;
  /** Whether somebody is waiting for the end, which allows as many pages as the ledger can hold. */
  readonly isAwaited?: boolean;
}

export interface Subscription {
  /** Fetches what is new in these parts. Concurrent polls run in turn. */
  poll(parts: readonly FeedPart[], options?: PollOptions): Promise<PollOutcome>;
  /** Returns whether the peer has responded, but has yet to supply the end of one of these parts. */
  isBehind(parts: readonly FeedPart[]): boolean;
  /** Returns what the peer has said that it stores, or undefined before its first response. */
  interests(): readonly string[] | undefined;
  /** Returns the names in which the peer has offered interactions or service events that this nara's key does not verify. */
  disputedNames(): readonly string[];
}

export interface SubscriptionDeps {
  readonly nara: ServiceContext;
  filter(): FeedFilter;
  /** Returns false while the server has yet to say which key owns the name. */
  isChecked(name: string): boolean;
  /** Resolves when the keys that are already on their way have arrived. */
  keysArrived(): Promise<unknown>;
  /** Called for each valid response, even an empty one. */
  onIngested(result: IngestionResult, peer: string): void;
  isStopped(): boolean;
}

/** The events that this nara could not verify. */
interface SkippedEvents {
  /** The first page with such an event. */
  readonly cursor: FeedCursor;
  /** The key that this nara had for each name concerned, up to `maxMissingKeys`. */
  readonly keys: Map<string, string | undefined>;
  /** Set if there were too many names, so that any new key is worth a try: the keyring's size. */
  keyCount?: number;
}

/** The next page of a poll, if it is already on its way. */
interface ReadAhead {
  page: PeerResult<FeedResponse> | undefined;
}

const eventParts = ["own", "latest", "older", "post"] as const;
/** A poll ends after this time or this many requests, and the next continues from there. */
const maxPollMs = 30_000;
const requestsPerPoll = { trusted: 20, untrusted: 4 };
/** Pages shrink after each timeout, down to this size, and grow again after each quick response. */
const minPageSize = 50;
/** A page of twice the size would still arrive well within the timeout of a request. */
const quickResponseMs = 3000;

export function createSubscription(deps: SubscriptionDeps, peer: string): Subscription {
  const { nara, isChecked } = deps;
  const { clock, keyring, ledger, mesh } = nara;
  const mutex = pLimit(1);
  let cursor = initialCursor;
  /** The cursor from which the latest page was read. */
  let pageStart = initialCursor;
  /** The ids in the latest page whose events have yet to be fetched. */
  let listed: readonly string[] = [];
  /** The parts whose end has not been reached since the subscription began, or since their latest page. */
  const unfinished = new Set<FeedPart>();
  let needsPage = false;
  let limit = maxChanges;
  /** The further requests that all awaited polls together may send. */
  let spareRequests = Math.ceil((4 * ledger.capacity) / maxChanges);
  let skipped: SkippedEvents | undefined;
  let interests: readonly string[] | undefined;
  const disputedNames = new Set<string>();

  /** Several naras can sign the same observation, and the peer's copy may be better attested. */
  const isWanted = (id: string): boolean =>
    (ledger.trustOf(id)?.proof !== "proven" && nara.ignoredEvents.get(id) === undefined) ||
    (ledger.get(id)?.kind === "observation" && !ledger.isTrusted(id));

  const hasNewKey = ({ keys, keyCount = keyring.size }: SkippedEvents): boolean =>
    keyCount !== keyring.size ||
    [...keys].some(([name, key]) => (keyring.keyOf(name) ?? key) !== key);

  const mayReturn = (): boolean =>
    skipped !== undefined && (hasNewKey(skipped) || ![...skipped.keys.keys()].every(isChecked));

  /** Verifies and stores events, after fetching their authors' keys. Returns false if a request failed. */
  const receive = async (events: readonly SyncEvent[]): Promise<boolean> => {
    await deps.keysArrived();
    const keyCount = keyring.size;
    if (!(await pinAuthors(nara, events, peer))) return false;
    const missing = findMissingKeys(nara, events);
    const hasKeys = await fetchGreetings(nara, missing, peer);
    const usedKeys = new Map(events.flatMap(namesIn).map((name) => [name, keyring.keyOf(name)]));
    const result = await nara.ingestion.ingest(events, { path: "sync", from: peer });
    deps.onIngested(result, peer);
    const dropped = events.filter(({ id }) => isWanted(id));
    // What counts is the key at the time of verification, because one may have arrived since.
    const keyless = result.dropped.has("unknown_sender")
      ? dropped.filter((event) => isSigned(event) && usedKeys.get(event.emitter) === undefined)
      : [];
    const authors = [...result.disputed, ...keyless].map(({ emitter }) => emitter);
    for (const name of new Set([...authors, ...findMissingKeys(nara, dropped)])) {
      skipped ??= { cursor: pageStart, keys: new Map() };
      // One request fetches a limited number of keys, so the next poll may have to ask for the rest.
      if (Math.max(skipped.keys.size, missing.length) >= maxMissingKeys)
        skipped.keyCount ??= keyCount;
      else if (!skipped.keys.has(name)) skipped.keys.set(name, usedKeys.get(name));
    }
    // Greetings and reports under a disputed name are only bookkeeping, which no reader misses.
    for (const { kind, emitter } of result.disputed)
      if ((kind === "social" || kind === "service") && disputedNames.size < maxMissingKeys)
        disputedNames.add(emitter);
    return hasKeys;
  };

  const adaptLimit = async <Value>(request: PeerResult<Value>): PeerResult<Value> => {
    const sentAtMs = clock.monotonicMs();
    const response = await request;
    if (!response.ok && response.error.type === "timeout")
      limit = Math.max(minPageSize, Math.floor(limit / 4));
    if (response.ok && clock.monotonicMs() - sentAtMs < quickResponseMs)
      limit = Math.min(maxChanges, 2 * limit);
    return response;
  };

  const readPage = async (
    parts: readonly FeedPart[],
    bodies: boolean,
    ahead: ReadAhead,
  ): Promise<boolean> => {
    const request = (from: FeedCursor) =>
      adaptLimit(
        mesh.client.readFeed(peer, { filter: deps.filter(), cursor: from, parts, limit, bodies }),
      );
    const page = await (ahead.page ?? request(cursor));
    ahead.page = undefined;
    if (!page.ok) return false;
    const events = unpackEvents(page.value.events);
    if (page.value.has_more && !events.length && !page.value.ids?.length) return false;
    // The link stays busy while this page is verified.
    if (bodies && page.value.has_more) ahead.page = request(page.value.cursor);
    const { epoch, start, window_time } = page.value.cursor;
    pageStart = epoch === cursor.epoch ? cursor : { ...initialCursor, epoch, start, window_time };
    interests = page.value.interests ?? [];
    for (const part of epoch === cursor.epoch ? parts : [...parts, ...eventParts])
      unfinished.add(part);
    if (!(await receive(events))) return false;
    ({ cursor, has_more: needsPage } = page.value);
    listed = page.value.ids?.filter(isWanted) ?? [];
    return true;
  };

  const fetchListed = async (): Promise<boolean> => {
    const keys = listed.slice(0, limit);
    const found = await adaptLimit(mesh.client.lookUpEvents(peer, { greetings: false, keys }));
    if (!found.ok) return false;
    const events = unpackEvents(found.value.events);
    if (!(await receive(events))) return false;
    listed = listed.slice(Math.max(1, found.value.handled));
    // If a listed event has just been replaced, its successor is on the next page.
    needsPage ||= events.length < found.value.handled;
    return true;
  };

  const isBehind: Subscription["isBehind"] = (parts) => parts.some((part) => unfinished.has(part));

  const poll: Subscription["poll"] = async (parts, { bodies = false, isAwaited } = {}) => {
    // Read to the end first, so that returning cannot keep this nara from the latest events.
    if (skipped && !isBehind(parts) && hasNewKey(skipped)) {
      [cursor, skipped] = [skipped.cursor, undefined];
      disputedNames.clear();
    }
    const deadlineMs = clock.monotonicMs() + maxPollMs;
    let requests =
      requestsPerPoll[isTrustedTier(nara.trust.tierOf(peer)) ? "trusted" : "untrusted"];
    const ahead: ReadAhead = { page: undefined };
    for (needsPage = true; needsPage || listed.length > 0; ) {
      const mayRequest = requests-- > 0 || (isAwaited && spareRequests-- > 0);
      if (!mayRequest || clock.monotonicMs() >= deadlineMs) return "behind";
      if (
        deps.isStopped() ||
        !(await (listed.length > 0 ? fetchListed() : readPage(parts, bodies, ahead)))
      )
        return "failed";
    }
    for (const part of parts) unfinished.delete(part);
    if (parts.includes("checkpoints")) cursor = { ...cursor, checkpoints: 0 };
    return mayReturn() ? "behind" : "ended";
  };

  return {
    poll: (parts, options) => mutex(poll, parts, options),
    isBehind,
    interests: () => interests,
    disputedNames: () => [...disputedNames],
  };
}
