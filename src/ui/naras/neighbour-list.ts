import type { NeighbourView } from "../../app/view/view.ts";

/**
 * Sorts the online neighbours first, by their first start, oldest first. All others follow by when
 * they were last seen, most recent first.
 */
export const sortNeighbours = (neighbours: readonly NeighbourView[]): NeighbourView[] =>
  neighbours
    .map((nara) => {
      const isOnline = nara.online === "ONLINE";
      const seen = isOnline ? -nara.firstSeenAtMs || Number.MIN_SAFE_INTEGER : nara.lastSeenAtMs;
      return { nara, rank: isOnline ? 0 : 1, seen, name: nara.name };
    })
    .sort((a, b) => a.rank - b.rank || b.seen - a.seen || (a.name < b.name ? -1 : 1))
    .map(({ nara }) => nara);
