/**
 * Whether the page is visible, and absences: times in which it was hidden for five minutes or more. Phones
 * freeze hidden pages and their nara, and continue them later.
 */

import { type Accessor, createEffect, createSignal } from "solid-js";
import { minAbsenceMs } from "../../worker/protocol.ts";
import type { NaraClient } from "./nara-client.ts";
import { listen } from "./scoped.ts";

export interface Absence {
  readonly leftAtMs: number;
  readonly returnedAtMs: number;
}

/** Calls `onReturn` after each absence, until the component that called this is removed. */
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
  // It runs before the listener that starts the next scene, which greets the person.
  listen(page, "visibilitychange", check, { capture: true });
};

/**
 * A nara in a hidden page stays online, so residents cannot know when its owner is back. It tells one
 * of them with a wave as soon as it can, and they welcome it (docs/explanation/residents.md).
 */
export const waveOnReturn = (
  { view, ask }: Pick<NaraClient, "view" | "ask">,
  absence: Accessor<Absence | undefined>,
): void => {
  let wavedAfter: Absence | undefined;
  createEffect(() => {
    if (absence() === wavedAfter || view.plaza.state !== "open") return;
    const guide = view.neighbours.find(({ isGuide, online }) => isGuide && online === "ONLINE");
    if (guide === undefined) return;
    wavedAfter = absence();
    void ask("wave", [guide.name, "wave-on-return"]);
  });
};

/** False while the page is hidden. What it shows then does not count as read. */
export function createPageInSight(page: Document): Accessor<boolean> {
  const [isInSight, setInSight] = createSignal(!page.hidden);
  listen(page, "visibilitychange", () => setInSight(!page.hidden));
  return isInSight;
}

/** A resumed nara may need this long to reconnect, and to learn that it was replaced while it was frozen. */
const reconnectWindowMs = 60_000;

/**
 * Opening the nara takes it over from other devices. A new worker does that by starting. This covers the
 * cases in which the worker is old: a reload, a second tab, and an app that a phone has resumed.
 *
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
