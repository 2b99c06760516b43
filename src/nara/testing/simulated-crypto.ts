/**
 * Fast signatures for simulations, which cost only a hash. Each key pair has a secret. A signature
 * is the hash of the secret and the message. All secrets are stored in one object, which verifies
 * the signatures. So invalid signatures are refused, as with Ed25519, if all naras sign with
 * `keyPair`. The signatures are worthless outside of this process.
 */
import { equalBytes } from "@noble/ciphers/utils.js";
import { sha256 } from "#sha256";
import type { Crypto, SignatureClaim } from "../base/ports.ts";

const publicLabel = "public key";
const secretLabel = "secret";

const signatureBytes = 64;
const firstBytes = 6;

interface SimulatedKeys {
  readonly publicKey: Uint8Array;
  readonly secret: Uint8Array;
}

export function createSimulatedCrypto(): Crypto {
  /** Key pairs by the first bytes of the public key. */
  const pairs = new Map<number, SimulatedKeys>();

  const holds = ({ publicKey, message, signature }: SignatureClaim): boolean => {
    const pair = pairs.get(beginningOf(publicKey));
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
      pairs.set(beginningOf(publicKey), { publicKey, secret });
      return { publicKey, sign: (message) => signatureOf(secret, message) };
    },
    verify: async (claims) => claims.map(holds),
  };
}

/** The hash, repeated to the length of a real signature. */
function signatureOf(secret: Uint8Array, message: Uint8Array): Uint8Array {
  const half = sha256(secret, message);
  const signature = new Uint8Array(signatureBytes);
  signature.set(half);
  signature.set(half, half.length);
  return signature;
}

/**
 * The first bytes as a number. A JavaScript number can store six bytes exactly, which is enough to
 * distinguish the keys of a simulation.
 */
function beginningOf(publicKey: Uint8Array): number {
  let number = 0;
  for (let at = 0; at < firstBytes; at++) number = number * 256 + (publicKey[at] ?? 0);
  return number;
}
