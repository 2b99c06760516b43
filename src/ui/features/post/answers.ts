/** Stamps that answer postcards. */
import type { PostcardHome } from "../../../nara/view/view.ts";
import type { Activity, ActivityOf } from "../../base/activity.ts";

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
