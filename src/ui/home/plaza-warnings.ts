/** Decides what the page says about a lost connection and a wrong clock. */
import type { PlazaView } from "../../nara/view/view.ts";
import type { noticesTexts } from "../texts/en/notices.ts";

type OfflinePlaza = Extract<PlazaView, { state: "offline" }>;

/** @param plaza `nextTryAtMs` is 0 if the person chose to stay off the plaza. */
export const offlineText = (
  texts: typeof noticesTexts,
  nowMs: number,
  { sinceMs, nextTryAtMs }: Pick<OfflinePlaza, "sinceMs" | "nextTryAtMs">,
): string => {
  if (nextTryAtMs === 0) return texts.offlineOnPurpose;
  return nextTryAtMs > nowMs
    ? texts.nextTryIn(nowMs - sinceMs, nextTryAtMs - nowMs + 999)
    : texts.nextTryNow(nowMs - sinceMs);
};

/** Undefined for a small difference. (Events more than 60 s ahead are refused.) */
export const clockSkewText = (
  texts: typeof noticesTexts,
  skewMs: number | null,
): string | undefined =>
  skewMs === null || Math.abs(skewMs) < 20_000 ? undefined : texts.wrongClock(skewMs);
