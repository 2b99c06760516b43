/**
 * Fetches a nara's own interactions from many neighbours. Each of them emits its own event about a
 * postcard or a chau, and any may hold a tease that was left while this nara was away.
 */

import { retry, sleep, waitAtMost } from "../../base/retry.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { maxReplyDelayMs } from "../presence/howdy-responder.ts";
import type { AntiEntropy } from "./anti-entropy.ts";
import type { GoHistory } from "./go-history.ts";
import type { Peers } from "./peers.ts";
import type { PlazaExchange } from "./plaza-exchange.ts";

interface OwnInteractionsDeps {
  readonly nara: ServiceContext;
  readonly peers: Peers;
  readonly feeds: AntiEntropy;
  readonly go: GoHistory;
  readonly plaza: PlazaExchange;
}

/** Retries until a neighbour has responded. */
const backoff = { firstMs: 5000, maxMs: 60_000 };
const maxPeers = 12;
/** How long a page waits for the hubs before it asks the others. */
const hubTimeoutMs = 10_000;
/**
 * How long to wait on the plaza for the first response, and then for the rest. Later responses are
 * still ingested.
 */
const plazaTimeoutsMs = { first: 60_000, others: 3000 };

export function createOwnInteractions({ nara, peers, feeds, go, plaza }: OwnInteractionsDeps) {
  const { me } = nara;

  const fetchOnPlaza = async (): Promise<boolean> => {
    if (nara.settings.preferences.readOnly) return false;
    const responses = peers
      .online()
      .slice(0, maxPeers)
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

  const fetchOwnNews = async (sinceNs = 0n): Promise<boolean> => {
    const names = peers.ranked().slice(0, maxPeers);
    const goNaras = peers.goNaras().filter((name) => names.includes(name));
    const [goResponders, ...outcomes] = await Promise.all([
      go.fetchInteractions(goNaras, [me.name], sinceNs),
      ...names
        .filter((name) => !goNaras.includes(name))
        .map((name) => feeds.subscriptionTo(name).poll(["own"])),
    ]);
    return goResponders.length > 0 || outcomes.some((outcome) => outcome !== "failed");
  };

  return {
    /**
     * Fetches what is new, without retries, and resolves with whether any neighbour responded.
     *
     * @param sinceNs from when Go naras are asked, in Unix nanoseconds
     */
    fetchOwnNews,
    /** Resolves when this nara knows its own clout. Retries until a neighbour has responded. */
    async fetchOwnClout(): Promise<void> {
      // The neighbours introduce themselves while the hubs supply the keys and most of the events.
      await sleep(nara, maxReplyDelayMs);
      if (peers.primary() !== undefined) await waitAtMost(nara, hubTimeoutMs, feeds.want("own"));
      // A nara that relies on bootstrap peers waits for its mesh connection instead of using the plaza.
      const hasNoMesh = () =>
        peers.ranked().length === 0 && nara.trust.policy().fetchesWholeHistory;
      await retry(() => (hasNoMesh() ? fetchOnPlaza() : fetchOwnNews()), {
        ...backoff,
        clock: nara,
      });
    },
  };
}
