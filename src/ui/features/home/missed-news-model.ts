/** Decides what Home shows of the gestures that others have left for the user's nara. */

import type { ActivityOf, Gesture } from "../../../app/activity/activity.ts";
import type { Cut } from "../../base/cut.ts";

/** What one sender has left. */
export interface MissedRow {
  /** A friend's key for mail, and otherwise the sender's name. */
  readonly id: string;
  /** The gesture that the row announces and answers: the latest tease, or else the latest of all. */
  readonly lead: Gesture;
}

/** How well the user knows a sender, in order of precedence. */
export type Closeness = "friend" | "regular" | "newcomer";

/** The number of rows for senders who are not friends. More newcomers than that are a flood. */
const maxOtherRows = 3;

/**
 * Groups gestures by sender, friends and then the latest first. Every friend has a row, and so do the
 * latest other senders, unless they are part of a flood. The rest is folded into one line.
 */
export function groupMissed(
  gestures: readonly Gesture[],
  closenessOf: (gesture: Gesture) => Closeness,
  cut: Cut<MissedRow>,
): { readonly rows: readonly MissedRow[]; readonly folded: readonly MissedRow[] } {
  const bySender = new Map<string, Gesture[]>();
  for (const gesture of gestures.toSorted((a, b) => b.atMs - a.atMs)) {
    const id = gesture.mail?.friendKey ?? gesture.actor;
    bySender.set(id, [...(bySender.get(id) ?? []), gesture]);
  }
  const all = [...bySender].flatMap(([id, own]): MissedRow[] => {
    const lead = own.find(({ type }) => type === "tease") ?? own[0];
    return lead === undefined ? [] : [{ id, lead }];
  });
  const rowsOf = (...wanted: readonly Closeness[]) =>
    all.filter(({ lead }) => wanted.includes(closenessOf(lead)));
  const isFlood = rowsOf("newcomer").length > maxOtherRows;
  const others = isFlood
    ? [...rowsOf("regular"), ...rowsOf("newcomer")]
    : rowsOf("regular", "newcomer");
  const shown = cut(others, Math.min(maxOtherRows, (isFlood ? rowsOf("regular") : others).length));
  return {
    rows: [...rowsOf("friend"), ...shown],
    folded: others.filter((row) => !shown.includes(row)),
  };
}

/** Groups pats by their site, the latest first. Those without one come last, under "". */
export function groupPats(pats: readonly ActivityOf<"pats">[]) {
  const bySite = new Map<string, ActivityOf<"pats">[]>();
  for (const batch of pats.toSorted((a, b) => +!a.site - +!b.site || b.atMs - a.atMs))
    bySite.set(batch.site ?? "", [...(bySite.get(batch.site ?? "") ?? []), batch]);
  return bySite;
}

/**
 * Selects what the card may mark as read while Home is in sight. The diary omits missed gestures, so
 * nothing shows them while another notice has the card's place.
 *
 * @returns the mail on the card, and whether there are events and Home shows them all. Events have
 *   one mark for all that precede a time, so one that is hidden holds back the others.
 */
export function selectShown(
  unread: readonly Gesture[],
  missedIds: ReadonlySet<string>,
  isCardShown: boolean,
) {
  const isMissed = ({ id }: Gesture): boolean => missedIds.has(id);
  const events = unread.filter(({ mail }) => mail === undefined);
  return {
    mail: isCardShown ? unread.filter(isMissed).flatMap(({ mail }) => mail ?? []) : [],
    hasAllEvents: events.length > 0 && (isCardShown || !events.some(isMissed)),
  };
}
