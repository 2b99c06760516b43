/**
 * Tells embedded naras on other websites what is new: `GET /embed/NAME/news` answers with server-sent
 * events (docs/explanation/embedding.md). The data is a `EmbeddedNara`, or null while no resident has met it.
 * Before each comes an event `time`, with the Unix milliseconds of the server.
 */

import { RESPONSE_ALREADY_SENT } from "@hono/node-server/utils/response";
import { Hono } from "hono";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import type { EmbeddedNara } from "../../nara/view/view.ts";
import { limits } from "../base/limits.ts";
import { type Connection, eventStream } from "../entry/connection.ts";
import type { WebRoutes } from "./web-routes.ts";

export interface EmbedNewsParts {
  readonly clock: Pick<Clock, "after" | "nowNs">;
  findNara(name: string): Promise<EmbeddedNara | undefined>;
}

/** Time between two look-ups of a watched nara, while few are watched. */
const lookUpEveryMs = 1000;

export function createEmbedNews({ clock, findNara }: EmbedNewsParts): WebRoutes {
  const watchers = new Map<string, Set<Connection>>();
  const eventAbout = async (name: string): Promise<string> =>
    `data: ${JSON.stringify((await findNara(name)) ?? null)}\n\n`;
  /** The clock of the reader may be wrong. */
  const withTime = (event: string): string =>
    `event: time\ndata: ${msOf(clock.nowNs())}\n\n${event}`;

  const follow = async (name: string, ofNara: ReadonlySet<Connection>, lastEvent: string) => {
    const event = await eventAbout(name);
    if (ofNara.size === 0) return void watchers.delete(name);
    if (event !== lastEvent) for (const watcher of ofNara) watcher.send(withTime(event));
    const pauseMs = Math.max(
      lookUpEveryMs,
      (1000 * watchers.size) / limits.server.lookUpsPerSecond,
    );
    clock.after(pauseMs, () => void follow(name, ofNara, event));
  };

  const routes: WebRoutes = new Hono();
  return routes.get("/embed/:name/news", async ({ req, env: { response, source } }, next) => {
    const name = req.param("name");
    if (req.method !== "GET" || !isValidPeerName(name)) return next();
    // The frame has no origin, so it can read the news only if all origins can.
    response.setHeader("access-control-allow-origin", "*");
    response.setHeader("cache-control", "no-store");
    response.setHeader("x-content-type-options", "nosniff");
    const event = await eventAbout(name);
    if (response.closed) return RESPONSE_ALREADY_SENT;
    const watcher = eventStream(response, source);
    const ofNara = watchers.get(name) ?? new Set();
    ofNara.add(watcher);
    watcher.onClose(() => ofNara.delete(watcher));
    watcher.send(withTime(event));
    if (!watchers.has(name)) {
      watchers.set(name, ofNara);
      void follow(name, ofNara, event);
    }
    return RESPONSE_ALREADY_SENT;
  });
}
