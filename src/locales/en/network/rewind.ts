/** Texts for the strip that rewinds the log and the opinions. */

import type { ShownName } from "../../../shared/display-name.ts";
import { phrase, plain } from "../../phrase.ts";

export const rewind = {
  title: "Rewind",
  slider: "Moment",
  now: "Now",
  lastDays: ["Today", "Yesterday"],
  hint: "Drag to look back",
  live: "Live",
  /** In a very small space. */
  forgotten: "forgotten",
  states: {
    remembered: (me: ShownName) => phrase`Replayed from what ${me} remembers.`,
    partial: (me: ShownName) =>
      phrase`Replayed from what ${me} remembers, which is too little to tell who led.`,
    forgotten: (me: ShownName) => phrase`Forgotten: ${me} can't tell who had clout then.`,
    incomplete: (me: ShownName) => phrase`${me} is still waiting for older events.`,
  },
  led: (name: ShownName, others: number, points: string) =>
    phrase`${name}${plain(others > 0 ? ` and ${others} more` : "")} led, with ${plain(points)}.`,
  youLed: (points: string) => `You led, with ${points}.`,
  opinions: "The other naras' rows are guesses. An empty cell means that nothing is remembered.",
  noEvents: (me: ShownName, subject: ShownName) =>
    phrase`${me} remembers nothing that counted for ${subject} by then.`,
  presentPanels: {
    map: "The map shows the present.",
    memory: "The memory chart shows the present.",
  },
  presentOnly: "These details are about the present.",
};
