/**
 * Texts for scenes, the short animations on the Home page that act out what naras do: their
 * captions and speech bubbles.
 */

import type { ShownName } from "../../shared/display-name.ts";
import type { Jokes } from "../event-wording.ts";
import { type Phrase, phrase, plain, type ShownText } from "../phrase.ts";
import { common } from "./common.ts";
import { quips } from "./quips.ts";

/** The name of a nara, or null for the user's own nara, which the texts call "you". */
export type Who = ShownName | null;

const { age, countInWords } = common;
const named = (who: Who): ShownName | Phrase => who ?? plain("you");
const says = (who: Who, verb: string): Phrase =>
  who === null ? plain(`you ${verb}`) : phrase`${who} ${plain(verb)}s`;
const owned = (who: Who): Phrase => (who === null ? plain("your") : phrase`${who}'s`);
const player = (isUser: boolean): Phrase => plain(isUser ? "you" : "your nara");
const neighbours = (count: number): string => `${countInWords(count)} neighbours`;

/** The captions, buttons and speech bubbles of scenes. */
export const scene = {
  introduction:
    "This is your nara. It's a little creature that meets other naras and earns a reputation.",
  resident: "resident",
  givePat: "Give it a pat.",
  plant: "Your nara's plant",
  /**
   * Announces how the plant beside the user's nara will grow tomorrow, keyed by its current stage.
   * Each text must fit into one line on a phone.
   */
  tomorrow: {
    seed: "Your nara has a seed. It sprouts tomorrow.",
    sprout: "A sprout! It'll have leaves tomorrow.",
    leaves: "Leaves! It blooms tomorrow. But into what?",
    flower: "A flower! Its seed sprouts tomorrow.",
  },
  noNews: "Looking for neighbours…",
  quiet: "All is quiet on the hill.",
  /** Buttons with which the user can reply to a scene. */
  replies: {
    tease: "Tease back",
    wave: "Wave",
    game: "Play a round",
    post: "Send a stamp",
    read: "Read",
  },
  /** Shown below the "Wave" button while the cooldown for teasing that neighbour is running. */
  nextTease: (minutes: number) => `tease again in ${minutes} min`,
  replySent: "Sent",
  /** Appended to a caption that is shown for the second time. */
  earlier: "a moment ago",
  /** This text must fit into one line on a phone. */
  trendExplanation: "That hat is a trend. Naras copy each other.",
  hill: "On the hill",
  onHill: (name: ShownName) => `${name}, on the hill`,
  /** The caption of each scene. A caption has at most ten words, and is in the present tense. */
  sentences: {
    howdy: (actor: Who) => phrase`${says(actor, "say")} howdy`,
    arrival: (actor: Who) => phrase`${says(actor, "drop")} in`,
    goodbye: (actor: Who) => phrase`${says(actor, "head")} off to bed`,
    restart: (actor: Who) => phrase`${says(actor, "wake")} up from a nap`,
    missing: (actor: Who) => phrase`no one's heard from ${named(actor)} in a while`,
    tease: (actor: Who, target: Who) => phrase`${says(actor, "tease")} ${named(target)}`,
    /** Describes a tease that another user's nara sent autonomously. */
    ownIdea: (actor: ShownName, target: Who) =>
      phrase`${actor} teases ${named(target)}, unprompted`,
    wave: (actor: Who, target: Who) => phrase`${says(actor, "wave")} at ${named(target)}`,
    stamp: (actor: Who, target: Who) => phrase`${says(actor, "answer")} ${owned(target)} postcard`,
    postcardHop: (actor: Who, target: Who) =>
      phrase`${says(actor, "stamp")} ${target === null ? plain("your postcard") : phrase`a postcard for ${target}`}`,
    postcardEnd: (target: Who): ShownText =>
      target === null ? "your postcard flies home" : phrase`a postcard flies to ${target}`,
    postcardHome: (stamps: number) =>
      `your postcard is back, with ${countInWords(stamps)} ${stamps === 1 ? "stamp" : "stamps"}`,
    postcardCarried: (writer: ShownName) => phrase`you pass on ${writer}'s postcard`,
    postcardPassedOn: (carrier: ShownName) => phrase`a postcard arrives, passed on by ${carrier}`,
    postcardNamesMe: (writer: ShownName) => phrase`${writer}'s postcard mentions you`,
    "note-kept": (actor: Who, target: Who) =>
      phrase`${says(actor, "keep")} ${owned(target)} note safe`,
    checkpoint: (actor: Who, uptimeMs: number) =>
      phrase`it's official: ${actor ?? plain("your nara")} has been awake for ${plain(age(uptimeMs))}`,
    /**
     * Captions of a game. `isUser` is true if the user chose the hand, and false if the nara played
     * autonomously.
     */
    game: {
      begins: (other: ShownName, isUser: boolean) =>
        phrase`${player(isUser)} and ${other} play rock-paper-scissors…`,
      won: (other: ShownName, isUser: boolean) =>
        phrase`${plain(isUser ? "you beat" : "your nara beats")} ${other} at rock-paper-scissors`,
      lost: (other: ShownName, isUser: boolean) =>
        phrase`${other} beats ${player(isUser)} at rock-paper-scissors`,
      drawn: (other: ShownName, isUser: boolean) =>
        phrase`${player(isUser)} and ${other} draw at rock-paper-scissors`,
    },
    joinsTrend: (actor: ShownName) => phrase`${actor} tries a new look`,
    leavesTrend: (actor: ShownName) => phrase`${actor} is over that trend`,
    /** `founder` is undefined if the user's nara started the trend. */
    ownTrend: {
      start: () => "you start a style of your own",
      join: (founder?: ShownName) =>
        phrase`you copy ${founder ? phrase`${founder}'s` : plain("your own")} style`,
      leave: (founder?: ShownName) =>
        phrase`you give up ${founder ? phrase`${founder}'s` : plain("your own")} style`,
    },
    letter: (actor: Who) => phrase`${named(actor)} sends you a letter`,
    zine: (actor: Who) => phrase`${named(actor)} brings you some gossip`,
  },
  /** Captions for two or more neighbours that do the same thing at once. */
  crowds: {
    // Omit the count. It would be too low, because more neighbours greet shortly afterwards without
    // getting a scene.
    greet: (_count: number): string => "the neighbours come to see you",
    arrive: (count: number) => `${neighbours(count)} drop in`,
    leave: (count: number) => `${neighbours(count)} head off to bed`,
    answerPostcard: (count: number) => `${neighbours(count)} answer a postcard`,
    stampPostcard: (count: number) => `${neighbours(count)} stamp a postcard`,
  },
  /**
   * Speech bubbles, mostly keyed by the speaker's temperament. No line is repeated within half an
   * hour, so a nara stays silent once its list is exhausted.
   */
  spoken: {
    greeting: {
      calm: ["hello.", "good day.", "ah, company."],
      shy: ["…hi", "…hello?", "*peeks*"],
      proud: ["oh, it's you.", "i was here first.", "charmed."],
      lively: ["howdy!!", "hello hello!", "hooray!"],
    },
    answer: {
      calm: ["hm.", "afternoon. or whatever it is."],
      shy: ["…!", "…so many of you"],
      proud: ["you may stay.", "one at a time, please."],
      lively: ["hi! hi! hi!", "visitors!!"],
    },
    teased: {
      calm: ["mm-hm.", "fair.", "noted.", "was that a pebble?", "i'll mind later.", "anyway."],
      shy: ["eep!", "…you saw that?", "i am a bush", "…rude", "nobody's home", "…a bit true"],
      proud: [
        "excuse me?!",
        "it's called style.",
        "you missed.",
        "jealous.",
        "i'm keeping this pebble.",
        "my fans will hear of this.",
      ],
      lively: [
        "ha! good one",
        "again! again!",
        "it's true!!",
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
      shy: ["…psst", "…um, hi", "…it's me", "…is this a wave?", "…never mind", "…hi again"],
      proud: [
        "yes, it's me.",
        "you may wave back.",
        "behold.",
        "note the technique.",
        "you're welcome.",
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
      lively: ["a stamp!!", "i'm going to lick it!", "best day ever!"],
    },
    won: {
      calm: ["oh. i won.", "these things happen.", "good game."],
      shy: ["…sorry", "…did i win?", "…yay"],
      proud: ["naturally.", "pure skill.", "tell everyone."],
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
      calm: ["there you are.", "ah. you.", "i saved your spot."],
      shy: ["…oh! hello", "…i wasn't waiting", "…oh, good"],
      proud: ["you may admire me.", "you missed me.", "i hardly noticed."],
      lively: ["you! it's you!", "you're back!!", "hi! hi! guess what!"],
    },
    parting: {
      calm: ["chau.", "that'll do for today."],
      shy: ["…chau", "…night night"],
      proud: ["you'll miss me", "no encores."],
      lively: ["chau! chau!", "race you to bed!"],
    },
    /** Shown below the message of a postcard that the user's nara forwards. */
    writtenBy: (writer: ShownName) => `from ${writer}`,
    passedOnBy: (carrier: ShownName) => `passed on by ${carrier}`,
    rumour: (actor: ShownName, target: ShownName) => phrase`${actor} teases ${target}`,
    foldedPostcard: "Message hidden",
    gotLetter: ["a letter! for me!", "ooh, a letter", "a letter! a real one!"],
    waking: ["…what day is it?", "i was resting my eyes", "five more minutes"],
    habits: {
      doze: [
        "zzz",
        "zzz… soup… zzz",
        "not asleep. thinking",
        "one sheep. that'll do",
        "mmh. warm hill",
      ],
      hum: [
        "♪ la la la",
        "♪ dum de dum",
        "♪ something something moon",
        "how does the rest go?",
        "♪ pom pom pom",
      ],
      stretch: [
        "*yawn*",
        "nearly touched my toes",
        "that's my exercise done",
        "a bit taller now",
        "*creak*",
      ],
      "look-at-the-sky": [
        "ooh, up there",
        "that one looks like me",
        "who tidies all that?",
        "still up there. good",
        "what a lot of sky",
      ],
    },
  },
};

/** What a nara says when it teases. A joke has at most twelve words. */
export const jokes: Jokes = {
  quips,
  /**
   * Jokes for teases without a topic. The event id determines which joke is shown
   * (src/nara/events/quips.ts).
   */
  plain: [
    "i found your marbles. i'm keeping them",
    "just checking you still blush",
    "a small pebble, thrown with affection",
    "the snail beat you. it was asleep",
    "a bird asked me if you're ripe yet",
    "you waved at your reflection. twice",
    "i like your shape. is it finished?",
    "you lost a staring contest. to a potato",
    "even the moss is asking you to hurry",
    "you're my favourite. i don't get out much",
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
    "your cactus says you're too clingy",
    "you rehearsed that wobble, didn't you?",
    "your alarm clock has given up and gone fishing",
    "you planted a noodle. i admire the hope",
    "the frogs do an impression of you. it's good",
    "you hid behind a daisy. we were polite",
    "you still owe the worm a rematch",
    "someone tried to put you on toast",
    "you ironed a leaf. we all saw",
    "when you're cross, you look like a cushion",
    "you asked the river to wait a moment",
    "i aimed that pebble at your shadow. mostly",
    "your snowman was a puddle from the start",
    "you read the map upside down and arrived",
    "a hen sat on you and you said nothing",
    "you jumped for joy. nobody could tell",
  ],
};

/** How the user's nara reacts when the user pats, strokes, carries or throws it. */
export const touch = {
  /** Builds a sentence from one of the reactions below. */
  withoutName: (reaction: string) => `it ${reaction}`,
  withName: (name: ShownName, reaction: string) => phrase`${name} ${plain(reaction)}`,
  /** Reactions to a pat, keyed by personality trait. */
  pat: {
    calm: ["hums, very low.", "leans into your hand.", "doesn't even blink."],
    restless: ["jumps, then glows.", "does a little twirl.", "fizzes like soda."],
    sociable: ["wants to tell everyone.", "asks you to do that again.", "sings half a song."],
    shy: ["pretends not to have noticed.", "hides behind its own glow.", "likes it. tells no one."],
    sweet: ["gives you a long, warm look.", "thinks the world of you."],
    contrary: ["allows it. just this once.", "has an opinion about your hands."],
  },
  stroke: {
    calm: ["hums so low the windows join in.", "was never in a hurry. even less so now."],
    shy: ["pretends not to like it. please go on.", "glows, and hopes nobody saw."],
    proud: ["allows it. a little to the left.", "was going to ask for that. later."],
    lively: ["fizzes like soda.", "tickles you back. somehow."],
  },
  carry: {
    calm: ["lets itself be carried, like a cloud.", "sits where you put it. good spot."],
    shy: ["holds on tight.", "checks its house is still there."],
    proud: ["would rather walk.", "thanks you for the lift. coldly."],
    lively: ["kicks. with what?", "wants to sit on the moon next."],
  },
  throw: {
    calm: ["enjoyed the view.", "didn't spill a drop of tea."],
    shy: ["would like to be a stone for a while.", "didn't scream. much."],
    proud: ["landed on its feet. it has no feet.", "meant to do that."],
    lively: ["again! again!", "saw its own roof! it needs paint!"],
  },
};
