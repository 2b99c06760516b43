/** The days of the diary, and entries of the diary and of the memories. */
import { timelineTexts } from "../../../nara/texts/en/timeline.ts";
import { commonTexts } from "./common.ts";
import { dateTexts } from "./dates.ts";

const neighbours = (count: number): string => `${commonTexts.countInWords(count)} neighbours`;

export const diaryTexts = {
  topic: "diary" as const,
  title: "Diary",
  empty: "Nothing has happened yet.",
  allMemories: "All memories",
  today: "Today",
  yesterday: "Yesterday",
  earlierDay: dateTexts.dateWithWeekday,
  /** What two or more neighbours did. */
  together: {
    sayHowdy: (count: number) => `${neighbours(count)} say howdy`,
    getHowdy: (count: number) => `you say howdy to ${neighbours(count)}`,
    met: (count: number) => `you see ${neighbours(count)}`,
    sayHeyThere: (count: number) => `${neighbours(count)} say hey there`,
    sayChau: (count: number) => `${neighbours(count)} say chau`,
    wokeUp: (count: number) => `${neighbours(count)} woke up again`,
    passedOn: (count: number, sender: string) =>
      `${neighbours(count)} passed on a postcard of ${sender}`,
    passedOnYours: (count: number) => `${neighbours(count)} passed on your postcard`,
  },
  /** What my nara did by itself, twice or more. */
  routine: {
    postcards: (count: number) => `you pass on ${commonTexts.countInWords(count)} postcards`,
    games: (count: number) => `your nara accepts ${commonTexts.countInWords(count)} games`,
  },
  /** Events about my nara, by their kind and action. */
  aboutYou: {
    "hey-there": () => "you say hey there",
    chau: () => "you say chau",
    checkpoint: () => "your neighbours agreed how long your nara has been awake",
    "observation restart": () => "your nara woke up again",
    "observation first-seen": () => "your nara is new around here",
    "observation MISSING": () => "your nara was missing",
    "social online": () => "your nara is here",
    "social offline": () => "your nara was away",
    "social tease": (name: string) => `you tease ${name}`,
    "social wave": (name: string) => `you wave at ${name}`,
    "social stamp": (name: string) => `you answer the postcard of ${name} with a stamp`,
    "social journey-pass": (name: string) => `you pass on ${name}'s postcard`,
    "social stash-stored": (name: string) => `you keep a note of ${name}`,
  },
  /** Events of which my nara is the target. */
  toYou: {
    "social tease": (name: string) => `${name} teases you`,
    "social wave": (name: string) => `${name} waves at you`,
    "social stamp": (name: string) => `${name} answers your postcard with a stamp`,
    "social journey-pass": (name: string) => `${name} passed on your postcard`,
    "social journey-complete": () => "your postcard has returned",
    "social journey-timeout": () => "your postcard was not seen again",
    "social stash-stored": (name: string) => `${name} keeps your note`,
    seen: (name: string) => `${name} came across you`,
  },
  /** A game of the album reads like one that the nara remembers. */
  game: timelineTexts.game,
  youNoticed: "you noticed it",
  notSigned: "not signed",
  notSignedMeaning: "Another nara told it. Its author did not sign it.",
  times: (count: number) => `${count} times`,
  profile: <Part>(name: string, hidden: (words: string) => Part) => [
    "Profile",
    hidden(` of ${name}`),
  ],
  more: <Part>(entry: string, hidden: (words: string) => Part) => [
    "More",
    hidden(` about “${entry}”`),
  ],
};
