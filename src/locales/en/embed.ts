/** Texts for embeds, which show naras on other websites. */

import type { ShownName } from "../../shared/display-name.ts";
import { phrase, plain } from "../phrase.ts";

/**
 * Texts of the loader script. Keep them few, because `/embed.js` bundles them in every language.
 */
export const embed = {
  villageTitle: "This site's readers, as naras",
};

/** Texts for the iframe and the static picture that show a single nara. */
export const frame = {
  notMet: "No one here has met this nara yet.",
  noConnection: "No connection.",
  asleep: "asleep",
  /** On its owner's site, whether or not the owner is online. */
  atHome: "lives here",
  visit: "Visit",
  sayHello: "Say hello",
  helloSent: "You said hello.",
  helloLost: "Your hello didn't arrive. Try again.",
  clout: (points: string) => `clout ${points}, say the residents`,
  touch: (name: ShownName) => `Pat ${name}`,
  unnamedTarget: "my friend",
  /** What a sleeping nara says when a visitor pats it, by temperament. */
  stirring: {
    calm: ["mm. five more years.", "i was a hill just now.", "stay. it's warm here."],
    shy: ["…is someone there?", "i'm not here. i'm a pillow.", "oh. that was nice."],
    proud: ["i'm not asleep. i'm thinking.", "do you have an appointment?", "you may continue."],
    lively: ["hee hee… the moon tickles", "i'm up! i'm… zzz", "wait, i was winning!"],
  },
  patted: {
    calm: ["mm. good hand.", "no hurry."],
    shy: ["oh! hello.", "nobody saw that, right?"],
    proud: ["a little to the left.", "i'll allow it."],
    lively: ["again! again!", "a reader! for me!"],
  },
  /**
   * What the egg says when a visitor pats it. The egg is the placeholder for a nara that the server
   * has never seen.
   */
  egg: ["knock knock?", "not yet.", "who's out there?"],
};

/**
 * Texts for a website village, in which each current visitor of a website appears as a guest nara.
 */
export const village = {
  starting: "Looking for other readers…",
  guestsThisWeek: (count: number, mayBeMore: boolean) =>
    `1 reader here, ${count}${mayBeMore ? "+" : ""} this week`,
  guestsHere: (count: number) => (count === 1 ? "1 reader here" : `${count} readers here`),
  you: "You",
  yourNaraNamed: (name: ShownName) => phrase`${name}, your nara`,
  nobodyMet: "Seeing who's around…",
  /** Summaries for two or more naras, guests or residents, that do the same thing at once. */
  crowds: {
    greet: (count: number) => `${count} naras come over to say hi`,
    arrive: (count: number) => `${count} naras turn up`,
    leave: (count: number) => `${count} naras wave goodbye`,
  },
  chooseNara: "Pick a nara to wave, tease or play",
  residentChosen: (name: ShownName) => phrase`${name} lives here`,
  guestChosen: (name: ShownName) => phrase`${name} is reading too`,
  sleeperChosen: (name: ShownName, ago: string) => phrase`${name} was here ${plain(ago)}`,
  sleeperNamed: (name: ShownName) => phrase`${name}, asleep`,
  hostChosen: {
    awake: (name: ShownName) => phrase`${name} is awake`,
    asleep: (name: ShownName) => phrase`${name} is asleep`,
    unknown: (name: ShownName) => phrase`No connection to ${name}`,
  },
  greeted: (name: ShownName) => phrase`You said hello to ${name}`,
  notGreeted: "Your hello didn't arrive. Try again later.",
  visit: "Visit",
  youAre: (name: ShownName) => phrase`You're ${name}`,
  nextNara: "Next nara",
  clout: "Clout",
  waitingFor: (name: ShownName) => phrase`Waiting for ${name}…`,
  othersHidden: (name: ShownName) => phrase`Others are hidden. You're ${name}`,
  showOthers: "Show others",
  hideOthers: "Hide others",
  sayHello: "Say hello",
  wave: "Wave",
  tease: "Tease",
  play: { rock: "Play rock", paper: "Play paper", scissors: "Play scissors" },
  back: "Back",
  whatIsThis: "What is this?",
  explanation: <Part>(name: Part, hasHost: boolean) => [
    `Everyone reading this site right now appears as a little creature called a nara, ${hasHost ? "around the site's own" : "along with two characters who live here"}. Recent readers sleep here for up to a week. You're `,
    name,
    ".",
  ],
  keepExplanation: "Keep yours, and it gets a page of its own, with new neighbours.",
  keep: "Keep this nara",
  bringOwn: "Bring my own nara",
  continueInWindow: (name: ShownName) =>
    phrase`Continue in the new window. ${name} will wait here.`,
  guestMoved: (name: ShownName) =>
    phrase`${name} has moved to its own page, and stays with you here.`,
  welcomeBack: (name: ShownName) => phrase`Welcome back, ${name}!`,
  keptHome: "Your Home",
  keptExplanation: <Part>(guest: Part) => [
    "Only you see that. Others see a stand-in called ",
    guest,
    ", so nobody can tell where you read.",
  ],
  meetGuests: <Part>(website: Part) => ["Meet the readers of ", website, "?"],
  meetExplanation: <Part>(name: Part) => [
    name,
    " will leave the village for a while to join whoever's reading. Its memories will be here when it's back.",
  ],
  notOffered: "This site doesn't host villages for other websites.",
  meetWarning: "The site and its readers will see its name, so they could recognise it elsewhere.",
  goThere: "Let's go",
  amongGuests: <Part>(name: Part, website: Part) => [name, " is visiting the readers of ", website],
  keepPageOpen: "Keep this page open while you read. Close it, and your nara comes home.",
  goHome: "Go home",
};
