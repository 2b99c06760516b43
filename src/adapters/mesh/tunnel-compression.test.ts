import { afterEach, expect, test, vi } from "vitest";
import { seededBytes } from "../../../tests/support/seeds/seeded-process.ts";
import { ok } from "../../nara/base/result.ts";
import { contentEncodingGzip } from "../../tunnel/content-coding.ts";
import { withCompression } from "./tunnel-compression.ts";

afterEach(() => void vi.unstubAllGlobals());

const head = { method: "POST", authority: "bob", target: "/dm", fields: [] };
const options = { maxResponseBytes: 1_000_000 };

test("a browser, which inflates each chunk at once, stops soon after the limit", async () => {
  let inflatedBytes = 0;
  class EagerStream extends TransformStream<Uint8Array, Uint8Array> {
    constructor() {
      super({
        transform({ length }, controller) {
          inflatedBytes += 1000 * length;
          controller.enqueue(new Uint8Array(1000 * length));
        },
      });
    }
  }
  vi.stubGlobal("DecompressionStream", EagerStream);
  const request = withCompression(async () =>
    ok({ head: { status: 200, fields: [contentEncodingGzip] }, body: new Uint8Array(100_000) }),
  );
  expect(await request(head, new Uint8Array(), options)).toMatchObject({ error: "too large" });
  expect(inflatedBytes).toBeLessThan(3_000_000);
});

test("a body that would cost extra for its expansion is sent plain", async () => {
  const sentBytes: number[] = [];
  const request = withCompression(async (_head, body) => {
    sentBytes.push(body.length);
    return ok({ head: { status: 200, fields: [] }, body: new Uint8Array() });
  });
  const hex = Buffer.from(seededBytes(5000).toString("hex"));
  for (const body of [hex, new Uint8Array(10_000)]) await request(head, body, options);
  expect(sentBytes[0]).toBeLessThan(7000);
  expect(sentBytes[1]).toBe(10_000);
});
