/**
 * Requests and caches the clout scores of the bootstrap peers (the residents of this nara's own
 * village). However many pages ask, a peer gets one request at a time, and one per `ttlMs`.
 */
import { waitAtMost } from "../../../nara/base/retry.ts";
import { cloutResponse } from "../../../nara/mesh/endpoints/resident-endpoints.ts";
import { isOnline } from "../../../nara/neighbours/neighbour.ts";
import type { ServiceContext } from "../../../nara/runtime/service.ts";

/** The scores that a peer has reported by name, or "silent" if it has not responded. */
export type CloutReport = ReadonlyMap<string, number> | "silent";

export interface CloutReports {
  /** Updates the clout reports of the online bootstrap peers among `names`. */
  refresh(names: readonly string[]): Promise<void>;
  /** Returns the cached clout report, or undefined if the nara is not a bootstrap peer. */
  of(name: string): CloutReport | undefined;
}

/** How long a response or a failure is reused. */
const ttlMs = 10_000;
/** While the next response is pending, a clout report is still used up to this age. */
const maxStaleMs = 30_000;
/** A short timeout, because the user is waiting. Late responses are cached for the next call. */
const maxWaitMs = 1500;

export function createCloutReports(nara: ServiceContext): CloutReports {
  const { clock, mesh } = nara;
  const cache = new Map<string, { readonly report: CloutReport; readonly atMs: number }>();
  const pending = new Map<string, Promise<void>>();
  const isPeer = (name: string) => mesh.bootstrapPeers().some((peer) => peer.name === name);
  const cached = (name: string, maxAgeMs: number): CloutReport | undefined => {
    const entry = cache.get(name);
    return entry && clock.monotonicMs() - entry.atMs < maxAgeMs ? entry.report : undefined;
  };
  const request = async (name: string): Promise<void> => {
    const response = await mesh.client.queryBeliefs(name, "/clout", cloutResponse);
    const report = response.ok
      ? new Map(response.value.naras?.map((rated) => [rated.name, rated.points]))
      : "silent";
    cache.set(name, { report, atMs: clock.monotonicMs() });
  };
  const requestOnce = ({ name }: { readonly name: string }): Promise<void> => {
    const response = pending.get(name) ?? request(name).finally(() => pending.delete(name));
    pending.set(name, response);
    return response;
  };
  return {
    async refresh(names) {
      const due = nara
        .neighbours()
        .filter(isOnline)
        .filter(({ name }) => isPeer(name) && names.includes(name) && !cached(name, ttlMs));
      if (due.length > 0) await waitAtMost(nara, maxWaitMs, Promise.all(due.map(requestOnce)));
    },
    of: (name) => (isPeer(name) ? (cached(name, maxStaleMs) ?? "silent") : undefined),
  };
}
