/** Texts for the grid of clout, and for the explanation of a cell. */

import type { Personality } from "../../../nara/base/appearance.ts";
import type { ShownName } from "../../../shared/display-name.ts";
import { phrase, plain, type ShownText } from "../../phrase.ts";

type PointsAndGiver = readonly [points: string, giver: ShownName];

export const opinions = {
  title: "Who thinks what of whom",
  introduction: "Each row is the clout (reputation) that one nara gives. Select a cell to see why.",
  alone:
    "Each nara works out everyone's clout (reputation) for itself. There is nobody to compare with yet.",
  noClout:
    "Nobody has any clout (reputation) yet. Once a person sends a postcard or a tease, you'll see here what each nara makes of it.",
  notCounted: "Opinions appear once your nara is online and has caught up with its neighbours.",
  noCloutForMe: "Nobody has an opinion of you yet. A postcard or a tease will change that.",
  disagreement: (subject: ShownName, [high, fan]: PointsAndGiver, [low, critic]: PointsAndGiver) =>
    phrase`${fan} gives ${fan === subject ? plain("itself") : subject} ${plain(high)} clout (reputation), but ${critic} gives ${plain(critic === subject ? "itself" : "it")} ${plain(low)}. Select a cell to see why.`,
  grid: "The clout that the nara of each row gives the nara of each column",
  you: "You",
  corner: "Opinion held by",
  previous: "Previous naras",
  next: "More naras",
  noValue: "Unknown",
  /** Why a row is not exact, in a very small space. */
  marks: {
    "catching-up": "unknown",
    estimated: "guess",
    silent: "no reply",
    away: "offline",
    unknown: "unknown",
  },
  /** What we can and cannot know about a giver's opinion. */
  bases: {
    own: (giver: ShownName) =>
      phrase`This is exact: ${giver} adds up the events that it remembers.`,
    "catching-up": (giver: ShownName) =>
      phrase`Not known yet: ${giver} has just started, and needs its neighbours to remind it of the past.`,
    reported: (giver: ShownName) =>
      phrase`${giver} told us the figure. The explanation is our guess.`,
    estimated: (giver: ShownName) => phrase`This is a guess from ${giver}'s personality.`,
    truncated: (giver: ShownName) =>
      phrase`${giver} told us only some of its opinions, and this isn't one of them.`,
    silent: (giver: ShownName) => phrase`We can't know: ${giver} hasn't replied.`,
    away: (giver: ShownName) => phrase`We can't know: ${giver} can't be reached right now.`,
    unknown: (giver: ShownName) =>
      phrase`We can't even guess: ${giver} hasn't told us its personality.`,
  },
  contrast: (
    giver: ShownName,
    subject: ShownName,
    points: string,
    because: ShownText | undefined,
  ) =>
    phrase`By contrast, ${giver} gives ${giver === subject ? plain("itself") : subject} ${plain(points)}${because ? phrase`, ${plain(because)}` : plain("")}.`,
  pair: (giver: ShownName, subject: ShownName) =>
    phrase`What ${giver} thinks of ${giver === subject ? plain("itself") : subject}`,
  arithmetic: "Show the arithmetic",
  columns: ["Event", "Base", "Personality", "Age", "Clout"],
  hearsay: "An event without a proven author",
  witness: (name: ShownName) => phrase`seen by ${name}`,
  liked: "liked it",
  disliked: "didn't like it",
  averaged: "assuming an average reaction",
  unlisted: (count: number) => (count === 1 ? "1 more event" : `${count} more events`),
  limit: "Limit for visitors",
  total: "Total",
  traits: ({ sociability, chill, agreeableness }: Personality, halfLifeHours: number) =>
    `Sociability (${sociability} of 100) makes events count more, and chill (${chill}) makes them count less. Agreeableness (${agreeableness}) softens some teases if it is high. A nara's soul decides which jokes it likes. An event has half its weight after ${halfLifeHours} hours.`,
};
