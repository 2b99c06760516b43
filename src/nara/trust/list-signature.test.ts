import { expect, test } from "vitest";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { listClaim, signList } from "../sync/event-list.ts";
import { personNamed } from "../testing/mesh-nara.ts";
import { createKeyring, verifyListAndConfirmName } from "./keyring.ts";

const bob = personNamed("bob");

/** Begins to verify a list in the name of bob, whose name is unproven. */
function beginVerification(signer = bob) {
  const keyring = createKeyring(personNamed("alice"), () => 0);
  keyring.pin("bob", "", bob.publicKey, false);
  const signature = signList("bob", [], signer.keyPair);
  const isSigned = verifyListAndConfirmName(
    { keyring, crypto: createNobleCrypto() },
    "bob",
    (publicKey) => listClaim("bob", [], signature, publicKey),
  );
  return { keyring, isSigned };
}

test("a valid signature proves the name", async () => {
  const { keyring, isSigned } = beginVerification();
  expect([await isSigned, keyring.isProven("bob")]).toEqual([true, true]);
});

test("the signature of another key proves nothing", async () => {
  const { keyring, isSigned } = beginVerification(personNamed("mallory"));
  expect([await isSigned, keyring.isProven("bob")]).toEqual([false, false]);
});

test("a list is refused if the name gets another key during the verification", async () => {
  const { keyring, isSigned } = beginVerification();
  keyring.pin("bob", "", "the key of the real bob");
  expect(await isSigned).toBe(false);
});
