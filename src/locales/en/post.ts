/** Postcards and the album. */
import { common } from "./common.ts";

/** Postcards of my nara and of others. */
export const postcards = {
  title: "Postcards",
  introduction:
    "A postcard is public, and is addressed to nobody. It travels from nara to nara. Each one signs and stamps it, and the last one brings it back to you.",
  message: "Message",
  messagePlaceholder: "Greetings from…",
  /** Two lines. The name of my nara is the third one. */
  address: ["Once round the village", "and back to"],
  everybodyReads: "Every nara on the way can read it.",
  emptyMessage: "Write a message first.",
  tooLong: (over: number) =>
    `The message is ${over === 1 ? "1 character" : `${over} characters`} too long.`,
  /** Screen readers say it instead of the slash in "12/280". */
  lengthSlash: " of ",
  send: "Send",
  sending: "Sending…",
  accepted: "Your nara has your postcard.",
  underWayTitle: "Not back yet",
  waits: "It waits until your nara can reach a neighbour. Then your nara sends it.",
  notBack: "It has not come back. Perhaps nobody got it.",
  sendAgain: "Send again",
  discard: "Delete",
  perhapsLost: (since: string) =>
    `It has been away for ${since}. Perhaps it is lost, but it may still return.`,
  seenBy: (since: string, names: readonly string[]) =>
    `On the way for ${since}, seen by ${common.listNames(names)}.`,
  takenBy: (since: string, name: string) => `On the way for ${since}, taken by ${name}.`,
  underWay: (since: string) => `On the way for ${since}.`,
  returnedTitle: "Returned",
  watchJourney: "Watch the journey of your latest postcard",
  returnedList: "Returned postcards, latest first",
  /** "4 stops in 12 s". @param tookMs undefined if it is unknown */
  journey: (hops: number, tookMs: number | undefined) => {
    const count = hops === 1 ? "1 stop" : `${hops} stops`;
    if (tookMs === undefined) return count;
    return `${count} in ${tookMs < 1000 ? "less than 1 s" : common.duration(tookMs)}`;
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
    "Your nara does not remember this postcard, and it is not in your album. Only the nara that sent it can show it.",
  cannotReturn: "A postcard could not find its way home now.",
  keptInAlbum: <Part>(albumLink: (words: string) => Part) => [
    "Your ",
    albumLink("album"),
    " keeps every postcard that comes home.",
  ],
};

/** The album and its souvenirs. */
export const album = {
  title: "Album",
  empty: <Part>(postLink: (words: string) => Part) => [
    "The album is empty. ",
    postLink("Send a postcard"),
    ", or play with a neighbour.",
  ],
  list: "Souvenirs, latest first",
  showMore: "Show more",
  room: (count: number) =>
    `The album has room for ${count} souvenirs of each kind. Then a new one replaces the oldest.`,
  postcardTitle: (journey: string) => `Postcard, ${journey}`,
  stampFor: (name: string) => `Stamp for ${name}`,
  stampFrom: (name: string) => `Stamp from ${name}`,
  stampGiven: (writer: string, message: string, stamp: string) =>
    `${writer} wrote: “${message}”\nYou answered with ${stamp}`,
  stampReceived: (name: string, stamp: string) => `${name} answered your postcard with ${stamp}`,
  gameTitle: (name: string) => `Game with ${name}`,
  /** For people who cannot see the picture. */
  description: (text: string, names: readonly string[]) =>
    `${text} With marks of ${common.listNames(names)}.`,
  introduction:
    "Postcards, stamps, games and certificates. Your nara forgets, but the album keeps them.",
  certificateTitle: (signers: number) => `Certificate, signed by ${common.count(signers)} naras`,
  certificateText: (awakeMs: number) => `The neighbours agree: awake for ${common.age(awakeMs)}.`,
  share: <Part>(title: string, hidden: (words: string) => Part) => [
    "Share",
    hidden(` as a picture: ${title}`),
  ],
};
