/** Tells the server's responses from those of a proxy in front of it, such as a login proxy. */

/** The header that marks every response on the server's main port, including its errors. */
export const serverHeader = "nara-server";

/**
 * A path that the service worker never serves, so a navigation to it reaches a login proxy. The
 * server redirects it to the app.
 */
export const reconnectPath = "reconnect";

/**
 * How a proxy keeps a request from the server. Browsers hide the status and the target of a
 * redirect, so it may lead to a login or to the site's new domain.
 */
export type Interception = "login-required" | "redirected";

/**
 * Returns undefined for the server's own responses, and for a proxy's errors.
 * @param response fetched with `redirect: "manual"`, because a cross-origin redirect would
 *   otherwise look like a network error
 */
export function findInterception(
  response: Pick<Response, "type" | "status" | "headers">,
): Interception | undefined {
  const { type, status, headers } = response;
  if (isFromServer(response)) return undefined;
  if (type === "opaqueredirect") return "redirected";
  const isForm = status === 200 && headers.get("content-type")?.includes("html");
  return [401, 403, 511].includes(status) || isForm ? "login-required" : undefined;
}

export const isFromServer = ({ headers }: Pick<Response, "headers">): boolean =>
  headers.has(serverHeader);
