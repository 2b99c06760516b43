/**
 * The rendezvous for linking devices: one device uploads its wrapped soul, and the other one downloads it
 * (docs/explanation/devices.md). The id is the hash of a link code that the server never learns.
 *
 * | request | response |
 * |---|---|
 * | `PUT /rendezvous/ID` | 201; 409 if the id is taken, 413 if the body is too large, 429 or 503 without capacity |
 * | `GET /rendezvous/ID` | 200 and the body, which is then deleted; 204 if there is none yet |
 */

import { Hono } from "hono";
import type { Clock } from "../../nara/base/ports.ts";
import { limits } from "../base/limits.ts";
import type { Store } from "../store/store.ts";
import { tables } from "../store/tables.ts";
import { scriptsOnly, type WebRoutes } from "./web-routes.ts";

export interface RendezvousDeps {
  readonly clock: Pick<Clock, "after">;
  readonly store: Store;
}

const path = "/rendezvous/:id{[0-9a-f]{64}}";
const statusOfWrite = { stored: 201, exists: 409, full: 503, failed: 503 } as const;

export function createRendezvous({ clock, store }: RendezvousDeps): WebRoutes {
  const { keptMs, maxEntries } = tables.rendezvous;
  const table = store.table(tables.rendezvous);
  const routes: WebRoutes = new Hono();
  routes.use(path, scriptsOnly);
  routes.put(path, async ({ req, env, body }) => {
    if (env.body.length === 0) return body(null, 411);
    const release =
      env.source.mayRequest(limits.cost.file) && env.source.takePlace("rendezvous", maxEntries);
    if (!release) return body(null, 429);
    const written = await table.create(req.param("id"), env.body);
    if (written === "stored") clock.after(keptMs, release);
    else release();
    return body(null, statusOfWrite[written]);
  });
  return routes.all(path, async ({ req, body }) => {
    if (req.method !== "GET") return body(null, 405);
    const wrappedSoul = await table.get(req.param("id"));
    // Only the request that deletes the entry receives it.
    if (wrappedSoul === undefined || !(await table.delete(req.param("id")))) return body(null, 204);
    return body(new Uint8Array(wrappedSoul));
  });
}
