/** An operator who follows the log's advice once gets a refused page to work. */
import { once } from "node:events";
import { expect, test } from "vitest";
import { tunnelProtocol, tunnelQuery } from "../../../src/tunnel/handshake.ts";
import { serverForTest } from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import { openWebSocket } from "../support/plaza-client.ts";
import { statusAt } from "../support/web-client.ts";

type Headers = Record<string, string>;
const [own, other] = ["https://nara.example", "https://blog.example"];

/** Sends the requests of a page, with the headers as they leave the proxy. */
async function visit(options: readonly string[], headers: Headers, isOwnPage: boolean, env = {}) {
  const server = await serverForTest(options.join(" "), { ...inProcess, env });
  const at = `/tunnel${tunnelQuery("nara.example")}`;
  const { socket, closed } = openWebSocket(server, { at, headers }, tunnelProtocol);
  const isChallenged = once(socket, "message").then(() => true);
  const results = [await Promise.race([closed.then(() => false), isChallenged])];
  socket.terminate();
  if (isOwnPage) {
    results.push((await statusAt(server, "/", { headers })) === 200);
    const cookie = await statusAt(server, "/recovery/cookie/443", { method: "POST", headers });
    results.push(cookie === 204);
  }
  await server.stop();
  return { works: results.every(Boolean), log: server.stderr() };
}

/** Returns the options that the log asks for. `--origin` gets the origin that its line names. */
function followAdvice(log: string): string[] {
  const proxyName = /host name (backend)\b.*pass both to that option/.exec(log)?.[1];
  const website = /The origin (\S+) is not allowed.*--origin URL`/.exec(log)?.[1];
  return [
    ...(log.includes("--public-url URL`") ? ["--public-url", own] : []),
    ...(proxyName ? ["--public-url", `http://${proxyName}`] : []),
    ...(website ? ["--origin", website] : []),
  ];
}

test.each([
  ["forwards the headers", "nara.example", own],
  ["replaces Host with an address", "127.0.0.1:8080", own],
  ["replaces Host with a name", "backend", own],
  ["rewrites Origin to localhost", "localhost:8080", "http://localhost:8080"],
  ["rewrites Origin to an address", "10.0.0.5:8080", "http://10.0.0.5:8080"],
  ["rewrites Origin to a name", "backend:8080", "http://backend:8080"],
])("the server's page, behind a proxy that %s", async (_, host, origin) => {
  const headers = { host, origin, "sec-fetch-site": "same-origin" };
  const { works, log } = await visit([], headers, true);
  expect(works).toBe(false);
  expect(log).not.toContain("--origin");
  expect(await visit(followAdvice(log), headers, true)).toMatchObject({ works: true });
});

test.each(["nara.example", "127.0.0.1:8080"])("another website, with the Host %s", async (host) => {
  const headers = { host, origin: other, "sec-fetch-site": "cross-site" };
  const { works, log } = await visit([], headers, false);
  expect(works).toBe(false);
  expect(await visit(followAdvice(log), headers, false)).toMatchObject({ works: true });
});

test("the advised command keeps the URLs that a variable has set", async () => {
  const env = { NARA_TAB_PUBLIC_URL: own };
  const headers = { host: "new.example", origin: "https://new.example" };
  const { log } = await visit([], headers, true, env);
  const [, advised = ""] = /(--public-url [^`]*)`/.exec(log) ?? [];
  const options = [advised.replace("URL", headers.origin)];
  expect(await visit(options, headers, true, env)).toMatchObject({ works: true });
});

test.each<[Headers, RegExp]>([
  [{ host: "a b" }, /proxy must forward the browser's Host/],
  [{ host: "nara.example" }, /no Origin header/],
  [{ origin: "null" }, /serve it over HTTP.*--origin/],
  [
    { host: "localhost:1", origin: "http://localhost:1", "sec-fetch-site": "cross-site" },
    /forward that header.*--origin/,
  ],
])("if no option alone allows %j, the log says what else to change", async (headers, advice) => {
  const { works, log } = await visit(["--public-url", own], headers, true);
  expect(works).toBe(false);
  expect(log).toMatch(advice);
});
