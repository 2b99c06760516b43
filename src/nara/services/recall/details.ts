/** The details that pages show about single naras and the map. They are computed on request. */

import { msOf, secondsOf } from "../../base/nanoseconds.ts";
import type { Clock } from "../../base/ports.ts";
import type { TierOf } from "../../base/tiers.ts";
import { mentionsOf, type SyncEvent } from "../../events/sync-event.ts";
import { type Coordinate, isFinitePlace } from "../../identity/barrio.ts";
import type { Ledger } from "../../ledger/ledger-types.ts";
import { type FactReader, provenOnly } from "../../ledger/queries.ts";
import type { Lives } from "../../life/lives.ts";
import { uptimePeriods } from "../../life/reports.ts";
import { isOnline, type Neighbour } from "../../neighbours/neighbour.ts";
import type { CloutGiver } from "../../projections/clout.ts";
import type { Projections } from "../../projections/projections.ts";
import { distanceMs } from "../../projections/proximity.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { isVerifiedVoter } from "../../trust/checkpoint-proof.ts";
import type { IgnoredTeases } from "../../trust/intake.ts";
import { type CheckpointView, figuresView } from "../checkpoints/checkpoints-view.ts";
import {
  type CloutLadderParts,
  canGuessOpinions,
  cloutAccordingTo,
  type ScoresByGuide,
} from "./clout-ladder.ts";
import type { AcquaintanceView, DistanceView, LifeView } from "./recall-view.ts";

export interface AcquaintanceParts {
  readonly myName: string;
  readonly clock: Pick<Clock, "nowNs">;
  readonly ledger: FactReader & Pick<Ledger, "trustOf">;
  readonly giver: Pick<CloutGiver, "personality">;
  readonly ignoredTeases: Pick<IgnoredTeases, "all">;
  neighbours(): readonly Neighbour[];
}

/** What this nara and another one have done together (`AcquaintanceView`). */
export function acquaintance(
  name: string,
  parts: AcquaintanceParts,
  answers: ScoresByGuide,
): AcquaintanceView {
  const { myName, clock } = parts;
  const proven = provenOnly(parts.ledger);
  const ignored = parts.ignoredTeases.all().filter((tease) => mentionsOf(tease).includes(name));
  const shared = [...proven.about(name), ...ignored].filter(
    (event) => event.emitter === myName || mentionsOf(event).includes(myName),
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
  const personality = parts.neighbours().find((one) => one.name === name)?.status.personality;
  const nowS = secondsOf(clock.nowNs());
  const guess = () =>
    personality && canGuessOpinions(parts.giver.personality)
      ? cloutAccordingTo(personality, proven.about(myName), nowS)
      : undefined;
  return {
    sinceMs: earliestNs === undefined ? 0 : msOf(earliestNs),
    teases: {
      byMe: teases.filter(({ actor }) => actor === myName).length,
      ofMe: teases.filter(({ target }) => target === myName).length,
    },
    postcardsPassedOn: shared.filter((event) => isPassedOn(event, name, myName)).length,
    opinionOfMe: (answers.get(name) ?? guess())?.get(myName) ?? 0,
  };
}

const isPassedOn = (event: SyncEvent, carrier: string, writer: string): boolean =>
  event.kind === "social" &&
  event.payload.reason === "journey-pass" &&
  event.payload.actor === carrier &&
  event.payload.target === writer;

export interface LifeParts extends Pick<CloutLadderParts, "cloutOrder"> {
  readonly lives: Pick<Lives, "believedEventsAbout">;
  readonly projections: Pick<Projections, "teases">;
}

/** The newest periods that a page shows. */
const maxPeriods = 200;

/** How a nara lives: when it was online, who its friends are, and its place on the ladder of clout. */
export const lifeViewOf = (name: string, parts: LifeParts): LifeView => ({
  bestFriends: parts.projections.teases.clearFriendsOf(name),
  place: parts.cloutOrder().find((one) => one.name === name)?.place ?? 0,
  online: uptimePeriods(name, parts.lives.believedEventsAbout(name))
    .filter(({ isOnline }) => isOnline)
    .slice(-maxPeriods)
    .map(({ startS, endS }) => ({ fromMs: startS * 1000, toMs: endS && endS * 1000 })),
});

/** Largest number of listed checkpoints: one a day for three months. */
const maxCheckpoints = 100;

export interface ChainParts {
  readonly ledger: Parameters<typeof provenOnly>[0];
  readonly keyring: Pick<ServiceContext["keyring"], "nameOfId">;
  readonly trust: { readonly tierOf: TierOf };
}

/** The proven checkpoints about a nara, the latest first. */
export function chainOf(parts: ChainParts, name: string): readonly CheckpointView[] {
  return [...provenOnly(parts.ledger).targeting("checkpoint", name)]
    .sort((one, other) => Number(other.payload.as_of_time - one.payload.as_of_time))
    .slice(0, maxCheckpoints)
    .map(({ id, payload }) => ({
      id,
      asOfMs: Number(payload.as_of_time) * 1000,
      figures: figuresView(payload),
      previousId: payload.previous_checkpoint_id,
      voters: (payload.voter_ids ?? [])
        .filter((id) => isVerifiedVoter(id, payload, { ...parts.trust, keyring: parts.keyring }))
        .map((voterId) => ({
          name: parts.keyring.nameOfId(voterId) ?? "",
          id: voterId,
          isSubject: voterId === payload.subject_id,
        })),
    }));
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
