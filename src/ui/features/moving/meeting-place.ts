/** Leaves an encrypted nara at the server of this page, and fetches it there (src/server/web/meeting-places.ts). */
import type { Catalogue } from "../../../locales/catalogue.ts";
import type { Outcome } from "../../../nara/base/outcome.ts";
import { meetingPlaceOf } from "../../../worker/moving/moving-secrets.ts";

const askAgainAfterMs = 1500;
const answerTimeoutMs = 20_000;
/** 80 kbit/s. */
const slowestBytesPerMs = 10;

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
    if (signal.aborted) return undefined;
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

/** Undefined without a connection, also if it has died without notice. */
async function request(code: string, options: RequestInit): Promise<Response | undefined> {
  const url = `${import.meta.env.BASE_URL}moving/${meetingPlaceOf(code)}`;
  const controller = new AbortController();
  const abort = (): void => controller.abort();
  const bytes = options.body instanceof Blob ? options.body.size : 0;
  const deadline = setTimeout(abort, answerTimeoutMs + bytes / slowestBytesPerMs);
  options.signal?.addEventListener("abort", abort);
  const { signal } = controller;
  const answer = await fetch(url, { ...options, signal, cache: "no-store" }).catch(() => undefined);
  clearTimeout(deadline);
  options.signal?.removeEventListener("abort", abort);
  return answer;
}

/** Whether a host name means the device itself. On another device it leads nowhere. */
export const isOnlyOnThisComputer = (hostname: string): boolean =>
  /^(127\.[\d.]+|\[::1\]|(.+\.)?localhost)$/.test(hostname);
