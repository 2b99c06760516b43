/**
 * Queries this nara's bootstrap peers: the residents of its own server, which it trusts by
 * configuration (docs/explanation/trust-and-life.md). A bootstrap peer lists every nara that it
 * knows. Each entry has that nara's key, its life (online state, start time, restarts and uptime),
 * and whether the bootstrap peer trusts it.
 * Most listed naras left long ago, and their lives no longer change. The full list is therefore
 * fetched only once, from one bootstrap peer. All other requests cover only recently seen naras.
 */

import { msOf } from "../../base/nanoseconds.ts";
import type { BootstrapPeer } from "../../base/ports.ts";
import { shuffled } from "../../base/random.ts";
import type { LifeSummary } from "../../life/evidence.ts";
import { isAbsent } from "../../life/evidence.ts";
import { acquaintancesResponse } from "../../mesh/endpoints/acquaintances.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { type Acquaintance, medianEntries, pinAcquaintance } from "../../trust/acquaintances.ts";

/**
 * The number of bootstrap peers to query if the first one does not confirm what this nara believes.
 * With three, the median is correct even if one of them has missed something.
 */
const peersPerQuery = 3;
/**
 * A request can name naras that the response should list first. This is the maximum number of such
 * names, which keeps the query string within its size limit (mesh/wire/protocol.ts).
 */
const maxPriorityNames = 10;
/**
 * How far requests reach back before the previous sync. The overlap is needed because a life
 * changes for some minutes after the nara was last seen, and because clocks differ.
 */
const syncOverlapMs = 1_800_000;
/**
 * Start times and uptimes that differ by less than this are considered equal, because observers meet
 * a nara at slightly different times.
 */
export const sameTimeWithinMs = 60_000;

export function createBootstrapClient(nara: ServiceContext) {
  const { me, directory, lives, mesh, trust } = nara;
  const others = (): readonly BootstrapPeer[] =>
    mesh.bootstrapPeers().filter(({ name }) => name !== me.name);

  /**
   * Caches the addresses from the relay (the part of the server that forwards mesh requests),
   * because the relay rate-limits lookups.
   */
  const addresses = new Map<string, string>();

  /**
   * Looks up a bootstrap peer's address at the relay, unless the mesh still uses the cached
   * address. A howdy or an old hey_there can overwrite the address that the mesh uses.
   */
  const resolveAddress = async ({ name, publicKey }: BootstrapPeer): Promise<void> => {
    if (addresses.has(name) && addresses.get(name) === mesh.peers.addressesOf(name)[0]) return;
    const hint = (await mesh.hints(name)).find(
      (candidate) => candidate.name === name && candidate.publicKey === publicKey,
    );
    if (hint === undefined) return;
    addresses.set(name, hint.meshIp);
    mesh.peers.setProven(name, hint.meshIp);
  };

  const pinAll = async (): Promise<void> => {
    for (const peer of others()) directory.pin(peer.name, undefined, peer.publicKey, "server");
    await Promise.all(others().map(resolveAddress));
  };

  /** The names in the latest responses, or undefined before the first response. */
  let listed: ReadonlySet<string> | undefined;

  /**
   * When the last successful sync was requested, in Unix milliseconds. Undefined until the full
   * list has been fetched.
   */
  let syncedAtMs: number | undefined;

  /**
   * Returns a query parameter that asks for online naras that were missing from the latest
   * responses. Returns undefined if there are no such naras.
   */
  const queryForUnlisted = (): string | undefined => {
    const isUnlisted = (name: string): boolean =>
      listed?.has(name) === false && lives.lifeOf(name).online === "ONLINE";
    const names = shuffled(lives.names().filter(isUnlisted), nara.random);
    const first = names.slice(0, maxPriorityNames).map(encodeURIComponent);
    return first.length === 0 ? undefined : `first=${first.join()}`;
  };

  const request = async (
    peer: BootstrapPeer,
    query: string | undefined,
  ): Promise<readonly Acquaintance[]> => {
    await resolveAddress(peer);
    const response = await mesh.client.queryBeliefs(
      peer.name,
      "/acquaintances",
      acquaintancesResponse,
      query,
    );
    const naras = (response.ok && response.value.naras) || [];
    // The signature of a response does not cover the request, so an attacker could replay a
    // response from another endpoint. A genuine response always lists the bootstrap peer itself.
    return naras.some(({ publicKey }) => publicKey === peer.publicKey) ? naras : [];
  };

  /**
   * Returns whether to use a life from a response. Most naras use every life. A nara that is itself
   * a bootstrap peer uses a life only if it has an earlier start time than the known life.
   */
  const shouldAdopt = ({ name, publicKey, life: { startMs } }: Acquaintance): boolean => {
    if (trust.policy().adoptsAllLives) return true;
    const { startTimeS } = lives.lifeOf(name);
    const isEarlier = startTimeS === 0 || startMs < startTimeS * 1000 - sameTimeWithinMs;
    const isSameNara = (directory.keyOf(name) ?? publicKey) === publicKey;
    return isSameNara && startMs > 0 && isEarlier;
  };

  /** Resolves with false if the bootstrap peers have not responded. */
  const fetchAcquaintances = async (): Promise<boolean> => {
    const [first, ...rest] = shuffled(others(), nara.random).slice(0, peersPerQuery);
    if (first === undefined) return true;
    const query = queryForUnlisted();
    const nowMs = msOf(nara.clock.nowNs());
    const since = `since=${Math.min(syncedAtMs ?? nowMs, nowMs) - syncOverlapMs}`;
    const recentQuery = query === undefined ? since : `${query}&${since}`;
    const response = await request(first, syncedAtMs === undefined ? query : recentQuery);
    if (response.length > 0) syncedAtMs = nowMs;
    const isConfirmed =
      response.length > 0 &&
      response.every(({ name, life }) => confirms(life, lives.summaryOf(name), nowMs));
    const further = isConfirmed
      ? []
      : await Promise.all(rest.map((peer) => request(peer, recentQuery)));
    const entries = medianEntries([...response, ...further.flat()]);
    if (entries.length === 0) return false;
    listed = new Set(entries.map(({ name }) => name));
    trust.setRecommended(entries.filter(({ isTrusted }) => isTrusted));
    for (const entry of entries.filter(shouldAdopt)) {
      if (pinAcquaintance(directory, entry)) lives.adoptFromBootstrapPeers(entry.name, entry.life);
    }
    return true;
  };

  return {
    /** Pins the bootstrap peers' keys as listed by the relay, and looks up their addresses. */
    pinAll,
    fetchAcquaintances,
  };
}

/** Returns whether a reported life would leave the believed one essentially unchanged. */
function confirms(reported: LifeSummary, believed: LifeSummary, nowMs: number): boolean {
  const uptimeMsOf = ({ online, uptimeMs, lastSeenMs }: LifeSummary): number =>
    uptimeMs + (online === "ONLINE" ? nowMs - lastSeenMs : 0);
  const isClose = (aMs: number, bMs: number): boolean => Math.abs(aMs - bMs) < sameTimeWithinMs;
  return (
    reported.restarts === believed.restarts &&
    isAbsent(reported) === isAbsent(believed) &&
    isClose(uptimeMsOf(reported), uptimeMsOf(believed)) &&
    (believed.startMs === 0 || isClose(reported.startMs, believed.startMs))
  );
}
