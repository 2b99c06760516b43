/** The details that pages show about single naras and the map. They are computed on request. */
import { msOf } from "../../base/nanoseconds.ts";
import { mentionsOf, type SyncEvent } from "../../events/sync-event.ts";
import { type Coordinate, distanceMs, isFinitePlace } from "../../identity/barrio.ts";
import { provenOnly } from "../../ledger/queries.ts";
import { uptimePeriods } from "../../life/reports.ts";
import { isOnline, type Neighbour } from "../../neighbours/neighbour.ts";
import type { ReaderDeps, ServiceContext } from "../../runtime/service.ts";
import type { CloutPlace } from "../own-clout/clout-ladder.ts";

export type AcquaintanceView = ReturnType<typeof acquaintance>;

/** What this nara and another one have done together. */
export function acquaintance(
  name: string,
  opinionOfMe: number,
  { me, ledger, ignoredTeases }: ReaderDeps<"ignoredTeases" | "ledger">,
) {
  const ignored = ignoredTeases.all().filter((tease) => mentionsOf(tease).includes(name));
  const shared = [...provenOnly(ledger).about(name), ...ignored].filter(
    (event) => event.emitter === me.name || mentionsOf(event).includes(me.name),
  );
  const teases = shared.flatMap((event) =>
    event.kind === "social" && event.payload.type === "tease" ? [event.payload] : [],
  );
  // Reports are dated back, perhaps to a time before their author was born.
  const meetings = shared.filter(({ kind }) => kind !== "observation");
  const earliestNs = meetings.reduce<bigint | undefined>(
    (earliest, { tsNs }) => (earliest === undefined || tsNs < earliest ? tsNs : earliest),
    undefined,
  );
  return {
    /** The earliest remembered event in which both appear, except reports; 0 if there is none. */
    sinceMs: earliestNs === undefined ? 0 : msOf(earliestNs),
    /** Remembered teases between the two. */
    teases: {
      byMe: teases.filter(({ actor }) => actor === me.name).length,
      ofMe: teases.filter(({ target }) => target === me.name).length,
    },
    /** Postcards of this nara that the other one has passed on. */
    postcardsPassedOn: shared.filter((event) => isPassedOn(event, name, me.name)).length,
    /** What the other one thinks of this nara, in points of clout; 0 if that is unknown. */
    opinionOfMe,
  };
}

const isPassedOn = (event: SyncEvent, carrier: string, writer: string): boolean =>
  event.kind === "social" &&
  event.payload.reason === "journey-pass" &&
  event.payload.actor === carrier &&
  event.payload.target === writer;

/** The newest periods that a page shows. */
const maxPeriods = 200;

export type LifeView = ReturnType<typeof lifeViewOf>;
export type OnlinePeriod = LifeView["online"][number];

/** How a nara lives, this one or another one. */
export const lifeViewOf = (
  name: string,
  cloutOrder: readonly CloutPlace[],
  { lives, projections }: Pick<ServiceContext, "lives" | "projections">,
) => ({
  /** The nara that teases it most, and the one that it teases most. Not for a tie or a single tease. */
  bestFriends: projections.teases.clearFriendsOf(name),
  /** Its place on the ladder of clout; 0 if it has no clout. */
  place: cloutOrder.find((step) => step.name === name)?.place ?? 0,
  /** When it was online in the last days, the oldest first. `toMs` is undefined if it is still online. */
  online: uptimePeriods(name, lives.believedEventsAbout(name))
    .filter(({ isOnline }) => isOnline)
    .slice(-maxPeriods)
    .map(({ startS, endS }) => ({ fromMs: startS * 1000, toMs: endS && endS * 1000 })),
});

/** How far away a neighbour is. */
export interface DistanceView {
  readonly name: string;
  /** The usual round trip, in ms. */
  readonly rttMs: number;
  /** It was not measured, but follows from the places of both on the map of round trips. */
  readonly isEstimated: boolean;
  /** Its direction on that map, in radians; 0 if its place is unknown. */
  readonly direction: number;
}

/**
 * How far away the online neighbours are.
 *
 * @param place the place of this nara on the map of round trips
 * @returns the nearest first. Neighbours at an unknown distance are left out
 */
export const distances = (
  place: Coordinate | undefined,
  neighbours: readonly Neighbour[],
): readonly DistanceView[] =>
  neighbours
    .filter(isOnline)
    .flatMap(({ name, status, roundTrip }): DistanceView[] => {
      const { coordinates: claimed } = status;
      const coordinates = claimed && isFinitePlace(claimed) ? claimed : undefined;
      const estimate = distanceMs(place, coordinates) ?? 0;
      const rttMs = roundTrip?.averageMs ?? estimate;
      if (rttMs <= 0) return [];
      const isKnown = place !== undefined && coordinates !== undefined;
      const direction = isKnown ? Math.atan2(coordinates.y - place.y, coordinates.x - place.x) : 0;
      return [{ name, rttMs, isEstimated: roundTrip === undefined, direction }];
    })
    .sort((one, other) => one.rttMs - other.rttMs);
