/**
 * Derives a recovery key from a passkey with the PRF extension (WebAuthn Level 3, §10.1.4). The server
 * never verifies an assertion, so the challenges are arbitrary, and only the domain of the credential
 * is stored.
 */

import { bytesToHex } from "@noble/hashes/utils.js";
import type { Catalogue } from "../../../locales/catalogue.ts";
import type { ShownResult } from "../../connection/nara-client.ts";

export type DeviceErrorTexts = Catalogue["linkErrors"];

const extensions = {
  prf: { eval: { first: new TextEncoder().encode("nara:recovery-passkey:v1") } },
};
/** COSE identifiers of Ed25519, ES256 and RS256. */
const algorithms = [-8, -7, -257];

/**
 * Returns whether the browser may support the PRF extension on this origin. Support by the
 * authenticator is known only after using it.
 */
export async function canUsePasskeys(): Promise<boolean> {
  // WebAuthn requires a domain name as the relying party id, so it does not work at an IP address.
  const isIpAddress = /^[\d.]+$|:/.test(location.hostname);
  if (isIpAddress || typeof PublicKeyCredential === "undefined") return false;
  const capabilities = await PublicKeyCredential.getClientCapabilities?.().catch(() => undefined);
  return capabilities?.["extension:prf"] !== false;
}

/** Creates a passkey, and returns its recovery key. Must be called during a user gesture. */
export async function createPasskey(
  name: string,
  texts: DeviceErrorTexts,
): Promise<ShownResult<string>> {
  const credential = (await navigator.credentials
    .create({
      publicKey: {
        rp: { name: "nara" },
        // Use a random user id. Reusing an id would overwrite an earlier passkey, even if this
        // attempt then fails.
        user: { id: randomBytes(), name, displayName: name },
        challenge: randomBytes(),
        pubKeyCredParams: algorithms.map((alg) => ({ type: "public-key", alg })),
        authenticatorSelection: { residentKey: "required", userVerification: "required" },
        extensions,
      },
    })
    .catch(() => null)) as PublicKeyCredential | null;
  const key = keyOf(credential, texts);
  if (key.ok || !credential?.getClientExtensionResults().prf?.enabled) return key;
  // Some authenticators evaluate the PRF only in an assertion.
  return readPasskey(texts, [{ type: "public-key", id: credential.rawId }]);
}

/**
 * Lets the user choose a passkey, and returns its recovery key. Must be called during a user
 * gesture.
 */
export async function readPasskey(
  texts: DeviceErrorTexts,
  allowCredentials: PublicKeyCredentialDescriptor[] = [],
): Promise<ShownResult<string>> {
  const credential = await navigator.credentials
    .get({
      publicKey: {
        challenge: randomBytes(),
        userVerification: "required",
        allowCredentials,
        extensions,
      },
    })
    .catch(() => null);
  return keyOf(credential as PublicKeyCredential | null, texts);
}

function keyOf(
  credential: PublicKeyCredential | null,
  texts: DeviceErrorTexts,
): ShownResult<string> {
  if (credential === null) return { ok: false, error: texts.passkeyCancelled };
  const output = credential.getClientExtensionResults().prf?.results?.first;
  if (output === undefined) return { ok: false, error: texts.passkeyUnsupported };
  return { ok: true, value: bytesToHex(new Uint8Array(output as ArrayBuffer)) };
}

const randomBytes = () => crypto.getRandomValues(new Uint8Array(32));
