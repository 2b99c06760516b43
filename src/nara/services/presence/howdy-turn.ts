/**
 * When a nara answers a hey_there, and whether it has to. Each nara draws its turn at random:
 *
 * | turn | number of naras | answers | stays silent if it has received |
 * |---|---|---|---|
 * | first | about 4 | within 0.5 s | – |
 * | volunteer | about 11 | within 3 s | 9 howdys |
 * | reserve | all others | after 3 s to 6 s | 3 howdys |
 *
 * Without this rule, hundreds of naras would answer before they receive the howdys of the others.
 * If nobody answered first, ten invented naras could silence all others by answering every
 * hey_there.
 *
 * When messages arrive late, naras do not receive each other's howdys in time. Then there are only
 * about 2 volunteers and about 6 naras in reserve, and the reserve waits for the late messages.
 *
 * A nara that has just started does not know how many are online, and chance would sometimes choose
 * too many of a crowd. So its rank is the number of hey_theres between its own and the one to answer.
 * Each rank then belongs to exactly one nara. The first nine volunteer. When messages arrive late, only
 * seven do, because naras without this delay have already answered from the reserve.
 * (docs/reference/protocol/presence-and-life.md §2, Howdy; docs/explanation/scale.md)
 */

import type { Random } from "../../base/ports.ts";

interface AnswerTurn {
  readonly delayMs: number;
  /** This many howdys of others make the answer unnecessary. With 0, the nara does not answer. */
  readonly enough: number;
}

export interface AnswerSituation {
  /** Number of naras that could answer, this one included. */
  readonly onlineCount: number;
  /** Only for a nara that has just started: the hey_theres between its own and this one. */
  readonly heyTheresBetween?: number | undefined;
  /** Age by the clock of its author. If that clock is wrong, fewer naras answer. */
  readonly ageMs: number;
}

/** Howdys that answer one hey_there (docs/reference/protocol/presence-and-life.md §2). */
export const enoughHowdys = 10;
/** Longest wait of a volunteer (docs/reference/protocol/presence-and-life.md §2). */
export const maxAnswerDelayMs = 3_000;
/** About this many naras answer first or volunteer. If no more are online, all of them do. */
export const volunteerCount = 15;
/** When a volunteer has received nine howdys, the tenth is usually on its way. */
const enoughForVolunteers = enoughHowdys - 1;
/** About this many answer first. In a small village, half of all naras do. */
const firstCount = 4;
/** The first ones have answered after this time. */
const firstDelayMs = 500;
/** The reserve answers if there are fewer howdys than this. */
export const tooFewHowdys = 3;
/** With a longer delay, a third of the volunteers would answer before they receive a howdy. */
const longDelayMs = 500;
/** Number of volunteers, and of naras in reserve, while messages take longer than that. */
const volunteerCountWhenLate = 6;
/** The same for naras that have just started. All seven residents of a new server still answer. */
const newVolunteerCountWhenLate = 7;
/**
 * The reserve waits no longer than this for late howdys, because a hey_there is forgotten after 30
 * s.
 */
const maxWaitForLateMs = 20_000;

/**
 * Howdys that all naras together send in one minute, about 2.7 MB. If hundreds of naras restart at
 * the same time, each still gets an answer. Thousands of invented names cannot cause more traffic.
 */
const answersOfAllPerMinute = 900;
/** The limit for one nara in a small village. */
const maxAnswersPerMinute = 60;

/** Howdys that one of `onlineCount` naras may send in a minute. It is at least one. */
export const answersPerMinute = (onlineCount: number): number =>
  Math.min(maxAnswersPerMinute, Math.max(1, answersOfAllPerMinute / onlineCount));

export const drawDelayMs = (random: Pick<Random, "fraction">): number =>
  random.fraction() * maxAnswerDelayMs;

export function drawTurn(
  { onlineCount, heyTheresBetween, ageMs }: AnswerSituation,
  random: Pick<Random, "fraction">,
): AnswerTurn {
  const moment = random.fraction();
  const isNewHere = heyTheresBetween !== undefined;
  // About n of all naras have a rank below n.
  const rank = heyTheresBetween ?? random.fraction() * onlineCount;
  const half = onlineCount <= volunteerCount ? onlineCount / 2 : 0;
  if (!isNewHere && rank < Math.max(firstCount, half)) {
    return { delayMs: moment * firstDelayMs, enough: Number.POSITIVE_INFINITY };
  }
  const isLate = ageMs > longDelayMs;
  const volunteersByChance = isLate ? volunteerCountWhenLate : volunteerCount;
  const volunteersByOrder = isLate ? newVolunteerCountWhenLate : enoughForVolunteers;
  const volunteers = isNewHere ? volunteersByOrder : volunteersByChance;
  if (rank < volunteers) {
    const delayMs = firstDelayMs + moment * (maxAnswerDelayMs - firstDelayMs);
    return { delayMs, enough: enoughForVolunteers };
  }
  const delayMs = (1 + moment) * maxAnswerDelayMs;
  if (!isLate) return { delayMs, enough: tooFewHowdys };
  const isInReserve = !isNewHere && rank < 2 * volunteers;
  return {
    delayMs: delayMs + Math.min(ageMs, maxWaitForLateMs),
    enough: isInReserve ? tooFewHowdys : 0,
  };
}
