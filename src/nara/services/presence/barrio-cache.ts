/**
 * Remembers in which barrio each nara lives. Barrios are requested every ten seconds, but computing
 * one needs a hash. So it is computed again only when the nara has moved to another cell of the
 * grid, and once a day.
 */

import type { Clock } from "../../base/ports.ts";
import { barrioOf, type Cell, cellOf, type LocatedNara, monthAt } from "../../identity/barrio.ts";
import type { Barrio } from "../../identity/looks.ts";
import type { RoundTrips } from "../../projections/projections.ts";

export interface BarrioCache {
  /** @returns a function that finds the barrio of a nara, with the grid of this moment */
  current(): (nara: LocatedNara) => Barrio;
}

interface CachedBarrio {
  /** Its cell of the grid; undefined if the nara has no coordinates. */
  readonly cell: Cell | undefined;
  readonly barrio: Barrio;
}

/** More naras than a neighbourhood can contain (life/lives.ts). */
const maxEntries = 5_000;
const dayNs = 86_400_000_000_000n;

export function createBarrioCache(
  clock: Pick<Clock, "nowNs">,
  roundTrips: Pick<RoundTrips, "gridMs">,
): BarrioCache {
  const byName = new Map<string, CachedBarrio>();
  let day = -1n;
  let month = monthAt(clock.nowNs(), 0);

  return {
    current() {
      const nowNs = clock.nowNs();
      if (nowNs / dayNs !== day || byName.size > maxEntries) {
        day = nowNs / dayNs;
        month = monthAt(nowNs, 0);
        byName.clear();
      }
      const gridMs = roundTrips.gridMs();
      return (nara) => {
        const cell = cellOf(nara.coordinate, gridMs);
        const cached = byName.get(nara.name);
        if (cached !== undefined && cached.cell?.x === cell?.x && cached.cell?.y === cell?.y) {
          return cached.barrio;
        }
        const barrio = barrioOf(nara, { gridMs, month });
        byName.set(nara.name, { cell, barrio });
        return barrio;
      };
    },
  };
}
