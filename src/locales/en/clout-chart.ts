/** Texts for the chart of a nara's clout, and for the ladder's movement. They load on demand. */

import type { CloutDeed } from "../../app/view/view.ts";
import type { ShownName } from "../../shared/display-name.ts";
import { type Phrase, phrase, plain } from "../phrase.ts";
import { common } from "./common.ts";

export const chart = {
  title: "Clout over time",
  now: "Now",
  endOfDay: (day: string) => `End of ${day}`,
  earlier: "Earlier",
  later: "Later",
  median: "village median",
  hint: "Tap a day to see who led, or a dot to see what happened.",
  /** Explains why the line starts where it does. */
  origin: "Replayed from what your nara remembers.",
  nothing: "Your nara remembers nothing that would draw a line yet.",
  /** Says what happened. `target` is the nara that was teased. */
  deed({ topic, change }: CloutDeed, target: ShownName): Phrase {
    if (topic === "tease")
      return phrase`teased ${target}${plain(change < 0 ? ", which fell flat" : "")}`;
    const words = {
      postcard: "sent a postcard round",
      "lost-postcard": "a postcard got lost",
      "kept-note": "kept a neighbour's note safe",
      news: "village news",
      earlier: "earlier deeds came to count for more",
    };
    return plain(words[topic]);
  },
  /** Follows a deed that a limit, or the rounding, has left without effect. */
  noEffect: "too little to show, or over a limit",
  points: (points: string) => `Clout ${points}.`,
  leader: (names: readonly ShownName[], points: string, isNow: boolean) =>
    phrase`${common.listNames(names)} ${plain(isNow ? (names.length > 1 ? "lead" : "leads") : "led")}, with ${plain(points)}.`,
  /** Replaces `leader` if the user alone leads. */
  youLead: (isNow: boolean): string => (isNow ? "You lead." : "You led."),
  table: { title: "Show as a table", columns: ["When", "What", "Clout", "Median"] },
  /** Is read out after a name on the ladder. */
  moved: (places: number) => `${places > 0 ? "up" : "down"} ${Math.abs(places)} since yesterday`,
  movesHelp: "▲ and ▼ count places since this time yesterday.",
};
