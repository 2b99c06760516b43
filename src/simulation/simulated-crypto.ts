/**
 * Fake signatures for simulations, which cost only one hash. A signature is the hash of a per-key
 * secret and the message. The `Crypto` instance stores all secrets and verifies by recomputing the
 * hash. It therefore rejects forgeries as Ed25519 would, provided that all naras get their key
 * pairs from the same instance.
 */
import { equalBytes } from "@noble/ciphers/utils.js";
import { sha256 } from "#sha256";
import type { Crypto, SignatureClaim } from "../nara/base/ports.ts";

const publicLabel = "public key";
const secretLabel = "secret";

const signatureBytes = 64;
const firstBytes = 6;

interface SimulatedKeys {
  readonly publicKey: Uint8Array;
  readonly secret: Uint8Array;
}

export function createSimulatedCrypto(): Crypto {
  /** The key pairs, keyed by the prefix of their public key. */
  const pairs = new Map<number, SimulatedKeys>();

  const isValid = ({ publicKey, message, signature }: SignatureClaim): boolean => {
    const pair = pairs.get(keyPrefixOf(publicKey));
    return (
      pair !== undefined &&
      equalBytes(pair.publicKey, publicKey) &&
      equalBytes(signatureOf(pair.secret, message), signature)
    );
  };

  return {
    keyPair(seed) {
      const publicKey = sha256(publicLabel, seed);
      const secret = sha256(secretLabel, seed);
      pairs.set(keyPrefixOf(publicKey), { publicKey, secret });
      return { publicKey, sign: (message) => signatureOf(secret, message) };
    },
    verify: async (claims) => claims.map(isValid),
  };
}

/** Returns the hash of the secret and the message, repeated to the length of a real signature. */
function signatureOf(secret: Uint8Array, message: Uint8Array): Uint8Array {
  const half = sha256(secret, message);
  const signature = new Uint8Array(signatureBytes);
  signature.set(half);
  signature.set(half, half.length);
  return signature;
}

/**
 * Returns the first six bytes of a key as a number. Six bytes fit exactly into a double, and are
 * enough to distinguish the keys of a simulation.
 */
function keyPrefixOf(publicKey: Uint8Array): number {
  let number = 0;
  for (let index = 0; index < firstBytes; index++) number = number * 256 + (publicKey[index] ?? 0);
  return number;
}
