import fc from "fast-check";
import { expect, test } from "vitest";
import * as browsers from "../../nara/codec/sha256.ts";
import * as node from "./sha256-node.ts";

const texts = fc.oneof(
  fc.string({ maxLength: 2000, size: "max" }),
  fc.nat(700).map((length) => "€".repeat(length)),
  fc.string({ unit: "grapheme", maxLength: 700 }),
  // Arbitrary UTF-16 code units, including lone surrogates.
  fc.array(fc.integer({ min: 0, max: 0xffff }), { maxLength: 400 }).map(fromUnits),
  fc.array(fc.integer({ min: 0xd7f0, max: 0xe010 }), { maxLength: 400 }).map(fromUnits),
);

test("Node and browsers compute the same digests of bytes", () => {
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 2000 }), fc.uint8Array({ maxLength: 200 }), (a, b) => {
      expect(node.sha256(a)).toEqual(browsers.sha256(a));
      expect(node.sha256(a, b)).toEqual(browsers.sha256(a, b));
    }),
  );
  const large = Uint8Array.from({ length: 700_001 }, (_, index) => index * 31 + (index >> 8));
  expect(node.sha256(large)).toEqual(browsers.sha256(large));
  expect(node.sha256(large.subarray(7, 500_000))).toEqual(
    browsers.sha256(large.subarray(7, 500_000)),
  );
  expect(node.sha256()).toEqual(browsers.sha256());
});

test("Node and browsers compute the same digests of strings, including invalid Unicode", () => {
  const hashers = { node: node.createTextHasher(), browsers: browsers.createTextHasher() };
  fc.assert(
    fc.property(texts, texts, (text, suffix) => {
      const hex = browsers.sha256Hex(text);
      const digest = browsers.sha256(text);
      expect(node.sha256Hex(text)).toBe(hex);
      expect(node.sha256(text)).toEqual(digest);
      expect(node.sha256(text, suffix)).toEqual(browsers.sha256(text, suffix));
      for (const hash of Object.values(hashers)) expect(hash(text)).toEqual(digest);
    }),
    { numRuns: 500 },
  );
});

test("both implementations match the test vector of FIPS 180-4", () => {
  for (const { sha256Hex } of [node, browsers]) {
    expect(sha256Hex("abc")).toBe(
      "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad",
    );
  }
});

test("both modules export the same functions", () => {
  const modules: readonly (typeof browsers)[] = [node, browsers];
  expect(new Set(modules.map((module) => Object.keys(module).sort().join()))).toHaveLength(1);
});

test("naras on Node use Node's hash functions", async () => {
  const chosen: typeof browsers = await import("#sha256");
  expect(chosen.sha256Hex).toBe(node.sha256Hex);
});

function fromUnits(units: readonly number[]): string {
  return String.fromCharCode(...units);
}

test("an incremental hash matches the digest of the whole string, on Node and in browsers", () => {
  const start = "🌟".repeat(40);
  for (const digestWith of [node.createGrowingHash(), browsers.createGrowingHash()]) {
    expect(digestWith(start, "a")).toEqual(node.sha256(`${start}a`));
    expect(digestWith("b", "c")).toEqual(node.sha256(`${start}bc`));
  }
});
