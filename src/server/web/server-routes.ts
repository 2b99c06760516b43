/** What the server adds to the relay's HTTP port: villages, metrics, embeds and device routes. */

import type { IncomingMessage } from "node:http";
import { Hono } from "hono";
import * as v from "valibot";
import { fingerprintsSchema } from "../../app/base/removals.ts";
import type { EmbeddedNara } from "../../app/view/view.ts";
import { villageKinds } from "../../nara/base/village-kinds.ts";
import { copyText } from "../../nara/codec/json-reader.ts";
import type { AccessError, RequestRules } from "../../relay/admission/host-and-origin.ts";
import type { WebRoutes } from "../../relay/web/web-routes.ts";
import { pathOf, type WebServerDeps } from "../../relay/web/web-server.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import type { Door } from "../access/door.ts";
import type { Removals } from "../access/removals.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import type { RecentGuests } from "../residents/recent-guests.ts";
import type { Store } from "../store/store.ts";
import { ofWebsite, type VillageId, villageNumbered } from "../villages/village-id.ts";
import type { Villages } from "../villages/villages.ts";
import { createCards } from "./cards.ts";
import { createRecoveryRoutes, createRendezvous } from "./device-routes.ts";
import { withoutWww } from "./domains.ts";
import {
  createEmbedNews,
  createPatRoute,
  type EmbedDeps,
  type PatCounter,
} from "./embed-routes.ts";
import { isForEmbeds } from "./server-pages.ts";

interface ServerRoutesDeps extends ServerContext {
  readonly rules: RequestRules;
  readonly store: Store;
  readonly pats: PatCounter;
  readonly door: Pick<Door, "guardPlaza" | "isPrivate">;
  readonly villages: Pick<Villages, "admit" | "isAllowed">;
  readonly recentGuests: Pick<RecentGuests, "list">;
  readonly removals: Pick<Removals, "find">;
  /** Returns what the residents know about a nara, for embeds and pictures. */
  findNara(name: string, key?: string): Promise<EmbeddedNara | undefined>;
  readonly findNickname: EmbedDeps["findNickname"];
  /** Renders `/metrics`. Undefined if that endpoint is disabled. */
  readonly metricsText: (() => Promise<string>) | undefined;
}

export function createServerRoutes(
  deps: ServerRoutesDeps,
): Pick<WebServerDeps, "routes" | "validate" | "plazaAt"> {
  const { rules, villages, metricsText } = deps;
  const routes: WebRoutes = new Hono();
  routes.get("/metrics", async ({ env, body }, next) => {
    // `validateRequest` applies its stricter rules only to the exact path `/metrics`, so do not
    // serve other spellings, such as percent-encoded ones.
    if (metricsText === undefined || pathOf(env.request) !== "/metrics") return next();
    const type = "text/plain; version=0.0.4; charset=utf-8";
    return body(await metricsText(), 200, { "content-type": type });
  });
  routes.get("/village/:name/sleepers", async ({ env, json }) => {
    // Like `villageAt`, take the name as it is spelled in the URL, without decoding it.
    const website = withoutWww(pathOf(env.request).split("/")[2] ?? "");
    const guests = villages.isAllowed(ofWebsite(website))
      ? await deps.recentGuests.list(website)
      : [];
    return json(guests, 200, { "cache-control": "no-store" });
  });
  // Naras in a website village have no tunnel, and so no server API.
  routes.get("/village/:name/removals", ({ req, env, json, body }) => {
    if (deps.door.isPrivate) return body(null, 404);
    const fingerprints = req.query("of")?.split(".");
    if (!v.is(fingerprintsSchema, fingerprints)) return body(null, 400);
    if (!env.clientIp.mayRequest(limits.cost.lookUp)) return body(null, 429);
    return json(deps.removals.find(fingerprints), 200, { "cache-control": "no-store" });
  });
  routes.route("/", createEmbedNews(deps, deps.pats));
  routes.route("/", createPatRoute(deps, deps.pats));
  routes.route("/", createRendezvous(deps));
  routes.route("/", createRecoveryRoutes(deps.store, rules));
  routes.route("/", createCards(deps));
  return {
    routes,
    validate: (request) => validateRequest(rules, request),
    plazaAt(request) {
      const village = villageAt(request);
      if (village === undefined) return undefined;
      const { audience } = villageKinds[village.kind];
      const pass = new URLSearchParams(request.url?.split("?")[1]).get("pass");
      return {
        audience,
        admit(connection) {
          const admit = () => villages.admit(village, connection);
          if (village.kind === "website") admit();
          else
            connection.contain(() => deps.door.guardPlaza(village.number, pass, connection, admit));
        },
      };
    },
  };
}

function validateRequest(rules: RequestRules, request: IncomingMessage): AccessError | undefined {
  const path = pathOf(request);
  if (path === "/metrics") return rules.validate(request.headers);
  // Ignore `Origin` for embed resources, because sandboxed iframes on other websites have an opaque
  // origin.
  const { origin, ...withoutOrigin } = request.headers;
  return rules.validatePageRequest(isForEmbeds(path) ? withoutOrigin : request.headers);
}

/**
 * Returns the village that a WebSocket URL selects: `/mqtt` is the first village, `/mqtt?village=2`
 * the second, and `/mqtt/NAME` the village of an embedding website, with or without `www.`.
 */
function villageAt(request: IncomingMessage): VillageId | undefined {
  const [isPlaza, website] = /^\/mqtt(?:\/([^/]+))?$/.exec(pathOf(request)) ?? [];
  if (isPlaza === undefined) return undefined;
  if (website !== undefined) return ofWebsite(copyText(withoutWww(website)));
  const [, number = firstVillage] =
    /[?&]village=([1-9]\d{0,12})(?:&|$)/.exec(request.url ?? "") ?? [];
  return villageNumbered(Number(number));
}
