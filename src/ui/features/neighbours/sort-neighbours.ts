import type { NeighbourView } from "../../../nara/view/view.ts";

/**
 * Online neighbours first, then missing, not seen yet, offline. Online ones are sorted by their start,
 * earliest first. Of the others, the last seen comes first.
 */
export const sortNeighbours = (neighbours: readonly NeighbourView[]): NeighbourView[] => {
  const rank = { ONLINE: 0, MISSING: 1, "": 2, OFFLINE: 3 };
  // Rounded to ten minutes, so that a newspaper does not change the order.
  const seen = ({ online, lastSeenAtMs, firstSeenAtMs }: NeighbourView): number =>
    online === "ONLINE"
      ? -firstSeenAtMs || Number.MIN_SAFE_INTEGER
      : Math.floor(lastSeenAtMs / 600_000);
  return neighbours
    .map((one) => ({ one, rank: rank[one.online], seen: seen(one), name: one.name }))
    .sort((a, b) => a.rank - b.rank || b.seen - a.seen || (a.name < b.name ? -1 : 1))
    .map(({ one }) => one);
};
