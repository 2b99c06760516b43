/** Builds the clout ladder: the ranking of all naras by clout, and the events behind each score. */

import { secondsOf } from "../../../nara/base/nanoseconds.ts";
import { type EventFacts, factsOf } from "../../../nara/events/event-facts.ts";
import { provenOnly } from "../../../nara/ledger/queries.ts";
import { isOnline, type Neighbour } from "../../../nara/neighbours/neighbour.ts";
import { dependsOnResonance } from "../../../nara/projections/clout.ts";
import type { ReaderDeps } from "../../../nara/runtime/service.ts";

export interface CloutPlace {
  readonly name: string;
  readonly points: number;
  /**
   * The rank, starting at 1, or 0 for a nara without clout. Naras whose points are equal to one
   * decimal place share a rank.
   */
  readonly place: number;
}

/** Converts points to whole tenths, the precision that pages display. */
export const tenthsOf = (points: number): number => Math.round(points * 10);

/**
 * Ranks this nara, its online neighbours and all other naras with clout, highest first. Every
 * screen that shows a rank uses this function, so that they agree.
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
  /** Maps tenths of points to a rank. Ties share a rank, and zero points map to rank 0. */
  const places = new Map([[0, 0]]);
  return inOrder.map(([name, points], index) => {
    const place = places.get(tenthsOf(points)) ?? index + 1;
    places.set(tenthsOf(points), place);
    return { name, points, place };
  });
}

type LadderDeps = ReaderDeps<"clock" | "ledger" | "projections">;

/** The maximum number of ladder entries. This nara is listed even if it ranks lower. */
const maxSteps = 50;
/** The maximum number of changes listed per nara. */
const maxChanges = 4;
/** The maximum number of recent events that are scanned for changes. */
const maxEvents = 5000;

export type CloutView = ReturnType<typeof cloutLadder>;
export type CloutStep = CloutView["steps"][number];

export function cloutLadder(order: readonly CloutPlace[], nara: LadderDeps) {
  const changes = changesByName(nara);
  return {
    /** The top of the ranking plus this nara, each with its largest changes. */
    steps: order
      .filter(({ name }, index) => index < maxSteps || name === nara.me.name)
      .map((step) => ({ ...step, changes: strongest(changes.get(step.name)) })),
  };
}

/** A change to a nara's clout: the sum of all events that say the same. */
export interface CloutChange {
  /** The id of the latest event. */
  readonly id: string;
  readonly facts: EventFacts;
  readonly points: number;
  /** Whether the points depend on this nara's personality, as they do for a tease. */
  readonly isMatterOfTaste: boolean;
}

/** Returns the clout changes of each nara, merging events that say the same. */
function changesByName({ clock, ledger, projections }: LadderDeps) {
  const nowS = secondsOf(clock.nowNs());
  const found = new Map<string, Map<string, CloutChange>>();
  for (const event of provenOnly(ledger).newest(maxEvents, ({ kind }) => kind === "social")) {
    const contribution = projections.clout.contributionOf(event, nowS);
    if (contribution === undefined) continue;
    const { name, points } = contribution;
    const ofNara = found.get(name) ?? new Map<string, CloutChange>();
    found.set(name, ofNara);
    const facts = factsOf(event);
    // It does not matter which nara has reported the outcome of a journey.
    const isOutcome = facts.type === "postcard-return" || facts.type === "postcard-lost";
    // Separate gains from losses, because teases between the same naras can have opposite effects.
    const key = [points < 0, facts.type, isOutcome ? "" : facts.actor, facts.target].join();
    const sum = ofNara.get(key) ?? {
      id: event.id,
      facts,
      points: 0,
      isMatterOfTaste: event.kind === "social" && dependsOnResonance(event.payload.type),
    };
    ofNara.set(key, { ...sum, points: sum.points + points });
  }
  return found;
}

const strongest = (changes = new Map<string, CloutChange>()): readonly CloutChange[] =>
  [...changes.values()]
    .sort((a, b) => Math.abs(b.points) - Math.abs(a.points))
    .slice(0, maxChanges);
