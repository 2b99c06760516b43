/**
 * What this nara knows about opinions: the clout that one nara (the giver) gives another (the
 * subject). An opinion depends on the giver's secret soul and on its own ledger, so only the giver
 * can compute it exactly. Every value therefore comes with its basis.
 */

import type { Personality } from "../../../nara/base/appearance.ts";
import type { NaraName } from "../../../nara/base/authorship.ts";
import { clamp } from "../../../nara/base/clamp.ts";
import { msOf, secondsOf } from "../../../nara/base/nanoseconds.ts";
import { factsOf } from "../../../nara/events/event-facts.ts";
import type { SyncEvent, SyncEventOf } from "../../../nara/events/sync-event.ts";
import { type GoNaraEvidence, looksLikeGoNara } from "../../../nara/life/go-naras.ts";
import { maxScores } from "../../../nara/mesh/endpoints/resident-endpoints.ts";
import { hasSentStatus, isOnline } from "../../../nara/neighbours/neighbour.ts";
import {
  basePoints,
  dependsOnResonance,
  expectedPoints,
  freshWeight,
  halfLifeS,
  sumWeights,
} from "../../../nara/projections/clout.ts";
import type { CloutGroup, TypeAndReason } from "../../../nara/projections/clout-groups.ts";
import {
  applyLimits,
  type CloutLimits,
  type LimitedTerm,
  sumPoints,
} from "../../../nara/projections/clout-limits.ts";
import type { ReaderDeps } from "../../../nara/runtime/service.ts";
import { storesPostcards } from "../../../nara/trust/personality-filter.ts";
import { activityOf } from "../../activity/event-activity.ts";
import { findJourneys } from "../../activity/journeys.ts";
import { type BlindSpot, findIgnoringTrait, listBlindSpots } from "./blind-spots.ts";
import {
  type CloutCause,
  type CloutLimit,
  type CloutReason,
  type CloutTopic,
  cloutTopics,
  findMainCause,
  topicOf,
} from "./clout-reasons.ts";
import type { CloutReport } from "./clout-reports.ts";

export type OpinionDeps = ReaderDeps<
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
  readonly name: NaraName;
  readonly personality: Personality | undefined;
  /** A Go nara limits nobody's clout, and stores zines and syncs whatever its personality. */
  readonly isGoNara?: boolean;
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
  readonly name: NaraName;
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
      return sumPoints(estimateTerms(giver, subject, nara));
    default:
      return undefined;
  }
}

const countedAtS = (giver: OpinionGiver, subject: string, { me, clock }: OpinionDeps): number =>
  (giver.basis === "own" && subject === me.name ? giver.selfCountedAtS : undefined) ??
  secondsOf(clock.nowNs());

/** Returns the ignored events that would count for the subject in the eyes of other naras. */
const ignoredAbout = (subject: string, { ignoredEvents, projections }: OpinionDeps) =>
  ignoredEvents
    .all()
    .flatMap((event) => (event.kind === "social" && event.payload.actor === subject ? event : []))
    .filter((event) => basePoints(event.payload) !== 0 && projections.clout.isLasting(event));

const toGroup = (event: SyncEventOf<"social">) => ({
  type: event.payload.type,
  reason: event.payload.reason,
  timesS: [secondsOf(event.tsNs)],
});

/** Returns all known events that can affect the subject's clout. */
function groupsAbout(subject: string, nara: OpinionDeps): readonly CloutGroup[] {
  const { clout } = nara.projections;
  const source = clout.ownSourceOf(subject);
  return [
    ...clout.termsOf(subject, secondsOf(nara.clock.nowNs())),
    ...ignoredAbout(subject, nara).map((event) => ({ ...toGroup(event), source })),
  ];
}

/**
 * Estimates the terms of an opinion, assuming that the giver trusts the same naras as this one.
 *
 * @param liked the share of the teases that the giver likes. The default is the expected share
 */
function estimateTerms(giver: OpinionGiver, subject: string, nara: OpinionDeps, liked?: number) {
  const nowS = countedAtS(giver, subject, nara);
  const terms = groupsAbout(subject, nara).map((group) => ({
    ...group,
    source: giver.isGoNara ? "trusted" : group.source,
    points: estimate(group, giver, nowS, liked),
  }));
  return applyLimits(terms, nara.projections.clout.limitsOf(subject, giver.personality));
}

/** Returns the terms of an opinion: exact if the giver is this nara, and estimated otherwise. */
const termsOf = (giver: OpinionGiver, subject: string, nara: OpinionDeps) =>
  giver.basis === "own"
    ? nara.projections.clout.termsOf(subject, countedAtS(giver, subject, nara))
    : estimateTerms(giver, subject, nara);

const withTopic = <Group extends TypeAndReason>(groups: readonly Group[], topic: CloutTopic) =>
  groups.filter((group) => topicOf(group) === topic);

/** Returns the limits that have changed any of the terms. */
function findLimits(
  terms: readonly LimitedTerm[],
  { allowance, strangerGain, strangerLoss }: CloutLimits,
): readonly CloutLimit[] {
  const limits = [
    { source: "own", effect: "gain", points: allowance },
    { source: "strangers", effect: "gain", points: strangerGain },
    { source: "strangers", effect: "loss", points: strangerLoss },
  ] as const;
  return limits.filter((limit) =>
    terms.some(
      ({ source, points, formulaPoints }) =>
        source === limit.source &&
        (limit.effect === "gain" ? points < formulaPoints : points > formulaPoints),
    ),
  );
}

/** Groups an opinion into reasons that add up to it. An unknown opinion has none. */
function listReasons(
  giver: OpinionGiver,
  subject: string,
  nara: OpinionDeps,
): readonly CloutReason[] {
  const total = pointsFrom(giver, subject, nara);
  if (total === undefined) return [];
  const [all, allTerms] = [groupsAbout(subject, nara), termsOf(giver, subject, nara)];
  const known = cloutTopics.flatMap((topic) => {
    const [groups, terms] = [withTopic(all, topic), withTopic(allTerms, topic)];
    if (groups.length === 0 || giver.personality === undefined) return [];
    const objections = groups.map((group) => findObjection(giver, group));
    const objection = objections.includes(undefined) ? undefined : objections[0];
    return { topic, points: sumPoints(terms), objection };
  });
  if (giver.basis !== "reported") return known;
  // Taste explains a difference from the estimate, between disliking and liking every tease.
  const teasePoints = (liked: number): number =>
    sumPoints(withTopic(estimateTerms(giver, subject, nara, liked), "tease"));
  const [least, most] = [teasePoints(0), teasePoints(1)];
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
      decay: sumWeights([secondsOf(tsNs)], fresh, halfLifeS(personality), nowS) / fresh,
      points:
        basis === "own"
          ? (clout.contributionOf(event, nowS)?.points ?? 0)
          : estimate(toGroup(event), giver, nowS),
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
  const terms = termsOf(giver, subject, nara);
  const eventPoints = terms.reduce((sum, { formulaPoints }) => sum + formulaPoints, 0);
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
    eventPoints,
    /** What the limits add to `eventPoints`. */
    limitPoints: sumPoints(terms) - eventPoints,
    limits: findLimits(terms, clout.limitsOf(subject, personality)),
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

/** Estimates the points of a group of events by the protocol's formula. */
const estimate = (
  group: Omit<CloutGroup, "source">,
  giver: OpinionGiver,
  nowS: number,
  liked?: number,
): number =>
  giver.personality === undefined || findObjection(giver, group)
    ? 0
    : expectedPoints(group, giver.personality, nowS, liked);
