/**
 * A nara's clout over the last two weeks: at the end of each day, and around each deed. Between those
 * moments it is not sampled, so an event whose time the reader may not know shows only by its day
 * (gate/visit-times.ts).
 */

import { msOf } from "../../../nara/base/nanoseconds.ts";
import { factsOf } from "../../../nara/events/event-facts.ts";
import { oldestFirst } from "../../../nara/events/sync-event.ts";
import type { ReaderDeps } from "../../../nara/runtime/service.ts";
import { toWholeDay } from "../../gate/days.ts";
import type { Gate } from "../../gate/gate.ts";
import { type CloutTopic, topicOf } from "./clout-reasons.ts";
import { createReplay, type TrendDeps, toSeconds } from "./clout-trend.ts";

/**
 * Something that has changed a nara's clout. All events about one postcard are one deed.
 *
 * @category View
 */
export interface CloutDeed {
  /** `news` covers gossip, arrivals and departures. */
  readonly topic: "postcard" | "lost-postcard" | "tease" | "kept-note" | "news";
  /** The nara that was teased. */
  readonly target: string | undefined;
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

type HistoryDeps = TrendDeps & ReaderDeps<"clock" | "ledger">;

const maxDays = 14;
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
  gate: Pick<Gate, "openBatch">,
  nara: HistoryDeps,
): readonly CloutMoment[] {
  const nowMs = msOf(nara.clock.nowNs());
  const { pointsAt, knownFromMs } = createReplay(name, nara);
  const admit = gate.openBatch();
  if (!admit({ name })) return [];

  const moments: CloutMoment[] = [];
  let startMs = toWholeDay(nowMs);
  for (let days = 1; days < maxDays && startMs > knownFromMs; days++) {
    moments.push({ atMs: startMs - 1, points: pointsAt(startMs - 1) });
    startMs = toWholeDay(startMs - 1);
  }

  const deeds: { fromMs: number; atMs: number; topic: CloutTopic; target: string | undefined }[] =
    [];
  for (const event of oldestFirst(nara.ledger.about(name))) {
    const atMs = msOf(event.tsNs);
    if (event.kind !== "social" || atMs < startMs || atMs > nowMs) continue;
    const isShown =
      nara.projections.clout.contributionOf(event, toSeconds(atMs))?.name === name &&
      nara.ledger.trustOf(event.id)?.proof === "proven" &&
      admit({ facts: factsOf(event), atMs })?.atMs === atMs;
    if (!isShown) continue;
    const [topic, last] = [topicOf(event.payload), deeds.at(-1)];
    const isSameJourney =
      last?.topic === topic && topic.endsWith("postcard") && atMs - last.fromMs < journeyMs;
    // Clout is counted by the second, so the events of one second cannot be told apart.
    if (last && (isSameJourney || toSeconds(last.atMs) === toSeconds(atMs))) last.atMs = atMs;
    else {
      const target = topic === "tease" ? event.payload.target : undefined;
      deeds.push({ fromMs: atMs, atMs, topic, target });
    }
  }
  for (const { fromMs, atMs, ...deed } of deeds.slice(-maxDeeds)) {
    const points = pointsAt(atMs);
    moments.push({ atMs, points, deed: { ...deed, change: points - pointsAt(fromMs - 1000) } });
  }

  const points = nara.projections.clout.scoreOf(name, toSeconds(nowMs));
  return [...moments.sort((a, b) => a.atMs - b.atMs), { atMs: nowMs, points }];
}

/** Returns the clout of every nara that had any at a time. */
export const listScoresAt = (atMs: number, { projections }: TrendDeps) =>
  [...projections.clout.asOf(toSeconds(atMs)).scores()].map(([name, points]) => ({ name, points }));
