/** Formats beliefs (values that a nara derives from events), votes and checkpoints. */

import type {
  Belief,
  BeliefView,
  CastVoteView,
  CheckpointView,
} from "../../../../app/view/view.ts";
import type { Catalogue } from "../../../../locales/catalogue.ts";
import { withSign } from "../../../../locales/formats.ts";
import type { NetworkTexts } from "../base/network-texts.ts";

type BeliefTexts = NetworkTexts["life"]["beliefs"];
type CheckpointTexts = NetworkTexts["life"]["checkpoints"];

/**
 * Formats a value as a status, time, duration or number, depending on `belief`.
 *
 * @param belief the property of a nara that the value describes, such as its uptime or clout
 * @param value what one event says about that property. Times and durations are in seconds, and 0
 *   means unknown. Undefined if the event is not counted separately, for example because a
 *   checkpoint already covers it.
 */
export const valueText = (
  texts: BeliefTexts,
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

/**
 * Formats the current value of a belief.
 *
 * @param all all beliefs about the same nara, which are needed to tell "never restarted" from
 *   "unknown".
 */
export function beliefText(
  texts: BeliefTexts,
  common: Catalogue["common"],
  { belief, value, online }: BeliefView,
  all: readonly BeliefView[],
  nowMs: number,
): string {
  if (belief === "online") return texts.statuses[online ?? "NOT_SEEN"];
  const isKnown = (wanted: Belief): boolean =>
    all.some((candidate) => candidate.belief === wanted && candidate.value > 0);
  const hasNeverRestarted = isKnown("start-time") && !isKnown("restarts");
  return belief === "last-restart" && hasNeverRestarted
    ? texts.never
    : valueText(texts, common, belief, value, nowMs);
}

/** Describes the vote that the user's nara cast on another nara's checkpoint. */
export const ownVoteText = (
  texts: CheckpointTexts,
  { round, agreed, signed }: CastVoteView,
  ago: string,
): string => (agreed ? texts.ownVoteFor : texts.ownVoteAgainst)(ago, round, texts.stats(signed));

/** Describes the checkpoint that precedes the given checkpoint in the nara's chain. */
export const previousText = (
  texts: CheckpointTexts,
  { previousId }: CheckpointView,
  chain: readonly CheckpointView[],
): string => {
  if (previousId === undefined) return texts.isFirst;
  const previous = chain.find(({ id }) => id === previousId);
  return previous === undefined ? texts.previousUnknown : texts.previous(previous.asOfMs);
};
