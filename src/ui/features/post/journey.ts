/**
 * Helpers to display the journey of a postcard: its status, the texts on its postmarks, and its
 * stamp replies. Each nara that forwards a postcard signs it and adds an emoji, called a stamp. A
 * stamp reply is a further emoji that such a nara sends to the author afterwards.
 */

import type { Activity, ActivityOf } from "../../../app/activity/activity.ts";
import { findRepliedCardId } from "../../../app/activity/journeys.ts";
import type { CompletedPostcard, PendingPostcard, PostcardHop } from "../../../app/view/view.ts";
import type { Catalogue, ViewTexts } from "../../../locales/catalogue.ts";
import type { ShownText } from "../../../locales/phrase.ts";
import { charactersOf, cleanText } from "../../../nara/codec/written-text.ts";
import type { NameResolver } from "../../../shared/display-name.ts";

/**
 * Returns the status text of one of the user's postcards that has not returned yet.
 *
 * @param since the formatted time since the postcard was sent.
 */
export const travelStatus = (
  texts: ViewTexts["postcards"],
  { takenBy, seenBy, isLost }: PendingPostcard,
  since: string,
  shownName: NameResolver,
): ShownText => {
  if (isLost) return texts.perhapsLost(since);
  if (seenBy.length > 0) return texts.seenBy(since, seenBy.map(shownName));
  return takenBy === undefined ? texts.underWay(since) : texts.takenBy(since, shownName(takenBy));
};

/**
 * Returns a summary such as "4 stops in 12 s". The duration is omitted if `sentAtMs` is 0, which
 * means unknown.
 */
export const journeySummary = (
  texts: ViewTexts["postcards"],
  { hops, sentAtMs, homeAtMs }: CompletedPostcard,
): string => texts.journey(hops.length, sentAtMs === 0 ? undefined : homeAtMs - sentAtMs);

/**
 * Formats the time since the previous hop, such as "+3 s". Returns undefined for the first hop, and
 * for a time under one second. Clock skew can make the time negative.
 */
export const sinceLastHop = (
  { duration }: Catalogue["common"],
  hops: readonly Pick<PostcardHop, "atMs">[],
  index: number,
): string | undefined => {
  const [before, hop] = [hops[index - 1], hops[index]];
  if (before === undefined || hop === undefined || !(hop.atMs >= before.atMs + 1000))
    return undefined;
  return `+${duration(hop.atMs - before.atMs)}`;
};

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

export type StampReply = ActivityOf<"stamp">;

/**
 * Returns the stamp replies that belong to a postcard. A reply carries no postcard id, so it is
 * matched by time (see `findRepliedCardId`), and the match can be wrong.
 * @param cards all known postcards of the user's nara.
 */
export const listStampReplies = (
  cardId: string,
  cards: readonly Pick<CompletedPostcard, "id" | "hops">[],
  activities: readonly Activity[],
  myName: string,
): readonly StampReply[] =>
  activities
    .filter((activity) => activity.type === "stamp")
    .filter((reply) => findRepliedCardId(reply, cards, myName) === cardId);

/**
 * Returns a link to the Post page that shows the latest postcard of `writer` at the top, ready for
 * a stamp reply.
 */
export const replyLink = (writer: string) =>
  ({ view: "post", search: `?answer=${encodeURIComponent(writer)}` }) as const;
