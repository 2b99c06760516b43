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
  place: <Part>(place: number, cloutLink: (words: string) => Part) => [
    "Your nara thinks it is ",
    cloutLink(`${ordinal(place)} in the village`),
    ".",
  ],
  barrio: (name: string) => `It lives in the ${name} neighbourhood.`,
};
