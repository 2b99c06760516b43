/**
 * Encrypts bytes for another nara: HPKE in base mode (RFC 9180) with DHKEM(X25519, HKDF-SHA256), HKDF-SHA256
 * and ChaCha20-Poly1305. The X25519 key of a nara is the Montgomery form of its Ed25519 key, as in libsodium
 * and age. So it follows from the soul, and whoever knows a nara can write to it.
 */
import { ed25519 } from "@noble/curves/ed25519.js";
import { concatBytes } from "@noble/hashes/utils.js";
import {
  AEAD_ChaCha20Poly1305,
  KDF_HKDF_SHA256,
  KEM_DHKEM_X25519_HKDF_SHA256,
} from "@panva/hpke-noble";
import { CipherSuite } from "hpke";
import { utf8 } from "../codec/utf8.ts";

const suite = new CipherSuite(KEM_DHKEM_X25519_HKDF_SHA256, KDF_HKDF_SHA256, AEAD_ChaCha20Poly1305);
const context = { info: utf8("nara:airmail:v1") };
const encapsulatedBytes = 32;

/**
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
