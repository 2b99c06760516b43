/**
 * Deals with stored state that is dated in the future. Either an earlier run's clock was fast, or
 * this run's is slow, and nothing tells which. The residents therefore run as if the clock were
 * right, while the store keeps what it had. After `probationMs`, the clock is believed: the residents
 * get back what it has caught up with, and the rest is given up.
 */
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import type { LifeSummary } from "../../nara/life/evidence.ts";
import type { Runtime } from "../../nara/runtime/runtime.ts";
import { type Acquaintance, pinAcquaintance } from "../../nara/trust/acquaintances.ts";

/** The summaries and events with a time in the future, as they were stored. */
export interface FutureState {
  summaries: readonly Acquaintance[];
  events: readonly SyncEvent[];
}

export const probationMs = 3_600_000;

export const latestMsIn = ({ startMs, lastRestartMs, lastSeenMs }: LifeSummary): number =>
  Math.max(startMs, lastRestartMs, lastSeenMs);

/**
 * Moves the times after `latestMs` back, all by the same amount, because a life ignores evidence
 * that is older than its summary. The wrong clock may also be the current one, so earlier times,
 * the restarts and the uptime stay as they are.
 */
export function clampLife(life: LifeSummary, latestMs: number): LifeSummary {
  const { startMs, lastRestartMs, lastSeenMs } = life;
  const aheadMs = latestMsIn(life) - latestMs;
  const clamp = (atMs: number): number => (atMs > latestMs ? Math.max(0, atMs - aheadMs) : atMs);
  return {
    ...life,
    startMs: clamp(startMs),
    lastRestartMs: clamp(lastRestartMs),
    lastSeenMs: clamp(lastSeenMs),
  };
}

/** Undoes `clampLife`, and keeps what has been counted since. */
const unclampLife = (life: LifeSummary, stored: LifeSummary): LifeSummary => ({
  ...life,
  startMs: stored.startMs || life.startMs,
  lastRestartMs: Math.max(life.lastRestartMs, stored.lastRestartMs),
  lastSeenMs: Math.max(life.lastSeenMs, stored.lastSeenMs),
});

/**
 * Returns the current summaries with the stored times. It adds the missing ones, because a clamped
 * life may expire as soon as the clock is corrected.
 */
export function withStoredTimes(
  current: readonly Acquaintance[],
  stored: readonly Acquaintance[],
): Acquaintance[] {
  const byName = new Map(current.map((entry) => [entry.name, entry]));
  for (const old of stored) {
    const entry = byName.get(old.name) ?? old;
    if (entry.publicKey === old.publicKey)
      byName.set(old.name, { ...entry, life: unclampLife(entry.life, old.life) });
  }
  return [...byName.values()];
}

/** Gives a running resident the stored times of a life, unless the name has a new owner. */
export function reinstateLife(
  { directory, lives }: Pick<Runtime, "directory" | "lives">,
  stored: Acquaintance,
): void {
  const { name, publicKey, life } = stored;
  if ((directory.keyOf(name) ?? publicKey) !== publicKey || !pinAcquaintance(directory, stored))
    return;
  const current = lives.summaryOf(name);
  if (current.startMs !== life.startMs || current.lastSeenMs < life.lastSeenMs)
    lives.restore(name, unclampLife(lives.has(name) ? current : life, life));
}
