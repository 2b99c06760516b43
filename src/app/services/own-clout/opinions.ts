/**
 * What this nara knows about opinions: the clout that one nara (the giver) gives another (the
 * subject). An opinion depends on the giver's secret soul and on its own ledger, so only the giver
 * can compute it exactly. Every value therefore comes with its basis.
 */

import { clamp } from "../../../nara/base/clamp.ts";
import { msOf, secondsOf } from "../../../nara/base/nanoseconds.ts";
import { factsOf } from "../../../nara/events/event-facts.ts";
import type { SyncEvent } from "../../../nara/events/sync-event.ts";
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
import {
  findFailingTrait,
  storesPostcards,
  storesSocial,
} from "../../../nara/trust/personality-filter.ts";
import { activityOf } from "../../activity/event-activity.ts";
import { findJourneys } from "../../activity/journeys.ts";
import {
  type CloutCause,
  type CloutReason,
  cloutTopics,
  findMainCause,
  sumPoints,
  topicOf,
} from "./clout-reasons.ts";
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
}

export type OpinionExplanation = ReturnType<typeof explainOpinion>;

/** The maximum number of events that an explanation lists. */
const maxEvents = 40;
/** A smaller difference between two opinions is not worth pointing out. */
const minContrastPoints = 0.5;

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

/** Groups an opinion into reasons that add up to it. An unknown opinion has none. */
function listReasons(
  giver: OpinionGiver,
  subject: string,
  nara: OpinionDeps,
): readonly CloutReason[] {
  const total = pointsFrom(giver, subject, nara);
  if (total === undefined) return [];
  const nowS = secondsOf(nara.clock.nowNs());
  const all = nara.projections.clout.groupsOf(subject);
  const known = cloutTopics.flatMap((topic) => {
    const groups = all.filter((group) => topicOf(group) === topic);
    if (groups.length === 0 || giver.personality === undefined) return [];
    if (giver.basis === "own")
      return {
        topic,
        points: nara.projections.clout.partOfScore(
          subject,
          nowS,
          (group) => topicOf(group) === topic,
        ),
      };
    const objections = groups.map((group) => findObjection(giver, group));
    const objection = objections.includes(undefined) ? undefined : objections[0];
    return { topic, points: estimate(groups, giver, nowS), objection };
  });
  if (giver.basis !== "reported") return known;
  // Taste explains a difference from the estimate, between disliking and liking every tease.
  const teases = all.filter((group) => topicOf(group) === "tease");
  const [least, most] = [estimate(teases, giver, nowS, 0), estimate(teases, giver, nowS, 1)];
  const difference = total - sumPoints(known);
  const inferred = known.map((reason) =>
    reason.topic === "tease"
      ? { ...reason, points: clamp(reason.points + difference, least, most) }
      : reason,
  );
  const blindSpot = findBlindSpot(giver, nara.personality);
  return [...inferred, { topic: "unseen", points: total - sumPoints(inferred), blindSpot }];
}

/** A typical event of each topic that a personality can discard, the most valuable first. */
const typicalEvents = [
  { topic: "postcard", type: "observation", reason: "journey-complete" },
  { topic: "tease", type: "tease", reason: "nice-number" },
] as const;

const findBlindSpot = (giver: OpinionGiver, own: Personality): CloutReason["blindSpot"] =>
  typicalEvents.find(
    (event) => !storesSocial(own, event.type, event.reason) && !findObjection(giver, event),
  )?.topic;

/** Returns undefined if the opinion is not known. */
export function summariseOpinion(
  giver: OpinionGiver,
  subject: string,
  nara: OpinionDeps,
): CloutOpinion | undefined {
  const points = pointsFrom(giver, subject, nara);
  if (points === undefined) return undefined;
  const reasons = listReasons(giver, subject, nara);
  return {
    name: giver.name,
    points,
    isGuess: giver.basis === "estimated",
    cause: findMainCause(reasons),
    ignores: reasons.find(({ objection }) => objection)?.topic,
  };
}

/** Returns the known opinions of this nara, highest first. */
export function opinionsOfMe(
  givers: readonly OpinionGiver[],
  nara: OpinionDeps,
): readonly CloutOpinion[] {
  // Without postcards or ordinary teases, estimates are far too low to be ranked among reports.
  const own = nara.personality;
  const ranksEstimates = storesPostcards(own) && storesSocial(own, "tease", "random");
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
  const nowS = secondsOf(nara.clock.nowNs());
  const isWeighed = (event: TypeAndReason) => basis === "own" || !findObjection(giver, event);
  const groups = personality ? clout.groupsOf(subject).filter(isWeighed) : [];
  const eventCount = countEvents(groups);
  const weigh = (event: SyncEvent) => {
    if (event.kind !== "social" || personality === undefined) return [];
    const { id, payload, tsNs } = event;
    const isProven = ledger.trustOf(id)?.proof === "proven";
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
          : estimate([{ ...payload, timesS: [secondsOf(tsNs)] }], giver, nowS),
    };
  };
  const newest = ledger.newest(
    Math.min(maxEvents, eventCount),
    (event) =>
      event.kind === "social" &&
      isWeighed(event.payload) &&
      clout.contributionOf(event, nowS)?.name === subject,
    { named: (name) => name === subject },
  );
  const points = pointsFrom(giver, subject, nara);
  const reasons = listReasons(giver, subject, nara);
  const gapTo = (other: CloutOpinion) => Math.abs(other.points - (points ?? other.points));
  return {
    basis,
    points,
    cause: findMainCause(reasons),
    reasons: reasons.map((reason) => ({ ...reason, count: countOccasions(reason, subject, nara) })),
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
    events: newest.flatMap(weigh),
  };
}

const countEvents = (groups: readonly CloutGroup[]): number =>
  groups.reduce((sum, { timesS }) => sum + timesS.length, 0);

/** Counts the events behind a reason. All reports about one postcard count as one. */
function countOccasions({ topic }: CloutReason, subject: string, nara: OpinionDeps): number {
  if (topic !== "postcard" && topic !== "lost-postcard")
    return countEvents(
      nara.projections.clout.groupsOf(subject).filter((group) => topicOf(group) === topic),
    );
  const reports = nara.ledger
    .targeting("social", subject)
    .filter(({ payload }) => topicOf(payload) === topic);
  return findJourneys(reports.map((event) => activityOf(event, nara))).length;
}

const findObjection = ({ personality, isGoNara }: OpinionGiver, { type, reason }: TypeAndReason) =>
  personality === undefined || isGoNara
    ? undefined
    : findFailingTrait(personality, (tested) => storesSocial(tested, type, reason));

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
