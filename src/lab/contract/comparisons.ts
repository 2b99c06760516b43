/** The figures that derive from a snapshot. */
import {
  type BeliefQuestion,
  type EventFate,
  type HeldBelief,
  type NaraTruth,
  uptimeToleranceS,
} from "./snapshot.ts";

/** Returns how many naras hold the event after each of its fates. */
export function countHolders(fates: readonly EventFate[]) {
  const holders = new Set<string>();
  return fates.map(({ atMs, nara, type }) => {
    if (type === "stored") holders.add(nara);
    else holders.delete(nara);
    return { atMs, count: holders.size };
  });
}

/** Returns undefined if there is nothing to compare: no belief or, for clout, no truth. */
export function judgeBelief(
  question: BeliefQuestion,
  belief: HeldBelief,
  truth: Pick<NaraTruth, "state" | "restarts" | "uptimeS">,
): "right" | "wrong" | undefined {
  const value = belief[question];
  if (question === "clout" || value === undefined) return undefined;
  const isRight = {
    online: (value === "ONLINE") === (truth.state === "running"),
    restarts: value === truth.restarts,
    uptimeS: Math.abs(Number(value) - truth.uptimeS) <= uptimeToleranceS,
  };
  return isRight[question] ? "right" : "wrong";
}
