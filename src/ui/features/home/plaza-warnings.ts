/** Decides what the page says about a lost connection and a wrong clock. */

import type { Catalogue } from "../../../locales/catalogue.ts";
import type { PlazaView } from "../../../nara/view/view.ts";
import { isLeftOnPurpose } from "../../components/left-on-purpose.ts";

type OfflinePlaza = Extract<PlazaView, { state: "offline" }>;

/** Texts round down to whole seconds. With this they round up, so a countdown never shows 0 s. */
const roundUpToSecondMs = 999;
/** A smaller difference between clocks does no harm. Events more than 60 s ahead are refused. */
const minShownSkewMs = 20_000;

export const offlineText = (
  texts: Catalogue["notices"],
  nowMs: number,
  plaza: Pick<OfflinePlaza, "sinceMs" | "nextTryAtMs">,
): string => {
  if (isLeftOnPurpose(plaza)) return texts.offlineOnPurpose;
  const { sinceMs, nextTryAtMs } = plaza;
  return nextTryAtMs > nowMs
    ? texts.nextTryIn(nowMs - sinceMs, nextTryAtMs - nowMs + roundUpToSecondMs)
    : texts.nextTryNow(nowMs - sinceMs);
};

/** Undefined for a small difference. */
export const clockSkewText = (
  texts: Catalogue["notices"],
  skewMs: number | null,
): string | undefined =>
  skewMs === null || Math.abs(skewMs) < minShownSkewMs ? undefined : texts.wrongClock(skewMs);
