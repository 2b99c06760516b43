/** The album and its souvenirs. */
import { commonTexts } from "./common.ts";
import { listNames } from "./postcards.ts";

export const albumTexts = {
  topic: "album" as const,
  title: "Album",
  introduction:
    "Postcards that returned, answers with a stamp, games that you played, and checkpoints. Your nara may forget them, but this browser keeps them.",
  notStored: "This browser does not store souvenirs. They vanish when your nara stops.",
  empty: <Part>(postLink: (words: string) => Part) => [
    "The album is empty. ",
    postLink("Send a postcard"),
    ", or play with a neighbour.",
  ],
  list: "Souvenirs, latest first",
  showMore: "Show more",
  room: (count: number) =>
    `The album has room for ${count} souvenirs of each kind. Then a new one replaces the oldest.`,
  share: <Part>(
    kind: "postcard" | "stamp" | "game" | "checkpoint",
    hidden: (words: string) => Part,
  ) => ["Share", hidden(` this ${kind} as a picture`)],
  postcardTitle: (journey: string) => `Postcard, ${journey}`,
  stampFor: (name: string) => `Stamp for ${name}`,
  stampFrom: (name: string) => `Stamp from ${name}`,
  stampGiven: (writer: string, message: string, stamp: string) =>
    `${writer} wrote: “${message}”\nYou answered with ${stamp}`,
  stampReceived: (name: string, stamp: string) => `${name} answered your postcard with ${stamp}`,
  gameTitle: (name: string) => `Game with ${name}`,
  checkpointTitle: (signers: number) => `Checkpoint, signed by ${commonTexts.count(signers)} naras`,
  checkpointText: (figures: string) => `The neighbours agree: ${figures}.`,
  /** For people who cannot see the picture. */
  description: (text: string, names: readonly string[]) =>
    `${text} With marks of ${listNames(names)}.`,
};
