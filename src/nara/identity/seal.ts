/**
 * Encrypts data that only its owner can read: XChaCha20-Poly1305 with a key from the soul and
 * without associated data. The nonce is sent beside the ciphertext, which ends with a tag of 16
 * bytes (docs/reference/protocol/identity.md §1).
 */

import { xchacha20poly1305 } from "@noble/ciphers/chacha.js";
import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { concatBytes } from "@noble/hashes/utils.js";
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import type { Random } from "../base/ports.ts";
import { decodeBase64, encodeBase64 } from "../codec/base64.ts";
import { fromUtf8, utf8 } from "../codec/utf8.ts";
import { openWith } from "./hpke.ts";

/** These are the exact error texts of the reference, because they are sent to other naras. */
export type UnsealRefusal =
  | "invalid nonce size"
  | "decryption failed: invalid ciphertext or wrong key";

/** Encrypts and decrypts with the key of this nara, without showing the key. */
export interface Vault {
  seal(plaintext: Uint8Array): Sealed;
  open(sealed: Sealed): Outcome<Uint8Array, UnsealRefusal>;
  /** Decrypts what another nara has sealed for this one (hpke.ts). Undefined if it cannot. */
  openFromOther(sealed: Uint8Array): Promise<Uint8Array | undefined>;
}

export interface Sealed {
  /** 24 bytes. */
  readonly nonce: Uint8Array;
  readonly ciphertext: Uint8Array;
}

/** @param seed of the soul. */
export function createVault(seed: Uint8Array, random: Pick<Random, "bytes">): Vault {
  const key = symmetricKey(seed);
  return {
    seal(plaintext) {
      const nonce = random.bytes(nonceLength);
      return { nonce, ciphertext: seal(key, nonce, plaintext) };
    },
    open: ({ nonce, ciphertext }) => unseal(key, nonce, ciphertext),
    openFromOther: (sealed) => openWith(seed, sealed),
  };
}

/** Encrypts text to base64 of the nonce followed by the ciphertext. */
export interface TextCipher {
  encrypt(plaintext: string): string;
  /** Undefined if the data is damaged, or was encrypted with another key. */
  decrypt(data: string): string | undefined;
}

/** Derives the key from `secret` with HKDF-SHA256, so that each `purpose` has an independent key. */
export function createTextCipher(
  secret: Uint8Array,
  purpose: string,
  random: Pick<Random, "bytes">,
): TextCipher {
  const key = hkdf(sha256, secret, utf8(purpose), utf8("symmetric"), 32);
  return {
    encrypt(plaintext) {
      const nonce = random.bytes(nonceLength);
      return encodeBase64(concatBytes(nonce, seal(key, nonce, utf8(plaintext))));
    },
    decrypt(data) {
      const bytes = decodeBase64(data) ?? new Uint8Array();
      const opened = unseal(key, bytes.subarray(0, nonceLength), bytes.subarray(nonceLength));
      return opened.ok ? fromUtf8(opened.value) : undefined;
    },
  };
}

/** Length of a nonce in bytes. */
export const nonceLength = 24;

/** @param seed the seed of a soul @returns 32 bytes */
export function symmetricKey(seed: Uint8Array): Uint8Array {
  return hkdf(sha256, seed, utf8("nara:stash:v1"), utf8("symmetric"), 32);
}

/** @param nonce 24 new random bytes; never use a nonce twice with the same key */
export function seal(key: Uint8Array, nonce: Uint8Array, plaintext: Uint8Array): Uint8Array {
  return xchacha20poly1305(key, nonce).encrypt(plaintext);
}

export function unseal(
  key: Uint8Array,
  nonce: Uint8Array,
  ciphertext: Uint8Array,
): Outcome<Uint8Array, UnsealRefusal> {
  if (nonce.length !== nonceLength) {
    return refuse("invalid nonce size");
  }
  try {
    return accept(xchacha20poly1305(key, nonce).decrypt(ciphertext));
  } catch {
    return refuse("decryption failed: invalid ciphertext or wrong key");
  }
}
