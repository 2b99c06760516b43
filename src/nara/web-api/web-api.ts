/**
 * The web API of the Go reference implementation, which exposes a nara's state to dashboards and
 * tools (docs/reference/protocol/ui-and-api.md §b). It is disabled by default. Requests that change
 * state must be signed with the nara's own key.
 *
 * | file | routes |
 * |---|---|
 * | `naras.ts` | `/narae.json`, `/api.json`, `/status/…`, `/profile/…` |
 * | `social-and-places.ts` | `/social/*`, `/world/journeys`, `/network/map`, `/proximity` |
 * | `inspector.ts` | `/api/inspector/*` |
 * | `metrics.ts` | `/metrics` |
 * | `owner.ts` | `/world/start`, `/api/stash/*` |
 * | `web-api.ts` | `/` for health checks, and `/events` if the HTTP server supports streaming |
 */

import { createListeners } from "../base/listeners.ts";
import type { Cancel, MeshHandler } from "../base/ports.ts";
import type { SyncEvent } from "../events/sync-event.ts";
import {
  anonymousCaller,
  cleanPath,
  parseTarget,
  textResponse,
  tooManyRequests,
} from "../mesh/wire/http.ts";
import { describeEvent } from "./event-description.ts";
import { inspectorRoutes } from "./inspector.ts";
import { metricsRoute } from "./metrics.ts";
import { naraRoutes } from "./naras.ts";
import { ownerRoutes } from "./owner.ts";
import { goJson, jsonRoute, type WebApiDeps, type WebRoute } from "./route.ts";
import { socialAndPlacesRoutes } from "./social-and-places.ts";

/**
 * The path of the event stream. An HTTP server that supports streaming serves it with {@link
 * WebApi.subscribe}.
 */
export const streamPath = "/events";

export interface WebApi extends Stream {
  /** Handles the routes of the web API, and passes all other requests to the fallback handler. */
  readonly handle: MeshHandler;
}

/**
 * Creates the web API.
 * @param fallback handles all other paths. The reference serves its mesh endpoints on the same port
 *   as the web API
 */
export function createWebApi(deps: WebApiDeps, fallback: MeshHandler): WebApi {
  const { workBudget } = deps;
  const routes = routesOf(deps);
  const exact = new Map(routes.map((route) => [route.path, route]));
  const prefixed = routes.filter(({ path }) => path !== "/" && path.endsWith("/"));

  return {
    ...createStream(deps),
    async handle(request) {
      const target = parseTarget(request.target);
      if (target === undefined || cleanPath(target.rawPath) !== target.rawPath) {
        return fallback(request);
      }
      const { path, rawQuery } = target;
      const route =
        exact.get(path) ?? prefixed.find((candidate) => path.startsWith(candidate.path));
      if (route === undefined) return fallback(request);
      const rest = path.slice(route.path.length);
      await deps.clock.yieldToEventLoop();
      // Treat every caller as anonymous here. Owner routes authenticate the request themselves.
      const caller = anonymousCaller(request.headers);
      const retryAfterS = route.isForOwner === true ? undefined : workBudget.retryAfterS(caller);
      if (retryAfterS !== undefined) {
        deps.countDrop("rate_limited");
        return tooManyRequests(retryAfterS);
      }
      try {
        return await workBudget.measure(caller, () =>
          route.handle({ ...request, path, rest, rawQuery }),
        );
      } catch (error) {
        deps.onRequestError?.(error);
        return textResponse(500, "Internal Server Error");
      }
    },
  };
}

export const routesOf = (deps: WebApiDeps): readonly WebRoute[] => [
  ...naraRoutes(deps),
  ...socialAndPlacesRoutes(deps),
  ...inspectorRoutes(deps),
  metricsRoute(deps),
  ...ownerRoutes(deps),
  jsonRoute("/", () => ({ server: deps.me.name })),
  noStream,
];

/**
 * The fallback for an HTTP server that cannot stream, with the same error as in the Go reference
 * implementation.
 */
const noStream: WebRoute = {
  path: streamPath,
  handle: () => textResponse(500, "SSE not supported"),
};

/** Receives one or more complete server-sent events. */
export type StreamListener = (text: string) => void;

/** The maximum number of concurrent listeners. Each open dashboard page is one listener. */
export const maxListeners = 32;
/** Events older than this are not streamed. */
const maxEventAgeNs = 60_000_000_000n;

export interface Stream {
  /**
   * Sends `listener` a `connected` event, and then each relevant new event. Returns the function
   * that unsubscribes, or undefined if the listener limit is reached.
   */
  subscribe(listener: StreamListener): Cancel | undefined;
}

/**
 * Creates the `/events` stream, which delivers new events as server-sent events
 * (docs/reference/protocol/ui-and-api.md §b, SSE).
 */
function createStream({ me, clock, ledger, logger }: WebApiDeps): Stream {
  const listeners = createListeners<string>(logger);
  let stopListening: Cancel = () => {};

  const shouldStream = (event: SyncEvent): boolean => {
    if (clock.nowNs() - event.tsNs > maxEventAgeNs) return false;
    switch (event.kind) {
      case "hey-there":
      case "chau":
        return true;
      case "social":
        return event.payload.actor === me.name || event.payload.target === me.name;
      case "observation":
        return event.payload.observer === me.name;
      default:
        return false;
    }
  };

  return {
    subscribe(listener) {
      if (listeners.size >= maxListeners) return undefined;
      if (listeners.size === 0) {
        stopListening = ledger.onAdd(({ event, proof }) => {
          if (proof === "proven" && shouldStream(event)) listeners.notify(eventText(event));
        });
      }
      const unsubscribe = listeners.add(listener);
      listener(`event: connected\ndata: ${goJson({ server: me.name })}\n\n`);
      return () => {
        unsubscribe();
        if (listeners.size === 0) stopListening();
      };
    },
  };
}

function eventText(event: SyncEvent): string {
  const { icon, text, detail } = describeEvent(event);
  const data = goJson({
    id: event.id,
    service: event.kind,
    timestamp: event.tsNs,
    emitter: event.emitter,
    icon,
    text,
    detail,
  });
  return `event: ${event.kind}\ndata: ${data}\n\n`;
}
