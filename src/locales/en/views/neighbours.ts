/** Texts for the list of neighbours and a nara's profile. */

import type { CharacterId } from "../../../app/base/characters.ts";
import type { Personality, Score } from "../../../app/view/view.ts";
import type { ShownName } from "../../../shared/display-name.ts";
import { type Phrase, phrase } from "../../phrase.ts";
import { common } from "../common.ts";

const { ordinal } = common;

/** The page that lists all neighbours. */
export const neighbours = {
  title: "Neighbours",
  /** Both numbers include the user. */
  people: (all: number, awake: number) =>
    all === 1 ? "1 person (you)" : `${all} people, ${awake === 1 ? "only you" : awake} awake`,
  faded: "Neighbours who've been away for a week have faded from memory, until they come back.",
  clout: "Clout",
  choose: "Choose a neighbour to wave, tease or play.",
  search: "Search by name",
  found: (count: number) => `${count} found`,
  none: "No one yet. Neighbours show up here when they say howdy.",
  cutOff: "You're offline, so you can't see who's around.",
  kinds: {
    awake: { title: "People", help: "Visiting, just like you." },
    unknown: { title: "New faces", help: "They haven't introduced themselves yet." },
    resident: { title: "Residents", help: "They live here all year round." },
    program: { title: "Other naras", help: "They run on their own, with no one at the keyboard." },
    sleeper: { title: "Asleep", help: "Leave a wave or a tease for when they're back." },
    passerBy: { title: "Passers-by", help: "So far, they have only looked in." },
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
  lastSeen: (ago: string) => `seen ${ago}`,
};

const times = (count: number): string =>
  count === 1 ? "once" : count === 2 ? "twice" : `${count} times`;

const oneOrNumber = (count: number): string => (count === 1 ? "one" : String(count));

/** The profile of one nara. */
export const profile = {
  inNetwork: "Show in the network",
  whatIsThis: <Part>(homeLink: (words: string) => Part) => [
    "A nara is a little creature that lives in a web page and makes friends. Now you've got one too. ",
    homeLink("Meet your nara"),
  ],
  /** Describes a personality: "It's stubborn, shy and calm." */
  character: (personality: Personality) => {
    const [first, second, third] = common.character(personality);
    return `It's ${first}, ${second} and ${third}.`;
  },
  wave: <Part>(name: ShownName, hidden: (words: Phrase) => Part) => [
    "Wave",
    hidden(phrase` at ${name}`),
  ],
  tease: <Part>(name: ShownName, hidden: (words: Phrase) => Part) => [
    "Tease",
    hidden(phrase` ${name}`),
  ],
  teaseAgainIn: (minutes: number) => `You can tease again in ${minutes} min.`,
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
    program: "A nara that runs on its own.",
    unknown: "It hasn't introduced itself yet.",
  },
  lately: "Lately",
  impostor: "Another nara tried to use this name. Yours is ignoring the impostor.",
  livesElsewhere: "It lives in another village.",
  searchFailed: "Couldn't look up this nara. Try again later.",
  /** For a nara that is unknown, deleted or blocked by the operator. */
  notHere: "This nara isn't here.",
  nameHasPassed: "Another nara has its name now.",
  notMet: "You haven't met yet.",
  asleep: "Asleep right now.",
};

/**
 * The profile section about a nara's social life: its most frequent teasing partners, and its clout
 * rank.
 */
export const life = {
  title: "Word on the hill",
  teasesMost: <Part>(friend: Part) => ["Loves to tease ", friend, "."],
  teasedMostBy: <Part>(friend: Part) => ["Gets teased most by ", friend, "."],
  clout: "Clout, says your nara",
  place: (place: number) => `${ordinal(place)} place`,
};
