import { Point, verify } from "@noble/ed25519";
import { expect, test } from "vitest";
import { cryptoAcceptance } from "./crypto-acceptance.ts";
import { chooseCrypto } from "./web-crypto.ts";

const { subtle } = globalThis.crypto;

cryptoAcceptance("the chosen implementation", () => chooseCrypto(subtle));

test("WebCrypto is chosen if it accepts the same signatures as Go", async () => {
  expect((await chooseCrypto(subtle)).kind).toBe("web-crypto");
});

test("noble is chosen in an insecure context, where there is no WebCrypto", async () => {
  expect((await chooseCrypto(undefined)).kind).toBe("noble");
});

test("noble is chosen if WebCrypto has no Ed25519", async () => {
  const unknown = async () => {
    throw new DOMException("Unrecognized name.", "NotSupportedError");
  };
  expect((await chooseCrypto(subtleWith({ importKey: unknown }))).kind).toBe("noble");
});

test("noble is chosen if importing a key throws before it returns a promise", async () => {
  const broken = () => {
    throw new TypeError("Ed25519");
  };
  expect((await chooseCrypto(subtleWith({ importKey: broken }))).kind).toBe("noble");
});

test("noble is chosen if WebCrypto accepts every signature", async () => {
  expect((await chooseCrypto(subtleWith({ verify: async () => true }))).kind).toBe("noble");
});

test("noble is chosen if WebCrypto multiplies by the cofactor", async () => {
  const cofactored = subtleWith({
    importKey: async (_format: string, publicKey: Uint8Array) => publicKey,
    verify: async (_name: string, key: Uint8Array, signature: Uint8Array, message: Uint8Array) =>
      verify(signature, message, key, { zip215: true }),
  });
  expect((await chooseCrypto(cofactored)).kind).toBe("noble");
});

test("noble is chosen if WebCrypto rejects keys with a torsion component", async () => {
  const strict = subtleWith({
    importKey: async (...args: Parameters<typeof importRaw>) => {
      if (!Point.fromBytes(args[1] as Uint8Array).isTorsionFree()) {
        throw new DOMException("not in the prime-order group", "DataError");
      }
      return importRaw(...args);
    },
  });
  expect((await chooseCrypto(strict)).kind).toBe("noble");
});

const importRaw: SubtleCrypto["importKey"] = subtle.importKey.bind(subtle);

/** Returns the real WebCrypto with some methods overridden. */
function subtleWith(overrides: object): SubtleCrypto {
  return { importKey: importRaw, verify: subtle.verify.bind(subtle), ...overrides } as SubtleCrypto;
}
