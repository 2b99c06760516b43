/**
 * The signers in the recordings, and signature verification with Node's crypto, independent of the
 * project's code.
 */
import { createPublicKey, verify } from "node:crypto";
import { base58 } from "@scure/base";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import type { KeyPair, SignatureClaim } from "../../src/nara/base/ports.ts";
import { decodeBase64 } from "../../src/nara/codec/base64.ts";

export interface Signer {
  readonly id: string;
  readonly name: string;
  /** Base64. */
  readonly publicKey: string;
  readonly soul: string;
}

/** A recorded nara whose key seed is in the recording. */
export interface SeededSigner {
  readonly id: string;
  readonly name: string;
  readonly publicKey: string;
  readonly seedHex: string;
}

/** Returns the 32-byte seed of the signing key in a soul. */
export function seedOf({ soul }: Pick<Signer, "soul">): Uint8Array {
  const seed = base58.decode(soul).subarray(0, 32);
  if (seed.length !== 32) throw new Error("a signer has no soul");
  return seed;
}

export const keyPairOf = (signer: Pick<Signer, "soul">): KeyPair =>
  createNobleCrypto().keyPair(seedOf(signer));

/**
 * Returns a signer's public key, or an empty key for an unknown nara, under which no signature is
 * valid.
 */
export const publicKeyOf = (signer: Pick<Signer, "publicKey"> | undefined): Uint8Array =>
  decodeBase64(signer?.publicKey ?? "") ?? new Uint8Array();

/**
 * The DER prefix of an Ed25519 SubjectPublicKeyInfo (RFC 8410 §4), which the 32 key bytes follow.
 */
const spkiHead = Buffer.from("302a300506032b6570032100", "hex");

/** Verifies a signature with Node's crypto. A missing claim is invalid. */
export function isValidClaim(claim: SignatureClaim | undefined): boolean {
  if (claim?.publicKey.length !== 32 || claim.signature.length !== 64) return false;
  const spki = Buffer.concat([spkiHead, claim.publicKey]);
  const key = createPublicKey({ key: spki, format: "der", type: "spki" });
  return verify(null, claim.message, key, claim.signature);
}
