/**
 * The requests between a nara and its relay itself (docs/reference/tunnel.md §5): the directory of naras, the
 * last will, the server API and the new-mail notification.
 */

import { xchacha20poly1305 } from "@noble/ciphers/chacha.js";
import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { concatBytes, randomBytes } from "@noble/hashes/utils.js";
import * as v from "valibot";
import type { MeshHint } from "../nara/base/ports.ts";
import { parseJsonAs } from "../nara/base/schemas.ts";
import { fromUtf8, utf8 } from "../nara/codec/utf8.ts";
import type { RequestHead } from "./frames.ts";
import { base64Of, lenientList } from "./handshake.ts";

/** Requests with this authority are for the relay itself. */
export const relayAuthority = "";
export const directoryPath = "/naras";
/** Most entries in one answer. A gossip round calls at most 5 naras (events-and-ledger §7). */
export const maxListedNaras = 16;
/** 16 entries with names of 63 code points and addresses of 255 characters fit. */
export const maxDirectoryBytes = 16 * 1024;
const entrySchema = v.object({
  name: v.string(),
  key: base64Of(32),
  address: v.pipe(v.string(), v.nonEmpty(), v.maxLength(255)),
});
const directorySchema = v.object({ naras: lenientList(entrySchema, maxListedNaras) });

/** @param name the nara to ask for. Without it, the relay chooses some naras. */
export const directoryTarget = (name?: string): string =>
  name === undefined ? directoryPath : `${directoryPath}?name=${encodeURIComponent(name)}`;

/** Asks to which keys these names belong. */
export const ownersTarget = (names: readonly string[]): string =>
  `${directoryPath}?owners=${names.map(encodeURIComponent).join()}`;

export const directoryText = (listed: readonly MeshHint[]): string =>
  JSON.stringify({
    naras: listed.map(({ name, publicKey, meshIp }) => ({ name, key: publicKey, address: meshIp })),
  });

/**
 * Invalid entries are left out, and so are those after the sixteenth. The list proves nothing: each nara in it
 * must still prove its key.
 */
export function readDirectory(text: string): readonly MeshHint[] {
  const naras = parseJsonAs(directorySchema, text)?.naras ?? [];
  return naras.map(({ name, key, address }) => ({ name, publicKey: key, meshIp: address }));
}

/** The body is a chau that the relay publishes if the nara disappears, or empty to withdraw the earlier one. */
export const keptChauPath = "/chau";

/** The largest body of a request or a response. */
export const maxApiBodyBytes = 256 * 1024;

/** @param sequence counts the requests of one connection, from 1 */
export const apiRequestHead = (sequence: number): RequestHead => ({
  method: "POST",
  authority: relayAuthority,
  target: `/api/${sequence}`,
  fields: [],
});

/** Returns undefined unless this is an API request. */
export function readApiSequence({ method, authority, target }: RequestHead): number | undefined {
  if (method !== "POST" || authority !== relayAuthority) return undefined;
  const digits = /^\/api\/(\d{1,15})$/.exec(target)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/** The relay never forwards this header, so other naras cannot forge a notification. */
const notificationHeader = "x-server-notification";
export const mailNotificationHead: RequestHead = {
  method: "POST",
  authority: relayAuthority,
  target: "/new-mail",
  fields: [[notificationHeader, "mail"]],
};
export const isMailNotification = ({ fields }: RequestHead): boolean =>
  fields.some(([name, value]) => name === notificationHeader && value === "mail");
/** The status of the response to a notification. */
export const focusStatus = { focused: 200, away: 202 } as const;

const nonceBytes = 24;

/**
 * The client chooses a random nonce for each request, and the response uses it under a second key. A
 * counter would not do: an intermediary can replay a welcome, so that the client derives the same keys again.
 * Decryption returns JSON, or undefined if the body is not authentic.
 */
export interface ApiCipher {
  encryptRequest(sequence: number, message: unknown): Uint8Array;
  decryptRequest(sequence: number, request: Uint8Array): string | undefined;
  /** Call this only once for each request. */
  encryptResponse(request: Uint8Array, message: unknown): Uint8Array;
  decryptResponse(request: Uint8Array, response: Uint8Array): string | undefined;
}

/**
 * A server that does not know its host names cannot detect that a hostile server has relayed its
 * challenge. Requests and responses are therefore encrypted with a session key, which comes from X25519
 * between the nara's identity key and an ephemeral key of the server. An intermediary cannot compute it.
 * Signing only the requests would not be enough, because forged responses can make a nara delete its data.
 */
export function createApiCipher(sharedSecret: Uint8Array): ApiCipher {
  const keys = hkdf(sha256, sharedSecret, undefined, utf8("nara server api v1"), 64);
  const requestCipher = (sequence: number, request: Uint8Array) =>
    xchacha20poly1305(keys.subarray(0, 32), nonceOf(request), utf8(String(sequence)));
  const responseCipher = (request: Uint8Array) =>
    xchacha20poly1305(keys.subarray(32), nonceOf(request));
  return {
    encryptRequest(sequence, message) {
      const nonce = randomBytes(nonceBytes);
      return concatBytes(nonce, requestCipher(sequence, nonce).encrypt(encodeMessage(message)));
    },
    decryptRequest: (sequence, request) =>
      tryDecrypt(() => requestCipher(sequence, request).decrypt(request.subarray(nonceBytes))),
    encryptResponse: (request, message) => responseCipher(request).encrypt(encodeMessage(message)),
    decryptResponse: (request, response) =>
      tryDecrypt(() => responseCipher(request).decrypt(response)),
  };
}

const nonceOf = (request: Uint8Array): Uint8Array => request.subarray(0, nonceBytes);
const encodeMessage = (message: unknown): Uint8Array => utf8(JSON.stringify(message));

function tryDecrypt(decrypt: () => Uint8Array): string | undefined {
  try {
    return fromUtf8(decrypt());
  } catch {
    return undefined;
  }
}
