import fc from "fast-check";
import { expect, test } from "vitest";
import { err, ok } from "../nara/base/result.ts";
import { createVirtualClock } from "../simulation/virtual-clock.ts";
import { encodeFrame, maxChunkBytes, type RequestHead, type TunnelFrame } from "./frames.ts";
import {
  createTunnel,
  type ExchangeResult,
  type TunnelRequestOptions,
  tunnelLimits,
} from "./tunnel.ts";

const head: RequestHead = { method: "POST", authority: "", target: "/dm", fields: [] };
const okHead = { status: 200, fields: [] };
const mb = 1024 * 1024;
const bytesOf = (length: number) => new Uint8Array(length).fill(length % 251);
const responseOf = (length: number): ExchangeResult => ok({ head: okHead, body: bytesOf(length) });
const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

/** Creates both ends of a tunnel. Frames stay in `unsent` until the test delivers them. */
function createPair(memoryBytes = Number.POSITIVE_INFINITY) {
  const clock = createVirtualClock();
  const createEnd = (side: "nara" | "relay") => {
    const state = { closeReason: "", chargedBytes: 0, peakBytes: 0 };
    const unsent: Uint8Array[] = [];
    const served: {
      body: Uint8Array;
      signal: AbortSignal;
      respond(result: ExchangeResult): void;
    }[] = [];
    const tunnel = createTunnel({
      side,
      clock,
      socket: {
        send: (frame) => unsent.push(frame),
        unsentBytes: () => sum(unsent.map(({ length }) => length)),
        close: (reason) => Object.assign(state, { closeReason: reason }),
      },
      serve: (_head, body, { signal }) =>
        new Promise((respond) => served.push({ body, signal, respond })),
      charge(bytes) {
        state.chargedBytes += bytes;
        state.peakBytes = Math.max(state.peakBytes, state.chargedBytes);
        return state.chargedBytes <= memoryBytes;
      },
    });
    const request = (length: number, options: Partial<TunnelRequestOptions> = {}) =>
      tunnel.request(head, bytesOf(length), { maxResponseBytes: 16 * mb, ...options });
    return { tunnel, state, unsent, served, request };
  };
  const [nara, relay] = [createEnd("nara"), createEnd("relay")];
  const roundTrip = async (): Promise<void> => {
    await Promise.resolve();
    for (const frame of nara.unsent.splice(0)) relay.tunnel.receive(frame);
    for (const frame of relay.unsent.splice(0)) nara.tunnel.receive(frame);
  };
  const deliver = async (): Promise<void> => {
    do await roundTrip();
    while (nara.unsent.length + relay.unsent.length > 0);
  };
  return { clock, nara, relay, roundTrip, deliver };
}

test.each([0, 10, tunnelLimits.inlineBodyBytes + 1, 2 * maxChunkBytes, mb + 1])(
  "both ends can exchange requests and responses of %i bytes concurrently",
  async (length) => {
    const { nara, relay, deliver } = createPair();
    const results = [nara.request(length), relay.request(length)];
    await deliver();
    for (const { body, respond } of [...nara.served, ...relay.served])
      respond(ok({ head: okHead, body }));
    await deliver();
    for (const result of await Promise.all(results))
      expect(result.ok && Buffer.compare(result.value.body, bytesOf(length))).toBe(0);
    expect([nara.state.chargedBytes, relay.state.chargedBytes]).toEqual([0, 0]);
  },
);

test("a small message is one frame", async () => {
  const { nara } = createPair();
  void nara.request(tunnelLimits.inlineBodyBytes);
  expect(nara.unsent).toHaveLength(1);
});

test("a message that fits in a frame is split only if the socket is busy", () => {
  const { nara } = createPair();
  void nara.request(30_000);
  expect(nara.unsent).toHaveLength(1);
  void nara.request(30_000);
  expect(nara.unsent).toHaveLength(3);
});

test("smaller bodies overtake a large one, which never fills the socket", async () => {
  const { nara, relay, roundTrip, deliver } = createPair();
  for (const length of [4 * mb, 100_000, 10]) void nara.request(length);
  expect(sum(nara.unsent.map(({ length }) => length))).toBeLessThan(300_000);
  await roundTrip();
  await roundTrip();
  expect(relay.served.map(({ body }) => body.length)).toEqual([10, 100_000]);
  await deliver();
  expect(relay.served).toHaveLength(3);
});

test("all incomplete bodies together take no more memory than the largest one", async () => {
  const { nara, relay, roundTrip, deliver } = createPair();
  for (let length = 4 * mb; length > 0; length -= mb / 2) {
    void nara.request(length);
    await roundTrip();
  }
  await deliver();
  expect(relay.served).toHaveLength(8);
  // Heads and bookkeeping are charged too.
  expect(relay.state.peakBytes).toBeLessThanOrEqual(1.01 * 4 * mb);
});

test("an oversized body is rejected at its head, and the rest is not sent", async () => {
  const { nara, relay, deliver } = createPair();
  const results = [
    nara.request(tunnelLimits.requestBodyBytes + 1),
    nara.request(0, { maxResponseBytes: mb }),
  ];
  await deliver();
  relay.served[0]?.respond(responseOf(mb + 1));
  await deliver();
  expect(await Promise.all(results)).toEqual([err("too large"), err("too large")]);
  expect([nara.state.peakBytes, relay.state.chargedBytes]).toEqual([0, 0]);
});

test("an exchange that exceeds the memory limit is cancelled, and the tunnel stays open", async () => {
  const { nara, relay, deliver } = createPair(100_000);
  const results = [nara.request(mb), nara.request(0), nara.request(0)];
  await deliver();
  relay.served[0]?.respond(responseOf(mb));
  relay.served[1]?.respond(responseOf(10));
  await deliver();
  expect(await Promise.all(results)).toEqual([err("busy"), err("busy"), responseOf(10)]);
  expect(relay.state).toMatchObject({ chargedBytes: 0, closeReason: "" });
});

test("a request above the concurrency limit is rejected until another one is cancelled", async () => {
  const { nara, relay, deliver } = createPair();
  const controller = new AbortController();
  const first = nara.request(0, { signal: controller.signal });
  for (let count = 1; count < tunnelLimits.openRequests; count++) void nara.request(0);
  const excess = nara.request(0);
  await deliver();
  expect(await excess).toEqual(err("busy"));
  controller.abort();
  void nara.request(0);
  await deliver();
  expect(await first).toEqual(err("gone"));
  expect(relay.served[0]?.signal.aborted).toBe(true);
  expect(relay.served).toHaveLength(tunnelLimits.openRequests + 1);
});

test("no exchange begins while the socket is congested", async () => {
  const { nara, relay, deliver } = createPair();
  const incoming = nara.request(0);
  relay.unsent.push(new Uint8Array(tunnelLimits.unsentBytes + 1));
  expect(await relay.request(0)).toEqual(err("busy"));
  for (const frame of nara.unsent.splice(0)) relay.tunnel.receive(frame);
  relay.unsent.shift();
  await deliver();
  expect(await incoming).toEqual(err("busy"));
});

test("an invalid head is never sent", async () => {
  const { nara, relay, deliver } = createPair();
  const fields = [["a", "b\nc\nd"]] as const;
  const request = nara.tunnel.request({ ...head, fields }, bytesOf(0), { maxResponseBytes: 0 });
  const response = nara.request(0);
  await deliver();
  relay.served[0]?.respond(ok({ head: { status: 200, fields }, body: bytesOf(0) }));
  await deliver();
  expect([await request, await response]).toEqual([err("failed"), err("failed")]);
});

test("an exchange that times out is cancelled at both ends", async () => {
  const { clock, nara, relay, deliver } = createPair();
  const result = nara.request(0, { timeoutMs: 10_000 });
  await deliver();
  await clock.advance(10_000);
  await deliver();
  expect(await result).toEqual(err("deadline"));
  expect(relay.served[0]?.signal.aborted).toBe(true);
});

test("a half-sent request and an unread response are released after the timeout", async () => {
  const { clock, nara, relay, roundTrip } = createPair();
  void nara.request(0);
  void nara.request(mb);
  await roundTrip();
  relay.served[0]?.respond(responseOf(mb));
  for (let second = 0; second < 60; second += 10) {
    relay.tunnel.receive(encodeFrame({ type: "ping", id: 0 }));
    await clock.advance(9_999);
    expect(relay.state.chargedBytes).toBeGreaterThan(mb);
  }
  await clock.advance(10);
  expect(relay.state).toMatchObject({ chargedBytes: 0, closeReason: "" });
});

test("an idle peer is pinged, and the tunnel is closed after the idle timeout", async () => {
  const { clock, relay, deliver } = createPair();
  for (let count = 0; count < 4; count++) {
    await clock.advance(15_000);
    await deliver();
  }
  expect(relay.state.closeReason).toBe("");
  const result = relay.request(0);
  await clock.advance(45_000);
  expect(relay.state.closeReason).toBe("idle timeout");
  expect([await result, await relay.request(0)]).toEqual([err("gone"), err("gone")]);
});

const request = (id: number, chunkedBytes = 0): TunnelFrame => ({
  type: "request",
  id,
  head,
  body: bytesOf(0),
  chunkedBytes,
});
const response = (id: number, chunkedBytes = 0): TunnelFrame => ({
  type: "response",
  id,
  head: okHead,
  body: bytesOf(0),
  chunkedBytes,
});
const chunk = (id: number, length: number): TunnelFrame => ({
  type: "chunk",
  id,
  body: bytesOf(length),
});

test.each<[string, readonly TunnelFrame[]]>([
  ["invalid request id", [request(4)]],
  ["invalid request id", [request(3), request(3)]],
  ["unexpected chunk frame", [request(1), chunk(1, 1)]],
  ["unexpected chunk frame", [chunk(2, 1)]],
  ["body exceeds its declared length", [request(1, 10), chunk(1, 11)]],
  ["unexpected response frame", [request(1), response(1)]],
  ["unexpected response frame", [response(2, 10), response(2)]],
  ["unexpected ack frame", [{ type: "ack", id: 0 }]],
])("%s closes the tunnel", (reason, frames) => {
  const { relay } = createPair();
  void relay.request(0);
  for (const frame of frames) relay.tunnel.receive(encodeFrame(frame));
  expect(relay.state.closeReason).toBe(reason);
});

const largeFields = [["x-nara-a", "a".repeat(16_000)]] as const;

test.each<TunnelFrame>([
  {
    type: "request",
    id: 1,
    head: { ...head, fields: largeFields },
    body: bytesOf(0),
    chunkedBytes: 1,
  },
  {
    type: "response",
    id: 2,
    head: { ...okHead, fields: largeFields },
    body: bytesOf(0),
    chunkedBytes: 1,
  },
])("the head of an unfinished $type is charged before any chunk arrives", (frame) => {
  const [withMemory, withoutMemory] = [createPair().relay, createPair(16_000).relay];
  for (const relay of [withMemory, withoutMemory]) {
    void relay.request(0);
    relay.tunnel.receive(encodeFrame(frame));
  }
  expect(withMemory.state.chargedBytes).toBeGreaterThan(16_000);
  expect(withoutMemory.state.chargedBytes).toBe(0);
  expect(withoutMemory.unsent.at(-1)).toEqual(
    encodeFrame({ type: "cancel", id: frame.id, reason: "busy" }),
  );
});

test("a tiny chunk is charged with the block that is allocated for it", () => {
  const { relay } = createPair();
  for (const frame of [request(1, mb), chunk(1, maxChunkBytes), chunk(1, 1)])
    relay.tunnel.receive(encodeFrame(frame));
  expect(relay.state.chargedBytes).toBeGreaterThan(2 * maxChunkBytes);
});

test("no body pins the socket's read buffer", () => {
  const { relay } = createPair();
  const readBuffer = new Uint8Array(2 * maxChunkBytes);
  const small: TunnelFrame = { type: "request", id: 3, head, body: bytesOf(10), chunkedBytes: 0 };
  for (const frame of [
    request(1, maxChunkBytes + 1),
    chunk(1, maxChunkBytes),
    small,
    chunk(1, 1),
  ]) {
    const bytes = encodeFrame(frame);
    readBuffer.set(bytes);
    relay.tunnel.receive(readBuffer.subarray(0, bytes.length));
    readBuffer.fill(0);
  }
  const large = new Uint8Array([...bytesOf(maxChunkBytes), ...bytesOf(1)]);
  expect(relay.served.map(({ body }) => body)).toEqual([bytesOf(10), large]);
});

test("random frames never throw, and leak neither memory nor requests", async () => {
  const [id, length] = [fc.nat(9), fc.nat(3)];
  const frame = fc.oneof(
    ...[request, response, chunk].map((make) => fc.tuple(id, length).map((all) => make(...all))),
    id.map((id): TunnelFrame => ({ type: "cancel", id, reason: "gone" })),
    fc.constant<TunnelFrame>({ type: "ack", id: 0 }),
  );
  const input = fc.oneof({ weight: 20, arbitrary: frame.map(encodeFrame) }, fc.uint8Array());
  await fc.assert(
    fc.asyncProperty(fc.array(input, { maxLength: 30 }), async (frames) => {
      const { relay } = createPair();
      const results = [relay.request(0), relay.request(10_000)];
      for (const bytes of frames) relay.tunnel.receive(bytes);
      relay.tunnel.dispose();
      await Promise.all(results);
      expect(relay.state.chargedBytes).toBe(0);
    }),
    { numRuns: 500 },
  );
});
