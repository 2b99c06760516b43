import fc from "fast-check";
import { expect, test } from "vitest";
import {
  base64ErrorIndex,
  canonicalBase64,
  decodeBase64,
  decodePublicKey,
  encodeBase64,
} from "./base64.ts";

test("bytes are encoded with padding, and survive a round trip", () => {
  fc.assert(
    fc.property(fc.uint8Array(), (bytes) => {
      const text = encodeBase64(bytes);
      expect(text).toBe(Buffer.from(bytes).toString("base64"));
      expect(decodeBase64(text)).toEqual(bytes);
    }),
  );
});

test("line breaks are skipped everywhere", () => {
  expect(decodeBase64("\rYW\nJj\r\n")).toEqual(Uint8Array.of(97, 98, 99));
  expect(decodeBase64("YQ=\n=\n")).toEqual(Uint8Array.of(97));
});

test("the unused low bits of the last character are ignored", () => {
  expect(decodeBase64("YR==")).toEqual(Uint8Array.of(97));
});

test("input that Go rejects is rejected", () => {
  const bad = [
    "YQ",
    "YQ=",
    "YQ==A",
    "YQ==YQ==",
    "Y===",
    "====",
    "=",
    "Y Q=",
    "-_8=",
    "YWJ",
    "\u00e9AAA",
  ];
  for (const text of bad) expect(decodeBase64(text), text).toBeUndefined();
});

test("all encodings of the same bytes have one canonical form", () => {
  const unit = fc.constantFrom(..."AQgwBEx9+/", "=", "\n", "-");
  fc.assert(
    fc.property(
      fc.uint8Array({ maxLength: 70 }),
      fc.string({ unit, maxLength: 9 }),
      (bytes, end) => {
        const canonical = encodeBase64(bytes);
        expect(canonicalBase64(canonical)).toBe(canonical);
        expect(canonicalBase64(`${canonical.slice(0, 3)}\n${canonical.slice(3)}`)).toBe(canonical);
        const text = `QUJD${end}`;
        expect(canonicalBase64(text)).toBe(encodeBase64(decodeBase64(text) ?? new Uint8Array()));
      },
    ),
    { numRuns: 2000 },
  );
  expect(canonicalBase64("QR==")).toBe("QQ==");
});

test("the error index matches the one that Go reports", () => {
  const indexes = ["***", "YW*j", "YWJ", "YWJjZ", "Y===", "YW=j", "YW=", "YWI=x", "YWJj=", "é"];
  expect(indexes.map(base64ErrorIndex)).toEqual([0, 2, 0, 4, 1, 2, 3, 4, 4, 0]);
});

test("there is an error index if and only if decoding fails", () => {
  for (const text of ["", "YWJj", "YWI=", "YQ==", "YW\nJj", "YQ=\n=", "YQ==\n", "***", "YQ", "A"]) {
    expect(base64ErrorIndex(text) === undefined, text).toBe(decodeBase64(text) !== undefined);
  }
});

test("a public key has exactly one spelling", () => {
  const key = `${"A".repeat(43)}=`;
  expect(decodePublicKey(key)).toEqual(new Uint8Array(32));
  for (const other of [`${key}\n`, `\r${key}`, `${"A".repeat(42)}B=`, "A".repeat(44), ""])
    expect(decodePublicKey(other)).toBeUndefined();
});
