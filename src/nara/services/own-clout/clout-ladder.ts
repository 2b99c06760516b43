/**
 * The clout of all naras, in order, with what changed it, and what neighbours think of this nara. Guides are
 * asked for their opinions, and those of all others are estimated.
 */
import { secondsOf } from "../../base/nanoseconds.ts";
import { waitAtMost } from "../../base/retry.ts";
import { describeEvent, mentionsOf } from "../../events/sync-event.ts";
import type { Personality } from "../../identity/looks.ts";
import { provenOnly } from "../../ledger/queries.ts";
import { cloutAnswer } from "../../mesh/endpoints/resident-endpoints.ts";
import { isOnline, type Neighbour } from "../../neighbours/neighbour.ts";
import { dependsOnResonance, expectedClout } from "../../projections/clout.ts";
import type { ReaderDeps, ServiceContext } from "../../runtime/service.ts";
import { keepsSocial, remembers, remembersPostcards } from "../../trust/personality-filter.ts";

export interface CloutPlace {
  readonly name: string;
  readonly points: number;
  /** From 1; 0 for a nara without clout. Naras with the same tenths of points share a place. */
  readonly place: number;
}

/** Pages show tenths of points. */
export const tenthsOf = (points: number): number => Math.round(points * 10);

/**
 * The order of naras by their clout. Home, the ladder and the page of a nara all take places from here.
 *
 * This nara, its online neighbours, and all others with clout; the highest first.
 */
export function cloutOrder(
  me: Pick<CloutPlace, "name" | "points">,
  neighbours: readonly Neighbour[],
  scores: ReadonlyMap<string, number>,
): readonly CloutPlace[] {
  const online = neighbours.filter(isOnline).map(({ name }) => [name, 0] as const);
  const inOrder = [...new Map([...online, ...scores, [me.name, me.points]])].sort(
    ([nameA, pointsA], [nameB, pointsB]) => pointsB - pointsA || (nameA < nameB ? -1 : 1),
  );
  /** By tenths of points. Equal points share a place, and no clout has the place 0. */
  const places = new Map([[0, 0]]);
  return inOrder.map(([name, points], at) => {
    const place = places.get(tenthsOf(points)) ?? at + 1;
    places.set(tenthsOf(points), place);
    return { name, points, place };
  });
}

type LadderDeps = ReaderDeps<
  "clock" | "ledger" | "neighbours" | "personality" | "projections" | "texts"
>;

/** Naras on the ladder, besides this one. */
const maxSteps = 50;
/** Reasons for each nara. */
const maxChanges = 4;
/** Events that explain the clout. */
const maxEvents = 5000;
/** Neighbours whose opinions are estimated. */
const maxGuesses = 30;

export type CloutView = ReturnType<typeof cloutLadder>;
export type CloutStep = CloutView["steps"][number];
export type CloutOpinion = CloutView["opinionsOfMe"][number];

/** How popular all naras are. */
export function cloutLadder(
  order: readonly CloutPlace[],
  answers: GuideOpinions,
  nara: LadderDeps,
) {
  const changes = changesByName(nara);
  const online = nara.neighbours().filter(isOnline);
  const answered = online.filter(({ name }) => answers.has(name));
  const guessed = online.filter(({ name }) => !answers.has(name)).slice(0, maxGuesses);
  return {
    /** The top of `order` and this nara, each with what changed its points most. */
    steps: order
      .filter(({ name }, at) => at < maxSteps || name === nara.me.name)
      .map((step) => ({ ...step, changes: strongest(changes.get(step.name)) })),
    /** What online neighbours think of this nara, the highest first. */
    opinionsOfMe: [...answered, ...guessed]
      .flatMap(({ name, status }) => {
        const points = answers.get(name) ?? guessOpinion(status.personality, nara);
        return points === undefined ? [] : { name, points, isGuess: !answers.has(name) };
      })
      .sort((one, other) => other.points - one.points),
  };
}

/** One or several events with the same text that changed the clout of a nara. */
export interface CloutChange {
  /** The id of the latest event. */
  readonly id: string;
  readonly text: string;
  /** The naras in the text. */
  readonly names: readonly string[];
  readonly points: number;
  /** The points depend on whether this nara likes it. */
  readonly isMatterOfTaste: boolean;
}

/** For each nara, what changed its clout. Events with the same text are one change. */
function changesByName({ clock, ledger, projections, texts }: LadderDeps) {
  const nowS = secondsOf(clock.nowNs());
  const found = new Map<string, Map<string, CloutChange>>();
  for (const event of provenOnly(ledger).newest(maxEvents, ({ kind }) => kind === "social")) {
    const contribution = projections.clout.contributionOf(event, nowS);
    if (contribution === undefined) continue;
    const { name, points } = contribution;
    const ofNara = found.get(name) ?? new Map<string, CloutChange>();
    found.set(name, ofNara);
    const { text } = describeEvent(event, texts());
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

const strongest = (changes = new Map<string, CloutChange>()): readonly CloutChange[] =>
  [...changes.values()]
    .sort((one, other) => Math.abs(other.points) - Math.abs(one.points))
    .slice(0, maxChanges);

/** The points of clout that guides give this nara, by the name of the guide. */
export type GuideOpinions = ReadonlyMap<string, number>;

/** The user waits for the responses. Later ones are used the next time. */
const maxWaitMs = 1500;

/** Returns a function that asks the guides among the given names. It resolves with the latest opinion of each guide. */
export function createGuideOpinions(nara: ServiceContext) {
  const opinions = new Map<string, number>();
  const requestOpinion = async ({ name }: { name: string }): Promise<void> => {
    const response = await nara.mesh.client.askGuide(name, "/clout", cloutAnswer);
    if (!response.ok) return void opinions.delete(name);
    const mine = response.value.naras?.find((rated) => rated.name === nara.me.name);
    opinions.set(name, mine?.points ?? 0);
  };
  return async (names: readonly string[]): Promise<GuideOpinions> => {
    const guides = nara.mesh.guides().filter(({ name }) => names.includes(name));
    await waitAtMost(nara, maxWaitMs, Promise.all(guides.map(requestOpinion)));
    return opinions;
  };
}

/**
 * The clout that a neighbour with this personality probably gives this nara, judging by the own ledger.
 *
 * Undefined if the own personality ignores postcards or the usual teases, which have the reason "random".
 * The guess would then be much too low.
 */
export function guessOpinion(neighbour: Personality, nara: LadderDeps): number | undefined {
  const { me, clock, ledger, personality } = nara;
  if (!remembersPostcards(personality) || !keepsSocial(personality, "tease", "random"))
    return undefined;
  const remembered = provenOnly(ledger)
    .about(me.name)
    .filter((event) => remembers(neighbour, event));
  return expectedClout(remembered, neighbour, secondsOf(clock.nowNs())).get(me.name) ?? 0;
}
