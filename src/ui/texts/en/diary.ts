/** The days of the diary, and entries of the diary and of the memories. */
import { commonTexts } from "./common.ts";
import { dateTexts } from "./dates.ts";

const neighbours = (count: number): string => `${commonTexts.countInWords(count)} neighbours`;

export const diaryTexts = {
  topic: "diary" as const,
  empty: "Nothing has happened yet.",
  allMemories: "All memories",
  today: "Today",
  yesterday: "Yesterday",
  earlierDay: dateTexts.dateWithWeekday,
  /** What two or more neighbours did. */
  together: {
    sayHowdy: (count: number) => `${neighbours(count)} say howdy`,
    getHowdy: (count: number) => `you say howdy to ${neighbours(count)}`,
    met: (count: number) => `you meet ${neighbours(count)}`,
    sayHeyThere: (count: number) => `${neighbours(count)} say hey there`,
    sayChau: (count: number) => `${neighbours(count)} say chau`,
    wokeUp: (count: number) => `${neighbours(count)} woke up again`,
    passedOn: (count: number, sender: string) =>
      `${neighbours(count)} passed on a postcard of ${sender}`,
  },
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
