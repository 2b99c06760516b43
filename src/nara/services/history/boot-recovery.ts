/** Recovers a nara's history at startup: it finds a peer, fetches events, and then checkpoints. */

import { createListeners, detach } from "../../base/listeners.ts";
import { retry, sleep, waitAtMost } from "../../base/retry.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { countUnprovedCheckpoints } from "../../trust/checkpoint-proof.ts";
import type { Presence } from "../presence/presence.ts";
import { type AntiEntropy, findPrimaryResident } from "./anti-entropy.ts";
import { type Fetcher, feedBackoff } from "./fetcher.ts";
import type { PlazaExchange } from "./plaza-exchange.ts";
import type { PullHooks } from "./pull.ts";
import { fetchWholeHistory, fromOnePeer, jobs } from "./pull-jobs.ts";
import type { ServiceEventSync } from "./service-events.ts";

/** The progress of the recovery at startup, for the page. */
export interface RecoveryView {
  /** The number of new, verified events. */
  readonly eventCount: number;
  /** The names of the neighbours that have responded. */
  readonly sources: readonly string[];
}

type RecoveryState = "searching" | "fetching" | "recovered";

interface RecoveryDeps {
  readonly nara: ServiceContext;
  readonly presence: Presence;
  readonly fetcher: Fetcher;
  readonly plaza: PlazaExchange;
  readonly antiEntropy: AntiEntropy;
  readonly serviceEvents: ServiceEventSync;
  /** Resolves with whether the bootstrap peers have listed the naras that they know. */
  fetchAcquaintances(): Promise<boolean>;
}

const backoffs = {
  /** Polls at startup until a neighbour is reachable. */
  search: { firstMs: 250, maxMs: 2000 },
  /** Fetches checkpoints again while the ids of some voters are unknown. */
  checkpoints: { firstMs: 60_000, maxRetries: 5 },
};
const startupMs = {
  /** The longest wait for this nara's hey_there, which cannot be sent while the plaza is down. */
  heyThere: 30_000,
  /** The time that peers need to learn this nara's key from its hey_there. */
  keySpread: { amongPeers: 1000, toResidents: 250 },
  /** The time in which all howdys arrive, and with them the best sources of history. */
  howdys: 6000,
  /** The wait for a reachable peer, after which events are requested over the plaza. */
  plazaFallback: 10_000,
  /** The time in which the bootstrap peers list all neighbours, and the ids of voters. */
  neighbours: 10_000,
};
/** How many neighbours are queried over the plaza, by memory mode (presence-and-life.md §3, MQTT). */
const peersOnPlaza = { short: 2, long: 5 };

export function createRecovery(deps: RecoveryDeps) {
  const { nara, presence, fetcher, plaza, antiEntropy, serviceEvents } = deps;
  const { me, settings } = nara;
  const { run, fetch, withKeys, sizes, needsWholeHistory } = fetcher;
  const { onlineNames, reachableNames, rankPeers } = fetcher;
  let state: RecoveryState = "searching";
  let eventCount = 0;
  const sources = new Set<string>();
  const progress = createListeners<void>(nara.log);

  const enter = (next: RecoveryState): void => {
    state = next;
    progress.notify();
  };

  const countIngested: NonNullable<PullHooks["onIngested"]> = ({ added }, peer) => {
    eventCount += added;
    sources.add(peer);
    progress.notify();
  };

  const heyThereSent = new Promise<void>((resolve) => presence.onHeyThereSent(resolve));

  const searchForPeers = async (): Promise<void> => {
    await waitAtMost(nara, startupMs.heyThere, heyThereSent);
    const fallbackAtMs = nara.clock.monotonicMs() + startupMs.plazaFallback;
    let hasQueriedPlaza = false;
    const attempt = async (): Promise<boolean> => {
      if (reachableNames().length > 0) return true;
      const online = onlineNames();
      const max = settings.memory.mode === "short" ? peersOnPlaza.short : peersOnPlaza.long;
      if (!hasQueriedPlaza && nara.clock.monotonicMs() >= fallbackAtMs)
        hasQueriedPlaza = plaza.requestEvents(online.slice(0, max), [...online, me.name]) > 0;
      return false;
    };
    const { amongPeers, toResidents } = startupMs.keySpread;
    await sleep(nara, findPrimaryResident(nara) === undefined ? amongPeers : toResidents);
    await retry(attempt, { ...backoffs.search, clock: nara });
  };

  /**
   * Fetches checkpoints, and returns whether all of them could be verified. Verification needs
   * the id of each nara that voted for a checkpoint, and this nara may not know all ids yet.
   */
  const fetchCheckpoints = async (): Promise<boolean> => {
    let knowsAllIds = true;
    const job = jobs.checkpoints();
    await fetch(needsWholeHistory() ? job : fromOnePeer(job), {
      onIngested(result, peer) {
        if (countUnprovedCheckpoints((reason) => result.dropped.get(reason)) > 0)
          knowsAllIds = false;
        countIngested(result, peer);
      },
    });
    if (state === "fetching") {
      enter("recovered");
      nara.log.info(`remembers ${eventCount} events from ${sources.size} neighbours`);
    }
    return knowsAllIds;
  };

  /** Resolves with whether a peer has responded. */
  const recoverWholeHistory = async (): Promise<boolean> => {
    const hooks = { onIngested: countIngested, isEnough: () => eventCount >= sizes().wanted };
    // The first peer supplies the latest interactions, while the others introduce themselves.
    const latest = run(jobs.interactions([]), rankPeers().slice(0, 1), {
      ...hooks,
      select: withKeys,
    });
    await Promise.all([latest, sleep(nara, startupMs.howdys)]);
    fetcher.startFetchingGoReports();
    await fetchWholeHistory((job, peers) => fetch(job, hooks, peers), sizes());
    return sources.size > 0;
  };

  /**
   * A nara that relies on bootstrap peers needs only the village's naras, and then their latest
   * events, to show to its user.
   * Resolves with whether a peer has supplied its window.
   */
  const recoverLatestEvents = async (): Promise<boolean> => {
    await retry(deps.fetchAcquaintances, { ...feedBackoff, clock: nara });
    const hasWindow = await retry(antiEntropy.pollNow, { ...feedBackoff, clock: nara });
    await fetch(fromOnePeer(jobs.recent()), { onIngested: countIngested, select: withKeys });
    await fetchGreetings(reachableNames());
    return hasWindow;
  };

  /** The neighbours' hey_theres supply their addresses. */
  const fetchGreetings = async (names: readonly string[]): Promise<void> => {
    if (names.length > 0)
      await fetch(fromOnePeer(jobs.greetings(names)), { onIngested: countIngested });
  };

  let markLoaded = (): void => {};
  const loaded = new Promise<void>((resolve) => {
    markLoaded = resolve;
  });

  const recover = async (): Promise<void> => {
    await searchForPeers();
    enter("fetching");
    const untilRead = (read: () => Promise<boolean>) =>
      retry(read, { ...feedBackoff, maxRetries: Infinity, clock: nara });
    const howdysArrived = sleep(nara, startupMs.howdys);
    serviceEvents.start();
    const serviceEventsLoaded = untilRead(() => serviceEvents.readAll(howdysArrived));
    const [isWhole, metFirst] = [needsWholeHistory(), reachableNames()];
    const hasHistory = await (isWhole ? recoverWholeHistory() : recoverLatestEvents());
    const builtInLoaded = hasHistory || untilRead(antiEntropy.pollNow);
    detach(Promise.all([serviceEventsLoaded, builtInLoaded]).then(markLoaded), nara.log);
    if (!isWhole) {
      await sleep(nara, startupMs.neighbours);
      await fetchGreetings(onlineNames().filter((name) => !metFirst.includes(name)));
    }
    antiEntropy.start();
    await retry(fetchCheckpoints, { ...backoffs.checkpoints, clock: nara });
  };

  const viewIn = (wanted: RecoveryState): RecoveryView | null =>
    state === wanted ? { eventCount, sources: [...sources] } : null;

  return {
    run: recover,
    loaded,
    isDone: (): boolean => state === "recovered",
    countIngested,
    viewIn,
    onProgress: progress.add,
  };
}
