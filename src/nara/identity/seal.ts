/**
 * The vault: symmetric encryption of a nara's own data, with a key that is derived from its soul.
 *
 * It uses the AEAD XChaCha20-Poly1305 without associated data. The nonce is sent alongside the
 * ciphertext, which ends with a 16-byte tag (docs/reference/protocol/identity.md §1).
 */

import { xchacha20poly1305 } from "@noble/ciphers/chacha.js";
import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import type { Random } from "../base/ports.ts";
import { err, ok, type Result } from "../base/result.ts";
import { utf8 } from "../codec/utf8.ts";

/**
 * Decryption errors. They are sent to peers, so they must match the Go implementation's messages
 * exactly.
 *
 * @category Services
 */
export type UnsealError =
  | "invalid nonce size"
  | "decryption failed: invalid ciphertext or wrong key";

/** Encrypts and decrypts with this nara's keys, without exposing them. */
export interface Vault {
  seal(plaintext: Uint8Array): Sealed;
  open(sealed: Sealed): Result<Uint8Array, UnsealError>;
}

/**
 * Encrypted data, as returned by `seal`.
 *
 * @category Services
 */
export interface Sealed {
  /** 24 bytes. */
  readonly nonce: Uint8Array;
  readonly ciphertext: Uint8Array;
}

/** Creates the vault for the soul with the given seed. */
export function createVault(seed: Uint8Array, random: Pick<Random, "bytes">): Vault {
  const key = symmetricKey(seed);
  return {
    seal(plaintext) {
      const nonce = random.bytes(nonceLength);
      return { nonce, ciphertext: seal(key, nonce, plaintext) };
    },
    open: ({ nonce, ciphertext }) => unseal(key, nonce, ciphertext),
  };
}

/** Length of a nonce in bytes. */
export const nonceLength = 24;

/**
 * Derives a 32-byte key with HKDF-SHA256, using `purpose` as the salt. The default derives the
 * vault's key.
 */
export function symmetricKey(secret: Uint8Array, purpose = "nara:stash:v1"): Uint8Array {
  return hkdf(sha256, secret, utf8(purpose), utf8("symmetric"), 32);
}

/**
 * Encrypts with XChaCha20-Poly1305. `nonce` must be 24 fresh random bytes; never reuse a nonce with
 * the same key.
 */
export function seal(key: Uint8Array, nonce: Uint8Array, plaintext: Uint8Array): Uint8Array {
  return xchacha20poly1305(key, nonce).encrypt(plaintext);
}

export function unseal(
  key: Uint8Array,
  nonce: Uint8Array,
  ciphertext: Uint8Array,
): Result<Uint8Array, UnsealError> {
  if (nonce.length !== nonceLength) {
    return err("invalid nonce size");
  }
  try {
    return ok(xchacha20poly1305(key, nonce).decrypt(ciphertext));
  } catch {
    return err("decryption failed: invalid ciphertext or wrong key");
  }
}
