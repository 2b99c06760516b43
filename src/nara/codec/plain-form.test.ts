import fc from "fast-check";
import { expect, test } from "vitest";
import {
  bool,
  decodeGo,
  float64,
  int64,
  list,
  omitEmpty,
  struct,
  text,
  uint64,
} from "./go-types.ts";
import { type JsonReader, jsonReader, plazaLimits } from "./json-reader.ts";
import { type PlainForm, plainReader } from "./plain-form.ts";

const message = struct({
  id: text,
  ts: int64,
  size: omitEmpty(float64),
  seen: omitEmpty(bool),
  uptime: omitEmpty(uint64),
  inner: struct({ kind: text, key: omitEmpty(text) }),
});
const fast = plainReader(message.plain as PlainForm<unknown>);
const readFast = (source: string, limits = plazaLimits) => {
  const reader: JsonReader = jsonReader(source, limits);
  return { value: fast(reader), at: reader.position };
};

/**
 * Half of the generated messages use only strings without escapes, so that the fast path is
 * exercised.
 */
const plainWords = fc.stringMatching(/^[a-z0-9 -]*$/);
const messages = fc.oneof(
  fc.record({
    id: fc.string(),
    ts: fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
    size: fc.double({ noNaN: true, noDefaultInfinity: true }),
    seen: fc.boolean(),
    uptime: fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }),
    inner: fc.record({ kind: fc.string({ unit: "binary" }), key: fc.string() }),
  }),
  fc.record({
    id: plainWords,
    ts: fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
    size: fc.integer(),
    seen: fc.boolean(),
    uptime: fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }),
    inner: fc.record({ kind: plainWords, key: plainWords }),
  }),
);

test("the fast path returns the same value as the general reader, or undefined", () => {
  const taken = new Set<boolean>();
  fc.assert(
    fc.property(messages, fc.nat(), fc.string({ maxLength: 2 }), (sent, where, inserted) => {
      const printed = message.print(sent);
      const index = where % printed.length;
      for (const source of [
        printed,
        `${printed.slice(0, index)}${inserted}${printed.slice(index)}`,
      ]) {
        const { value, at: end } = readFast(source);
        taken.add(value !== undefined);
        if (value === undefined) continue;
        expect(decodeGo(message, source.slice(0, end))).toEqual({ ok: true, value });
      }
    }),
    { numRuns: 2000 },
  );
  expect([...taken].sort()).toEqual([false, true]);
});

test("non-canonical input falls back to the general reader", () => {
  const plain = '{"id":"a","ts":1,"inner":{"kind":"b"}}';
  expect(readFast(plain)).toMatchObject({ value: { id: "a", ts: 1n, seen: false }, at: 38 });
  for (const special of [
    plain.replace("{", "{ "),
    plain.replace('"id"', '"ID"'),
    plain.replace('"a"', '"\\u0061"'),
    plain.replace('"a"', '"🦊"'),
    plain.replace('"a"', `"${"a".repeat(4000)}"`),
    plain.replace('"ts":1', '"ts":1.0'),
    plain.replace('"ts":1', '"ts":01'),
    plain.replace('"ts":1', '"ts":9223372036854775808'),
    plain.replace('"ts":1', '"ts":null'),
    plain.replace('"ts":1', '"ts":1,"ts":2'),
    plain.replace('"ts":1', '"ts":1,"size":1e3'),
    plain.replace('"ts":1', '"ts":1,"uptime":-0'),
    plain.replace('"inner"', '"other":1,"inner"'),
    plain.replace('"id":"a",', ""),
  ]) {
    expect([special, readFast(special).value]).toEqual([special, undefined]);
  }
});

test("input falls back to the general reader if the limits are tight", () => {
  const plain = '{"id":"a","ts":1,"inner":{"kind":"b"}}';
  expect(readFast(plain, { ...plazaLimits, depth: 2 }).value).toBeUndefined();
  expect(readFast(plain, { ...plazaLimits, entries: 2 }).value).toBeUndefined();
  expect(readFast(plain, { ...plazaLimits, stringBytes: 2 }).value).toBeUndefined();
});

test("a struct has no plain form if one of its members has none", () => {
  expect(struct({ id: text, voters: list(text) }).plain).toBeUndefined();
});
