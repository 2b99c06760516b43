/** The library's option `headers`, through a login proxy. */
import { once } from "node:events";
import { createServer, type IncomingMessage, request, type Server } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { pipeline } from "node:stream";
import { expect, onTestFinished, test } from "vitest";
import { browserPlatform } from "../../../src/library/browser-platform.ts";
import { createNaraOn } from "../../../src/library/create-nara.ts";
import { createNara, type NaraOptions } from "../../../src/library/node.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { eventually, serverForFile } from "../support/fixtures.ts";

const server = await serverForFile("--residents 1");
const headers = { Cookie: "session=secret", "X-Token": "also secret" };

async function listen(listener: Server): Promise<string> {
  await once(listener.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void listener.close());
  return `http://127.0.0.1:${(listener.address() as AddressInfo).port}`;
}

/** Forwards the requests that have the headers, and redirects all others to a login on another origin. */
async function startProxy(session = headers.Cookie) {
  const seen = { passed: [] as unknown[], denied: [] as unknown[], atLogin: [] as unknown[] };
  const location = await listen(
    createServer(({ url }, response) => {
      seen.atLogin.push(url);
      response.end();
    }),
  );
  const admit = ({ url, headers: sent }: IncomingMessage): boolean => {
    const isLoggedIn = sent.cookie === session && sent["x-token"] === headers["X-Token"];
    seen[isLoggedIn ? "passed" : "denied"].push(url?.split("?")[0]);
    return isLoggedIn;
  };
  const proxy = createServer((incoming, response) => {
    if (!admit(incoming)) return void response.writeHead(302, { location }).end();
    request(server.url + incoming.url, { method: incoming.method }, (upstream) =>
      upstream.pipe(response.writeHead(upstream.statusCode!, upstream.headers)),
    )
      .on("error", () => response.destroy())
      .end();
  });
  const tunnels = new Set<{ destroy(): void }>();
  proxy.on("upgrade", (incoming, socket) => {
    socket.on("error", () => {});
    if (!admit(incoming))
      return void socket.end(`HTTP/1.1 302 Found\r\nLocation: ${location}\r\n\r\n`);
    const upstream = connect(Number(new URL(server.url).port), "127.0.0.1");
    const lines = Object.entries(incoming.headers).map(([name, value]) => `${name}: ${value}\r\n`);
    upstream.write(`GET ${incoming.url} HTTP/1.1\r\n${lines.join("")}\r\n`);
    pipeline(socket, upstream, socket, () => {});
    tunnels.add(socket);
  });
  const disconnect = () => {
    for (const socket of tunnels) socket.destroy();
  };
  return { url: await listen(proxy), seen, disconnect };
}

async function naraForTest(options: NaraOptions) {
  const nara = await createNara(options);
  onTestFinished(nara.stop);
  return nara;
}

test("every request and socket carries the headers, also after a reconnect", async () => {
  const { url, seen, disconnect } = await startProxy();
  const nara = await naraForTest({ server: url, headers });
  await nara.start();
  await unwrap(nara.waitForHistory());
  expect(new Set(seen.passed.splice(0))).toEqual(new Set(["/healthz", "/mqtt", "/tunnel"]));
  disconnect();
  await eventually(() => expect(seen.passed).toEqual(expect.arrayContaining(["/mqtt", "/tunnel"])));
  expect(seen.denied).toEqual([]);
});

test.for([
  ["an object whose value ends with a line break", { ...headers, Cookie: `${headers.Cookie}\r\n` }],
  ["a Headers instance", new Headers(headers)],
] as const)("the WebSocket of a broker carries the headers of %s", async ([, given]) => {
  const { url, seen } = await startProxy();
  await (await naraForTest({ plaza: `${url.replace("http", "ws")}/mqtt`, headers: given })).start();
  expect(seen).toMatchObject({ passed: ["/mqtt"], denied: [] });
});

test("with an expired session, the error names the option, and no redirect is followed", async () => {
  const { url, seen } = await startProxy("session=another");
  const nara = await naraForTest({ server: url, headers });
  await expect(nara.start()).rejects.toThrow(/302.*login proxy.*"headers"/);
  const onBroker = await naraForTest({ plaza: `${url.replace("http", "ws")}/mqtt`, headers });
  await expect(onBroker.start()).rejects.toThrow("302");
  expect(seen).toMatchObject({
    denied: expect.arrayContaining(["/healthz", "/mqtt"]),
    atLogin: [],
  });
});

test.for([
  "Cookie: secret",
  ["Cookie: secret"],
  null,
  { Cookie: undefined },
  { "Cookie: secret": "" },
  { Cookie: "secret\r\nHost: other" },
  { Cookie: "secret\u0001" },
  { Cookie: "secret €" },
])("the headers %j are rejected without being quoted", async (given) => {
  const error = await createNara({ server: server.url, headers: given as never }).catch(String);
  expect(error).toMatch(/^TypeError: The option "headers" must/);
  expect(error).not.toContain("secret");
});

test("headers are rejected where they could not be sent", async () => {
  const plaza = server.url.replace("http", "mqtt");
  await expect(createNara({ plaza, headers })).rejects.toThrow("headers need an address");
  await expect(createNaraOn(browserPlatform(), { server: server.url, headers })).rejects.toThrow(
    '"headers" requires Node',
  );
});
