/**
 * The chart of a nara's clout: its series (clout-series.ts) at the end of each day of two weeks, and
 * at each deed.
 *
 * Invariants:
 * 1. Between two moments, clout only fades. Whatever else changes it is a step with a `deed`.
 * 2. An event whose time the reader may not know (gate/visit-times.ts) gets no moment of its own.
 *    It is part of a step of `news` just before the next moment.
 */

import type { NaraName } from "../../../nara/base/authorship.ts";
import { msOf } from "../../../nara/base/nanoseconds.ts";
import { factsOf } from "../../../nara/events/event-facts.ts";
import type { SocialEvent } from "../../../nara/projections/clout-groups.ts";
import { compareEvents } from "../../../nara/runtime/event-queries.ts";
import type { ReaderDeps } from "../../../nara/runtime/service.ts";
import { tenthsOf } from "../../base/rounding.ts";
import { dayOf, toWholeDay } from "../../gate/days.ts";
import type { Judge } from "../../gate/gate.ts";
import { revealsVisit } from "../../gate/visit-times.ts";
import { topicOf } from "./clout-reasons.ts";
import { createSeries, maxChartDays, type SeriesDeps } from "./clout-series.ts";

/**
 * Something that has changed a nara's clout. All events about one postcard are one deed.
 *
 * @category View
 */
export interface CloutDeed {
  /**
   * `news` covers gossip, arrivals and departures. `earlier` means that earlier deeds have come to
   * count for more, because a limit rises with a nara's age.
   */
  readonly topic: "postcard" | "lost-postcard" | "tease" | "kept-note" | "news" | "earlier";
  /** The nara that was teased. */
  readonly target: NaraName | undefined;
  /** The points that it added at the time, after any limit. */
  readonly change: number;
}

/**
 * A nara's clout at one time, replayed from the events that this nara remembers.
 *
 * @category View
 */
export interface CloutMoment {
  readonly atMs: number;
  readonly points: number;
  /** Without a deed, the moment is the end of a day in the local time zone, or the present. */
  readonly deed?: CloutDeed;
}

type HistoryDeps = SeriesDeps & ReaderDeps<"clock" | "ledger">;

/** Bounds the work for a nara that floods. The latest deeds are kept. */
const maxDeeds = 200;
/** Carriers announce a postcard within minutes, and credit only one in four hours. */
const journeyMs = 600_000;

/**
 * Returns the moments of a nara's clout, oldest first. They begin with the earliest event that is
 * remembered, and end with the present.
 */
export function listCloutMoments(
  name: string,
  judge: Judge,
  nara: HistoryDeps,
): readonly CloutMoment[] {
  if (!judge.mayName(name)) return [];
  const nowMs = msOf(nara.clock.nowNs());
  const series = createSeries(name, nara);
  const { pointsAt } = series;

  const stops: Stop[] = [];
  let startMs = toWholeDay(nowMs);
  for (let days = 1; days < maxChartDays && startMs > series.knownFromMs; days++) {
    stops.push({ atMs: startMs - 1, events: [] });
    startMs = toWholeDay(startMs - 1);
  }
  const events = series.events.filter(({ tsNs }) => msOf(tsNs) <= nowMs).sort(compareEvents);
  const isListed = (event: SocialEvent): boolean =>
    msOf(event.tsNs) >= startMs &&
    nara.ledger.trustOf(event.id)?.proof === "proven" &&
    !revealsVisit(factsOf(event), msOf(event.tsNs), judge);
  stops.push(...toDeeds(events.filter(isListed)).slice(-maxDeeds));
  stops.sort((a, b) => a.atMs - b.atMs).push({ atMs: nowMs, events: [] });

  const listed = new Set(stops.flatMap((stop) => stop.events));
  const unlisted = events.filter((event) => !listed.has(event));
  /** The events that the chart has reached so far. */
  const reached = new Set<SocialEvent>();
  const isReached = (event: SocialEvent): boolean => reached.has(event);
  const moments = stops.flatMap(({ atMs, events: own }, index): CloutMoment[] => {
    const previousMs = stops[index - 1]?.atMs ?? atMs;
    const faded = pointsAt(atMs, isReached, previousMs);
    const news = unlisted.filter((event) => msOf(event.tsNs) <= atMs && !reached.has(event));
    for (const event of news) reached.add(event);
    const before = pointsAt(atMs, isReached);
    for (const event of own) reached.add(event);
    const points = own.length > 0 ? pointsAt(atMs, isReached) : before;

    const topic = news.length > 0 ? "news" : "earlier";
    const rest: CloutDeed = { topic, target: undefined, change: before - faded };
    const hasRest = index > 0 && tenthsOf(rest.change) !== 0;
    return [
      ...(hasRest ? [{ atMs: Math.max(previousMs, atMs - 1), points: before, deed: rest }] : []),
      { atMs, points, ...(own[0] && { deed: deedOf(own[0], points - before) }) },
    ];
  });
  const points = nara.projections.clout.scoreOf(name, Math.floor(nowMs / 1000));
  return moments.with(-1, { atMs: nowMs, points });
}

/** A moment of the chart, with the events of its deed. */
interface Stop {
  readonly atMs: number;
  readonly events: readonly SocialEvent[];
}

/** @param events oldest first */
function toDeeds(events: readonly SocialEvent[]): Stop[] {
  const deeds: SocialEvent[][] = [];
  for (const event of events) {
    const [topic, last] = [topicOf(event.payload), deeds.at(-1)];
    const isSameJourney =
      last?.[0] !== undefined &&
      topic.endsWith("postcard") &&
      topicOf(last[0].payload) === topic &&
      msOf(event.tsNs - last[0].tsNs) < journeyMs &&
      dayOf(msOf(event.tsNs)) === dayOf(msOf(last[0].tsNs));
    if (isSameJourney) last.push(event);
    else deeds.push([event]);
  }
  return deeds.map((own) => ({ atMs: msOf(own.at(-1)?.tsNs ?? 0n), events: own }));
}

function deedOf({ payload }: SocialEvent, change: number): CloutDeed {
  const topic = topicOf(payload);
  return { topic, target: topic === "tease" ? payload.target : undefined, change };
}
