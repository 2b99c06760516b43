/**
 * Reads one peer's changes feed (sync/changes.ts), and fetches the events that this nara lacks.
 *
 * Invariants:
 * - The cursor passes an event only after it has been received. Each event is thus offered once, and
 *   what this nara ignores or forgets is not fetched again.
 * - The exception is an event that was dropped for want of a key. When that key arrives, and again
 *   when it is proven, the cursor returns to the event.
 * - A poll takes bounded time and work, whatever the peer sends.
 */
import { isTrustedTier } from "../../base/tiers.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import {
  type ChangesRequest,
  type FeedCursor,
  initialCursor,
  isInteraction,
} from "../../sync/changes.ts";
import { fetchKeys, findMissingKeys, maxMissingKeys, pinAuthors } from "./missing-keys.ts";
import { jobs, kindsAboutLives } from "./policy.ts";
import { type PullHooks, type RunJob, respondingPeers } from "./pull.ts";

export interface FeedReader {
  /**
   * Fetches what is new, and resolves with false if a request failed. Concurrent calls share one
   * poll.
   */
  poll(): Promise<boolean>;
  /** Returns whether the peer had more events when the last poll ended. */
  isBehind(): boolean;
}

export interface FeedReaderDeps extends Required<Pick<PullHooks, "onIngested">> {
  readonly nara: ServiceContext;
  readonly run: RunJob;
  /** Returns which events this nara wants to be offered. */
  filter(): Omit<ChangesRequest, "cursor">;
}

/** The events that were dropped for want of keys. */
interface SkippedEvents {
  /** The first page with such an event. */
  readonly cursor: FeedCursor;
  /** The owners of the keys. */
  readonly names: readonly string[];
  /** The owners who had no key at all, so that even a provisional one is worth a try. */
  readonly keyless: readonly string[];
}

/** A poll ends after this time or at the end of its budget, and the next continues from there. */
const maxPollMs = 30_000;
/** The budget counts pages of ids. Fetching their events can cost as much as many such pages. */
const pollBudget = { trusted: 200, untrusted: 20, costOfFetch: 10 };

export function createFeedReader(
  { nara, run, filter, onIngested }: FeedReaderDeps,
  peer: string,
): FeedReader {
  const { clock, keyring, ledger } = nara;
  let cursor = initialCursor;
  let skipped: SkippedEvents | undefined;
  let hasMore = false;
  let activePoll: Promise<boolean> | undefined;

  /** A replayed newspaper can pin a name provisionally to a wrong key, which verifies nothing. */
  const provenKeys = {
    keyOf: (name: string) => (keyring.isProven(name) ? keyring.keyOf(name) : undefined),
  };

  const hasBetterKey = (name: string): boolean =>
    skipped?.keyless.includes(name) ? keyring.keyOf(name) !== undefined : keyring.isProven(name);

  /** Several naras can sign the same observation, and the peer's copy may be better attested. */
  const isWanted = (id: string): boolean =>
    ledger.trustOf(id)?.proof !== "proven" ||
    (ledger.get(id)?.kind === "observation" && !ledger.isTrusted(id));

  /** Fetches events and their keys. Returns false if a request failed. */
  const fetchListed = async (ids: readonly string[]): Promise<boolean> => {
    let received: readonly SyncEvent[] = [];
    let missingKeys: readonly string[] = [];
    let hasFetchedKeys = false;
    const pulled = await run(jobs.listed(ids), [peer], {
      onIngested,
      async select(events) {
        if (!(await pinAuthors(nara, events, peer))) return [];
        received = events;
        missingKeys = findMissingKeys(keyring, events);
        hasFetchedKeys = await fetchKeys(run, missingKeys, peer);
        return events;
      },
    });
    const dropped = received.filter(({ id }) => isWanted(id));
    const unproven = findMissingKeys(provenKeys, dropped);
    if (unproven.length > 0) {
      // Include the keys that have just been fetched, so that the next poll asks for the rest.
      const owners = new Set([...missingKeys, ...unproven, ...(skipped?.names ?? [])]);
      const names = [...owners].slice(0, maxMissingKeys);
      const hadNoKey = new Set([...missingKeys, ...(skipped?.keyless ?? [])]);
      const keyless = names.filter((name) => hadNoKey.has(name));
      skipped = { cursor: skipped?.cursor ?? cursor, names, keyless };
    }
    return hasFetchedKeys && respondingPeers(pulled).length > 0;
  };

  const readPages = async (): Promise<boolean> => {
    if (skipped?.names.some(hasBetterKey)) [cursor, skipped] = [skipped.cursor, undefined];
    const deadlineMs = clock.monotonicMs() + maxPollMs;
    let budget = isTrustedTier(nara.trust.tierOf(peer)) ? pollBudget.trusted : pollBudget.untrusted;
    while (budget > 0 && clock.monotonicMs() < deadlineMs) {
      const changes = await nara.mesh.client.fetchChanges(peer, { ...filter(), cursor });
      if (!changes.ok) return false;
      const ids = changes.value.ids?.filter(isWanted) ?? [];
      if (ids.length > 0 && !(await fetchListed(ids))) return false;
      cursor = changes.value.cursor;
      hasMore = changes.value.has_more;
      if (!hasMore) break;
      budget -= ids.length > 0 ? pollBudget.costOfFetch : 1;
    }
    return true;
  };

  return {
    isBehind: () => hasMore,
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
