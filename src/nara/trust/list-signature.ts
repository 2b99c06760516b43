/** Verifies the signature of a zine or of an answer with events. */
import type { Crypto, SignatureClaim } from "../base/ports.ts";
import { decodeBase64 } from "../codec/base64.ts";
import type { Keyring } from "./keyring.ts";

export interface ListSignatureParts {
  readonly keyring: Pick<Keyring, "keyOf" | "confirm">;
  readonly crypto: Pick<Crypto, "verify">;
}

/**
 * Whether the pinned key of this name has signed a list. The signature covers the name, so the name is
 * proven afterwards. False if the name got another key during the verification.
 */
export async function verifyListAndConfirmName(
  { keyring, crypto }: ListSignatureParts,
  name: string,
  claimOf: (publicKey: Uint8Array) => SignatureClaim | undefined,
): Promise<boolean> {
  const key = keyring.keyOf(name) ?? "";
  const publicKey = decodeBase64(key);
  const claim = publicKey && claimOf(publicKey);
  const isValid = claim !== undefined && (await crypto.verify([claim]))[0] === true;
  return isValid && keyring.confirm(name, key);
}
