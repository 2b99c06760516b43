/**
 * What this nara knows about opinions: the clout that one nara (the giver) gives another (the
 * subject). An opinion depends on the giver's secret soul and on its own ledger, so only the giver
 * can compute it exactly. Every value therefore comes with its basis.
 */

import { clamp } from "../../../nara/base/clamp.ts";
import { msOf, secondsOf } from "../../../nara/base/nanoseconds.ts";
import { factsOf } from "../../../nara/events/event-facts.ts";
import type { SyncEvent, SyncEventOf } from "../../../nara/events/sync-event.ts";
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
import { storesPostcards } from "../../../nara/trust/personality-filter.ts";
import { activityOf } from "../../activity/event-activity.ts";
import { findJourneys } from "../../activity/journeys.ts";
import { tenthsOf } from "../../base/rounding.ts";
import { type BlindSpot, findIgnoringTrait, listBlindSpots } from "./blind-spots.ts";
import {
  type CloutCause,
  type CloutReason,
  cloutTopics,
  findMainCause,
  sumPoints,
  topicOf,
} from "./clout-reasons.ts";
import type { CloutReport } from "./clout-reports.ts";

type OpinionDeps = ReaderDeps<
  "clock" | "ignoredEvents" | "ledger" | "neighbours" | "personality" | "projections"
> &
  GoNaraEvidence;

/**
 * | basis | the giver | its values |
 * |---|---|---|
 * | `own` | is this nara | exact |
 * | `catching-up` | is this nara, which has yet to fetch the events from before its start | none |
 * | `reported` | is a bootstrap peer that has responded | exact |
 * | `estimated` | is any other online neighbour | from its personality and this nara's events |
 * | `silent` | is a bootstrap peer that has not responded | none |
 * | `away` | is not online | none |
 * | `unknown` | has sent no personality | none |
 */
export type OpinionGiver = {
  readonly name: string;
  readonly personality: Personality | undefined;
  /** A Go nara stores the events of zines and syncs whatever its personality. */
  readonly isGoNara?: boolean;
  /** The user's nara. Most of what costs it clout is automatic, so it is never shown below zero. */
  readonly excusedName?: string | undefined;
} & (
  | { readonly basis: "reported"; readonly scores: ReadonlyMap<string, number> }
  | {
      readonly basis: "own";
      /** When its opinion of itself was counted, in Unix seconds. The default is now. */
      readonly selfCountedAtS?: number | undefined;
    }
  | { readonly basis: "catching-up" }
  | { readonly basis: "estimated" | "silent" | "away" | "unknown" }
);

/** The summary of an opinion. */
export interface CloutOpinion {
  /** The giver. */
  readonly name: string;
  readonly points: number;
  readonly isGuess: boolean;
  /** Certain only if the giver is this nara. */
  readonly cause: CloutCause;
  /** A topic whose events the giver discards. */
  readonly ignores: CloutReason["topic"] | undefined;
  /** This nara's blind spot, if it may hide the reason for the opinion. */
  readonly blindSpot?: BlindSpot | undefined;
}

export type OpinionExplanation = ReturnType<typeof explainOpinion>;

/** The maximum number of events that an explanation lists. */
const maxEvents = 40;
/** A smaller difference between two opinions is not worth pointing out. */
const minContrastPoints = 0.5;

export function giverOf(
  name: string,
  cloutReport: CloutReport | undefined,
  nara: OpinionDeps,
): Exclude<OpinionGiver, { basis: "catching-up" }> {
  const own = nara.personality;
  if (name === nara.me.name) return { name, personality: own, basis: "own" };
  const neighbour = nara.neighbours().find((known) => known.name === name);
  const personality =
    neighbour && hasSentStatus(neighbour) ? neighbour.status.personality : undefined;
  if (!neighbour || !isOnline(neighbour)) return { name, personality, basis: "away" };
  if (cloutReport === "silent") return { name, personality, basis: "silent" };
  if (cloutReport) return { name, personality, basis: "reported", scores: cloutReport };
  if (personality === undefined) return { name, personality, basis: "unknown" };
  return { name, personality, basis: "estimated", isGoNara: looksLikeGoNara(nara, neighbour) };
}

/** Returns the clout that the giver gives the subject, or undefined if it is not known. */
export function pointsFrom(
  giver: OpinionGiver,
  subject: string,
  nara: OpinionDeps,
): number | undefined {
  const points = formulaPointsFrom(giver, subject, nara);
  return points !== undefined && subject === giver.excusedName ? Math.max(0, points) : points;
}

/** Like `pointsFrom`, but by the protocol's formula alone. */
function formulaPointsFrom(
  giver: OpinionGiver,
  subject: string,
  nara: OpinionDeps,
): number | undefined {
  const { clout } = nara.projections;
  const nowS = countedAtS(giver, subject, nara);
  switch (giver.basis) {
    case "own":
      return clout.scoreOf(subject, nowS);
    case "reported": {
      // A long clout report is truncated, except for the score of the requester.
      const isComplete = giver.scores.size < maxScores || subject === nara.me.name;
      return giver.scores.get(subject) ?? (isComplete ? 0 : undefined);
    }
    case "estimated":
      return estimate(groupsAbout(subject, nara), giver, nowS);
    default:
      return undefined;
  }
}

const countedAtS = (giver: OpinionGiver, subject: string, { me, clock }: OpinionDeps): number =>
  (giver.basis === "own" && subject === me.name ? giver.selfCountedAtS : undefined) ??
  secondsOf(clock.nowNs());

/** Returns the ignored events that would count for the subject in the eyes of other naras. */
const ignoredAbout = (subject: string, { ignoredEvents }: OpinionDeps) =>
  ignoredEvents
    .all()
    .flatMap((event) => (event.kind === "social" && event.payload.actor === subject ? event : []));

const toGroup = ({ payload: { type, reason }, tsNs }: SyncEventOf<"social">): CloutGroup => ({
  type,
  reason,
  timesS: [secondsOf(tsNs)],
});

/** Returns all known events that can affect the subject's clout. */
const groupsAbout = (subject: string, nara: OpinionDeps): readonly CloutGroup[] => [
  ...nara.projections.clout.groupsOf(subject),
  ...ignoredAbout(subject, nara).map(toGroup),
];

/** Groups an opinion into reasons that add up to it. An unknown opinion has none. */
function listReasons(
  giver: OpinionGiver,
  subject: string,
  nara: OpinionDeps,
): readonly CloutReason[] {
  const reasons = listFormulaReasons(giver, subject, nara);
  const points =
    (pointsFrom(giver, subject, nara) ?? 0) - (formulaPointsFrom(giver, subject, nara) ?? 0);
  return tenthsOf(points) > 0 ? [...reasons, { topic: "excused", points }] : reasons;
}

function listFormulaReasons(
  giver: OpinionGiver,
  subject: string,
  nara: OpinionDeps,
): readonly CloutReason[] {
  const total = formulaPointsFrom(giver, subject, nara);
  if (total === undefined) return [];
  const nowS = countedAtS(giver, subject, nara);
  const all = groupsAbout(subject, nara);
  const known = cloutTopics.flatMap((topic) => {
    const groups = all.filter((group) => topicOf(group) === topic);
    if (groups.length === 0 || giver.personality === undefined) return [];
    const objections = groups.map((group) => findObjection(giver, group));
    const objection = objections.includes(undefined) ? undefined : objections[0];
    const points =
      giver.basis === "own"
        ? nara.projections.clout.partOfScore(subject, nowS, (group) => topicOf(group) === topic)
        : estimate(groups, giver, nowS);
    return { topic, points, objection };
  });
  if (giver.basis !== "reported") return known;
  // Taste explains a difference from the estimate, between disliking and liking every tease.
  const teases = all.filter((group) => topicOf(group) === "tease");
  const [least, most] = [estimate(teases, giver, nowS, 0), estimate(teases, giver, nowS, 1)];
  const difference = total - sumPoints(known);
  // A nara that ignores postcards knows only of their return, and not of the carriers' events.
  const lacksCarrierEvents =
    difference > 0 &&
    !storesPostcards(nara.personality) &&
    known.some(({ topic, objection }) => topic === "postcard" && !objection);
  const inferred = known.map((reason) => {
    if (reason.topic !== (lacksCarrierEvents ? "postcard" : "tease")) return reason;
    const points = reason.points + difference;
    return { ...reason, points: lacksCarrierEvents ? points : clamp(points, least, most) };
  });
  const points = total - sumPoints(inferred);
  const [blindSpot] = listBlindSpots(
    nara.personality,
    (event) => !findObjection(giver, event) && (points > 0 || event.canLower),
  );
  return [...inferred, { topic: "unseen", points, blindSpot }];
}

function summariseReasons(
  reasons: readonly CloutReason[],
): Pick<CloutOpinion, "cause" | "ignores" | "blindSpot"> {
  const cause = findMainCause(reasons);
  const ignores = reasons.find(({ objection }) => objection)?.topic;
  const hidden = cause === "unseen" ? reasons.find(({ blindSpot }) => blindSpot) : undefined;
  return { cause, ignores, blindSpot: hidden?.blindSpot };
}

/** Returns undefined if the opinion is not known. */
export function summariseOpinion(
  giver: OpinionGiver,
  subject: string,
  nara: OpinionDeps,
): CloutOpinion | undefined {
  const points = pointsFrom(giver, subject, nara);
  if (points === undefined) return undefined;
  return {
    name: giver.name,
    points,
    isGuess: giver.basis === "estimated",
    ...summariseReasons(listReasons(giver, subject, nara)),
  };
}

/** Returns the known opinions of this nara, highest first. */
export function opinionsOfMe(
  givers: readonly OpinionGiver[],
  nara: OpinionDeps,
): readonly CloutOpinion[] {
  // Without the carriers' events about postcards, estimates are far too low beside exact scores.
  const ranksEstimates =
    storesPostcards(nara.personality) || givers.every(({ basis }) => basis !== "reported");
  return givers
    .filter(({ basis }) => basis !== "estimated" || ranksEstimates)
    .flatMap((giver) => summariseOpinion(giver, nara.me.name, nara) ?? [])
    .sort((a, b) => b.points - a.points);
}

/**
 * Returns an opinion with its reasons, and with this nara's newest events about the subject, as the
 * giver weighs them. The weights are exact if the giver is this nara, and expected values otherwise.
 *
 * @param others the givers among which to look for a contrasting opinion
 */
export function explainOpinion(
  giver: OpinionGiver,
  subject: string,
  nara: OpinionDeps,
  others: readonly OpinionGiver[] = [],
) {
  const {
    ledger,
    projections: { clout },
  } = nara;
  const { basis, personality } = giver;
  const nowS = countedAtS(giver, subject, nara);
  const isWeighed = (event: TypeAndReason) => !findObjection(giver, event);
  const groups = personality ? groupsAbout(subject, nara).filter(isWeighed) : [];
  const eventCount = countEvents(groups);
  const weigh = (event: SyncEvent) => {
    if (event.kind !== "social" || personality === undefined) return [];
    const { id, payload, tsNs } = event;
    const isProven =
      ledger.trustOf(id)?.proof === "proven" || nara.ignoredEvents.get(id) !== undefined;
    const fresh = freshWeight(payload, personality);
    return {
      id,
      atMs: msOf(tsNs),
      /** Undefined for hearsay, because the facts would name an unproven author. */
      facts: isProven ? factsOf(event) : undefined,
      isMatterOfTaste: dependsOnResonance(payload.type),
      /** The points before personality and age. */
      base: basePoints(payload),
      /** The share of its weight that the event still has. */
      decay: agedWeight(fresh, nowS - secondsOf(tsNs), halfLifeS(personality)) / fresh,
      points:
        basis === "own"
          ? (clout.contributionOf(event, nowS)?.points ?? 0)
          : estimate([toGroup(event)], giver, nowS),
    };
  };
  const stored = ledger.newest(
    Math.min(maxEvents, eventCount),
    (event) =>
      event.kind === "social" &&
      isWeighed(event.payload) &&
      clout.contributionOf(event, nowS)?.name === subject,
    { named: (name) => name === subject },
  );
  const ignored = ignoredAbout(subject, nara).filter(({ payload }) => isWeighed(payload));
  const points = pointsFrom(giver, subject, nara);
  const reasons = listReasons(giver, subject, nara);
  const gapTo = (other: CloutOpinion) => Math.abs(other.points - (points ?? other.points));
  return {
    basis,
    points,
    ...summariseReasons(reasons),
    /** What this nara ignores. The giver's blind spots appear as the objections of the reasons. */
    blindSpots: listBlindSpots(nara.personality),
    reasons: reasons.map((reason) => ({
      ...reason,
      count: countOccasions(reason, giver, subject, nara),
    })),
    /** The opinion of the same subject that differs most. */
    contrast: others
      .flatMap((other) => summariseOpinion(other, subject, nara) ?? [])
      .filter((other) => gapTo(other) >= minContrastPoints)
      .sort((a, b) => gapTo(b) - gapTo(a))[0],
    /** Undefined if the giver's personality is unknown. */
    traits: personality && { ...personality, halfLifeS: halfLifeS(personality) },
    /** The number and the points of the known events that the giver does not discard, listed or not. */
    eventCount,
    eventPoints: basis === "own" ? clout.scoreOf(subject, nowS) : estimate(groups, giver, nowS),
    events: [...stored, ...ignored]
      .sort((a, b) => Number(b.tsNs - a.tsNs))
      .slice(0, maxEvents)
      .flatMap(weigh),
  };
}

const countEvents = (groups: readonly CloutGroup[]): number =>
  groups.reduce((sum, { timesS }) => sum + timesS.length, 0);

/** Counts the events behind a reason. All events about one postcard count as one. */
function countOccasions(
  { topic, objection }: CloutReason,
  giver: OpinionGiver,
  subject: string,
  nara: OpinionDeps,
): number {
  const isCounted = (group: TypeAndReason): boolean =>
    topicOf(group) === topic && (objection !== undefined || !findObjection(giver, group));
  if (topic !== "postcard" && topic !== "lost-postcard")
    return countEvents(groupsAbout(subject, nara).filter(isCounted));
  const postcardEvents = [
    ...nara.ledger.targeting("social", subject),
    ...ignoredAbout(subject, nara),
  ].filter(({ payload }) => topicOf(payload) === topic);
  return findJourneys(postcardEvents.map((event) => activityOf(event, nara))).length;
}

const findObjection = ({ personality, isGoNara }: OpinionGiver, event: TypeAndReason) =>
  personality === undefined || isGoNara ? undefined : findIgnoringTrait(personality, event);

function estimate(
  groups: readonly CloutGroup[],
  giver: OpinionGiver,
  nowS: number,
  liked?: number,
): number {
  const { personality } = giver;
  if (personality === undefined) return 0;
  return groups
    .filter((group) => !findObjection(giver, group))
    .reduce((sum, group) => sum + expectedPoints(group, personality, nowS, liked), 0);
}
