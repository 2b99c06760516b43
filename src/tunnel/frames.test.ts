import fc from "fast-check";
import { expect, test } from "vitest";
import {
  cancelReasons,
  decodeFrame,
  encodeFrame,
  fromFieldText,
  maxHeadBytes,
  type RequestHead,
  type ResponseHead,
  type TunnelFrame,
  toFieldText,
  validateHead,
} from "./frames.ts";

const uint32 = fc.integer({ min: 0, max: 2 ** 32 - 1 });
const body = fc.uint8Array({ maxLength: 300 });
const lowToken = fc.stringMatching(/^[a-z][a-z0-9-]{0,20}$/);
const value = fc.string({
  unit: fc
    .integer({ min: 0x21, max: 0xff })
    .map((code) => (code === 0x7f ? "~" : String.fromCharCode(code))),
  maxLength: 60,
});
const fields = fc.uniqueArray(fc.tuple(lowToken, value), {
  maxLength: 20,
  selector: ([name]) => name,
});
const frames: fc.Arbitrary<TunnelFrame> = fc.oneof(
  fc.record({
    type: fc.constant("request" as const),
    id: uint32,
    body,
    chunkedBytes: uint32,
    head: fc.record({
      method: fc.constantFrom("GET", "POST", "HEAD", "PATCH"),
      authority: fc.constantFrom("", "127.0.0.1:7433", "[::1]:7433", "alice@relay.example:7433"),
      target: value.map((text) => `/${text}`),
      fields,
    }),
  }),
  fc.record({
    type: fc.constant("response" as const),
    id: uint32,
    body,
    chunkedBytes: uint32,
    head: fc.record({ status: fc.integer({ min: 200, max: 599 }), fields }),
  }),
  fc.record({ type: fc.constant("chunk" as const), id: uint32, body }),
  fc.record({
    type: fc.constant("cancel" as const),
    id: uint32,
    reason: fc.constantFrom(...cancelReasons),
  }),
  fc.record({ type: fc.constantFrom("ping" as const, "ack" as const), id: uint32 }),
);

test("a frame survives an encode and decode round trip", () => {
  fc.assert(
    fc.property(frames, (frame) => {
      expect(decodeFrame(encodeFrame(frame))).toEqual({ ok: true, value: frame });
    }),
  );
});

test("corrupted and truncated frames never throw, and a decoded frame round-trips", () => {
  const changes = fc.array(fc.tuple(fc.nat(), fc.nat(255)), { maxLength: 4 });
  fc.assert(
    fc.property(frames, changes, fc.nat(500), (frame, changed, length) => {
      const bytes = encodeFrame(frame);
      for (const [at, byte] of changed) bytes[at % bytes.length] = byte;
      const decoded = decodeFrame(bytes.subarray(0, length));
      if (decoded.ok) expect(decodeFrame(encodeFrame(decoded.value))).toEqual(decoded);
    }),
    { numRuns: 2_000 },
  );
});

const requestWith = (overrides: object): RequestHead => ({
  method: "GET",
  authority: "",
  target: "/ping",
  fields: [],
  ...overrides,
});
const encodeRequest = (head: RequestHead): Uint8Array =>
  encodeFrame({ type: "request", id: 1, head, body: new Uint8Array(), chunkedBytes: 0 });

test("heads that would be invalid in HTTP are rejected", () => {
  const invalidHeads: readonly (RequestHead | ResponseHead)[] = [
    requestWith({ method: "GET /x HTTP/1.1\r\n" }),
    requestWith({ method: "" }),
    requestWith({ target: "ping" }),
    requestWith({ target: "/a b" }),
    requestWith({ target: "/a\r\nx-nara-name: bob" }),
    requestWith({ target: "http://elsewhere/" }),
    requestWith({ authority: "a/b" }),
    requestWith({ authority: "a/b" }),
    requestWith({ fields: [["x-nara-name", "alice\r\nx-nara-name: bob"]] }),
    requestWith({ fields: [["x-nara-name", "alice\0"]] }),
    requestWith({ fields: [["x-nara-name", " alice"]] }),
    requestWith({ fields: [["X-Nara-Name", "alice"]] }),
    requestWith({ fields: [["x nara", "alice"]] }),
    requestWith({
      fields: [
        ["a", "1"],
        ["a", "2"],
      ],
    }),
    requestWith({ fields: Array.from({ length: 65 }, (_, index) => [`a${index}`, ""]) }),
    requestWith({ target: `/${"a".repeat(maxHeadBytes)}` }),
    requestWith({ fields: [["a", "ж"]] }),
    { status: 101, fields: [] },
    { status: 600, fields: [] },
    { status: 200.5, fields: [] },
  ];
  for (const head of invalidHeads) expect(validateHead(head), JSON.stringify(head)).toBeDefined();
});

test("invalid heads are also rejected by the decoder", () => {
  const bytes = encodeRequest(requestWith({ target: "/ping?x", fields: [["a", "bcd"]] }));
  const at = bytes.indexOf("b".charCodeAt(0));
  for (const evil of [0x0d, 0x00, 0x20, 0x7f]) {
    const forged = bytes.slice();
    forged[at] = evil;
    expect(decodeFrame(forged)).toEqual({ ok: false, error: "invalid header value" });
  }
});

test("a head that exceeds its frame or the size limit is rejected", () => {
  const truncated = encodeRequest(requestWith({})).subarray(0, -1);
  const oversized = encodeRequest(requestWith({ target: `/${"a".repeat(maxHeadBytes)}` }));
  for (const bytes of [truncated, oversized])
    expect(decodeFrame(bytes)).toEqual({ ok: false, error: "invalid header length" });
});

test("a name in any script is sent as its UTF-8 bytes", () => {
  expect(toFieldText("ж🌟")).toBe("\xd0\xb6\xf0\x9f\x8c\x9f");
  fc.assert(
    fc.property(fc.string({ unit: "grapheme" }), (text) => {
      expect(fromFieldText(toFieldText(text))).toBe(text);
    }),
  );
});
