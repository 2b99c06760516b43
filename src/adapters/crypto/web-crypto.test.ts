import { expect, onTestFinished, test, vi } from "vitest";
import { cryptoAcceptance } from "./crypto-acceptance.ts";
import { createNobleCrypto } from "./noble-crypto.ts";
import { createWebCrypto } from "./web-crypto.ts";

const { subtle } = globalThis.crypto;

cryptoAcceptance("WebCrypto", () => createWebCrypto(subtle, createNobleCrypto()));

test("each public key is imported once, until it is evicted from the cache", async () => {
  const imports: unknown[] = [];
  const counting = subtleWith({
    importKey: async (...args: Parameters<typeof subtle.importKey>) => {
      imports.push(args[1]);
      return {};
    },
    verify: async () => true,
  });
  const crypto = createWebCrypto(counting, createNobleCrypto());
  const claims = Array.from({ length: 1025 }, (_, index) => claimWithKey(index));

  await crypto.verify([claimWithKey(0), claimWithKey(1), claimWithKey(0), claimWithKey(1)]);
  expect(imports).toHaveLength(2);
  await crypto.verify(claims);
  expect(imports).toHaveLength(1025);
  await crypto.verify([claimWithKey(1024), claimWithKey(512)]);
  expect(imports).toHaveLength(1025);
  await crypto.verify([claimWithKey(0)]);
  expect(imports).toHaveLength(1026);
});

test("when the engine fails to import a key or to verify, the fallback verifies the signature", async () => {
  const noble = createNobleCrypto();
  const keys = noble.keyPair(new Uint8Array(32));
  const message = new Uint8Array(8);
  const good = { publicKey: keys.publicKey, message, signature: keys.sign(message) };
  const bad = { ...good, message: new Uint8Array(9) };
  const failing = () => Promise.reject(new DOMException("out of order", "OperationError"));

  const cannotImport = createWebCrypto(subtleWith({ importKey: failing }), noble);
  expect(await cannotImport.verify([good, bad])).toEqual([true, false]);
  const cannotVerify = createWebCrypto(subtleWith({ verify: failing }), noble);
  expect(await cannotVerify.verify([good, bad])).toEqual([true, false]);
});

test("other tasks can run while an engine verifies synchronously", async () => {
  let nowMs = 0;
  const spy = vi.spyOn(performance, "now").mockImplementation(() => nowMs);
  onTestFinished(() => spy.mockRestore());
  const verify = async () => {
    nowMs += 0.05;
    return true;
  };
  const crypto = createWebCrypto(subtleWith({ verify }), createNobleCrypto());
  const order: string[] = [];

  const batch = crypto
    .verify(new Array(1000).fill(claimWithKey(1)))
    .then(() => order.push("batch"));
  setImmediate(() => order.push(`page after ${Math.round(nowMs)} ms`));

  await batch;
  expect(order).toEqual(["page after 10 ms", "batch"]);
});

/** Returns the real WebCrypto with some methods overridden. */
function subtleWith(overrides: object): SubtleCrypto {
  const importKey: SubtleCrypto["importKey"] = subtle.importKey.bind(subtle);
  return { importKey, verify: subtle.verify.bind(subtle), ...overrides } as SubtleCrypto;
}

/** Returns a well-formed signature whose public key is different for each number. */
function claimWithKey(number: number) {
  const publicKey = new Uint8Array(32).fill(7);
  new DataView(publicKey.buffer).setUint32(8, number);
  return { publicKey, message: new Uint8Array(), signature: new Uint8Array(64).fill(7, 0, 32) };
}
