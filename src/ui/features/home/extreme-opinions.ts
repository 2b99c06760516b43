import type { CloutOpinion } from "../../../app/view/view.ts";
import { formatPoints } from "../../../locales/formats.ts";

/**
 * Returns the highest and the lowest opinion, or only one if they look the same. Estimates count
 * only if there are too few reported opinions to compare.
 *
 * @param opinions highest first
 */
export function findExtremes(opinions: readonly CloutOpinion[]): readonly CloutOpinion[] {
  const reported = opinions.filter(({ isGuess }) => !isGuess);
  const compared = reported.length >= 2 ? reported : opinions;
  const [most, least] = [compared[0], compared.at(-1)];
  if (most === undefined || least === undefined) return [];
  return formatPoints(most.points) === formatPoints(least.points) ? [most] : [most, least];
}
