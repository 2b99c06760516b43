/**
 * Implements the `Crypto` port (Ed25519) for a Node process that runs many naras, with a shared
 * cache of valid signatures.
 */
import { createPrivateKey, createPublicKey, hash, type KeyObject, sign, verify } from "node:crypto";
import pLimit from "p-limit";
import { BoundedMap } from "../../nara/base/bounded-map.ts";
import type { Clock, Crypto, KeyPair, SignatureClaim } from "../../nara/base/ports.ts";
import { createNobleCrypto, isCornerCase, isWellFormed } from "./noble-crypto.ts";
import { completeResults, type EngineResult, verifyBatchSize } from "./web-crypto.ts";

/**
 * Capacity of the cache, which then takes about 2 MB. Sixty naras create this many signatures in a
 * few minutes.
 */
const maxCachedSignatures = 20_000;
/** The DER prefix that turns a seed into a PKCS #8 private key (RFC 8410 §10.3). */
const pkcs8Prefix = Buffer.from("302e020100300506032b657004220420", "hex");
const maxCachedKeys = 1024;
/** This many corner cases take noble about two seconds. */
export const maxPendingCornerCases = 512;

/**
 * Creates a `Crypto` that all naras of a process share. They receive the same messages, so valid
 * signatures are cached, and concurrent verifications of the same signature are coalesced.
 * Signatures that are created here enter the cache without verification.
 *
 * @param verifier verifies the signatures that are not cached
 */
export function createServerCrypto(verifier: Pick<Crypto, "verify">): Crypto {
  const valid = new BoundedMap<string, true>(maxCachedSignatures);
  const inFlight = new Map<string, Promise<boolean>>();

  const beginVerifying = (claims: ReadonlyMap<string, SignatureClaim>): void => {
    const results = verifier.verify([...claims.values()]);
    for (const [index, digest] of [...claims.keys()].entries()) {
      const result = results.then((all) => {
        inFlight.delete(digest);
        if (all[index] === true) valid.set(digest, true);
        return all[index] === true;
      });
      inFlight.set(digest, result);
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
        if (!valid.has(digest) && !inFlight.has(digest)) newClaims.set(digest, claim);
        return digest;
      });
      if (newClaims.size > 0) beginVerifying(newClaims);
      return Promise.all(digests.map((digest) => inFlight.get(digest) ?? valid.has(digest)));
    },
  };
}

/**
 * Creates a `Crypto` on `node:crypto`, which verifies signatures in Node's thread pool. Versions of
 * Node disagree about corner cases, so noble verifies those, as it does in browsers.
 *
 * @param clock used to yield to the event loop before each batch
 */
export function createNodeCrypto(clock: Pick<Clock, "yieldToEventLoop">): Crypto {
  const keys = new BoundedMap<string, KeyObject>(maxCachedKeys);
  const importKey = (publicKey: Uint8Array): KeyObject => {
    const x = Buffer.from(publicKey).toString("base64url");
    const key =
      keys.get(x) ?? createPublicKey({ key: { kty: "OKP", crv: "Ed25519", x }, format: "jwk" });
    keys.set(x, key);
    return key;
  };

  const verifyWithNode = (claim: SignatureClaim): EngineResult | Promise<EngineResult> => {
    const { publicKey, message, signature } = claim;
    if (!isWellFormed(claim)) return false;
    if (isCornerCase(publicKey) || isCornerCase(signature)) return undefined;
    return new Promise<boolean>((resolve, reject) =>
      verify(null, message, importKey(publicKey), signature, (error, isValid) =>
        error ? reject(error) : resolve(isValid),
      ),
    ).catch(() => undefined);
  };

  const fallback = createFallback(clock);

  return {
    keyPair,
    async verify(claims) {
      const results: EngineResult[] = [];
      for (let start = 0; start < claims.length; start += verifyBatchSize) {
        await clock.yieldToEventLoop();
        const batch = claims.slice(start, start + verifyBatchSize);
        results.push(...(await Promise.all(batch.map(verifyWithNode))));
      }
      return completeResults(claims, results, fallback);
    },
  };
}

/**
 * Creates the verifier of corner cases. They cost far more than the rate limits assume, and no
 * honest nara creates one. They are verified one at a time, round-robin between calls. In a flood,
 * those that overflow the backlog are shed as invalid (promise 4 of the threat model).
 */
function createFallback(clock: Pick<Clock, "yieldToEventLoop">): Pick<Crypto, "verify"> {
  const noble = createNobleCrypto(clock);
  const serialQueue = pLimit(1);
  let pending = 0;
  return {
    async verify(claims) {
      const admitted = claims.slice(0, maxPendingCornerCases - pending);
      pending += admitted.length;
      const verdicts: boolean[] = [];
      for (const claim of admitted) {
        verdicts.push(...(await serialQueue(() => noble.verify([claim]))));
        pending -= 1;
      }
      return claims.map((_, index) => verdicts[index] === true);
    },
  };
}

/**
 * Returns the cache key of a signature. The hash includes length prefixes, because a plain
 * concatenation of key, signature and message would be ambiguous.
 */
const digestOf = ({ publicKey, signature, message }: SignatureClaim): string =>
  hash(
    "sha256",
    Buffer.concat([
      Buffer.from(`${publicKey.length} ${signature.length} `),
      publicKey,
      signature,
      message,
    ]),
    "binary",
  );

function keyPair(seed: Uint8Array): KeyPair {
  const key = Buffer.concat([pkcs8Prefix, seed]);
  const privateKey = createPrivateKey({ key, format: "der", type: "pkcs8" });
  // Wipe the seed, because Node allocates small buffers from a shared pool.
  key.fill(0);
  const { x = "" } = createPublicKey(privateKey).export({ format: "jwk" });
  return {
    publicKey: new Uint8Array(Buffer.from(x, "base64url")),
    sign: (message) => new Uint8Array(sign(null, message, privateKey)),
  };
}
