/**
 * Makes sure that a nara teases the same neighbour on its own at most once in five minutes
 * (presence-and-life.md §7).
 */
import { teaseCooldownS } from "../../base/limits.ts";

export interface TeaseCooldown {
  mayTease(actor: string, target: string): boolean;
  /** The time until the next tease, rounded up; at least 1. */
  minutesLeft(actor: string, target: string): number;
  record(actor: string, target: string): void;
  /** Forgets old entries. */
  forgetOld(): void;
  readonly size: number;
}

/** `cooldown_forget` of docs/reference/protocol/tables/tease-reasons.json. */
const forgetAfterS = 600;

/** @param nowS Unix seconds. */
export function createTeaseCooldown(nowS: () => number): TeaseCooldown {
  const teasedAtS = new Map<string, number>();
  /** Names cannot contain spaces. */
  const keyOf = (actor: string, target: string): string => `${actor} ${target}`;
  const leftS = (actor: string, target: string): number =>
    (teasedAtS.get(keyOf(actor, target)) ?? Number.NEGATIVE_INFINITY) + teaseCooldownS - nowS();

  return {
    mayTease: (actor, target) => leftS(actor, target) < 0,
    minutesLeft: (actor, target) => Math.max(1, Math.ceil(leftS(actor, target) / 60)),
    record: (actor, target) => void teasedAtS.set(keyOf(actor, target), nowS()),
    forgetOld() {
      for (const [key, atS] of teasedAtS) {
        if (nowS() - atS > forgetAfterS) teasedAtS.delete(key);
      }
    },
    get size() {
      return teasedAtS.size;
    },
  };
}
