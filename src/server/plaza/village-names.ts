/**
 * Limits how many readers one address can have in a village, and keeps other addresses from using their names.
 * Anybody can invent names and keys.
 */
import { limitFactors, type NetworkSource } from "../entry/sources.ts";
import { villageLimits } from "../limits.ts";
import { createBudgets } from "../relay/budgets.ts";
import { maxSources } from "../relay/limits.ts";

/**
 * @returns a function that must be called for each message, and says whether its source may use this
 * name. The name then counts for the source until it has been silent for `namesPerAddress.countedMs`.
 * While it counts, the source can always use it again, so nobody can lock out a reader during a short break.
 */
export function createVillageNames(
  nowMs: () => number,
): (source: NetworkSource, name: string) => boolean {
  const { max, countedMs } = villageLimits.namesPerAddress;
  /** For each network: when each of its names was last used. */
  const networks = createBudgets({
    nowMs,
    fullAfterMs: countedMs,
    maxKept: maxSources,
    create: () => new Map<string, number>(),
  });
  const { nameReservedMs } = villageLimits;
  const reservations = createBudgets({
    nowMs,
    fullAfterMs: nameReservedMs,
    maxKept: maxSources,
    create: () => ({ untilMs: Number.NEGATIVE_INFINITY }),
  });

  const hasRoom = (names: Map<string, number>, factor = 1): boolean => {
    for (const [name, usedAtMs] of names) if (nowMs() - usedAtMs > countedMs) names.delete(name);
    return names.size < max * factor;
  };

  return ({ keys }, name) => {
    const used = keys.map((key) => networks.of(key));
    if (!used.every((names, at) => names.has(name) || hasRoom(names, limitFactors[at])))
      return false;
    const reservation = reservations.of(name);
    const usedAtMs = used[0]?.get(name) ?? Number.NEGATIVE_INFINITY;
    const isNewForThisAddress = nowMs() - usedAtMs > countedMs;
    if (isNewForThisAddress && nowMs() < reservation.untilMs) return false;
    reservation.untilMs = nowMs() + nameReservedMs;
    for (const names of used) names.set(name, nowMs());
    return true;
  };
}
