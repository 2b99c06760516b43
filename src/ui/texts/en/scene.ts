/** What happens on the first screen, and what the naras say there. */
import { commonTexts } from "./common.ts";

/** The name of a nara. Null for my own nara, which is "you". */
export type Who = string | null;

interface Roles {
  readonly actor: Who;
  readonly target: Who;
  /** Of a postcard. */
  readonly stamps: number;
}

const { countInWords } = commonTexts;
const named = (who: Who): string => who ?? "you";
const says = (who: Who, verb: string): string => (who === null ? `you ${verb}` : `${who} ${verb}s`);
const owned = (who: Who): string => (who === null ? "your" : `${who}'s`);
const neighbours = (count: number): string => `${countInWords(count)} neighbours`;

export const sceneTexts = {
  topic: "scene" as const,
  introduction: "This is your nara. Touch it.",
  whatIsNara: "What is a nara?",
  offline: "Your nara stays at home.",
  noNews: "Looking for neighbours…",
  hill: "On the hill",
  onHill: (name: string) => `${name}, on the hill`,
  /** At most ten words, in the present tense. */
  sentences: {
    greets: ({ actor }) => `${says(actor, "say")} howdy`,
    arrives: ({ actor }) => `${says(actor, "come")} online`,
    leaves: ({ actor }) => `${named(actor)} says chau and leaves`,
    teases: ({ actor, target }) => `${says(actor, "tease")} ${named(target)}`,
    waves: ({ actor, target }) => `${says(actor, "wave")} at ${named(target)}`,
    answersPostcard: ({ actor, target }) => `${says(actor, "answer")} ${owned(target)} postcard`,
    stampsPostcard: ({ actor, target }) => `${says(actor, "stamp")} ${owned(target)} postcard`,
    postcardReturns: ({ target }) => `${owned(target)} postcard is home again`,
    myPostcardReturns: ({ stamps }) =>
      `your postcard is home, with ${countInWords(stamps)} ${stamps === 1 ? "stamp" : "stamps"}`,
    postcardPassesMe: ({ actor }) => `you stamp ${owned(actor)} postcard`,
    keepsNote: ({ actor, target }) => `${says(actor, "keep")} a secret note of ${named(target)}`,
    wakes: ({ target }) => `${says(target, "wake")} up from a nap`,
    isMissing: ({ target }) => `nobody has heard of ${named(target)} for a while`,
    checkpoint: ({ target }) =>
      `the neighbours agree how old ${target === null ? "you are" : `${target} is`}`,
    gameWon: ({ actor }) => `you beat ${named(actor)}`,
    gameLost: ({ actor }) => `${says(actor, "beat")} you at rock-paper-scissors`,
    gameDrawn: ({ actor }) => `you and ${named(actor)} think alike`,
    joinsTrend: ({ actor }) => `${says(actor, "follow")} a new fashion`,
    leavesTrend: ({ actor }) => `${says(actor, "leave")} the fashion to others`,
    bringsZine: ({ actor }) => `${named(actor)} tells you what it has heard`,
  } satisfies Readonly<Record<string, (roles: Roles) => string>>,
  /** Two or more neighbours do the same. */
  crowds: {
    greet: (count: number) => `${neighbours(count)} come to see you`,
    arrive: (count: number) => `${neighbours(count)} come online`,
    leave: (count: number) => `${neighbours(count)} say chau and leave`,
    answerPostcard: (count: number) => `${neighbours(count)} answer a postcard`,
    stampPostcard: (count: number) => `${neighbours(count)} stamp a postcard`,
    joinTrend: (count: number) => `${neighbours(count)} follow a new fashion`,
  },
  /** What naras say in scenes. They have no faces, so a word or two show their character. */
  spoken: {
    greeting: { calm: "hello.", shy: "…hi", proud: "so this is you.", lively: "howdy!!" },
    answer: { calm: "hm.", shy: "…!", proud: "you may stay.", lively: "hi! hi! hi!" },
    teased: { calm: "mm-hm.", shy: "eep!", proud: "excuse me?!", lively: "ha! good one" },
    return: {
      calm: "there you are.",
      shy: "…you came back",
      proud: "finally.",
      lively: "you! it is you!",
    },
    parting: { calm: "chau.", shy: "…chau", proud: "you will miss me", lively: "chau! chau!" },
    waking: "…what day is it?",
  },
};
