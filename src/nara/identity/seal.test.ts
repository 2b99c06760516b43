import fc from "fast-check";
import { expect, test } from "vitest";
import { nonceLength, seal, symmetricKey, unseal } from "./seal.ts";

const key = symmetricKey(new Uint8Array(32).fill(1));
const nonce = new Uint8Array(nonceLength).fill(2);
const wrong = { ok: false, error: "decryption failed: invalid ciphertext or wrong key" };

test("sealed data can be unsealed, and is 16 bytes longer", () => {
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 300 }), (plaintext) => {
      const sealed = seal(key, nonce, plaintext);
      expect(sealed.length).toBe(plaintext.length + 16);
      expect(unseal(key, nonce, sealed)).toEqual({ ok: true, value: plaintext });
    }),
  );
});

test("changed or truncated data cannot be unsealed", () => {
  const sealed = seal(key, nonce, new Uint8Array(20));
  for (let index = 0; index < sealed.length; index++) {
    expect(unseal(key, nonce, sealed.with(index, (sealed[index] ?? 0) ^ 1))).toEqual(wrong);
    expect(unseal(key, nonce, sealed.slice(0, index))).toEqual(wrong);
  }
});

test("data cannot be unsealed with another key or nonce", () => {
  const sealed = seal(key, nonce, new Uint8Array(5));
  expect(unseal(symmetricKey(new Uint8Array(32)), nonce, sealed)).toEqual(wrong);
  expect(unseal(key, new Uint8Array(nonceLength), sealed)).toEqual(wrong);
});

test.each([0, 12, 23, 25])("a nonce of %i bytes is rejected", (length) => {
  const result = unseal(key, new Uint8Array(length), new Uint8Array());
  expect(result).toEqual({ ok: false, error: "invalid nonce size" });
});
