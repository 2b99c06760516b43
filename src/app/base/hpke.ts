/** Public-key encryption for another nara. Services reach it only through `hpkePort`. */
import { ed25519 } from "@noble/curves/ed25519.js";
import { concatBytes } from "@noble/hashes/utils.js";
import {
  AEAD_ChaCha20Poly1305,
  KDF_HKDF_SHA256,
  KEM_DHKEM_X25519_HKDF_SHA256,
} from "@panva/hpke-noble";
import { CipherSuite } from "hpke";
import { utf8 } from "../../nara/codec/utf8.ts";

export const hpke = { sealFor, openWith };
export type Hpke = typeof hpke;

const suite = new CipherSuite(KEM_DHKEM_X25519_HKDF_SHA256, KDF_HKDF_SHA256, AEAD_ChaCha20Poly1305);
const context = { info: utf8("nara:airmail:v1") };
const encapsulatedBytes = 32;

/**
 * Encrypts bytes for another nara, using HPKE in base mode (RFC 9180) with DHKEM(X25519,
 * HKDF-SHA256), HKDF-SHA256 and ChaCha20-Poly1305. The recipient's X25519 key is the Montgomery
 * form of its Ed25519 key, as in libsodium and age, so no separate encryption key has to be
 * distributed.
 *
 * @param publicKey the recipient's 32-byte Ed25519 key
 * @returns the encapsulated secret followed by the ciphertext, or undefined if the key is invalid
 */
async function sealFor(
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

/**
 * Decrypts the output of {@link sealFor} with the seed of the recipient's soul. Resolves to
 * undefined if the data is corrupt or was encrypted for another nara.
 */
async function openWith(seed: Uint8Array, sealed: Uint8Array): Promise<Uint8Array | undefined> {
  try {
    const key = await suite.DeserializePrivateKey(ed25519.utils.toMontgomerySecret(seed), true);
    const encapsulated = sealed.subarray(0, encapsulatedBytes);
    return await suite.Open(key, encapsulated, sealed.subarray(encapsulatedBytes), context);
  } catch {
    return undefined;
  }
}
