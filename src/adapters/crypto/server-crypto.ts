/** Ed25519 for a process with many naras (docs/explanation/ed25519.md, On a server). */
import { createHash, createPrivateKey, createPublicKey, sign, verify } from "node:crypto";
import { BoundedMap } from "../../nara/base/bounded-map.ts";
import type { Clock, Crypto, KeyPair, SignatureClaim } from "../../nara/base/ports.ts";
import { claimsAtOnce, createWebCrypto } from "./web-crypto.ts";

/** Sixty naras make about this many signatures in a few minutes. They take about 2 MB. */
const maxRememberedSignatures = 20_000;
/** A private key in PKCS #8 is this, followed by the seed (RFC 8410 §10.3). */
const beforeSeed = Buffer.from("302e020100300506032b657004220420", "hex");
const publicKeyBytes = 32;

/**
 * All naras of a server receive the same messages. So a signature is verified once for all of them, and not at
 * all if one of them has made it.
 *
 * @param verifier decides about each signature that is new.
 */
export function createServerCrypto(verifier: Pick<Crypto, "verify">): Crypto {
  const valid = new BoundedMap<string, true>(maxRememberedSignatures);
  const beingVerified = new Map<string, Promise<boolean>>();

  const beginVerifying = (claims: ReadonlyMap<string, SignatureClaim>): void => {
    const verdicts = verifier.verify([...claims.values()]);
    for (const [at, digest] of [...claims.keys()].entries()) {
      const verdict = verdicts.then((all) => {
        beingVerified.delete(digest);
        if (all[at] === true) valid.set(digest, true);
        return all[at] === true;
      });
      beingVerified.set(digest, verdict);
    }
  };

  return {
    keyPair(seed) {
      const { publicKey, sign } = keyPair(seed);
      return {
        publicKey,
        sign(message) {
          const signature = sign(message);
          valid.set(digestOf({ publicKey, message, signature }), true);
          return signature;
        },
      };
    },
    verify(claims) {
      const newClaims = new Map<string, SignatureClaim>();
      const digests = claims.map((claim) => {
        const digest = digestOf(claim);
        if (!valid.has(digest) && !beingVerified.has(digest)) newClaims.set(digest, claim);
        return digest;
      });
      if (newClaims.size > 0) beginVerifying(newClaims);
      return Promise.all(digests.map((digest) => beingVerified.get(digest) ?? valid.has(digest)));
    },
  };
}

/**
 * Verifies all signatures with Node. `noble` needs fifty times as long, and anybody can write signatures
 * that browsers leave to it.
 *
 * @param clock lets other work run between verifications.
 */
export function createNodeCrypto(clock: Pick<Clock, "yieldToEventLoop">): Crypto {
  const verifyCornerCases: Crypto["verify"] = async (claims) => {
    const verdicts: boolean[] = [];
    for (let start = 0; start < claims.length; start += claimsAtOnce) {
      if (start > 0) await clock.yieldToEventLoop();
      verdicts.push(...(await Promise.all(claims.slice(start, start + claimsAtOnce).map(isValid))));
    }
    return verdicts;
  };
  return createWebCrypto(globalThis.crypto.subtle, { keyPair, verify: verifyCornerCases }, clock);
}

/** Verifies in Node's thread pool, as WebCrypto does. A key that Node refuses proves nothing. */
const isValid = ({ publicKey, message, signature }: SignatureClaim): Promise<boolean> =>
  new Promise<boolean>((resolve) => {
    const key = { kty: "OKP", crv: "Ed25519", x: Buffer.from(publicKey).toString("base64url") };
    verify(null, message, { key, format: "jwk" }, signature, (_, result) =>
      resolve(result === true),
    );
  }).catch(() => false);

/** It includes the lengths, so that no bytes can be moved from one part to the next. */
const digestOf = ({ publicKey, signature, message }: SignatureClaim): string =>
  createHash("sha256")
    .update(`${publicKey.length} ${signature.length} `)
    .update(publicKey)
    .update(signature)
    .update(message)
    .digest("binary");

function keyPair(seed: Uint8Array): KeyPair {
  const key = Buffer.concat([beforeSeed, seed]);
  const privateKey = createPrivateKey({ key, format: "der", type: "pkcs8" });
  // Node keeps small buffers in shared memory, where the secret must not remain.
  key.fill(0);
  const publicKeyInfo = createPublicKey(privateKey).export({ format: "der", type: "spki" });
  return {
    publicKey: new Uint8Array(publicKeyInfo.subarray(-publicKeyBytes)),
    sign: (message) => new Uint8Array(sign(null, message, privateKey)),
  };
}
