/**
 * A text that one nara signs, and that only one other nara can read. Anybody may carry and keep it.
 *
 * | | |
 * |---|---|
 * | signed | `nara airmail v1`, the receiver's key in base64, and the text, joined by `\n` |
 * | sealed | the sender's key (32 bytes), the signature (64 bytes), and the text in UTF-8 (identity/seal.ts) |
 *
 * The signature covers the receiver, so a receiver cannot pass a text on as if it were for another nara.
 * It can prove to a third party what it has received, which abuse reports rely on.
 */
import { concatBytes } from "@noble/hashes/utils.js";
import type { Crypto, KeyPair } from "../base/ports.ts";
import type { SignedMail } from "../base/schemas.ts";
import { decodeBase64, encodeBase64 } from "../codec/base64.ts";
import { fromUtf8, utf8 } from "../codec/utf8.ts";
import { sealFor, type Vault } from "../identity/seal.ts";

/** Keys and sealed texts are base64. */
export type Airmail = ReturnType<typeof createAirmail>;

const keyBytes = 32;
const headBytes = keyBytes + 64;

const signedBytes = (toKey: string, text: string): Uint8Array =>
  utf8(`nara airmail v1\n${toKey}\n${text}`);

export const createAirmail = (
  keyPair: KeyPair,
  vault: Pick<Vault, "openFromOther">,
  crypto: Pick<Crypto, "verify">,
) => ({
  /** Undefined if the key is invalid. */
  async seal(toKey: string, text: string): Promise<string | undefined> {
    const signature = keyPair.sign(signedBytes(toKey, text));
    const plaintext = concatBytes(keyPair.publicKey, signature, utf8(text));
    const sealed = await sealFor(decodeBase64(toKey) ?? new Uint8Array(), plaintext);
    return sealed && encodeBase64(sealed);
  },
  /** Undefined if it is damaged, forged, or for another nara. */
  async open(
    sealed: string,
  ): Promise<{ readonly fromKey: string; readonly signed: SignedMail } | undefined> {
    const plaintext = await vault.openFromOther(decodeBase64(sealed) ?? new Uint8Array());
    if (plaintext === undefined) return undefined;
    const fromKey = encodeBase64(plaintext.subarray(0, keyBytes));
    const signed = {
      text: fromUtf8(plaintext.subarray(headBytes)),
      signature: encodeBase64(plaintext.subarray(keyBytes, headBytes)),
    };
    const isValid = await verifyAirmail(crypto, fromKey, encodeBase64(keyPair.publicKey), signed);
    return isValid ? { fromKey, signed } : undefined;
  },
});

export async function verifyAirmail(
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
