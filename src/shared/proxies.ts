/** Tells the server's responses from those of a proxy in front of it, such as a login proxy. */

/** The header that marks every response on the server's main port, including its errors. */
export const serverHeader = "nara-server";

/**
 * A path that the service worker never serves, so a navigation to it reaches a login proxy. The
 * server redirects it to the app.
 */
export const reconnectPath = "reconnect";

export type Responder = "server" | "login" | "proxy";

/**
 * Returns who has sent a response. A login proxy redirects, denies access, or serves its form.
 * @param response fetched with `redirect: "manual"`, because a cross-origin redirect would
 *   otherwise look like a network error
 */
export function identifyResponder(
  response: Pick<Response, "type" | "status" | "headers">,
): Responder {
  const { type, status, headers } = response;
  if (headers.has(serverHeader)) return "server";
  const isForm = status === 200 && headers.get("content-type")?.includes("html");
  return type === "opaqueredirect" || [401, 403, 511].includes(status) || isForm
    ? "login"
    : "proxy";
}
