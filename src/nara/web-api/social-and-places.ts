/**
 * The answers about social life and places: `/social/*`, `/world/journeys`, `/network/map`,
 * `/proximity` (ui-and-api §b).
 */
import { nsPerS } from "../base/nanoseconds.ts";
import { goFloat, goMap, goString } from "../codec/go-format.ts";
import { quip } from "../events/quips.ts";
import { isEvidence } from "../events/social.ts";
import { areInSameBarrio, type BarrioGrid, type Coordinate, monthAt } from "../identity/barrio.ts";
import { jsonText } from "../mesh/wire/http.ts";
import type { Postcard } from "../mesh/wire/protocol.ts";
import { hopsOf, isComplete, rewardsOf } from "../services/postcards/chain.ts";
import {
  listOf,
  listOrNull,
  mapOf,
  nowS,
  structOf,
  type WebApiParts,
  type WebRoute,
} from "./route.ts";

/** §b. */
const recentShown = 5;
const journeysShown = 20;

export function socialAndPlacesRoutes(parts: WebApiParts): readonly WebRoute[] {
  const { me, ledger, projections } = parts;
  const server = goString(me.name);
  return [
    {
      path: "/social/clout",
      answer: () =>
        jsonText(mapOf({ server, clout: goMap(projections.clout.scores(nowS(parts)), goFloat) })),
    },
    {
      path: "/social/teases",
      answer() {
        const teases = [...projections.teases.givenByName()]
          .sort(([, one], [, other]) => other - one)
          .map(([actor, count]) => structOf({ actor: goString(actor), count: String(count) }));
        return jsonText(mapOf({ server, teases: listOrNull(teases) }));
      },
    },
    {
      path: "/social/recent",
      answer() {
        const events = ledger
          .newest(recentShown, (event) => event.kind === "social" && !isEvidence(event.payload))
          .flatMap(({ kind, payload, tsNs }) =>
            kind === "social"
              ? [
                  mapOf({
                    actor: goString(payload.actor),
                    target: goString(payload.target),
                    reason: goString(payload.reason),
                    message: goString(quip(payload.reason, payload.target)),
                    timestamp: String(tsNs / nsPerS),
                  }),
                ]
              : [],
          );
        return jsonText(mapOf({ server, events: listOrNull(events) }));
      },
    },
    {
      path: "/world/journeys",
      answer() {
        const journeys = (parts.journeys?.() ?? []).slice(0, journeysShown).map(journeyShown);
        return jsonText(mapOf({ server, journeys: listOrNull(journeys) }));
      },
    },
    {
      path: "/network/map",
      answer: () => jsonText(mapOf({ server, nodes: listOf(nodesOf(parts)) })),
    },
    {
      path: "/proximity",
      answer() {
        const map: BarrioGrid = {
          gridMs: projections.roundTrips.gridMs(),
          month: monthAt(parts.clock.nowNs(), 0),
        };
        const here = { name: me.name, coordinate: parts.status().coordinates };
        const members = parts
          .neighbours()
          .filter(({ name, status }) =>
            areInSameBarrio(here, { name, coordinate: status.coordinates }, map),
          );
        return jsonText(
          mapOf({
            server,
            barrio_emoji: goString(parts.barrio().emoji),
            barrio_members: listOrNull(members.map(({ name }) => goString(name))),
            grid_size: goFloat(map.gridMs),
          }),
        );
      },
    },
  ];
}

const nodesOf = (parts: WebApiParts): readonly string[] => [
  mapOf({
    name: goString(parts.me.name),
    coordinates: placeShown(parts.status().coordinates),
    online: "true",
    is_self: "true",
  }),
  ...parts.neighbours().map(({ name, status, life: { online }, roundTrip }) => {
    return mapOf({
      name: goString(name),
      coordinates: placeShown(status.coordinates),
      online: String(online === "ONLINE"),
      is_self: "false",
      ...(roundTrip && {
        rtt_to_us: goFloat(roundTrip.lastMs),
        avg_rtt: goFloat(roundTrip.averageMs),
      }),
    });
  }),
];

const placeShown = (place: Coordinate | undefined): string =>
  place === undefined
    ? "null"
    : structOf({
        x: goFloat(place.x),
        y: goFloat(place.y),
        height: goFloat(place.height),
        error: goFloat(place.error),
      });

const journeyShown = (card: Postcard): string =>
  mapOf({
    id: goString(card.id),
    message: goString(card.message),
    originator: goString(card.originator),
    hops: listOf(
      hopsOf(card).map(({ nara, timestamp, stamp, signature }) =>
        mapOf({
          nara: goString(nara),
          timestamp: String(timestamp),
          stamp: goString(stamp),
          signature: goString(signature),
        }),
      ),
    ),
    rewards: goMap(rewardsOf(card), goFloat),
    complete: String(isComplete(card)),
  });
