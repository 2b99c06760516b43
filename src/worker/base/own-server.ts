/**
 * The page's own server: whether there is one, and small HTTP requests to it. A static host has neither a
 * plaza nor a relay (docs/how-to/hosting.md).
 */

/** The plaza for a page on a static host. It is chosen when the page is built; "" for pages on a nara server. */
export const plazaOfStaticPage: string = import.meta.env.VITE_PLAZA_URL ?? "";

/** Whether the page has a nara server, which also answers the requests of other websites. */
export const hasServer: boolean = plazaOfStaticPage === "";

export interface TextResponse {
  readonly status: number;
  readonly text: string;
}

const timeoutMs = 8000;

/** Resolves with undefined after a network error or a timeout. @param path relative to the app's folder */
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
