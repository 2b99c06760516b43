/**
 * Fetches summaries from trusted peers, for a nara without bootstrap peers. It needs them for naras
 * that have come and gone so often that the ledgers no longer tell their whole life
 * (life/incomplete-history.ts).
 *
 * A trusted peer can already lie about that time in reports. Its summaries give it no further power:
 * they introduce no names or keys, move no start time, and do not count for the peer itself.
 */
import { msOf } from "../../base/nanoseconds.ts";
import { isTrustedTier } from "../../base/tiers.ts";
import { isPlausibleSummary } from "../../life/incomplete-history.ts";
import { acquaintancesResponse } from "../../mesh/endpoints/acquaintances.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { type Acquaintance, medianEntries } from "../../trust/acquaintances.ts";

const checkPeriodMs = 10_000;
/** The delay before peers are asked again about the same naras. */
const retryDelayMs = 60_000;
/** With three responses, the median is right even if one of them is wrong. */
const peersPerQuery = 3;

/** @param rankPeers Returns the reachable peers, those with the most complete history first. */
export function startFetchingSummaries(
  nara: ServiceContext,
  rankPeers: () => readonly string[],
): void {
  const { clock, keyring, lives, mesh, trust } = nara;
  let lastQuery = { names: new Set<string>(), atMs: 0 };

  const request = async (peer: string): Promise<readonly Acquaintance[]> => {
    const response = await mesh.client.queryBeliefs(peer, "/acquaintances", acquaintancesResponse);
    const entries = (response.ok && response.value.naras) || [];
    // A peer has one vote for each name, however often it lists it.
    return [...new Map(entries.map((entry) => [entry.name, entry])).values()].filter(
      ({ name, publicKey, life }) =>
        name !== peer &&
        lives.needsSummary(name) &&
        keyring.keyOf(name) === publicKey &&
        isPlausibleSummary(life, lives.summaryOf(name).startMs, msOf(clock.nowNs())),
    );
  };

  nara.every(
    () => checkPeriodMs,
    async () => {
      if (!trust.policy().reconstructsLives) return;
      const names = lives.names().filter(lives.needsSummary);
      const mayRetry = clock.monotonicMs() - lastQuery.atMs >= retryDelayMs;
      if (!names.some((name) => mayRetry || !lastQuery.names.has(name))) return;
      const peers = rankPeers()
        .filter((name) => isTrustedTier(trust.tierOf(name)) && !lives.mayBeGoNara(name))
        .slice(0, peersPerQuery);
      if (peers.length === 0) return;
      lastQuery = { names: new Set(names), atMs: clock.monotonicMs() };
      const responses = await Promise.all(peers.map(request));
      for (const { name, life } of medianEntries(responses.flat()))
        lives.adoptFromEqualPeers(name, life);
    },
  );
}
