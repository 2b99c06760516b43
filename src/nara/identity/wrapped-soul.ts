/**
 * Key wrapping for a soul and its name. The key is a link code or a recovery key, and the server stores
 * the result under the key's SHA-256, from which it cannot derive the cipher key
 * (docs/explanation/devices.md).
 */
import * as v from "valibot";
import type { Random } from "../base/ports.ts";
import { parseJsonAs } from "../base/schemas.ts";
import { utf8 } from "../codec/utf8.ts";
import { identityOf } from "./given-identity.ts";
import type { Identity } from "./identity.ts";
import { createTextCipher } from "./seal.ts";

const contentSchema = v.object({ soul: v.string(), name: v.string() });

const cipherOf = (key: string, random: Random) =>
  createTextCipher(utf8(key), "nara:wrapped-soul:v1", random);

/** Returns base64. The key must be random, because it is not stretched as a password would be. */
export const wrapSoul = ({ soulText, name }: Identity, key: string, random: Random): string =>
  cipherOf(key, random).encrypt(JSON.stringify({ soul: soulText, name }));

/** Returns undefined if the key is wrong or the data is damaged. */
export function unwrapSoul(wrapped: string, key: string, random: Random): Identity | undefined {
  const content = parseJsonAs(contentSchema, cipherOf(key, random).decrypt(wrapped));
  const identity = content && identityOf(content);
  return identity?.ok ? identity.value : undefined;
}
