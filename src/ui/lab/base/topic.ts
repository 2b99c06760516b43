import type { GuideState, RunSnapshot, Topic } from "../../../lab/contract/snapshot.ts";

/** Returns the guide while it decides what the page shows, and undefined while the user does. */
export const leadingGuide = ({ guide }: RunSnapshot): GuideState | undefined =>
  guide?.phase === "abandoned" ? undefined : guide;

/** Returns what the map and the panel beside it are about. */
export function topicOf(run: RunSnapshot): Topic | "chaos" {
  const showsChaos = run.chaos && (run.nowMs < run.chaos.healsAtMs || !run.spread);
  return leadingGuide(run)?.topic ?? (showsChaos ? "chaos" : run.spread ? "spread" : "memory");
}
