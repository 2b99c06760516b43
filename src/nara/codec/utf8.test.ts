import fc from "fast-check";
import { expect, test } from "vitest";
import { compareUtf8, fromUtf8, utf8, utf8Length } from "./utf8.ts";

const fromHex = (hex: string): string => fromUtf8(new Uint8Array(Buffer.from(hex, "hex")));

test("every byte that does not begin a sequence becomes one replacement character, as in Go", () => {
  expect(fromHex("61f09fa662")).toBe("a\ufffd\ufffd\ufffdb");
  expect(fromHex("eda080")).toBe("\ufffd\ufffd\ufffd");
  expect(fromHex("c0af")).toBe("\ufffd\ufffd");
  expect(fromHex("f4908080")).toBe("\ufffd\ufffd\ufffd\ufffd");
  expect(fromHex("ffc3b1f09fa68a")).toBe("\ufffd\u00f1\ud83e\udd8a");
});

test("a byte order mark stays in the text", () => {
  expect(fromHex("efbbbf61")).toBe("\ufeffa");
});

test("lone surrogates become replacement characters, and pairs are kept", () => {
  expect(fromUtf8(utf8("a\ud800b\ud83e\udd8a\udc00"))).toBe("a\ufffdb\ud83e\udd8a\ufffd");
});

test("text survives an encode/decode round trip", () => {
  fc.assert(
    fc.property(fc.string({ unit: "binary" }), (text) => {
      expect(fromUtf8(utf8(text))).toBe(text);
      expect(utf8Length(text)).toBe(utf8(text).length);
    }),
  );
});

test("lone surrogates count as the three bytes of their replacement", () => {
  fc.assert(
    fc.property(fc.array(fc.nat(0xffff)), (units) => {
      const text = String.fromCharCode(...units);
      expect(utf8Length(text)).toBe(utf8(text).length);
    }),
  );
});

test("texts are compared by their bytes", () => {
  fc.assert(
    fc.property(fc.string({ unit: "binary" }), fc.string({ unit: "binary" }), (left, right) => {
      expect(Math.sign(compareUtf8(left, right))).toBe(Buffer.compare(utf8(left), utf8(right)));
    }),
  );
  expect(compareUtf8("\uffee", "\ud83e\udd8a")).toBeLessThan(0);
});

test("invalid bytes never throw, and decode to well-formed text", () => {
  fc.assert(
    fc.property(fc.uint8Array(), (bytes) => {
      expect(fromUtf8(bytes).isWellFormed()).toBe(true);
    }),
  );
});

test("valid and invalid bytes are decoded as in Go, in linear time", () => {
  const chunk = fc.oneof(
    fc.uint8Array({ maxLength: 4 }),
    fc.string({ unit: "binary", maxLength: 3 }).map((text) => utf8(text)),
  );
  const decodeSlowly = (bytes: Uint8Array): string => {
    let text = "";
    for (let index = 0; index < bytes.length; ) {
      const end = [1, 2, 3, 4].find((length) =>
        isWhole(bytes.subarray(index, index + length), length),
      );
      text +=
        end === undefined ? "\ufffd" : Buffer.from(bytes.subarray(index, index + end)).toString();
      index += end ?? 1;
    }
    return text;
  };
  const isWhole = (bytes: Uint8Array, length: number): boolean => {
    if (bytes.length !== length) return false;
    try {
      const text = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
      return [...text].length === 1;
    } catch {
      return false;
    }
  };
  fc.assert(
    fc.property(fc.array(chunk, { maxLength: 8 }), (chunks) => {
      const bytes = new Uint8Array(chunks.flatMap((bytes) => [...bytes]));
      expect(fromUtf8(bytes)).toBe(decodeSlowly(bytes));
    }),
  );
  expect(fromUtf8(new Uint8Array(10_000_000).fill(0xc3))).toHaveLength(10_000_000);
});
