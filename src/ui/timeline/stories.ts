/** Joins entries of the timeline that belong together, such as the howdys of all neighbours. */

import type { TimelineEntry } from "../../nara/view/view.ts";
import type { diaryTexts } from "../texts/en/diary.ts";

/** One entry, or several that say the same or are of the same kind. */
export interface Story {
  readonly latest: TimelineEntry;
  /** The naras that they are about. */
  readonly naras: readonly string[];
  /** How many entries were joined. */
  readonly times: number;
}

/** Entries join the first one for this long by default. */
const fiveMinutesMs = 300_000;

/**
 * What is told in one line if several naras do it, by the kind of the entry. After a space follows
 * what happened exactly (`TimelineEntry.action`).
 */
const together: ReadonlyMap<string, Deed> = new Map([
  ["howdy", "sayHowdy"],
  ["howdy-sent", "getHowdy"],
  ["met", "met"],
  ["hey-there", "sayHeyThere"],
  ["chau", "sayChau"],
  ["observation restart", "wokeUp"],
  ["social journey-pass", "passedOn"],
]);

type Deed = keyof typeof diaryTexts.together;

/** Undefined if such entries are not joined. */
const deedOf = ({ kind, action = "" }: TimelineEntry): Deed | undefined =>
  together.get(action === "" ? kind : `${kind} ${action}`);

/**
 * @param entries the oldest first.
 * @param myName what my own nara does is not joined with what its neighbours do.
 * @param joinedForMs entries join the first one for this long.
 * @returns the latest first. The key is the first of the joined entries, which stays the same.
 */
export const storiesOf = (
  entries: readonly TimelineEntry[],
  myName: string,
  joinedForMs = fiveMinutesMs,
): ReadonlyMap<TimelineEntry, Story> => {
  const joined = new Map<TimelineEntry, Story>();
  const firstOf = new Map<string, TimelineEntry>();
  for (const entry of entries) {
    const { text, detail, signed, about } = entry;
    const deed = about === myName ? undefined : deedOf(entry);
    // Postcards of different senders are different stories.
    const common = deed === "passedOn" ? `${deed} ${entry.target}` : deed;
    const subject = common ?? JSON.stringify([text, detail, signed]);
    const earlier = firstOf.get(subject);
    const first = earlier && entry.atMs - earlier.atMs < joinedForMs ? earlier : entry;
    firstOf.set(subject, first);
    const { naras = [], times = 0 } = joined.get(first) ?? {};
    joined.delete(first);
    joined.set(first, {
      latest: entry,
      naras: [...new Set([...naras, about])],
      times: times + 1,
    });
  }
  return new Map([...joined].reverse());
};

/** The entry that tells the story: "six neighbours say howdy". */
export const entryOf = (texts: typeof diaryTexts, { latest, naras }: Story): TimelineEntry => {
  if (naras.length === 1) return latest;
  const deed = deedOf(latest);
  const text = deed ? texts.together[deed](naras.length, latest.target ?? "") : latest.text;
  // A story about several naras is not one event.
  return { ...latest, text, detail: naras.join(", "), about: "", isEvent: false };
};
