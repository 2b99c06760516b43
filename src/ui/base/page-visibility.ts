/**
 * Whether the page is visible, and absences: times in which it was hidden for five minutes or more. Phones
 * freeze hidden pages and their nara, and continue them later.
 */
import { type Accessor, createEffect, createSignal, onCleanup } from "solid-js";
import { minAbsenceMs } from "../../worker/protocol.ts";
import type { NaraClient } from "./nara-client.ts";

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
  page.addEventListener("visibilitychange", check, { capture: true });
  onCleanup(() => page.removeEventListener("visibilitychange", check, { capture: true }));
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
  const check = () => setInSight(!page.hidden);
  page.addEventListener("visibilitychange", check);
  onCleanup(() => page.removeEventListener("visibilitychange", check));
  return isInSight;
}
