/** One source must not use up the requests that a nara answers. */
import { connect } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import type { MeshHandler } from "../../../src/nara/base/mesh-transport.ts";
import { sourceHeader } from "../../../src/nara/mesh/wire/source.ts";
import { sourceOfAddress } from "../../../src/server/entry/sources.ts";
import { meshLimits } from "../../../src/server/relay/limits.ts";
import type { RelayMeshParts } from "../../../src/server/relay/relay-mesh.ts";
import { createRequestBudgets } from "../../../src/server/relay/request-budgets.ts";
import {
  echo,
  entriesBehindProxy,
  keyOf,
  openTestRelay,
  sendRaw,
  statusOf,
  waitUntil,
} from "../../../src/server/relay/testing.ts";
import { maxLongRequests, shortRequestBytes } from "../../../src/tunnel/whole-bodies.ts";

async function openRelay(parts: Partial<RelayMeshParts> = {}) {
  const relay = await openTestRelay(parts);
  onTestFinished(relay.stop);
  return relay;
}

/** Budgets that do not refill during a test. */
const fewRequests = {
  ...meshLimits,
  requestsPerSecond: 0.001,
  requestBurst: 20,
  requestsFromSource: { perSecond: 0.001, burst: 10 },
};

test("one source cannot use up the requests and pings that a nara answers", async () => {
  const relay = await openRelay({ limits: fewRequests, entries: entriesBehindProxy() });
  const { address } = await relay.join("alice", 1, echo);
  const ask = async (source: string, path: string): Promise<string> => {
    const head = `GET ${path} HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: ${source}`;
    return statusOf(await sendRaw(address, `${head}\r\nConnection: close\r\n\r\n`));
  };
  for (const path of ["/coordinates", "/ping"]) {
    const flood: string[] = [];
    for (let count = 0; count < 30; count++) flood.push(await ask("203.0.113.7", path));
    expect(flood).toEqual([...Array(10).fill("200"), ...Array(20).fill("429")]);
    expect([path, await ask("203.0.113.8", path)]).toEqual([path, "200"]);
  }
  expect(relay.refusals("too many requests from one source")).toBe(40);
});

test("a nara can tell the sources of its callers apart, but callers cannot choose theirs", async () => {
  const codes: (string | undefined)[] = [];
  const relay = await openRelay({ entries: entriesBehindProxy() });
  const { address } = await relay.join("alice", 1, (request) => {
    codes.push(request.headers.get(sourceHeader));
    return echo(request);
  });
  for (const source of ["203.0.113.7", "203.0.113.7", "203.0.113.8"]) {
    const forged = `X-Nara-Source: ${codes.length}\r\nConnection: close`;
    const head = `GET /coordinates HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: ${source}\r\n${forged}`;
    await sendRaw(address, `${head}\r\n\r\n`);
  }
  const [first = "", second, other] = codes;
  expect(first).toMatch(/^[\w-]{43}$/);
  expect(second).toBe(first);
  expect(other).not.toBe(first);
});

test("an IPv6 /48 cannot use up more than half of what a nara answers", () => {
  const questions = createRequestBudgets(meshLimits, () => 0);
  const ask = (address: string) =>
    questions.refusalOf(
      "alice",
      { method: "GET", authority: "a", target: "/ping", fields: [] },
      {
        via: "mesh address",
        source: sourceOfAddress(address),
      },
    );
  for (let count = 0; count < 2_000; count++) ask(`2001:db8:1:${count.toString(16)}::1`);
  const others = Array.from({ length: meshLimits.requestBurst / 2 }, () => ask("203.0.113.8"));
  expect(new Set(others)).toEqual(new Set([undefined]));
});

test("naras of a relay reach each other during a flood of requests from outside", async () => {
  const relay = await openRelay({ limits: fewRequests, entries: entriesBehindProxy() });
  const { address = "" } = await relay.join("alice", 1, echo);
  for (let count = 0; count < 30; count++) {
    const from = `Host: a\r\nX-Forwarded-For: 203.0.113.${count}`;
    await sendRaw(address, `GET /ping HTTP/1.1\r\n${from}\r\nConnection: close\r\n\r\n`);
  }
  expect(relay.refusals("too many requests")).toBe(10);
  const neighbour = relay.mesh.connectResident({ name: "carol", publicKey: keyOf(3).publicKey });
  while (neighbour.address() === "") await new Promise(setImmediate);
  const request = { method: "GET", target: "/ping", headers: new Map(), body: new Uint8Array() };
  const bounds = { deadlineMs: 20_000, maxBodyBytes: 1_000 };
  expect(await neighbour.send(`http://${address}`, request, bounds)).toMatchObject({ ok: true });
});

test("a nara that floods another one through its tunnel is refused, and others are answered", async () => {
  const relay = await openRelay({ limits: fewRequests });
  const { address = "" } = await relay.join("alice", 1, echo);
  const eve = await relay.join("eve", 6);
  const carol = relay.mesh.connectResident({ name: "carol", publicKey: keyOf(3).publicKey });
  while (carol.address() === "") await new Promise(setImmediate);
  const request = { method: "GET", target: "/ping", headers: new Map(), body: new Uint8Array() };
  const bounds = { deadlineMs: 20_000, maxBodyBytes: 1_000 };
  const ask = async (mesh: Pick<typeof carol, "send">): Promise<boolean> =>
    (await mesh.send(`http://${address}`, request, bounds)).ok;
  const flood: boolean[] = [];
  for (let count = 0; count < 30; count++) flood.push(await ask(eve.client));
  expect(flood.filter((isAnswered) => isAnswered)).toHaveLength(10);
  expect(await ask(carol)).toBe(true);
});

/** As many exchanges as a nara accepts (docs/reference/tunnel.md §4). */
const allExchanges = 64;

test("unfinished requests from one source cannot keep others from a nara", async () => {
  const relay = await openRelay({ entries: entriesBehindProxy() });
  const { address = "" } = await relay.join("alice", 1, echo);
  const [host = "", port] = address.split(":");
  const start = "Host: a\r\nX-Forwarded-For: 203.0.113.7\r\nContent-Length: 9";
  for (let count = 0; count < allExchanges; count++) {
    const caller = connect(Number(port), host);
    caller.on("error", () => {});
    caller.write(`POST /gossip/zine HTTP/1.1\r\n${start}\r\n\r\nhalf`);
  }
  await waitUntil(() => relay.gauge("streams") === allExchanges);
  const ping = "GET /ping HTTP/1.1\r\nHost: a\r\nConnection: close";
  const ask = (source: string): Promise<string> =>
    sendRaw(address, `${ping}\r\nX-Forwarded-For: ${source}\r\n\r\n`);
  for (const source of ["203.0.113.8", "2001:db8::1", "203.0.113.8"]) {
    expect([source, statusOf(await ask(source))]).toEqual([source, "200"]);
  }
});

test("unfinished long requests from one source or many cannot keep long requests of others from a nara", async () => {
  for (const sources of [1, maxLongRequests]) {
    const relay = await openRelay({ entries: entriesBehindProxy() });
    const { address = "" } = await relay.join("alice", 1, echo);
    const [host = "", port] = address.split(":");
    const longRequestFrom = (source: string): string =>
      `POST /gossip/zine HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: ${source}\r\n` +
      `Connection: close\r\nContent-Length: 100000\r\n\r\n${"x".repeat(90_000)}`;
    for (let count = 0; count < maxLongRequests; count++) {
      const caller = connect(Number(port), host);
      caller.on("error", () => {});
      caller.write(longRequestFrom(`203.0.113.${count % sources}`));
    }
    const longBytes = maxLongRequests * (shortRequestBytes + 1);
    await waitUntil(() => relay.gauge("request_bytes_total") >= longBytes);
    const complete = `${longRequestFrom("203.0.113.99")}${"x".repeat(10_000)}`;
    expect([sources, statusOf(await sendRaw(address, complete))]).toEqual([sources, "200"]);
  }
});

test("requests through one tunnel that are never answered cannot keep others from a nara", async () => {
  const relay = await openRelay({ entries: entriesBehindProxy() });
  const answerPingsOnly: MeshHandler = (request) =>
    request.target === "/ping" ? echo(request) : new Promise(() => {});
  const { address = "" } = await relay.join("alice", 1, answerPingsOnly);
  const eve = await relay.join("eve", 6, undefined, "203.0.113.7");
  const carol = await relay.join("carol", 3, undefined, "203.0.113.8");
  const ask = (mesh: typeof eve.client, target: string) =>
    mesh.send(
      `http://${address}`,
      { method: "GET", target, headers: new Map(), body: new Uint8Array() },
      { deadlineMs: 20_000, maxBodyBytes: 1_000 },
    );
  for (let count = 0; count < allExchanges; count++) void ask(eve.client, "/coordinates");
  // Each of them is open in the tunnel of eve and in that of alice.
  await waitUntil(() => relay.gauge("streams") === 2 * allExchanges);
  expect(await ask(carol.client, "/ping")).toMatchObject({ ok: true, value: { status: 200 } });
});

test("tunnels from a few addresses cannot keep a nara from another address out", async () => {
  const limits = { ...meshLimits, maxClients: 4, maxClientsPerAddress: 2 };
  const relay = await openRelay({ limits, entries: entriesBehindProxy() });
  for (let count = 0; count < 4; count++) {
    const source = `203.0.113.${count % 2}`;
    expect((await relay.join(`eve-${count}`, count + 10, echo, source)).why).toBe("");
  }
  const alice = await relay.join("alice", 1, echo, "198.51.100.1");
  expect(alice.why).toBe("");
  const ping = "GET /ping HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";
  expect(statusOf(await sendRaw(alice.address, ping))).toBe("200");
});
