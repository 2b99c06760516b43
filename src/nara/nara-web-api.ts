/** Connects the web API to the services of a running nara. */
import type { WebApiFactory } from "./nara-requests.ts";
import { presenceService } from "./services/presence/presence.ts";
import { createWebApi, type WebApiParts } from "./web-api/web-api.ts";

export const createNaraWebApi: WebApiFactory = (nara, otherwise) => {
  const { ports, runtime, services, settings, workBudget } = nara;
  const { keyring, ledger, projections } = runtime;
  const { postcards, stash } = services;
  const presence = runtime.apiOf(presenceService);
  const parts: WebApiParts = {
    ...ports,
    workBudget,
    me: runtime.me,
    keyring,
    ledger,
    projections,
    lives: runtime.lives,
    tierOf: runtime.trust.tierOf,
    status: () => presence.own.status(),
    life: () => presence.own.life(),
    barrio: () => presence.own.barrio(),
    barrioOf: (neighbour) => presence.own.barrioOf(neighbour),
    neighbour: presence.neighbour,
    neighbours: presence.neighbours,
    journeys: postcards.home,
    get startJourney() {
      return settings.manners.readOnly ? undefined : postcards.send;
    },
    isReadOnly: () => settings.manners.readOnly,
    stash,
    countDrop: runtime.drops.count,
  };
  return createWebApi(parts, otherwise);
};
