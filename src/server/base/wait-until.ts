import type { Clock } from "../../nara/base/ports.ts";
import { sleep } from "../../nara/base/retry.ts";

/** Resolves when something is true, or after `maxMs`. It asks every 20 ms, so use it only when the server stops. */
export async function waitUntil(clock: Clock, maxMs: number, isTrue: () => boolean): Promise<void> {
  const endMs = clock.monotonicMs() + maxMs;
  while (!isTrue() && clock.monotonicMs() < endMs) await sleep(clock, 20);
}
