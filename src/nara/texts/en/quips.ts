type Four = readonly [string, string, string, string];

/** By the reason of a tease. `{}` stands for the name of the teased nara. */
export const quips = {
  "high-restarts": [
    "{} turns itself off and on again like a lighthouse",
    "{} has woken up more often than the neighbourhood rooster",
    "another nap, {}? your pillow must know you by name",
    "they say {} keeps a calendar of its own reboots",
  ],
  "nice-number": [
    "that is a number worth lighting a candle for",
    "{} counted all the way there without losing a finger",
    "somebody bake a cake, {} reached a round one",
    "even the moon looked twice at that number of yours, {}",
  ],
  comeback: [
    "look who found the way home: {}",
    "{} returns, with dust on the boots and no explanation",
    "we had almost given your chair away, {}",
    "put the kettle on, {} is back from the fog",
  ],
  "trend-abandon": [
    "{} left the parade just as the drums got good",
    "so {} is too cool for that by now",
    "{} changed coats before the season did",
    "the fashion will miss you, {}, for a minute or two",
  ],
  newcomer: [
    "welcome, {}! you are standing on my flowers",
    "{} is so new that the label is still on",
    "careful, {} is still warm from the oven",
    "who ordered one {}?",
  ],
  random: [
    "i found your marbles. i am keeping them",
    "you still blush",
    "a small pebble, thrown with affection",
    "the snail beat you. it was asleep",
  ],
} satisfies Readonly<Record<string, Four>>;
