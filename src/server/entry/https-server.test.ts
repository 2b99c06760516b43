import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import type { Server } from "node:https";
import { connect as connectTcp, type Socket } from "node:net";
import { join } from "node:path";
import { connect, type TLSSocket } from "node:tls";
import { Hono } from "hono";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { listen } from "../../adapters/plaza/test-broker.ts";
import type { LogLine } from "../../nara/base/ports.ts";
import {
  certificateReadEveryMs,
  maxUnansweredRequests,
  maxUnfinishedHandshakes,
  readAheadOfPausedBytes,
  smallPieces,
} from "../limits.ts";
import { createTestPage } from "../testing.ts";
import { createStaticPages } from "../web/static-pages.ts";
import { createWebServer } from "../web/web-server.ts";
import { readCertificate, renewCertificate } from "./certificate.ts";
import { resetConnection } from "./end-connection.ts";
import { createEntryRules } from "./entry-rules.ts";
import { writeTestCertificate } from "./test-certificate.ts";

/** Larger than what the system buffers for a connection. */
const largeFileBytes = 16 * 1024 * 1024;
let page: ReturnType<typeof createTestPage>;
let server: Server;
let port: number;
let counted: string[];
let lines: LogLine[];
beforeEach(async () => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval", "setTimeout", "clearTimeout"] });
  page = createTestPage();
  counted = [];
  lines = [];
  const certificate = readCertificate(writeTestCertificate(page.folder));
  if (!certificate.ok) throw new Error(certificate.refusal);
  writeFileSync(join(page.folder, "large.png"), Buffer.alloc(largeFileBytes));
  const pages = createStaticPages(page.folder);
  if (!pages.ok) throw new Error(pages.refusal);
  server = createWebServer({
    pages: new Hono().get("/never", () => new Promise<Response>(() => {})).route("/", pages.value),
    entries: createEntryRules({ count: (reason) => void counted.push(reason) }),
    certificate: certificate.value,
    admit: () => {},
  }) as Server;
  renewCertificate(server, certificate.value, (line) => void lines.push(line));
  port = await listen(server);
});
afterEach(async () => {
  if (server.listening) await stop();
  page.remove();
  vi.useRealTimers();
});

async function stop(): Promise<void> {
  const closed = once(server, "close");
  server.close();
  server.closeAllConnections();
  await closed;
}
async function openClient(localAddress = "127.0.0.1"): Promise<TLSSocket> {
  const socket = connectTcp({ port, host: "127.0.0.1", localAddress });
  const client = connect({ socket, rejectUnauthorized: false });
  client.on("error", () => {});
  await once(client, "secureConnect");
  return client;
}

test("a TLS connection can be reset, so that the system forgets what its client has not read", async () => {
  const accepted = once(server, "secureConnection");
  const client = await openClient();
  const [connection] = await accepted;
  const ended = Promise.all([once(client, "error"), once(connection, "close")]);
  resetConnection(connection);
  const [[error]] = await ended;
  expect(error).toMatchObject({ code: "ECONNRESET" });
});

test("the limits of requests and of unread bytes apply to TLS connections", async () => {
  const accepted = once(server, "secureConnection") as Promise<[TLSSocket]>;
  const client = await openClient();
  const [connection] = await accepted;
  expect(connection.readableHighWaterMark).toBe(readAheadOfPausedBytes);
  const request = "GET /never HTTP/1.1\r\nHost: localhost\r\n\r\n";
  client.write(request.repeat(maxUnansweredRequests + 1));
  await once(client, "close");
  expect(counted).toEqual(["too many requests at once"]);
});

test("an address that opens too many new connections is refused before the TLS handshake", async () => {
  const limits = { maxClients: 9, maxClientsPerAddress: 9 };
  const newPerAddress = { perSecond: 0.001, burst: 1 };
  createEntryRules({ count: (reason) => void counted.push(reason) }).limitConnections(
    { ...limits, newPerAddress },
    "too many connections",
  )(server);
  (await openClient()).destroy();
  const refused = connect({ port, host: "127.0.0.1", rejectUnauthorized: false });
  await expect(once(refused, "secureConnect")).rejects.toThrow("disconnected before secure TLS");
  expect(counted).toEqual(["too many connections from one source"]);
});

test("the server begins a few TLS handshakes of one source, and the next one when one of them ends", async () => {
  // Connections with a finished handshake do not count.
  const clients: Socket[] = [];
  for (let count = 0; count < maxUnfinishedHandshakes; count++) clients.push(await openClient());
  const idle: Socket[] = [];
  for (let count = 0; count < maxUnfinishedHandshakes; count++) {
    const accepted = once(server, "connection");
    idle.push(connectTcp(port, "127.0.0.1"));
    await accepted;
  }
  let isNextSecure = false;
  const accepted = once(server, "connection");
  const next = openClient().finally(() => {
    isNextSecure = true;
  });
  await accepted;
  clients.push(await openClient("127.0.0.2"));
  expect(isNextSecure).toBe(false);
  idle[0]?.destroy();
  clients.push(await next);
  for (const client of [...clients, ...idle]) client.destroy();
});

test("a client cannot begin another TLS handshake in the same connection", async () => {
  const renegotiate = async (): Promise<void> => {
    const socket = connectTcp(port, "127.0.0.1");
    const client = connect({ socket, rejectUnauthorized: false, maxVersion: "TLSv1.2" });
    await once(client, "secureConnect");
    await new Promise<void>((resolve, reject) => {
      client.once("error", reject);
      client.renegotiate({ rejectUnauthorized: false }, (error) =>
        error === null ? resolve() : reject(error),
      );
    }).finally(() => client.destroy());
  };
  await expect(renegotiate()).rejects.toThrow("no renegotiation");
  writeTestCertificate(page.folder);
  vi.advanceTimersByTime(certificateReadEveryMs);
  expect(lines).toMatchObject([{ text: "the server uses its renewed certificate" }]);
  await expect(renegotiate()).rejects.toThrow("no renegotiation");
});

test("only a small part of a page waits for a client that does not read it", async () => {
  const accepted = once(server, "secureConnection") as Promise<[TLSSocket]>;
  const client = await openClient();
  const [connection] = await accepted;
  client.write("GET /large.png HTTP/1.1\r\nHost: localhost\r\n\r\n");
  await once(client, "readable");
  expect(connection.writableLength).toBeLessThan(64 * 1024);
  client.destroy();
});

test("the server stops although a client has not finished its TLS handshake", async () => {
  const accepted = once(server, "connection");
  const client = connectTcp(port, "127.0.0.1");
  client.on("error", () => {});
  await accepted;
  await stop();
});

test("a renewed certificate is used for new connections as soon as both files belong together", async () => {
  const certificateOf = async (): Promise<string> => {
    const client = await openClient();
    const { raw } = client.getPeerCertificate();
    client.destroy();
    return raw.toString("base64");
  };
  const before = await certificateOf();
  const files = writeTestCertificate(page.folder);
  const newKey = readFileSync(files.keyFile);
  writeFileSync(files.keyFile, "");
  vi.advanceTimersByTime(2 * certificateReadEveryMs);
  expect(await certificateOf()).toBe(before);
  expect(lines).toHaveLength(1);

  writeFileSync(files.keyFile, newKey);
  vi.advanceTimersByTime(certificateReadEveryMs);
  const now = await certificateOf();
  expect(readFileSync(files.certFile, "utf8")).toContain(now);
  expect(now).not.toBe(before);
});

test("a connection that sends a request in tiny TLS records is closed, also if nobody reads them", async () => {
  // On a slow machine, a deadline could close the connection instead. The other timers are fake.
  Object.assign(server, { headersTimeout: 0, requestTimeout: 0, keepAliveTimeout: 0, timeout: 0 });
  const head = (lines: string): string => `${lines}\r\nHost: localhost\r\n`;
  for (const start of [
    `${head("GET /healthz HTTP/1.1")}Content-Length: 99999999\r\n\r\n`,
    `${head("GET / HTTP/1.1")}X-Long: `,
    `${head("GET /elsewhere HTTP/1.1")}Connection: Upgrade\r\nUpgrade: websocket\r\n\r\n`,
  ]) {
    const accepted = once(server, "secureConnection");
    const socket = connectTcp({ port, host: "127.0.0.1", allowHalfOpen: true, noDelay: true });
    const client = connect({ socket, rejectUnauthorized: false }).on("error", () => {});
    const [connection] = (await accepted) as [TLSSocket];
    client.write(start);
    let sent = 0;
    for (; !connection.destroyed && sent < 10 * smallPieces.max; sent++) {
      await new Promise((resolve) => client.write("x", resolve));
      await new Promise(setImmediate);
    }
    expect(sent, start).toBeLessThan(2 * smallPieces.max);
    client.destroy();
  }
});

test("a connection may send any number of short requests", async () => {
  const client = await openClient();
  for (let sent = 0; sent < 2 * smallPieces.max; sent++) {
    client.write("GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n");
    const [answer] = await once(client, "data");
    expect(String(answer)).toMatch(/^HTTP\/1.1 200 OK/);
  }
  client.destroy();
});
