/** How a nara lives. */
import { ordinal } from "./clout.ts";

export const lifeTexts = {
  topic: "life" as const,
  title: "Its life",
  awake: "When it was awake, as far as your nara knows",
  teasesMost: <Part>(friend: Part) => ["Its favourite target is ", friend, "."],
  teasedMostBy: <Part>(friend: Part) => ["It is teased most by ", friend, "."],
  /** Instead of the name of the friend. */
  yourNara: "your nara",
  /** Instead of the name, on the page of my nara. */
  itself: "itself",
  place: <Part>(name: Part, place: number, cloutLink: (words: string) => Part) => [
    "Your nara puts ",
    name,
    " ",
    cloutLink(`${ordinal(place)} in the village`),
    ".",
  ],
  barrio: (name: string) =>
    `At the moment it lives in the ${name} neighbourhood. Naras move when their distances change.`,
};
