/** Finds the stamps with which neighbours have answered the postcards of my nara. */
import type { PostcardHome, TimelineEntry } from "../../nara/view/view.ts";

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
): readonly Answer[] => {
  if (timeline.length === 0) return [];
  const signatures = cards
    .flatMap(({ id, hops }) => hops.map(({ nara, atMs }) => ({ id, nara, atMs })))
    .sort((one, other) => other.atMs - one.atMs);
  return timeline.filter(
    ({ action, actor, target, atMs }) =>
      action === "stamp" &&
      target === myName &&
      signatures.find((one) => one.nara === actor && one.atMs <= atMs)?.id === cardId,
  );
};
