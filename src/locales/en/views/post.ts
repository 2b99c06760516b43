/** Texts for postcards and the album. */

import type { ShownName } from "../../../shared/display-name.ts";
import { phrase, plain } from "../../phrase.ts";
import { common } from "../common.ts";

/** Sending, tracking and reading postcards. */
export const postcards = {
  title: "Postcards",
  introduction:
    "Send a postcard round the village. It comes back with a stamp from every nara it meets.",
  staysOnServer: "For now, yours reach only the naras of this server.",
  message: "Message",
  messagePlaceholder: "Greetings from…",
  /** The first two lines of a postcard's address. The third line is the name of the user's nara. */
  address: ["Once round the village", "and back to"],
  keptForAWeek: "Your village keeps it for a week, and anyone there can read it.",
  keptWhileAwake: "Anyone can read it for up to a week, while a nara that has it keeps running.",
  weekTitle: "This week's postcards",
  isNew: "new",
  kept: (day: string) => `Kept until ${day}.`,
  /** Is shown before sending, while the village has as many cards of the user as it keeps. */
  replaces: (beginning: string) => `It keeps three of yours, so this replaces “${beginning}”.`,
  keptForNow: "Kept while other naras are running.",
  notKeptYet: "Not kept yet.",
  takeBack: "Take back",
  takenBack: "Taken back. Whoever has read it may remember it.",
  /** Is shown before sending, while the last postcard that earned clout is recent. */
  earnsNothing: (time: string, hasOutsiders: boolean) =>
    `Until ${time}, further ones earn no clout${hasOutsiders ? ", unless naras from elsewhere stamp them" : ""}.`,
  emptyMessage: "Write a message first.",
  tooLong: (over: number) =>
    `Your message is ${over === 1 ? "1 character" : `${over} characters`} too long.`,
  /** What screen readers announce instead of the slash in the character count, such as "12/280". */
  lengthSlash: " of ",
  send: "Send",
  sending: "Sending…",
  accepted: "Your nara will take it from here.",
  underWayTitle: "Not back yet",
  waits: "It'll go out as soon as a neighbour can take it.",
  notBack: "It hasn't come back, and may be lost.",
  sendAgain: "Send again",
  discard: "Delete",
  perhapsLost: (since: string) => `Gone for ${since}. It may be lost, but it could still turn up.`,
  seenBy: (since: string, names: readonly ShownName[]) =>
    phrase`Sent ${plain(since)} ago, spotted by ${common.listNames(names)}.`,
  takenBy: (since: string, name: ShownName) =>
    phrase`Sent ${plain(since)} ago, picked up by ${name}.`,
  underWay: (since: string) => `Sent ${since} ago.`,
  returnedTitle: "Back home",
  watchJourney: "Watch your latest postcard's journey",
  returnedList: "Returned postcards, newest first",
  /**
   * Summarises a postcard's journey: "4 stops in 12 s". `tookMs` is undefined if the duration is
   * unknown.
   */
  journey: (hops: number, tookMs: number | undefined) => {
    const count = hops === 1 ? "1 stop" : `${hops} stops`;
    if (tookMs === undefined) return count;
    return `${count} in ${tookMs < 1000 ? "less than 1 s" : common.duration(tookMs)}`;
  },
  returned: (journey: string, ago: string) => `${journey}, came back ${ago}`,
  repliesLabel: "Replies:",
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
  repliedWith: <Part>(stamp: Part) => ["You replied with ", stamp],
  replyWithStamp: "Reply with a stamp",
  sheetTitle: "Postcard",
  notFound: "This postcard isn't in your album. Only its sender can see it.",
  notOffered: "This site doesn't offer postcards.",
  cannotReturn: "Postcards can't find their way back to you right now.",
  savedInAlbum: <Part>(albumLink: (words: string) => Part) => [
    "Every postcard that comes back goes in your ",
    albumLink("album"),
    ".",
  ],
};

/** The album and its items. */
export const album = {
  title: "Album",
  collected: (count: number, total: number) => `${count} of ${total}`,
  empty: "Nothing here yet. Your nara brings back dreams and keepsakes, for example after a game.",
  postcards: "Postcards",
  keepsakes: "Keepsakes",
  showMore: "Show more",
  showJourney: "See its journey",
  share: "Share",
  postcardFrom: (name: ShownName) => phrase`Postcard from ${name}`,
  postcardTitle: (journey: string) => `Postcard, ${journey}`,
  stampFor: (name: ShownName) => phrase`Stamp for ${name}`,
  stampFrom: (name: ShownName) => phrase`Stamp from ${name}`,
  quoteOf: (writer: ShownName, message: string) => `${writer} wrote: “${message}”`,
  stampGiven: (stamp: string) => `You replied with ${stamp}`,
  stampReceived: (name: ShownName, stamp: string) =>
    `${name} replied to your postcard with ${stamp}`,
  gameTitle: (name: ShownName) => phrase`Game with ${name}`,
  /** Returns the alt text for the picture of an album item. */
  description: (text: string, names: readonly ShownName[]) =>
    `${text} Postmarked by ${common.listNames(names)}.`,
  certificateTitle: (signers: number) => `Certificate, signed by ${common.count(signers)} naras`,
  certificateText: (awakeMs: number) => `The neighbours agree: awake for ${common.age(awakeMs)}.`,
};
