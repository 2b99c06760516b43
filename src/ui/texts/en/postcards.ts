/** Postcards of my nara and of others. */
import { commonTexts } from "./common.ts";

/** "alice", "alice and bob", "alice, bob and 3 more". */
export const listNames = (names: readonly string[]): string =>
  names.length <= 2 ? names.join(" and ") : `${names[0]}, ${names[1]} and ${names.length - 2} more`;

export const postcardTexts = {
  topic: "postcards" as const,
  title: "Postcards",
  introduction:
    "A postcard travels from nara to nara. Each one signs and stamps it, and the last one brings it back to you.",
  passedOn: (count: number) =>
    `In this visit, your nara has passed on ${commonTexts.count(count)} ${count === 1 ? "postcard" : "postcards"} of others.`,
  message: "Message",
  messagePlaceholder: "Greetings from…",
  /** Two lines. The name of my nara is the third one. */
  address: ["Once round the village", "and back to"],
  dear: (name: string) => `Dear ${name}, `,
  notOnlyFor: (name: string) => `Every nara on the way can read it, not only ${name}.`,
  readerIsAway: (name: string) =>
    `${name} is away, and postcards only visit naras that are online.`,
  everybodyReads: "Every nara on the way can read it.",
  cannotReturn:
    "Other naras cannot call yours at the moment, so a postcard could not return. Try again later.",
  emptyMessage: "Write a message first.",
  tooLong: (over: number) =>
    `The message is ${over === 1 ? "1 character" : `${over} characters`} too long.`,
  /** Screen readers say it instead of the slash in "12/280". */
  lengthSlash: " of ",
  send: "Send",
  sending: "Sending…",
  sent: "Sent.",
  sentLater: "There is no connection. Your nara sends it later.",
  underWayTitle: "On the way",
  waitsForConnection: "It waits for a connection. Then your nara sends it.",
  lostStop: "lost?",
  homeStop: "you",
  perhapsLost: (since: string) =>
    `It has been away for ${since}. Perhaps it is lost, but it may still return.`,
  seenBy: (since: string, names: readonly string[]) =>
    `On the way for ${since}, seen by ${listNames(names)}.`,
  takenBy: (since: string, name: string) => `On the way for ${since}, taken by ${name}.`,
  underWay: (since: string) => `On the way for ${since}.`,
  returnedTitle: "Returned",
  keptInAlbum: <Part>(albumLink: (words: string) => Part) => [
    "Your nara remembers these until it stops. Your ",
    albumLink("album"),
    " keeps all postcards that returned.",
  ],
  bringClout: <Part>(cloutLink: (words: string) => Part) => [
    "Each one brings your nara ",
    cloutLink("clout"),
    " with sociable naras.",
  ],
  noneReturned: "No postcard of yours has returned yet.",
  onlyInAlbum: <Part>(albumLink: (words: string) => Part) => [
    "Your earlier postcards are in your ",
    albumLink("album"),
    ".",
  ],
  watchJourney: "Watch the journey of your latest postcard",
  returnedList: "Returned postcards, latest first",
  /** "4 stops in 12 s". @param tookMs undefined if it is unknown */
  journey: (hops: number, tookMs: number | undefined) => {
    const count = hops === 1 ? "1 stop" : `${hops} stops`;
    if (tookMs === undefined) return count;
    return `${count} in ${tookMs < 1000 ? "less than 1 s" : commonTexts.duration(tookMs)}`;
  },
  returned: (journey: string, ago: string) => `${journey}, returned ${ago}`,
  answersAfter: "Answers after this postcard:",
  stamp: "Stamp",
  signed: "signed",
  signaturesChecked: (count: number) =>
    `Each nara signed the message and all stops before its own. Your nara has checked ${count === 1 ? "the signature" : `all ${count} signatures`}.`,
  carriedTitle: "Postcards of others",
  carriedHelp: "Your nara has read them, and passed them on.",
  from: <Part>(sender: Part, ago: string) => ["From ", sender, `, ${ago}`],
  answeredWith: <Part>(stamp: Part) => ["You answered with ", stamp],
  answerWithStamp: "Answer with a stamp",
  sheetTitle: "Postcard",
  notFound:
    "Your nara does not remember this postcard, and it is not in your album. Only the browser that sent it can show it.",
};
