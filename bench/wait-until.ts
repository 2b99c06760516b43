import { setTimeout as pause } from "node:timers/promises";

/** Long enough for a busy machine. */
const timeoutS = 300;

/** @param what completes "waited until …". @throws if it is not true in time. */
export async function waitUntil(what: string, isTrue: () => boolean): Promise<void> {
  const endMs = performance.now() + timeoutS * 1000;
  while (!isTrue()) {
    if (performance.now() > endMs) throw new Error(`gave up waiting until ${what} (${timeoutS} s)`);
    await pause(100);
  }
}
