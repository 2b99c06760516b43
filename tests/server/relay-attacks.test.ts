/** Promise 4 at tunnels and mesh addresses: while one source does its worst, others are served. */
import type { Socket } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import type { WebSocket } from "ws";
import { limits } from "../../src/server/base/limits.ts";
import { attacker, startWithBystander } from "./support/bystander.ts";
import { startRawPeer } from "./support/peers.ts";
import { call, dial, readToEnd, requestFrame, startRelay, until } from "./support/relay.ts";

const times = <Value>(count: number, make: (at: number) => Value): Value[] =>
  Array.from({ length: count }, (_, at) => make(at));
const get = "GET /ping HTTP/1.1\r\nHost: localhost\r\n\r\n";
const post = "POST /dm HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n";
const oneByteChunks = `Transfer-Encoding: chunked\r\n\r\n${"1\r\nx\r\n".repeat(100_000)}0\r\n\r\n`;

/** Resolves when the bytes have left, or the connection has failed. */
const write = (socket: Socket, bytes: string | Buffer) =>
  new Promise((resolve) => socket.write(bytes, resolve));

async function writeByteByByte(socket: Socket, text: string): Promise<void> {
  for (const byte of text) {
    await write(socket, byte);
    await new Promise(setImmediate);
  }
}

test("requests in one-byte pieces disturb nobody, and a short one arrives", async () => {
  const { relay, expectServiceDuring } = await startWithBystander();
  const { address } = await relay.join("bob");
  const slow = dial(address, "127.0.0.3");
  const answer = readToEnd(slow);
  await writeByteByByte(slow, `${post}Content-Length: 5\r\n\r\nhello`);
  expect(await answer).toMatch(/^HTTP\/1.1 200 /);
  const sockets = times(8, () => dial(address, attacker));
  await expectServiceDuring(
    Promise.all(
      sockets.map((socket, at) =>
        at % 2 === 0
          ? writeByteByByte(socket, `${post}Content-Length: 4000000\r\n\r\n${"x".repeat(1_500)}`)
          : Promise.all([write(socket, post + oneByteChunks), readToEnd(socket)]),
      ),
    ),
  );
});

test("answers from outside in one-byte chunks disturb nobody", async () => {
  const { relay, expectServiceDuring } = await startWithBystander();
  const peer = await startRawPeer((socket) => socket.end(`HTTP/1.1 200 OK\r\n${oneByteChunks}`));
  onTestFinished(peer.stop);
  const mallory = await relay.join("mallory", { from: attacker });
  await expectServiceDuring(Promise.all(times(16, () => mallory.ask(peer.address))));
});

test.each<[string, (socket: WebSocket) => void]>([
  ["ping frames", (socket) => socket.send(Buffer.from([5, 0, 0, 0, 0]))],
  ["WebSocket pings", (socket) => socket.ping()],
  ["one-byte fragments of a message", (socket) => socket.send(Buffer.from([3]), { fin: false })],
])("a flood of %s through a tunnel disturbs nobody", async (_, sendOne) => {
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

test("a flood of tunnels with new names disturbs nobody, and its open files are freed", async () => {
  const { relay, expectServiceDuring, openFiles } = await startWithBystander();
  const before = openFiles();
  const sockets = times(300, () => relay.connectRaw(attacker).socket);
  const openTunnels = async (): Promise<void> => {
    for (let at = 0; at < 60; at++) {
      sockets.push((await relay.shakeHands(`eve-${at}`, { from: attacker })).socket);
    }
  };
  await expectServiceDuring(openTunnels());
  for (const socket of sockets) socket.terminate();
  await until(async () => (await relay.metric("tunnels")) === 1);
  // The ports of naras that are away stay open for a while.
  await until(async () => openFiles() <= before + (await relay.metric("addresses")));
});

test("a flood of connections and requests to a nara does not keep its other callers out", async () => {
  const { alice, expectServiceDuring, openFiles } = await startWithBystander();
  const before = openFiles();
  const sockets = times(600, () => dial(alice.address, attacker));
  await expectServiceDuring(
    Promise.all(sockets.map((socket, at) => write(socket, at % 2 === 0 ? post : get.repeat(100)))),
  );
  for (const socket of sockets) socket.destroy();
  await until(() => openFiles() <= before);
});

test("large requests to a nara that reads nothing do not fill the memory", async () => {
  const { relay, expectServiceDuring } = await startWithBystander();
  const deaf = await relay.openRawTunnel("mallory", { from: attacker });
  deaf.socket.pause();
  const body = Buffer.alloc(4_000_000);
  const sockets = times(200, () => dial(deaf.address, attacker));
  for (const socket of sockets) {
    socket.write(`${post}Content-Length: ${body.length}\r\n\r\n`);
    socket.write(body);
  }
  await expectServiceDuring(
    untilStalled(() => sockets.reduce((sum, socket) => sum + socket.writableLength, 0)),
  );
  for (const socket of sockets) socket.destroy();
});

test("a call and its half-sent answer count as memory, and end when its caller leaves", async () => {
  const { relay } = await startWithBystander();
  const deaf = await relay.openRawTunnel("mallory", { from: attacker });
  const caller = await relay.openRawTunnel("eve", { from: attacker });
  const requests = () => deaf.frames.filter(({ type }) => type === "request");
  const head = { method: "POST", authority: deaf.address, target: "/dm", fields: [] };
  const chunk = (id: number) => ({ type: "chunk", id, body: Buffer.alloc(16_000) }) as const;
  caller.say(requestFrame(1, head, Buffer.alloc(0), 160_000), ...times(10, () => chunk(1)));
  const { id } = await until(() => requests()[0]);
  const ok = { status: 200, fields: [] };
  deaf.say({ type: "response", id, head: ok, body: Buffer.alloc(0), chunkedBytes: 1_000_000 });
  deaf.say(...times(10, () => chunk(id)));
  await until(() => deaf.frames.filter(({ type }) => type === "ack").length === 10);
  const held = await relay.metric("held_bytes");
  expect(held).toBeGreaterThan(2 * 160_000);

  const sockets = times(10, () => dial(deaf.address, attacker));
  for (const socket of sockets) socket.write(get);
  await until(() => requests().length === 11);
  expect(await relay.metric("held_bytes")).toBeGreaterThan(held + 160_000);
  for (const socket of sockets) socket.destroy();
  caller.say({ type: "cancel", id: 1, reason: "gone" });
  await until(() => deaf.frames.filter(({ type }) => type === "cancel").length === 11);
  await until(async () => (await relay.metric("held_bytes")) < 1000);
});

test("calls that pile up at a slow nara are refused before their source loses a tunnel", async () => {
  const relay = await startRelay(["--mesh-ports", "off", "--plaza-tcp", "off"]);
  onTestFinished(relay.stop);
  const from = "127.1.0.1";
  const slow = await relay.openRawTunnel("slow", { from: "127.1.0.2" });
  const head = { method: "GET", authority: slow.address, target: "/ping", fields: [] };
  const callers = [];
  for (let at = 0; at < 70; at++) callers.push(await relay.openRawTunnel(`kid-${at}`, { from }));
  for (const { say } of callers) say(...times(64, (at) => requestFrame(2 * at + 1, head)));
  const frames = [slow, ...callers].map((one) => one.frames);
  await until(() => frames.flat().length >= 70 * 64);
  expect(frames.flat().some(({ type }) => type === "cancel")).toBe(true);
  expect(await relay.metric("held_bytes")).toBeLessThan(70 * 1024 * 1024);
  expect(await relay.metric("tunnels")).toBe(71);
});

test("calls to a nara elsewhere count as connections of the caller, not of that nara", async () => {
  const { relay } = await startWithBystander();
  const peer = await startRawPeer(() => {});
  onTestFinished(peer.stop);
  const mallory = await relay.openRawTunnel("mallory", { from: attacker });
  const head = { method: "GET", authority: peer.address, target: "/coordinates", fields: [] };
  // More than the connections of one source, in groups that a tunnel may have open.
  const isRefused = () => mallory.frames.some(({ type }) => type === "cancel");
  for (let sent = 0; !isRefused(); sent += 60) {
    const ids = times(60, (at) => 2 * (sent + at) + 1);
    mallory.say(...ids.map((id) => requestFrame(id, head)));
    await until(() => peer.heard.length > sent + 60 || isRefused());
    for (const id of ids) mallory.say({ type: "cancel", id, reason: "gone" });
  }
  await until(() => relay.server.stderr().includes(attacker));
  expect((await call(relay.address, { from: "127.0.0.1" })).status).toBe(200);
});

test("half-sent requests do not fill the memory, and cost their sender no tunnel", async () => {
  const { relay, expectServiceDuring } = await startWithBystander();
  const mallory = await relay.openRawTunnel("mallory", { from: attacker });
  const head = { method: "POST", authority: mallory.address, target: "/dm", fields: [] };
  const count = (wanted: string) => mallory.frames.filter(({ type }) => type === wanted).length;
  const sendUntilRefused = async (): Promise<void> => {
    for (let sent = 0; count("cancel") === 0; sent++) {
      const id = 2 * sent + 1;
      const chunks = times(100, () => ({ type: "chunk", id, body: Buffer.alloc(32_000) }) as const);
      mallory.say(requestFrame(id, head, Buffer.alloc(0), 4_000_000), ...chunks);
      await until(() => count("ack") === 100 * (sent + 1));
    }
  };
  await expectServiceDuring(sendUntilRefused());
  expect(await relay.metric("held_bytes")).toBeLessThan(70 * 1024 * 1024);
  mallory.socket.terminate();
  await until(async () => (await relay.metric("held_bytes")) < 1000);
});

test("callers that read nothing do not fill the memory, and cost the nara nothing", async () => {
  const { relay, expectServiceDuring } = await startWithBystander();
  const answer = { status: 200, headers: new Map(), body: new Uint8Array(12_000_000) };
  const bob = await relay.join("bob", { handler: async () => answer });
  const sockets = times(16, () => dial(bob.address, attacker).pause());
  await Promise.all(sockets.map((socket) => write(socket, get)));
  await expectServiceDuring(until(() => relay.server.stderr().includes(attacker)));
  await until(async () => (await relay.metric("streams")) === 0);
  expect(await relay.metric("held_bytes")).toBeLessThan(limits.source.memoryBytes);
  expect((await call(bob.address, { from: "127.0.0.2" })).bytes).toHaveLength(answer.body.length);
  for (const socket of sockets) socket.destroy();
  await until(async () => (await relay.metric("held_bytes")) < 1000);
});

test.each(["tunnels", "other servers"])(
  "one caller cannot fill the memory through many %s",
  async (senders) => {
    const relay = await startRelay(["--allow-egress", "127.0.0.0/8"]);
    onTestFinished(relay.stop);
    const chunk = Buffer.alloc(32_000);
    /** Each sender has its own IP address, and stops after 15 MB of its response. */
    const startTunnel = async (from: string): Promise<string> => {
      const { address, socket, frames, say } = await relay.openRawTunnel(`at-${from.slice(-2)}`, {
        from,
      });
      socket.once("message", () => {
        const id = frames[0]?.id ?? 0;
        const head = { status: 200, fields: [] };
        say({ type: "response", id, head, body: Buffer.alloc(0), chunkedBytes: 16_000_000 });
        say(...times(470, () => ({ type: "chunk", id, body: chunk }) as const));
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
    const addresses = await Promise.all(times(12, (at) => start(`127.2.0.${10 + at}`)));
    const mallory = await relay.openRawTunnel("mallory", { from: attacker });
    for (const [at, authority] of addresses.entries())
      mallory.say(
        requestFrame(2 * at + 1, { method: "GET", authority, target: "/coordinates", fields: [] }),
      );
    const refusal = await until(() => mallory.frames.find(({ type }) => type === "cancel"));
    expect(refusal).toMatchObject({ reason: "busy" });
    expect(await relay.metric("held_bytes")).toBeLessThan(1.6 * limits.source.memoryBytes);
    expect(await relay.metric("tunnels")).toBe(senders === "tunnels" ? 13 : 1);
  },
);

test("an answer above the limit is not read", async () => {
  const { relay, expectService } = await startWithBystander();
  const answer = { status: 200, headers: new Map(), body: new Uint8Array(128_000_000) };
  const { address } = await relay.join("mallory", { from: attacker, handler: async () => answer });
  expect(await call(address)).toMatchObject({ status: 502, text: "no answer: too large\n" });
  await expectService();
});

test("an endless answer to a nara that reads nothing is not read, and ends with the tunnel", async () => {
  const { relay, expectServiceDuring } = await startWithBystander();
  let written = 0;
  const peer = await startRawPeer(async (socket) => {
    socket.write("HTTP/1.1 200 OK\r\n\r\n");
    for (; socket.writable; written += 65_536) await write(socket, Buffer.alloc(65_536));
  });
  onTestFinished(peer.stop);
  const mallory = await relay.openRawTunnel("mallory", { from: attacker });
  const head = { method: "GET", authority: peer.address, target: "/coordinates", fields: [] };
  mallory.say(requestFrame(1, head));
  await until(() => written > 0);
  await expectServiceDuring(untilStalled(() => written));
  // Most of these bytes are in the buffers of the kernel.
  expect(written).toBeLessThan(64 * 1024 * 1024);
  mallory.socket.terminate();
  await until(() => peer.sockets.size === 0);
});

test("an answer with a wrong length cannot add a second answer, and disturbs nobody", async () => {
  const { relay, expectService } = await startWithBystander();
  const mallory = await relay.openRawTunnel("mallory", { from: attacker });
  const bytes = Buffer.from("HTTP/1.1 200 OK\r\nContent-Type: text/html\r\n\r\n<script>");
  for (const length of ["0", "1", "999", "-1", "1, 2"]) {
    mallory.frames.length = 0;
    const calling = call(mallory.address);
    const { id } = await until(() => mallory.frames.find(({ type }) => type === "request"));
    const head = { status: 200, fields: [["content-length", length] as const] };
    mallory.say({ type: "response", id, head, body: bytes, chunkedBytes: 0 });
    const { headers, text } = await calling;
    expect([headers["content-length"], text], length).toEqual([`${bytes.length}`, `${bytes}`]);
  }
  await expectService();
});

/** Resolves when a number has not changed for twenty checks. */
async function untilStalled(read: () => number | Promise<number>): Promise<void> {
  const values: number[] = [];
  await until(async () => {
    values.push(await read());
    return values.at(-1) === values.at(-20);
  });
}
