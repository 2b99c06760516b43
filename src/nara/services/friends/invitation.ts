/**
 * An invitation is a code that belongs after the `#` of a link, which browsers do not send. Whoever has its
 * secret may become a friend. The server knows only the ticket, from which the secret does not follow.
 *
 * | code | content | used |
 * |---|---|---|
 * | short | `NAME.SECRET`. The server stores the rest, encrypted with the secret | in links |
 * | full | everything, as a JSON list in base64url | in requests, without a server, and in links of version 0.2 |
 *
 * Both kinds end at a known point, so the parser ignores any text that follows them.
 */
import { sha256 } from "@noble/hashes/sha2.js";
import * as v from "valibot";
import { parseJsonAs, timeSchema, tokenSchema } from "../../base/schemas.ts";
import { decodeBase64, encodeBase64 } from "../../codec/base64.ts";
import { sha256Hex } from "../../codec/sha256.ts";
import { fromUtf8, utf8 } from "../../codec/utf8.ts";
import { createTextCipher } from "../../identity/seal.ts";
import { cardSchema } from "./mail.ts";

export const invitationSchema = v.object({
  from: cardSchema,
  secret: tokenSchema,
  expiresAtMs: timeSchema,
});
export type Invitation = v.InferOutput<typeof invitationSchema>;

/** What both kinds of code contain. */
export interface InvitationReference {
  /** Of the inviter. */
  readonly name: string;
  readonly secret: string;
}

/** 128 bits in base 36, which has no signs for Markdown to remove and no case to change. */
const secretDigits = 25;
const shortCode = new RegExp(`^([a-z0-9-]{1,63})\\.([a-z0-9]{${secretDigits}})`);

export const ticketOf = (secret: string): string =>
  sha256Hex(`nara invitation ticket v1\n${secret}`);

export const shortCodeOf = ({ from, secret }: Invitation): string =>
  `${from.name}.${BigInt(`0x${secret}`).toString(36).padStart(secretDigits, "0")}`;

export const fullCodeOf = (invitation: Invitation): string =>
  encodeBase64(utf8(toJson(invitation)))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");

/** Reads either kind of code. Returns undefined if it is damaged or incomplete. */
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
  // The list ends at the first bracket that is not inside a string.
  return fromJson(/^(?:"(?:[^"\\]|\\.)*"|[^"\]])*\]/.exec(text)?.[0]);
}

/** The name of the nara that invites. Undefined without a readable code. */
export const inviterIn = (code = ""): string | undefined => parseCode(code)?.name;

/**
 * Returns base64, for the server to store. The nonce is derived from the content, which includes the secret.
 * So an unchanged invitation has the same ciphertext, and causes no write on the server.
 */
export function encryptInvitation(invitation: Invitation): string {
  const json = toJson(invitation);
  return cipherOf(invitation.secret, json).encrypt(json);
}

/** Returns undefined if the server has altered it. */
export const decryptInvitation = (encrypted: string, secret: string): Invitation | undefined =>
  fromJson(cipherOf(secret).decrypt(encrypted));

const cipherOf = (secret: string, plaintext = "") =>
  createTextCipher(utf8(secret), "nara:invitation:v1", {
    bytes: (length) => sha256(utf8(plaintext)).slice(0, length),
  });

/** A list without field names, so that the QR code of a full code stays small. */
function toJson({ from, secret, expiresAtMs }: Invitation): string {
  const { key, name, nickname, id, aura, personality } = from;
  const { agreeableness, sociability, chill } = personality;
  const looks = [aura.primary, aura.secondary, agreeableness, sociability, chill];
  return JSON.stringify([secret, expiresAtMs, key, name, nickname, id, ...looks]);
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
