import fc from "fast-check";
import { expect, test, vi } from "vitest";
import { goJson } from "../../../tests/support/any-json.ts";
import {
  bool,
  bytes,
  decodeGo,
  decodeGoStream,
  encodeGo,
  float64,
  int64,
  list,
  map,
  omitEmpty,
  pointer,
  raw,
  safeInt,
  struct,
  text,
  uint64,
} from "./go-types.ts";
import { jsonReader, plazaLimits } from "./json-reader.ts";

const inner = struct({ kind: text, Key: omitEmpty(text) });
const message = struct({
  id: text,
  ts: int64,
  size: omitEmpty(float64),
  seen: omitEmpty(bool),
  votes: omitEmpty(list(text)),
  inner: omitEmpty(pointer(inner)),
  counts: omitEmpty(map(safeInt)),
  uptime: omitEmpty(uint64),
  rest: omitEmpty(raw),
});
const reencoded = (source: string): string => {
  const result = decodeGo(message, source);
  return result.ok ? encodeGo(message, result.value) : result.error;
};

test("a struct prints its fields in order, without the empty ones", () => {
  expect(reencoded("{}")).toBe('{"id":"","ts":0}');
  expect(reencoded('{"votes":[],"rest":null,"ts":9007199254740993,"id":"<x>"}')).toBe(
    '{"id":"\\u003cx\\u003e","ts":9007199254740993,"rest":null}',
  );
});

test("the case of keys does not matter, and the long s and the Kelvin sign equal s and k", () => {
  expect(reencoded('{"ID":"x","T\u017f":3,"inner":{"\u212aind":"a","\u212aey":"b"}}')).toBe(
    '{"id":"x","ts":3,"inner":{"kind":"a","Key":"b"}}',
  );
});

test("repeated structs and lists are merged, and repeated values of maps are not", () => {
  expect(reencoded('{"inner":{"kind":"a","key":"b"},"inner":{"kind":"c"}}')).toBe(
    '{"id":"","ts":0,"inner":{"kind":"c","Key":"b"}}',
  );
  expect(reencoded('{"inner":{"kind":"a"},"inner":null,"inner":{"key":"k"}}')).toBe(
    '{"id":"","ts":0,"inner":{"kind":"","Key":"k"}}',
  );
  expect(reencoded('{"votes":["a","b"],"votes":[null]}')).toBe('{"id":"","ts":0,"votes":["a"]}');
  expect(reencoded('{"counts":{"a":1},"counts":{"b":2,"a":null}}')).toBe(
    '{"id":"","ts":0,"counts":{"a":0,"b":2}}',
  );
});

test("a repeated map is decoded in place, because thousands of copies would take seconds", () => {
  const previous = new Map([["alice", "1"]]);
  const latest = map(raw).read(jsonReader('{"bob":2}', plazaLimits), previous);
  expect(latest).toBe(previous);
  expect([...previous]).toEqual([
    ["alice", "1"],
    ["bob", "2"],
  ]);
});

test("integers with a fraction, an exponent, an overflow or a wrong sign are rejected, as in Go", () => {
  for (const bad of ["5.0", "1e3", "9223372036854775808", "01", "+1", '"1"', "NaN", "- 1"]) {
    expect(decodeGo(message, `{"ts":${bad}}`).ok).toBe(false);
  }
  expect(reencoded('{"ts":-9223372036854775808}')).toBe('{"id":"","ts":-9223372036854775808}');
  expect(decodeGo(message, '{"uptime":-0}').ok).toBe(false);
  expect(reencoded('{"counts":{"a":9007199254740992}}')).toBe("out_of_range");
});

test("an overlong number is rejected before the expensive BigInt conversion", () => {
  const convert = vi.spyOn(globalThis, "BigInt");
  const sent = "9".repeat(200_000);
  const read = [decodeGo(int64, sent), decodeGo(uint64, sent), decodeGo(safeInt, sent)];
  const converted = convert.mock.calls.filter(([value]) => typeof value === "string");
  convert.mockRestore();
  expect(read).toEqual(Array(3).fill({ ok: false, error: "out_of_range" }));
  expect(converted).toEqual([]);
});

test("each kind of bad input has its own error", () => {
  expect(reencoded('{"id":5}')).toBe("mistyped");
  expect(reencoded('{"id":x}')).toBe("malformed");
  expect(reencoded('{"size":1e309}')).toBe("out_of_range");
  expect(reencoded(`{"id":"${"x".repeat(4097)}"}`)).toBe("too_long");
  expect(reencoded(`{"other":${"[".repeat(17)}${"]".repeat(17)}}`)).toBe("too_deep");
  expect(reencoded(`{"votes":[${'"",'.repeat(5000)}""]}`)).toBe("too_many_entries");
  expect(reencoded(" ".repeat(300_000))).toBe("too_large");
});

test("a skipped value may be nested as deep as the limits allow", () => {
  const deep = 10_000;
  const limits = { ...plazaLimits, size: 1e6, depth: deep };
  const skipped = (depth: number) =>
    decodeGo(message, `{"other":${'{"a":['.repeat(depth / 2)}1${"]}".repeat(depth / 2)}}`, limits);
  expect(skipped(deep - 2)).toEqual(decodeGo(message, "{}"));
  expect(skipped(deep)).toEqual({ ok: false, error: "too_deep" });
});

test("decodeGoStream ignores text after the first value, decodeGo does not", () => {
  expect(decodeGo(message, '{"id":"a"} x').ok).toBe(false);
  expect(decodeGoStream(message, '{"id":"a"} x')).toEqual(decodeGo(message, '{"id":"a"}'));
});

test("a raw field keeps its text exactly", () => {
  const result = decodeGo(message, '{"rest": {"b":1, "a":[ ]} }');
  expect(result.ok && result.value.rest).toBe('{"b":1, "a":[ ]}');
});

test("a map is printed with its keys sorted by UTF-8 bytes", () => {
  expect(reencoded('{"counts":{"\ud83e\udd8a":1,"\uffee":2,"b":3}}')).toBe(
    '{"id":"","ts":0,"counts":{"b":3,"\uffee":2,"\ud83e\udd8a":1}}',
  );
});

test("a value survives an encode/decode round trip", () => {
  const messages = fc.record({
    id: fc.string({ unit: "grapheme" }),
    ts: fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
    size: fc.double({ noNaN: true, noDefaultInfinity: true }),
    seen: fc.boolean(),
    votes: fc.option(fc.array(fc.string({ unit: "binary" }), { minLength: 1 })),
    inner: fc.option(fc.record({ kind: fc.string(), Key: fc.string() }), { nil: undefined }),
    counts: fc.option(
      fc
        .dictionary(fc.string({ unit: "grapheme" }), fc.maxSafeInteger(), { minKeys: 1 })
        .map((counts) => new Map(Object.entries(counts))),
    ),
    uptime: fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }),
    rest: fc.json(),
  });
  fc.assert(
    fc.property(messages, (value) => {
      const normal = { ...value, size: value.size === 0 ? 0 : value.size };
      const result = decodeGo(message, encodeGo(message, normal));
      expect(result).toEqual({ ok: true, value: normal });
    }),
  );
});

test("corrupted input never makes the decoder throw", () => {
  const base = encodeGo(message, {
    ...message.zero(),
    id: 'caf\u00e9\\"',
    ts: 1700000000123456789n,
    votes: ["a"],
    inner: { kind: "k", Key: "" },
  });
  fc.assert(
    fc.property(
      fc.nat(base.length),
      fc.nat(3),
      fc.string({ unit: "binary" }),
      (index, deleteCount, inserted) => {
        const mutated = base.slice(0, index) + inserted + base.slice(index + deleteCount);
        const result = decodeGo(message, mutated);
        if (result.ok) expect(decodeGo(message, encodeGo(message, result.value)).ok).toBe(true);
      },
    ),
  );
});

test("the reader and JSON.parse agree on valid JSON", () => {
  fc.assert(
    fc.property(fc.json({ maxDepth: 4 }), (source) => {
      const result = decodeGo(raw, source);
      expect(result).toEqual({ ok: true, value: source });
      expect(JSON.parse(goJson(JSON.parse(source)))).toEqual(JSON.parse(source));
    }),
  );
});

test("an integer with a fraction or an exponent is mistyped in structs, lists and maps", () => {
  const inner = struct({ whole: int64, small: safeInt, natural: uint64 });
  const outer = struct({ inner, list: list(int64), map: map(int64) });
  for (const number of ["5.0", "-5.0", "5e0", "5E+2", "0.0"]) {
    for (const source of [
      ...["whole", "small", "natural"].flatMap((name) => [
        `{"inner":{"${name}":${number}}}`,
        `{"inner":{"${name}":${number} } , "list":null}`,
        `{"list":[1],"inner":{"whole":1,"${name}":${number}}}`,
      ]),
      `{"list":[1,${number}]}`,
      `{"list":[${number}],"map":null}`,
      `{"map":{"a":1,"b":${number}}}`,
    ]) {
      expect({ source, outcome: decodeGo(outer, source) }).toEqual({
        source,
        outcome: { ok: false, error: "mistyped" },
      });
    }
  }
});

const read = (text: string) => {
  const result = decodeGo(bytes, text);
  return result.ok ? result.value && [...result.value] : result.error;
};

test("bytes are read and printed as base64 text", () => {
  expect(read('"AQID"')).toEqual([1, 2, 3]);
  expect(read('""')).toEqual([]);
  expect(read("null")).toBeNull();
  expect(read('"AQI"')).toBe("mistyped");
  expect(encodeGo(bytes, Uint8Array.of(1, 2, 3))).toBe('"AQID"');
});

test("a list of small integers is also read as bytes", () => {
  expect(read("[]")).toEqual([]);
  expect(read("[0, 255, null]")).toEqual([0, 255, 0]);
  for (const bad of ["[256]", "[-1]", "[-0]", "[1.0]", '["1"]', "[[]]"]) {
    expect(read(bad)).toMatch(/mistyped|out_of_range/);
  }
  expect(read("{}")).toBe("mistyped");
});
