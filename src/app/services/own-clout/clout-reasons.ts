/** The vocabulary in which every screen explains clout: a few reasons, and one main cause. */

import type { Personality } from "../../../nara/base/appearance.ts";
import type { TypeAndReason } from "../../../nara/projections/clout-groups.ts";
import { type CloutSource, sumPoints } from "../../../nara/projections/clout-limits.ts";
import { tenthsOf } from "../../base/rounding.ts";
import type { BlindSpot } from "./blind-spots.ts";

/** What changes clout. `kept-note` is a stored stash, and `news` covers all other events. */
export const cloutTopics = ["postcard", "lost-postcard", "tease", "kept-note", "news"] as const;
export type CloutTopic = (typeof cloutTopics)[number];

/** A limit on the clout from visitors (nara/projections/clout-limits.ts). */
export interface CloutLimit {
  readonly source: Exclude<CloutSource, "trusted">;
  readonly effect: "gain" | "loss";
  /** The most that such events can add or take. */
  readonly points: number;
}

/** One term of an opinion. */
export interface CloutReason {
  /** `unseen` is the part of a reported opinion that this nara's events do not account for. */
  readonly topic: CloutTopic | "unseen";
  readonly points: number;
  /** The trait because of which the giver discards all of these events. */
  readonly objection?: keyof Personality | undefined;
  /** What may be behind `unseen`: topics that the giver counts, but this nara ignores. */
  readonly blindSpot?: BlindSpot | undefined;
}

export const cloutCauses = [
  ...cloutTopics,
  "bad-tease",
  "bad-news",
  "unseen",
  "ignored",
  "balanced",
  "nothing",
] as const;
export type CloutCause = (typeof cloutCauses)[number];

const topicsOfEvents: ReadonlyMap<string, CloutTopic> = new Map([
  ["observation journey-pass", "postcard"],
  ["observation journey-complete", "postcard"],
  ["observation journey-timeout", "lost-postcard"],
  ["service stash-stored", "kept-note"],
]);

export const topicOf = ({ type, reason }: TypeAndReason): CloutTopic =>
  type === "tease" ? "tease" : (topicsOfEvents.get(`${type} ${reason}`) ?? "news");

/** Returns what pulls an opinion furthest in its direction, or why the opinion is zero. */
export function findMainCause(reasons: readonly CloutReason[]): CloutCause {
  const total = sumPoints(reasons);
  const [main] = reasons.toSorted((a, b) => total * (b.points - a.points));
  const counted = reasons.filter(({ points }) => tenthsOf(points) !== 0).map(({ topic }) => topic);
  if (main === undefined || tenthsOf(total) === 0) {
    if (reasons.some(({ objection }) => objection) && counted.length === 0) return "ignored";
    // The giver may simply not have heard of the events, which is no balance of good and bad.
    if (counted.includes("unseen")) return "unseen";
    return counted.length > 1 ? "balanced" : "nothing";
  }
  if (total > 0) return main.topic;
  return main.topic === "tease" || main.topic === "news" ? `bad-${main.topic}` : main.topic;
}
