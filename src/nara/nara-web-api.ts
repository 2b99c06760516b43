/** Connects the web API to the services of a running nara. */
import { createLogger } from "./base/ports.ts";
import type { Postcard } from "./mesh/wire/protocol.ts";
import type { WebApiFactory } from "./nara-requests.ts";
import { postcardsService } from "./services/postcards/postcards.ts";
import { hopsOf } from "./services/postcards/signature-chain.ts";
import { presenceService } from "./services/presence/presence.ts";
import { stashService } from "./services/stash/stash.ts";
import type { WebApiDeps } from "./web-api/route.ts";
import { createWebApi } from "./web-api/web-api.ts";
import { withoutRemoved } from "./web-api/without-removed.ts";

export const createNaraWebApi: WebApiFactory = (nara, fallback) => {
  const { ports, runtime, settings, workBudget } = nara;
  const { keyring, ledger, lives, projections } = runtime;
  const postcards = runtime.apiOf(postcardsService);
  const stash = runtime.apiOf(stashService);
  const presence = runtime.apiOf(presenceService);
  const { neighbour, neighbours } = presence;
  const status = () => presence.own.status();
  // The user keeps its postcards, but their hops show when each carrier was online. A resident writes
  // only for an audience, whom it may name.
  const isForgotten = (card: Postcard): boolean =>
    hopsOf(card).some(({ nara, timestamp }) =>
      runtime.trust.tierOf(card.originator) === "bootstrap"
        ? runtime.hazyPast.hasExpired(Number(timestamp) * 1000)
        : runtime.hazyPast.hasForgotten([nara], Number(timestamp) * 1000),
    );
  const journeys = () => postcards.home().filter((card) => !isForgotten(card));
  const state = { ledger, projections, lives, neighbour, neighbours, journeys, status };
  const isRemoved = (name: string): boolean =>
    runtime.isBlocked(name) || (ports.erasures?.has(name) ?? false);
  const deps: WebApiDeps = {
    ...ports,
    logger: createLogger(ports.log, "web-api"),
    workBudget,
    me: runtime.me,
    keyring,
    ...(ports.isBlocked ? withoutRemoved(state, isRemoved) : state),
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
