/** The neighbours, the page of one nara, games, and clout. */

import type { Hand } from "../../nara/base/hands.ts";
import type { Personality, Score } from "../../nara/view/view.ts";
import { common } from "./common.ts";

const { ordinal } = common;

/** The page with all neighbours. */
export const neighbours = {
  title: "Neighbours",
  none: "None yet",
  areOnline: (online: number, all: number) => `${online} of ${all} online`,
  wereOnline: (online: number, all: number) => `${online} of ${all} were online`,
  clout: "Clout",
  searchAndSort: "Search and sort",
  search: "Search by name",
  barrio: "Neighbourhood",
  allBarrios: "All neighbourhoods",
  order: "Order",
  orders: {
    online: "Online first",
    name: "By name",
    oldest: "Oldest first",
    newest: "Newest first",
    buzz: "Most excited first",
  },
  found: (count: number) => `${count} found`,
  noneFound: "Nobody here has this name or neighbourhood.",
};

/** Neighbours as windows. */
export const roster = {
  list: "Neighbours",
  cutOff: "No connection. Your neighbours appear here when it is back.",
  empty: "No neighbours yet. They appear here when they say howdy.",
  barrioTooltip: (name: string) => `Neighbourhood: ${name}`,
  barrio: (name: string) => `neighbourhood: ${name}`,
  badges: "Badges",
  lastSeen: <Part>(ago: string, hidden: (words: string) => Part) => [
    hidden("last "),
    `seen ${ago}`,
  ],
  greetedMe: "said howdy",
  keyConflict: "somebody else tried this name",
  keyConflictMeaning: "Another nara used this name with a different key, and was rejected.",
};

const times = (count: number): string =>
  count === 1 ? "once" : count === 2 ? "twice" : `${count} times`;

const oneOrNumber = (count: number): string => (count === 1 ? "one" : String(count));

/** The sheet about one neighbour. */
export const profile = {
  whatIsThis: <Part>(homeLink: (words: string) => Part) => [
    "A nara is a small creature that lives in a web page and makes friends. You have one now, too. ",
    homeLink("Meet your nara"),
  ],
  /** "It is stubborn, shy and calm." */
  character: (personality: Personality) => {
    const [first, second, third] = common.character(personality);
    return `It is ${first}, ${second} and ${third}.`;
  },
  unknownCharacter: "Your nara does not know its character yet.",
  greyUntilNewspaper:
    "Your nara has not seen its colours yet, so it is grey on the hill. This takes up to five minutes.",
  keyConflicts: (count: number) =>
    `Another nara used this name with a different key ${count === 1 ? "once" : `${count} times`}. It was rejected.`,
  album: "Album",
  wave: <Part>(name: string, hidden: (words: string) => Part) => ["Wave", hidden(` at ${name}`)],
  tease: <Part>(name: string, hidden: (words: string) => Part) => ["Tease", hidden(` ${name}`)],
  teaseAgainIn: (minutes: number) => `again in ${minutes} min`,
  play: "Play a game",
  writePostcard: "Write a postcard",
  youTwo: "You two",
  nothingShared: "Your nara remembers no tease, game or postcard with it.",
  knownFor: (ms: number) => `Your nara has known it for at least ${common.age(ms)}.`,
  mayHaveForgotten:
    "There may have been more. Your nara forgets some games and postcards when its page closes or reloads.",
  teasedMe: (count: number) => `It has teased your nara ${times(count)}.`,
  teasedByMe: (count: number) => `Your nara has teased it ${times(count)}.`,
  teasedEachOther: (byMe: number, ofMe: number) =>
    `Your nara has teased it ${times(byMe)}, and it has teased your nara ${times(ofMe)}.`,
  games: ({ won, lost, drawn }: Score) =>
    `Games: your nara won ${won}, it won ${lost}, ${drawn} drawn.`,
  postcardsPassedOn: (count: number) => `It has passed on ${oneOrNumber(count)} of your postcards.`,
  postcardsCarried: (count: number, answered: number) => {
    const stamps = answered === 0 ? "" : `, and you answered ${oneOrNumber(answered)} with a stamp`;
    return `Your nara has passed on ${oneOrNumber(count)} of its postcards${stamps}.`;
  },
  answersToMe: (count: number): string =>
    count === 1
      ? "It has sent you one stamp as an answer to a postcard."
      : `It has sent you ${count} stamps as answers to postcards.`,
  dislikesMe: "It probably does not like your nara much yet.",
  likesMe: "It probably likes your nara.",
  likesMeMuch: "It probably likes your nara a lot.",
  ownNara: "This is your own nara.",
  searching: "Looking for this nara…",
  notMet:
    "Your nara has not met a neighbour with this name yet. If it says howdy, you will see it here.",
  heardOfIt: "What your nara has heard of it",
  wasOnline: (ago: string) => `It was online at your last visit, ${ago}.`,
  wasAsleep: (ago: string) => `It was asleep at your last visit, ${ago}.`,
  onlineButNotMet:
    "It is online, but your nara has not met it yet. If it says howdy, you will see it here.",
  asleep: (name: string) => `${name} is asleep now. When it wakes up, your nara can meet it.`,
};

/** How a nara lives. */
export const life = {
  title: "Its life",
  awake: "When it was awake, as far as your nara knows",
  teasesMost: <Part>(friend: Part) => ["Its favourite target is ", friend, "."],
  teasedMostBy: <Part>(friend: Part) => ["It is teased most by ", friend, "."],
  /** Instead of the name of the friend. */
  yourNara: "your nara",
  /** Instead of the name, on the page of my nara. */
  itself: "itself",
  place: <Part>(name: Part, place: number, cloutLink: (words: string) => Part) => [
    "Your nara puts ",
    name,
    " ",
    cloutLink(`${ordinal(place)} in the village`),
    ".",
  ],
  barrio: (name: string) =>
    `At the moment it lives in the ${name} neighbourhood. Naras move when their distances change.`,
};

/** How a tease or a wave reached the neighbour. */
export const deedResults = {
  whispered: (words: string, name: string) => `“${words}”, you whisper to ${name}.`,
  notRemembered: (words: string, name: string) =>
    `“${words}”, you whisper to ${name}. It has heard you, but it forgets such jokes quickly.`,
  called: (words: string, name: string) => `“${words}”, you call to ${name}.`,
  passedOn: (words: string, name: string) =>
    `“${words}”: ${name} will hear it from your neighbours.`,
  waved: (name: string) => `You wave at ${name}.`,
  waveOnItsWay: (name: string) => `You wave. ${name} will see it soon.`,
};

/** What a hand does to the hand that it beats. */
const beats = { rock: "blunts", paper: "wraps", scissors: "cut" };

/** Rock-paper-scissors. */
export const games = {
  title: <Part>(name: Part) => ["Game with ", name],
  rules:
    "Rock beats scissors, scissors beat paper, paper beats rock. Both players choose before either sees the other's choice.",
  you: "you",
  choose: "Your choice",
  waitingFor: (name: string) => `Waiting for ${name}…`,
  hands: { rock: "Rock", paper: "Paper", scissors: "Scissors" },
  forfeited: (name: string) => `${name} did not open the hand it had sealed. the game is yours.`,
  drawn: (both: Hand) => `${both} and ${both}: you two think alike.`,
  won: (name: string, mine: Hand, theirs: Hand) =>
    `your ${mine} ${beats[mine]} the ${theirs} of ${name}. well played; it wants to try again.`,
  lost: (name: string, mine: Hand, theirs: Hand) =>
    `the ${theirs} of ${name} ${beats[theirs]} your ${mine}. it is so proud, let it have this one.`,
  score: ({ won, lost, drawn }: Score) =>
    won + lost + drawn === 0
      ? "No games since your nara started."
      : `Against all neighbours, since your nara started: ${won} won, ${lost} lost, ${drawn} drawn.`,
};

/** The ladder of clout. */
export const clout = {
  title: "Clout",
  withPlace: (place: number, naras: number) => `Clout · ${ordinal(place)} of ${naras}`,
  /** After the points, as in "+2, your postcard". At most 18 characters. */
  causes: {
    postcard: "your postcard",
    "lost-postcard": "a lost postcard",
    tease: "your tease",
    leaving: "you were away",
    "kept-note": "keeping a note",
    news: "word got around",
    fading: "time passed",
  },
  noneYet: "none yet",
  lastKnown: "last known",
  asking: "asking around",
  introduction:
    "Good teases and postcards that come home bring clout, and it fades with time. Every nara has its own taste. This is how yours sees it.",
  ignoresPostcards: "Your nara is too reserved to count postcards.",
  ignoresTeases: "Your nara does not care about most teases.",
  catchingUp: "Your nara has to ask its neighbours what it has missed.",
  nobodyHasClout: "Nobody has clout yet. Tease somebody, or send a postcard!",
  you: "(you)",
  noChanges: "Nothing has changed its clout yet.",
  liked: "Your nara liked it.",
  disliked: "Your nara did not like it.",
  visit: (name: string) => `Visit ${name}`,
  fans: "Who likes your nara most",
  guess: "(a guess)",
};
