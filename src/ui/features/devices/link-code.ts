/**
 * Link codes and recovery keys, and the wrapped souls that they unlock (docs/explanation/devices.md).
 *
 * One device creates and shows a link code, as text and as a QR code, and the other one reads it. Links carry
 * a code or key in their fragment, which browsers do not send to the server. The server stores only wrapped
 * souls (src/server/web). Errors are sentences for the user.
 */

import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";
import type { Outcome } from "../../../nara/base/outcome.ts";
import { erasedMarker } from "../../../shared/server-contract.ts";
import { fetchText, type TextResponse } from "../../../worker/base/own-server.ts";
import { waitForPendingUpdate } from "../../../worker/page/app-updates.ts";
import type { CommandResults } from "../../../worker/protocol.ts";
import type { PageContext } from "../../base/page-context.ts";

/**
 * Returns the fragment, and removes it from the address bar and the tab's history. A link code works only
 * once, so it stays there if an update is about to reload the page.
 */
export async function takeSecretFromAddress(): Promise<string> {
  const secret = location.hash;
  await waitForPendingUpdate();
  if (location.hash === secret) history.replaceState(history.state, "", location.pathname);
  return secret;
}

/** Without I, L, O and U, which people confuse with others. Each character has five bits. */
const characters = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
/** 100 bits. The server knows its hash, so it could brute-force a much shorter code. */
const randomLength = 20;

/** The random characters and a check character, in groups of three for people who type them. */
export function newLinkCode(): string {
  const values = [...crypto.getRandomValues(new Uint8Array(randomLength))].map(
    (byte) => byte % characters.length,
  );
  return inGroups([...values, checksumOf(values)].map((value) => characters[value]).join(""));
}

/**
 * Finds the code in what somebody typed, pasted or scanned. It may be the end of a link.
 *
 * @returns undefined if there is none, or if it is mistyped
 */
export function parseLinkCode(text: string): string | undefined {
  const code = text
    .slice(text.lastIndexOf("#") + 1)
    .replace(/[\s-]/g, "")
    .toUpperCase()
    .replaceAll("O", "0")
    .replace(/[IL]/g, "1");
  const values = [...code].map((character) => characters.indexOf(character));
  const isComplete = values.length === randomLength + 1 && values.every((value) => value >= 0);
  return isComplete && checksumOf(values.slice(0, -1)) === values.at(-1)
    ? inGroups(code)
    : undefined;
}

/** A polynomial checksum in GF(32), modulo x⁵ + x² + 1. It detects any one wrong character, and any swap of two. */
const checksumOf = (values: readonly number[]): number =>
  values.reduce((sum, value) => {
    const shifted = (sum ^ value) << 1;
    return shifted < 32 ? shifted : shifted ^ 0b100101;
  }, 0);

const inGroups = (code: string): string => code.replace(/(.{3})(?=.)/g, "$1 ");

export type UnwrappedNara = CommandResults["unwrapSoul"];
type Page = Pick<PageContext, "client" | "catalogue">;

const pollIntervalMs = 1500;

/** Leaves the soul at the server, for the device that knows the link code. */
export async function sendSoul(page: Page, code: string): Promise<Outcome<void>> {
  const wrapped = await page.client.ask("wrapSoul", [code]);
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
    ? page.client.ask("unwrapSoul", [key, response.text])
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
