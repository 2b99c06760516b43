/**
 * An invitation is a code that belongs after the `#` of a link, which browsers do not send. Whoever has its
 * secret may become a friend. The post office knows only the ticket, from which the secret does not follow.
 */
import * as v from "valibot";
import { parseJsonAs, timeSchema, tokenSchema } from "../../base/schemas.ts";
import { decodeBase64, encodeBase64 } from "../../codec/base64.ts";
import { sha256Hex } from "../../codec/sha256.ts";
import { fromUtf8, utf8 } from "../../codec/utf8.ts";
import { cardSchema } from "./mail.ts";

export const invitationSchema = v.object({
  from: cardSchema,
  secret: tokenSchema,
  expiresAtMs: timeSchema,
});
export type Invitation = v.InferOutput<typeof invitationSchema>;

export const ticketOf = (secret: string): string =>
  sha256Hex(`nara invitation ticket v1\n${secret}`);

/** A JSON list in base64url. It has no names of fields, so that its QR code stays small. */
export function codeOf({ from, secret, expiresAtMs }: Invitation): string {
  const { key, name, nickname, id, aura, personality: traits } = from;
  const looks = [
    aura.primary,
    aura.secondary,
    traits.agreeableness,
    traits.sociability,
    traits.chill,
  ];
  const json = JSON.stringify([secret, expiresAtMs, key, name, nickname, id, ...looks]);
  return encodeBase64(utf8(json)).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** The name of the nara that invites. Undefined without a readable code. */
export const inviterIn = (code = ""): string | undefined => readInvitation(code.trim())?.from.name;

/** Undefined if the code is damaged or incomplete. */
export function readInvitation(code: string): Invitation | undefined {
  const base64 = code.replaceAll("-", "+").replaceAll("_", "/");
  const bytes = decodeBase64(base64.padEnd(4 * Math.ceil(base64.length / 4), "="));
  const fields = parseJsonAs(v.array(v.unknown()), fromUtf8(bytes ?? new Uint8Array())) ?? [];
  const [secret, expiresAtMs, key, name, nickname, id, primary, secondary, ...traits] = fields;
  const [agreeableness, sociability, chill] = traits;
  const personality = { agreeableness, sociability, chill };
  const from = { key, name, nickname, id, aura: { primary, secondary }, personality };
  const read = v.safeParse(invitationSchema, { from, secret, expiresAtMs });
  return read.success ? read.output : undefined;
}
