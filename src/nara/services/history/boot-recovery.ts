/** Recovers a nara's history at startup: it finds a peer, fetches events, and then checkpoints. */

import type { NaraName } from "../../base/authorship.ts";
import { createListeners } from "../../base/listeners.ts";
import { retry, sleep, waitAtMost } from "../../base/retry.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { countUnprovedCheckpoints } from "../../trust/checkpoint-proof.ts";
import type { IngestionResult } from "../../trust/list-ingestion.ts";
import type { Presence } from "../presence/presence.ts";
import type { AntiEntropy } from "./anti-entropy.ts";
import type { GoHistory } from "./go-history.ts";
import { fetchGreetings } from "./missing-keys.ts";
import type { Peers } from "./peers.ts";
import type { PlazaExchange } from "./plaza-exchange.ts";

/** The progress of the recovery at startup, for the page. */
export interface RecoveryView {
  /** The number of new, verified events. */
  readonly eventCount: number;
  /** The names of the neighbours that have responded. */
  readonly sources: readonly NaraName[];
}

type RecoveryState = "searching" | "fetching" | "recovered";

interface RecoverySteps {
  readonly peers: Peers;
  readonly feeds: AntiEntropy;
  readonly go: GoHistory;
  readonly plaza: PlazaExchange;
  /** Resolves when the primary resident has become reachable. */
  readonly residentFound: Promise<void>;
  /** Resolves with whether the bootstrap peers have listed the naras that they know. */
  fetchAcquaintances(): Promise<boolean>;
}

const backoffs = {
  /** Polls at startup until a neighbour is reachable. */
  search: { firstMs: 250, maxMs: 2000 },
  /** Retries until a peer has responded. */
  silence: { firstMs: 500, maxMs: 60_000 },
  /** Fetches checkpoints again while the ids of some voters are unknown. */
  checkpoints: { firstMs: 60_000, maxRetries: 5 },
};
const startupMs = {
  /** The longest wait for this nara's hey_there, which cannot be sent while the plaza is down. */
  heyThere: 30_000,
  /** The time that equal peers need to learn this nara's key. Residents ask the relay. */
  keySpread: 1000,
  /** The time in which all howdys arrive, and with them the best sources of history. */
  howdys: 6000,
  /** The wait for a reachable peer, after which events are requested over the plaza. */
  plazaFallback: 10_000,
  /** The time in which the bootstrap peers list all neighbours, and the ids of voters. */
  neighbours: 10_000,
};
/** How many neighbours are queried over the plaza, by memory mode (presence-and-life.md §3, MQTT). */
const peersOnPlaza = { short: 2, long: 5 };

export function createRecovery(nara: ServiceContext, presence: Presence) {
  let state: RecoveryState = "searching";
  /** The new events from peers' histories: during the recovery, and in all. */
  let [eventCount, fetchedCount] = [0, 0];
  let unprovedCheckpoints = 0;
  let keysArrived: Promise<unknown> = Promise.resolve();
  const sources = new Set<string>();
  const progress = createListeners<void>(nara.log);
  const heyThereSent = new Promise<void>((resolve) => presence.onHeyThereSent(resolve));
  let markLoaded = (): void => {};
  const loaded = new Promise<void>((resolve) => (markLoaded = resolve));

  const untilResponse = { ...backoffs.silence, clock: nara, retryOn: nara.mesh.onRecovery };

  const enter = (next: RecoveryState): void => {
    state = next;
    progress.notify();
  };

  const searchForPeers = async ({ peers, plaza, residentFound }: RecoverySteps): Promise<void> => {
    await waitAtMost(nara, startupMs.heyThere, heyThereSent);
    const fallbackAtMs = nara.clock.monotonicMs() + startupMs.plazaFallback;
    let hasQueriedPlaza = false;
    const attempt = async (): Promise<boolean> => {
      if (peers.ranked().length > 0) return true;
      const online = peers.online();
      const max = peersOnPlaza[nara.settings.memory.mode === "short" ? "short" : "long"];
      if (!hasQueriedPlaza && nara.clock.monotonicMs() >= fallbackAtMs)
        hasQueriedPlaza = plaza.requestEvents(online.slice(0, max), [...online, nara.me.name]) > 0;
      return false;
    };
    const found = sleep(nara, startupMs.keySpread).then(() =>
      retry(attempt, { ...backoffs.search, clock: nara }),
    );
    await Promise.race([found, residentFound]);
    if (peers.ranked().length === 0) await found;
  };

  const recoverFromPeers = async ({ peers, feeds, go }: RecoverySteps): Promise<void> => {
    // The first peers supply their events while the others introduce themselves.
    const latest = go.fetchInteractions(peers.goNaras().slice(0, 1), []);
    await Promise.all([feeds.catchUp(), latest, sleep(nara, startupMs.howdys)]);
    const attempt = async (): Promise<boolean> => {
      const [outcome, hasGoHistory] = await Promise.all([
        feeds.catchUp(),
        go.recover(() => eventCount),
      ]);
      return hasGoHistory || (outcome !== "failed" && sources.size > 0);
    };
    await retry(attempt, untilResponse);
    markLoaded();
  };

  /** The residents supply the keys and lives that a nara would otherwise derive from events. */
  const recoverFromResidents = async ({ peers, feeds, fetchAcquaintances }: RecoverySteps) => {
    const listing = () => (keysArrived = fetchAcquaintances());
    const listed = retry(listing, untilResponse);
    await Promise.all([listed, feeds.catchUp(), feeds.want("latest")]);
    markLoaded();
    // The neighbours' hey_theres supply their addresses.
    const metFirst = peers.online();
    const [source = ""] = feeds.sources();
    await fetchGreetings(nara, metFirst, source);
    await sleep(nara, startupMs.neighbours);
    await fetchGreetings(
      nara,
      peers.online().filter((name) => !metFirst.includes(name)),
      source,
    );
  };

  /** A checkpoint can be verified only with the id of each voter, which this nara may not know yet. */
  const fetchCheckpoints = async ({ feeds, go }: RecoverySteps): Promise<boolean> => {
    unprovedCheckpoints = 0;
    const outcome = await feeds.read(["checkpoints"]);
    await go.fetchCheckpoints();
    if (state === "fetching") {
      enter("recovered");
      nara.log.info(`remembers ${eventCount} events from ${sources.size} neighbours`);
    }
    return outcome === "ended" && unprovedCheckpoints === 0;
  };

  return {
    async run(steps: RecoverySteps): Promise<void> {
      await searchForPeers(steps);
      enter("fetching");
      steps.feeds.start();
      const isWhole = nara.trust.policy().fetchesWholeHistory;
      await (isWhole ? recoverFromPeers(steps) : recoverFromResidents(steps));
      await retry(() => fetchCheckpoints(steps), { ...backoffs.checkpoints, clock: nara });
    },
    /** Resolves when peers have supplied the first history, without the checkpoints. */
    loaded,
    isRecovering: (): boolean => state !== "recovered",
    countFetched: (): number => fetchedCount,
    keysArrived: () => keysArrived,
    onIngested({ added, dropped }: IngestionResult, peer: string): void {
      unprovedCheckpoints += countUnprovedCheckpoints((reason) => dropped.get(reason));
      fetchedCount += added;
      if (state === "recovered") return;
      eventCount += added;
      sources.add(peer);
      progress.notify();
    },
    viewIn: (wanted: RecoveryState): RecoveryView | null =>
      state === wanted ? { eventCount, sources: [...sources] } : null,
    onProgress: progress.add,
  };
}
