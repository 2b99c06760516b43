/** The neighbours, the page of one nara, games, and clout. */

import type { Hand } from "../../nara/base/hands.ts";
import type { CharacterId } from "../../nara/identity/looks.ts";
import type { Personality, Score } from "../../nara/view/view.ts";
import { common } from "./common.ts";

const { ordinal } = common;

/** The page with all neighbours. */
export const neighbours = {
  title: "Neighbours",
  areOnline: (online: number, all: number) => `${online} of ${all} awake`,
  clout: "Clout",
  search: "Search by name",
  found: (count: number) => `${count} found`,
  none: "No one yet. Neighbours show up here when they say howdy.",
  cutOff: "You're offline, so you can't see who's around.",
  kinds: {
    person: { title: "People", help: "Visiting, just like you." },
    unknown: { title: "New faces", help: "They haven't introduced themselves yet." },
    resident: { title: "Residents", help: "They live here all year round." },
  },
  interests: {
    pim: "collects stones",
    oda: "predicts the weather",
    bram: "makes soup",
    fen: "coaches a snail",
    ivo: "maps the hill",
    lumi: "counts the stars",
    zuzu: "runs lost property",
  } satisfies Readonly<Record<CharacterId, string>>,
  elsewhere: "in another village",
  noPeople: "No one else is visiting right now.",
  lastVisit: (ago: string) => `Your last visit, ${ago}`,
  wereOnline: "These neighbours were around.",
};

const times = (count: number): string =>
  count === 1 ? "once" : count === 2 ? "twice" : `${count} times`;

const oneOrNumber = (count: number): string => (count === 1 ? "one" : String(count));

/** The sheet about one neighbour. */
export const profile = {
  whatIsThis: <Part>(homeLink: (words: string) => Part) => [
    "A nara is a little creature that lives in a web page and makes friends. Now you've got one too. ",
    homeLink("Meet your nara"),
  ],
  /** "It's stubborn, shy and calm." */
  character: (personality: Personality) => {
    const [first, second, third] = common.character(personality);
    return `It's ${first}, ${second} and ${third}.`;
  },
  wave: <Part>(name: string, hidden: (words: string) => Part) => ["Wave", hidden(` at ${name}`)],
  tease: <Part>(name: string, hidden: (words: string) => Part) => ["Tease", hidden(` ${name}`)],
  teaseAgainIn: (minutes: number) => `again in ${minutes} min`,
  play: "Play",
  livedHere: (ms: number) => `has lived here for ${common.age(ms)}`,
  youTwo: "You two",
  knownFor: (ms: number) => `You've known each other for at least ${common.age(ms)}.`,
  teasedMe: (count: number) => `It's teased you ${times(count)}.`,
  teasedByMe: (count: number) => `You've teased it ${times(count)}.`,
  games: ({ won, lost, drawn }: Score) =>
    `Games: you've won ${won}, lost ${lost} and drawn ${drawn}.`,
  postcardsPassedOn: (count: number) => `It's passed on ${oneOrNumber(count)} of your postcards.`,
  searching: "Looking for this nara…",
  likesMe: {
    little: "It hasn't warmed to you yet.",
    some: "It seems to like you.",
    much: "It seems very fond of you.",
  },
  kinds: {
    me: "This is your nara.",
    person: "Someone else's nara.",
    resident: "A resident.",
    unknown: "It hasn't introduced itself yet.",
  },
  lately: "Lately",
  impostor: "Another nara tried to use this name. Yours is ignoring the impostor.",
  livesElsewhere: "It lives in another village.",
  notMet: "You haven't met yet.",
  asleep: "Asleep right now.",
  lastVisit: (ago: string) => `Seen on your last visit, ${ago}.`,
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
    "my turn": (name: string) => `${name} has made a move. Your turn.`,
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
  /** After the points, as in "+2 for a postcard". At most 18 characters. */
  causes: {
    postcard: "for a postcard",
    tease: "for a tease",
    "kept-note": "for a favour",
    news: "word got around",
  },
  rank: (place: number, naras: number) => `You're ${ordinal(place)} of ${naras}.`,
  unranked: "You're not on the ladder yet.",
  explanation:
    "Good teases and postcards earn clout. Everyone's clout fades over a few days, awake or asleep.",
  ownTaste: "Every nara has its own taste. This is how yours sees things.",
  ignoresPostcards: "It's too reserved to count postcards.",
  ignoresTeases: "Most teases leave it cold.",
  catchingUp: "Catching up with the neighbours…",
  nobodyHasClout: "No one has any clout yet. Tease someone or send a postcard!",
  you: "(you)",
  noChanges: "Nothing yet.",
  rest: "everything else",
  liked: "Your nara liked that.",
  disliked: "Your nara wasn't impressed.",
  visit: (name: string) => `Visit ${name}`,
  fans: "Your biggest fans",
  guess: "(a guess)",
};
