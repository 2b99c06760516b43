/** Joins entries of the timeline that belong together, such as the howdys of all neighbours. */

import type { Catalogue } from "../../../../locales/catalogue.ts";
import type { TimelineEntry } from "../../../../nara/view/view.ts";

/** One entry, or several that say the same or are of the same kind. */
export interface Story {
  readonly latest: TimelineEntry;
  /** The time of the earliest entry. */
  readonly sinceMs: number;
  /** The naras that they are about. */
  readonly naras: readonly string[];
  /** How many entries were joined. */
  readonly times: number;
  /** Only the routine of my nara has it. */
  readonly routine?: keyof Catalogue["diary"]["routine"] | undefined;
}

export interface StoryEntry extends TimelineEntry {
  /** Only for a story whose entries are more than two minutes apart: the time of the earliest. */
  readonly sinceMs?: number | undefined;
}

const longStoryMs = 120_000;
/** By default, entries are joined if they follow the first one within this time. */
const fiveMinutesMs = 300_000;

/** Entries that are joined into one line. The key is `kind` or `kind action`. */
const groupTextKeys: ReadonlyMap<string, GroupTextKey> = new Map([
  ["howdy", "sayHowdy"],
  ["howdy-sent", "getHowdy"],
  ["met", "met"],
  ["hey-there", "sayHeyThere"],
  ["chau", "sayChau"],
  ["observation restart", "wokeUp"],
  ["social journey-pass", "passedOn"],
]);

type GroupTextKey = keyof Catalogue["diary"]["together"];

/** Undefined if such entries are not joined. */
const groupTextKeyOf = (entry: TimelineEntry): GroupTextKey | undefined =>
  groupTextKeys.get(whatHappened(entry));

/** What my nara does by itself many times a day. Undefined for other entries. */
const routineOf = (
  { kind, action, actor, isChallenger }: TimelineEntry,
  myName: string,
): keyof Catalogue["diary"]["routine"] | undefined => {
  if (kind === "game" && !isChallenger) return "games";
  return action === "journey-pass" && actor === myName ? "postcards" : undefined;
};

const whatHappened = ({ kind, action = "" }: TimelineEntry): string =>
  action === "" ? kind : `${kind} ${action}`;

/** Hides the steps of a postcard once its return is shown. */
const withoutStepsOfReturned = (
  entries: readonly TimelineEntry[],
  myName: string,
): readonly TimelineEntry[] => {
  const returns = entries.filter(({ action }) => action === "journey-complete");
  const ownReturns = returns.filter(({ actor, target }) => actor === target);
  const isNear = (entry: TimelineEntry, others: readonly TimelineEntry[]): boolean =>
    others.some(
      ({ target, atMs }) => target === entry.target && Math.abs(atMs - entry.atMs) < fiveMinutesMs,
    );
  return entries.filter((entry) => {
    if (entry.action === "journey-pass") return entry.actor === myName || !isNear(entry, returns);
    const isReport = entry.action === "journey-complete" && entry.actor !== entry.target;
    return !(isReport && isNear(entry, ownReturns));
  });
};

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
  for (const entry of withoutStepsOfReturned(entries, myName)) {
    const { text, detail, signed, about, target } = entry;
    const textKey = about === myName ? undefined : groupTextKeyOf(entry);
    // Postcards of different senders are different stories.
    const groupKey = textKey === "passedOn" ? `${textKey} ${target}` : textKey;
    const routine = routineOf(entry, myName);
    const storyKey = routine ?? groupKey ?? JSON.stringify([text, detail, signed, target]);
    const earlier = firstOf.get(storyKey);
    const first = earlier && entry.atMs - earlier.atMs < joinedForMs ? earlier : entry;
    firstOf.set(storyKey, first);
    const { naras = [], times = 0, sinceMs = entry.atMs } = joined.get(first) ?? {};
    joined.delete(first);
    joined.set(first, {
      latest: entry,
      sinceMs: Math.min(sinceMs, entry.atMs),
      naras: [...new Set([...naras, routine === "postcards" ? (target ?? "") : about])],
      times: times + 1,
      routine,
    });
  }
  return new Map([...joined].reverse());
};

/** How often the same happened. Routine, and a story about several naras, have a count in their text. */
export const timesOf = ({ naras, times, routine }: Story): number =>
  naras.length === 1 && routine === undefined ? times : 1;

/** The entry that tells the story: "six neighbours say howdy". */
export const entryOf = (
  texts: Catalogue["diary"],
  { naras, times, routine, sinceMs, ...story }: Story,
  myName: string,
): StoryEntry => {
  const isLong = story.latest.atMs - sinceMs > longStoryMs;
  const latest: StoryEntry = isLong ? { ...story.latest, sinceMs } : story.latest;
  // A story of several entries is not one event.
  const joined = { ...latest, detail: naras.join(", "), about: "", isEvent: false };
  if (routine !== undefined && times > 1) return { ...joined, text: texts.routine[routine](times) };
  if (naras.length === 1) {
    // An event that is about another nara than its actor is something that the actor has noticed.
    const { kind, actor, about } = latest;
    const isMyNotice = kind === "social" && actor === myName && about !== myName;
    const detail = isMyNotice ? texts.youNoticed : latest.detail;
    return { ...latest, text: withYou(texts, latest, myName), detail };
  }
  const textKey = groupTextKeyOf(latest);
  const { target = "" } = latest;
  const text = textKey
    ? texts.together[textKey === "passedOn" && target === myName ? "passedOnYours" : textKey](
        naras.length,
        target,
      )
    : withYou(texts, latest, myName);
  return { ...joined, text };
};

/** Events call my nara by its name. The diary says "you", as in all its other lines. */
const withYou = (texts: Catalogue["diary"], entry: TimelineEntry, myName: string): string => {
  const { about, actor = "", target = "", text } = entry;
  const textFrom = (lines: Readonly<Record<string, (other: string) => string>>) =>
    new Map(Object.entries(lines)).get(whatHappened(entry));
  const aboutMe = about === myName ? textFrom(texts.aboutYou)?.(target) : undefined;
  return aboutMe ?? (target === myName ? textFrom(texts.toYou)?.(actor) : undefined) ?? text;
};
