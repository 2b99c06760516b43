/** Tests the gzip coding of mesh bodies between a nara and the relay, also under promise 4. */

import { gunzipSync, gzipSync } from "node:zlib";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { MeshRequest } from "../../../src/nara/base/ports.ts";
import { type HeadFields, maxChunkBytes } from "../../../src/tunnel/frames.ts";
import { seededBytes } from "../../support/seeds/seeded-process.ts";
import { inProcess } from "../support/in-process.ts";
import {
  httpRequest,
  type RunningRelay,
  requestFrame,
  startRelay,
  until,
} from "../support/relay.ts";

const echo = "echo@private-mesh.invalid";
const text = Array.from({ length: 500 }, (_, index) => `howdy ${index}`).join();
const gzipped: HeadFields = [["content-encoding", "gzip"]];
const received: MeshRequest[] = [];
let relay: RunningRelay;
beforeAll(async () => {
  relay = await startRelay(["--residents", "0"], inProcess);
  await relay.join("echo", {
    async handler(request) {
      received.push(request);
      // The relay must not believe this header.
      return { status: 200, headers: new Map(gzipped), body: request.body };
    },
  });
});
afterAll(() => relay.stop());

const headTo = (authority: string, fields: HeadFields) => ({
  method: "POST",
  authority,
  target: "/dm",
  fields,
});

async function sendToEcho(name: string, fields: HeadFields, body: Uint8Array) {
  const { sendFrames, frames } = await relay.openRawTunnel(name);
  sendFrames(requestFrame(1, headTo(echo, fields), body));
  await until(() => frames.length > 0);
  return frames[0];
}

test("a nara that accepts gzip gets it, and its peer sees a plain request", async () => {
  const frame = await sendToEcho(
    "alice",
    [["accept-encoding", "gzip"], ...gzipped],
    gzipSync(text),
  );
  if (frame?.type !== "response") throw new Error(`unexpected ${frame?.type} frame`);
  expect(frame.head.fields).toContainEqual(gzipped[0]);
  expect(String(gunzipSync(frame.body))).toBe(text);
  expect([...(received.at(-1)?.headers.keys() ?? [])]).toEqual(["x-nara-source"]);
});

test("a nara that does not accept gzip gets the plain response", async () => {
  const body = Buffer.from(text);
  expect(await sendToEcho("bob", [], body)).toMatchObject({ head: { fields: [] }, body });
});

test("the tunnel client returns plain bodies, and limits their plain size", async () => {
  const carol = await relay.join("carol");
  const request = { method: "POST", target: "/dm", headers: new Map(), body: Buffer.from(text) };
  expect(await carol.fetchText(echo, request)).toBe(`200 ${text}`);
  const limits = { deadlineMs: 60_000, maxBodyBytes: text.length - 1 };
  expect(await carol.client.send(`http://${echo}`, request, limits)).toMatchObject({
    error: { type: "too_large" },
  });
});

test.each([
  ["bomb", gzipSync(Buffer.alloc(30_000_000))],
  ["truncated", gzipSync(text).subarray(0, 20)],
])("hostile compressed input (%s) is cancelled, and reaches nobody", async (name, body) => {
  const count = received.length;
  expect(await sendToEcho(name, gzipped, body)).toMatchObject({ type: "cancel", reason: "failed" });
  expect(received).toHaveLength(count);
});

test("pending requests count against the memory limit with their plain size", async () => {
  const [count, plainBytes] = [50, 64 * 1024];
  let arrived = 0;
  await relay.join("silent", { handler: () => new Promise(() => (arrived += 1)) });
  const { sendFrames } = await relay.openRawTunnel("mallory");
  const body = gzipSync(Buffer.concat([seededBytes(plainBytes / 8)], plainBytes));
  const head = headTo("silent@private-mesh.invalid", gzipped);
  for (let index = 0; index < count; index++) sendFrames(requestFrame(2 * index + 1, head, body));
  await until(() => arrived === count);
  expect(await relay.metric("buffered_bytes")).toBeGreaterThan(count * plainBytes);
});

test("a few compressed bytes cannot make the relay send a peer tens of megabytes", async () => {
  const { sendFrames, frames } = await relay.openRawTunnel("amplifier", { from: "127.8.8.8" });
  let arrivedBytes = 0;
  await relay.join("sink", {
    async handler({ body }) {
      arrivedBytes += body.length;
      return { status: 204, headers: new Map(), body: new Uint8Array() };
    },
  });
  const body = gzipSync(Buffer.alloc(64 * 1024));
  const head = headTo("sink@private-mesh.invalid", gzipped);
  for (let batch = 1; batch <= 10; batch++) {
    for (let index = 50 * batch - 50; index < 50 * batch; index++)
      sendFrames(requestFrame(2 * index + 1, head, body));
    await until(() => frames.length === 50 * batch);
  }
  expect(frames).toContainEqual(expect.objectContaining({ type: "cancel", reason: "busy" }));
  expect(arrivedBytes).toBeGreaterThan(0);
  expect(arrivedBytes).toBeLessThan(5_000_000);
});

test("responses that arrive at once are compressed in turn, while others are served", async () => {
  const count = 40;
  const body = seededBytes(512 * 1024).map((byte) => 97 + (byte % 4));
  const server = await relay.openRawTunnel("holder", { from: "127.9.9.9" });
  const client = await relay.openRawTunnel("hoarder", { from: "127.9.9.9" });
  const head = headTo("holder@private-mesh.invalid", [["accept-encoding", "gzip"]]);
  for (let index = 0; index < count; index++) client.sendFrames(requestFrame(2 * index + 1, head));
  await until(() => server.frames.length === count);
  const ids = server.frames.flatMap((frame) => (frame.type === "request" ? frame.id : []));
  const chunkedBytes = body.length + 1;
  for (const id of ids) {
    const start = { head: { status: 200, fields: [] }, body: new Uint8Array(), chunkedBytes };
    server.sendFrames({ type: "response", id, ...start });
    for (let at = 0; at < body.length; at += maxChunkBytes)
      server.sendFrames({ type: "chunk", id, body: body.subarray(at, at + maxChunkBytes) });
  }
  server.sendFrames(...ids.map((id) => ({ type: "chunk", id, body: Uint8Array.of(97) }) as const));
  const responseCount = () => client.frames.filter(({ type }) => type === "response").length;
  await until(() => responseCount() > 0);
  expect((await httpRequest(relay.address, { path: "/healthz" })).status).toBe(200);
  expect(responseCount()).toBeLessThan(count);
});
