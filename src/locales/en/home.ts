/** Texts for the Home page: a nara's birth, the diary, notices, and the install prompt. */

import type { GameResult } from "../../app/base/hands.ts";
import type { ShownName } from "../../shared/display-name.ts";
import { type Phrase, phrase, plain } from "../phrase.ts";
import { common, dates } from "./common.ts";

/** Names the two colours of a nara. */
export const auraNames = {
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
};

/** Names and explains the two colours of the user's nara. */
export const aura = {
  ...auraNames,
  origin: "The colours of its soul and personality",
  primary: (hue: string) =>
    `The ${hue} comes from your nara's soul and name. The more outgoing the nara, the bolder the colour.`,
  secondary: (hue: string) =>
    `The ${hue} comes from its personality. Easy-going naras tend to match, and stubborn ones clash.`,
  shift: (age: string) =>
    `The longer a nara is awake, the more its colours pick up a tint: warm like a street lamp, or cool like the moon. Yours has been up for ${age}.`,
};

/** The animation of a nara's birth, and the nickname prompt that follows it. */
export const birth = {
  steps: {
    stirring: "a nara is being born…",
    condensing: "light gathers around a brand-new soul",
    waking: "it opens its eyes, and sees you",
    "in-character": "it already knows what it likes",
  },
  skip: "Skip the animation",
  namePrompt: {
    question: "What should the neighbours call your nara?",
    placeholder: "Nickname",
    done: "Done",
    skip: "Skip",
  },
  postcardStep: {
    reason: "Say hello to the village. Your postcard comes back stamped, with your first clout.",
    action: "Write a postcard",
  },
  friendStep: {
    reason: "Know somebody who'd like a nara? Friends can write letters and play.",
    action: "Invite somebody",
  },
};

const neighbours = (count: number): string => `${common.countInWords(count)} neighbours`;
const outcomes = { won: "a win", lost: "a loss", drawn: "a draw", forfeited: "it gave up" };

/** The diary, a list of recent activity. Each line must fit into one row on a phone. */
export const diary = {
  title: "Diary",
  missedNews: "In case you missed it",
  today: "Today",
  yesterday: "Yesterday",
  earlierDay: dates.dateWithWeekday,
  now: "now",
  start: (name: ShownName) => ({ text: phrase`${name} wakes up`, detail: "and sees who's about" }),
  presence: {
    howdy: {
      one: (name: ShownName) => phrase`${name} says howdy`,
      many: (count: number) => `${neighbours(count)} say howdy`,
      detail: "and waves",
    },
    arrival: {
      one: (name: ShownName) => phrase`${name} drops in`,
      many: (count: number) => `${neighbours(count)} drop in`,
      detail: "pull up a chair",
    },
    goodbye: {
      one: (name: ShownName) => phrase`${name} goes to sleep`,
      many: (count: number) => `${neighbours(count)} go to sleep`,
      detail: "sleep tight",
    },
  },
  byYou: {
    tease: (name: ShownName) => phrase`you tease ${name}`,
    wave: (name: ShownName) => phrase`you wave at ${name}`,
    stamp: (name: ShownName) => phrase`you answer ${name}'s postcard`,
  },
  /** Interactions that another nara started. `target` is null if the target is the user's nara. */
  byOther: {
    tease: (name: ShownName, target: ShownName | null) =>
      phrase`${name} teases ${target ?? plain("you")}`,
    wave: (name: ShownName, target: ShownName | null) =>
      phrase`${name} waves at ${target ?? plain("you")}`,
    stamp: (name: ShownName, target: ShownName | null) =>
      phrase`${name} answers ${target === null ? plain("your") : phrase`${target}'s`} postcard`,
  },
  quoted: (words: Phrase) => phrase`“${words}”`,
  /** Marks a tease that another user's nara sent autonomously. */
  ownIdea: (joke: Phrase) => phrase`unprompted: ${joke}`,
  folded: (count: number, areResidents: boolean) =>
    `${count} ${count === 1 ? "thing" : "things"} from ${areResidents ? "the residents" : "other naras"}`,
  flood: "lots of teases and waves from newcomers",
  postcardHome: "your postcard is back",
  postcardPassedOn: (name: ShownName) => phrase`a postcard passed on by ${name}`,
  postcardFrom: (name: ShownName) => phrase`a postcard from ${name}`,
  noteRecovered: { text: "your note is back", detail: "a neighbour looked after it" },
  trend: {
    start: "someone has to go first",
    join: "it's all the rage",
    leave: "fun while it lasted",
  },
  game: ({ mine, theirs, outcome }: GameResult) =>
    `${mine} against ${theirs ?? "nothing"}: ${outcomes[outcome]}`,
  gameWith: (name: ShownName) => phrase`a game with ${name}`,
};

/** The card with what other people have left for the user's nara. */
export const missedNews = {
  title: "While you were away",
  postcards: (count: number) => (count === 1 ? "1 postcard to read" : `${count} postcards to read`),
  gestures: {
    tease: (name: ShownName) => phrase`${name} teased you`,
    wave: (name: ShownName) => phrase`${name} waved at you`,
    stamp: (name: ShownName) => phrase`${name} answered your postcard`,
  },
  answers: { tease: "Tease back", wave: "Wave back" },
  /** Follows the label of an answer, for screen readers. */
  recipient: (name: ShownName) => phrase`: ${name}`,
  /** `count` is undefined if there are too many to count. `areMore` is true below other rows. */
  folded: (count: number | undefined, areMore: boolean) =>
    `${count ?? "Many"} ${areMore ? "more " : ""}${count === 1 ? "nara" : "naras"} left you something`,
};

const { duration } = common;

/** Notices about the connection, a replaced nara, and a new version. */
export const notices = {
  notUpToDate: (reason: string) => `This page may be out of date. ${reason}`,
  switchedOff: "Your nara is offline.",
  busy: "The server is busy. Your nara will connect automatically.",
  busyTryAgain: "The server is busy. Try again in a minute.",
  noConnection: "No connection.",
  loginRequired: "This site needs you to log in again.",
  logIn: "Log in",
  redirected: "This site has moved, or needs you to log in again.",
  backUpBeforeMove:
    "If it has moved, you'll meet a new nara there. To keep yours, save a backup now, and keep it private. Then choose Me › Settings › I already have a nara.",
  saveBackup: "Save a backup",
  followRedirect: "Continue",
  updateFailing:
    "Couldn't update the app. We'll keep trying. If this continues, pause your ad blocker or tell whoever runs this site.",
  refused: (untranslatedDetail: string) =>
    `The server refused the connection: ${untranslatedDetail.replace(/\.$/, "")}.`,
  /** `reason` also stands alone, as the error of an action that needs the server. */
  nameRefused: {
    taken: {
      reason: "Another nara has your nara's name, so yours is offline until it gets a new one.",
      outlook:
        "It will look different then, but you won't lose any friends, letters or anything else.",
    },
    full: {
      reason: "This site is full and can't take new naras right now.",
      outlook: "Yours stays offline until there is space.",
    },
    quota: {
      reason: "Too many new naras have joined from your network.",
      outlook: "Use another network, or try again another day.",
    },
    failed: {
      reason: "This site has a storage problem and can't let your nara in right now.",
      outlook: "Your nara will keep trying.",
    },
  },
  takeNextName: "Get a new name",
  renamed: (formerName: string, name: string) =>
    `The name ${formerName} was taken, so your nara is now ${name} and has a new look. Everything you made is still here.`,
  blocked: (contact: string | undefined) =>
    `You've been blocked from this site.${contact ? ` If you think this is a mistake, contact ${contact}` : ""}`,
  twoNotes: "Your note has two versions. Compare them in the notebook.",
  failedPostcard: "One of your postcards hasn't come back.",
  offlineOnPurpose: "You can reconnect it in Settings.",
  nextTryIn: (waitMs: number) => `Retrying in ${duration(waitMs)}.`,
  nextTryNow: "Retrying now…",
  checkConnection: "Connection details",
  replaced: <Part>(present: Part, former: Part) => [
    present,
    " has moved in, replacing ",
    former,
    ".",
  ],
  bringBack: <Part>(former: Part) => ["Bring back ", former],
  dismiss: "Dismiss",
};

/** The prompt to install the page as an app. */
export const install = {
  offer: "Add your nara to your home screen?",
  install: "Install",
  showHow: "Show me how",
  decline: "No thanks",
  howToOnIos: "To install, tap Share, then “Add to Home Screen”.",
  moveWithBackup:
    "To bring your nara along, save a backup in Me › Settings and restore it in the app.",
  moveWithCode: "If the app asks for a code, get one here in Me › Settings › Add a device.",
};

/** Notices that explain why the browser cannot store the nara. */
export const storage = {
  denied:
    "Your browser is blocking storage, so your nara will be gone when you close this page. To keep it, save a backup, allow cookies for this site, then restore the backup.",
  full: "Your browser is out of space and can't save changes. Free some up before you close this page, or you may lose your nara.",
  damaged:
    "Your browser's storage is damaged or holds a different nara. Save a backup before you close this page, or you may lose yours.",
  unreadable:
    "Some of your data couldn't be read, so it isn't shown. Nothing was deleted. Reload the page.",
  cleared: "Your browser has deleted your nara's data. Put it back to keep saving changes.",
  newer:
    "A newer version of this app has updated your data. Reload the page to keep saving changes.",
  unreadableRecords: (count: number) =>
    count === 1
      ? "1 saved item on this device couldn't be read, so something may be missing. It wasn't deleted."
      : `${count} saved items on this device couldn't be read, so something may be missing. They weren't deleted.`,
  storeAgain: "Put it back",
  save: "Save a backup",
  notNow: "Not now",
};

/** What Home says about a closed village. */
export const villageNews = {
  keeper: "keeper",
  pinned: "Pinned",
  read: "Got it",
  closed: (name: string) => `${name} has been closed. Your nara now lives in an open village.`,
  removed: (name: string) =>
    `You're no longer a member of ${name}. Your nara now lives in an open village.`,
};
