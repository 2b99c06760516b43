/**
 * The wire format of the server API (docs/reference/server-api.md).
 *
 * A server that does not know its host names cannot detect that a hostile server has relayed its
 * challenge. Requests and responses are therefore encrypted with a session key, which comes from X25519
 * between the nara's identity key and an ephemeral key of the server. An intermediary cannot compute it.
 * Signing only the requests would not be enough, because forged responses can make a nara delete its data.
 */
import { chacha20poly1305 } from "@noble/ciphers/chacha.js";
import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { fromUtf8, utf8 } from "../nara/codec/utf8.ts";
import { relayAuthority } from "./directory.ts";
import type { RequestHead } from "./frames.ts";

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

type MessageDirection = "request" | "response";

export interface ApiCipher {
  /** Direction and sequence number form the nonce, so each pair may be used only once. */
  encrypt(direction: MessageDirection, sequence: number, message: unknown): Uint8Array;
  /** Returns JSON, or undefined if the body is not authentic. */
  decrypt(direction: MessageDirection, sequence: number, body: Uint8Array): string | undefined;
}

export function createApiCipher(sharedSecret: Uint8Array): ApiCipher {
  const key = hkdf(sha256, sharedSecret, undefined, utf8("nara server api v1"), 32);
  const cipherFor = (direction: MessageDirection, sequence: number) => {
    const nonce = new Uint8Array(12);
    nonce[0] = Number(direction === "response");
    new DataView(nonce.buffer).setBigUint64(4, BigInt(sequence));
    return chacha20poly1305(key, nonce);
  };
  return {
    encrypt: (direction, sequence, message) =>
      cipherFor(direction, sequence).encrypt(utf8(JSON.stringify(message))),
    decrypt(direction, sequence, body) {
      try {
        return fromUtf8(cipherFor(direction, sequence).decrypt(body));
      } catch {
        return undefined;
      }
    },
  };
}
