/** The sheet about one neighbour. */
import type { Personality, Score } from "../../../nara/view/view.ts";
import { commonTexts } from "./common.ts";

const times = (count: number): string =>
  count === 1 ? "once" : count === 2 ? "twice" : `${count} times`;

const oneOrNumber = (count: number): string => (count === 1 ? "one" : String(count));

export const profileTexts = {
  topic: "profile" as const,
  whatIsThis: <Part>(homeLink: (words: string) => Part) => [
    "A nara is a small creature that lives in a web page and makes friends. You have one now, too. ",
    homeLink("Meet your nara"),
  ],
  /** "It is stubborn, shy and calm." */
  character: (personality: Personality) => {
    const [first, second, third] = commonTexts.character(personality);
    return `It is ${first}, ${second} and ${third}.`;
  },
  unknownCharacter: "Your nara does not know its character yet.",
  greyUntilNewspaper:
    "Your nara has not seen its colours yet, so it is grey on the hill. This takes up to five minutes.",
  badges: "Badges",
  keyConflicts: (count: number) =>
    `Another nara used this name with a different key ${count === 1 ? "once" : `${count} times`}. It was rejected.`,
  album: "Album",
  checkpoints: "Checkpoints",
  memories: "Memories",
  wave: <Part>(name: string, hidden: (words: string) => Part) => ["Wave", hidden(` at ${name}`)],
  tease: <Part>(name: string, hidden: (words: string) => Part) => ["Tease", hidden(` ${name}`)],
  teaseAgainIn: (minutes: number) => `again in ${minutes} min`,
  play: "Play a game",
  writePostcard: "Write a postcard",
  youTwo: "You two",
  nothingShared: "Your nara remembers no tease, game or postcard with it.",
  knownFor: (ms: number) => `Your nara has known it for at least ${commonTexts.age(ms)}.`,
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
  details: "Details",
  traits: {
    agreeableness: "Agreeableness",
    sociability: "Sociability",
    chill: "Chill",
    chattiness: "Chattiness",
  },
  lastSeen: "Last seen",
  memory: "Memory",
  version: "Version",
  publicKey: "Public key",
  id: "Id",
  unknown: "unknown",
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
  believes: "What your nara believes",
  believed: "Your nara looks back",
  moment: "Slide to look back in time",
  moments: {
    now: "now",
    hour: "an hour ago",
    sixHours: "6 hours ago",
    day: "a day ago",
    week: "a week ago",
  },
  why: "Why?",
  noReasons:
    "No remembered event says this. It may come from a newspaper, a howdy or a forgotten event.",
  noCloutReasons: "Your nara remembers nothing that changes this.",
  nothingFromThen: "Your nara remembers no event about this nara from that time.",
  noReasonsThen: "Your nara remembers no event from that time that proves this.",
  whyUnknown:
    "Your nara has no report about this that it can trust. It learns this from neighbours that it has known for a while.",
  replacedReasons: (count: number) =>
    `Newer or better proven events replaced ${count === 1 ? "1 event" : `${count} events`}.`,
  eventsAloneSay: <Part>(value: Part) => [
    "These events alone say ",
    value,
    ". Newspapers and howdys count too, but are not in this list.",
  ],
  reasons: "Reasons",
  olderReasons: (count: number) => `There are ${count} older events.`,
  reasonWhen: (ago: string, isSigned: boolean) => (isSigned ? ago : `${ago}, not signed`),
};
