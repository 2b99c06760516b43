/**
 * Link codes and recovery keys: the secrets with which a soul is wrapped (encrypted) for transfer
 * to another device (docs/explanation/user-data.md). A link code works once, whereas a recovery key
 * is long-lived.
 *
 * One device creates a link code and shows it as text and as a QR code, and the other device reads
 * it. Links carry a code or key in the URL fragment, which browsers do not send to the server. The
 * server stores only wrapped souls, indexed by the hash of their secret (src/server/web). All
 * errors are user-facing messages.
 *
 * Either device can show a code, but only the sender's code is a link. A link from the receiver
 * would let a website obtain a soul with one careless click.
 */

import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";
import type { VillageCatalogue } from "../../../locales/village-catalogue.ts";
import { unmangle } from "../../../shared/secret-reader.ts";
import { findSecrets, maxMessageLength, type SecretShape } from "../../../shared/secret-search.ts";
import { erasedMarker } from "../../../shared/server-contract.ts";
import { fetchText, probeServer, type TextResponse } from "../../../worker/base/own-server.ts";
import { waitForPendingUpdate } from "../../../worker/page/app-updates.ts";
import type { CommandResults } from "../../../worker/protocol.ts";
import type { NaraClient, ShownResult } from "../../connection/nara-client.ts";

/**
 * Returns the URL fragment, and removes it from the address bar and the tab's history. Waits first
 * if an app update is about to reload the page. A link code works only once, so it must be left for
 * the reloaded page. It is also left if a proxy intercepts requests, as it does before a login.
 */
export async function takeSecretFromAddress(): Promise<string> {
  const secret = location.hash;
  const [server] = await Promise.all([probeServer(), waitForPendingUpdate()]);
  const isIntercepted = server === "login-required" || server === "redirected";
  if (!isIntercepted && location.hash === secret)
    history.replaceState(history.state, "", location.pathname);
  return secret;
}

/**
 * Crockford's Base32 alphabet, with five bits per character. It omits I, L, O and U, which are
 * easily misread.
 */
const characters = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
/**
 * 20 characters give 100 bits. The server learns the code's hash, so it could brute-force a much
 * shorter code.
 */
const randomLength = 20;

/**
 * Generates a link code: random characters and one check character, in groups of three for easier
 * typing.
 */
export function newLinkCode(): string {
  const values = [...crypto.getRandomValues(new Uint8Array(randomLength))].map(
    (byte) => byte % characters.length,
  );
  return inGroups([...values, checksumOf(values)].map((value) => characters[value]).join(""));
}

export interface SignInSecret {
  readonly type: "link-code" | "recovery-key";
  /** In canonical form. */
  readonly value: string;
}

/**
 * Finds a link code or a recovery key in typed, pasted or scanned text, which may be a link or a
 * whole message. Returns undefined if there is none, or if a code's checksum is wrong.
 */
export function findSignInSecret(text: string): SignInSecret | undefined {
  // A redirector that wraps the link may add a signature, which can pass for a key.
  const [fragment = ""] = /#[\w -]+/.exec(unmangle(text.slice(0, maxMessageLength))) ?? [];
  return findKeyOrCode(fragment) ?? findKeyOrCode(text);
}

function findKeyOrCode(text: string): SignInSecret | undefined {
  // A part of a wrapped key can pass for a code, so the key comes first.
  const [key] = findSecrets(text, recoveryKeyShape);
  if (key !== undefined) return { type: "recovery-key", value: key };
  const [code] = findSecrets(text, linkCodeShape);
  return code === undefined ? undefined : { type: "link-code", value: inGroups(code) };
}

/** Neither alphabet has the letters that can be mistaken for 0 and 1. */
const withoutLookalikes = (text: string): string => text.replace(/o/gi, "0").replace(/[il]/gi, "1");

const linkCodeShape: SecretShape = {
  minLength: randomLength + 1,
  maxLength: randomLength + 1,
  parse(text) {
    const code = withoutLookalikes(text).toUpperCase();
    const values = [...code].map((character) => characters.indexOf(character));
    const isValid = !values.includes(-1) && checksumOf(values.slice(0, -1)) === values.at(-1);
    return isValid ? code : undefined;
  },
};

const recoveryKeyShape: SecretShape = {
  minLength: 64,
  maxLength: 64,
  parse: (text) => /^[\da-f]+$/.exec(withoutLookalikes(text).toLowerCase())?.[0],
};

/**
 * Computes a polynomial checksum in GF(32), modulo x⁵ + x² + 1. It detects any single wrong
 * character, and any swap of two characters.
 */
const checksumOf = (values: readonly number[]): number =>
  values.reduce((sum, value) => {
    const shifted = (sum ^ value) << 1;
    return shifted < 32 ? shifted : shifted ^ 0b100101;
  }, 0);

const inGroups = (code: string): string => code.replace(/(.{3})(?=.)/g, "$1 ");

export type UnwrappedNara = CommandResults["unwrapSoul"] & {
  /** True if another device has just sent it, so that the user still has that device. */
  readonly isLinked?: true;
};
interface Page {
  readonly client: Pick<NaraClient, "request">;
  readonly catalogue: Pick<VillageCatalogue, "linkErrors">;
}

export const pollIntervalMs = 1500;

/**
 * Wraps the soul with the link code, and uploads it to the server for the device that knows the
 * code.
 */
export async function sendSoul(page: Page, code: string): Promise<ShownResult<void>> {
  const wrapped = await page.client.request("wrapSoul", [code]);
  if (!wrapped.ok) return wrapped;
  const response = await fetchText(`rendezvous/${idOf(code)}`, "PUT", wrapped.value);
  return response?.status === 201 ? { ok: true, value: undefined } : errorOf(page, response);
}

/**
 * Polls until the other device has uploaded its soul, and unwraps it. Resolves with undefined if
 * the signal aborts first.
 */
export async function receiveSoul(
  page: Page,
  code: string,
  signal: AbortSignal,
): Promise<ShownResult<UnwrappedNara> | undefined> {
  while (!signal.aborted) {
    const response = await fetchText(`rendezvous/${idOf(code)}`);
    if (response?.status !== 204) {
      const nara = await unwrap(page, code, response);
      return nara.ok ? { ...nara, value: { ...nara.value, isLinked: true } } : nara;
    }
    await new Promise((resolve) => setTimeout(resolve, pollIntervalMs));
  }
  return undefined;
}

/** Returns whether the server reports that a sent code has been used or has expired. */
export const isCodeSpent = async (code: string): Promise<boolean> =>
  (await fetchText(`rendezvous/${idOf(code)}/status`))?.status === 204;

/**
 * Invalidates codes that this device has sent, and that have not expired. Returns whether another
 * device had used one of them.
 */
export async function revokeCodes(codes: readonly string[]): Promise<boolean> {
  const responses = await Promise.all(codes.map((code) => fetchText(`rendezvous/${idOf(code)}`)));
  return responses.some((response) => response?.status === 204);
}

/**
 * Invalidates a code that this device has sent, by fetching it. If this fetch has consumed the code, it
 * is forgotten, or else `revokeCodes` would report that another device has used it.
 */
export async function withdrawCode(
  page: { readonly sentCodes: Set<string> },
  code: string,
): Promise<void> {
  if ((await fetchText(`rendezvous/${idOf(code)}`))?.status === 200) page.sentCodes.delete(code);
}

/**
 * Downloads and unwraps the soul that belongs to a recovery key, which comes from a passkey or a
 * recovery link.
 */
export const recoverSoul = async (page: Page, key: string): Promise<ShownResult<UnwrappedNara>> =>
  unwrap(page, key, await fetchText(`recovery/souls/${idOf(key)}`));

const idOf = (key: string): string => bytesToHex(sha256(utf8ToBytes(key)));

const unwrap = (page: Page, key: string, response: TextResponse | undefined) =>
  response?.status === 200
    ? page.client.request("unwrapSoul", [key, response.text])
    : errorOf(page, response);

function errorOf({ catalogue }: Page, response: TextResponse | undefined): ShownResult<never> {
  const errors = catalogue.linkErrors;
  const byStatus: Record<number, string> = {
    409: errors.codeUsed,
    410: response?.text === erasedMarker ? errors.erased : errors.notFound,
    429: errors.busy,
    503: errors.busy,
  };
  return { ok: false, error: (response && byStatus[response.status]) ?? errors.noConnection };
}
