/** The order of the ladder, and which sentences describe it. */

import type { Catalogue } from "../../../../locales/catalogue.ts";
import { withSign } from "../../../../locales/formats.ts";
import type { CloutChange, CloutStep, CloutView, Personality } from "../../../../nara/view/view.ts";
import { keepsSocial } from "../../../../worker/protocol.ts";

/** Whose opinion the ladder shows. */
export type Judge = "mine" | "neighbours";

/** The steps with their place, the highest first. Points that look the same share a place. */
export const placesFor = (
  steps: readonly CloutStep[],
  pointsOf: (step: CloutStep) => number,
): ReadonlyMap<string, number> => {
  const inOrder = [...steps].sort((one, other) => pointsOf(other) - pointsOf(one));
  const shown = inOrder.map((step) => withSign(pointsOf(step)));
  return new Map(inOrder.map((step) => [step.name, shown.indexOf(withSign(pointsOf(step))) + 1]));
};

/**
 * Places up in the last hour, negative for down. Only naras that had clout before, and whose own
 * points have changed, have moved.
 */
export const movesOf = (steps: readonly CloutStep[]): ReadonlyMap<string, number> => {
  const now = placesFor(steps, (step) => step.points);
  const before = placesFor(steps, (step) => step.pointsBefore);
  return new Map(
    steps
      .filter(
        ({ points, pointsBefore }) => !["0", withSign(points)].includes(withSign(pointsBefore)),
      )
      .map(({ name }) => [name, (before.get(name) ?? 0) - (now.get(name) ?? 0)]),
  );
};

export const pointsFor =
  (judge: Judge) =>
  ({ points, byNeighbours }: CloutStep): number =>
    judge === "mine" ? points : byNeighbours;

/** Whether anybody has clout. The order of naras without clout means nothing. */
export const hasClout = (points: readonly number[]): boolean =>
  points.some((one) => withSign(one) !== "0");

/** What the first three wear on the ladder; "" for the others, and for naras that have won no clout. */
export const medalFor = (place: number, points: number): string =>
  withSign(points).startsWith("+") ? (["🥇", "🥈", "🥉"][place - 1] ?? "") : "";

/** How often and when. Reports are counted as such, because one postcard has many witnesses. */
export const whenText = (
  texts: Catalogue["clout"],
  { times, isReport }: Pick<CloutChange, "times" | "isReport">,
  ago: string,
): string => (isReport && times > 1 ? texts.reportedWhen : texts.changedWhen)(times, ago);

/** Whether my nara liked it. "" if it does not matter. @param isOwn my nara did it itself. */
export const tasteText = (
  { taste }: Catalogue["clout"],
  { isMatterOfTaste, points }: CloutChange,
  isOwn: boolean,
): string => {
  if (!isMatterOfTaste) return "";
  if (isOwn) return points > 0 ? taste.proud : taste.sorry;
  return points > 0 ? taste.liked : taste.disliked;
};

/** Leaves out my nara if it cannot guess what its neighbours think, because it would seem to be last. */
export const shownSteps = (
  { steps, isRoughGuess }: CloutView,
  myName: string,
  judge: Judge,
): readonly CloutStep[] =>
  judge === "neighbours" && isRoughGuess ? steps.filter(({ name }) => name !== myName) : steps;

export const hasGuesses = ({ opinionsOfMe }: CloutView): boolean =>
  opinionsOfMe.some(({ isGuess }) => isGuess);

/** How my nara knows what its neighbours think. */
export const sourceText = (texts: Catalogue["clout"], { opinionsOfMe }: CloutView): string => {
  const answers = opinionsOfMe.filter(({ isGuess }) => !isGuess).length;
  return answers === 0 ? texts.estimated : texts.asked(answers, opinionsOfMe.length - answers);
};

/** Where my nara is, in one sentence for each opinion. */
export const ownPlaceText = (
  texts: Catalogue["clout"],
  clout: CloutView,
  myName: string,
  judge: Judge,
): string => {
  const { steps, opinionsOfMe, isRoughGuess } = clout;
  if (judge === "neighbours" && opinionsOfMe.length === 0) return texts.nobodyToAsk;
  if (judge === "neighbours" && isRoughGuess) return texts.roughGuess;
  if (!hasClout(steps.map(pointsFor(judge)))) return texts.nobodyHasClout;
  const source = judge === "neighbours" && hasGuesses(clout) ? "guessed" : judge;
  const own = steps.filter(({ name }) => name === myName).map(pointsFor(judge));
  // A place without clout only tells how many others have won some.
  if (!hasClout(own)) return texts.noOpinion[source];
  const places = placesFor(steps, pointsFor(judge));
  const place = places.get(myName) ?? steps.length;
  const text = texts.ownPlace[source](place, steps.length);
  const isShared = [...places.values()].filter((one) => one === place).length > 1;
  return isShared ? `${text} ${texts.sharesPlace}` : text;
};

/** Which teases bring no clout, because my nara ignores them; "" if it ignores none. */
export const ignoredTeasesText = (texts: Catalogue["clout"], personality: Personality): string => {
  const keeps = (reason: string): boolean => keepsSocial(personality, "tease", reason);
  // Only very chill naras ignore this reason, and they ignore nearly all others too.
  if (!keeps("nice-number")) return texts.ignoresMostTeases;
  if (!keeps("random")) return texts.ignoresUsualTeases;
  return keeps("trend-abandon") ? "" : texts.ignoresSomeTeases;
};

/**
 * The neighbours that like my nara most and least. A neighbour is left out if the next one has the same
 * rounded points.
 *
 * @param opinions the highest first
 */
export const fansOf = (opinions: CloutView["opinionsOfMe"]) =>
  (["likesMost", "likesLeast"] as const).flatMap((label) => {
    const [first, next] = label === "likesMost" ? opinions : opinions.toReversed();
    const leads = first && next && withSign(first.points) !== withSign(next.points);
    return leads ? [{ ...first, label }] : [];
  });
