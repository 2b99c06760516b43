/**
 * Detects whether the page is served by a nara server, and sends small HTTP requests to that
 * server. The alternative is static hosting, which provides neither a plaza nor access to the mesh
 * (docs/how-to/hosting.md).
 */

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

const timeoutMs = 8000;

/**
 * Sends an uncached request. Resolves with undefined on a network error or a timeout.
 * @param path relative to the app's base URL
 */
export async function fetchText(
  path: string,
  method = "GET",
  body?: string,
): Promise<TextResponse | undefined> {
  try {
    const response = await fetch(import.meta.env.BASE_URL + path, {
      method,
      body: body ?? null,
      cache: "no-store",
      signal: AbortSignal.timeout(timeoutMs),
    });
    return { status: response.status, text: await response.text() };
  } catch {
    return undefined;
  }
}
