/**
 * The HTTP routes through which a new device obtains its soul: by recovery, or from another device.
 * Souls are always wrapped (encrypted) by the client.
 */

import { type Context, Hono } from "hono";
import { getCookie } from "hono/cookie";
import type { Clock } from "../../nara/base/ports.ts";
import { sha256Hex } from "../../nara/codec/sha256.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import type { RequestRules } from "../../relay/admission/host-and-origin.ts";
import { hostOfUrl, isLoopbackHost } from "../../relay/base/network-address.ts";
import {
  type CookieEnv,
  cookieName,
  cookieRoute,
  createCookieRoutes,
  writeCookie,
} from "../../relay/web/cookie-routes.ts";
import { scriptsOnly, type WebRoutes } from "../../relay/web/web-routes.ts";
import { erasedMarker } from "../../shared/server-contract.ts";
import { isErasedEntry, readWrappedSoul } from "../api/sync.ts";
import { limits } from "../base/limits.ts";
import type { Store } from "../store/store.ts";
import { tables } from "../store/tables.ts";

const cookieLifetimeS = 365 * 86_400;
const keyPattern = /^[0-9a-f]{64}$/;

/**
 * Creates the routes that return wrapped souls to devices without a soul, and that manage the
 * recovery cookie (docs/explanation/user-data.md). The cookie holds a recovery key, which passes
 * through these handlers but is never stored or logged.
 *
 * | request | response |
 * |---|---|
 * | `GET /recovery/souls/ID` | the wrapped soul; 410 if there is none |
 * | `PUT /recovery/cookie/PORT` | 204, and sets or renews the cookie with the key in the body; 403 outside a secure context |
 * | `POST /recovery/cookie/PORT` | the key and its wrapped soul as JSON; 204 without a cookie, 410 without a soul |
 * | `DELETE /recovery/cookie/PORT` | 204, and deletes the cookie |
 *
 * The body of a 410 is `erased` if the nara has been erased. If the store fails, the status is
 * 503, and never 410.
 *
 * Cookies are not isolated by port (RFC 6265 §8.5), so the path contains the page's port. Reading
 * uses POST because browsers then always send `Origin`, which host-and-origin.ts validates to prevent
 * CSRF.
 */
export function createRecoveryRoutes(store: Store, rules: RequestRules): Hono<CookieEnv> {
  const routes = createCookieRoutes(rules);
  const gone = async ({ body }: Context, id: string): Promise<Response> =>
    body((await isErasedEntry(store, id)) ? erasedMarker : "", 410);
  routes.get("/recovery/souls/:id{[0-9a-f]{64}}", async (context) => {
    const { req, env, body } = context;
    if (!env.clientIp.mayRequest(limits.cost.lookUp)) return body(null, 429);
    const wrappedSoul = await readWrappedSoul(store, req.param("id"));
    return wrappedSoul === undefined ? gone(context, req.param("id")) : body(wrappedSoul);
  });

  routes.put(cookieRoute, (context) => {
    const { pageOrigin } = context.var;
    if (pageOrigin.protocol !== "https:" && !isLoopbackHost(hostOfUrl(pageOrigin)))
      return context.body(null, 403);
    const key = fromUtf8(context.env.body);
    return keyPattern.test(key)
      ? writeCookie(context, key, cookieLifetimeS)
      : context.body(null, 400);
  });
  return routes.post(cookieRoute, async (context) => {
    const key = getCookie(context, cookieName);
    if (key === undefined || !keyPattern.test(key)) return context.body(null, 204);
    if (!context.env.clientIp.mayRequest(limits.cost.lookUp)) return context.body(null, 429);
    const wrappedSoul = await readWrappedSoul(store, sha256Hex(key));
    return wrappedSoul === undefined
      ? gone(context, sha256Hex(key))
      : context.json({ key, wrappedSoul });
  });
}

export interface RendezvousDeps {
  readonly clock: Pick<Clock, "after">;
  readonly store: Store;
}

const path = "/rendezvous/:id{[0-9a-f]{64}}";
const statusOfWrite = { stored: 201, exists: 409, full: 503, failed: 503 } as const;

/**
 * Creates the routes that link two devices: one device uploads its wrapped soul, and the other
 * downloads it (docs/explanation/user-data.md). The id is the hash of a one-time code that both
 * devices know, and that the server never learns.
 *
 * | request | response |
 * |---|---|
 * | `PUT /rendezvous/ID` | 201; 409 if the id is taken, 413 if the body is too large, 429 or 503 if a limit is reached |
 * | `GET /rendezvous/ID` | 200 and the body, which is then deleted; 204 if there is none yet |
 * | `GET /rendezvous/ID/status` | 200 while the body can be downloaded, and otherwise 204 |
 *
 * The status has its own path, because a caching proxy may turn a HEAD request into a GET.
 */
export function createRendezvous({ clock, store }: RendezvousDeps): WebRoutes {
  const { ttlMs, maxEntries } = tables.rendezvous;
  const table = store.table(tables.rendezvous);
  const routes: WebRoutes = new Hono();
  routes.use(path, scriptsOnly);
  routes.get(`${path}/status`, scriptsOnly, async ({ req, body }) =>
    body(null, (await table.get(req.param("id"))) === undefined ? 204 : 200),
  );
  routes.put(path, async ({ req, env, body }) => {
    if (env.body.length === 0) return body(null, 411);
    const release =
      env.clientIp.mayRequest(limits.cost.file) &&
      env.clientIp.acquireSlot("rendezvous", maxEntries);
    if (!release) return body(null, 429);
    const written = await table.create(req.param("id"), env.body);
    if (written === "stored") clock.after(ttlMs, release);
    else release();
    return body(null, statusOfWrite[written]);
  });
  return routes.all(path, async ({ req, body }) => {
    if (req.method !== "GET") return body(null, 405);
    const wrappedSoul = await table.get(req.param("id"));
    // An entry can be downloaded only once: of concurrent requests, the one that deletes it wins.
    if (wrappedSoul === undefined || !(await table.delete(req.param("id")))) return body(null, 204);
    return body(new Uint8Array(wrappedSoul));
  });
}
