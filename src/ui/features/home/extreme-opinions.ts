/** Selects the neighbours that think most and least of the user's nara, and infers why. */
import type { CloutOpinion } from "../../../app/view/view.ts";
import type { Catalogue } from "../../../locales/catalogue.ts";
import { formatPoints } from "../../../locales/formats.ts";

export interface ExtremeOpinion extends CloutOpinion {
  /** The number of other neighbours whose points look the same. */
  readonly ties: number;
  readonly reason: keyof Catalogue["clout"]["reasons"];
}

/**
 * Returns undefined without opinions, and no `least` if all agree. Estimates count only if there
 * are too few reported opinions to compare.
 *
 * @param opinions highest first
 */
export function findExtremes(
  opinions: readonly CloutOpinion[],
): { readonly most: ExtremeOpinion; readonly least?: ExtremeOpinion } | undefined {
  const reported = opinions.filter(({ isGuess }) => !isGuess);
  const compared = reported.length >= 2 ? reported : opinions;
  const [first, last] = [compared[0], compared.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  const withTies = (opinion: CloutOpinion, reason: ExtremeOpinion["reason"]): ExtremeOpinion => {
    const tied = compared.filter(
      ({ points }) => formatPoints(points) === formatPoints(opinion.points),
    );
    return {
      ...opinion,
      reason,
      ties: tied.length - 1,
      isGuess: tied.some(({ isGuess }) => isGuess),
    };
  };
  const most = withTies(first, first.points > 0 ? first.topTopic : "lenient");
  if (most.ties === compared.length - 1) return { most };
  return { most, least: withTies(last, reasonForLeast(last, first)) };
}

function reasonForLeast(least: CloutOpinion, most: CloutOpinion): ExtremeOpinion["reason"] {
  if (least.ignores !== undefined && most.ignores === undefined) return `ignores-${least.ignores}`;
  // Name the personalities if they explain at least half of the difference.
  if (most.expected - least.expected >= (most.points - least.points) / 2) return "strict";
  if (least.topTopic === "tease" && least.points !== 0) return "unamused";
  return least.points < 0 ? "displeased" : "uninformed";
}
