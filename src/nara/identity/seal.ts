/**
 * Encryption for the nara itself (the vault), for another nara (HPKE), and of a soul (key wrapping).
 *
 * Symmetric encryption is XChaCha20-Poly1305 without associated data. The nonce is sent beside the
 * ciphertext, which ends with a tag of 16 bytes (docs/reference/protocol/identity.md §1).
 */

import { xchacha20poly1305 } from "@noble/ciphers/chacha.js";
import { ed25519 } from "@noble/curves/ed25519.js";
import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { concatBytes } from "@noble/hashes/utils.js";
import {
  AEAD_ChaCha20Poly1305,
  KDF_HKDF_SHA256,
  KEM_DHKEM_X25519_HKDF_SHA256,
} from "@panva/hpke-noble";
import { CipherSuite } from "hpke";
import * as v from "valibot";
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import type { Random } from "../base/ports.ts";
import { parseJsonAs } from "../base/schemas.ts";
import { decodeBase64, encodeBase64 } from "../codec/base64.ts";
import { fromUtf8, utf8 } from "../codec/utf8.ts";
import { type Identity, identityOf } from "./identity.ts";

/** These are the exact error texts of the reference, because they are sent to other naras. */
export type UnsealRefusal =
  | "invalid nonce size"
  | "decryption failed: invalid ciphertext or wrong key";

/** Encrypts and decrypts with the key of this nara, without showing the key. */
export interface Vault {
  seal(plaintext: Uint8Array): Sealed;
  open(sealed: Sealed): Outcome<Uint8Array, UnsealRefusal>;
  /** Decrypts what another nara has sealed for this one ({@link sealFor}). Undefined if it cannot. */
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

export type TextCipher = ReturnType<typeof createTextCipher>;

/** Derives the key from `secret`, so that each `purpose` has an independent key. */
export function createTextCipher(
  secret: Uint8Array,
  purpose: string,
  random: Pick<Random, "bytes">,
) {
  const key = symmetricKey(secret, purpose);
  return {
    /** Returns base64 of the nonce followed by the ciphertext. */
    encrypt(plaintext: string): string {
      const nonce = random.bytes(nonceLength);
      return encodeBase64(concatBytes(nonce, seal(key, nonce, utf8(plaintext))));
    },
    /** Undefined if the data is damaged, or was encrypted with another key. */
    decrypt(data: string): string | undefined {
      const bytes = decodeBase64(data) ?? new Uint8Array();
      const opened = unseal(key, bytes.subarray(0, nonceLength), bytes.subarray(nonceLength));
      return opened.ok ? fromUtf8(opened.value) : undefined;
    },
  };
}

/** Length of a nonce in bytes. */
export const nonceLength = 24;

/** Derives 32 bytes with HKDF-SHA256. The default purpose is that of the vault. */
export function symmetricKey(secret: Uint8Array, purpose = "nara:stash:v1"): Uint8Array {
  return hkdf(sha256, secret, utf8(purpose), utf8("symmetric"), 32);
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

const suite = new CipherSuite(KEM_DHKEM_X25519_HKDF_SHA256, KDF_HKDF_SHA256, AEAD_ChaCha20Poly1305);
const context = { info: utf8("nara:airmail:v1") };
const encapsulatedBytes = 32;

/**
 * Encrypts bytes for another nara: HPKE in base mode (RFC 9180) with DHKEM(X25519, HKDF-SHA256), HKDF-SHA256
 * and ChaCha20-Poly1305. The X25519 key of a nara is the Montgomery form of its Ed25519 key, as in libsodium
 * and age. So it follows from the soul, and whoever knows a nara can write to it.
 *
 * @param publicKey Ed25519, 32 bytes
 * @returns the encapsulated secret, followed by the ciphertext. Undefined if the key is invalid
 */
export async function sealFor(
  publicKey: Uint8Array,
  plaintext: Uint8Array,
): Promise<Uint8Array | undefined> {
  try {
    const key = await suite.DeserializePublicKey(ed25519.utils.toMontgomery(publicKey));
    const { encapsulatedSecret, ciphertext } = await suite.Seal(key, plaintext, context);
    return concatBytes(encapsulatedSecret, ciphertext);
  } catch {
    return undefined;
  }
}

/** @param seed of the receiver's soul. @returns undefined if the bytes are damaged, or for another nara */
export async function openWith(
  seed: Uint8Array,
  sealed: Uint8Array,
): Promise<Uint8Array | undefined> {
  try {
    const key = await suite.DeserializePrivateKey(ed25519.utils.toMontgomerySecret(seed), true);
    const encapsulated = sealed.subarray(0, encapsulatedBytes);
    return await suite.Open(key, encapsulated, sealed.subarray(encapsulatedBytes), context);
  } catch {
    return undefined;
  }
}

const contentSchema = v.object({ soul: v.string(), name: v.string() });

const cipherOf = (key: string, random: Random) =>
  createTextCipher(utf8(key), "nara:wrapped-soul:v1", random);

/**
 * Key wrapping for a soul and its name. The key is a link code or a recovery key, and the server stores
 * the result under the key's SHA-256, from which it cannot derive the cipher key
 * (docs/explanation/devices.md).
 *
 * Returns base64. The key must be random, because it is not stretched as a password would be.
 */
export const wrapSoul = ({ soulText, name }: Identity, key: string, random: Random): string =>
  cipherOf(key, random).encrypt(JSON.stringify({ soul: soulText, name }));

/** Returns undefined if the key is wrong or the data is damaged. */
export function unwrapSoul(wrapped: string, key: string, random: Random): Identity | undefined {
  const content = parseJsonAs(contentSchema, cipherOf(key, random).decrypt(wrapped));
  const identity = content && identityOf(content);
  return identity?.ok ? identity.value : undefined;
}
