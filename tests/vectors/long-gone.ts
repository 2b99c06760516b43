/**
 * Compares this port's rule for long-absent naras with the Go reference's pruning
 * (docs/reference/protocol/presence-and-life.md §5, "Prune").
 */
import { expect } from "vitest";
import { isForgettable, isLongGone } from "../../src/nara/life/lives.ts";

const monthS = 30 * 86_400;

/** @param isKept whether the reference keeps the nara when it prunes. */
export function checkLongGone(
  life: Parameters<typeof isLongGone>[0],
  nowS: number,
  isKept: boolean,
): void {
  // The reference can have neighbours that it has never seen. This port treats them as last seen
  // long ago.
  const isVeteran = life.startTimeS > 0 && nowS - life.startTimeS >= monthS;
  const stays = life.lastSeenS > 0 ? isKept : life.online === "ONLINE" || isVeteran;
  expect(isLongGone(life, nowS)).toBe(!stays);
  // The reference keeps old naras for ever, while this port forgets them after 90 days
  // (docs/reference/differences.md, "Projections").
  if (stays) expect(isForgettable(life, nowS)).toBe(nowS - life.lastSeenS > 90 * 86_400);
}
