/** The neighbours, the page of one nara, games, and clout. */

import type { Hand } from "../../nara/base/hands.ts";
import type { Personality, Score } from "../../nara/view/view.ts";
import { common } from "./common.ts";

const { ordinal } = common;

/** The page with all neighbours. */
export const neighbours = {
  title: "Neighbours",
  areOnline: (online: number, all: number) => `${online} of ${all} online`,
  clout: "Clout",
  search: "Search by name",
  found: (count: number) => `${count} found`,
  none: "Nobody yet. Neighbours appear here when they say howdy.",
  cutOff: "No connection, so your nara cannot see who is online.",
  kinds: {
    person: { title: "People", help: "Each of these naras lives in somebody's browser." },
    unknown: { title: "Not introduced yet", help: "They have not told your nara who they are." },
    resident: { title: "Residents", help: "Residents are programs. No person is behind them." },
  },
  elsewhere: "in another village",
  noPeople: "No other person is here now.",
  lastVisit: (ago: string) => `Your last visit, ${ago}`,
  wereOnline: "These neighbours were online then.",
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
  wave: <Part>(name: string, hidden: (words: string) => Part) => ["Wave", hidden(` at ${name}`)],
  tease: <Part>(name: string, hidden: (words: string) => Part) => ["Tease", hidden(` ${name}`)],
  teaseAgainIn: (minutes: number) => `again in ${minutes} min`,
  play: "Play a game",
  youTwo: "You two",
  knownFor: (ms: number) => `Your nara has known it for at least ${common.age(ms)}.`,
  teasedMe: (count: number) => `It has teased your nara ${times(count)}.`,
  teasedByMe: (count: number) => `Your nara has teased it ${times(count)}.`,
  games: ({ won, lost, drawn }: Score) =>
    `Games that you began: your nara won ${won}, it won ${lost}, ${drawn} drawn.`,
  postcardsPassedOn: (count: number) => `It has passed on ${oneOrNumber(count)} of your postcards.`,
  searching: "Looking for this nara…",
  likesMe: {
    little: "It probably does not like your nara much yet.",
    some: "It probably likes your nara.",
    much: "It probably likes your nara a lot.",
  },
  kinds: {
    me: "This is your own nara.",
    person: "The nara of a person.",
    resident: "A resident: a program, with no person behind it.",
    unknown: "It has not told your nara who it is yet.",
  },
  lately: "Lately",
  impostor: "Another nara has tried to use this name. Your nara ignores that one.",
  livesElsewhere: "It lives in another village.",
  notMet: "Your nara has not met it yet. If it says howdy, you will see it here.",
  asleep: "It is asleep now. When it wakes up, your nara can meet it.",
  lastVisit: (ago: string) => `Your nara knew it at your last visit, ${ago}.`,
};

/** How a nara lives. */
export const life = {
  title: "Word on the hill",
  teasesMost: <Part>(friend: Part) => ["Loves to tease ", friend, "."],
  teasedMostBy: <Part>(friend: Part) => ["Gets teased most by ", friend, "."],
  place: <Part>(place: number, cloutLink: (words: string) => Part) => [
    "Ranks ",
    cloutLink(`${ordinal(place)} in clout`),
    ", by your nara's count.",
  ],
};

/** How a tease or a wave reached the neighbour. */
export const deedResults = {
  whispered: (words: string, name: string) => `“${words}”, you whisper to ${name}.`,
  notRemembered: (words: string, name: string) =>
    `“${words}”, you whisper to ${name}. In one ear and out the other.`,
  called: (words: string, name: string) => `“${words}”, you call out to ${name}.`,
  passedOn: (words: string, name: string) =>
    `“${words}”. The neighbours will pass it on to ${name}.`,
  waved: (name: string) => `You wave at ${name}.`,
  waveOnItsWay: (name: string) => `You wave. ${name} will see it soon.`,
};

/** What a hand does to the hand that it beats. */
const beats = { rock: "blunts", paper: "wraps", scissors: "cut" };

/** Rock-paper-scissors. */
export const games = {
  title: <Part>(name: Part) => ["Game with ", name],
  choose: "Your move",
  play: "Play",
  playAgain: "Play again",
  waitingFor: (name: string) => `Waiting for ${name}…`,
  hands: { rock: "Rock", paper: "Paper", scissors: "Scissors" },
  won: (name: string, mine: Hand, theirs: Hand) =>
    `Your ${mine} ${beats[mine]} ${name}'s ${theirs}.`,
  lost: (name: string, mine: Hand, theirs: Hand) =>
    `${name}'s ${theirs} ${beats[theirs]} your ${mine}.`,
  drawn: (both: Hand) => `You both chose ${both}.`,
  forfeited: (name: string) => `${name} never showed its hand, so you win.`,
  /** Follows the result of a game with a neighbour's nara. */
  reactions: {
    won: "It wants a rematch.",
    lost: "It's so proud. Let it have this one.",
    drawn: "Great minds think alike.",
  },
  score: ({ won, lost, drawn }: Score) => `This visit: ${won} won, ${lost} lost, ${drawn} drawn.`,
  turns: {
    "my turn": (name: string) => `${name} has picked a hand. Your turn.`,
    "their turn": (name: string) => `${name}'s turn.`,
  },
  turnNotes: { "my turn": "your turn", "their turn": "their turn" },
  resultLater: (name: string) => `You'll see who won when ${name}'s back.`,
  lastGame: (result: string) => `Last game: ${result}`,
  standing: (name: string, { won, lost }: Score) => {
    if (won === lost) return `It's ${won}–${lost}.`;
    return won > lost ? `You lead ${won}–${lost}.` : `${name} leads ${lost}–${won}.`;
  },
};

/** The ladder of clout. */
export const clout = {
  title: "Clout",
  withPlace: (place: number, naras: number) => `Clout · ${ordinal(place)} of ${naras}`,
  /** After the points, as in "+2, your postcard". At most 18 characters. */
  causes: {
    postcard: "your postcard",
    "lost-postcard": "a lost postcard",
    tease: "a tease",
    leaving: "you were away",
    "kept-note": "keeping a note",
    news: "word got around",
    fading: "memories fade",
  },
  noneYet: "none yet",
  lastKnown: "last known",
  asking: "asking around",
  introduction: "Good teases and postcards bring clout. It fades with time.",
  ownTaste: "Every nara has its own taste, and this is how yours sees it.",
  ignoresPostcards: "Your nara is too reserved to count postcards.",
  ignoresTeases: "Your nara does not care about most teases.",
  catchingUp: "Your nara has to ask its neighbours what it has missed.",
  nobodyHasClout: "Nobody has clout yet. Tease somebody, or send a postcard!",
  you: "(you)",
  noChanges: "Nothing has changed its clout yet.",
  rest: "everything else",
  liked: "Your nara liked it.",
  disliked: "Your nara did not like it.",
  visit: (name: string) => `Visit ${name}`,
  fans: "Who likes your nara most",
  guess: "(a guess)",
};
