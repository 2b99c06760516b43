/** The English quips, which the web API serves and the page shows. */
import type { Quips } from "../events/quips.ts";

export const quips: Quips = {
  "high-restarts": [
    "{} turns itself off and on again like a lighthouse",
    "{} has woken up more often than the neighbourhood rooster",
    "another nap, {}? your pillow must know you by name",
    "they say {} keeps a calendar of its own reboots",
  ],
  "nice-number": [
    "that's a number worth lighting a candle for",
    "{} counted all the way there without losing a finger",
    "someone bake a cake, {} hit a round number",
    "even the moon looked twice at that number of yours, {}",
  ],
  comeback: [
    "look who found their way home: {}",
    "{} returns, with muddy boots and no explanation",
    "we nearly gave your chair away, {}",
    "put the kettle on, {} is back from the fog",
  ],
  "trend-abandon": [
    "{} left the parade just as the drums got good",
    "so {} is too cool for that now",
    "{} changed coats before the season did",
    "the fashion will miss you, {}, for a minute or two",
  ],
  random: [
    "i found your marbles. i'm keeping them",
    "you still blush",
    "a small pebble, thrown with affection",
    "the snail beat you. it was asleep",
  ],
};
