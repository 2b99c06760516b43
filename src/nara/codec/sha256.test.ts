import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import fc from "fast-check";
import { expect, test } from "vitest";
import { createTextHasher } from "./sha256.ts";
import { utf8 } from "./utf8.ts";

test("one hasher gives the right digest for texts of any length and script", () => {
  const hasher = createTextHasher();
  const texts = fc.oneof(
    fc.string({ maxLength: 200 }),
    fc.string({ unit: "grapheme", maxLength: 400 }),
    fc.string({ minLength: 300, maxLength: 340 }),
  );
  fc.assert(
    fc.property(texts, (text) => {
      const expected = bytesToHex(sha256(utf8(text)));
      const digest = new Uint8Array(32);
      hasher.digestInto(text, digest);
      expect(bytesToHex(digest)).toBe(expected);
      const start = expected.slice(0, 32);
      expect(hasher.digestStartsWith(text, start)).toBe(true);
      const wrongStarts = [
        start.toUpperCase(),
        start.slice(1),
        `${start}0`,
        start.replace(/.$/, "x"),
      ];
      for (const wrongStart of wrongStarts.filter((hex) => hex !== start)) {
        expect(hasher.digestStartsWith(text, wrongStart)).toBe(false);
      }
    }),
    { numRuns: 500 },
  );
});
