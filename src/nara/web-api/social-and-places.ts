/**
 * The answers about social life and places: `/social/*`, `/world/journeys`, `/network/map`,
 * `/proximity` (ui-and-api §b).
 */
import { nsPerS } from "../base/nanoseconds.ts";
import { quip } from "../events/quips.ts";
import { isEvidence } from "../events/social.ts";
import { areInSameBarrio, type BarrioGrid, type Coordinate, monthAt } from "../identity/barrio.ts";
import type { Postcard } from "../mesh/wire/protocol.ts";
import { hopsOf, isComplete, rewardsOf } from "../services/postcards/chain.ts";
import {
  type Json,
  jsonRoute,
  listOrNull,
  nowS,
  structOf,
  type WebApiDeps,
  type WebRoute,
} from "./route.ts";

/** §b. */
const recentShown = 5;
const journeysShown = 20;

export function socialAndPlacesRoutes(deps: WebApiDeps): readonly WebRoute[] {
  const { me, projections } = deps;
  const server = me.name;
  return [
    jsonRoute("/social/clout", () => ({ server, clout: projections.clout.scores(nowS(deps)) })),
    jsonRoute("/social/teases", () => {
      const teases = [...projections.teases.givenByName()]
        .sort(([, one], [, other]) => other - one)
        .map(([actor, count]) => structOf({ actor, count }));
      return { server, teases: listOrNull(teases) };
    }),
    jsonRoute("/social/recent", () => ({ server, events: listOrNull(recentSocialEvents(deps)) })),
    jsonRoute("/world/journeys", () => {
      const journeys = deps.journeys().slice(0, journeysShown).map(journeyShown);
      return { server, journeys: listOrNull(journeys) };
    }),
    jsonRoute("/network/map", () => ({ server, nodes: nodesOf(deps) })),
    jsonRoute("/proximity", () => proximityOf(deps)),
  ];
}

const recentSocialEvents = ({ ledger }: WebApiDeps): readonly Json[] =>
  ledger
    .newest(recentShown, (event) => event.kind === "social" && !isEvidence(event.payload))
    .filter((event) => event.kind === "social")
    .map(({ payload: { actor, target, reason }, tsNs }) => ({
      actor,
      target,
      reason,
      message: quip(reason, target),
      timestamp: tsNs / nsPerS,
    }));

function proximityOf(deps: WebApiDeps): Json {
  const grid: BarrioGrid = {
    gridMs: deps.projections.roundTrips.gridMs(),
    month: monthAt(deps.clock.nowNs(), 0),
  };
  const here = { name: deps.me.name, coordinate: deps.status().coordinates };
  const members = deps
    .neighbours()
    .filter(({ name, status }) =>
      areInSameBarrio(here, { name, coordinate: status.coordinates }, grid),
    );
  return {
    server: deps.me.name,
    barrio_emoji: deps.barrio().emoji,
    barrio_members: listOrNull(members.map(({ name }) => name)),
    grid_size: grid.gridMs,
  };
}

const nodesOf = (deps: WebApiDeps): readonly Json[] => [
  {
    name: deps.me.name,
    coordinates: placeShown(deps.status().coordinates),
    online: true,
    is_self: true,
  },
  ...deps.neighbours().map(({ name, status, life, roundTrip }) => ({
    name,
    coordinates: placeShown(status.coordinates),
    online: life.online === "ONLINE",
    is_self: false,
    rtt_to_us: roundTrip?.lastMs,
    avg_rtt: roundTrip?.averageMs,
  })),
];

const placeShown = (place: Coordinate | undefined): Json =>
  place ? structOf({ x: place.x, y: place.y, height: place.height, error: place.error }) : null;

const journeyShown = (card: Postcard): Json => ({
  id: card.id,
  message: card.message,
  originator: card.originator,
  hops: hopsOf(card).map(({ nara, timestamp, stamp, signature }) => ({
    nara,
    timestamp,
    stamp,
    signature,
  })),
  rewards: rewardsOf(card),
  complete: isComplete(card),
});
