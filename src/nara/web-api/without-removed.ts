/** Gives the routes of a resident's web API a world without the naras that its server has removed. */

import { namesIn, type SyncEvent } from "../events/sync-event.ts";
import { founderOf } from "../identity/appearance.ts";
import type { Neighbour } from "../neighbours/neighbour.ts";
import type { NaraStatus } from "../neighbours/status.ts";
import type { TeasePartner } from "../projections/projections.ts";
import { hopsOf } from "../services/postcards/signature-chain.ts";
import type { WebApiDeps } from "./route.ts";

type ShownState = Pick<
  WebApiDeps,
  "ledger" | "lives" | "projections" | "neighbour" | "neighbours" | "journeys" | "status"
>;

export function withoutRemoved(
  { ledger, lives, projections, neighbour, neighbours, journeys, status }: ShownState,
  isRemoved: (name: string) => boolean,
): ShownState {
  const { clout, teases } = projections;
  const isShown = (event: SyncEvent): boolean => !namesIn(event).some(isRemoved);
  const shownOf = (byName: ReadonlyMap<string, number>) =>
    new Map([...byName].filter(([name]) => !isRemoved(name)));
  const shownPartner = (partner: TeasePartner | undefined) =>
    partner && isRemoved(partner.name) ? undefined : partner;
  /** A removed nara gets the response for a name that nobody has. */
  const masked = (name: string): string => (isRemoved(name) ? "" : name);
  /** A trend is named after its founder. */
  const shownStatus = (own: NaraStatus): NaraStatus =>
    own.trend && isRemoved(founderOf(own.trend)) ? { ...own, trend: "", trendEmoji: "" } : own;
  const shownNeighbour = (one: Neighbour | undefined): Neighbour[] =>
    one && !isRemoved(one.name) ? [{ ...one, status: shownStatus(one.status) }] : [];
  return {
    status: () => shownStatus(status()),
    neighbour: (name) => shownNeighbour(neighbour(name))[0],
    neighbours: () => neighbours().flatMap(shownNeighbour),
    journeys: () => journeys().filter((card) => !hopsOf(card).some((hop) => isRemoved(hop.nara))),
    ledger: {
      ...ledger,
      get: (id) => [ledger.get(id)].find((event) => event && isShown(event)),
      about: (name) => ledger.about(name).filter(isShown),
      ofKind: (kind) => ledger.ofKind(kind).filter((event) => isShown(event as SyncEvent)),
      targeting: (kind, name) =>
        ledger.targeting(kind, name).filter((event) => isShown(event as SyncEvent)),
      newest: (limit, wanted = () => true, ...rest) =>
        ledger.newest(limit, (event) => wanted(event) && isShown(event), ...rest),
      onAdd: (listener) => ledger.onAdd((added) => isShown(added.event) && listener(added)),
    },
    lives: {
      names: () => [...lives.names()].filter((name) => !isRemoved(name)),
      lifeOf: (name) => lives.lifeOf(masked(name)),
      trustedEventsAbout: (name) => lives.trustedEventsAbout(masked(name)),
    },
    projections: {
      ...projections,
      clout: {
        ...clout,
        scores: (atS) => shownOf(clout.scores(atS)),
        scoreOf: (name, atS) => clout.scoreOf(masked(name), atS),
      },
      teases: {
        ...teases,
        givenByName: () => shownOf(teases.givenByName()),
        topPartnersOf(name) {
          const { from, to } = teases.topPartnersOf(name);
          return { from: shownPartner(from), to: shownPartner(to) };
        },
      },
    },
  };
}
