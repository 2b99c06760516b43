/** The order of the ladder, and which sentences describe it. */
import type { CloutChange, CloutStep, CloutView } from "../../nara/view/view.ts";
import { withSign } from "../texts/amounts.ts";
import type { cloutTexts } from "../texts/en/clout.ts";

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
  texts: typeof cloutTexts,
  { times, isReport }: Pick<CloutChange, "times" | "isReport">,
  ago: string,
): string => (isReport && times > 1 ? texts.reportedWhen : texts.changedWhen)(times, ago);

/** Whether my nara liked it. "" if it does not matter. @param isOwn my nara did it itself. */
export const tasteText = (
  { taste }: typeof cloutTexts,
  { isMatterOfTaste, points }: CloutChange,
  isOwn: boolean,
): string => {
  if (!isMatterOfTaste) return "";
  if (isOwn) return points > 0 ? taste.proud : taste.sorry;
  return points > 0 ? taste.liked : taste.disliked;
};

/** Where my nara is, in one sentence for each opinion. */
export const ownPlaceText = (
  texts: typeof cloutTexts,
  { steps, opinionsOfMe }: CloutView,
  myName: string,
  judge: Judge,
): string => {
  if (judge === "neighbours" && opinionsOfMe.length === 0) return texts.nobodyToAsk;
  if (!hasClout(steps.map(pointsFor(judge)))) return texts.nobodyHasClout;
  const place = placesFor(steps, pointsFor(judge)).get(myName) ?? steps.length;
  const own = steps.filter(({ name }) => name === myName).map(pointsFor(judge));
  // A first place without clout only means that nobody has won any.
  if (place === 1 && !hasClout(own)) return texts.noOpinion[judge];
  return texts.ownPlace[judge](place, steps.length);
};
