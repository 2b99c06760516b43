/**
 * Detects whether the page is served by a nara server, and sends small HTTP requests to that
 * server. The alternative is static hosting, which provides neither a plaza nor access to the mesh
 * (docs/how-to/hosting.md).
 */
import { findInterception, type Interception, isFromServer } from "../../shared/proxies.ts";
import { operatorPath } from "../../shared/server-contract.ts";
import { watchedFetch } from "../../shared/watched-fetch.ts";

/**
 * The broker URL of a statically hosted page, set at build time. "" if a nara server serves the
 * page, like an unset `plazaUrl` setting, for which this URL is the default.
 */
export const staticPlazaUrl: string = import.meta.env.VITE_PLAZA_URL ?? "";

/** True if a nara server serves the page. Features depend on its capabilities, not on this. */
export const hasServer: boolean = staticPlazaUrl === "";

export interface TextResponse {
  readonly status: number;
  readonly text: string;
}

/** Dispatched on the global object, with the `Interception` of a request as its `detail`. */
export const interceptionEvent = "nara-interception";

export type RequestFailure = Interception | "unreachable";

/**
 * Sends an uncached request. The response may be a reverse proxy's, but never a login or a redirect.
 * @param path relative to the app's base URL
 */
export async function fetchFromSite(
  path: string,
  method = "GET",
  body?: string,
): Promise<Response | RequestFailure> {
  const response = await watchedFetch(import.meta.env.BASE_URL + path, {
    method,
    body: body ?? null,
    // Login proxies recognise background requests by these headers. Otherwise they start a new
    // login, whose state cookie can replace that of the login in progress.
    headers: { accept: "application/json", "x-requested-with": "XMLHttpRequest" },
    cache: "no-store",
    redirect: "manual",
  }).catch(() => undefined);
  if (response === undefined) return "unreachable";
  const interception = findInterception(response);
  if (interception === undefined) return response;
  dispatchEvent(new CustomEvent(interceptionEvent, { detail: interception }));
  return interception;
}

/** Like {@link fetchFromSite}, but resolves with undefined unless the server itself responds. */
export async function fetchText(
  path: string,
  method?: string,
  body?: string,
): Promise<TextResponse | undefined> {
  const response = await fetchFromSite(path, method, body);
  if (typeof response === "string" || !isFromServer(response)) return undefined;
  return response.text().then(
    (text) => ({ status: response.status, text }),
    () => undefined,
  );
}

/** Checks whether HTTP requests reach the server. `/healthz` is often exempt from a login. */
export async function probeServer(): Promise<"reachable" | RequestFailure> {
  if (!hasServer) return "unreachable";
  const response = await fetchFromSite(operatorPath, "HEAD");
  if (typeof response === "string") return response;
  return response.ok && isFromServer(response) ? "reachable" : "unreachable";
}
