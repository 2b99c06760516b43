/** Stamps that answer postcards. */
import type { PostcardHome, TimelineEntry } from "../../../nara/view/view.ts";

export type Answer = Pick<TimelineEntry, "action" | "actor" | "target" | "atMs" | "icon">;

/**
 * An answer does not name its postcard. So it is shown with the latest one that its nara signed before
 * it, and the page says only that it came after that postcard. Both times are from the clock of that nara.
 *
 * @param cards all known postcards of my nara.
 */
export const answersAfter = (
  cardId: string,
  cards: readonly Pick<PostcardHome, "id" | "hops">[],
  timeline: readonly Answer[],
  myName: string,
): readonly Answer[] =>
  timeline.filter((answer) => answeredCardId(answer, cards, myName) === cardId);

/** Finds the postcard that a stamp answers: my last one that the sender of the stamp had signed. Undefined if there is none. */
export const answeredCardId = (
  { action, actor, target, atMs }: Answer,
  cards: readonly Pick<PostcardHome, "id" | "hops">[],
  myName: string,
): string | undefined => {
  if (action !== "stamp" || target !== myName) return undefined;
  return cards
    .flatMap(({ id, hops }) => hops.map((hop) => ({ id, hop })))
    .filter(({ hop }) => hop.nara === actor && hop.atMs <= atMs)
    .sort((one, other) => other.hop.atMs - one.hop.atMs)[0]?.id;
};

/** The link to the page "Post" with the latest postcard of one writer at the top, ready for a stamp. */
export const answerLink = (writer: string) =>
  ({ view: "post", search: `?answer=${encodeURIComponent(writer)}` }) as const;
