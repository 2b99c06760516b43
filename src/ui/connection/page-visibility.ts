/**
 * Tracks the page's visibility, and reacts when the user returns from an absence: an interval of
 * five minutes or more during which the page was hidden. Phones freeze a hidden page together with
 * its nara, and resume both later.
 */

import { type Accessor, createEffect, createSignal } from "solid-js";
import { minAbsenceMs } from "../../worker/protocol.ts";
import { listen } from "../base/scoped.ts";
import type { NaraClient } from "./nara-client.ts";

export interface Absence {
  readonly leftAtMs: number;
  readonly returnedAtMs: number;
}

/** Calls `onReturn` after each absence, until the calling component is unmounted. */
export const watchHiddenTime = (
  page: Pick<Document, "visibilityState" | "addEventListener" | "removeEventListener">,
  onReturn: (absence: Absence) => void,
  nowMs: () => number,
): void => {
  let leftAtMs: number | undefined;
  const check = (): void => {
    const returnedAtMs = nowMs();
    const isHidden = page.visibilityState === "hidden";
    if (!isHidden && leftAtMs !== undefined && returnedAtMs - leftAtMs >= minAbsenceMs) {
      onReturn({ leftAtMs, returnedAtMs });
    }
    leftAtMs = isHidden ? nowMs() : undefined;
  };
  // Listen in the capture phase, so that the absence is recorded before the home page starts its
  // next animation, which greets the returning user.
  listen(page, "visibilitychange", check, { capture: true });
};

/**
 * Waves at one of the server's residents after each absence, so that the residents welcome the user
 * back. A nara stays online while its page is hidden, so the residents cannot otherwise detect the
 * return.
 */
export const waveOnReturn = (
  { view, request }: Pick<NaraClient, "view" | "request">,
  absence: Accessor<Absence | undefined>,
): void => {
  let wavedAfter: Absence | undefined;
  createEffect(() => {
    if (absence() === wavedAfter || view.plaza.state !== "open") return;
    const resident = view.neighbours.find(
      ({ isBootstrapPeer, online }) => isBootstrapPeer && online === "ONLINE",
    );
    if (resident === undefined) return;
    wavedAfter = absence();
    void request("wave", [resident.name, "wave-on-return"]);
  });
};

/**
 * Returns a signal that is false while the page is hidden. Content that is rendered while hidden
 * must not be marked as read.
 */
export function createPageVisibility(page: Document): Accessor<boolean> {
  const [isInSight, setInSight] = createSignal(!page.hidden);
  listen(page, "visibilitychange", () => setInSight(!page.hidden));
  return isInSight;
}

/**
 * For this long after an absence, the nara may still be reconnecting, and may yet learn that
 * another device has taken over.
 */
const reconnectWindowMs = 60_000;

/**
 * Moves the nara to this device when the user opens the app. A nara runs on one device at a time,
 * and a newly started worker takes over automatically. This function covers the cases in which the
 * worker is already running: a reload, a second tab, and an app that the phone has resumed.
 *
 * It takes over at most once for each load or return, so that two open devices do not keep taking
 * the nara from each other.
 *
 * @returns a function to call whenever the status of the host (the worker) changes
 */
export function createTakeOver(
  client: Pick<NaraClient, "host" | "request" | "nowMs">,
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
    // Errors are ignored, because the page still offers its "Use here" button.
    void client.request("useHere", []);
  };
  const onReturn = (): void => {
    returnedAtMs = client.nowMs();
    check();
  };
  watchHiddenTime(page, onReturn, client.nowMs);
  return check;
}
