/**
 * Entries of the diary for the postcards of my nara, and for those that it stamped. The events about them
 * contain no message, and a reserved nara does not remember these events at all.
 */
import type { TimelineEntry } from "../../../../nara/view/view.ts";
import type { NaraView } from "../../../../nara/view/view-parts.ts";

/** The entries have no text, because the diary has its own words for what my nara does (stories.ts). */
export const postcardEntries = (
  { home, carriedCards }: Pick<NaraView["postcards"], "home" | "carriedCards">,
  myName: string,
): readonly TimelineEntry[] => {
  const mine = {
    kind: "social" as const,
    icon: "💌",
    text: "",
    about: myName,
    actor: myName,
    signed: true,
    isEvent: false,
    isMine: true,
  };
  return [
    ...home.map(({ id, message, homeAtMs }) => ({
      ...mine,
      id,
      detail: message,
      atMs: homeAtMs,
      action: "journey-complete",
      target: myName,
    })),
    ...carriedCards.map(({ id, message, atMs, from }) => ({
      ...mine,
      id,
      detail: message,
      atMs,
      action: "journey-pass",
      target: from,
    })),
  ];
};

/** The postcards replace the events of my nara about them. @returns the oldest first */
export const withPostcards = (
  timeline: readonly TimelineEntry[],
  cards: readonly TimelineEntry[],
): readonly TimelineEntry[] => {
  const isReplaced = ({ action, actor, about }: TimelineEntry): boolean =>
    cards.some((card) => card.action === action && card.actor === actor && card.about === about);
  return [...timeline.filter((entry) => !isReplaced(entry)), ...cards].sort(
    (one, other) => one.atMs - other.atMs,
  );
};
