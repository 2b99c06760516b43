/** Selects the peers from which a nara fetches past events. */

import { looksLikeGoNara } from "../../life/go-naras.ts";
import { canReach, isOnline } from "../../neighbours/neighbour.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { Presence } from "../presence/presence.ts";

export interface Peers {
  online(): readonly string[];
  /**
   * Returns the peers that are online and reachable over the mesh, ordered by how complete their
   * history is likely to be: bootstrap peers first, and newly started naras last. Within each group,
   * the most recently seen come first.
   */
  ranked(): readonly string[];
  /** Returns those of `ranked` that run this implementation. */
  withFeed(): readonly string[];
  /** Returns the rest of `ranked`. */
  goNaras(): readonly string[];
  /**
   * Returns the first resident, which confirms new service events and supplies the history. Writers and
   * readers thus meet at one ledger, whatever each believes about who is online. Returns undefined
   * among equal peers, and for a resident.
   */
  primary(): string | undefined;
  /** Returns false only if a nara's Status says that it stores none of these kinds of service events. */
  mayStore(name: string, labels: readonly string[]): boolean;
}

/** A neighbour may still be fetching its own history for this long after its hey_there. */
const newcomerSpanNs = 120_000_000_000n;

export function createPeers(
  nara: ServiceContext,
  { neighboursToCall, neighbour }: Presence,
): Peers {
  const { me, mesh, trust } = nara;
  const online = (): readonly string[] =>
    neighboursToCall()
      .filter(isOnline)
      .map(({ name }) => name);

  const ranked = (): readonly string[] => {
    if (nara.settings.preferences.readOnly || mesh.address() === undefined) return [];
    // A bootstrap peer that this nara has not met yet is assumed to be online.
    const unmet = mesh
      .bootstrapPeers()
      .map(({ name }) => name)
      .filter((name) => name !== me.name && neighbour(name) === undefined);
    const sinceNs = nara.clock.nowNs() - newcomerSpanNs;
    const arrivals = nara.ledger.ofKind("hey-there").filter(({ tsNs }) => tsNs > sinceNs);
    const newcomers = new Set(arrivals.map(({ emitter }) => emitter));
    return [...online(), ...unmet]
      .filter((name) => canReach(nara, name))
      .map((name) => ({
        name,
        rank: trust.tierOf(name) === "bootstrap" ? 2 : newcomers.has(name) ? 0 : 1,
        lastSeenS: neighbour(name)?.life.lastSeenS ?? 0,
      }))
      .sort((a, b) => b.rank - a.rank || b.lastSeenS - a.lastSeenS)
      .map(({ name }) => name);
  };

  const isGoNara = (name: string): boolean => {
    const known = neighbour(name);
    return known !== undefined && looksLikeGoNara(nara, known);
  };

  return {
    online,
    ranked,
    withFeed: () => ranked().filter((name) => !isGoNara(name)),
    goNaras: () => ranked().filter(isGoNara),
    primary: () =>
      trust.tierOf(me.name) === "bootstrap" ? undefined : mesh.bootstrapPeers()[0]?.name,
    mayStore: (name, labels) =>
      (nara.neighbourStore.get(name)?.status.extensions ?? labels).some((it) =>
        labels.includes(it),
      ),
  };
}
