/** Runs the handover (src/app/device/handover.ts) of a library nara that another device has taken over. */

import { createHandover, type HandoverDeps, type HandoverStatus } from "../app/device/handover.ts";
import { waitAtMost } from "../nara/base/retry.ts";

const timeoutAfterStopMs = 10_000;

/**
 * Resolves when the handover has ended, which is at most ten seconds after `stopRequested`. The
 * caller then closes the connection.
 *
 * @returns what the server still lacks
 */
export async function handOver(
  deps: Omit<HandoverDeps, "onStatus" | "disconnect">,
  stopRequested: Promise<void>,
): Promise<HandoverStatus["unsent"]> {
  let unsent: HandoverStatus["unsent"] = "changes";
  let disconnect = (): void => {};
  const ended = new Promise<void>((resolve) => {
    disconnect = resolve;
  });
  const handover = createHandover({
    ...deps,
    disconnect,
    onStatus(status) {
      unsent = status.unsent;
    },
  });
  handover.start();
  await Promise.race([ended, stopRequested]);
  await waitAtMost(deps.ports.clock, timeoutAfterStopMs, ended);
  await handover.stop();
  return unsent;
}
