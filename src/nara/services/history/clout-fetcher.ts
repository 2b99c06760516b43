/** Fetches interactions, such as teases, which determine clout, on demand. */

import { secondsOf } from "../../base/nanoseconds.ts";
import { retry, waitAtMost } from "../../base/retry.ts";
import { mentionsOf, type SyncEvent } from "../../events/sync-event.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { isInteraction, maxChanges } from "../../sync/changes.ts";
import type { AntiEntropy } from "./anti-entropy.ts";
import type { Fetcher } from "./fetcher.ts";
import type { PlazaExchange } from "./plaza-exchange.ts";
import { type PullHooks, respondingPeers } from "./pull.ts";
import { jobs } from "./pull-jobs.ts";

interface CloutFetcherDeps {
  readonly nara: ServiceContext;
  readonly fetcher: Fetcher;
  readonly plaza: PlazaExchange;
  readonly antiEntropy: AntiEntropy;
  /** Reads the interactions of the bootstrap peers from the beginning, without a window. */
  readonly wholeFeed: AntiEntropy;
  /** Resolves when the initial history has arrived. */
  readonly loaded: Promise<void>;
}

/** Retries until a neighbour has responded. */
const backoff = { firstMs: 5000, maxMs: 60_000 };
/** How many neighbours are queried over the plaza. */
const peersOnPlaza = 12;
/**
 * How long to wait on the plaza for the first response, and then for the rest. Later responses are
 * still ingested.
 */
const plazaTimeoutsMs = { first: 60_000, others: 3000 };

/** How long a user waits for the initial history. */
const loadTimeoutMs = 10_000;

export function createCloutFetcher(deps: CloutFetcherDeps) {
  const { nara, fetcher, plaza, antiEntropy, wholeFeed } = deps;
  const { me, settings } = nara;
  const { run, withKeys, onlineNames, rankPeers, isGoNara, needsWholeHistory } = fetcher;

  let hasWindow = false;
  const windowArrived = deps.loaded.then(() => (hasWindow = true));
  /** Before its window has arrived, a page knows neither who lives in the village nor their clout. */
  const waitForWindow = async (): Promise<boolean> => {
    if (!hasWindow && !needsWholeHistory()) await waitAtMost(nara, loadTimeoutMs, windowArrived);
    return hasWindow || needsWholeHistory();
  };

  /** Selects the events that affect any nara's clout, and those that were left for this nara. */
  const cloutHooks: PullHooks = {
    select(events, peer) {
      const nowS = secondsOf(nara.clock.nowNs());
      const isWanted = (event: SyncEvent): boolean =>
        nara.projections.clout.contributionOf(event, nowS) !== undefined ||
        (isInteraction(event) && mentionsOf(event).includes(me.name));
      return withKeys(events.filter(isWanted), peer);
    },
  };

  /** Requests clout events over the plaza. Returns whether any neighbour responded. */
  const fetchCloutOnPlaza = async (): Promise<boolean> => {
    if (settings.preferences.readOnly) return false;
    const responses = onlineNames()
      .slice(0, peersOnPlaza)
      .map(
        (name) =>
          new Promise<void>((resolve) => plaza.requestEvents([name], [me.name, name], resolve)),
      );
    let hasResponse = false;
    const first = Promise.race(responses).then(() => (hasResponse = true));
    await waitAtMost(nara, plazaTimeoutsMs.first, first);
    await waitAtMost(nara, plazaTimeoutsMs.others, Promise.all(responses));
    return hasResponse;
  };

  /**
   * Fetches the events that affect this nara's clout, and then those that affect any nara's
   * clout. Returns whether any neighbour responded to the first request.
   */
  const fetchClout = async (): Promise<boolean> => {
    await waitForWindow();
    const peers = rankPeers();
    // Without reachable peers, fall back to the plaza. A nara that relies on bootstrap peers
    // waits for its mesh connection instead.
    if (peers.length === 0 && needsWholeHistory()) return fetchCloutOnPlaza();
    const responders = respondingPeers(await run(jobs.interactions([me.name]), peers, cloutHooks));
    // If this nara fetches the whole history, the recovery and the feeds already cover our naras.
    if (needsWholeHistory())
      await run(jobs.interactions([]), responders.filter(isGoNara), cloutHooks);
    else await antiEntropy.pollNow();
    return responders.length > 0;
  };

  let hasReadWholeFeed = false;
  /** The naras whose interactions from before the window have been fetched. */
  const completed = new Set<string>();
  nara.keyring.onKeyForgotten((name) => completed.delete(name));
  /** A window that has cut something off was full, but some of its events may have been dropped. */
  const minCutWindow = maxChanges / 2;
  const hasAllClout = (): boolean =>
    hasReadWholeFeed ||
    needsWholeHistory() ||
    (hasWindow && nara.ledger.newest(minCutWindow, isInteraction).length < minCutWindow);

  return {
    /** Returns false if a page's window may have cut off the older clout of other naras. */
    hasAllClout,
    /**
     * Fetches the interactions from before the window, and resolves with whether that has succeeded.
     * In an old village they take a few megabytes, so call it only to compare naras.
     */
    async fetchAllClout(): Promise<boolean> {
      if (!(await waitForWindow())) return false;
      if (!hasAllClout() && (await wholeFeed.readAll())) hasReadWholeFeed = true;
      return hasAllClout();
    },
    /**
     * Fetches another nara's interactions from before the window, and resolves with whether its
     * clout is now complete.
     */
    async fetchCloutOf(name: string): Promise<boolean> {
      await waitForWindow();
      if (hasAllClout() || completed.has(name)) return true;
      const peers = antiEntropy.bestPeers();
      const pulled = await run(jobs.interactions([name]), peers, cloutHooks);
      if (peers.length > 0 && respondingPeers(pulled).length === peers.length) completed.add(name);
      return completed.has(name);
    },
    /**
     * Fetches all interactions of this nara, including those that were left for it while it was
     * away, and the latest events that affect the clout of other naras. Retries until a peer responds.
     */
    fetchOwnClout: () => retry(fetchClout, { ...backoff, clock: nara }),
    /**
     * Fetches the events that affect this nara's clout since `sinceNs` (Unix nanoseconds),
     * without retries.
     */
    fetchCloutNews: (sinceNs: bigint) =>
      run(jobs.interactions([me.name], sinceNs), rankPeers(), cloutHooks),
  };
}
