/** Postcards and the album. */
import { common } from "./common.ts";

/** Postcards of my nara and of others. */
export const postcards = {
  title: "Postcards",
  introduction:
    "Send a postcard round the village. It comes back with a stamp from every nara it meets.",
  message: "Message",
  messagePlaceholder: "Greetings from…",
  /** Two lines. The name of my nara is the third one. */
  address: ["Once round the village", "and back to"],
  everybodyReads: "Postcards are public: anyone can read them.",
  emptyMessage: "Write a message first.",
  tooLong: (over: number) =>
    `Your message is ${over === 1 ? "1 character" : `${over} characters`} too long.`,
  /** Screen readers say it instead of the slash in "12/280". */
  lengthSlash: " of ",
  send: "Send",
  sending: "Sending…",
  accepted: "Your nara will take it from here.",
  underWayTitle: "On their way",
  waits: "It'll go out as soon as a neighbour can take it.",
  notBack: "It never came back. It may have got lost.",
  sendAgain: "Send again",
  discard: "Delete",
  perhapsLost: (since: string) => `Gone for ${since}. It may be lost, but it could still turn up.`,
  seenBy: (since: string, names: readonly string[]) =>
    `Sent ${since} ago, spotted by ${common.listNames(names)}.`,
  takenBy: (since: string, name: string) => `Sent ${since} ago, picked up by ${name}.`,
  underWay: (since: string) => `Sent ${since} ago.`,
  returnedTitle: "Back home",
  watchJourney: "Watch your latest postcard's journey",
  returnedList: "Returned postcards, newest first",
  /** "4 stops in 12 s". @param tookMs undefined if it is unknown */
  journey: (hops: number, tookMs: number | undefined) => {
    const count = hops === 1 ? "1 stop" : `${hops} stops`;
    if (tookMs === undefined) return count;
    return `${count} in ${tookMs < 1000 ? "less than 1 s" : common.duration(tookMs)}`;
  },
  returned: (journey: string, ago: string) => `${journey}, came back ${ago}`,
  answersAfter: "Replies:",
  stamp: "Stamp",
  signed: "signed",
  carriedTitle: "Passing through",
  from: <Part>(sender: Part, ago: string) => ["From ", sender, `, ${ago}`],
  passedOnBy: <Part>(carrier: Part, ago: string) => [
    "Author unknown. Passed on by ",
    carrier,
    `, ${ago}`,
  ],
  folded: "A postcard from a stranger",
  unfold: "Show message",
  answeredWith: <Part>(stamp: Part) => ["You replied with ", stamp],
  answerWithStamp: "Reply with a stamp",
  sheetTitle: "Postcard",
  notFound: "This postcard isn't in your album. Only its sender can see it.",
  cannotReturn: "Postcards can't find their way back to you right now.",
  keptInAlbum: <Part>(albumLink: (words: string) => Part) => [
    "Every postcard that comes back goes in your ",
    albumLink("album"),
    ".",
  ],
};

/** The album and its souvenirs. */
export const album = {
  title: "Album",
  collected: (count: number, total: number) => `${count} of ${total}`,
  postcards: "Postcards",
  postcardHint: "send a postcard",
  keepsakes: "Keepsakes",
  keepsakeHint: "play a game",
  showMore: "Show more",
  showJourney: "See its journey",
  share: "Share",
  postcardFrom: (name: string) => `Postcard from ${name}`,
  postcardTitle: (journey: string) => `Postcard, ${journey}`,
  stampFor: (name: string) => `Stamp for ${name}`,
  stampFrom: (name: string) => `Stamp from ${name}`,
  quoteOf: (writer: string, message: string) => `${writer} wrote: “${message}”`,
  anonymousQuote: (message: string) => `The postcard said: “${message}”`,
  stampGiven: (stamp: string) => `You replied with ${stamp}`,
  stampReceived: (name: string, stamp: string) => `${name} replied to your postcard with ${stamp}`,
  gameTitle: (name: string) => `Game with ${name}`,
  /** For people who cannot see the picture. */
  description: (text: string, names: readonly string[]) =>
    `${text} Postmarked by ${common.listNames(names)}.`,
  certificateTitle: (signers: number) => `Certificate, signed by ${common.count(signers)} naras`,
  certificateText: (awakeMs: number) => `The neighbours agree: awake for ${common.age(awakeMs)}.`,
};
