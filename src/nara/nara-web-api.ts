/** Connects the web API to the services of a running nara. */

import { founderOf } from "./base/appearance.ts";
import { createLogger } from "./base/ports.ts";
import { namesIn, type SyncEvent } from "./events/sync-event.ts";
import { readerWhere } from "./ledger/queries.ts";
import type { Postcard } from "./mesh/wire/protocol.ts";
import type { WebApiFactory } from "./nara-requests.ts";
import type { Neighbour } from "./neighbours/neighbour.ts";
import type { NaraStatus } from "./neighbours/status.ts";
import { postcardsService } from "./services/postcards/postcards.ts";
import { hopsOf } from "./services/postcards/signature-chain.ts";
import { presenceService } from "./services/presence/presence.ts";
import { stashService } from "./services/stash/stash.ts";
import type { WebApiDeps } from "./web-api/route.ts";
import { createWebApi } from "./web-api/web-api.ts";

export const createNaraWebApi: WebApiFactory = (nara, fallback) => {
  const { ports, runtime, settings, workBudget } = nara;
  const { keyring, ledger, lives, projections } = runtime;
  const postcards = runtime.apiOf(postcardsService);
  const stash = runtime.apiOf(stashService);
  const presence = runtime.apiOf(presenceService);
  // Hops show when carriers were online, so a postcard is hidden once such a time must be forgotten.
  // A resident's postcard may name a visitor, so it always expires.
  const isForgotten = (card: Postcard): boolean =>
    hopsOf(card).some(({ nara, timestamp }) =>
      runtime.trust.tierOf(card.originator) === "bootstrap"
        ? runtime.hazyPast.hasExpired(Number(timestamp) * 1000)
        : runtime.hazyPast.hasForgotten([nara], Number(timestamp) * 1000),
    );
  // A resident stores what concerns a blocked nara, for an unblock, but shows none of it.
  const isRemoved = (name: string): boolean =>
    runtime.isBlocked(name) || (ports.erasures?.has(name) ?? false);
  const isShown = (event: SyncEvent): boolean => !namesIn(event).some(isRemoved);
  const shownOf = (byName: ReadonlyMap<string, number>) =>
    new Map([...byName].filter(([name]) => !isRemoved(name)));
  /** A removed nara gets the response for a name that nobody has. */
  const masked = (name: string): string => (isRemoved(name) ? "" : name);
  /** A trend is named after its founder. */
  const shownStatus = (status: NaraStatus): NaraStatus =>
    status.trend && isRemoved(founderOf(status.trend))
      ? { ...status, trend: "", trendEmoji: "" }
      : status;
  const shownNeighbour = (one: Neighbour | undefined): Neighbour[] =>
    one && !isRemoved(one.name) ? [{ ...one, status: shownStatus(one.status) }] : [];
  const { clout, teases } = projections;
  const deps: WebApiDeps = {
    ...ports,
    logger: createLogger(ports.log, "web-api"),
    workBudget,
    me: runtime.me,
    keyring,
    status: () => shownStatus(presence.own.status()),
    neighbour: (name) => shownNeighbour(presence.neighbour(name))[0],
    neighbours: () => presence.neighbours().flatMap(shownNeighbour),
    journeys: () =>
      postcards
        .home()
        .filter((card) => !isForgotten(card) && !hopsOf(card).some((hop) => isRemoved(hop.nara))),
    ledger: {
      ...ledger,
      ...readerWhere(ledger, isShown),
      get: (id) => [ledger.get(id)].find((event) => event && isShown(event)),
      events: () => ledger.events().filter(isShown),
      onAdd: (listener) => ledger.onAdd((added) => isShown(added.event) && listener(added)),
    },
    lives: {
      names: () => lives.names().filter((name) => !isRemoved(name)),
      lifeOf: (name) => lives.lifeOf(masked(name)),
      trustedEventsAbout: (name) => lives.trustedEventsAbout(masked(name)),
    },
    projections: {
      roundTrips: projections.roundTrips,
      clout: {
        scores: (atS) => shownOf(clout.scores(atS)),
        scoreOf: (name, atS) => clout.scoreOf(masked(name), atS),
      },
      teases: {
        givenByName: () => shownOf(teases.givenByName()),
        receivedByName: () => shownOf(teases.receivedByName()),
        topPartnersOf(name) {
          const { from, to } = teases.topPartnersOf(name);
          const shown = (partner: typeof from) =>
            partner && isRemoved(partner.name) ? undefined : partner;
          return { from: shown(from), to: shown(to) };
        },
      },
    },
    tierOf: runtime.trust.tierOf,
    life: () => presence.own.life(),
    barrio: () => presence.own.barrio(),
    barrioOf: (neighbour) => presence.own.barrioOf(neighbour),
    get startJourney() {
      return settings.preferences.readOnly ? undefined : postcards.send;
    },
    isReadOnly: () => settings.preferences.readOnly,
    stash,
    countDrop(reason) {
      runtime.drops.count(reason);
      runtime.tracer.record?.({
        type: "dropped",
        reason,
        message: { kind: "unknown", transport: "mesh" },
      });
    },
  };
  return createWebApi(deps, fallback);
};
