/**
 * The part of the recovery cookie's routes that needs no store (docs/explanation/user-data.md). A
 * page reads the cookie before it creates a nara, and deletes it when its user signs out.
 */

import { type Context, Hono } from "hono";
import { setCookie } from "hono/cookie";
import { recoveryCookiePath } from "../../shared/addresses.ts";
import type { RequestRules } from "../admission/host-and-origin.ts";
import type { HttpExchange } from "../admission/http-server.ts";
import { scriptsOnly, type WebRoutes } from "./web-routes.ts";

export const cookieName = "nara-recovery";
export const cookieRoute = "/recovery/cookie/:port";

/** What the routes of the cookie know about a request that has passed their access check. */
export interface CookieEnv {
  Bindings: HttpExchange;
  Variables: { pageOrigin: URL };
}

/**
 * Creates the access checks for `/recovery/`, and the route that deletes the cookie. The cookie is
 * strictly same-origin. The general request rules are not enough, because they also allow pages
 * listed in `--origin`, and clients that send no `Origin`.
 */
export function createCookieRoutes(rules: RequestRules): Hono<CookieEnv> {
  const routes = new Hono<CookieEnv>();
  routes.use("/recovery/*", scriptsOnly);
  routes.use(cookieRoute, async ({ req, env, set, body }, next) => {
    if ((req.header("sec-fetch-site") ?? "same-origin") !== "same-origin") return body(null, 403);
    const pageOrigin = rules.findPageOrigin(env.request.headers, req.param("port"));
    if (pageOrigin === undefined) return body(null, 403);
    set("pageOrigin", pageOrigin);
    return next();
  });
  routes.delete(cookieRoute, (context) => writeCookie(context, "", 0));
  return routes;
}

/** Creates the routes of a relay that stores no souls: it sets no cookie, and recovers nothing. */
export function createNoRecoveryRoutes(rules: RequestRules): WebRoutes {
  const routes: WebRoutes = new Hono();
  return routes
    .route("/", createCookieRoutes(rules))
    .post(cookieRoute, ({ body }) => body(null, 204));
}

export function writeCookie(context: Context<CookieEnv>, key: string, maxAge: number): Response {
  // The page's scheme is correct even behind a proxy that terminates TLS.
  const { pageOrigin } = context.var;
  setCookie(context, cookieName, key, {
    path: `/${recoveryCookiePath(pageOrigin)}`,
    httpOnly: true,
    sameSite: "Strict",
    secure: pageOrigin.protocol === "https:",
    maxAge,
  });
  return context.body(null, 204);
}
