import type { Personality } from "../../nara/view/view.ts";
import { keepsSocial, remembersPostcards } from "../../worker/protocol.ts";

/**
 * My nara guesses the opinions of others from its own memories. The guess is much too low if its
 * personality ignores postcards, or the usual teases, which have the reason "random".
 */
export const canGuessOpinions = (personality: Personality): boolean =>
  remembersPostcards(personality) && keepsSocial(personality, "tease", "random");
