/** Measures signature verification on this engine: WebCrypto alone, our Crypto port, and noble. */
import { createSystemClock } from "../src/adapters/clock.ts";
import { chooseCrypto } from "../src/adapters/crypto/choose-crypto.ts";
import { createNobleCrypto } from "../src/adapters/crypto/noble-crypto.ts";
import type { SignatureClaim } from "../src/nara/base/ports.ts";
import { longestPauseMs } from "./longest-pause.ts";
import { median } from "./report.ts";

export interface VerifyRates {
  readonly kind: string;
  /** Verifications per second with `subtle.verify` alone. The keys are imported before. */
  readonly rawPerS: number;
  readonly portPerS: number;
  /** The median of `portPerS / rawPerS` of all rounds. */
  readonly portToRaw: number;
  readonly noblePerS: number;
  /** The longest time that a message waited while our port verified. */
  readonly portPauseMs: number;
  readonly noblePauseMs: number;
}

const naras = 100;
const claimsEach = 200;
const rounds = 5;
/**
 * The two measurements alternate after this number of signatures, so that other load on the machine
 * affects both.
 */
const claimsPerTurn = 2000;
/** noble is slow, so it verifies fewer. */
const nobleClaims = 300;

type Verify = (claims: readonly SignedClaim[]) => Promise<readonly boolean[]>;

export async function measureVerifyRates(): Promise<VerifyRates> {
  const port = await chooseCrypto(crypto.subtle);
  const noble = createNobleCrypto(createSystemClock());
  const claims = await signedByManyNaras();
  const few = claims.slice(0, nobleClaims);

  const rates: { raw: number; port: number }[] = [];
  await ratesInTurns(claims, rawVerify, port.verify);
  for (let round = 0; round < rounds; round += 1) {
    rates.push(await ratesInTurns(claims, rawVerify, port.verify));
  }
  return {
    kind: port.kind,
    rawPerS: median(rates.map((rate) => rate.raw)),
    portPerS: median(rates.map((rate) => rate.port)),
    portToRaw: median(rates.map((rate) => rate.port / rate.raw)),
    noblePerS: perSecond(few.length, await verifyMs(few, noble.verify)),
    portPauseMs: await longestPauseMs(() => port.verify(claims)),
    noblePauseMs: await longestPauseMs(() => noble.verify(few)),
  };
}

/** Both verify all claims, alternately. The one that begins changes each time. */
async function ratesInTurns(claims: readonly SignedClaim[], raw: Verify, port: Verify) {
  let rawMs = 0;
  let portMs = 0;
  for (let start = 0; start < claims.length; start += claimsPerTurn) {
    const part = claims.slice(start, start + claimsPerTurn);
    const rawFirst = (start / claimsPerTurn) % 2 === 0;
    rawMs += rawFirst ? await verifyMs(part, raw) : 0;
    portMs += await verifyMs(part, port);
    rawMs += rawFirst ? 0 : await verifyMs(part, raw);
  }
  return { raw: perSecond(claims.length, rawMs), port: perSecond(claims.length, portMs) };
}

async function verifyMs(claims: readonly SignedClaim[], verify: Verify): Promise<number> {
  const startMs = performance.now();
  const verdicts = await verify(claims);
  const tookMs = performance.now() - startMs;
  if (verdicts.length !== claims.length || verdicts.includes(false)) {
    throw new Error("a good signature was refused");
  }
  return tookMs;
}

const perSecond = (count: number, ms: number): number => (count / ms) * 1000;

interface SignedClaim extends SignatureClaim {
  /** The public key, ready for WebCrypto. */
  readonly key: CryptoKey;
}

/** Signatures of many naras over digests of 32 bytes, as on a plaza. */
async function signedByManyNaras(): Promise<readonly SignedClaim[]> {
  const { subtle } = crypto;
  const pairs = await Promise.all(
    Array.from({ length: naras }, () => subtle.generateKey("Ed25519", true, ["sign", "verify"])),
  );
  const signing = Array.from({ length: claimsEach }, () => pairs as CryptoKeyPair[]).flat();
  return Promise.all(
    signing.map(async ({ privateKey, publicKey }) => {
      const message = crypto.getRandomValues(new Uint8Array(32));
      const signature = new Uint8Array(await subtle.sign("Ed25519", privateKey, message));
      const exported = new Uint8Array(await subtle.exportKey("raw", publicKey));
      return { key: publicKey, publicKey: exported, message, signature };
    }),
  );
}

function rawVerify(claims: readonly SignedClaim[]): Promise<readonly boolean[]> {
  const { subtle } = crypto;
  return Promise.all(
    claims.map(({ key, signature, message }) =>
      subtle.verify(
        "Ed25519",
        key,
        signature as Uint8Array<ArrayBuffer>,
        message as Uint8Array<ArrayBuffer>,
      ),
    ),
  );
}
