/**
 * The part of the recovery cookie's routes that needs no store (docs/explanation/user-data.md). A
 * page reads the cookie before it creates a nara, and deletes it when its user signs out.
 */

import { type Context, Hono } from "hono";
import { setCookie } from "hono/cookie";
import { recoveryCookiePath } from "../../shared/addresses.ts";
import { scriptsOnly, type WebRoutes } from "./web-routes.ts";

export const cookieName = "nara-recovery";
export const cookieRoute = "/recovery/cookie/:port";

/** Creates the access checks for `/recovery/`, and the route that deletes the cookie. */
export function createCookieRoutes(): WebRoutes {
  const routes: WebRoutes = new Hono();
  routes.use("/recovery/*", scriptsOnly);
  routes.use(cookieRoute, async (context, next) =>
    isFromOwnPage(context) ? next() : context.body(null, 403),
  );
  routes.delete(cookieRoute, (context) => writeCookie(context, "", 0));
  return routes;
}

/** Creates the routes of a relay that stores no souls: it sets no cookie, and recovers nothing. */
export const createNoRecoveryRoutes = (): WebRoutes =>
  createCookieRoutes().post(cookieRoute, ({ body }) => body(null, 204));

/**
 * Returns whether the request is strictly same-origin. The general request rules are not enough,
 * because they also allow pages listed in `--origin`, and clients that send no `Origin`.
 */
function isFromOwnPage({ req }: Context): boolean {
  const { origin, "sec-fetch-site": site = "same-origin" } = req.header();
  if (origin === undefined || !URL.canParse(origin) || site !== "same-origin") return false;
  return req.path === `/${recoveryCookiePath(new URL(origin))}`;
}

export function writeCookie(context: Context, key: string, maxAge: number): Response {
  // Take the scheme from `Origin`, which is correct even behind a proxy that terminates TLS.
  const secure = context.req.header("origin")?.startsWith("https:") === true;
  setCookie(context, cookieName, key, {
    path: context.req.path,
    httpOnly: true,
    sameSite: "Strict",
    secure,
    maxAge,
  });
  return context.body(null, 204);
}
