/**
 * Reads one peer's changes feed (sync/changes.ts), and fetches the events that this nara lacks.
 *
 * Invariants:
 * - The cursor passes an event once it has been received. Each event is thus offered once, and what
 *   this nara rejects, ignores or forgets is not fetched again.
 * - The exception is an event for which this nara had no key, or a key that does not verify it. When
 *   that name gets a new key, the cursor returns to the event, and until it has, a poll does not succeed.
 * - A poll takes bounded time and work, whatever the peer sends.
 */
import { isTrustedTier } from "../../base/tiers.ts";
import { namesIn, type SyncEvent } from "../../events/sync-event.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import {
  type ChangesRequest,
  type FeedCursor,
  initialCursor,
  isInteraction,
} from "../../sync/changes.ts";
import { fetchKeys, findMissingKeys, maxMissingKeys, restoreKeys } from "./missing-keys.ts";
import { pinAuthors } from "./name-owners.ts";
import { type PullHooks, type RunJob, respondingPeers } from "./pull.ts";
import { jobs, kindsAboutLives } from "./pull-jobs.ts";

export interface FeedReader {
  /**
   * Fetches what is new. Resolves with false if a request failed, or if the cursor may have to return,
   * because a key has changed or the server has yet to check it. Concurrent calls share one poll.
   */
  poll(): Promise<boolean>;
  /** Returns whether the peer had more events when the last poll ended, or the cursor may return. */
  isBehind(): boolean;
  /** Returns whether the peer has said that it does not store all requested kinds. */
  lacksKinds(): boolean;
  /** Returns the names in which the peer has offered interactions or service events that this nara's key does not verify. */
  disputedNames(): readonly string[];
}

export interface FeedReaderDeps extends Required<Pick<PullHooks, "onIngested">> {
  readonly nara: ServiceContext;
  readonly run: RunJob;
  /** Returns false while the server has yet to say which key owns the name. */
  isChecked(name: string): boolean;
  /** Returns which events this nara wants to be offered. */
  filter(): Omit<ChangesRequest, "cursor">;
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

/** A poll ends after this time or at the end of its budget, and the next continues from there. */
const maxPollMs = 30_000;
/** The budget counts pages of ids. Fetching their events can cost as much as many such pages. */
const pollBudget = { trusted: 200, untrusted: 20, costOfFetch: 10 };

export function createFeedReader(
  { nara, run, filter, isChecked, onIngested }: FeedReaderDeps,
  peer: string,
): FeedReader {
  const { clock, keyring, ledger } = nara;
  let cursor = initialCursor;
  let skipped: SkippedEvents | undefined;
  const disputedNames = new Set<string>();
  let hasMore = false;
  let lacksKinds = false;
  let activePoll: Promise<boolean> | undefined;

  /** Several naras can sign the same observation, and the peer's copy may be better attested. */
  const isWanted = (id: string): boolean =>
    ledger.trustOf(id)?.proof !== "proven" ||
    (ledger.get(id)?.kind === "observation" && !ledger.isTrusted(id));

  const hasNewKey = ({ keys, keyCount = keyring.size }: SkippedEvents): boolean =>
    keyCount !== keyring.size ||
    [...keys].some(([name, key]) => (keyring.keyOf(name) ?? key) !== key);

  const mayReturn = (): boolean =>
    skipped !== undefined && (hasNewKey(skipped) || ![...skipped.keys.keys()].every(isChecked));

  /** Fetches events and their keys. Returns the number of events, or undefined if a request failed. */
  const fetchListed = async (ids: readonly string[]): Promise<number | undefined> => {
    const keyCount = keyring.size;
    let received: readonly SyncEvent[] = [];
    let usedKeys: ReadonlyMap<string, string | undefined> = new Map();
    let hasFetchedKeys = false;
    let disputed: readonly SyncEvent[] = [];
    const pulled = await run(jobs.listed(ids), [peer], {
      async select(events) {
        if (!(await pinAuthors(nara, events, peer))) return [];
        received = events;
        restoreKeys(nara, events);
        hasFetchedKeys = await fetchKeys(run, findMissingKeys(keyring, events), peer);
        usedKeys = new Map(events.flatMap(namesIn).map((name) => [name, keyring.keyOf(name)]));
        return events;
      },
      onIngested(result) {
        ({ disputed } = result);
        onIngested(result, peer);
      },
    });
    const dropped = received.filter(({ id }) => isWanted(id));
    const names = new Set([
      ...disputed.map(({ emitter }) => emitter),
      ...findMissingKeys(keyring, dropped),
    ]);
    for (const name of names) {
      skipped ??= { cursor, keys: new Map() };
      if (skipped.keys.size >= maxMissingKeys) skipped.keyCount ??= keyCount;
      else if (!skipped.keys.has(name)) skipped.keys.set(name, usedKeys.get(name));
    }
    // Greetings and reports under a disputed name are only bookkeeping, which no reader misses.
    for (const { kind, emitter } of disputed)
      if ((kind === "social" || kind === "service") && disputedNames.size < maxMissingKeys)
        disputedNames.add(emitter);
    // One request fetches a limited number of keys, so the next poll may have to ask for the rest.
    if (skipped && usedKeys.size > maxMissingKeys && names.size > 0) skipped.keyCount ??= keyCount;
    return hasFetchedKeys && respondingPeers(pulled).length > 0 ? received.length : undefined;
  };

  const readPages = async (): Promise<boolean> => {
    // Read to the end first, so that returning cannot keep this nara from the latest events.
    if (skipped && !hasMore && hasNewKey(skipped)) {
      [cursor, skipped] = [skipped.cursor, undefined];
      disputedNames.clear();
    }
    const deadlineMs = clock.monotonicMs() + maxPollMs;
    let budget = isTrustedTier(nara.trust.tierOf(peer)) ? pollBudget.trusted : pollBudget.untrusted;
    while (budget > 0 && clock.monotonicMs() < deadlineMs) {
      const changes = await nara.mesh.client.fetchChanges(peer, { ...filter(), cursor });
      if (!changes.ok) return false;
      const ids = changes.value.ids?.filter(isWanted) ?? [];
      const fetched = ids.length > 0 ? await fetchListed(ids) : 0;
      if (fetched === undefined) return false;
      ({ cursor, lacks_kinds: lacksKinds } = changes.value);
      // If a listed event has just been replaced, its successor is on the next page.
      hasMore = changes.value.has_more || fetched < ids.length;
      if (!hasMore) break;
      budget -= ids.length > 0 ? pollBudget.costOfFetch : 1;
    }
    return hasMore || !mayReturn();
  };

  return {
    isBehind: () => hasMore || mayReturn(),
    lacksKinds: () => lacksKinds,
    disputedNames: () => [...disputedNames],
    poll() {
      activePoll ??= readPages().finally(() => {
        activePoll = undefined;
      });
      return activePoll;
    },
  };
}

/** Returns the filter for the events of the built-in kinds. */
export function builtInFilterOf({
  me,
  identity,
  ledger,
  trust,
}: ServiceContext): Omit<ChangesRequest, "cursor"> {
  const { signsReports, fetchesWholeHistory } = trust.policy();
  const lifeKinds = kindsAboutLives.filter((kind) => kind !== "observation" || signsReports);
  // A full ledger would evict an even older interaction at once.
  const [oldest] = ledger.count() < ledger.capacity ? [] : ledger.since(0n, 1, isInteraction);
  return {
    kinds: ["social", ...lifeKinds],
    personality: identity.personality,
    window: !fetchesWholeHistory && trust.tierOf(me.name) !== "bootstrap",
    since_time: oldest?.tsNs ?? 0n,
    service_kinds: null,
  };
}
