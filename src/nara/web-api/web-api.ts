/**
 * The reference's web API, which shows dashboards and tools what a nara knows. Only the owner can
 * change something with it (docs/reference/protocol/ui-and-api.md §b). It is off unless the owner turns it
 * on.
 *
 * | file | routes |
 * |---|---|
 * | `naras.ts`, `listed-naras.ts` | `/narae.json`, `/api.json`, `/status/…`, `/profile/…` |
 * | `social-and-places.ts` | `/social/*`, `/world/journeys`, `/network/map`, `/proximity` |
 * | `inspected-events.ts`, `inspected-beliefs.ts`, `uptime-periods.ts` | `/api/inspector/*` |
 * | `metrics.ts` | `/metrics` |
 * | `owner.ts` | `/world/start`, `/api/stash/*` |
 * | `web-api.ts` | `/`, for health checks |
 * | `stream.ts` | `/events`, if the HTTP server can stream |
 */

import type { MeshHandler } from "../base/mesh-transport.ts";
import { goString } from "../codec/go-json.ts";
import { jsonText, textAnswer, tooBusy } from "../mesh/wire/answers.ts";
import { unnamedCaller } from "../mesh/wire/source.ts";
import { cleanPath, parseTarget } from "../mesh/wire/target.ts";
import { inspectedBeliefRoutes } from "./inspected-beliefs.ts";
import { inspectedEventRoutes } from "./inspected-events.ts";
import { metricsRoute } from "./metrics.ts";
import { naraRoutes } from "./naras.ts";
import { ownerRoutes } from "./owner.ts";
import type { WebApiParts, WebRoute } from "./parts.ts";
import { mapOf } from "./printed.ts";
import { socialAndPlacesRoutes } from "./social-and-places.ts";
import { createStream, type Stream } from "./stream.ts";

export type { WebApiParts } from "./parts.ts";
export type { StreamListener } from "./stream.ts";

/**
 * The path of the stream. An HTTP server that can stream answers it with {@link WebApi.subscribe}.
 */
export const streamPath = "/events";

export interface WebApi extends Stream {
  /** Answers the routes of the web API, and passes all other requests on. */
  readonly handle: MeshHandler;
}

/** @param otherwise answers all other paths: the mesh endpoints, as on the reference's UI port */
export function createWebApi(parts: WebApiParts, otherwise: MeshHandler): WebApi {
  const { workBudget } = parts;
  const routes = [
    ...naraRoutes(parts),
    ...socialAndPlacesRoutes(parts),
    ...inspectedEventRoutes(parts),
    ...inspectedBeliefRoutes(parts),
    metricsRoute(parts),
    ...ownerRoutes(parts),
    { path: "/", answer: () => jsonText(mapOf({ server: goString(parts.me.name) })) },
    noStream,
  ];
  const exact = new Map(routes.map((route) => [route.path, route]));
  const prefixed = routes.filter(({ path }) => path !== "/" && path.endsWith("/"));

  return {
    ...createStream(parts),
    async handle(request) {
      const target = parseTarget(request.target);
      if (target === undefined || cleanPath(target.rawPath) !== target.rawPath) {
        return otherwise(request);
      }
      const { path, rawQuery } = target;
      const route =
        exact.get(path) ?? prefixed.find((candidate) => path.startsWith(candidate.path));
      if (route === undefined) return otherwise(request);
      const rest = path.slice(route.path.length);
      await parts.clock.yieldToEventLoop();
      // The route itself verifies the owner. All others need no name.
      const caller = unnamedCaller(request.headers);
      const retryAfterS = route.isForOwner === true ? undefined : workBudget.retryAfterS(caller);
      if (retryAfterS !== undefined) {
        parts.countDrop("rate_limited");
        return tooBusy(retryAfterS);
      }
      try {
        return await workBudget.measure(caller, () =>
          route.answer({ ...request, path, rest, rawQuery }),
        );
      } catch {
        return textAnswer(500, "Internal Server Error");
      }
    },
  };
}

/** The reference's answer if it cannot stream. */
const noStream: WebRoute = {
  path: streamPath,
  answer: () => textAnswer(500, "SSE not supported"),
};
