/**
 * Signs lists of events: Ed25519 over SHA-256(`head` ‖ all ids), base64. Only the ids are signed,
 * so each event must still be checked against its id (docs/reference/protocol/events-and-ledger.md §6, §7;
 * docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */
import { sha256 } from "#sha256";
import type { KeyPair, SignatureClaim } from "../base/ports.ts";
import { decodeBase64, encodeBase64 } from "../codec/base64.ts";

/** The nara that signs. */
export interface Author {
  /** Name. */
  readonly name: string;
  readonly keyPair: Pick<KeyPair, "sign">;
}

/** Ids that are hashed in one call: a few thousand bytes. */
const idsPerHash = 256;

/** The 32 bytes that are signed. */
export function listDigest(head: string, ids: readonly string[]): Uint8Array {
  const pieces = [head];
  for (let start = 0; start < ids.length; start += idsPerHash) {
    pieces.push(ids.slice(start, start + idsPerHash).join(""));
  }
  return sha256(...pieces);
}

export const signList = (
  head: string,
  ids: readonly string[],
  keyPair: Pick<KeyPair, "sign">,
): string => encodeBase64(keyPair.sign(listDigest(head, ids)));

/** The signature to verify; undefined if there is no possible one. */
export function listClaim(
  head: string,
  ids: readonly string[],
  base64: string,
  publicKey: Uint8Array,
): SignatureClaim | undefined {
  const signature = decodeBase64(base64);
  if (publicKey.length !== 32 || signature?.length !== 64) return undefined;
  return { publicKey, signature, message: listDigest(head, ids) };
}
