/**
 * Encodes and parses invitation codes. A code goes in the URL fragment, which browsers do not send
 * to servers. Anyone who has the code's secret may become a friend. The server knows only the
 * ticket, which is a one-way hash of the secret.
 *
 * | code | content | used |
 * |---|---|---|
 * | short | `NAME.SECRET`. The server stores the rest, encrypted with the secret | in links |
 * | full | the whole invitation, as a JSON array in base64url | in friend requests, and without a server |
 *
 * Both formats are self-delimiting, so the parser ignores trailing text.
 */
import { sha256 } from "@noble/hashes/sha2.js";
import * as v from "valibot";
import { parseJsonAs } from "../../../nara/base/schemas.ts";
import { decodeBase64, encodeBase64 } from "../../../nara/codec/base64.ts";
import { sha256Hex } from "../../../nara/codec/sha256.ts";
import { fromUtf8, utf8 } from "../../../nara/codec/utf8.ts";
import { createTextCipher } from "../../base/ciphers.ts";
import { timeSchema, tokenSchema } from "../../base/schemas.ts";
import { cardSchema } from "./mail.ts";

export const invitationSchema = v.object({
  from: cardSchema,
  secret: tokenSchema,
  expiresAtMs: timeSchema,
});
export type Invitation = v.InferOutput<typeof invitationSchema>;

/** The fields that both code formats contain. */
export interface InvitationReference {
  /** The inviter's name. */
  readonly name: string;
  readonly secret: string;
}

/**
 * The length of a 128-bit secret in base 36. That alphabet survives messaging apps: it is
 * case-insensitive, and has no characters that Markdown would strip.
 */
const secretDigits = 25;
const shortCode = new RegExp(`^([a-z0-9-]{1,63})\\.([a-z0-9]{${secretDigits}})`);

/** Returns the ticket: the hash of the secret, by which the server identifies an invitation. */
export const ticketOf = (secret: string): string =>
  sha256Hex(`nara invitation ticket v1\n${secret}`);

export const shortCodeOf = ({ from, secret }: Invitation): string =>
  `${from.name}.${BigInt(`0x${secret}`).toString(36).padStart(secretDigits, "0")}`;

export const fullCodeOf = (invitation: Invitation): string =>
  encodeBase64(utf8(toJson(invitation)))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");

/** Parses a short or full code. Returns undefined if the code is malformed or truncated. */
export function parseCode(code: string): InvitationReference | undefined {
  const full = parseFullCode(code);
  if (full !== undefined) return { name: full.from.name, secret: full.secret };
  const [, name, digits] = shortCode.exec(code.trim().toLowerCase()) ?? [];
  if (name === undefined || digits === undefined) return undefined;
  const value = [...digits].reduce(
    (sum, digit) => sum * 36n + BigInt(Number.parseInt(digit, 36)),
    0n,
  );
  return { name, secret: value.toString(16).padStart(32, "0") };
}

export function parseFullCode(code: string): Invitation | undefined {
  const [base64url = ""] = /^[\w-]*/.exec(code.trim()) ?? [];
  const base64 = base64url.replaceAll("-", "+").replaceAll("_", "/");
  const text = fromUtf8(
    decodeBase64(base64.padEnd(4 * Math.ceil(base64.length / 4), "A")) ?? new Uint8Array(),
  );
  // The JSON array ends at the first closing bracket outside a string.
  return fromJson(/^(?:"(?:[^"\\]|\\.)*"|[^"\]])*\]/.exec(text)?.[0]);
}

/** Returns the inviter's name, or undefined if the code is missing or malformed. */
export const inviterIn = (code: string | undefined): string | undefined =>
  code === undefined ? undefined : parseCode(code)?.name;

/**
 * Encrypts an invitation for storage on the server, and returns base64. Encryption is
 * deterministic: the nonce is a hash of the plaintext, which includes the secret. An unchanged
 * invitation therefore has the same ciphertext, and causes no write on the server.
 */
export function encryptInvitation(invitation: Invitation): string {
  const json = toJson(invitation);
  return cipherOf(invitation.secret, json).encrypt(json);
}

/** Decrypts a stored invitation. Returns undefined if the ciphertext has been tampered with. */
export const decryptInvitation = (encrypted: string, secret: string): Invitation | undefined =>
  fromJson(cipherOf(secret).decrypt(encrypted));

const cipherOf = (secret: string, plaintext = "") =>
  createTextCipher(utf8(secret), "nara:invitation:v1", {
    bytes: (length) => sha256(utf8(plaintext)).slice(0, length),
  });

/**
 * Serialises an invitation as an array without field names, to keep the QR code of a full code
 * small.
 */
function toJson({ from, secret, expiresAtMs }: Invitation): string {
  const { key, name, nickname, id, aura, personality } = from;
  const { agreeableness, sociability, chill } = personality;
  const appearance = [aura.primary, aura.secondary, agreeableness, sociability, chill];
  return JSON.stringify([secret, expiresAtMs, key, name, nickname, id, ...appearance]);
}

function fromJson(json: string | undefined): Invitation | undefined {
  const fields = parseJsonAs(v.array(v.unknown()), json) ?? [];
  const [secret, expiresAtMs, key, name, nickname, id, primary, secondary, ...traits] = fields;
  const [agreeableness, sociability, chill] = traits;
  const personality = { agreeableness, sociability, chill };
  const from = { key, name, nickname, id, aura: { primary, secondary }, personality };
  const parsed = v.safeParse(invitationSchema, { from, secret, expiresAtMs });
  return parsed.success ? parsed.output : undefined;
}
