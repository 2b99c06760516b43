/** The journey of a postcard: what is known about it, what fits on its postmarks, and the stamps that answer it. */

import type { Catalogue } from "../../../locales/catalogue.ts";
import { charactersOf, cleanText } from "../../../nara/codec/written-text.ts";
import type { PostcardHome, PostcardHop, PostcardUnderWay } from "../../../nara/view/view.ts";
import type { Activity, ActivityOf } from "../../base/activity.ts";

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

export type Answer = ActivityOf<"stamp">;

/**
 * An answer does not name its postcard. So it is shown with the latest one that its nara signed before
 * it, and the page says only that it came after that postcard. Both times are from the clock of that nara.
 *
 * @param cards all known postcards of my nara.
 */
export const answersAfter = (
  cardId: string,
  cards: readonly Pick<PostcardHome, "id" | "hops">[],
  activities: readonly Activity[],
  myName: string,
): readonly Answer[] =>
  activities
    .filter((activity) => activity.type === "stamp")
    .filter((answer) => answeredCardId(answer, cards, myName) === cardId);

/** Finds the postcard that a stamp answers: my last one that the sender of the stamp had signed. Undefined if there is none. */
export const answeredCardId = (
  { actor, target, atMs }: Answer,
  cards: readonly Pick<PostcardHome, "id" | "hops">[],
  myName: string,
): string | undefined => {
  if (target !== myName) return undefined;
  return cards
    .flatMap(({ id, hops }) => hops.map((hop) => ({ id, hop })))
    .filter(({ hop }) => hop.nara === actor && hop.atMs <= atMs)
    .sort((one, other) => other.hop.atMs - one.hop.atMs)[0]?.id;
};

/** The link to the page "Post" with the latest postcard of one writer at the top, ready for a stamp. */
export const answerLink = (writer: string) =>
  ({ view: "post", search: `?answer=${encodeURIComponent(writer)}` }) as const;
