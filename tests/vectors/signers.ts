/** The signers of the recordings, and signature checks with Node's crypto instead of our code. */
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

/** A nara of a recording. The recording has its soul. */
export interface Person {
  readonly id: string;
  readonly name: string;
  readonly publicKey: string;
  readonly seedHex: string;
}

/** The 32 bytes of the signing key in a soul. */
export function seedOf({ soul }: Pick<Signer, "soul">): Uint8Array {
  const seed = base58.decode(soul).subarray(0, 32);
  if (seed.length !== 32) throw new Error("a signer has no soul");
  return seed;
}

export const keyPairOf = (signer: Pick<Signer, "soul">): KeyPair =>
  createNobleCrypto().keyPair(seedOf(signer));

/** Empty for an unknown nara, so that no signature is valid. */
export const publicKeyOf = (signer: Pick<Signer, "publicKey"> | undefined): Uint8Array =>
  decodeBase64(signer?.publicKey ?? "") ?? new Uint8Array();

/** The head of an Ed25519 SubjectPublicKeyInfo (RFC 8410 §4). The 32 bytes of the key follow. */
const spkiHead = Buffer.from("302a300506032b6570032100", "hex");

/** Verifies with Node. A missing claim is invalid. */
export function holds(claim: SignatureClaim | undefined): boolean {
  if (claim?.publicKey.length !== 32 || claim.signature.length !== 64) return false;
  const spki = Buffer.concat([spkiHead, claim.publicKey]);
  const key = createPublicKey({ key: spki, format: "der", type: "spki" });
  return verify(null, claim.message, key, claim.signature);
}
