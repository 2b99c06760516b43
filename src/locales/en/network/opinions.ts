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
  /** The basis of a row, in a very small space. */
  marks: {
    own: "own",
    reported: "real",
    estimated: "guess",
    silent: "silent",
    away: "away",
    unknown: "private",
  },
  bases: {
    own: "This nara adds up the events that it remembers.",
    reported: "The resident reported the total itself. We can only list the events that we know.",
    estimated:
      "An estimate from its personality and the events that we know. It may know others, including those that we ignore.",
    silent: "The resident has not answered, so its opinion is unknown.",
    away: "This nara is not online, so its opinion is unknown.",
    unknown: "Only residents report their opinions, and we know too little to estimate this one.",
  },
  pair: (giver: string, subject: string) =>
    `What ${giver} thinks of ${giver === subject ? "itself" : subject}`,
  back: "Back to all opinions",
  exact: "Exact.",
  partial: "Partial.",
  noEvents: "We know no event that counts here.",
  columns: ["Event", "Base", "Personality", "Age", "Clout"],
  hearsay: "An event without a proven author",
  witness: (name: string) => `seen by ${name}`,
  liked: "liked it",
  disliked: "didn't like it",
  averaged: "average reaction",
  ignored: "ignores these",
  unlisted: (count: number) => (count === 1 ? "1 more event" : `${count} more events`),
  unexplained: "Its different memories and secret taste",
  total: "Total",
  traits: ({ sociability, chill, agreeableness }: Personality, halfLifeHours: number) =>
    `Its sociability (${sociability} of 100) adds weight, and its chill (${chill}) takes some away. High agreeableness (it has ${agreeableness}) discounts some teases, and its soul decides which ones it likes. After ${halfLifeHours} hours, an event counts half.`,
};
