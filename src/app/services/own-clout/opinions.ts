/**
 * What this nara knows about opinions: the clout that one nara (the giver) gives another (the
 * subject). An opinion depends on the giver's secret soul and on its own ledger, so only the giver
 * can compute it exactly. Every value therefore comes with its basis.
 */
import { msOf, secondsOf } from "../../../nara/base/nanoseconds.ts";
import { english } from "../../../nara/base/texts.ts";
import { isSighting } from "../../../nara/events/social.ts";
import { describeEvent, mentionsOf, type SyncEvent } from "../../../nara/events/sync-event.ts";
import type { Personality } from "../../../nara/identity/appearance.ts";
import { type GoNaraEvidence, looksLikeGoNara } from "../../../nara/life/go-naras.ts";
import { maxScores } from "../../../nara/mesh/endpoints/resident-endpoints.ts";
import { hasSentStatus, isOnline } from "../../../nara/neighbours/neighbour.ts";
import {
  agedWeight,
  basePoints,
  type CloutGroup,
  dependsOnResonance,
  expectedPoints,
  freshWeight,
  halfLifeS,
  type TypeAndReason,
} from "../../../nara/projections/clout.ts";
import type { ReaderDeps } from "../../../nara/runtime/service.ts";
import { storesPostcards, storesSocial } from "../../../nara/trust/personality-filter.ts";
import type { CloutReport } from "./clout-reports.ts";

type OpinionDeps = ReaderDeps<"clock" | "ledger" | "neighbours" | "personality" | "projections"> &
  GoNaraEvidence;

/**
 * | basis | the giver | its values |
 * |---|---|---|
 * | `own` | is this nara | exact |
 * | `reported` | is a bootstrap peer that has responded | exact |
 * | `estimated` | is any other online neighbour | from its personality and this nara's events |
 * | `silent` | is a bootstrap peer that has not responded | none |
 * | `away` | is not online | none |
 * | `unknown` | has sent no personality | none |
 */
type OpinionGiver = {
  readonly name: string;
  readonly personality: Personality | undefined;
  /** A Go nara stores the events of zines and syncs whatever its personality. */
  readonly isGoNara?: boolean;
} & (
  | { readonly basis: "reported"; readonly scores: ReadonlyMap<string, number> }
  | { readonly basis: "own" | "estimated" | "silent" | "away" | "unknown" }
);

/** What earns clout. `kept-note` is a stored stash, and `news` covers all other events. */
export const cloutTopics = ["postcard", "tease", "kept-note", "news"] as const;
export type CloutTopic = (typeof cloutTopics)[number];

/** A neighbour's opinion of this nara, and what this nara's events suggest about the reasons. */
export interface CloutOpinion {
  readonly name: string;
  readonly points: number;
  readonly isGuess: boolean;
  /** The points that the neighbour's personality would give for this nara's events. */
  readonly expected: number;
  /** The topic that earns most of the expected points. */
  readonly topTopic: CloutTopic;
  /** The topic that earns the most with other naras, if the neighbour discards its events. */
  readonly ignores: CloutTopic | undefined;
}

export type OpinionExplanation = ReturnType<typeof explainOpinion>;

/** The maximum number of events that an explanation lists. */
const maxEvents = 40;

export function giverOf(
  name: string,
  report: CloutReport | undefined,
  nara: OpinionDeps,
): OpinionGiver {
  const own = nara.personality;
  if (name === nara.me.name) return { name, personality: own, basis: "own" };
  const neighbour = nara.neighbours().find((known) => known.name === name);
  const personality =
    neighbour && hasSentStatus(neighbour) ? neighbour.status.personality : undefined;
  if (!neighbour || !isOnline(neighbour)) return { name, personality, basis: "away" };
  if (report === "silent") return { name, personality, basis: "silent" };
  if (report) return { name, personality, basis: "reported", scores: report };
  if (personality === undefined) return { name, personality, basis: "unknown" };
  return { name, personality, basis: "estimated", isGoNara: looksLikeGoNara(nara, neighbour) };
}

/** Returns the clout that the giver gives the subject, or undefined if it is not known. */
export function pointsFrom(
  giver: OpinionGiver,
  subject: string,
  nara: OpinionDeps,
): number | undefined {
  const { clout } = nara.projections;
  const nowS = secondsOf(nara.clock.nowNs());
  switch (giver.basis) {
    case "own":
      return clout.scoreOf(subject, nowS);
    case "reported": {
      // A long report is truncated, except for the score of the requester.
      const isComplete = giver.scores.size < maxScores || subject === nara.me.name;
      return giver.scores.get(subject) ?? (isComplete ? 0 : undefined);
    }
    case "estimated":
      return estimate(clout.groupsOf(subject), giver, nowS);
    default:
      return undefined;
  }
}

/** Returns the known opinions of this nara, highest first. */
export function opinionsOfMe(
  givers: readonly OpinionGiver[],
  nara: OpinionDeps,
): readonly CloutOpinion[] {
  const nowS = secondsOf(nara.clock.nowNs());
  const groups = nara.projections.clout.groupsOf(nara.me.name);
  const main = largestTopic(groups, (group) => expectedPoints(group, nara.personality, nowS));
  // Without postcards or ordinary teases, estimates are far too low to be ranked among reports.
  const own = nara.personality;
  const ranksEstimates = storesPostcards(own) && storesSocial(own, "tease", "random");
  return givers
    .filter(({ basis }) => basis !== "estimated" || ranksEstimates)
    .flatMap((giver) => {
      const points = pointsFrom(giver, nara.me.name, nara);
      if (points === undefined) return [];
      const valued = largestTopic(groups, (group) => estimate([group], giver, nowS));
      return {
        name: giver.name,
        points,
        isGuess: giver.basis === "estimated",
        expected: estimate(groups, giver, nowS),
        topTopic: valued?.topic ?? "news",
        ignores: main?.groups.every((group) => discards(giver, group)) ? main.topic : undefined,
      };
    })
    .sort((a, b) => b.points - a.points);
}

/**
 * Returns an opinion with this nara's newest events about the subject, as the giver weighs them.
 * The weights are exact if the giver is this nara, and expected values otherwise.
 */
export function explainOpinion(giver: OpinionGiver, subject: string, nara: OpinionDeps) {
  const {
    ledger,
    projections: { clout },
  } = nara;
  const { basis, personality } = giver;
  const nowS = secondsOf(nara.clock.nowNs());
  const groups = clout.groupsOf(subject);
  const eventCount = groups.reduce((sum, { timesS }) => sum + timesS.length, 0);
  const weigh = (event: SyncEvent) => {
    if (event.kind !== "social") return [];
    const { id, payload, tsNs } = event;
    const isProven = ledger.trustOf(id)?.proof === "proven";
    const fresh = personality ? freshWeight(payload, personality) : 1;
    return {
      id,
      atMs: msOf(tsNs),
      /** Undefined for hearsay, because the text would name an unproven author. */
      text: isProven ? describeEvent(event, english).text : undefined,
      /** Tells apart the reports of several naras about the same occurrence. */
      witness: isProven && isSighting(payload) ? payload.actor : undefined,
      names: isProven ? mentionsOf(event) : [],
      isMatterOfTaste: dependsOnResonance(payload.type),
      /** The points before personality and age. */
      base: basePoints(payload),
      /** The share of its weight that the event still has. */
      decay: personality
        ? agedWeight(fresh, nowS - secondsOf(tsNs), halfLifeS(personality)) / fresh
        : 1,
      points:
        basis === "own"
          ? (clout.contributionOf(event, nowS)?.points ?? 0)
          : estimate([{ ...payload, timesS: [secondsOf(tsNs)] }], giver, nowS),
    };
  };
  const newest = ledger.newest(
    Math.min(maxEvents, eventCount),
    (event) => clout.contributionOf(event, nowS)?.name === subject,
    { named: (name) => name === subject },
  );
  return {
    basis,
    points: pointsFrom(giver, subject, nara),
    /** Undefined if the giver's personality is unknown. The weights then mean nothing. */
    traits: personality && { ...personality, halfLifeS: halfLifeS(personality) },
    /** The number and the points of all events that this nara knows, listed or not. */
    eventCount,
    eventPoints: basis === "own" ? clout.scoreOf(subject, nowS) : estimate(groups, giver, nowS),
    events: newest.flatMap(weigh),
  };
}

const topicsByReason: ReadonlyMap<string, CloutTopic> = new Map([
  ["journey-pass", "postcard"],
  ["journey-complete", "postcard"],
  ["stash-stored", "kept-note"],
]);

export const topicOf = ({ type, reason }: TypeAndReason): CloutTopic =>
  type === "tease" ? "tease" : (topicsByReason.get(reason) ?? "news");

const discards = (
  { personality, isGoNara }: OpinionGiver,
  { type, reason }: TypeAndReason,
): boolean => personality !== undefined && !isGoNara && !storesSocial(personality, type, reason);

function estimate(groups: readonly CloutGroup[], giver: OpinionGiver, nowS: number): number {
  const { personality } = giver;
  if (personality === undefined) return 0;
  return groups
    .filter((group) => !discards(giver, group))
    .reduce((sum, group) => sum + expectedPoints(group, personality, nowS), 0);
}

/** Returns the topic whose groups have the most points together, if any has positive points. */
const largestTopic = (all: readonly CloutGroup[], pointsOf: (group: CloutGroup) => number) =>
  cloutTopics
    .map((topic) => {
      const groups = all.filter((group) => topicOf(group) === topic);
      return { topic, groups, points: groups.reduce((sum, group) => sum + pointsOf(group), 0) };
    })
    .filter(({ points }) => points > 0)
    .sort((a, b) => b.points - a.points)[0];
