import fc from "fast-check";
import { expect, test } from "vitest";
import { sha256 } from "#sha256";
import { hashId, isIdOfDigest } from "./hash-id.ts";

test("a digest matches only the exact spelling of its id", () => {
  fc.assert(
    fc.property(fc.string(), fc.nat(31), (text, index) => {
      const id = hashId(text);
      const altered = [...id].with(index, "0").join("");
      for (const other of [id, altered, id.toUpperCase(), id.slice(0, index), `${id}0`]) {
        expect(isIdOfDigest(other, sha256(text))).toBe(other === id);
      }
    }),
  );
});
