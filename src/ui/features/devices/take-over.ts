/**
 * Opening the nara takes it over from other devices. A new worker does that by starting. This covers the
 * cases in which the worker is old: a reload, a second tab, and an app that a phone has resumed.
 */

import type { NaraClient } from "../../base/nara-client.ts";
import { watchHiddenTime } from "../../base/page-visibility.ts";

/** A resumed nara may need this long to reconnect, and to learn that it was replaced while it was frozen. */
const reconnectWindowMs = 60_000;

/**
 * Takes over at most once for each load or return, so that two open devices never alternate.
 *
 * @returns the function to call whenever the status of the host changes
 */
export function createTakeOver(
  client: Pick<NaraClient, "host" | "ask" | "nowMs">,
  page: Parameters<typeof watchHiddenTime>[0],
): () => void {
  let isFirstStatus = true;
  let returnedAtMs: number | undefined;
  const check = (): void => {
    const { status } = client.host();
    if (status === "starting") return;
    const hasJustReturned =
      returnedAtMs !== undefined && client.nowMs() - returnedAtMs < reconnectWindowMs;
    const isOpening = (isFirstStatus || hasJustReturned) && page.visibilityState === "visible";
    isFirstStatus = false;
    if (status !== "on-other-device" || !isOpening) return;
    returnedAtMs = undefined;
    // After a failure, the page still offers "Use here".
    void client.ask("useHere", []);
  };
  const onReturn = (): void => {
    returnedAtMs = client.nowMs();
    check();
  };
  watchHiddenTime(page, onReturn, client.nowMs);
  return check;
}
