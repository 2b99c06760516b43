import type { Hand } from "../../base/hands.ts";

/** @param founder "" if this nara has started the style */
const styleOf = (founder: string): string => (founder ? `${founder}'s style` : "your own style");

/** Lines of the timeline that are not events. */
export const timelineTexts = {
  plazaOpen: { text: "you step onto the plaza", detail: "" },
  plazaLost: { text: "the plaza is out of reach", detail: "" },
  met: (name: string) => ({ text: `you see ${name}`, detail: "" }),
  howdySent: (name: string) => ({ text: `you say howdy to ${name}`, detail: "" }),
  howdy: (name: string, friends: number) => ({
    text: `${name} says howdy`,
    detail: ["and waves", "and tells of a friend"][friends] ?? `and tells of ${friends} friends`,
  }),
  keyConflict: (name: string) => ({
    text: `somebody else calls itself ${name}`,
    detail: "it has a different key, so your nara ignores it",
  }),
  falseCheckpoint: {
    text: "others signed a false checkpoint about you",
    detail: "you did not ask for it: not believed",
  },
  trend: {
    join: (founder: string) => ({
      text: `you copy ${styleOf(founder)}`,
      detail: "others wear it",
    }),
    start: () => ({ text: "you start a style of your own", detail: "somebody has to begin" }),
    leave: (founder: string) => ({
      text: `you give up ${styleOf(founder)}`,
      detail: "it was fun",
    }),
  },
  /** @param theirs undefined if it was not shown */
  game: (name: string, mine: Hand, theirs: Hand | undefined, outcome: keyof typeof ends) => ({
    text: `you and ${name} played rock-paper-scissors`,
    detail: `you showed ${mine}, it showed ${theirs ?? "nothing"}: ${ends[outcome]}`,
  }),
};

const ends = { won: "you won", lost: "it won", drawn: "a draw", forfeited: "it gave up" };
