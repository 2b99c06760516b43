/** Gives the routes of a resident's web API a world without the naras that its server has withdrawn. */

import { namesIn, type SyncEvent } from "../events/sync-event.ts";
import type { TeasePartner } from "../projections/projections.ts";
import { hopsOf } from "../services/postcards/signature-chain.ts";
import type { WebApiDeps } from "./route.ts";

type ShownState = Pick<
  WebApiDeps,
  "ledger" | "lives" | "projections" | "neighbour" | "neighbours" | "journeys"
>;

export function withoutWithdrawn(
  { ledger, lives, projections, neighbour, neighbours, journeys }: ShownState,
  isWithdrawn: (name: string) => boolean,
): ShownState {
  const { clout, teases } = projections;
  const isShown = (event: SyncEvent): boolean => !namesIn(event).some(isWithdrawn);
  const shownOf = (byName: ReadonlyMap<string, number>) =>
    new Map([...byName].filter(([name]) => !isWithdrawn(name)));
  const shownPartner = (partner: TeasePartner | undefined) =>
    partner && isWithdrawn(partner.name) ? undefined : partner;
  /** A withdrawn nara gets the response for a name that nobody has. */
  const masked = (name: string): string => (isWithdrawn(name) ? "" : name);
  return {
    neighbour: (name) => neighbour(masked(name)),
    neighbours: () => neighbours().filter(({ name }) => !isWithdrawn(name)),
    journeys: () => journeys().filter((card) => !hopsOf(card).some((hop) => isWithdrawn(hop.nara))),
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
      names: () => [...lives.names()].filter((name) => !isWithdrawn(name)),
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
