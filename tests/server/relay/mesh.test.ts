/**
 * Tests mesh addresses: how they are assigned, how requests to them are forwarded, and how browsers
 * are protected from the responses.
 */

import { Server } from "node:net";
import {
  afterAll,
  beforeAll,
  beforeEach,
  describe,
  expect,
  onTestFinished,
  test,
  vi,
} from "vitest";
import type { MeshRequest, MeshResponse } from "../../../src/nara/base/ports.ts";
import { seededBytes } from "../../support/seeds/seeded-process.ts";
import { inProcess } from "../support/in-process.ts";
import {
  headersFor,
  httpRequest,
  type JoinedNara,
  pingResponseOf,
  type RunningRelay,
  sendRaw,
  startRelay,
  until,
} from "../support/relay.ts";
import { publicMesh } from "../support/server.ts";

const dataOnly = {
  "content-security-policy": "sandbox; default-src 'none'",
  "x-content-type-options": "nosniff",
  "cross-origin-resource-policy": "same-origin",
  "cache-control": "no-store",
};

describe("kinds of addresses", () => {
  async function startWithTwoNaras(options: readonly string[]) {
    const relay = await startRelay(options, inProcess);
    onTestFinished(relay.stop);
    const [alice, bob] = [await relay.join("alice"), await relay.join("bob")];
    expect([await alice.fetchText(bob.address), await bob.fetchText(alice.address)]).toEqual([
      "200 bob",
      "200 alice",
    ]);
    bob.client.stop();
    await until(async () => (await relay.metric("tunnels")) === 1);
    expect((await relay.join("carol")).address).not.toBe(bob.address);
    expect((await relay.join("bob")).address).toBe(bob.address);
    expect(await alice.fetchText(bob.address)).toBe("200 bob");
    return { relay, alice, bob };
  }

  test("by default, addresses are private, and nothing listens for the mesh", async () => {
    const listen = vi.spyOn(Server.prototype, "listen");
    onTestFinished(() => listen.mockRestore());
    const { relay, alice } = await startWithTwoNaras([]);
    expect(alice.address).toBe("alice@private-mesh.invalid");
    const ports = listen.mock.results.flatMap(({ value }) => value.address()?.port ?? []);
    expect(new Set(ports)).toEqual(new Set([relay.server.port, relay.server.mqttPort]));
  });

  test("with --mesh-host, all naras share one port, and the label selects the nara", async () => {
    const options = await publicMesh();
    const { relay, alice } = await startWithTwoNaras(options);
    const endpoint = `127.0.0.1:${options.at(-1)}`;
    expect(alice.address).toBe(`alice@${endpoint}`);
    for (const name of ["alice", "bob", "carol"])
      expect((await httpRequest(`${name}@${endpoint}`)).text).toBe(name);
    for (const name of ["Alice", "zoë"])
      expect((await httpRequest((await relay.join(name)).address)).text).toBe(name);
    expect((await httpRequest(`nobody@${endpoint}`)).status).toBe(503);
    expect(await alice.fetchText("bob@private-mesh.invalid")).toBe("200 bob");
    expect(relay.server.stderr()).toMatch(/only for naras on this machine.*cannot ping/s);
  });

  test("the naras of two relays call each other by label", async () => {
    const start = async () =>
      startWithTwoNaras([...(await publicMesh()), "--allow-egress", "127.0.0.1"]);
    const [here, there] = [await start(), await start()];
    for (const [name, from, to] of [
      ["dora", here, there],
      ["emil", here, there],
      ["fay", there, here],
    ] as const) {
      const body = Buffer.from(pingResponseOf(name));
      const { address } = await to.relay.join(name, {
        handler: async () => ({ status: 200, headers: new Map(), body }),
      });
      expect(await from.alice.fetchText(address)).toBe(`200 ${body}`);
    }
  });

  test("in a private mesh, /naras/LABEL/ reaches a nara, but not with credentials or from another site", async () => {
    const { relay } = await startWithTwoNaras([]);
    const handler = vi.fn(async ({ target }: MeshRequest) => ({
      status: 200,
      headers: new Map([["set-cookie", "a=b"]]),
      body: Buffer.from(target),
    }));
    await relay.join("dora", { handler });
    const get = (headers = {}, path = "/naras/dora/narae.json?a=%20") =>
      httpRequest(relay.address, { path, headers });
    const response = await get({ cookie: "a=b", authorization: `Basic ${btoa("alice:secret")}` });
    expect(response).toMatchObject({ text: "/narae.json?a=%20", headers: dataOnly });
    expect(response.headers).not.toHaveProperty("set-cookie");
    expect([...handler.mock.calls[0]![0].headers.keys()]).toEqual(["x-nara-source"]);

    const refused = await Promise.all([
      get({ origin: "https://evil.example" }),
      get({ "sec-fetch-site": "cross-site", "sec-fetch-dest": "iframe" }),
      get({ host: "evil.example" }),
      get({}, "/naras/../dora/"),
      get({}, "/naras/nobody/"),
    ]);
    expect(refused.map(({ status }) => status)).toEqual([403, 403, 421, 421, 503]);
    expect(handler).toHaveBeenCalledOnce();
  });
});

describe("requests", () => {
  let relay: RunningRelay;
  let alice: JoinedNara;
  let bob: JoinedNara;
  /** The requests that alice has received in the current test. She echoes their bodies. */
  let received: MeshRequest[];
  let responseOverrides: Partial<MeshResponse>;
  beforeAll(async () => {
    relay = await startRelay([
      ...(await publicMesh()),
      "--residents",
      "1",
      "--api",
      "0",
      "--origin",
      "https://friend.example",
    ]);
    await until(() => relay.metric("residents"));
    bob = await relay.join("bob");
    alice = await relay.join("alice", {
      handler: async (request) => {
        received.push(request);
        return { status: 200, headers: new Map(), body: request.body, ...responseOverrides };
      },
    });
  });
  beforeEach(() => {
    received = [];
    responseOverrides = {};
  });
  afterAll(() => relay.stop());

  const post = `POST /dm HTTP/1.1\r\n${headersFor("alice")}`;
  const lastHeaders = () => Object.fromEntries(received.at(-1)?.headers ?? []);
  const zoeInBytes = Buffer.from("zoë").toString("latin1");

  test.each([0, 1, 70_000, 4_000_000])(
    "an external request with %i bytes and its response are forwarded unchanged",
    async (size) => {
      const body = seededBytes(size);
      responseOverrides = {
        status: 403,
        headers: new Map([
          ["x-nara-name", "zoë"],
          ["retry-after", "7"],
        ]),
      };
      const forwarded = {
        "content-type": "a/b",
        accept: "c/d",
        "user-agent": "Go-http-client/1.1",
      };
      const dropped = {
        cookie: "a",
        authorization: `Basic ${btoa("alice:secret")}`,
        "x-forwarded-for": "1.2.3.4",
        te: "trailers",
      };
      const headers = { ...forwarded, ...dropped, "x-nara-name": zoeInBytes };
      const response = await httpRequest(alice.address, {
        method: "POST",
        path: "/dm?a=x%20y&z",
        headers,
        body,
      });
      expect(received.map(({ method, target }) => `${method} ${target}`)).toEqual([
        "POST /dm?a=x%20y&z",
      ]);
      expect(lastHeaders()).toEqual({
        ...forwarded,
        "x-nara-name": "zoë",
        "x-nara-source": expect.any(String),
      });
      expect(response.status).toBe(403);
      expect(response.headers).toMatchObject({ "x-nara-name": zoeInBytes, "retry-after": "7" });
      expect(response.bytes.equals(body)).toBe(true);
    },
  );

  test.each([0, 4_000_000])(
    "a request between tunnels with %i bytes and its response are forwarded unchanged",
    async (size) => {
      const body = seededBytes(size);
      const headers = new Map([["x-nara-name", "zoë"]]);
      responseOverrides = { status: 403, headers };
      const response = await bob.send(alice.address, {
        method: "POST",
        target: "/dm?a=%20",
        headers,
        body,
      });
      if (!response.ok) throw new Error(response.error.message);
      expect([received[0]?.target, lastHeaders()["x-nara-name"]]).toEqual(["/dm?a=%20", "zoë"]);
      expect([response.value.status, response.value.headers.get("x-nara-name")]).toEqual([
        403,
        "zoë",
      ]);
      expect(body.equals(response.value.body)).toBe(true);
    },
  );

  test.each([undefined, "Bearer alice", "Basic !", `Basic ${btoa(":alice")}`])(
    "a request with the authorization %s has no label, and no nara responds",
    async (authorization) => {
      const headers = authorization === undefined ? {} : { authorization };
      const response = await httpRequest(alice.address.replace("alice@", ""), {
        path: "/ping",
        headers,
      });
      expect(response).toMatchObject({ status: 421, text: expect.stringContaining("no nara") });
      expect(received).toEqual([]);
    },
  );

  test("paths with dots and encoded slashes arrive unchanged", async () => {
    const paths = [
      "/../../etc/passwd",
      "/a/../dm",
      "/%2e%2e/dm",
      "/..%2fdm",
      "//dm",
      "/dm/",
      "/dm%00",
      "/\\dm",
      "/dm?../..",
      "/%",
    ];
    for (const path of paths) await httpRequest(alice.address, { path });
    expect(received.map(({ target }) => target)).toEqual(paths);
  });

  test("x-nara-source distinguishes client IPs without revealing them, and cannot be forged", async () => {
    await httpRequest(alice.address, { from: "127.7.7.1" });
    await httpRequest(alice.address, { from: "127.7.7.1", headers: { "x-nara-source": "forged" } });
    await httpRequest(alice.address, { from: "127.7.7.2" });
    await bob.fetchText(alice.address, { headers: new Map([["x-nara-source", "forged"]]) });
    const tokens = received.map(({ headers }) => headers.get("x-nara-source"));
    expect(tokens[0]).toBe(tokens[1]);
    expect(new Set(tokens).size).toBe(3);
    for (const token of tokens) expect(token).not.toMatch(/^$|127\.|forged/);
  });

  test("requests to a disconnected nara get 503 with Retry-After until it reconnects", async () => {
    const { client, address } = await relay.join("carol");
    client.stop();
    await until(async () => (await httpRequest(address)).status === 503);
    expect((await httpRequest(address)).headers).toMatchObject({
      ...dataOnly,
      "retry-after": expect.stringMatching(/^\d+$/),
    });
    expect(await bob.fetchText(address)).toMatch(/^(503|unreachable)/);
    await relay.join("carol");
    expect((await httpRequest(address)).text).toBe("carol");
  });

  test("a request fails if the tunnel closes before the response", async () => {
    const dora = await relay.openRawTunnel("dora");
    const pending = httpRequest(dora.address);
    await until(() => dora.frames.some(({ type }) => type === "request"));
    dora.socket.terminate();
    expect([502, 503]).toContain((await pending).status);
  });

  test("a resident serves external and tunnelled requests, including those to its web API", async () => {
    const [resident] = bob.client.bootstrapPeers();
    const address = bob.address.replace("bob@", `${resident?.name}@`);
    const ping = { from: resident?.name, public_key: resident?.publicKey };
    expect(JSON.parse((await httpRequest(address, { path: "/ping" })).text)).toMatchObject(ping);
    expect(JSON.parse((await bob.fetchText(address, { target: "/ping" })).slice(4))).toMatchObject(
      ping,
    );
    const api = await httpRequest(address, { path: "/narae.json" });
    expect([api.status, api.headers]).toMatchObject([200, dataOnly]);
    expect((await httpRequest(address, { path: "/events" })).status).toBe(500);
    const unsigned = await httpRequest(address, {
      method: "POST",
      path: "/gossip/zine",
      body: Buffer.alloc(500_000, " "),
    });
    expect(unsigned.status).toBe(401);
  });

  test("/metrics counts tunnels, requests, bytes and rejections", async () => {
    const names = [
      "tunnels",
      "ingress_requests_total",
      "ingress_request_bytes_total",
      "ingress_response_bytes_total",
      "internal_requests_total",
      "rejections_total",
      "mesh_request_duration_seconds_count",
    ];
    const before = await Promise.all(names.map(relay.metric));
    const emil = await relay.join("emil");
    await httpRequest(alice.address, { method: "POST", body: Buffer.from("hello") });
    await emil.fetchText(alice.address);
    await relay.handshake("emil", { keyOwner: "mallory" });
    for (const [index, name] of names.entries())
      expect(await relay.metric(name), name).toBeGreaterThan(before[index] ?? 0);
    const { text } = await httpRequest(relay.address, { path: "/metrics" });
    for (const name of ["mesh_requests_in_flight", "buffered_bytes", "bus_requests_in_flight"])
      expect(text).toMatch(new RegExp(`^nara_relay_${name} \\d+$`, "m"));
  });

  test.each([
    [200, { host: "localhost:1" }],
    [200, { host: "127.0.0.1:9000:7433" }],
    [421, { host: "evil.example" }],
    [421, { host: "evil.example:9000:7433" }],
    [200, { host: "localhost:1", origin: "http://localhost:1" }],
    [200, { origin: "https://friend.example", "sec-fetch-site": "cross-site" }],
    [403, { origin: "https://evil.example" }],
    [403, { origin: "null" }],
    [403, { "sec-fetch-site": "cross-site", "sec-fetch-dest": "image" }],
    [403, { "sec-fetch-site": "cross-site", "sec-fetch-dest": "iframe" }],
    [200, { "sec-fetch-site": "cross-site", "sec-fetch-dest": "document" }],
    [200, { "sec-fetch-site": "none" }],
  ])("a mesh address responds with %i to %o", async (status, headers) => {
    const response = await httpRequest(alice.address, { headers });
    expect([response.status, response.headers]).toMatchObject([status, dataOnly]);
    expect(received).toHaveLength(status === 200 ? 1 : 0);
  });

  test.each([
    "text/html",
    "TEXT/HTML; charset=utf-8",
    "text/javascript",
    "image/svg+xml",
    "application/xhtml+xml",
    "application/octet-stream",
    "text/plain, text/html",
    "text/plain;,text/html",
    "text/plain; charset=utf-8, application/octet-stream",
    "",
  ])("a response with the content type '%s' becomes 502", async (type) => {
    responseOverrides = {
      headers: new Map([["content-type", type]]),
      body: Buffer.from("<script>"),
    };
    const response = await httpRequest(alice.address);
    expect([response.status, response.headers]).toMatchObject([502, dataOnly]);
    expect(response.text).not.toContain("<script>");
  });

  test.each(["application/json", "application/json; charset=utf-8", "text/plain", undefined])(
    "a response with the content type %s is sandboxed",
    async (type) => {
      responseOverrides = { headers: new Map(type === undefined ? [] : [["content-type", type]]) };
      const { status, headers } = await httpRequest(alice.address);
      expect([status, headers]).toMatchObject([
        200,
        { ...dataOnly, "content-type": type ?? "text/plain; charset=utf-8" },
      ]);
    },
  );

  test.each([201, 204, 206, 300, 301, 302, 303, 304, 308])(
    "a response with status %i becomes 502",
    async (status) => {
      responseOverrides = { status };
      expect((await httpRequest(alice.address)).status).toBe(502);
    },
  );

  test.each([200, 307, 401])(
    "a response with status %i cannot redirect, set cookies or enable CORS",
    async (status) => {
      const hostile = [
        "location",
        "refresh",
        "set-cookie",
        "access-control-allow-origin",
        "service-worker-allowed",
        "clear-site-data",
        "content-disposition",
        "strict-transport-security",
        "www-authenticate",
        "link",
      ];
      responseOverrides = {
        status,
        headers: new Map(
          [...hostile, ...Object.keys(dataOnly)].map((name) => [name, "https://evil.example/"]),
        ),
      };
      const response = await httpRequest(alice.address);
      expect([response.status, response.headers]).toMatchObject([status, dataOnly]);
      expect(Object.keys(response.headers).filter((name) => hostile.includes(name))).toEqual([]);
    },
  );

  test.each([
    "Content-Length: 0\r\nContent-Length: 41\r\n\r\n",
    "Content-Length: 0, 41\r\n\r\n",
    "Content-Length: -1\r\n\r\n",
    "Content-Length: 0x0\r\n\r\n",
    "Content-Length: 99999999999999999999\r\n\r\n",
    "Content-Length: 5\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
    "Transfer-Encoding : chunked\r\n\r\n0\r\n\r\n",
    "Transfer-Encoding: xchunked\r\n\r\n0\r\n\r\n",
    "Transfer-Encoding: chunked, identity\r\n\r\n0\r\n\r\n",
    "Transfer-Encoding: chunked\r\n\r\n5\r\nhello0\r\n\r\n",
    "Transfer-Encoding: chunked\r\n\r\nfffffffffffffffff\r\n",
  ])(
    "a request with the ambiguous length %j is rejected, along with the request smuggled behind it",
    async (rest) => {
      const response = await sendRaw(
        alice.address,
        `${post}${rest}GET /secret HTTP/1.1\r\n${headersFor("alice")}\r\n`,
      );
      expect(response).toMatch(/^HTTP\/1.1 4\d\d/);
      expect(received).toEqual([]);
    },
  );

  test.each([
    [400, "a line break in a header", `${post}X-Nara-Name: a\rX-Nara-Name: b`],
    [400, "a control character", `${post}X-Nara-Name: al\0ice`],
    [400, "a folded header", `${post}X-Nara-Name: a\r\n b`],
    [400, "a repeated header", `${post}X-Nara-Name: a\r\nX-NARA-NAME: b`],
    [400, "two hosts", `${post}Host: evil.example`],
    [400, "a URL as its target", "GET http://elsewhere/ HTTP/1.1\r\nHost: localhost"],
    [400, "a star as its target", "OPTIONS * HTTP/1.1\r\nHost: localhost"],
    [400, "another protocol", "\x16\x03\x01\x02\x00\x01"],
    [431, "a huge head", `${post}X-Nara-Name: ${"x".repeat(40_000)}`],
    [413, "a huge body", `${post}Content-Length: 50000000`],
  ])("a mesh address responds with %i to a request with %s", async (status, _, head) => {
    const response = await sendRaw(alice.address, `${head}\r\nConnection: close\r\n\r\n`);
    expect(response).toMatch(`HTTP/1.1 ${status} `);
    expect(received).toEqual([]);
  });
});
