/**
 * The web API routes for social events, postcards and network coordinates: `/social/*`,
 * `/world/journeys`, `/network/map` and `/proximity` (docs/reference/protocol/ui-and-api.md §b).
 */

import { nsPerS } from "../base/nanoseconds.ts";
import { isHeartbeat } from "../events/social.ts";
import { areInSameBarrio, type BarrioGrid, type Coordinate, monthAt } from "../identity/barrio.ts";
import type { Postcard } from "../mesh/wire/protocol.ts";
import { hopsOf, isComplete, rewardsOf } from "../services/postcards/signature-chain.ts";
import { quip } from "./event-description.ts";
import {
  type Json,
  jsonRoute,
  listOrNull,
  nowS,
  structOf,
  type WebApiDeps,
  type WebRoute,
} from "./route.ts";

/** The lengths of the lists in `/social/recent` and `/world/journeys` (§b). */
const maxRecentEvents = 5;
const maxJourneys = 20;

export function socialAndPlacesRoutes(deps: WebApiDeps): readonly WebRoute[] {
  const { me, projections } = deps;
  const server = me.name;
  return [
    jsonRoute("/social/clout", () => ({ server, clout: projections.clout.scores(nowS(deps)) })),
    jsonRoute("/social/teases", () => {
      const teases = [...projections.teases.givenByName()]
        .sort(([, a], [, b]) => b - a)
        .map(([actor, count]) => structOf({ actor, count }));
      return { server, teases: listOrNull(teases) };
    }),
    jsonRoute("/social/recent", () => ({ server, events: listOrNull(recentSocialEvents(deps)) })),
    jsonRoute("/world/journeys", () => {
      const journeys = deps.journeys().slice(0, maxJourneys).map(journeyJson);
      return { server, journeys: listOrNull(journeys) };
    }),
    jsonRoute("/network/map", () => ({ server, nodes: nodesOf(deps) })),
    jsonRoute("/proximity", () => proximityOf(deps)),
  ];
}

const recentSocialEvents = ({ ledger }: WebApiDeps): readonly Json[] =>
  ledger
    .newest(maxRecentEvents, (event) => event.kind === "social" && !isHeartbeat(event.payload))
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
    coordinates: coordinateJson(deps.status().coordinates),
    online: true,
    is_self: true,
  },
  ...deps.neighbours().map(({ name, status, life, roundTrip }) => ({
    name,
    coordinates: coordinateJson(status.coordinates),
    online: life.online === "ONLINE",
    is_self: false,
    rtt_to_us: roundTrip?.lastMs,
    avg_rtt: roundTrip?.averageMs,
  })),
];

const coordinateJson = (place: Coordinate | undefined): Json =>
  place ? structOf({ x: place.x, y: place.y, height: place.height, error: place.error }) : null;

const journeyJson = (card: Postcard): Json => ({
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
