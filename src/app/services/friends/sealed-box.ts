/**
 * Sealed boxes: sign-then-encrypt for a text from one nara to another. Only the recipient can
 * decrypt the box, so untrusted parties may carry and store it.
 *
 * | part | content |
 * |---|---|
 * | signed message | `nara airmail v1`, the recipient's key in base64, and the text, joined by `\n` |
 * | encrypted plaintext | the sender's key (32 bytes), the signature (64 bytes), and the text in UTF-8 (base/hpke.ts) |
 *
 * The signature covers the recipient's key, which prevents surreptitious forwarding: a recipient
 * cannot re-encrypt the text as if it had been addressed to another nara. The signature is
 * non-repudiable, so a recipient can prove what it has received. Abuse reports rely on that.
 */
import { concatBytes } from "@noble/hashes/utils.js";
import type { Crypto, KeyPair } from "../../../nara/base/ports.ts";
import { decodeBase64, encodeBase64 } from "../../../nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../../nara/codec/utf8.ts";
import type { Hpke } from "../../base/hpke.ts";
import type { SignedMail } from "../../base/schemas.ts";

/** Seals and opens boxes. Keys and boxes are base64. Rejects while `hpkePort` is unavailable. */
export interface SealedBox {
  /** Signs a text and encrypts it for `toKey`. Resolves with undefined if the key is invalid. */
  seal(toKey: string, text: string): Promise<string | undefined>;
  /**
   * Decrypts a box and verifies its signature. Resolves with undefined if the box is corrupt,
   * forged, or for another nara.
   */
  open(
    sealed: string,
  ): Promise<{ readonly fromKey: string; readonly signed: SignedMail } | undefined>;
}

const keyBytes = 32;
const headBytes = keyBytes + 64;

const signedBytes = (toKey: string, text: string): Uint8Array =>
  utf8(`nara airmail v1\n${toKey}\n${text}`);

export const createSealedBox = (
  keyPair: KeyPair,
  seed: Uint8Array,
  crypto: Pick<Crypto, "verify">,
  { sealFor, openWith }: Hpke,
): SealedBox => ({
  async seal(toKey, text) {
    const signature = keyPair.sign(signedBytes(toKey, text));
    const plaintext = concatBytes(keyPair.publicKey, signature, utf8(text));
    const sealed = await sealFor(decodeBase64(toKey) ?? new Uint8Array(), plaintext);
    return sealed && encodeBase64(sealed);
  },
  async open(sealed) {
    const plaintext = await openWith(seed, decodeBase64(sealed) ?? new Uint8Array());
    if (plaintext === undefined) return undefined;
    const fromKey = encodeBase64(plaintext.subarray(0, keyBytes));
    const signed = {
      text: fromUtf8(plaintext.subarray(headBytes)),
      signature: encodeBase64(plaintext.subarray(keyBytes, headBytes)),
    };
    const isValid = await verifySignedMail(
      crypto,
      fromKey,
      encodeBase64(keyPair.publicKey),
      signed,
    );
    return isValid ? { fromKey, signed } : undefined;
  },
});

/**
 * Verifies that `fromKey` has signed a decrypted text for the recipient `toKey`. Both keys are
 * base64.
 */
export async function verifySignedMail(
  crypto: Pick<Crypto, "verify">,
  fromKey: string,
  toKey: string,
  signed: SignedMail,
): Promise<boolean> {
  const [publicKey, signature] = [decodeBase64(fromKey), decodeBase64(signed.signature)];
  if (publicKey === undefined || signature === undefined) return false;
  const message = signedBytes(toKey, signed.text);
  return (await crypto.verify([{ publicKey, message, signature }]))[0] === true;
}
