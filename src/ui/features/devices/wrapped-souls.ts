/** Sends and fetches wrapped souls (src/server/web/rendezvous.ts and recovery-routes.ts). Errors are sentences for the user. */
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";
import type { Outcome } from "../../../nara/base/outcome.ts";
import { erasedMarker } from "../../../shared/erasure.ts";
import { fetchText, type TextResponse } from "../../../worker/base/own-server.ts";
import type { CommandResults } from "../../../worker/protocol.ts";
import type { PageContext } from "../../base/page-context.ts";

export type UnwrappedNara = CommandResults["unwrap-soul"];
type Page = Pick<PageContext, "client" | "catalogue">;

const pollIntervalMs = 1500;

/** Leaves the soul at the server, for the device that knows the link code. */
export async function sendSoul(page: Page, code: string): Promise<Outcome<void>> {
  const wrapped = await page.client.ask("wrap-soul", { key: code });
  if (!wrapped.ok) return wrapped;
  const response = await fetchText(`rendezvous/${idOf(code)}`, "PUT", wrapped.value);
  return response?.status === 201 ? { ok: true, value: undefined } : errorOf(page, response);
}

/** Polls until the other device has sent its soul. Resolves with undefined if the signal aborts first. */
export async function receiveSoul(
  page: Page,
  code: string,
  signal: AbortSignal,
): Promise<Outcome<UnwrappedNara> | undefined> {
  while (!signal.aborted) {
    const response = await fetchText(`rendezvous/${idOf(code)}`);
    if (response?.status !== 204) return unwrap(page, code, response);
    await new Promise((resolve) => setTimeout(resolve, pollIntervalMs));
  }
  return undefined;
}

/** Fetches the soul that the key of a passkey or a recovery link wraps. */
export const recoverSoul = async (page: Page, key: string): Promise<Outcome<UnwrappedNara>> =>
  unwrap(page, key, await fetchText(`recovery/souls/${idOf(key)}`));

/** Finds the key in a recovery link. */
export const parseRecoveryKey = (link: string): string | undefined =>
  /(?:^|#)([0-9a-f]{64})$/.exec(link.trim())?.[1];

const idOf = (key: string): string => bytesToHex(sha256(utf8ToBytes(key)));

const unwrap = (page: Page, key: string, response: TextResponse | undefined) =>
  response?.status === 200
    ? page.client.ask("unwrap-soul", { key, wrappedSoul: response.text })
    : errorOf(page, response);

function errorOf({ catalogue }: Page, response: TextResponse | undefined): Outcome<never> {
  const { errors } = catalogue.devices;
  const byStatus: Record<number, string> = {
    409: errors.codeUsed,
    410: response?.text === erasedMarker ? errors.erased : errors.notFound,
    429: errors.busy,
    503: errors.busy,
  };
  return { ok: false, refusal: (response && byStatus[response.status]) ?? errors.noConnection };
}
