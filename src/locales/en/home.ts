/** Home: the birth, the diary, notices, and the offer to install. */

import { common, dates } from "./common.ts";
import { timeline } from "./nara.ts";

/** The animation of a nara's birth. */
export const birth = {
  steps: {
    stirring: "somewhere, a nara is being born…",
    condensing: "light gathers around a brand-new soul",
    named: "it opens up, and it has a name",
    "in-character": "it already knows what it likes",
  },
  skip: "Skip the animation",
};

const neighbours = (count: number): string => `${common.countInWords(count)} neighbours`;

/** The days of the diary, and entries of the diary and of the memories. */
export const diary = {
  title: "Diary",
  empty: "Nothing has happened yet.",
  allMemories: "All memories",
  today: "Today",
  yesterday: "Yesterday",
  earlierDay: dates.dateWithWeekday,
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
    postcards: (count: number) => `you pass on ${common.countInWords(count)} postcards`,
    games: (count: number) => `your nara accepts ${common.countInWords(count)} games`,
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
  game: timeline.game,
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

const { duration } = common;

/** Notices about the connection, the clock, a replaced nara, a new version, and the time away. */
export const notices = {
  notUpToDate: (why: string) => `This page is not up to date. ${why}`,
  switchedOff: "Your nara stays away from the others.",
  noConnection: "No connection.",
  offlineOnPurpose: "You chose this under the hood.",
  nextTryIn: (offlineMs: number, waitMs: number) =>
    `Offline for ${duration(offlineMs)}. Next try in ${duration(waitMs)}.`,
  nextTryNow: (offlineMs: number) => `Offline for ${duration(offlineMs)}. Next try now.`,
  checkConnection: "Check the connection",
  /** @param skewMs negative if the clock of this device is behind */
  wrongClock: (skewMs: number) =>
    `The clock of this device is ${duration(Math.abs(skewMs))} ${skewMs > 0 ? "ahead of" : "behind"} the clocks of the neighbours. Please set the clock, because neighbours reject messages with a wrong time.`,
  replaced: <Part>(present: Part, former: Part) => [
    present,
    " lives here now, instead of ",
    former,
    ".",
  ],
  bringBack: <Part>(former: Part) => ["Bring back ", former],
  dismiss: "Dismiss",
  newVersion: "There is a new version.",
  update: "Update",
  updateAnyway: "Update anyway",
  updating: "Updating…",
  lastVisit: (ago: string) => `Your last visit, ${ago}`,
  onlineAtLastVisit: "These neighbours were online then:",
  newsOfLastVisit: "The latest news was:",
  whileAway: "While you were away…",
  listeningForNews: "Your nara is listening for news…",
  noNewsWhileAway: "Your nara has heard no news from that time.",
  myStyle: (wearer: string, wearers: number) =>
    wearers === 1
      ? `${wearer} now wears your style`
      : `your style has caught on: ${common.countInWords(wearers)} neighbours wear it`,
  newTrend: (wearer: string, founder: string) =>
    wearer === founder
      ? `${founder} has started a new trend`
      : `a new trend: ${wearer} wears ${founder}'s style`,
  newPostcard: (writer: string) => `your nara passed on ${writer}'s postcard`,
  closeWhileAway: "OK",
};

/** How the page is installed as an app. */
export const install = {
  offer: "Put your nara on the home screen?",
  install: "Install",
  decline: "No, thanks",
  howToOnIos:
    "To put your nara on the home screen, tap Share, then “Add to Home Screen”. The new app asks for a code: copy it here from Me › Settings › Move to another device.",
};

/** The notice that reminds a person to save a backup. */
export const soulReminder = {
  warning: "If you stay away, the browser may delete your nara.",
  save: "Save a backup",
  notNow: "Not now",
};
