/** Chooses the neighbour to ping next (docs/reference/protocol/presence-and-life.md §6). */
import type { Random } from "../../base/ports.ts";

/** The first ping is sent this long after the start. Then one is sent in each period (§6). */
export const firstPingMs = 30_000;
export const pingPeriodMs = 30_000;

/**
 * How the priority is computed: its value for a neighbour that was never pinged, the size of the
 * random part, and the bonus for inaccurate coordinates (§6).
 */
const neverPingedPriority = 1000;
const randomPart = 10;
const inaccurateError = 0.5;
const inaccuracyFactor = 100;

/** An online neighbour with a mesh address. */
export interface PingTarget {
  readonly name: string;
  /**
   * Unix seconds of the last ping, answered or not; 0 for none. The reference only counts answered
   * pings, so one unreachable newcomer takes all its pings.
   */
  readonly triedAtS: number;
  /** The error of its coordinates, if known. */
  readonly error: number | undefined;
}

/** @returns the name of the neighbour; undefined if there is none */
export function chooseNextPing(
  targets: readonly PingTarget[],
  nowS: number,
  random: Pick<Random, "fraction">,
): string | undefined {
  let best: { name: string; priority: number } | undefined;
  for (const target of targets) {
    const priority = priorityOf(target, nowS) + random.fraction() * randomPart;
    if (best === undefined || priority > best.priority) best = { name: target.name, priority };
  }
  return best?.name;
}

function priorityOf({ triedAtS, error = 0 }: PingTarget, nowS: number): number {
  if (triedAtS === 0) return neverPingedPriority;
  return nowS - triedAtS + (error > inaccurateError ? error * inaccuracyFactor : 0);
}
