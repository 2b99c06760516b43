/** What is known about the journey of a postcard, and what fits on its postmarks. */

import type { Catalogue } from "../../../locales/catalogue.ts";
import { charactersOf, cleanText } from "../../../nara/codec/written-text.ts";
import type { PostcardHome, PostcardHop, PostcardUnderWay } from "../../../nara/view/view.ts";

/**
 * What its sender knows about a postcard that has not returned yet.
 *
 * @param since how long it has been away
 */
export const travelStatus = (
  texts: Catalogue["postcards"],
  { takenBy, seenBy, isLost }: PostcardUnderWay,
  since: string,
): string => {
  if (isLost) return texts.perhapsLost(since);
  if (seenBy.length > 0) return texts.seenBy(since, seenBy);
  return takenBy === "" ? texts.underWay(since) : texts.takenBy(since, takenBy);
};

/** "4 stops in 12 s". */
export const journeySummary = (
  texts: Catalogue["postcards"],
  { hops, sentAtMs, homeAtMs }: PostcardHome,
): string => texts.journey(hops.length, sentAtMs === 0 ? undefined : homeAtMs - sentAtMs);

/** "+3 s": the time since the hop before. "" if there is none, if it is below a second, or if the clocks differ too much. */
export const sinceLastHop = (
  { duration }: Catalogue["common"],
  hops: readonly Pick<PostcardHop, "atMs">[],
  at: number,
): string => {
  const [before, hop] = [hops[at - 1], hops[at]];
  if (before === undefined || hop === undefined || !(hop.atMs >= before.atMs + 1000)) return "";
  return `+${duration(hop.atMs - before.atMs)}`;
};

/** The first character of a stamp, because other naras may send any text as a stamp. */
export const firstCharacter = ({ stamp }: Pick<PostcardHop, "stamp">): string =>
  charactersOf(stamp)[0] ?? "";

/** Shortens a name so that it fits on a postmark. */
export const postmarkName = (name: string): string => {
  const characters = charactersOf(cleanText(name));
  return (
    characters.length <= maxNameLength
      ? characters
      : [...characters.slice(0, maxNameLength - 1), "…"]
  ).join("");
};

const maxNameLength = 17;
