import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { utf8 } from "../codec/utf8.ts";
import { bindSoul, type Soul } from "../identity/soul.ts";

/**
 * Makes the soul that the reference gives to a nara with a chosen name. Another name gives another
 * seed (docs/reference/protocol/identity.md §1). Naras of this project start with a generated name.
 *
 * @param fingerprint 32 bytes
 */
export function mintSoul(fingerprint: Uint8Array, name: string): Soul {
  const info = utf8(`seed:custom:${name}`);
  return bindSoul(hkdf(sha256, fingerprint, utf8("nara:soul:v2"), info, 32), name);
}
