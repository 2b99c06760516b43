/**
 * Computes, on request, the details that pages show about a single nara and about network
 * distances.
 */
import type { NaraName } from "../../../nara/base/authorship.ts";
import { msOf } from "../../../nara/base/nanoseconds.ts";
import { factsOf } from "../../../nara/events/event-facts.ts";
import { mentionsOf, newestFirst, type SyncEvent } from "../../../nara/events/sync-event.ts";
import { type Coordinate, distanceMs, isFiniteCoordinate } from "../../../nara/identity/barrio.ts";
import { provenOnly } from "../../../nara/ledger/queries.ts";
import { isOnline, type Neighbour } from "../../../nara/neighbours/neighbour.ts";
import type { ReaderDeps } from "../../../nara/runtime/service.ts";
import { activityOf } from "../../activity/event-activity.ts";

export type RelationshipView = ReturnType<typeof describeRelationship>;

export const noRelationship: RelationshipView = {
  sinceMs: 0,
  teases: { byMe: 0, ofMe: 0 },
  postcardsPassedOn: 0,
  opinionOfMe: 0,
};

/** Summarises the interactions between this nara and the nara `name`. */
export function describeRelationship(
  name: string,
  opinionOfMe: number,
  { me, ledger, ignoredEvents }: ReaderDeps<"ignoredEvents" | "ledger">,
) {
  const ignored = ignoredEvents.all().filter((event) => mentionsOf(event).includes(name));
  const shared = [...provenOnly(ledger).about(name), ...ignored].filter(
    (event) => event.emitter === me.name || mentionsOf(event).includes(me.name),
  );
  const teases = shared.map(factsOf).filter(({ type }) => type === "tease");
  // Exclude observations. Their timestamp is that of the observed fact, which can be long before
  // the two naras met.
  const meetings = shared.filter(({ kind }) => kind !== "observation");
  const earliestNs = meetings.reduce<bigint | undefined>(
    (earliest, { tsNs }) => (earliest === undefined || tsNs < earliest ? tsNs : earliest),
    undefined,
  );
  return {
    /**
     * The time of the earliest event in the ledger that involves both naras, excluding
     * observations, or 0 if there is none.
     */
    sinceMs: earliestNs === undefined ? 0 : msOf(earliestNs),
    /** The number of known teases in each direction. */
    teases: {
      byMe: teases.filter(({ actor }) => actor === me.name).length,
      ofMe: teases.filter(({ target }) => target === me.name).length,
    },
    /** The number of this nara's postcards that the other nara has forwarded. */
    postcardsPassedOn: shared.filter((event) => isPassedOn(event, name, me.name)).length,
    /** The clout that the other nara gives this nara, or 0 if unknown. */
    opinionOfMe,
  };
}

const isPassedOn = (event: SyncEvent, carrier: string, writer: string): boolean =>
  event.kind === "social" &&
  factsOf(event).type === "postcard-hop" &&
  event.payload.actor === carrier &&
  event.payload.target === writer;

/** The number of jokes on a profile. */
const maxTeases = 4;

/** Builds the activity summary of any nara, including this one. */
export const lifeViewOf = (
  name: string,
  nara: ReaderDeps<"ignoredEvents" | "ledger" | "projections">,
) => ({
  /**
   * The nara that teases `name` most, and the nara that `name` teases most. A tie or a single tease
   * does not qualify.
   */
  bestFriends: nara.projections.teases.clearTopPartnersOf(name),
  /** Its latest teases, newest first. */
  teases: newestFirst([...provenOnly(nara.ledger).about(name), ...nara.ignoredEvents.all()])
    .filter((event) => event.emitter === name && factsOf(event).type === "tease")
    .slice(0, maxTeases)
    .map((event) => activityOf(event, nara)),
});

/** The network distance to a neighbour. */
export interface DistanceView {
  readonly name: NaraName;
  /** The average round-trip time. */
  readonly rttMs: number;
  /**
   * Whether `rttMs` is estimated from the Vivaldi coordinates of both naras, instead of measured.
   */
  readonly isEstimated: boolean;
  /**
   * The direction of the neighbour in the coordinate plane, in radians, or 0 if a coordinate is
   * unknown.
   */
  readonly direction: number;
}

/**
 * Returns the distances to the online neighbours, nearest first. Neighbours at an unknown distance
 * are omitted.
 *
 * @param place This nara's Vivaldi coordinate.
 */
export const distances = (
  place: Coordinate | undefined,
  neighbours: readonly Neighbour[],
): readonly DistanceView[] =>
  neighbours
    .filter(isOnline)
    .flatMap(({ name, status, roundTrip }): DistanceView[] => {
      const { coordinates: claimed } = status;
      const coordinates = claimed && isFiniteCoordinate(claimed) ? claimed : undefined;
      const estimate = distanceMs(place, coordinates) ?? 0;
      const rttMs = roundTrip?.averageMs ?? estimate;
      if (rttMs <= 0) return [];
      const isKnown = place !== undefined && coordinates !== undefined;
      const direction = isKnown ? Math.atan2(coordinates.y - place.y, coordinates.x - place.x) : 0;
      return [{ name, rttMs, isEstimated: roundTrip === undefined, direction }];
    })
    .sort((a, b) => a.rttMs - b.rttMs);
