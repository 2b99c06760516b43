/** Home: the birth, the diary, notices, and the offer to install. */

import { common, dates } from "./common.ts";
import { timeline } from "./nara.ts";

/** The two colours of my nara. */
export const aura = {
  title: "Aura",
  hues: {
    rose: "rose",
    coral: "coral",
    orange: "orange",
    gold: "gold",
    lime: "lime",
    green: "green",
    mint: "mint",
    turquoise: "teal",
    sky: "azure",
    blue: "blue",
    violet: "violet",
    orchid: "orchid",
    pink: "pink",
  },
  both: (first: string, second: string) => `${first} and ${second}`,
  primary: (hue: string) =>
    `The ${hue} comes from your nara's soul and name. The more outgoing the nara, the bolder the colour.`,
  secondary: (hue: string) =>
    `The ${hue} comes from its personality. Easy-going naras tend to match, and stubborn ones clash.`,
  shift: (age: string) =>
    `The longer a nara is awake, the more its colours pick up a tint: warm like a street lamp, or cool like the moon. Yours has been up for ${age}.`,
};

/** The animation of a nara's birth, and the question that follows it. */
export const birth = {
  steps: {
    stirring: "somewhere, a nara is being born…",
    condensing: "light gathers around a brand-new soul",
    named: "it opens its eyes, and it has a name",
    "in-character": "it already knows what it likes",
  },
  skip: "Skip the animation",
  nameQuestion: {
    question: "What should the neighbours call you?",
    placeholder: "Your name",
    done: "Done",
    skip: "Skip",
  },
};

const neighbours = (count: number): string => `${common.countInWords(count)} neighbours`;

/** The diary. Each line fits into one row on a phone. */
export const diary = {
  title: "Diary",
  latest: "Latest events",
  today: "Today",
  yesterday: "Yesterday",
  earlierDay: dates.dateWithWeekday,
  now: "now",
  /** Below the time of what happened during an absence. */
  missed: <Part>(hidden: (words: string) => Part) => ["new", hidden(", while you were away")],
  start: (name: string) => ({ text: `${name} wakes up`, detail: "and sees who's about" }),
  presence: {
    howdy: {
      one: (name: string) => `${name} says howdy`,
      many: (count: number) => `${neighbours(count)} say howdy`,
      detail: "and waves",
    },
    arrival: {
      one: (name: string) => `${name} drops in`,
      many: (count: number) => `${neighbours(count)} drop in`,
      detail: "pull up a chair",
    },
    goodbye: {
      one: (name: string) => `${name} goes to sleep`,
      many: (count: number) => `${neighbours(count)} go to sleep`,
      detail: "sleep tight",
    },
  },
  byYou: {
    tease: (name: string) => `you tease ${name}`,
    wave: (name: string) => `you wave at ${name}`,
    stamp: (name: string) => `you answer ${name}'s postcard`,
  },
  /** The target is null for my nara. */
  byOther: {
    tease: (name: string, target: string | null) => `${name} teases ${target ?? "you"}`,
    wave: (name: string, target: string | null) => `${name} waves at ${target ?? "you"}`,
    stamp: (name: string, target: string | null) =>
      `${name} answers ${target === null ? "your" : `${target}'s`} postcard`,
  },
  quoted: (words: string) => `“${words}”`,
  /** The nara of a person has teased by itself. */
  ownIdea: (joke: string) => `unprompted: ${joke}`,
  postcardHome: "your postcard is back",
  postcardPassedOn: (name: string) => `a postcard passed on by ${name}`,
  postcardFrom: (name: string) => `a postcard from ${name}`,
  /** A game of the album reads like one that the nara remembers. */
  game: timeline.game,
  gameWith: (name: string) => `a game with ${name}`,
};

const { duration } = common;

/** Notices about the connection, the clock, a replaced nara, and a new version. */
export const notices = {
  notUpToDate: (why: string) => `This page may be out of date. ${why}`,
  switchedOff: "Your nara is offline.",
  noConnection: "No connection.",
  refused: (untranslatedDetail: string) =>
    `The server refused the connection: ${untranslatedDetail.replace(/\.$/, "")}.`,
  blocked: (contact: string | undefined) =>
    `You've been blocked from this site.${contact ? ` If you think this is a mistake, contact ${contact}` : ""}`,
  failedPostcard: "One of your postcards hasn't come back.",
  offlineOnPurpose: "You can reconnect it in Under the hood.",
  nextTryIn: (offlineMs: number, waitMs: number) =>
    `Offline for ${duration(offlineMs)}. Retrying in ${duration(waitMs)}.`,
  nextTryNow: (offlineMs: number) => `Offline for ${duration(offlineMs)}. Retrying now…`,
  checkConnection: "Connection details",
  /** @param skewMs negative if the clock of this device is behind */
  wrongClock: (skewMs: number) =>
    `Your device's clock is ${duration(Math.abs(skewMs))} ${skewMs > 0 ? "fast" : "slow"}. Set it to the right time so your messages get through.`,
  replaced: <Part>(present: Part, former: Part) => [
    present,
    " has moved in, replacing ",
    former,
    ".",
  ],
  bringBack: <Part>(former: Part) => ["Bring back ", former],
  dismiss: "Dismiss",
};

/** How the page is installed as an app. */
export const install = {
  offer: "Add your nara to your home screen?",
  install: "Install",
  showHow: "Show me how",
  decline: "No thanks",
  howToOnIos:
    "To install, tap Share, then “Add to Home Screen”. If the app asks for a code, get one here in Me › Settings › Add a device.",
};

/** The notice that says why the nara is not stored. */
export const storage = {
  denied:
    "Your browser is blocking storage, so your nara will be gone when you close this page. To keep it, save a backup, allow cookies for this site, then restore the backup.",
  full: "Your browser is out of space and can't save changes. Free some up before you close this page, or you may lose your nara.",
  damaged:
    "Your browser's storage is damaged or holds a different nara. Save a backup before you close this page, or you may lose yours.",
  cleared: "Your browser has deleted your nara's data. Put it back to keep saving changes.",
  storeAgain: "Put it back",
  save: "Save a backup",
  notNow: "Not now",
};
