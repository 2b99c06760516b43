import { once } from "node:events";
import { get as httpGet, request as httpRequest, type IncomingMessage } from "node:http";
import { connect } from "node:net";
import { expect, test } from "vitest";
import { createWebApiFixture } from "../../nara/testing/web-api-fixture.ts";
import { shortRequestBytes } from "../../tunnel/whole-bodies.ts";
import { createClientCounter, sharedPlaces } from "../entry/client-counter.ts";
import { createEntryRules } from "../entry/entry-rules.ts";
import { createLongTransferCounter } from "../entry/long-transfers.ts";
import { entriesBehindProxy, waitUntil } from "../relay/testing.ts";
import {
  eventStreams,
  maxLongAnswers,
  maxLongRequests,
  maxWaitingEvents,
  startWebApiServer,
} from "./web-api-server.ts";

test("the web API answers on a port of its own, and sends events as they happen", async () => {
  const scene = createWebApiFixture();
  const server = await opened(scene.api);
  const url = `http://127.0.0.1:${server.port}`;
  const naras = await fetch(`${url}/narae.json`);
  expect(naras.headers.get("content-type")).toBe("application/json; charset=utf-8");
  expect(naras.headers.get("content-security-policy")).toBe("sandbox; default-src 'none'");
  expect(naras.headers.get("x-content-type-options")).toBe("nosniff");
  expect(await naras.json()).toMatchObject({ server: "alice" });
  expect((await fetch(`${url}/world/start`, { method: "POST", body: "{}" })).status).toBe(401);
  expect((await fetch(`${url}/nothing`)).status).toBe(404);

  const stream = await listen(`${url}/events`);
  expect(stream.headers["content-type"]).toBe("text/event-stream; charset=utf-8");
  expect(stream.headers).not.toHaveProperty("access-control-allow-origin");
  const [greeting] = await once(stream, "data");
  expect(String(greeting)).toBe('event: connected\ndata: {"server":"alice"}\n\n');
  scene.tease("carol");
  const [tease] = await once(stream, "data");
  expect(String(tease)).toContain("event: social\ndata: {");
  const ended = new Promise((resolve) => stream.on("error", () => {}).on("close", resolve));
  await server.stop();
  await ended;
});

test("a slow reader misses events that do not fit, and is removed when it disconnects", async () => {
  const scene = createWebApiFixture();
  let unsubscribe: () => void = () => {};
  const left = new Promise<void>((resolve) => {
    unsubscribe = resolve;
  });
  let sendEvent: (text: string) => void = () => {};
  const server = await opened({
    handle: scene.api.handle,
    subscribe(listener) {
      sendEvent = listener;
      // The first event fills the connection before the client can read.
      for (let count = 1; count <= 200; count++) listener(`<${count}>${"x".repeat(100_000)}\n\n`);
      return unsubscribe;
    },
  });
  const stream = await listen(`http://127.0.0.1:${server.port}/events`);
  let received = "";
  let checkHeard: () => void = () => {};
  stream.on("data", (chunk) => {
    received += chunk;
    checkHeard();
  });
  const heardOf = (text: string): Promise<void> =>
    new Promise((resolve) => {
      checkHeard = () => {
        if (received.includes(text)) resolve();
      };
      checkHeard();
    });
  await heardOf(`<${1 + maxWaitingEvents}>`);
  sendEvent("<end>");
  await heardOf("<end>");
  expect(received.match(/<\w+>/g)).toHaveLength(1 + maxWaitingEvents + 1);
  stream.on("error", () => {}).destroy();
  await left;
  await server.stop();
});

test("one address can only have a part of the event streams, and others get theirs", async () => {
  const server = await opened(createWebApiFixture().api, entriesBehindProxy());
  const streamFor = async (source: string): Promise<IncomingMessage> => {
    const url = `http://127.0.0.1:${server.port}/events`;
    const stream = await listen(url, { host: "a", "x-forwarded-for": source });
    return stream.on("error", () => {}).resume();
  };
  const statuses = async (source: string, count: number): Promise<(number | undefined)[]> => {
    const streams = await Promise.all(Array.from({ length: count }, () => streamFor(source)));
    return streams.map(({ statusCode }) => statusCode).sort();
  };
  const { maxClientsPerAddress } = eventStreams;
  expect(await statuses("203.0.113.7", maxClientsPerAddress + 1)).toEqual([
    ...Array(maxClientsPerAddress).fill(200),
    503,
  ]);
  for (const source of ["203.0.113.8", "203.0.113.9", "203.0.113.10"]) {
    await statuses(source, maxClientsPerAddress);
  }
  expect(await statuses("203.0.113.12", 1)).toEqual([200]);
  await server.stop();
});

test("event streams that wait behind another answer lose their places with their connection", async () => {
  const listeners = new Set<(text: string) => void>();
  const server = await opened({
    handle: () => new Promise(() => {}),
    subscribe: (listener) => {
      listeners.add(listener);
      listener("event: connected\n\n");
      return () => listeners.delete(listener);
    },
  });
  const { maxClientsPerAddress } = eventStreams;
  const readers = Array.from({ length: maxClientsPerAddress }, () =>
    connect(server.port, "127.0.0.1"),
  );
  for (const reader of readers) reader.write(requestFor("/never") + requestFor("/events"));
  await waitUntil(() => listeners.size === maxClientsPerAddress);
  for (const reader of readers) reader.resetAndDestroy();
  await waitUntil(() => listeners.size === 0);
  const next = await listen(`http://127.0.0.1:${server.port}/events`);
  expect(next.statusCode).toBe(200);
  next.on("error", () => {}).destroy();
  await server.stop();
});

test("no request is accepted behind a stream of events, because its answer would wait for ever", async () => {
  const server = await opened(createWebApiFixture().api);
  const reader = connect(server.port, "127.0.0.1").resume();
  reader.write(requestFor("/events") + requestFor("/narae.json"));
  await once(reader, "close");
  await server.stop();
});

test("long requests to all web APIs together are limited, and each source may send some", async () => {
  const counter = createLongTransferCounter({ maxClients: 4, maxClientsPerAddress: 2 });
  const { api } = createWebApiFixture();
  const servers = [
    await opened(api, entriesBehindProxy(), counter),
    await opened(api, entriesBehindProxy(), counter),
  ];
  let turn = 0;
  /** Sends a request to one server after the other. Resolves with the status, or "closed". */
  const post = (source: string, bytes: number, sentBytes = bytes): Promise<number | string> =>
    new Promise((resolve) => {
      turn += 1;
      const headers = { host: "a", "x-forwarded-for": source, "content-length": bytes };
      const port = servers[turn % 2]?.port;
      const request = httpRequest({
        port,
        method: "POST",
        path: "/nothing",
        headers,
        agent: false,
      });
      request.on("response", (answer) => resolve(answer.resume().statusCode ?? 0));
      request.on("error", () => resolve("closed"));
      request.write(Buffer.alloc(sentBytes));
      if (sentBytes === bytes) request.end();
    });
  const unfinished = (source: string): Promise<number | string> =>
    post(source, 100_000, shortRequestBytes + 1);

  // One of the three is refused. The other two keep their places.
  const first = [unfinished("203.0.113.7"), unfinished("203.0.113.7"), unfinished("203.0.113.7")];
  expect(await Promise.race(first)).toBe(503);
  expect(await post("203.0.113.7", 1_000)).toBe(404);
  expect(await post("203.0.113.8", 100_000)).toBe(404);
  const second = [unfinished("203.0.113.8"), unfinished("203.0.113.8"), unfinished("203.0.113.8")];
  expect(await Promise.race(second)).toBe(503);
  // All places are taken, so the newest request of a source with two makes room.
  expect(await post("203.0.113.9", 100_000)).toBe(404);
  expect(await Promise.race([...first, ...second].map(closedOnly))).toBe("closed");
  await Promise.all(servers.map((server) => server.stop()));
});

test("a request counts as long when many bytes have arrived, and not when it announces them", async () => {
  const counter = createLongTransferCounter({ maxClients: 1, maxClientsPerAddress: 1 });
  const server = await opened(createWebApiFixture().api, createEntryRules(), counter);
  const url = `http://127.0.0.1:${server.port}/nothing`;
  const headers = { expect: "100-continue", "content-length": 100_000 };
  const announced = httpRequest(url, { method: "POST", headers });
  announced.on("error", () => {}).flushHeaders();
  await once(announced, "continue");
  const sent = await fetch(url, { method: "POST", body: new Uint8Array(100_000) });
  expect(sent.status).toBe(404);
  await server.stop();
});

const requestFor = (path: string): string => `GET ${path} HTTP/1.1\r\nHost: localhost\r\n\r\n`;

test("long answers that nobody reads are limited, and short ones are always sent", async () => {
  const answerWith = (bytes: number) => ({
    status: 200,
    headers: new Map(),
    body: new Uint8Array(bytes),
  });
  const server = await opened(
    {
      // The long one does not fit into the buffers of the system.
      handle: async ({ target }) => answerWith(target === "/long" ? 32 * 1024 * 1024 : 1),
      subscribe: () => undefined,
    },
    createEntryRules(),
    createLongTransferCounter(maxLongRequests),
    createClientCounter(sharedPlaces(1)),
  );
  const statusAt = async (path: string): Promise<number> => {
    const answer = await fetch(`http://127.0.0.1:${server.port}${path}`);
    await answer.body?.cancel();
    return answer.status;
  };
  const unread = await listen(`http://127.0.0.1:${server.port}/long`);
  expect(await statusAt("/long")).toBe(503);
  expect(await statusAt("/short")).toBe(200);
  unread.on("error", () => {}).destroy();
  while ((await statusAt("/long")) !== 200);
  await server.stop();
});

/** Waits forever for a request that got an answer. */
const closedOnly = async (result: Promise<number | string>): Promise<number | string> =>
  (await result) === "closed" ? "closed" : new Promise(() => {});

async function opened(
  api: Parameters<typeof startWebApiServer>[0]["api"],
  entries = createEntryRules(),
  longRequests = createLongTransferCounter(maxLongRequests),
  longAnswers = createClientCounter(maxLongAnswers),
) {
  const server = await startWebApiServer({
    host: "127.0.0.1",
    port: 0,
    api,
    entries,
    longRequests,
    longAnswers,
  });
  if (!server.ok) throw new Error(server.refusal);
  return server.value;
}

const listen = (url: string, headers = {}): Promise<IncomingMessage> =>
  new Promise((resolve, reject) => httpGet(url, { headers }, resolve).on("error", reject));

test("only GET opens a stream of events", async () => {
  const server = await opened(createWebApiFixture().api);
  const url = `http://127.0.0.1:${server.port}/events`;
  for (const method of ["HEAD", "POST"])
    expect((await fetch(url, { method })).headers.get("content-type")).not.toMatch(/event-stream/);
  await server.stop();
});
