/**
 * Notices that a person was away although the page was open: it was hidden for five minutes or more.
 * Phones freeze hidden pages and their nara, and continue them later.
 */
import { onCleanup } from "solid-js";
import { type HiddenTime, minAbsenceMs } from "../../../../worker/protocol.ts";
import type { NaraClient } from "../../../app/nara-client.ts";

export interface Absence {
  /** Null for the time since the last visit. */
  readonly hidden: HiddenTime | null;
  /** What the neighbours wore when the page was hidden. */
  readonly trendsBefore?: readonly string[];
  readonly returnedAtMs: number;
}

/** Calls `onReturn` after each absence, until the component that called this is removed. */
export const watchHiddenTime = (
  page: Pick<Document, "visibilityState" | "addEventListener" | "removeEventListener">,
  client: Pick<NaraClient, "host" | "view">,
  onReturn: (absence: Absence) => void,
  nowMs: () => number = Date.now,
): void => {
  let left: Omit<HiddenTime, "toMs"> | undefined;
  let trendsBefore: readonly string[] = [];
  const check = (): void => {
    if (page.visibilityState === "hidden") {
      if (client.host().status !== "running") return;
      const before = client.view.neighbours.map(({ name, online }) => ({
        name,
        isOnline: online === "ONLINE",
      }));
      left = { fromMs: nowMs(), before };
      trendsBefore = client.view.neighbours.map(({ trend }) => trend);
      return;
    }
    const toMs = nowMs();
    if (left !== undefined && toMs - left.fromMs >= minAbsenceMs)
      onReturn({ hidden: { ...left, toMs }, trendsBefore, returnedAtMs: toMs });
    left = undefined;
  };
  // It runs before the listener that starts the next scene, which needs the final layout.
  page.addEventListener("visibilitychange", check, { capture: true });
  onCleanup(() => page.removeEventListener("visibilitychange", check, { capture: true }));
};
