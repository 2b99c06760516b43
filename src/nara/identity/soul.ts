/**
 * The soul: a nara's secret. It consists of a 32-byte seed, from which the keys are derived, and an
 * 8-byte HMAC tag (the bond), which binds the seed to a name. Its text form is base58 of at most 55
 * characters. A soul is never sent to peers.
 *
 * "§1" refers to docs/reference/protocol/identity.md.
 */
import { equalBytes } from "@noble/ciphers/utils.js";
import { hkdf } from "@noble/hashes/hkdf.js";
import { hmac } from "@noble/hashes/hmac.js";
// HKDF and HMAC need the hash interface of @noble/hashes, which the faster `#sha256` does not
// provide.
import { sha256 as nobleSha256 } from "@noble/hashes/sha2.js";
import { concatBytes } from "@noble/hashes/utils.js";
import { base58 } from "@scure/base";
import { sha256 } from "#sha256";
import { err, ok, type Result } from "../base/result.ts";
import { utf8 } from "../codec/utf8.ts";
import { nameFromSeed } from "./names.ts";

export interface Soul {
  /** 32 bytes, also used as the Ed25519 seed (RFC 8032). */
  readonly seed: Uint8Array;
  /** 8 bytes. */
  readonly tag: Uint8Array;
}

export type SoulError = "not base58" | "not 40 bytes";

const seedLength = 32;
const tagLength = 8;
/** The longest base58 encoding of 40 bytes. Longer input is rejected without decoding. */
const maxTextLength = 55;

/** Returns the first character that is not in the Bitcoin base58 alphabet, if any. */
export const findNonBase58 = (text: string): string | undefined =>
  /[^1-9A-HJ-NP-Za-km-z]/u.exec(text)?.[0];

/** Parses the text form of a soul. Whitespace is not allowed (§1). */
export function parseSoul(text: string): Result<Soul, SoulError> {
  if (text.length > maxTextLength) {
    return err("not 40 bytes");
  }
  if (findNonBase58(text) !== undefined) {
    return err("not base58");
  }
  const bytes = base58.decode(text);
  if (bytes.length !== seedLength + tagLength) {
    return err("not 40 bytes");
  }
  return ok({ seed: bytes.slice(0, seedLength), tag: bytes.slice(seedLength) });
}

export function formatSoul(soul: Soul): string {
  return base58.encode(soulBytes(soul));
}

/** Returns the soul that binds `seed` to `name`. */
export function bindSoul(seed: Uint8Array, name: string): Soul {
  return { seed, tag: nameTag(seed, name) };
}

/**
 * Returns whether the soul is bound to `name`. The check needs the secret seed, so peers cannot
 * perform it (§1).
 */
export function isBoundTo(soul: Soul, name: string): boolean {
  return name !== "" && equalBytes(soul.tag, nameTag(soul.seed, name));
}

/**
 * Derives a soul from random bytes, and binds it to a name generated from the soul's seed (§1).
 *
 * @param fingerprint 32 random bytes, used as the HKDF input key material
 */
export function mintSoulWithGeneratedName(fingerprint: Uint8Array): Soul {
  const info = utf8("seed:generated");
  const seed = hkdf(nobleSha256, fingerprint, utf8("nara:soul:v2"), info, seedLength);
  return bindSoul(seed, nameFromSeed(seed));
}

/**
 * Returns the id of a nara: the SHA-256 hash of its soul and name, as about 44 characters of base58
 * (§1).
 */
export function naraId(soul: Soul, name: string): string {
  return base58.encode(sha256(soulBytes(soul), name));
}

function nameTag(seed: Uint8Array, name: string): Uint8Array {
  return hmac(nobleSha256, seed, utf8(`nara:name:v2:${name}`)).slice(0, tagLength);
}

function soulBytes(soul: Soul): Uint8Array {
  return concatBytes(soul.seed, soul.tag);
}
