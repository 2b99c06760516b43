import { once } from "node:events";
import type { IncomingMessage, Server, ServerResponse } from "node:http";
import { connect } from "node:net";
import { Hono } from "hono";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { WebSocket } from "ws";
import { usedBytes } from "../../../tests/support/used-bytes.ts";
import { maxMessagePieces } from "../../adapters/plaza/message-bounds.ts";
import { listen } from "../../adapters/plaza/test-broker.ts";
import { createEntryRules } from "../entry/entry-rules.ts";
import {
  maxUnansweredRequests,
  maxWebSocketMessageBytes,
  readingMsPerTurn,
  requestsPerTurn,
} from "../limits.ts";
import { sendRaw, statusOf, waitUntil } from "../relay/testing.ts";
import { createWebServer } from "./web-server.ts";

let server: Server;
let port: number;
beforeEach(async () => {
  const pages = new Hono().get("/never", () => new Promise<Response>(() => {}));
  server = createWebServer({ pages, entries: createEntryRules(), admit: () => {} });
  port = await listen(server);
});
afterEach(() => {
  server.close();
  server.closeAllConnections();
});

test("a refused upgrade is closed, although the other end never closes", async () => {
  const upgrade = (path: string, key: string): string =>
    `GET ${path} HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n` +
    `Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: ${key}\r\n\r\n`;
  const heard = ["/elsewhere", "/mqtt"].map(async (path) => {
    const socket = connect({ port, host: "127.0.0.1", allowHalfOpen: true });
    socket.on("error", () => {});
    socket.write(upgrade(path, "no key"));
    const [answer] = (await once(socket, "data")) as [Buffer];
    return answer.toString().slice(9, 12);
  });
  expect(await Promise.all(heard)).toEqual(["404", "400"]);
  const count = () => new Promise<number>((resolve) => server.getConnections((_, n) => resolve(n)));
  while ((await count()) > 0) await new Promise(setImmediate);
});

test("a source with too many requests is disconnected, also when it only asks for /healthz", async () => {
  const entries = { ...createEntryRules(), limitRequests: () => () => false };
  const busy = createWebServer({ pages: new Hono(), entries, admit: () => {} });
  const address = `127.0.0.1:${await listen(busy)}`;
  for (const path of ["/", "/healthz"]) {
    const answer = await sendRaw(address, `GET ${path} HTTP/1.1\r\nHost: a\r\n\r\n`);
    expect([path, statusOf(answer)]).toEqual([path, "429"]);
  }
  // The adapter of Hono refuses this request itself.
  expect(statusOf(await sendRaw(address, "GET /\\ HTTP/1.1\r\nHost: a\r\n\r\n"))).toBe("429");
  busy.close();
});

test("hosts that take long to parse end the connection before anything parses them", async () => {
  let requests = 0;
  server.on("request", () => requests++);
  const slowHost = encodeURIComponent("一丁丂七".repeat(400));
  for (const head of [
    `GET / HTTP/1.1\r\nHost: ${slowHost}`,
    `GET / HTTP/1.1\r\nHost: ${slowHost.slice(0, 90)}`,
    `GET / HTTP/1.1\r\nHost: xn--${"a".repeat(10_000)}`,
    `GET http://${slowHost}/ HTTP/1.1\r\nHost: localhost`,
  ]) {
    const answer = await sendRaw(`127.0.0.1:${port}`, `${head}\r\nConnection: close\r\n\r\n`);
    expect(statusOf(answer)).toBe("400");
  }
  expect(requests).toBe(0);
});

test("long targets are refused, and those with broken escapes earlier, because they take long to decode", async () => {
  for (const [target, status] of [
    [`/?${"a".repeat(4_000)}`, "404"],
    ["/?q=100%", "404"],
    [`/?${"a".repeat(4_100)}`, "414"],
    [`/${"%ffx".repeat(100)}`, "414"],
  ]) {
    const request = `GET ${target} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n`;
    expect(statusOf(await sendRaw(`127.0.0.1:${port}`, request))).toBe(status);
  }
});

test("empty lines after a request do not keep a connection open", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const requested = once(server, "request");
  const caller = connect(port, "127.0.0.1").resume();
  caller.write("GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n");
  const [{ socket }, answer] = (await requested) as [IncomingMessage, ServerResponse];
  await waitUntil(() => answer.destroyed);
  caller.write("\r\n");
  vi.advanceTimersByTime(server.keepAliveTimeout);
  expect(socket.destroyed).toBe(false);
  vi.advanceTimersByTime(server.headersTimeout);
  expect(socket.destroyed).toBe(true);
  caller.destroy();
});

test("many requests of one source at the same moment are answered in several turns", async () => {
  let turn = 0;
  const turnsOfAnswers: number[] = [];
  const pages = new Hono().get("/", ({ text }) => {
    turnsOfAnswers.push(turn);
    setImmediate(() => turn++);
    return text("");
  });
  const busy = createWebServer({ pages, entries: createEntryRules(), admit: () => {} });
  onTestFinished(() => {
    busy.close();
    busy.closeAllConnections();
  });
  let accepted = 0;
  busy.on("connection", () => accepted++);
  const busyPort = await listen(busy);
  const callers = Array.from({ length: 40 }, () => connect(busyPort, "127.0.0.1"));
  await waitUntil(() => accepted === callers.length);
  await Promise.all(callers.map((caller) => caller.connecting && once(caller, "connect")));
  for (const caller of callers) caller.write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n");
  await Promise.all(callers.map((caller) => once(caller, "data")));
  for (const caller of callers) caller.destroy();
  // The first two parts begin before the counter of this test has advanced.
  expect(new Set(turnsOfAnswers).size).toBeGreaterThanOrEqual(callers.length / requestsPerTurn - 1);
});

test("pages of other websites may show pictures of naras", async () => {
  const picture = await fetch(`http://127.0.0.1:${port}/card/alice.png`, {
    headers: { "sec-fetch-site": "cross-site", "sec-fetch-dest": "image" },
  });
  expect(picture.status).toBe(404);
  expect(picture.headers.get("content-type")).toBe("image/png");
  expect(picture.headers.get("cross-origin-resource-policy")).toBe("cross-origin");
});

test("a request cannot name another host in its first line, which link previews would then show", async () => {
  for (const target of ["http://evil.example/", "/"]) {
    const request = `GET ${target} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n`;
    const answer = await sendRaw(`127.0.0.1:${port}`, request);
    expect([target, statusOf(answer)]).toEqual([target, target === "/" ? "404" : "400"]);
  }
});

test("answers that wait behind another one end when their connection closes", async () => {
  const answers: ServerResponse[] = [];
  server.on("request", (_, answer) => answers.push(answer));
  const caller = connect(port, "127.0.0.1");
  caller.write("GET /never HTTP/1.1\r\nHost: localhost\r\n\r\n".repeat(maxUnansweredRequests));
  await waitUntil(() => answers.length === maxUnansweredRequests);
  const closed = answers.map((answer) => once(answer, "close"));
  caller.resetAndDestroy();
  await Promise.all(closed);
});

test("no request is accepted behind a stream of news, because its answer would wait for ever", async () => {
  const caller = connect(port, "127.0.0.1").resume();
  caller.write("GET /embed/alice/news HTTP/1.1\r\nHost: localhost\r\n\r\n");
  await once(caller, "data");
  caller.write("GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n");
  await once(caller, "close");
});

test("a flood of empty WebSocket messages, pongs or fragments ends the connection", async () => {
  // First bytes of frames, RFC 6455 §5.2.
  const [text, pong, fragments] = [0x81, 0x8a, [0x01, ...Array(998).fill(0), 0x80]];
  for (const firstBytes of [[text], [pong], fragments]) {
    const socket = new WebSocket(`ws://127.0.0.1:${port}/mqtt`, ["mqtt"]);
    const opened = once(socket, "open");
    const [{ socket: connection }] = (await once(socket, "upgrade")) as [IncomingMessage];
    await opened;
    const frames = Buffer.concat(firstBytes.map((byte) => Buffer.from([byte, 0x80, 0, 0, 0, 0])));
    for (let sent = 0; sent < 30_000; sent += firstBytes.length) connection.write(frames);
    const [code, reason] = (await once(socket, "close")) as [number, Buffer];
    expect(`${code} ${reason}`).toBe("1008 too many frames");
  }
});

test("WebSockets of one source whose messages take long are read in different turns", async () => {
  let turn = 0;
  const readInTurns: number[] = [];
  const slow = createWebServer({
    pages: new Hono(),
    entries: createEntryRules(),
    admit: ({ stream }) =>
      stream.on("data", () => {
        readInTurns.push(turn);
        setImmediate(() => turn++);
        const endMs = performance.now() + readingMsPerTurn;
        while (performance.now() <= endMs);
      }),
  });
  onTestFinished(() => void slow.close());
  const url = `ws://127.0.0.1:${await listen(slow)}/mqtt`;
  const sockets = Array.from({ length: 3 }, () => new WebSocket(url, ["mqtt"]));
  await Promise.all(sockets.map((socket) => once(socket, "open")));
  for (const socket of sockets) socket.send(Buffer.from("x"));
  await waitUntil(() => readInTurns.length === sockets.length);
  for (const socket of sockets) socket.terminate();
  expect(readInTurns.at(-1)).toBeGreaterThan(0);
});

test("a WebSocket message in pieces of one byte ends the connection", async () => {
  const socket = new WebSocket(`ws://127.0.0.1:${port}/mqtt`, ["mqtt"]);
  await once(socket, "open");
  for (let count = 0; count <= maxMessagePieces(maxWebSocketMessageBytes); count++) {
    socket.send("x", { fin: false });
  }
  const [code] = (await once(socket, "close")) as [number];
  expect(code).toBe(1008);
});

test("a parcel can be left and fetched over HTTP, but not left by another website", async () => {
  const url = `http://127.0.0.1:${port}/moving/${"0".repeat(32)}`;
  const leave = (origin: string): Promise<Response> =>
    fetch(url, { method: "PUT", body: "a nara", headers: { origin } });
  expect((await leave("https://elsewhere.example")).status).toBe(403);
  expect((await leave(`http://127.0.0.1:${port}`)).status).toBe(201);
  expect(await (await fetch(url)).text()).toBe("a nara");
  expect((await fetch(url)).status).toBe(204);
});

test("frames without an origin can load what is for embeds, and nothing else", async () => {
  const statusAt = async (path: string): Promise<number> => {
    const url = `http://127.0.0.1:${port}${path}`;
    const answer = await fetch(url, { headers: { origin: "null" } });
    await answer.body?.cancel();
    return answer.status;
  };
  expect(await statusAt("/embed/alice/news")).toBe(200);
  // There are no files in this test.
  expect(await statusAt("/embed-frame.js")).toBe(404);
  expect(await statusAt("/")).toBe(403);
});

test("a path that only begins like one for embeds is closed to other websites", async () => {
  for (const path of ["/embed/../moving/abc", "/embed/%2e%2e/metrics"]) {
    const caller = connect(port, "127.0.0.1");
    caller.write(`GET ${path} HTTP/1.1\r\nHost: localhost\r\nOrigin: http://evil.example\r\n\r\n`);
    expect(String(await once(caller, "data"))).toMatch(/^HTTP\/1.1 403 /);
    caller.destroy();
  }
});

test("the name of a village does not keep the whole address of its request in memory", async () => {
  const names: string[] = [];
  const villages = createWebServer({
    pages: new Hono(),
    entries: createEntryRules(),
    admit: (_, village) => void names.push(village),
  });
  onTestFinished(() => void villages.close());
  const url = `ws://127.0.0.1:${await listen(villages)}/mqtt/long-name.example?${"x".repeat(4_000)}`;
  const visit = async (): Promise<void> => {
    const socket = new WebSocket(url, ["mqtt"]);
    await once(socket, "open");
    socket.terminate();
    await once(socket, "close");
  };
  await visit();
  const before = await usedBytes();
  for (let count = 0; count < 750; count++) await visit();
  expect((await usedBytes()) - before).toBeLessThan(1_500_000);
  expect(new Set(names)).toEqual(new Set(["long-name.example"]));
});
