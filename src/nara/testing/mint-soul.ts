import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { utf8 } from "../codec/utf8.ts";
import { bindSoul, type Soul } from "../identity/soul.ts";

/**
 * Derives the soul that the Go implementation gives to a nara with a user-chosen name. The seed
 * depends on the name (docs/reference/protocol/identity.md §1). Only tests need this, because this
 * implementation always starts with a generated name.
 *
 * @param fingerprint 32 bytes
 */
export function mintSoul(fingerprint: Uint8Array, name: string): Soul {
  const info = utf8(`seed:custom:${name}`);
  return bindSoul(hkdf(sha256, fingerprint, utf8("nara:soul:v2"), info, 32), name);
}
