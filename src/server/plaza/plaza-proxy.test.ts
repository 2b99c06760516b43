import { once } from "node:events";
import { createServer, type Server } from "node:net";
import { afterEach, expect, test } from "vitest";
import { WebSocket } from "ws";
import { createWebSocketPlaza } from "../../adapters/plaza/mqtt-web-socket.ts";
import { plazaAcceptance } from "../../adapters/plaza/plaza-acceptance.ts";
import { parsePlazaUrl } from "../../adapters/plaza/plaza-url.ts";
import {
  desertedPort,
  listen,
  startMuteServer,
  startTestBroker,
  type TestBroker,
} from "../../adapters/plaza/test-broker.ts";
import type { LogLine, Plaza } from "../../nara/base/ports.ts";
import { createEntryRules } from "../entry/entry-rules.ts";
import { sourceOfAddress } from "../entry/sources.ts";
import { type PlazaClientLimits, plazaClientLimits } from "../limits.ts";
import { waitUntil } from "../relay/testing.ts";
import {
  connectPacket,
  createTestPage,
  openJoinedClient,
  openRawClient,
  packetBytes,
  publishPacket,
  subscribePacket,
  warningsTo,
} from "../testing.ts";
import { createStaticPages } from "../web/static-pages.ts";
import { createWebServer } from "../web/web-server.ts";
import { tcpClient } from "./client-connection.ts";
import { createPlazaProxy, type PlazaProxy } from "./plaza-proxy.ts";
import { createSharedLimits } from "./shared-limits.ts";

const secret = { user: "operator", password: "correct horse" };
const openSocket = (url: string, protocols: string[]): globalThis.WebSocket =>
  new WebSocket(url, protocols) as unknown as globalThis.WebSocket;

let cleanUps: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanUp of cleanUps.reverse()) await cleanUp();
  cleanUps = [];
});

interface OpenPipe {
  readonly pipe: PlazaProxy;
  readonly lines: LogLine[];
  /** Connects through a WebSocket, like a page. */
  readonly page: Plaza;
  /** For clients over plain TCP, with which a test can send any bytes. */
  readonly port: number;
  readonly webSocketUrl: string;
}

async function openPipe(
  url: string,
  credentials: { user?: string; password?: string } = secret,
  limits?: PlazaClientLimits,
): Promise<OpenPipe> {
  const parsed = parsePlazaUrl(url);
  if (!parsed.ok) throw new Error(parsed.refusal);
  const lines: LogLine[] = [];
  const made = createPlazaProxy({
    url: parsed.value,
    credentials,
    insecure: false,
    limits,
    sharedLimits: createSharedLimits(limits ?? plazaClientLimits, warningsTo(lines)),
  });
  if (!made.ok) throw new Error(made.refusal);
  const pipe = made.value;
  const raw = createServer((socket) => pipe.admit(tcpClient(socket, sourceOfAddress("127.0.0.1"))));
  const port = await listen(raw);
  const page = createTestPage();
  const pages = createStaticPages(page.folder);
  if (!pages.ok) throw new Error(pages.refusal);
  const web = createWebServer({
    pages: pages.value,
    entries: createEntryRules(),
    admit: pipe.admit,
  });
  const webSocketUrl = `ws://127.0.0.1:${await listen(web)}/mqtt`;
  cleanUps.push(
    page.remove,
    () => closed(raw),
    () => closed(web),
    () => pipe.stop(),
  );
  return {
    pipe,
    lines,
    port,
    webSocketUrl,
    page: createWebSocketPlaza({ url: webSocketUrl, openSocket }),
  };
}

async function broker(wanted?: typeof secret): Promise<TestBroker> {
  const started = await startTestBroker(wanted);
  cleanUps.push(started.stop);
  return started;
}

plazaAcceptance("a page behind the pipe", async () => {
  const upstream = await startTestBroker(secret);
  const deserted = createWebSocketPlaza({
    url: `ws://127.0.0.1:${desertedPort}/mqtt`,
    openSocket,
  });
  const { page } = await openPipe(upstream.tcpUrl);
  const { page: refusing } = await openPipe(upstream.tcpUrl, { user: "operator" });
  return {
    ...upstream,
    plaza: page,
    sharesNames: true,
    deserted,
    refusing,
  };
});

test("the proxy knows the names of its clients until they leave", async () => {
  const { pipe, port } = await openPipe((await broker(secret)).tcpUrl);
  const client = await openJoinedClient(port, "alice-1");
  client.send(publishPacket("nara/newspaper/alice", Buffer.from("{}")));
  await waitUntil(() => pipe.senderNames().length > 0);
  expect(pipe.senderNames()).toEqual(["alice"]);
  client.socket.destroy();
  await waitUntil(() => pipe.senderNames().length === 0);
});

test("the operator's credentials replace the page's, over TCP and over WebSocket", async () => {
  const upstream = await broker(secret);
  for (const url of [upstream.tcpUrl, upstream.webSocketUrl]) {
    const { port } = await openPipe(url);
    const client = await openRawClient(port);
    client.send(connectPacket({ username: "me", password: Buffer.from("mine") }));
    expect(await client.waitFor("connack")).toMatchObject({ returnCode: 0 });
  }
  expect(upstream.logins).toEqual([secret, secret]);
});

test("the credentials never appear in a page or in the log", async () => {
  const upstream = await broker(secret);
  const { port, lines, webSocketUrl } = await openPipe(upstream.tcpUrl);
  const received: Buffer[] = [];
  const socket = new WebSocket(webSocketUrl, ["mqtt"]);
  socket.on("message", (data) => received.push(data as Buffer));
  await once(socket, "open");
  const client = await openJoinedClient(port, "alice");
  client.socket.on("data", (chunk) => received.push(chunk));
  client.send(subscribePacket("nara/#"));
  client.send(publishPacket("nara/plaza/howdy"));
  await client.waitFor("publish");
  upstream.cut("alice");
  await client.closed;
  socket.terminate();
  const everything = Buffer.concat(received).toString("latin1") + JSON.stringify(lines);
  expect(everything).toContain("nara/plaza/howdy");
  expect(everything).not.toContain(secret.user);
  expect(everything).not.toContain(secret.password);
});

test("when the plaza is down, a page gets CONNACK 3 and the reason", async () => {
  const { webSocketUrl, page, lines } = await openPipe(`mqtt://127.0.0.1:${desertedPort}`);
  const socket = new WebSocket(webSocketUrl, ["mqtt"]);
  const messages: Buffer[] = [];
  socket.on("message", (data) => messages.push(data as Buffer));
  await once(socket, "open");
  socket.send(packetBytes(connectPacket({})));
  const [code, reason] = await once(socket, "close");
  expect(Buffer.concat(messages)).toEqual(Buffer.from([0x20, 2, 0, 3]));
  expect(code).toBe(4502);
  expect(String(reason)).toMatch(/^nobody answers at mqtt:\/\/127\.0\.0\.1:/);
  expect(await reasonAt(page)).toMatch(
    /^the server cannot reach its broker: nobody answers at mqtt:/,
  );
  expect(lines[0]?.text).toMatch(/^alice lost its connection to the broker: nobody answers/);
});

test("when the connection to the plaza is lost, a page is told so", async () => {
  const upstream = await broker(secret);
  const { page } = await openPipe(upstream.tcpUrl);
  let opened = (): void => {};
  const isOpen = new Promise<void>((resolve) => {
    opened = resolve;
  });
  const reason = reasonAt(page, opened);
  await isOpen;
  upstream.cut("alice");
  expect(await reason).toBe("the connection to the plaza was lost");
});

test("clients of a remote plaza must follow the same rules as at the server's own plaza", async () => {
  const upstream = await broker(secret);
  const { port, lines } = await openPipe(upstream.tcpUrl);
  const alice = await openJoinedClient(port, "alice");
  alice.send(subscribePacket("$SYS/#"));
  expect(await alice.waitFor("suback")).toMatchObject({ granted: [0x80] });
  alice.send(publishPacket("nara/plaza/howdy", "kept?", { retain: true }));
  alice.send(publishPacket("somewhere/else"));
  await alice.closed;
  expect(lines[0]?.text).toBe("cut off alice: published to a topic that is not nara's");
  expect(upstream.seen().map(({ topic }) => topic)).not.toContain("somewhere/else");
});

test("messages of a page are never retained", async () => {
  const upstream = await broker(secret);
  const { port } = await openPipe(upstream.tcpUrl);
  const alice = await openJoinedClient(port, "alice");
  alice.send(subscribePacket("nara/#"));
  alice.send(publishPacket("nara/plaza/howdy", "kept?", { retain: true }));
  await alice.waitFor("publish");
  expect(upstream.seen()).toMatchObject([{ topic: "nara/plaza/howdy", retain: false }]);
});

test("pages of other websites may not use the operator's connection to the plaza", async () => {
  const upstream = await broker(secret);
  const { webSocketUrl } = await openPipe(upstream.tcpUrl);
  const own = webSocketUrl.replace("ws:", "http:").replace("/mqtt", "");
  const foreign = new WebSocket(webSocketUrl, ["mqtt"], { origin: "https://evil.example" });
  const [code, reason] = await once(foreign, "close");
  expect([code, String(reason)]).toEqual([
    1008,
    "Pages from https://evil.example may not use this server without --origin, or --public-url if they are its own.",
  ]);
  const ownPage = new WebSocket(webSocketUrl, ["mqtt"], { origin: own });
  await once(ownPage, "open");
  ownPage.terminate();
});

test("testing the connection tells whether the plaza accepts the credentials", async () => {
  const upstream = await broker(secret);
  const outcome = async (url: string, credentials = secret) => {
    const probed = await (await openPipe(url, credentials)).pipe.testConnection();
    return probed.ok ? "joined" : probed.refusal;
  };
  expect(await outcome(upstream.tcpUrl)).toBe("joined");
  expect(await outcome(upstream.tcpUrl, { user: "operator", password: "wrong" })).toBe(
    "wrong user or password",
  );
  const port = desertedPort;
  expect(await outcome(`mqtt://127.0.0.1:${port}`)).toBe(
    `nobody answers at mqtt://127.0.0.1:${port}`,
  );
});

test("a client that leaves before the plaza has answered is removed", async () => {
  const silentServer = await startMuteServer();
  cleanUps.push(silentServer.stop);
  const { pipe, port } = await openPipe(`mqtt://127.0.0.1:${silentServer.port}`);
  const client = await openRawClient(port);
  client.send(connectPacket({}));
  client.socket.end();
  await client.closed;
  await waitUntil(() => pipe.count() === 0);
  expect(client.received).toEqual([]);
});

function reasonAt(plaza: Plaza, onOpen: () => void = () => {}): Promise<string> {
  return new Promise((resolve) => {
    plaza.connect({
      clientId: "alice",
      onOpen,
      onFrame: () => {},
      onClosed: ({ reason }) => resolve(reason),
    });
  });
}

function closed(server: Server): Promise<void> {
  return new Promise((resolve) => {
    server.close(() => resolve());
  });
}
