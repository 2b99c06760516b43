/** Chooses how the value of each opinion is written. */

import type { Catalogue } from "../../../locales/catalogue.ts";
import { withSign } from "../../../locales/formats.ts";
import type { Belief } from "../../../nara/projections/reasons.ts";
import type { BeliefView, NeighbourView, ReasonView } from "../../../nara/view/view.ts";

/** The value of an opinion, or what one witness says. */
export const valueText = (
  texts: Catalogue["opinions"],
  common: Catalogue["common"],
  belief: Belief,
  value: number,
  nowMs: number,
): string => {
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

/**
 * The value in the view of a neighbour. It can differ from what the events say, because newspapers
 * and howdys count too. Undefined for opinions that follow from events alone.
 */
export const shownValueText = (
  texts: Catalogue["opinions"],
  common: Catalogue["common"],
  belief: Belief,
  { online, firstSeenAtMs, restarts, lastRestartAtMs }: NeighbourView,
  nowMs: number,
): string | undefined => {
  const when = (atMs: number): string => (atMs > 0 ? common.timeAgo(nowMs, atMs) : texts.unknown);
  switch (belief) {
    case "online":
      return common.online[online];
    case "start-time":
      return when(firstSeenAtMs);
    case "restarts":
      return String(restarts);
    case "last-restart":
      return restarts === 0 && firstSeenAtMs > 0 ? texts.never : when(lastRestartAtMs);
    default:
      return undefined;
  }
};

/** The value that follows from the events alone. */
export const eventsValueText = (
  texts: Catalogue["opinions"],
  common: Catalogue["common"],
  { belief, value, online }: BeliefView,
  nowMs: number,
): string =>
  belief === "online" ? common.online[online] : valueText(texts, common, belief, value, nowMs);

/** "bob: 7": a witness and what it says. Events about uptime have no value of their own. */
export const witnessText = (
  texts: Catalogue["opinions"],
  common: Catalogue["common"],
  belief: Belief,
  { reporter, value }: Pick<ReasonView, "reporter" | "value">,
  nowMs: number,
): string => {
  if (belief === "uptime" && reporter !== "") return reporter;
  return `${reporter || texts.manyWitnesses}: ${valueText(texts, common, belief, value, nowMs)}`;
};
