/** Texts for the grid of clout, and for the explanation of a cell. */
import type { Personality } from "../../../nara/identity/appearance.ts";

type PointsAndGiver = readonly [points: string, giver: string];

export const opinions = {
  title: "Who thinks what of whom",
  introduction: "Each row is the clout (reputation) that one nara gives. Select a cell to see why.",
  alone:
    "Each nara works out everyone's clout (reputation) for itself. There is nobody to compare with yet.",
  disagreement: (subject: string, [high, fan]: PointsAndGiver, [low, critic]: PointsAndGiver) =>
    `${fan} gives ${fan === subject ? "itself" : subject} ${high} clout (reputation), but ${critic} gives ${critic === subject ? "itself" : "it"} ${low}. Select a cell to see why.`,
  grid: "The clout that the nara of each row gives the nara of each column",
  you: "You",
  corner: "Opinion held by",
  previous: "Previous naras",
  next: "More naras",
  noValue: "Unknown",
  /** Why a row is not exact, in a very small space. */
  marks: { estimated: "guess", silent: "no reply", away: "offline", unknown: "unknown" },
  /** What we can and cannot know about a giver's opinion. */
  bases: {
    own: (giver: string) => `This is exact: ${giver} adds up the events that it remembers.`,
    reported: (giver: string) =>
      `${giver} told us the figure, but not why. We can't know what it remembers, or which teases it liked.`,
    estimated: (giver: string) =>
      `This is a guess from ${giver}'s personality. We can't know what it remembers, or which teases it liked.`,
    truncated: (giver: string) => `We can't know: ${giver} told us only some of its opinions.`,
    silent: (giver: string) => `We can't know: ${giver} hasn't replied.`,
    away: (giver: string) => `We can't know: ${giver} isn't online.`,
    unknown: (giver: string) => `We can't even guess: ${giver} hasn't told us its personality.`,
  },
  blindSpot: (me: string) =>
    `${me} is too shy to keep track of postcards, so they're missing here.`,
  contrast: (giver: string, subject: string, points: string, because: string) =>
    `By contrast, ${giver} gives ${giver === subject ? "itself" : subject} ${points}, ${because}.`,
  pair: (giver: string, subject: string) =>
    `What ${giver} thinks of ${giver === subject ? "itself" : subject}`,
  arithmetic: "Show the arithmetic",
  columns: ["Event", "Base", "Personality", "Age", "Clout"],
  hearsay: "An event without a proven author",
  witness: (name: string) => `seen by ${name}`,
  liked: "liked it",
  disliked: "didn't like it",
  averaged: "average reaction",
  unlisted: (count: number) => (count === 1 ? "1 more event" : `${count} more events`),
  total: "Total",
  traits: ({ sociability, chill, agreeableness }: Personality, halfLifeHours: number) =>
    `Its sociability (${sociability} of 100) adds weight, and its chill (${chill}) takes some away. High agreeableness (it has ${agreeableness}) discounts some teases, and its soul decides which ones it likes. After ${halfLifeHours} hours, an event counts half.`,
};
