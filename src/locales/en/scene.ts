/** The scene on Home, and what naras say in it. */

import { common } from "./common.ts";

/** The name of a nara. Null for my own nara, which is "you". */
export type Who = string | null;

interface SceneRoles {
  readonly actor: Who;
  readonly target: Who;
  /** Of a postcard. */
  readonly stamps: number;
  /** The total uptime in a checkpoint. */
  readonly ageMs: number;
}

const { age, countInWords } = common;
const named = (who: Who): string => who ?? "you";
const says = (who: Who, verb: string): string => (who === null ? `you ${verb}` : `${who} ${verb}s`);
const owned = (who: Who): string => (who === null ? "your" : `${who}'s`);
const neighbours = (count: number): string => `${countInWords(count)} neighbours`;

/** What happens on the first screen, and what the naras say there. */
export const scene = {
  introduction: "This is your nara. Touch it.",
  whatIsNara: "What is a nara?",
  /** What the plant beside my nara does on the next day. Each fits into one line on a phone. */
  tomorrow: {
    seed: "Your nara has a seed. It sprouts tomorrow.",
    sprout: "A sprout! Tomorrow it grows leaves.",
    leaves: "Leaves! Tomorrow it blooms. But as what?",
    flower: "A flower! Its seed sprouts tomorrow.",
  },
  offline: "Your nara waits at home.",
  noNews: "Looking for neighbours…",
  /** What the person can do after a scene. */
  replies: {
    tease: "Tease back",
    wave: "Wave",
    game: "Play too",
    post: "Send a stamp",
  },
  /** Below "Wave", if the person has teased that neighbour a moment ago. */
  nextTease: (minutes: number) => `next tease in ${minutes} min`,
  replySent: "Sent",
  /** After a sentence that is shown for the second time. */
  earlier: "a moment ago",
  /** It fits into one line on a phone. */
  trendExplanation: "That hat is a trend. Naras copy each other.",
  hill: "On the hill",
  onHill: (name: string) => `${name}, on the hill`,
  /** The nara of a person has teased by itself. */
  ownIdea: (actor: string, target: Who) => `${actor} teases ${named(target)}, its own idea`,
  /** At most ten words, in the present tense. */
  sentences: {
    greets: ({ actor }) => `${says(actor, "say")} howdy`,
    arrives: ({ actor }) => `${says(actor, "come")} online`,
    leaves: ({ actor }) => `${named(actor)} says goodbye and leaves`,
    teases: ({ actor, target }) => `${says(actor, "tease")} ${named(target)}`,
    waves: ({ actor, target }) => `${says(actor, "wave")} at ${named(target)}`,
    answersPostcard: ({ actor, target }) => `${says(actor, "answer")} ${owned(target)} postcard`,
    stampsPostcard: ({ actor, target }) => `${says(actor, "stamp")} ${owned(target)} postcard`,
    postcardReturns: ({ target }) => `${owned(target)} postcard flies home`,
    myPostcardTravels: () => "your postcard travels from nara to nara…",
    myPostcardReturns: ({ stamps }) =>
      `your postcard is home, with ${countInWords(stamps)} ${stamps === 1 ? "stamp" : "stamps"}`,
    postcardPassesMe: ({ actor }) => `you carry ${owned(actor)} postcard to its next stop`,
    postcardNamesMe: ({ actor }) => `${owned(actor)} postcard mentions you`,
    keepsNote: ({ actor, target }) => `${says(actor, "keep")} ${owned(target)} note safe`,
    wakes: ({ target }) => `${target ?? "your nara"} wakes up from a nap`,
    isMissing: ({ target }) => `nobody has heard of ${target ?? "your nara"} for a while`,
    checkpoint: ({ target, ageMs }) =>
      `the neighbours agree: ${target === null ? "your nara was" : `${target} has been`} awake for ${age(ageMs)}`,
    gameBegins: ({ actor }) => `your nara and ${named(actor)} play rock-paper-scissors…`,
    gameWon: ({ actor }) => `your nara wins rock-paper-scissors against ${named(actor)}`,
    gameLost: ({ actor }) => `${says(actor, "win")} rock-paper-scissors against your nara`,
    gameDrawn: ({ actor }) => `your nara and ${named(actor)} draw at rock-paper-scissors`,
    joinsTrend: ({ actor }) => `${says(actor, "follow")} a new trend`,
    leavesTrend: ({ actor }) => `${says(actor, "stop")} following a trend`,
    sendsLetter: ({ actor }) => `${named(actor)} sends you a letter`,
    bringsZine: ({ actor }) => `${named(actor)} brings you news`,
  } satisfies Readonly<Record<string, (roles: SceneRoles) => string>>,
  /** Two or more neighbours do the same. */
  crowds: {
    // Others greet a moment later without a scene, so a number would be too low.
    greet: (_count: number): string => "the neighbours come to see you",
    arrive: (count: number) => `${neighbours(count)} come online`,
    leave: (count: number) => `${neighbours(count)} say goodbye and leave`,
    answerPostcard: (count: number) => `${neighbours(count)} answer a postcard`,
    stampPostcard: (count: number) => `${neighbours(count)} stamp a postcard`,
    joinTrend: (count: number) => `${neighbours(count)} follow a new trend`,
  },
  /**
   * What naras say in scenes. A word or two show their character.
   * Of each list, they say one line after the other.
   */
  spoken: {
    greeting: {
      calm: ["hello.", "good day.", "ah, company."],
      shy: ["…hi", "…hello?", "*peeks*"],
      proud: ["oh, it is you.", "i was here first.", "charmed."],
      lively: ["howdy!!", "hello hello!", "hooray!"],
    },
    answer: { calm: "hm.", shy: "…!", proud: "you may stay.", lively: "hi! hi! hi!" },
    teased: {
      calm: ["mm-hm.", "fair.", "noted.", "was that a pebble?", "i will mind later.", "anyway."],
      shy: ["eep!", "…you saw that?", "i am a bush", "…rude", "nobody is home", "…a bit true"],
      proud: [
        "excuse me?!",
        "it is called style.",
        "you missed.",
        "jealous.",
        "i am keeping this pebble.",
        "my fans will hear of this.",
      ],
      lively: [
        "ha! good one",
        "again! again!",
        "it is true!!",
        "a free pebble!",
        "ow! ha! ow!",
        "just you wait!",
      ],
    },
    waving: {
      calm: [
        "hello there.",
        "nice hill.",
        "still here?",
        "fine weather.",
        "just passing.",
        "no news. good.",
      ],
      shy: ["…psst", "…um, hi", "…it is me", "…is this a wave?", "…never mind", "…hi again"],
      proud: [
        "yes, it is me.",
        "you may wave back.",
        "behold.",
        "note the technique.",
        "you are welcome.",
        "one wave. enjoy.",
      ],
      lively: [
        "yoo-hoo!",
        "over here!!",
        "look, no hands!",
        "guess who!",
        "wave! wave!",
        "me again!!",
      ],
    },
    wavedAt: {
      calm: [
        "hello, you.",
        "likewise.",
        "consider me waving.",
        "seen.",
        "and to you.",
        "that was brisk.",
      ],
      shy: ["…me?", "…oh. hi", "*tiny wave*", "…was that for me?", "*blushes*", "…too kind"],
      proud: [
        "no autographs.",
        "ah, a fan.",
        "i waved first.",
        "adequate.",
        "join the queue.",
        "i get that a lot.",
      ],
      lively: [
        "hi!! hi!!",
        "my favourite!",
        "i know you!",
        "do it again!",
        "what a wave!",
        "both hands!!",
      ],
    },
    gotStamp: {
      calm: ["a fine stamp.", "that goes on the wall.", "how nice."],
      shy: ["…somebody read it", "…for me?", "…oh!"],
      proud: ["only one?", "well deserved.", "fan mail, again."],
      lively: ["a stamp!!", "i will lick it!", "best day ever!"],
    },
    won: {
      calm: ["oh. i won.", "these things happen.", "good game."],
      shy: ["…sorry", "…did i win?", "…yay"],
      proud: ["naturally.", "pure skill.", "tell everybody."],
      lively: ["champion!!", "without hands!", "again! again!"],
    },
    lost: {
      calm: ["so be it.", "second place.", "i was resting."],
      shy: ["…thought so", "…well done", "…oh"],
      proud: ["i let you win.", "the wind did that.", "that was practice."],
      lively: ["nooo! again!", "best of nine!", "so close!!"],
    },
    drawn: ["stop copying me", "great minds", "we both win?"],
    return: {
      calm: ["there you are.", "ah. you.", "i kept your place."],
      shy: ["…you came back", "…i was not waiting", "…oh, good"],
      proud: ["finally.", "you missed me.", "i hardly noticed."],
      lively: ["you! it is you!", "you are back!!", "at last! hi!"],
    },
    parting: { calm: "chau.", shy: "…chau", proud: "you will miss me", lively: "chau! chau!" },
    /** Below the message of a postcard that my nara passes on. */
    writtenBy: (writer: string) => `from ${writer}`,
    gotLetter: "a letter! for me!",
    waking: "…what day is it?",
    habits: {
      doze: "zzz",
      hum: "♪ la la la",
      stretch: "*yawn*",
      "look-at-the-sky": "ooh, up there",
    },
  },
};

/** What a nara says when it teases. At most twelve words. */
export const jokes = {
  /** For teases without a topic. The nara chooses one by the id of the event (src/nara/events/joke-keys.ts). */
  plain: [
    "i found your marbles. i am keeping them",
    "just checking that you still blush",
    "a small pebble, thrown with affection",
    "the snail beat you. it was asleep",
    "a bird asked me if you are ripe yet",
    "you waved at your reflection. twice",
    "i like your shape. is it finished?",
    "you lost a staring contest. without eyes",
    "even the moss is asking you to hurry",
    "you are my favourite. i know few naras",
    "your pet rock has run away",
    "you whisper like a falling piano",
    "i saw you trip over a shadow",
    "your to-do list just says 'sit'",
    "you held the door for the wind",
    "is that your best side? which is the front?",
    "the ants have put you on their map",
    "you burnt the salad again",
    "i told a duck your joke. it left",
    "you came second in a game of solitaire",
    "your kite prefers to walk",
    "you packed a lunch to cross the garden",
    "a mushroom says you copied its pose",
    "you clapped for the sunset. it was a lamp",
    "your cactus says you are too clingy",
    "you rehearsed that wobble, didn't you?",
    "your alarm clock has given up and gone fishing",
    "you planted a noodle. i admire the hope",
    "the frogs do an impression of you. it is good",
    "you hid behind a daisy. we were polite",
    "you still owe the worm a rematch",
    "somebody tried to put you on toast",
    "you ironed a leaf. we all saw",
    "when you are angry, you look like a cushion",
    "you asked the river to wait a moment",
    "i missed you. my next pebble will not",
    "your snowman was a puddle from the start",
    "you read the map upside down and arrived",
    "a hen sat on you and you said nothing",
    "you jumped for joy. nobody could tell",
  ],
};

/** What my nara does when a person touches it. */
export const touch = {
  /** @param answer one of those below */
  withoutName: (answer: string) => `it ${answer}`,
  withName: (name: string, answer: string) => `${name} ${answer}`,
  /** By its character. */
  pat: {
    calm: ["hums, very low.", "leans into your hand.", "does not even blink."],
    restless: ["jumps, then glows.", "whirls once around itself.", "fizzes like soda."],
    sociable: ["wants to tell everybody.", "asks you to do that again.", "sings half a song."],
    shy: ["pretends not to have noticed.", "hides behind its own glow.", "likes it. tells no one."],
    sweet: ["gives you a long, warm look.", "thinks the world of you."],
    contrary: ["allows it. just this once.", "has an opinion about your hands."],
  },
  stroke: {
    calm: ["hums so low that the windows hum too.", "has never been in a hurry. less now."],
    shy: ["pretends not to like it. please go on.", "glows, and hopes that nobody saw."],
    proud: ["allows it. a little to the left.", "was going to ask for that. later."],
    lively: ["fizzes like soda.", "tickles you back. somehow."],
  },
  carry: {
    calm: ["lets itself be carried, like a cloud.", "sits where you put it. good spot."],
    shy: ["holds on tight.", "checks that its house is still there."],
    proud: ["would rather walk.", "thanks you for the lift. coldly."],
    lively: ["kicks. with what?", "wants to sit on the moon next."],
  },
  throw: {
    calm: ["enjoyed the view.", "did not spill a drop of tea."],
    shy: ["would like to be a stone for a while.", "did not scream. much."],
    proud: ["landed on its feet. it has no feet.", "meant to do that."],
    lively: ["again! again!", "saw its own roof! it needs paint!"],
  },
};
