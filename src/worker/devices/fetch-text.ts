/** Small HTTP requests to the page's own server, for linking and recovery. */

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
