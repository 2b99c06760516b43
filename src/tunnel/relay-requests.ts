/**
 * The requests between a nara and its relay (docs/reference/tunnel.md §5): the directory of naras,
 * the last will, the server API and the server's notifications.
 *
 * The relay is the server component that forwards mesh requests between naras. A nara connects to
 * it by a WebSocket, the tunnel. The requests in this module are not forwarded.
 */

import { xchacha20poly1305 } from "@noble/ciphers/chacha.js";
import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { concatBytes, randomBytes } from "@noble/hashes/utils.js";
import * as v from "valibot";
import type { MeshHint } from "../nara/base/ports.ts";
import { keySchema, parseJsonAs } from "../nara/base/schemas.ts";
import { fromUtf8, utf8 } from "../nara/codec/utf8.ts";
import type { RequestHead } from "./frames.ts";

/** Requests with this authority are for the relay itself. */
export const relayAuthority = "";
export const directoryPath = "/naras";
/**
 * The maximum number of entries in a directory response. This is ample, because a nara exchanges
 * zines with at most 5 naras per round (events-and-ledger.md §7).
 */
export const maxListedNaras = 16;
/** Large enough for 16 entries with names of 63 code points and addresses of 255 characters. */
export const maxDirectoryBytes = 16 * 1024;
const entrySchema = v.object({
  name: v.string(),
  key: keySchema,
  address: v.pipe(v.string(), v.nonEmpty(), v.maxLength(255)),
});
/** The list is truncated to `maxListedNaras`, and its invalid entries are dropped. */
const directorySchema = v.object({
  naras: v.pipe(
    v.array(v.unknown()),
    v.transform((list) => list.slice(0, maxListedNaras).filter((item) => v.is(entrySchema, item))),
  ),
});

/**
 * Returns the request target for looking up one nara, or for a random sample of naras if `name` is
 * omitted.
 */
export const directoryTarget = (name?: string): string =>
  name === undefined ? directoryPath : `${directoryPath}?name=${encodeURIComponent(name)}`;

/** Returns the request target for looking up the public keys that own these names. */
export const ownersTarget = (names: readonly string[]): string =>
  `${directoryPath}?owners=${names.map(encodeURIComponent).join()}`;

export const encodeDirectory = (listed: readonly MeshHint[]): string =>
  JSON.stringify({
    naras: listed.map(({ name, publicKey, meshIp }) => ({ name, key: publicKey, address: meshIp })),
  });

/**
 * Parses a directory response. Invalid entries and those beyond `maxListedNaras` are dropped. The
 * directory is untrusted: each listed nara must still prove its key.
 */
export function parseDirectory(text: string): readonly MeshHint[] {
  const naras = parseJsonAs(directorySchema, text)?.naras ?? [];
  return naras.map(({ name, key, address }) => ({ name, publicKey: key, meshIp: address }));
}

/**
 * The path at which a nara sets its last will. The body is a chau that the relay publishes if the
 * nara disappears. An empty body withdraws the last will.
 */
export const lastWillPath = "/chau";

/** The size limit for the body of a server API request or response. */
export const maxApiBodyBytes = 256 * 1024;

/**
 * Returns the head of a server API request. Before encryption, its body is `{method, params}`, and
 * that of the response is a `Result`.
 * @param sequence the request's number within its connection, starting at 1
 */
export const apiRequestHead = (sequence: number): RequestHead => ({
  method: "POST",
  authority: relayAuthority,
  target: `/api/${sequence}`,
  fields: [],
});

/** Returns the sequence number of a server API request, or undefined for any other request. */
export function parseApiSequence({ method, authority, target }: RequestHead): number | undefined {
  if (method !== "POST" || authority !== relayAuthority) return undefined;
  const digits = /^\/api\/(\d{1,15})$/.exec(target)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/** The relay never forwards this header, so other naras cannot forge a notification. */
const notificationHeader = "x-server-notification";
const notificationHead = (target: string, topic: string): RequestHead => ({
  method: "POST",
  authority: relayAuthority,
  target,
  fields: [[notificationHeader, topic]],
});
export const mailNotificationHead = notificationHead("/new-mail", "mail");
/** The body is JSON: the changed fingerprints, or "all" (app/base/removals.ts). */
export const removalsNotificationHead = notificationHead("/removals", "removals");
/** Returns what a notification is about, or undefined for any other request. */
export const notificationTopicOf = ({ fields }: RequestHead): string | undefined =>
  fields.find(([name]) => name === notificationHeader)?.[1];
/**
 * The response statuses with which a nara tells the relay whether its page has the user's focus,
 * after a new-mail notification.
 */
export const focusStatus = { focused: 200, away: 202 } as const;

const nonceBytes = 24;

/**
 * AEAD (XChaCha20-Poly1305) for the server API. The decrypt methods return JSON text, or undefined
 * if authentication fails.
 *
 * The client chooses a random nonce for each request, and the response reuses that nonce under a
 * second key. A counter would be unsafe as a nonce, because an intermediary can replay the relay's
 * handshake message and so make the client derive the same keys again.
 */
export interface ApiCipher {
  encryptRequest(sequence: number, message: unknown): Uint8Array;
  decryptRequest(sequence: number, request: Uint8Array): string | undefined;
  /** Encrypts the response to `request`. Call it only once per request, or the nonce is reused. */
  encryptResponse(request: Uint8Array, message: unknown): Uint8Array;
  decryptResponse(request: Uint8Array, response: Uint8Array): string | undefined;
}

/**
 * Creates the cipher of one connection. Its keys are derived with HKDF from the X25519 secret
 * between the nara's identity key and an ephemeral key of the server.
 *
 * The encryption defends against a man in the middle: a malicious server that proxies the handshake
 * between a nara and an honest server. The malicious server cannot compute the secret. Responses
 * are protected too, because a forged response could make a nara delete its data.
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
