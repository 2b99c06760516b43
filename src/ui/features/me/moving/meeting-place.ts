/** Leaves an encrypted nara at the server of this page, and fetches it there (src/server/web/meeting-places.ts). */
import type { Catalogue } from "../../../../locales/catalogue.ts";
import type { Outcome } from "../../../../nara/base/outcome.ts";
import { meetingPlaceOf } from "../../../../worker/moving/moving-secrets.ts";

const askAgainAfterMs = 1500;

export async function leaveParcel(
  texts: Catalogue["meetingPlace"],
  code: string,
  parcel: Blob,
): Promise<Outcome<void>> {
  const answer = await request(code, { method: "PUT", body: parcel });
  if (answer === undefined) return { ok: false, refusal: texts.noConnection };
  if (answer.status === 201) return { ok: true, value: undefined };
  return { ok: false, refusal: refusalOf(texts, answer.status) };
}

/**
 * Asks until the other device has left the parcel.
 *
 * @returns undefined if the signal was aborted before
 */
export async function waitForParcel(
  texts: Catalogue["meetingPlace"],
  code: string,
  signal: AbortSignal,
): Promise<Outcome<Blob> | undefined> {
  for (;;) {
    const answer = await request(code, { signal });
    if (signal.aborted) return undefined;
    if (answer === undefined) return { ok: false, refusal: texts.noConnection };
    if (answer.status === 200 && answer.headers.get("content-type") === parcelType) {
      return { ok: true, value: await answer.blob() };
    }
    if (answer.status !== 204) {
      return { ok: false, refusal: refusalOf(texts, answer.status) };
    }
    await new Promise((resolve) => setTimeout(resolve, askAgainAfterMs));
  }
}

/** All other statuses come from a server without meeting places. */
const refusalOf = (texts: Catalogue["meetingPlace"], status: number): string =>
  ({ 409: texts.codeUsed, 429: texts.tooManyFromNetwork, 503: texts.tooManyNow })[status] ??
  texts.notSupported;

/** Servers without meeting places may answer with a page. */
const parcelType = "application/octet-stream";

const request = (code: string, options: RequestInit): Promise<Response | undefined> =>
  fetch(`${import.meta.env.BASE_URL}moving/${meetingPlaceOf(code)}`, {
    ...options,
    cache: "no-store",
  }).catch(() => undefined);

/** Whether a host name means the device itself. On another device it leads nowhere. */
export const isOnlyOnThisComputer = (hostname: string): boolean =>
  /^(127\.[\d.]+|\[::1\]|(.+\.)?localhost)$/.test(hostname);
