/**
 * Decides how many naras may arrive per second.
 *
 * Most of an arrival's cost comes in the seconds after its handshake, so the lag of the event loop
 * reacts too late to be a simple threshold. Instead, the rate starts low and rises slowly, below a
 * ceiling that falls as the lag grows.
 */
import { limits } from "../base/limits.ts";

export interface ArrivalRate {
  readonly perSecond: number;
  /** The rate to which `perSecond` rises if the lag stays as it is. */
  readonly ceilingPerSecond: number;
  /** The exponential moving average of the event loop's lag. */
  readonly lagMs: number;
}

/** The time constant of the moving average. */
const smoothingMs = 1000;

export const initialArrivalRate: ArrivalRate = {
  perSecond: limits.arrivals.rate.perSecond,
  ceilingPerSecond: limits.arrivals.maxPerSecond,
  lagMs: 0,
};

/** Returns the rate after a timer has fired, `elapsedMs` after it was set and `lateMs` too late. */
export function adjustArrivalRate(
  last: ArrivalRate,
  elapsedMs: number,
  lateMs: number,
): ArrivalRate {
  const { rate: minimum, maxPerSecond, increasePerSecond, lagMs: maxLagMs } = limits.arrivals;
  const lagMs = last.lagMs + (lateMs - last.lagMs) * (1 - Math.exp(-elapsedMs / smoothingMs));
  const ceilingPerSecond = Math.max(minimum.perSecond, maxPerSecond * (1 - lagMs / maxLagMs));
  const raised = last.perSecond + (increasePerSecond * elapsedMs) / 1000;
  return { perSecond: Math.min(raised, ceilingPerSecond), ceilingPerSecond, lagMs };
}
