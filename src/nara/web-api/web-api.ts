/**
 * The reference's web API, which shows dashboards and tools what a nara knows. Only the owner can
 * change something with it (docs/reference/protocol/ui-and-api.md §b). It is off unless the owner turns it
 * on.
 *
 * | file | routes |
 * |---|---|
 * | `naras.ts` | `/narae.json`, `/api.json`, `/status/…`, `/profile/…` |
 * | `social-and-places.ts` | `/social/*`, `/world/journeys`, `/network/map`, `/proximity` |
 * | `inspector.ts` | `/api/inspector/*` |
 * | `metrics.ts` | `/metrics` |
 * | `owner.ts` | `/world/start`, `/api/stash/*` |
 * | `web-api.ts` | `/`, for health checks, and `/events`, if the HTTP server can stream |
 */
import { createListeners } from "../base/listeners.ts";
import type { Cancel, MeshHandler } from "../base/ports.ts";
import { describeEvent, type SyncEvent } from "../events/sync-event.ts";
import { cleanPath, parseTarget, textAnswer, tooBusy, unnamedCaller } from "../mesh/wire/http.ts";
import { inspectorRoutes } from "./inspector.ts";
import { metricsRoute } from "./metrics.ts";
import { naraRoutes } from "./naras.ts";
import { ownerRoutes } from "./owner.ts";
import { goJson, jsonRoute, type WebApiDeps, type WebRoute } from "./route.ts";
import { socialAndPlacesRoutes } from "./social-and-places.ts";

/**
 * The path of the stream. An HTTP server that can stream answers it with {@link WebApi.subscribe}.
 */
export const streamPath = "/events";

export interface WebApi extends Stream {
  /** Answers the routes of the web API, and passes all other requests on. */
  readonly handle: MeshHandler;
}

/** @param otherwise answers all other paths: the mesh endpoints, as on the reference's UI port */
export function createWebApi(deps: WebApiDeps, otherwise: MeshHandler): WebApi {
  const { workBudget } = deps;
  const routes = [
    ...naraRoutes(deps),
    ...socialAndPlacesRoutes(deps),
    ...inspectorRoutes(deps),
    metricsRoute(deps),
    ...ownerRoutes(deps),
    jsonRoute("/", () => ({ server: deps.me.name })),
    noStream,
  ];
  const exact = new Map(routes.map((route) => [route.path, route]));
  const prefixed = routes.filter(({ path }) => path !== "/" && path.endsWith("/"));

  return {
    ...createStream(deps),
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
      await deps.clock.yieldToEventLoop();
      // The route itself verifies the owner. All others need no name.
      const caller = unnamedCaller(request.headers);
      const retryAfterS = route.isForOwner === true ? undefined : workBudget.retryAfterS(caller);
      if (retryAfterS !== undefined) {
        deps.countDrop("rate_limited");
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

/** Gets one or more complete server-sent events. */
export type StreamListener = (text: string) => void;

/** Largest number of listeners. A page needs one. */
export const maxListeners = 32;
/** Older events are not sent. */
const newsAgeNs = 60_000_000_000n;

export type Stream = ReturnType<typeof createStream>;

/**
 * The stream of `/events`: new events as server-sent events (docs/reference/protocol/ui-and-api.md §b, SSE).
 */
function createStream({ me, clock, ledger, logger }: WebApiDeps) {
  const listeners = createListeners<string>(logger);
  let stopListening: Cancel = () => {};

  const isNews = (event: SyncEvent): boolean => {
    if (clock.nowNs() - event.tsNs > newsAgeNs) return false;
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
    /**
     * Calls `listener` with all new events, and first with a greeting. Undefined if there are too
     * many listeners.
     */
    subscribe(listener: StreamListener): Cancel | undefined {
      if (listeners.size >= maxListeners) return undefined;
      if (listeners.size === 0) {
        stopListening = ledger.onAdd(({ event, proof }) => {
          if (proof === "proven" && isNews(event)) listeners.notify(eventText(event));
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
