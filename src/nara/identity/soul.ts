/**
 * A soul: the secret of a nara. It consists of a seed of 32 bytes, which gives the keys, and a tag
 * of 8 bytes, which binds the seed to a name. As text it has at most 55 characters in base58
 * (docs/reference/protocol/identity.md §1). A soul is never sent to anybody.
 */
import { equalBytes } from "@noble/ciphers/utils.js";
import { hkdf } from "@noble/hashes/hkdf.js";
import { hmac } from "@noble/hashes/hmac.js";
// HKDF and HMAC need the hash of noble. `#sha256` is faster, but has another interface.
import { sha256 as nobleSha256 } from "@noble/hashes/sha2.js";
import { concatBytes } from "@noble/hashes/utils.js";
import { base58 } from "@scure/base";
import { sha256 } from "#sha256";
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import { utf8 } from "../codec/utf8.ts";
import { nameFromSeed } from "./names.ts";

export interface Soul {
  /** 32 bytes, also used as the Ed25519 seed (RFC 8032). */
  readonly seed: Uint8Array;
  /** 8 bytes. */
  readonly tag: Uint8Array;
}

export type SoulRefusal = "not base58" | "not 40 bytes";

const seedLength = 32;
const tagLength = 8;
/** 40 bytes never need more characters. Longer text is not decoded. */
const maxTextLength = 55;

/** The first character that is not in the Bitcoin alphabet of base58. */
export const findNonBase58 = (text: string): string | undefined =>
  /[^1-9A-HJ-NP-Za-km-z]/u.exec(text)?.[0];

/** Reads a soul text. White space is not allowed (§1). */
export function parseSoul(text: string): Outcome<Soul, SoulRefusal> {
  if (text.length > maxTextLength) {
    return refuse("not 40 bytes");
  }
  if (findNonBase58(text) !== undefined) {
    return refuse("not base58");
  }
  const bytes = base58.decode(text);
  if (bytes.length !== seedLength + tagLength) {
    return refuse("not 40 bytes");
  }
  return accept({ seed: bytes.slice(0, seedLength), tag: bytes.slice(seedLength) });
}

export function formatSoul(soul: Soul): string {
  return base58.encode(soulBytes(soul));
}

/** Binds a seed to a name. This is also how a nara gets a new name. */
export function bindSoul(seed: Uint8Array, name: string): Soul {
  return { seed, tag: nameTag(seed, name) };
}

/** Whether the soul was made for this name. Only the owner of the soul can know this (§1). */
export function isBoundTo(soul: Soul, name: string): boolean {
  return name !== "" && equalBytes(soul.tag, nameTag(soul.seed, name));
}

/**
 * Makes the soul for a fingerprint without a chosen name. It is bound to the name that is generated
 * from its seed (§1).
 *
 * @param fingerprint 32 random bytes
 */
export function mintSoulWithGeneratedName(fingerprint: Uint8Array): Soul {
  const info = utf8("seed:generated");
  const seed = hkdf(nobleSha256, fingerprint, utf8("nara:soul:v2"), info, seedLength);
  return bindSoul(seed, nameFromSeed(seed));
}

/**
 * The id of a nara: about 44 characters in base58. It differs between naras of the same name (§1).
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
