/**
 * The residents' stories and presents, and the labels of the views that show them. The page loads
 * this module on demand.
 */
import type { CharacterId } from "../../app/base/characters.ts";

export const presents = {
  title: "Presents",
  hint: (giver: string) => `from ${giver}`,
  from: (giver: string) => `From ${giver}`,
  atDoor: <Part>(giver: Part) => [giver, " left something at your door"],
  byPost: <Part>(giver: Part) => [giver, " sent you a parcel from across the hill"],
  open: "Open",
  inAlbum: "It's in your album now.",
  thank: (giver: string) => `Thanks, ${giver}`,
};

export const closeness = {
  title: (name: string) => `${name}'s story`,
  daysMet: (days: number) => `You've dropped by on ${days} days.`,
  soon: (name: string) => `${name} seems about to tell you something.`,
  later: (name: string) => `${name} opens up a little with each day you drop by.`,
  complete: (name: string) => `${name} has told you the whole story.`,
};

/**
 * A present, and the chapter of a resident's story that comes with it. `{}` is a placeholder for
 * the user's name.
 */
export interface Chapter {
  readonly present: string;
  /** A hint that is shown while the present is still wrapped. */
  readonly teaser: string;
  readonly note: string;
}

export const stories: Readonly<Record<CharacterId, readonly [Chapter, Chapter, Chapter]>> = {
  pim: [
    {
      present: "The second-best stone",
      teaser: "It's heavy, and a bit warm.",
      note: "{}, this is my second-best stone. Do not ask about the best one.",
    },
    {
      present: "A magnifying glass",
      teaser: "It makes the doorstep look enormous.",
      note: "The best one is missing. I suspect everybody, but you the least. Take this and look at people.",
    },
    {
      present: "A cushion for the best stone",
      teaser: "It's soft, which is not like Pim.",
      note: "The best one came back. On legs. It has been a tortoise for eleven years and didn't like to say. That makes yours the best stone, {}. I've thought about it all night, and it's in the right place.",
    },
  ],
  oda: [
    {
      present: "An umbrella, never used",
      teaser: "It's long, and extremely dry.",
      note: "It will rain on Tuesday, {}. I've said so every week for six years, so it must be close.",
    },
    {
      present: "A professional pine cone",
      teaser: "It's prickly, and smells of forest.",
      note: "A confession. I can't read the sky. I read this pine cone, and I've just learnt that I had it upside down. You'd better take it. From now on I'm only guessing.",
    },
    {
      present: "A jar of Tuesday's rain",
      teaser: "It sloshes.",
      note: "It rained. On a Tuesday. I had guessed sun, and I had no umbrella, so I just stood in it. Nobody told me it was so nice. I saved you some, {}. Long-range outlook: fond.",
    },
  ],
  bram: [
    {
      present: "A taster's spoon",
      teaser: "It smells faintly of leek.",
      note: "My gran's soup had nine ingredients, and I remember eight. You're my taster now, {}. Be honest, but not very.",
    },
    {
      present: "Gran's recipe",
      teaser: "It's flat, and slightly sticky.",
      note: "I found her recipe! The ninth ingredient is under a stain. I have licked the stain. It's the soup. It's perfect. I'm no further.",
    },
    {
      present: "The second bowl",
      teaser: "It's steaming. Keep it level.",
      note: "I held the recipe up to the light. It says “a second bowl”. I boiled one for three hours before I understood. This one's yours, {}. It tastes right now.",
    },
  ],
  fen: [
    {
      present: "A fan club pennant",
      teaser: "It's pointy, and very keen.",
      note: "I coach a snail. Her name is Thunder. The Great Garden Race began two springs ago, and you, {}, are now her fan club.",
    },
    {
      present: "The coach's stopwatch",
      teaser: "It's ticking. Probably fine.",
      note: "Thunder has stopped, one leaf from the finish. I shouted. I drew diagrams. She went indoors. Take this, I can't look at it.",
    },
    {
      present: "A silver medal",
      teaser: "It clinks, modestly.",
      note: "With nothing to time, I sat down next to her. It turns out there's a view. We looked at it for a week, and then the wind blew the finish line past us. She wants the fans to have this, {}. That's you.",
    },
  ],
  ivo: [
    {
      present: "A nearly complete map",
      teaser: "It's been folded wrongly, many times.",
      note: "This is the whole hill, {}. The white patch is where I haven't been, on account of a goose.",
    },
    {
      present: "A homesick compass",
      teaser: "Something inside keeps turning round.",
      note: "I set out for the white patch at dawn. After nine hours I discovered a charming house, and had tea in it. It was mine. I blame this compass, and not at all the goose.",
    },
    {
      present: "An explorer's flag",
      teaser: "It flutters. It's been pecked.",
      note: "I went without a compass. The goose wasn't guarding the place, she was lost. We both screamed, then I walked her home. It's the best spot on the hill, so I've named it {} Point.",
    },
  ],
  lumi: [
    {
      present: "A spare star",
      teaser: "It has five corners, all poking out.",
      note: "I count the stars every night, so that none goes missing. There are 4,012. This is a spare, {}. If you see a gap, you know what to do.",
    },
    {
      present: "A small telescope",
      teaser: "It's longer than it was a moment ago.",
      note: "4,013. There's a new one, very low, and it won't keep still. I haven't slept for days, which is when I sleep. Please have a look. It's always just where you're standing.",
    },
    {
      present: "Lantern no. 4,013",
      teaser: "Light is leaking through the paper.",
      note: "I've identified the new star. It's you, {}, going about the hill with your glow on. The rules say that I have to cross you out. I have changed the rules.",
    },
  ],
  zuzu: [
    {
      present: "One sock",
      teaser: "It's soft, and seems to be half of something.",
      note: "Nobody has claimed this sock in a year, {}, so under Rule 4 it's yours. Nobody ever claims anything. I keep it all very tidy, just in case.",
    },
    {
      present: "Label no. 1",
      teaser: "It's small, old, and has a string.",
      note: "I was dusting the files and found item no. 1: “Small, round, left in a basket. Answers to Zuzu.” Unclaimed. Please look after the label. I'm fine. The office is closed for lunch.",
    },
    {
      present: "The other sock",
      teaser: "It feels familiar.",
      note: "Under Rule 9, whoever holds a label has claimed the item. I only noticed after I gave you mine, {}. Well, shortly before. Here's the other sock. Things are better in pairs.",
    },
  ],
};
