/**
 * The clout of all naras, in order, with what changed it (`CloutView`), and what neighbours think of this
 * nara. Guides are asked for their opinions, and those of all others are estimated.
 */
import { secondsOf } from "../../base/nanoseconds.ts";
import type { Clock, Guide } from "../../base/ports.ts";
import { waitAtMost } from "../../base/retry.ts";
import type { Texts } from "../../base/texts.ts";
import { describeEvent, mentionsOf, type SyncEvent } from "../../events/sync-event.ts";
import type { Personality } from "../../identity/looks.ts";
import type { Ledger } from "../../ledger/ledger-types.ts";
import { type FactReader, provenOnly } from "../../ledger/queries.ts";
import type { MeshClient } from "../../mesh/client.ts";
import { cloutAnswer } from "../../mesh/endpoints/resident-endpoints.ts";
import { isOnline, type Neighbour } from "../../neighbours/neighbour.ts";
import { type CloutGiver, dependsOnResonance, expectedClout } from "../../projections/clout.ts";
import type { Projections } from "../../projections/projections.ts";
import { keepsSocial, remembers, remembersPostcards } from "../../trust/personality-filter.ts";
import type { CloutPlace } from "../own-clout/own-clout-view.ts";
import type { CloutChange, CloutOpinion, CloutView } from "./recall-view.ts";

export interface CloutLadderParts {
  readonly myName: string;
  readonly clock: Pick<Clock, "nowNs">;
  readonly projections: Pick<Projections, "clout">;
  neighbours(): readonly Neighbour[];
  cloutOrder(): readonly CloutPlace[];
  readonly ledger: FactReader & Pick<Ledger, "trustOf">;
  readonly giver: Pick<CloutGiver, "personality">;
}

/** Naras on the ladder, besides this one. */
const maxSteps = 50;
/** Reasons for each nara. */
const maxChanges = 4;
/** Events that explain the clout. */
const maxEvents = 5000;
/** Neighbours whose opinions are estimated. */
const maxGuesses = 30;

export function cloutLadder(
  parts: CloutLadderParts,
  texts: Texts,
  answers: ScoresByGuide,
): CloutView {
  const { myName, clock, ledger, projections } = parts;
  const nowS = secondsOf(clock.nowNs());
  const events = provenOnly(ledger).newest(maxEvents, ({ kind }) => kind === "social");
  const changes = changesByName(events, projections, nowS, texts);
  const steps = parts
    .cloutOrder()
    .filter(({ name }, at) => at < maxSteps || name === myName)
    .map((step) => ({ ...step, changes: strongest(changes.get(step.name)) }));
  return { steps, opinionsOfMe: opinionsOfMe(parts, answers, nowS) };
}

/** The answers of guides, and guesses for the other online neighbours if this nara can guess well. */
function opinionsOfMe(
  { myName, ledger, giver, neighbours }: CloutLadderParts,
  answers: ScoresByGuide,
  nowS: number,
): readonly CloutOpinion[] {
  const events = provenOnly(ledger).about(myName);
  const online = neighbours().filter(isOnline);
  const guessed = canGuessOpinions(giver.personality)
    ? online.filter(({ name }) => !answers.has(name)).slice(0, maxGuesses)
    : [];
  return [...online.filter(({ name }) => answers.has(name)), ...guessed]
    .map(({ name, status }) => {
      const scores = answers.get(name) ?? cloutAccordingTo(status.personality, events, nowS);
      return { name, points: scores.get(myName) ?? 0, isGuess: !answers.has(name) };
    })
    .sort((one, other) => other.points - one.points);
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
      text,
      names: mentionsOf(event),
      points: 0,
      isMatterOfTaste: event.kind === "social" && dependsOnResonance(event.payload.type),
    };
    ofNara.set(key, { ...sum, points: sum.points + points });
  }
  return found;
}

const strongest = (changes: Changes = new Map()): readonly CloutChange[] =>
  [...changes.values()]
    .sort((one, other) => Math.abs(other.points) - Math.abs(one.points))
    .slice(0, maxChanges);

/** Points of clout by name. */
export type Scores = ReadonlyMap<string, number>;
/** The answers of guides, by the name of the guide. */
export type ScoresByGuide = ReadonlyMap<string, Scores>;

export interface GuideOpinionsParts {
  readonly clock: Pick<Clock, "after">;
  readonly mesh: {
    readonly client: Pick<MeshClient, "askGuide">;
    guides(): readonly Guide[];
  };
}

/** A person waits for the answers. Later ones are used the next time. */
const maxWaitMs = 1500;

/**
 * Returns a function that asks the guides among the given names. It resolves with the latest answer of
 * each guide.
 */
export function createGuideOpinions({ clock, mesh }: GuideOpinionsParts) {
  const answers = new Map<string, Scores>();
  const ask = async ({ name }: Guide): Promise<void> => {
    const answer = await mesh.client.askGuide(name, "/clout", cloutAnswer);
    if (answer.ok)
      answers.set(name, new Map(answer.value.naras?.map((one) => [one.name, one.points])));
    else answers.delete(name);
  };
  return async (names: readonly string[]): Promise<ScoresByGuide> => {
    const asked = mesh.guides().filter(({ name }) => names.includes(name));
    await waitAtMost(clock, maxWaitMs, Promise.all(asked.map(ask)));
    return answers;
  };
}

/** The clout that a neighbour probably gives, without the events that its personality ignores. */
export function cloutAccordingTo(
  personality: Personality,
  events: readonly SyncEvent[],
  nowS: number,
): Scores {
  const remembered = events.filter((event) => remembers(personality, event));
  return expectedClout(remembered, personality, nowS);
}

/**
 * A nara guesses the opinions of others from its own memories. The guess is much too low if its
 * personality ignores postcards, or the usual teases, which have the reason "random".
 */
export const canGuessOpinions = (personality: Personality): boolean =>
  remembersPostcards(personality) && keepsSocial(personality, "tease", "random");
