/** Decides what the page and the village say about a silent worker, a lost connection and a wrong clock. */

import type { Catalogue } from "../../../locales/catalogue.ts";
import type { PlazaView } from "../../../nara/view/view.ts";
import { parseBlockedReason } from "../../../shared/operator.ts";
import type { NaraClient } from "../../base/nara-client.ts";
import { isLeftOnPurpose } from "../../components/left-on-purpose.ts";

type OfflinePlaza = Extract<PlazaView, { state: "offline" }>;

/** Texts round down to whole seconds. With this they round up, so a countdown never shows 0 s. */
const roundUpToSecondMs = 999;
/** A smaller difference between clocks does no harm. Events more than 60 s ahead are refused. */
const minShownSkewMs = 20_000;

/** All reasons why the nara cannot do its work now, the most important first. */
export const troublesOf = (
  texts: Catalogue["notices"],
  { trouble, view }: Pick<NaraClient, "trouble" | "view">,
): readonly string[] => {
  const [why, { plaza }] = [trouble(), view];
  return [
    why && texts.notUpToDate(why),
    plaza.state === "offline" && absenceText(texts, plaza),
    clockSkewText(texts, view.clockSkewMs),
  ].filter((line) => typeof line === "string");
};

function absenceText(texts: Catalogue["notices"], plaza: OfflinePlaza): string {
  if (isLeftOnPurpose(plaza)) return texts.switchedOff;
  const block = parseBlockedReason(plaza.reason);
  if (block !== undefined) return texts.blocked(block.contact);
  return plaza.isRefused ? texts.refused(plaza.reason) : texts.noConnection;
}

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
