/** Chooses how the value of each opinion is written. */

import type { Catalogue } from "../../../locales/catalogue.ts";
import { withSign } from "../../../locales/formats.ts";
import type { Belief, BeliefView } from "../../../nara/view/view.ts";

/** @param value undefined for an event that a summary contains */
export const valueText = (
  texts: Catalogue["opinions"],
  common: Catalogue["common"],
  belief: Belief,
  value: number | undefined,
  nowMs: number,
): string => {
  if (value === undefined) return texts.inSummary;
  switch (belief) {
    case "online":
      return value > 0 ? texts.online : texts.notOnline;
    case "start-time":
    case "last-restart":
      return value > 0 ? common.timeAgo(nowMs, value * 1000) : texts.unknown;
    case "restarts":
      return String(value);
    case "uptime":
      return value > 0 ? common.duration(value * 1000) : texts.unknown;
    case "clout":
      return withSign(value);
  }
};

/** The value of a belief. @param all the beliefs about the same nara */
export function beliefText(
  texts: Catalogue["opinions"],
  common: Catalogue["common"],
  { belief, value, online }: BeliefView,
  all: readonly BeliefView[],
  nowMs: number,
): string {
  if (belief === "online") return texts.statuses[online];
  const isKnown = (wanted: Belief): boolean =>
    all.some((one) => one.belief === wanted && one.value > 0);
  const hasNeverRestarted = isKnown("start-time") && !isKnown("restarts");
  return belief === "last-restart" && hasNeverRestarted
    ? texts.never
    : valueText(texts, common, belief, value, nowMs);
}
