/** The clout of all naras, in order, with what changed it (`CloutView`). */
import { msOf, secondsOf } from "../base/nanoseconds.ts";
import type { Clock } from "../base/ports.ts";
import type { Texts } from "../base/texts.ts";
import { describeEvent, type SyncEvent } from "../events/sync-event.ts";
import type { Ledger } from "../ledger/ledger-types.ts";
import { type FactReader, provenOnly } from "../ledger/queries.ts";
import { isOnline, type Neighbour } from "../neighbours/neighbourhood.ts";
import type { Projections } from "../projections/projections.ts";
import { type CloutGiver, dependsOnResonance } from "../projections/social-weight.ts";
import { canGuessOpinions, cloutAccordingTo, type ScoresByGuide } from "./clout-of-others.ts";
import { isReport } from "./event-entries.ts";
import type { CloutChange, CloutOpinion, CloutView } from "./view.ts";

export interface CloutOrderParts {
  readonly myName: string;
  readonly clock: Pick<Clock, "nowNs">;
  readonly projections: Pick<Projections, "clout">;
  neighbours(): readonly Neighbour[];
}

export interface CloutLadderParts extends CloutOrderParts {
  readonly ledger: FactReader & Pick<Ledger, "trustOf">;
  readonly giver: Pick<CloutGiver, "personality">;
}

/** Naras on the ladder, besides this one. */
const maxSteps = 50;
/** Reasons for each nara. */
const maxChanges = 5;
/** Events that explain the clout, and from which the opinions of others are estimated. */
const maxEvents = 5000;
/** Neighbours whose opinions are estimated. */
const maxJudges = 30;
const comparedWithS = 3600;

export function cloutLadder(
  parts: CloutLadderParts,
  texts: Texts,
  answers: ScoresByGuide,
): CloutView {
  const { myName, clock, ledger, projections } = parts;
  const nowS = secondsOf(clock.nowNs());
  const events = provenOnly(ledger).newest(maxEvents, ({ kind }) => kind === "social");
  const online = parts.neighbours().filter(isOnline);
  const answered = online.flatMap(({ name }) => {
    const scores = answers.get(name);
    return scores === undefined ? [] : [{ name, scores }];
  });
  const canGuess = canGuessOpinions(parts.giver.personality);
  // A rough guess would only spoil the average of true opinions.
  const guessed = (canGuess || answered.length === 0 ? online : [])
    .filter(({ name }) => !answers.has(name))
    .slice(0, maxJudges)
    .map(({ name, status }) => ({
      name,
      scores: cloutAccordingTo(status.personality, events, nowS),
    }));
  const judges = [...answered, ...guessed];
  const opinionsOf = (subject: string): readonly CloutOpinion[] =>
    judges
      .filter(({ name }) => name !== subject)
      .map(({ name, scores }) => ({
        name,
        points: scores.get(subject) ?? 0,
        isGuess: !answers.has(name),
      }))
      .sort((one, other) => other.points - one.points);

  const before = projections.clout.scoresAt(nowS - comparedWithS);
  const changes = changesByName(events, projections, nowS, texts);
  const steps = cloutOrder(parts)
    .filter(([name], at) => at < maxSteps || name === myName)
    .map(([name, points]) => ({
      name,
      points,
      pointsBefore: before.get(name) ?? 0,
      ...withAverage(opinionsOf(name)),
      changes: strongest(changes.get(name)),
    }));
  const isRoughGuess = !canGuess && answered.length === 0;
  return { steps, opinionsOfMe: opinionsOf(myName), isRoughGuess };
}

const withAverage = (opinions: readonly CloutOpinion[]) => ({
  byNeighbours:
    opinions.reduce((sum, { points }) => sum + points, 0) / Math.max(1, opinions.length),
  opinions: opinions.filter(({ points }) => points !== 0),
});

/** This nara, its online neighbours, and all others with clout, with their points; the highest first. */
export function cloutOrder(
  parts: CloutOrderParts,
): readonly (readonly [name: string, points: number])[] {
  const present = [
    parts.myName,
    ...parts
      .neighbours()
      .filter(isOnline)
      .map(({ name }) => name),
  ];
  const scores = parts.projections.clout.scores(secondsOf(parts.clock.nowNs()));
  return [...new Map([...present.map((name) => [name, 0] as const), ...scores])].sort(
    ([one, more], [other, less]) => less - more || (one < other ? -1 : 1),
  );
}

type Changes = ReadonlyMap<string, CloutChange>;

/** For each nara, what changed its clout. Events with the same text are one change. */
function changesByName(
  events: readonly SyncEvent[],
  { clout }: Pick<Projections, "clout">,
  nowS: number,
  texts: Texts,
): ReadonlyMap<string, Changes> {
  const found = new Map<string, Map<string, CloutChange>>();
  for (const event of events) {
    const contribution = clout.contributionOf(event, nowS);
    if (contribution === undefined) continue;
    const { name, points } = contribution;
    const ofNara = found.get(name) ?? new Map<string, CloutChange>();
    found.set(name, ofNara);
    const { text } = describeEvent(event, texts);
    // The nara may like one tease and dislike the next one.
    const key = `${points < 0} ${text}`;
    const sum = ofNara.get(key) ?? {
      id: event.id,
      atMs: msOf(event.tsNs),
      text,
      times: 0,
      isReport: isReport(event),
      points: 0,
      isMatterOfTaste: event.kind === "social" && dependsOnResonance(event.payload.type),
    };
    ofNara.set(key, { ...sum, times: sum.times + 1, points: sum.points + points });
  }
  return found;
}

const strongest = (changes: Changes = new Map()): readonly CloutChange[] =>
  [...changes.values()]
    .sort((one, other) => Math.abs(other.points) - Math.abs(one.points))
    .slice(0, maxChanges);
