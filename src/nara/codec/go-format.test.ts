import fc from "fast-check";
import { expect, test } from "vitest";
import { goFixed, goFloat, goMap, goString } from "./go-format.ts";

test("strings are escaped as in Go", () => {
  expect(goString('<a>&"\\/\u2028\u2029\u0000\u001f\u007f\b\f\n\r\t\ud83e\udd8a')).toBe(
    '"\\u003ca\\u003e\\u0026\\"\\\\/\\u2028\\u2029\\u0000\\u001f\u007f\\b\\f\\n\\r\\t\ud83e\udd8a"',
  );
  expect(goString("\ud800x\udc00")).toBe('"\\ufffdx\\ufffd"');
  expect(goString("\\ud800")).toBe('"\\\\ud800"');
});

test("numbers are printed as float64", () => {
  const numbers = [0, -0, 1, 0.1, 1e-6, 1e-7, 1e20, 1e21, 5e-324, 1.7976931348623157e308];
  expect(numbers.map(goFloat).join()).toBe(
    "0,-0,1,0.1,0.000001,1e-7,100000000000000000000,1e+21,5e-324,1.7976931348623157e+308",
  );
  expect(() => goFloat(Number.NaN)).toThrow(RangeError);
  expect(() => goFloat(Number.POSITIVE_INFINITY)).toThrow(RangeError);
});

test("maps are sorted by the bytes of their keys", () => {
  const map = new Map([
    ["\ud83e\udd8a", 1],
    ["\uffee", 2],
    ["a", 3],
  ]);
  expect(goMap(map, String)).toBe('{"a":3,"\uffee":2,"\ud83e\udd8a":1}');
});

test("exact ties are rounded to the even digit", () => {
  expect([0.25, 0.35, 0.75, 1.25, 2.25, 2.5e-1].map((value) => goFixed(value, 1))).toEqual([
    "0.2",
    "0.3",
    "0.8",
    "1.2",
    "2.2",
    "0.2",
  ]);
  expect(goFixed(0.5, 0)).toBe("0");
  expect(goFixed(1.5, 0)).toBe("2");
});

test("signs, zeros and very large numbers are printed as in Go", () => {
  expect(goFixed(-0, 1)).toBe("-0.0");
  expect(goFixed(-0.04, 1)).toBe("-0.0");
  expect(goFixed(5e-324, 1)).toBe("0.0");
  expect(goFixed(1e22, 1)).toBe("10000000000000000000000.0");
  expect(goFixed(Number.NaN, 1)).toBe("NaN");
  expect(goFixed(Number.NEGATIVE_INFINITY, 1)).toBe("-Inf");
});

test("the exact value is rounded to the nearest, with ties to even", () => {
  const values = fc.oneof(
    fc.double({ min: 1, max: 1e20, noNaN: true }),
    fc.double({ min: 1, max: 1000, noNaN: true }),
    fc.integer({ min: 8, max: 80_000 }).map((eighths) => eighths / 8),
  );
  fc.assert(
    fc.property(values, fc.integer({ min: 1, max: 5 }), (value, digits) => {
      // A double of at least 1 has at most 52 fractional bits, so 52 decimals represent it exactly.
      const exact = BigInt(value.toFixed(52).replace(".", ""));
      const unit = 10n ** BigInt(52 - digits);
      const floor = exact / unit;
      const twiceRest = 2n * (exact % unit);
      const isUp = twiceRest > unit || (twiceRest === unit && floor % 2n === 1n);
      const printed = goFixed(value, digits);
      expect(printed.split(".")[1]).toHaveLength(digits);
      expect(BigInt(printed.replace(".", ""))).toBe(isUp ? floor + 1n : floor);
    }),
    { numRuns: 1000 },
  );
});
