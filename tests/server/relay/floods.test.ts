/**
 * Tests denial-of-service resistance at the HTTP port and the plaza (promise 4 of
 * docs/explanation/threat-model.md): while one client IP floods the server, others are served.
 */

import { readdirSync } from "node:fs";
import type { Socket } from "node:net";
import { join } from "node:path";
import { expect, test } from "vitest";
import { seededBytes } from "../../support/seeds/seeded-process.ts";
import { expectBoundedMemory, expectPage } from "../support/bystander.ts";
import { apiPortsOf, serverForFile } from "../support/fixtures.ts";
import {
  chatTopic,
  connectBytes,
  joinPlaza,
  publishBytes,
  subscribeBytes,
} from "../support/plaza-client.ts";
import { buildFolder } from "../support/server.ts";
import {
  getText,
  rawSocket,
  textUntilClosed,
  upgradeText,
  writeBytewise,
} from "../support/web-client.ts";

const proxy = "127.3.0.1";
const server = await serverForFile(`--residents 1 --api 0 --trust-proxy ${proxy}`, {
  nodeOptions: ["--max-old-space-size=256"],
});
const ports = { page: server.port, tcp: server.mqttPort, api: apiPortsOf(server)[0] ?? 0 };
const bystanders = await Promise.all(
  ["/mqtt", "tcp", "/mqtt/blog.example"].map((at) =>
    joinPlaza(server, "alice", { at, from: "127.2.0.1", filter: "nara/#" }),
  ),
);
const script = `/assets/${readdirSync(join(buildFolder, "page/assets")).find((name) => /^index-.*js$/.test(name))}`;

type Chunk = string | Buffer;
const bytesOf = (...chunks: Chunk[]): Buffer =>
  Buffer.concat(chunks.map((chunk) => Buffer.from(chunk)));
const repeated = (count: number, chunk: Chunk): Buffer =>
  Buffer.alloc(count * Buffer.byteLength(chunk), chunk);

/**
 * Builds a WebSocket frame of less than 64 KB. The mask is zero, so the content needs no masking.
 */
function frame(content: Buffer, firstByte = 0x82): Buffer {
  const { length } = content;
  const size = length < 126 ? [0x80 | length] : [0xfe, length >> 8, length & 0xff];
  return bytesOf(Buffer.from([firstByte, ...size, 0, 0, 0, 0]), content);
}

const overTcp = connectBytes("mallory");
const overWebSocket = bytesOf(upgradeText("/mqtt"), frame(overTcp));
const inVillage = bytesOf(upgradeText("/mqtt/blog.example"), frame(overTcp));
const ping = Buffer.from([0xc0, 0]);
const small = publishBytes(chatTopic, "x");
const large = publishBytes(chatTopic, "x".repeat(60_000));
const listen = subscribeBytes("nara/#");
const upload = (index: number): string =>
  `PUT /rendezvous/${String(index).padStart(64, "0")} HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 1024\r\n\r\n`;

/**
 * Each flood has a description, a port, a number of connections and the bytes to send on each. The
 * attacker never reads responses, and keeps its side open when the server closes.
 */
const floods: [string, keyof typeof ports, number, (index: number) => Chunk][] = [
  ["nothing", "page", 1500, () => ""],
  ["nothing", "tcp", 600, () => ""],
  ["half a request head", "page", 300, () => getText("/").slice(0, -2)],
  ["half an upload", "page", 80, (index) => bytesOf(upload(index), Buffer.alloc(500))],
  ["garbage", "page", 100, () => seededBytes(20_000)],
  ["garbage", "tcp", 100, () => bytesOf(overTcp, seededBytes(20_000))],
  ["garbage", "api", 100, () => seededBytes(20_000)],
  ["garbage as frames", "page", 100, () => bytesOf(overWebSocket, seededBytes(20_000))],
  ["garbage in frames", "page", 100, () => bytesOf(overWebSocket, frame(seededBytes(20_000)))],
  ["CONNECT requests", "page", 100, () => "CONNECT 127.0.0.1:22 HTTP/1.1\r\nHost: a\r\n\r\n"],
  ["rejected upgrades", "page", 300, () => upgradeText("/nothing")],
  ["requests for a large file", "page", 300, () => getText(script)],
  ["pipelined requests for a large file", "page", 20, () => repeated(5000, getText(script))],
  ["pipelined requests", "api", 20, () => repeated(5000, getText("/api.json"))],
  ["requests for new previews", "page", 300, (index) => getText(`/nara/name-${index}`)],
  ["requests for cards", "page", 300, (index) => getText(`/card/name-${index}.svg`)],
  ["requests for news", "page", 300, (index) => getText(`/embed/name-${index}/news`)],
  ["requests behind a stream", "api", 50, () => repeated(100, getText("/events"))],
  ["a CONNECT", "page", 600, () => overWebSocket],
  ["WebSocket pings", "page", 10, () => bytesOf(overWebSocket, repeated(2e5, frame(ping, 0x89)))],
  [
    "empty fragments",
    "page",
    10,
    () => bytesOf(overWebSocket, frame(ping, 0x02), repeated(2e5, frame(Buffer.alloc(0), 0))),
  ],
  [
    "a frame of 1 GB",
    "page",
    10,
    () => bytesOf(overWebSocket, Buffer.from("82ff0000000040000000", "hex"), Buffer.alloc(4e6)),
  ],
  ["MQTT pings", "tcp", 10, () => bytesOf(overTcp, repeated(5e5, ping))],
  ["subscriptions", "tcp", 10, () => bytesOf(overTcp, repeated(5e4, listen))],
  ["half a packet", "tcp", 200, () => bytesOf(overTcp, large.subarray(0, -1))],
  ["small messages", "tcp", 20, () => bytesOf(overTcp, listen, repeated(2e4, small))],
  ["large messages", "tcp", 20, () => bytesOf(overTcp, listen, repeated(50, large))],
  ["messages to a village", "page", 10, () => bytesOf(inVillage, repeated(2e4, frame(small)))],
];

let attackers = 0;
const newAttacker = (): string => `127.9.${++attackers}.1`;

/**
 * @param request the options of the legitimate client's requests, such as its address and headers.
 */
async function expectOthersAreServed(request = {}): Promise<void> {
  for (let round = 0; round < 3; round++) {
    await expectPage(server, { from: "127.2.0.2", ...request });
    await Promise.all(bystanders.map((client) => client.ping()));
  }
  (await joinPlaza(server, "newcomer", { from: "127.2.0.2", ...request })).terminate();
  expectBoundedMemory(server);
}

/** Opens connections in small batches, so that the listen backlog does not overflow. */
async function flood(port: number, from: string, count: number, bytes: (index: number) => Chunk) {
  const sockets: Socket[] = [];
  while (sockets.length < count) {
    const group = Array.from({ length: Math.min(50, count - sockets.length) }, () =>
      rawSocket(port, from, true),
    );
    await Promise.all(
      group.map(
        (socket) => new Promise((next) => socket.once("connect", next).once("close", next)),
      ),
    );
    for (const socket of group) socket.write(bytes(sockets.push(socket)));
    await bystanders[0]?.ping();
  }
  return () => {
    for (const socket of sockets) socket.destroy();
  };
}

test.each(floods)(
  "others are served while one client IP sends %s to the %s port on %i connections",
  async (_, port, count, bytes) => {
    const stop = await flood(ports[port], newAttacker(), count, bytes);
    await expectOthersAreServed().finally(stop);
  },
);

test.each([
  ["a request head", "page", bytesOf(getText("/", `X: ${"x".repeat(1000)}\r\n`))],
  ["an upload", "page", bytesOf(upload(999), Buffer.alloc(1000))],
  ["a frame", "page", bytesOf(overWebSocket, frame(large).subarray(0, 1000))],
  ["a packet", "tcp", bytesOf(overTcp, large.subarray(0, 1000))],
] as const)("others are served while %s arrives byte by byte", async (_, port, bytes) => {
  const from = newAttacker();
  const sockets = Array.from({ length: 5 }, () => rawSocket(ports[port], from));
  await Promise.all([
    ...sockets.map((socket) => writeBytewise(socket, bytes)),
    expectOthersAreServed(),
  ]);
  await expectOthersAreServed();
  for (const socket of sockets) socket.destroy();
});

test.each([
  ["without a Host", "GET / HTTP/1.1\r\n\r\n"],
  ["with an unknown Expect", getText("/", "Expect: x\r\n")],
])("requests %s cannot pile up behind a stream", async (_, request) => {
  const socket = rawSocket(ports.api, newAttacker());
  socket.write(bytesOf(getText("/events"), repeated(100, request)));
  await textUntilClosed(socket);
});

test("a request that arrives byte by byte is served", async () => {
  const socket = rawSocket(server.port, newAttacker());
  const response = textUntilClosed(socket);
  await writeBytewise(socket, bytesOf(getText("/healthz", "Connection: close\r\n")));
  expect(await response).toMatch(/^HTTP\/1.1 200/);
});

test("a connection reset at any moment does not crash the process", async () => {
  const from = newAttacker();
  const starts = [getText(script), upgradeText("/nothing"), upgradeText("/tunnel"), overWebSocket];
  for (const start of [...starts, upload(998), getText("/embed/alice/news")]) {
    for (const moment of ["connect", "data"]) {
      const socket = rawSocket(server.port, from);
      socket.write(start);
      if (moment === "data" && start === upload(998)) socket.end();
      socket.once(moment, () =>
        socket.writableEnded ? socket.destroy() : socket.resetAndDestroy(),
      );
      await textUntilClosed(socket);
    }
  }
  await expectOthersAreServed();
});

test("behind a trusted proxy, a client cannot exhaust another's limits by spoofing X-Forwarded-For", async () => {
  const forged = "X-Forwarded-For: 198.51.100.1, 203.0.113.66\r\n";
  const upgrade = upgradeText("/mqtt").replace(/\r\n$/, `${forged}\r\n`);
  const stop = await flood(server.port, proxy, 1500, () => bytesOf(upgrade, frame(overTcp)));
  const visitor = { from: proxy, headers: { "x-forwarded-for": "198.51.100.1" } };
  await expectOthersAreServed(visitor).finally(stop);
});

test("a client that is not a trusted proxy cannot exhaust another's limits by spoofing X-Forwarded-For", async () => {
  const upgrade = upgradeText("/mqtt").replace(/\r\n$/, "X-Forwarded-For: 127.2.0.2\r\n\r\n");
  const stop = await flood(server.port, newAttacker(), 1500, () =>
    bytesOf(upgrade, frame(overTcp)),
  );
  await expectOthersAreServed().finally(stop);
});
