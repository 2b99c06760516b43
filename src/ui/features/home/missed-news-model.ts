/** Decides what Home shows of the gestures that others have left for the user's nara. */
import type { Gesture } from "../../../app/activity/activity.ts";

/** What one sender has left. */
export interface MissedRow {
  /** A friend's key for mail, and otherwise the sender's name. */
  readonly id: string;
  /** The gesture that the row announces and answers: the latest tease, or else the latest of all. */
  readonly lead: Gesture;
  /** The latest teases, newest first. */
  readonly teases: readonly (Gesture & { readonly type: "tease" })[];
}

/** How well the user knows a sender, in order of precedence. */
export type Closeness = "friend" | "regular" | "newcomer";

const maxTeasesPerRow = 2;
/** The number of rows for senders who are not friends. */
const maxOtherRows = 3;

/**
 * Groups gestures by sender, the closest and then the latest first. Every friend has a row. If there
 * are too many other senders, the latest regulars have one, and the rest is folded into one line.
 */
export function groupMissed(
  gestures: readonly Gesture[],
  closenessOf: (gesture: Gesture) => Closeness,
): { readonly rows: readonly MissedRow[]; readonly folded: readonly MissedRow[] } {
  const bySender = new Map<string, Gesture[]>();
  for (const gesture of gestures.toSorted((a, b) => b.atMs - a.atMs)) {
    const id = gesture.mail?.friendKey ?? gesture.actor;
    bySender.set(id, [...(bySender.get(id) ?? []), gesture]);
  }
  const all = [...bySender].flatMap(([id, own]): MissedRow[] => {
    const teases = own.filter((gesture) => gesture.type === "tease").slice(0, maxTeasesPerRow);
    const lead = teases[0] ?? own[0];
    return lead === undefined ? [] : [{ id, lead, teases }];
  });
  const rowsOf = (closeness: Closeness) =>
    all.filter(({ lead }) => closenessOf(lead) === closeness);
  const regulars = rowsOf("regular");
  const others = [...regulars, ...rowsOf("newcomer")];
  const shown = others.length <= maxOtherRows ? others : regulars.slice(0, maxOtherRows);
  return { rows: [...rowsOf("friend"), ...shown], folded: others.slice(shown.length) };
}
