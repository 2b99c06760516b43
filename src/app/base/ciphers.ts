/**
 * The app's encryption: a symmetric cipher for synced data, and key wrapping of a soul.
 */

import { concatBytes } from "@noble/hashes/utils.js";
import * as v from "valibot";
import type { Random } from "../../nara/base/ports.ts";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import { decodeBase64, encodeBase64 } from "../../nara/codec/base64.ts";
import { fromUtf8, utf8, utf8Length } from "../../nara/codec/utf8.ts";
import { cleanNickname } from "../../nara/codec/written-text.ts";
import { type Identity, identityOf } from "../../nara/identity/identity.ts";
import { nonceLength, seal, symmetricKey, unseal } from "../../nara/identity/seal.ts";

export interface TextCipher {
  /** Returns the nonce followed by the ciphertext, in base64. */
  encrypt(plaintext: string): string;
  /**
   * Returns the plaintext, or undefined if the data is corrupt or was encrypted with another key.
   */
  decrypt(data: string): string | undefined;
}

/**
 * Creates a symmetric cipher for strings. Its key is derived from `secret` with HKDF, and `purpose`
 * provides domain separation.
 */
export function createTextCipher(
  secret: Uint8Array,
  purpose: string,
  random: Pick<Random, "bytes">,
): TextCipher {
  const key = symmetricKey(secret, purpose);
  return {
    encrypt(plaintext: string): string {
      const nonce = random.bytes(nonceLength);
      return encodeBase64(concatBytes(nonce, seal(key, nonce, utf8(plaintext))));
    },
    decrypt(data: string): string | undefined {
      const bytes = decodeBase64(data) ?? new Uint8Array();
      const opened = unseal(key, bytes.subarray(0, nonceLength), bytes.subarray(nonceLength));
      return opened.ok ? fromUtf8(opened.value) : undefined;
    },
  };
}

/** The content of a wrapped soul. */
export interface LabelledIdentity extends Identity {
  /** Helps the user recognise the nara. It proves nothing, because anybody can wrap a soul. */
  readonly nickname?: string | undefined;
}

const contentSchema = v.object({
  soul: v.string(),
  name: v.string(),
  nickname: v.optional(v.pipe(v.string(), v.transform(cleanNickname))),
});

/** A longer nickname is omitted, so that a wrapped soul never exceeds `maxWrappedSoulBytes`. */
const maxLabelBytes = 384;

/** Returns the nickname as a wrapped soul carries it. */
export const labelOf = (nickname: string | undefined): string | undefined =>
  nickname && utf8Length(nickname) <= maxLabelBytes ? nickname : undefined;

const cipherOf = (key: string, random: Random) =>
  createTextCipher(utf8(key), "nara:wrapped-soul:v1", random);

/**
 * Encrypts a soul and its names, and returns base64. `key` is a recovery key, or the one-time code
 * that links a new device. The key must have high entropy, because no key stretching is applied.
 * The server stores the result under the SHA-256 hash of `key`. That hash does not reveal the
 * cipher key.
 */
export const wrapSoul = (
  { soulText, name, nickname }: LabelledIdentity,
  key: string,
  random: Random,
): string =>
  cipherOf(key, random).encrypt(
    JSON.stringify({ soul: soulText, name, nickname: labelOf(nickname) }),
  );

/**
 * Decrypts the output of {@link wrapSoul}. Returns undefined if the key is wrong or the data is
 * corrupt.
 */
export function unwrapSoul(
  wrapped: string,
  key: string,
  random: Random,
): LabelledIdentity | undefined {
  const content = parseJsonAs(contentSchema, cipherOf(key, random).decrypt(wrapped));
  const identity = content && identityOf(content);
  return identity?.ok ? { ...identity.value, nickname: content?.nickname } : undefined;
}
