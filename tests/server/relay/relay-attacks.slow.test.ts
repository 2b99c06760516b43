/**
 * Tests denial-of-service resistance at tunnels and mesh addresses (promise 4 of
 * docs/explanation/threat-model.md): while one client IP attacks the relay, others are served.
 */
import type { Socket } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import type { WebSocket } from "ws";
import { limits } from "../../../src/server/base/limits.ts";
import { attacker, startWithBystander } from "../support/bystander.ts";
import { startRawPeer } from "../support/peers.ts";
import {
  dial,
  headersFor,
  httpRequest,
  readToEnd,
  requestFrame,
  startRelay,
  until,
} from "../support/relay.ts";

const times = <Value>(count: number, make: (index: number) => Value): Value[] =>
  Array.from({ length: count }, (_, index) => make(index));
const get = (label: string) => `GET /ping HTTP/1.1\r\n${headersFor(label)}\r\n`;
const post = (label: string) => `POST /dm HTTP/1.1\r\n${headersFor(label)}Connection: close\r\n`;
const oneByteChunks = `Transfer-Encoding: chunked\r\n\r\n${"1\r\nx\r\n".repeat(100_000)}0\r\n\r\n`;

/** Resolves when the bytes have been flushed, or the connection has failed. */
const write = (socket: Socket, bytes: string | Buffer) =>
  new Promise((resolve) => socket.write(bytes, resolve));

async function writeByteByByte(socket: Socket, text: string): Promise<void> {
  for (const byte of text) {
    await write(socket, byte);
    await new Promise(setImmediate);
  }
}

test("requests that arrive byte by byte do not affect others, and a short one is served", async () => {
  const { relay, expectServiceDuring } = await startWithBystander();
  const { address } = await relay.join("bob");
  const slow = dial(address, "127.0.0.3");
  const response = readToEnd(slow);
  await writeByteByByte(slow, `${post("bob")}Content-Length: 5\r\n\r\nhello`);
  expect(await response).toMatch(/^HTTP\/1.1 200 /);
  const sockets = times(8, () => dial(address, attacker));
  await expectServiceDuring(
    Promise.all(
      sockets.map((socket, index) =>
        index % 2 === 0
          ? writeByteByByte(
              socket,
              `${post("bob")}Content-Length: 4000000\r\n\r\n${"x".repeat(1_500)}`,
            )
          : Promise.all([write(socket, post("bob") + oneByteChunks), readToEnd(socket)]),
      ),
    ),
  );
});

test("external responses in one-byte chunks do not affect others", async () => {
  const { relay, expectServiceDuring } = await startWithBystander();
  const peer = await startRawPeer((socket) => socket.end(`HTTP/1.1 200 OK\r\n${oneByteChunks}`));
  onTestFinished(peer.stop);
  const mallory = await relay.join("mallory", { from: attacker });
  await expectServiceDuring(Promise.all(times(16, () => mallory.fetchText(peer.address))));
});

test.each<[string, (socket: WebSocket) => void]>([
  ["ping frames", (socket) => socket.send(Buffer.from([5, 0, 0, 0, 0]))],
  ["WebSocket pings", (socket) => socket.ping()],
  ["one-byte fragments of a message", (socket) => socket.send(Buffer.from([3]), { fin: false })],
])("a flood of %s through a tunnel does not affect others", async (_, sendOne) => {
  const { relay, expectServiceDuring } = await startWithBystander();
  const { socket } = await relay.openRawTunnel("mallory", { from: attacker });
  socket.pause();
  const flood = async (): Promise<void> => {
    for (let turn = 0; turn < 100 && socket.readyState === socket.OPEN; turn++) {
      times(500, () => sendOne(socket));
      await new Promise(setImmediate);
    }
  };
  await expectServiceDuring(flood());
});

test("a flood of tunnels with new names does not affect others, and leaks no file descriptors", async () => {
  const { relay, expectServiceDuring, openFiles } = await startWithBystander();
  const before = openFiles();
  const sockets = times(300, () => relay.connectRaw(attacker).socket);
  const openTunnels = async (): Promise<void> => {
    for (let index = 0; index < 60; index++) {
      sockets.push((await relay.handshake(`eve-${index}`, { from: attacker })).socket);
    }
  };
  await expectServiceDuring(openTunnels());
  for (const socket of sockets) socket.terminate();
  await until(async () => (await relay.metric("tunnels")) === 1);
  await until(() => openFiles() <= before);
});

test("a flood of connections and requests to a nara does not lock out its other clients", async () => {
  const { alice, expectServiceDuring, openFiles } = await startWithBystander();
  const before = openFiles();
  const sockets = times(600, () => dial(alice.address, attacker));
  await expectServiceDuring(
    Promise.all(
      sockets.map((socket, index) =>
        write(socket, index % 2 === 0 ? post("alice") : get("alice").repeat(100)),
      ),
    ),
  );
  for (const socket of sockets) socket.destroy();
  await until(() => openFiles() <= before);
});

test("large requests to a nara that does not read cannot exhaust the memory", async () => {
  const { relay, expectServiceDuring } = await startWithBystander();
  const deaf = await relay.openRawTunnel("mallory", { from: attacker });
  deaf.socket.pause();
  const body = Buffer.alloc(4_000_000);
  const sockets = times(200, () => dial(deaf.address, attacker));
  for (const socket of sockets) {
    socket.write(`${post("mallory")}Content-Length: ${body.length}\r\n\r\n`);
    socket.write(body);
  }
  await expectServiceDuring(
    untilStalled(() => sockets.reduce((sum, socket) => sum + socket.writableLength, 0)),
  );
  for (const socket of sockets) socket.destroy();
});

test("a request and its partial response count as buffered memory, which is freed when the client leaves", async () => {
  const { relay } = await startWithBystander();
  const deaf = await relay.openRawTunnel("mallory", { from: attacker });
  const caller = await relay.openRawTunnel("eve", { from: attacker });
  const requests = () => deaf.frames.filter(({ type }) => type === "request");
  const head = { method: "POST", authority: deaf.address, target: "/dm", fields: [] };
  const chunk = (id: number) => ({ type: "chunk", id, body: Buffer.alloc(16_000) }) as const;
  caller.sendFrames(requestFrame(1, head, Buffer.alloc(0), 160_000), ...times(10, () => chunk(1)));
  const { id } = await until(() => requests()[0]);
  const ok = { status: 200, fields: [] };
  deaf.sendFrames({
    type: "response",
    id,
    head: ok,
    body: Buffer.alloc(0),
    chunkedBytes: 1_000_000,
  });
  deaf.sendFrames(...times(10, () => chunk(id)));
  await until(() => deaf.frames.filter(({ type }) => type === "ack").length === 10);
  const held = await relay.metric("buffered_bytes");
  expect(held).toBeGreaterThan(2 * 160_000);

  const sockets = times(10, () => dial(deaf.address, attacker));
  for (const socket of sockets) socket.write(get("mallory"));
  await until(() => requests().length === 11);
  expect(await relay.metric("buffered_bytes")).toBeGreaterThan(held + 160_000);
  for (const socket of sockets) socket.destroy();
  caller.sendFrames({ type: "cancel", id: 1, reason: "gone" });
  await until(() => deaf.frames.filter(({ type }) => type === "cancel").length === 11);
  await until(async () => (await relay.metric("buffered_bytes")) < 1000);
});

test("requests that pile up at a slow nara are rejected before their client IP loses a tunnel", async () => {
  const relay = await startRelay();
  onTestFinished(relay.stop);
  const from = "127.1.0.1";
  const slow = await relay.openRawTunnel("slow", { from: "127.1.0.2" });
  const head = { method: "GET", authority: slow.address, target: "/ping", fields: [] };
  const callers = [];
  for (let index = 0; index < 70; index++)
    callers.push(await relay.openRawTunnel(`kid-${index}`, { from }));
  for (const { sendFrames } of callers)
    sendFrames(...times(64, (index) => requestFrame(2 * index + 1, head)));
  const frames = [slow, ...callers].map((tunnel) => tunnel.frames);
  await until(() => frames.flat().length >= 70 * 64);
  expect(frames.flat().some(({ type }) => type === "cancel")).toBe(true);
  expect(await relay.metric("buffered_bytes")).toBeLessThan(70 * 1024 * 1024);
  expect(await relay.metric("tunnels")).toBe(71);
});

test("outgoing requests count towards the connection limit of the requester, not of the target", async () => {
  const { relay } = await startWithBystander();
  const peer = await startRawPeer(() => {});
  onTestFinished(peer.stop);
  const mallory = await relay.openRawTunnel("mallory", { from: attacker });
  const head = { method: "GET", authority: peer.address, target: "/coordinates", fields: [] };
  // Exceed the connection limit of one client IP, in batches that stay below a tunnel's limit of
  // pending requests.
  const isRejected = () => mallory.frames.some(({ type }) => type === "cancel");
  for (let sent = 0; !isRejected(); sent += 60) {
    const ids = times(60, (index) => 2 * (sent + index) + 1);
    mallory.sendFrames(...ids.map((id) => requestFrame(id, head)));
    await until(() => peer.received.length > sent + 60 || isRejected());
    for (const id of ids) mallory.sendFrames({ type: "cancel", id, reason: "gone" });
  }
  await until(() => relay.server.stderr().includes(attacker));
  expect((await httpRequest(relay.address, { from: "127.0.0.1" })).status).toBe(200);
});

test("partial requests cannot exhaust the memory, and do not close their sender's tunnel", async () => {
  const { relay, expectServiceDuring } = await startWithBystander();
  const mallory = await relay.openRawTunnel("mallory", { from: attacker });
  const head = { method: "POST", authority: mallory.address, target: "/dm", fields: [] };
  const count = (wanted: string) => mallory.frames.filter(({ type }) => type === wanted).length;
  const sendUntilRejected = async (): Promise<void> => {
    for (let sent = 0; count("cancel") === 0; sent++) {
      const id = 2 * sent + 1;
      const chunks = times(100, () => ({ type: "chunk", id, body: Buffer.alloc(32_000) }) as const);
      mallory.sendFrames(requestFrame(id, head, Buffer.alloc(0), 4_000_000), ...chunks);
      await until(() => count("ack") === 100 * (sent + 1));
    }
  };
  await expectServiceDuring(sendUntilRejected());
  expect(await relay.metric("buffered_bytes")).toBeLessThan(70 * 1024 * 1024);
  mallory.socket.terminate();
  await until(async () => (await relay.metric("buffered_bytes")) < 1000);
});

test("clients that do not read cannot exhaust the memory, and do not affect the responding nara", async () => {
  const { relay, expectServiceDuring } = await startWithBystander();
  const response = { status: 200, headers: new Map(), body: new Uint8Array(12_000_000) };
  const bob = await relay.join("bob", { handler: async () => response });
  const sockets = times(16, () => dial(bob.address, attacker).pause());
  await Promise.all(sockets.map((socket) => write(socket, get("bob"))));
  await expectServiceDuring(until(() => relay.server.stderr().includes(attacker)));
  await until(async () => (await relay.metric("mesh_requests_in_flight")) === 0);
  expect(await relay.metric("buffered_bytes")).toBeLessThan(limits.clientIp.memoryBytes);
  expect((await httpRequest(bob.address, { from: "127.0.0.2" })).bytes).toHaveLength(
    response.body.length,
  );
  for (const socket of sockets) socket.destroy();
  await until(async () => (await relay.metric("buffered_bytes")) < 1000);
});

test.each(["tunnels", "other servers"])(
  "one client cannot exhaust the memory through many %s",
  async (senders) => {
    const relay = await startRelay(["--allow-egress", "127.0.0.0/8"]);
    onTestFinished(relay.stop);
    const chunk = Buffer.alloc(32_000);
    /** Each sender has its own IP address, and stops after 15 MB of its response. */
    const startTunnel = async (from: string): Promise<string> => {
      const { address, socket, frames, sendFrames } = await relay.openRawTunnel(
        `at-${from.slice(-2)}`,
        {
          from,
        },
      );
      socket.once("message", () => {
        const id = frames[0]?.id ?? 0;
        const head = { status: 200, fields: [] };
        sendFrames({ type: "response", id, head, body: Buffer.alloc(0), chunkedBytes: 16_000_000 });
        sendFrames(...times(470, () => ({ type: "chunk", id, body: chunk }) as const));
      });
      return address;
    };
    const startServer = async (host: string): Promise<string> => {
      const body = Buffer.alloc(15_000_000);
      const peer = await startRawPeer(
        (socket) => socket.write("HTTP/1.1 200 OK\r\n\r\n", () => socket.write(body)),
        undefined,
        host,
      );
      onTestFinished(peer.stop);
      return peer.address;
    };
    const start = senders === "tunnels" ? startTunnel : startServer;
    const addresses = await Promise.all(times(12, (index) => start(`127.2.0.${10 + index}`)));
    const mallory = await relay.openRawTunnel("mallory", { from: attacker });
    for (const [index, authority] of addresses.entries())
      mallory.sendFrames(
        requestFrame(2 * index + 1, {
          method: "GET",
          authority,
          target: "/coordinates",
          fields: [],
        }),
      );
    const error = await until(() => mallory.frames.find(({ type }) => type === "cancel"));
    expect(error).toMatchObject({ reason: "busy" });
    expect(await relay.metric("buffered_bytes")).toBeLessThan(1.6 * limits.clientIp.memoryBytes);
    expect(await relay.metric("tunnels")).toBe(senders === "tunnels" ? 13 : 1);
  },
);

test("a response above the size limit is not read", async () => {
  const { relay, expectService } = await startWithBystander();
  const response = { status: 200, headers: new Map(), body: new Uint8Array(128_000_000) };
  const { address } = await relay.join("mallory", {
    from: attacker,
    handler: async () => response,
  });
  expect(await httpRequest(address)).toMatchObject({
    status: 502,
    text: "upstream error: too large\n",
  });
  await expectService();
});

test("an endless response to a nara that does not read gets backpressure, and ends with the tunnel", async () => {
  const { relay, expectServiceDuring } = await startWithBystander();
  let written = 0;
  const peer = await startRawPeer(async (socket) => {
    socket.write("HTTP/1.1 200 OK\r\n\r\n");
    for (; socket.writable; written += 65_536) await write(socket, Buffer.alloc(65_536));
  });
  onTestFinished(peer.stop);
  const mallory = await relay.openRawTunnel("mallory", { from: attacker });
  const head = { method: "GET", authority: peer.address, target: "/coordinates", fields: [] };
  mallory.sendFrames(requestFrame(1, head));
  await until(() => written > 0);
  await expectServiceDuring(untilStalled(() => written));
  // The limit is generous, because most of these bytes are in the kernel's socket buffers.
  expect(written).toBeLessThan(64 * 1024 * 1024);
  mallory.socket.terminate();
  await until(() => peer.sockets.size === 0);
});

test("a response with a wrong content length cannot inject a second response, and does not affect others", async () => {
  const { relay, expectService } = await startWithBystander();
  const mallory = await relay.openRawTunnel("mallory", { from: attacker });
  const bytes = Buffer.from("HTTP/1.1 200 OK\r\nContent-Type: text/html\r\n\r\n<script>");
  for (const length of ["0", "1", "999", "-1", "1, 2"]) {
    mallory.frames.length = 0;
    const pending = httpRequest(mallory.address);
    const { id } = await until(() => mallory.frames.find(({ type }) => type === "request"));
    const head = { status: 200, fields: [["content-length", length] as const] };
    mallory.sendFrames({ type: "response", id, head, body: bytes, chunkedBytes: 0 });
    const { headers, text } = await pending;
    expect([headers["content-length"], text], length).toEqual([`${bytes.length}`, `${bytes}`]);
  }
  await expectService();
});

/** Resolves when the value of `read` has not changed for twenty polls. */
async function untilStalled(read: () => number | Promise<number>): Promise<void> {
  const values: number[] = [];
  await until(async () => {
    values.push(await read());
    return values.at(-1) === values.at(-20);
  });
}
