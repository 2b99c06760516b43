import { once } from "node:events";
import { createServer as createHttpServer } from "node:http";
import { connect, createServer, Socket } from "node:net";
import { expect, test } from "vitest";
import { listen } from "../../adapters/plaza/test-broker.ts";
import type { LogLine } from "../../nara/base/ports.ts";
import { maxUnansweredRequests } from "../limits.ts";
import { entriesBehindProxy, sendRaw, statusOf } from "../relay/testing.ts";
import { connectionTotals, createConnectionLimit, quarterPerSource } from "./connections.ts";
import { createEntryRules } from "./entry-rules.ts";
import { listenOn, stopListening } from "./listen.ts";
import { createSourceOf, sourceOfAddress } from "./sources.ts";

test("a connection that was reset before it was accepted takes no place", () => {
  const refusals: string[] = [];
  const server = createServer();
  createConnectionLimit({
    limits: { maxClients: 1, maxClientsPerAddress: 1 },
    sourceOf: createSourceOf([]),
    onRefused: (why) => refusals.push(why),
  })(server);
  // Like these, such a connection has no address.
  const sockets = [new Socket(), new Socket()];
  for (const socket of sockets) server.emit("connection", socket);
  expect(sockets.map(({ destroyed }) => destroyed)).toEqual([true, true]);
  expect(refusals).toEqual([]);
});

test("servers share a limit of connections, and connections above it are closed, counted and logged", async () => {
  const lines: LogLine[] = [];
  const counted: string[] = [];
  const entries = createEntryRules({
    log: (line) => lines.push(line),
    count: (reason) => counted.push(reason),
  });
  const shareConnectionLimit = entries.limitConnections(
    { maxClients: 3, maxClientsPerAddress: 3 },
    "too many callers of all naras",
  );
  const servers = [createServer(), createHttpServer()];
  for (const server of servers) shareConnectionLimit(server);
  const ports = await Promise.all(servers.map(listen));
  const connectTo = async (at: number): Promise<Socket> => {
    const socket = connect(ports[at] ?? 0, "127.0.0.1");
    socket.on("error", () => {});
    socket.resume();
    await once(socket, "connect");
    return socket;
  };
  const sockets = [await connectTo(0), await connectTo(1), await connectTo(1)];
  for (const at of [0, 1]) await once(await connectTo(at), "close");
  expect(lines.map(({ text }) => text)).toEqual([
    "too many callers of all naras: 1 refused so far",
  ]);
  expect(counted).toEqual(Array(2).fill("too many callers of all naras"));

  sockets[0]?.destroy();
  const counts = () =>
    Promise.all(
      servers.map(
        (server) => new Promise<number>((resolve) => server.getConnections((_, n) => resolve(n))),
      ),
    );
  while ((await counts()).join() !== "0,2") await new Promise(setImmediate);
  const next = await connectTo(0);
  while ((await counts()).join() !== "1,2") await new Promise(setImmediate);
  for (const socket of [...sockets, next]) socket.destroy();
  for (const server of servers) server.close();
});

test("half-sent requests from a few addresses cannot keep others out", async () => {
  const addresses = ["203.0.113.1", "203.0.113.1", "203.0.113.2", "203.0.113.2"];
  let refused = 0;
  const server = createHttpServer((_, response) => response.end("welcome"));
  createConnectionLimit({
    limits: { maxClients: 4, maxClientsPerAddress: 2 },
    sourceOf: () => sourceOfAddress(addresses.shift() ?? "198.51.100.1"),
    onRefused: () => {
      refused += 1;
    },
  })(server);
  const port = await listen(server);
  const open = async (request: string): Promise<Socket> => {
    const socket = connect(port, "127.0.0.1");
    socket.on("error", () => {});
    socket.write(request);
    const accepted = once(server, "connection");
    await once(socket, "connect");
    await accepted;
    return socket;
  };
  const halfSent: Socket[] = [];
  for (let count = 0; count < 4; count += 1) halfSent.push(await open("GET / HTTP/1.1\r\nX: "));
  const visitor = await open("GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
  const [answer] = (await once(visitor, "data")) as [Buffer];
  expect(answer.toString()).toMatch(/^HTTP\/1.1 200 /);
  expect(refused).toBe(1);
  for (const socket of halfSent) socket.destroy();
  server.close();
});

test("a few clients behind a proxy cannot keep other clients of the proxy out", async () => {
  const limits = { maxClients: 20, maxClientsPerAddress: 5 };
  const server = createHttpServer((_, response) => response.end());
  server.on("upgrade", () => {});
  entriesBehindProxy().limitConnections(limits, "too many connections")(server);
  const port = await listen(server);
  const requestFor = (source: string, connection: string): string =>
    `GET / HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: ${source}\r\nConnection: ${connection}\r\n\r\n`;
  const open = async (request: string): Promise<Socket> => {
    const socket = connect(port, "127.0.0.1").resume();
    socket.on("error", () => {});
    socket.write(request);
    await Promise.race([once(server, "request"), once(server, "upgrade"), once(socket, "close")]);
    return socket;
  };
  const idle: Socket[] = [];
  for (let count = 0; count < 2 * limits.maxClients; count++) {
    const connection = count % 2 === 0 ? "keep-alive" : "upgrade\r\nUpgrade: websocket";
    idle.push(await open(requestFor(`203.0.113.${count % 4}`, connection)));
  }
  const answer = await sendRaw(`127.0.0.1:${port}`, requestFor("198.51.100.1", "close"));
  expect(statusOf(answer)).toBe("200");
  for (const socket of idle) socket.destroy();
  server.close();
});

test("connections from others may use half of the files that the process may open", () => {
  for (const openFiles of [1_024, 20_000, 1_000_000]) {
    const { web, mesh, plazaTcp, webApi } = connectionTotals(openFiles);
    const all = web + mesh + plazaTcp + webApi;
    expect(all).toBeLessThanOrEqual(Math.min(10_000, openFiles / 2));
    expect(all).toBeGreaterThan(500);
  }
});

test("one address cannot send so many requests at the same moment that others wait for long", () => {
  const { web } = connectionTotals(1_000_000);
  const { maxClientsPerAddress } = quarterPerSource(web);
  // Measured: 0.4 s.
  expect(maxClientsPerAddress * maxUnansweredRequests).toBeLessThanOrEqual(2_500);
});

test("a connection that cannot be accepted does not end the process", async () => {
  const server = createServer();
  const port = await listenOn(server, { host: "127.0.0.1", port: 0, optionToChange: "--port" });
  expect(port.ok).toBe(true);
  const tooManyFiles = Object.assign(new Error("accept EMFILE"), { code: "EMFILE" });
  for (let count = 0; count < 2; count++) server.emit("error", tooManyFiles);
  await stopListening(server);
});
