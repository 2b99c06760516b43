import { setTimeout as sleep } from "node:timers/promises";

/** Long enough for a busy machine. */
const timeoutS = 300;

/**
 * Polls until `isTrue` returns true.
 * @param what describes the condition, for the error message
 * @throws on timeout.
 */
export async function waitUntil(
  what: string,
  isTrue: () => boolean | Promise<boolean>,
): Promise<void> {
  const endMs = performance.now() + timeoutS * 1000;
  while (!(await isTrue())) {
    if (performance.now() > endMs)
      throw new Error(`timeout after ${timeoutS} s while waiting until ${what}`);
    await sleep(100);
  }
}
