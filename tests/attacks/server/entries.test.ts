/** Other websites, and sources with too many connections, at all ports of a server. */
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { createNaraWebApi } from "../../../src/nara/nara-web-api.ts";
import { type ConnectionTotals, connectionTotals } from "../../../src/server/entry/connections.ts";
import { createEntryRules } from "../../../src/server/entry/entry-rules.ts";
import { maxUnansweredRequests } from "../../../src/server/limits.ts";
import { parseOptions } from "../../../src/server/options.ts";
import { meshLimits } from "../../../src/server/relay/limits.ts";
import {
  echo,
  freeRange,
  openTestRelay,
  sendRaw,
  statusOf,
  waitUntil,
} from "../../../src/server/relay/testing.ts";
import { createResidentNara } from "../../../src/server/residents/resident-nara.ts";
import { startServer } from "../../../src/server/server.ts";
import { connectPacket, createTestPage, packetBytes } from "../../../src/server/testing.ts";

async function openServer(more = "", connections?: ConnectionTotals) {
  const { first, last } = await freeRange();
  const line = `--port 0 --plaza-tcp 0 --residents 1 --api 0 --metrics --mesh-ports ${first}-${last}${more}`;
  const parsed = parseOptions(line.split(" "), {});
  if (!parsed.ok || parsed.value.type !== "run") throw new Error(line);
  const page = createTestPage();
  const lines: string[] = [];
  const started = await startServer({
    options: parsed.value.options,
    log: ({ service, text }) => void (service === "web" && lines.push(text)),
    pageFolder: page.folder,
    connections,
    createResident: (identity, ports) =>
      createResidentNara({ identity, ports, webApi: createNaraWebApi }),
  });
  if (!started.ok) throw new Error(started.refusal);
  onTestFinished(page.remove);
  onTestFinished(started.value.stop);
  const web = new URL(started.value.url).host;
  const api = new URL(started.value.webApis[0] ?? "").host;
  const plazaTcp = new URL(started.value.plazaAddresses[1] ?? "").host;
  return {
    web,
    api,
    plazaTcp,
    lines,
    metrics: async () => (await fetch(`http://${web}/metrics`)).text(),
  };
}

const ask = (path: string, headers: Record<string, string>): string =>
  [
    `GET ${path} HTTP/1.1`,
    ...Object.entries(headers).map(([name, value]) => `${name}: ${value}`),
    "Connection: close\r\n\r\n",
  ].join("\r\n");

/** Opens a WebSocket. Resolves with the close code and reason, or with "in" if it is accepted. */
async function openWebSocket(
  url: string,
  protocol: string,
  headers: Record<string, string>,
): Promise<string> {
  const socket = new WebSocket(url, protocol, { headers });
  const gone = once(socket, "close").then(([code, reason]) => `${code} ${reason}`);
  await once(socket, "open");
  socket.ping();
  const heard = await Promise.race([gone, once(socket, "pong").then(() => "in")]);
  socket.terminate();
  return heard;
}

test("requests through DNS rebinding are refused at all ports", async () => {
  const { web, api, lines, metrics } = await openServer();
  const rebound = { Host: "evil.example:8080", Origin: "http://evil.example:8080" };
  const sentence =
    "This server does not know the host name evil.example. " +
    "If it is a name of this server, add it with --public-url.";
  for (const [address, path] of [
    [web, "/"],
    [web, "/assets/x.js"],
    [web, "/metrics"],
    [api, "/narae.json"],
    [api, "/events"],
  ] as const) {
    for (const headers of [rebound, { Host: rebound.Host }]) {
      const heard = await sendRaw(address, ask(path, headers));
      expect([path, statusOf(heard)]).toEqual([path, "421"]);
      expect(heard).toContain(sentence);
    }
  }
  for (const [path, protocol] of [
    ["mqtt", "mqtt"],
    ["tunnel", "nara-tunnel"],
  ] as const) {
    expect(await openWebSocket(`ws://${web}/${path}`, protocol, rebound)).toBe(`1008 ${sentence}`);
  }
  expect(lines).toEqual([sentence]);
  expect(await metrics()).toContain('refusals_total{reason="not a host of ours"} 12');
  // Health checks may use any host name, because the answer contains no data.
  for (const host of ["nara-tab.internal", "nara_tab:8080", web]) {
    expect([host, statusOf(await sendRaw(web, ask("/healthz", { Host: host })))]).toEqual([
      host,
      "200",
    ]);
  }
  expect(statusOf(await sendRaw(web, "GET /healthz HTTP/1.0\r\n\r\n"))).toBe("200");
  expect(statusOf(await sendRaw(web, "GET / HTTP/1.0\r\n\r\n"))).toBe("400");
});

test("a website cannot join a village with a script of its own, only the frame can", async () => {
  const { web } = await openServer();
  const village = `ws://${web}/mqtt/blog.example`;
  const website = { Host: web, Origin: "https://blog.example" };
  expect(await openWebSocket(village, "mqtt", website)).toMatch(/^1008 Pages /);
  const frame = { Host: web, Origin: `http://${web}` };
  expect(await openWebSocket(village, "mqtt", frame)).toBe("in");
});

test("pages of other websites are refused at all ports, unless --origin lists them", async () => {
  const { web, api, metrics } = await openServer(" --origin https://pages.example");
  const port = web.split(":")[1];
  const otherPort = `http://127.0.0.1:${Number(port) + 1}`;
  for (const origin of ["https://evil.example", "null", "file://", otherPort]) {
    const headers = { Host: web, Origin: origin };
    expect([origin, statusOf(await sendRaw(web, ask("/metrics", headers)))]).toEqual([
      origin,
      "403",
    ]);
    const overApi = await sendRaw(api, ask("/events", { Host: api, Origin: origin }));
    expect([origin, statusOf(overApi)]).toEqual([origin, "403"]);
    expect(overApi.toLowerCase()).not.toContain("access-control-allow-origin");
    expect(await openWebSocket(`ws://${web}/mqtt`, "mqtt", headers)).toMatch(/^1008 Pages /);
    expect(await openWebSocket(`ws://${web}/tunnel`, "nara-tunnel", headers)).toMatch(
      /^1008 Pages /,
    );
  }
  expect(await metrics()).toContain('refusals_total{reason="a page of another website"} 16');
  for (const origin of [`http://${web}`, "https://pages.example"]) {
    const headers = { Host: web, Origin: origin };
    expect(await openWebSocket(`ws://${web}/mqtt`, "mqtt", headers)).toBe("in");
    expect(await openWebSocket(`ws://${web}/tunnel`, "nara-tunnel", headers)).toBe("in");
  }
  const listed = { Host: api, Origin: "https://pages.example" };
  expect((await sendRaw(api, ask("/narae.json", listed))).toLowerCase()).toContain(
    "access-control-allow-origin: https://pages.example\r\n",
  );
});

test("pages of other websites cannot embed anything from a nara, but may link to it", async () => {
  const { web, api, metrics } = await openServer(" --origin https://pages.example");
  const relay = await openTestRelay();
  onTestFinished(relay.stop);
  const { address: mesh = "" } = await relay.join("alice", 1, echo);
  const statusFor = async (address: string, headers: Record<string, string>): Promise<string> =>
    statusOf(await sendRaw(address, ask("/", { Host: address, ...headers })));
  const foreign = { "Sec-Fetch-Site": "cross-site" };
  for (const address of [api, mesh]) {
    for (const kind of ["image", "script", "iframe", "empty"]) {
      expect(await statusFor(address, { ...foreign, "Sec-Fetch-Dest": kind }), kind).toBe("403");
    }
    expect(await statusFor(address, { ...foreign, "Sec-Fetch-Dest": "document" })).not.toBe("403");
  }
  expect(await metrics()).toContain('refusals_total{reason="a page of another website"} 4');
  const listed = { ...foreign, "Sec-Fetch-Dest": "empty", Origin: "https://pages.example" };
  expect(await statusFor(api, listed)).not.toBe("403");
  // Other websites may embed the files of the page.
  expect(await statusFor(web, { ...foreign, "Sec-Fetch-Dest": "script" })).toBe("200");
});

test("requests through DNS rebinding are refused at a nara's mesh address", async () => {
  const relay = await openTestRelay({ entries: createEntryRules({ ownHosts: ["relay.example"] }) });
  onTestFinished(relay.stop);
  const { address = "" } = await relay.join("alice", 1, echo);
  const port = address.split(":")[1];
  const statusFor = async (headers: Record<string, string>): Promise<string> =>
    statusOf(await sendRaw(address, ask("/ping", headers)));
  expect(await statusFor({ Host: `evil.example:${port}` })).toBe("421");
  expect(await statusFor({ Host: address, Origin: "https://evil.example" })).toBe("403");
  for (const host of [address, "relay.example", `localhost:${port}`, "198.51.100.7:7512"]) {
    expect([host, await statusFor({ Host: host })]).toEqual([host, "200"]);
  }
});

test("one source cannot take all connections to a nara", async () => {
  const relay = await openTestRelay();
  onTestFinished(relay.stop);
  const { address = "" } = await relay.join("alice", 1, echo);
  const [host, port] = address.split(":");
  const sockets = Array.from({ length: 80 }, () => connect(Number(port), host));
  const states = await Promise.all(
    sockets.map(
      (socket) =>
        new Promise<string>((resolve) => {
          socket.on("error", () => {});
          socket.once("close", () => resolve("closed"));
          socket.once("data", () => resolve("answered"));
          socket.write("GET / HTTP/1.1\r\nHost: a\r\n\r\n");
        }),
    ),
  );
  expect(states.filter((state) => state === "answered")).toHaveLength(
    meshLimits.maxCallersPerAddress,
  );
  for (const socket of sockets) socket.destroy();
});

test("one source gets at most a quarter of the connections to the page, the plaza and the web APIs", async () => {
  const totals = connectionTotals(1_024);
  const { web, api, plazaTcp, metrics } = await openServer("", totals);
  const open = async (address: string, localAddress: string): Promise<Socket> => {
    const [host, port] = address.split(":");
    const socket = connect({ host, port: Number(port), localAddress });
    socket.on("error", () => {});
    await once(socket, "connect");
    return socket.resume();
  };
  const request = "GET / HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";
  let refused = 0;
  for (const [address, total, greeting] of [
    [web, totals.web, request],
    [api, totals.webApi, request],
    [plazaTcp, totals.plazaTcp, packetBytes(connectPacket({}))],
  ] as const) {
    const ofOne = await Promise.all(
      Array.from({ length: total }, () => open(address, "127.0.0.9")),
    );
    const other = await open(address, "127.0.0.2");
    other.write(greeting);
    const heard = await Promise.race([once(other, "data"), once(other, "close")]);
    expect([address, heard[0]]).toEqual([address, expect.any(Buffer)]);
    const closedCount = (): number => ofOne.filter((socket) => socket.closed).length;
    await waitUntil(() => closedCount() === total - Math.floor(total / 4));
    refused += closedCount();
    for (const socket of [...ofOne, other]) socket.destroy();
  }
  expect(await metrics()).toContain(`"too many connections from one source"} ${refused}\n`);
});

test("a connection that sends many requests before their answers is closed at every entry", async () => {
  const { web, api, metrics } = await openServer();
  const relay = await openTestRelay();
  onTestFinished(relay.stop);
  const { address: mesh = "" } = await relay.join("alice", 1, echo);
  const request = (header = ""): string => `GET /healthz HTTP/1.1\r\nHost: a\r\n${header}\r\n`;
  const last = request("Connection: close\r\n");
  for (const address of [web, api, mesh]) {
    const answersTo = async (text: string): Promise<number> =>
      (await sendRaw(address, text)).split("HTTP/1.1 ").length - 1;
    const expecting = request("Expect: nothing\r\n");
    // Node would answer requests without a host by itself, and those that expect something unknown.
    const withoutHost = "GET / HTTP/1.1\r\n\r\n";
    for (const each of [request(), expecting, withoutHost]) {
      expect(await answersTo(each.repeat(1_000) + last)).toBeLessThanOrEqual(maxUnansweredRequests);
    }
  }
  const counted = await metrics();
  for (const reason of [
    "too many requests at once",
    "request with an unknown expectation",
    "request without a plain host and path",
  ]) {
    expect(counted).toContain(`refusals_total{reason="${reason}"} 2`);
  }
  expect(await sendRaw(web, request().repeat(maxUnansweredRequests - 1) + last)).toMatch(
    new RegExp(`^(HTTP/1.1 200 OK[^]*?ok\n){${maxUnansweredRequests}}$`),
  );
});

test("headers cannot hide behind others, because a request with too many is refused at every entry", async () => {
  const { web, api, metrics } = await openServer();
  const relay = await openTestRelay();
  onTestFinished(relay.stop);
  const { address: mesh = "" } = await relay.join("alice", 1, echo);
  const others = "V: \r\n".repeat(3_000);
  for (const address of [web, api, mesh]) {
    for (const hidden of ["X-Forwarded-For: 203.0.113.9", "Transfer-Encoding: chunked"]) {
      const request = `POST / HTTP/1.1\r\nHost: ${address}\r\n${others}${hidden}\r\n\r\n`;
      expect([address, statusOf(await sendRaw(address, request))]).toEqual([address, "431"]);
    }
  }
  expect(await metrics()).toContain('refusals_total{reason="too many request headers"} 4');
});

test("a body in chunks is refused at every entry, and what follows it is not read", async () => {
  const { web, api, metrics } = await openServer();
  const relay = await openTestRelay();
  onTestFinished(relay.stop);
  let requests = 0;
  const { address: mesh = "" } = await relay.join("alice", 1, async (request) => {
    requests += 1;
    return echo(request);
  });
  const head = "POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n";
  for (const address of [web, api, mesh]) {
    const refusal = await sendRaw(address, head);
    expect(statusOf(refusal)).toBe("411");
    expect(refusal).toContain("content-security-policy: sandbox");
    const hidden = "GET / HTTP/1.1\r\nHost: a\r\n\r\n";
    await sendRaw(address, `${head}${"1\r\nx\r\n".repeat(10_000)}0\r\n\r\n${hidden}`);
  }
  expect(requests).toBe(0);
  expect(await metrics()).toContain('refusals_total{reason="request body without a length"} 4');
});
