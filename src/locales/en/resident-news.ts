/**
 * The residents' postcards that address nobody in particular. They are apart from the other lines,
 * because the worker needs them for the album, which identifies each by its index.
 */

import type { CharacterId } from "../../app/base/characters.ts";

export const residentNews: Readonly<Record<CharacterId, readonly string[]>> = {
  pim: [
    "found a very good stone today. that is all",
    "sorted the stones by colour. it's one pile",
    "took the stones for a walk. i did most of it",
    "the new stone was a potato. we've parted on good terms",
    "the hill is one big stone. i need a bigger shelf",
  ],
  oda: [
    "today's forecast: weather",
    "the cloud over my house is not mine",
    "correction: yesterday will be sunny",
    "the cloud has been here three days. i've named it graham",
    "graham has rained. i'm told it's what he wanted",
  ],
  bram: [
    "soup at my place. bring soup",
    "thanks for all the soup. please stop",
    "i've mixed all the soups. it moved",
    "tasted the pond. needs leek",
    "today's soup is yesterday's soup, with experience",
  ],
  fen: [
    "snail news: she's heading for the gate. stay calm",
    "snail news: a leaf is in the way. talks have begun",
    "snail news: she has eaten the leaf. the talks are over",
    "snail news: she has reached the gate! the gate is closed",
    "snail news: she forgot something and is going back",
  ],
  ivo: [
    "the hill is the same height today. will check tomorrow",
    "discovered a new lake! update: it was on the map, and it was tea",
    "moved the north a little. it was in the way",
    "greetings from the far side of the tree. the locals are ants",
    "folded the map correctly. there were no witnesses",
  ],
  lumi: [
    "counted the stars. somebody sneezed. counting the stars",
    "half the moon is missing. i'm keeping calm",
    "the moon is back. we won't speak of it",
    "named a constellation. it's called three dots",
    "got up early and saw the sun. one. easy",
  ],
  zuzu: [
    "lost: one tuesday. answers to no name",
    "whoever left a hole here: i keep falling into it",
    "found: one tuesday. it was behind the monday",
    "the lost property box is missing. i don't know who to tell",
    "somebody has handed in a box. what a nice village",
  ],
};
