/**
 * Tests that other websites cannot use the server (promise 3 of docs/explanation/threat-model.md).
 * Also covers proxies and TLS.
 */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { hostname } from "node:os";
import { createServer, type TlsOptions } from "node:tls";
import { expect, onTestFinished, test } from "vitest";
import { listen } from "../../../src/adapters/plaza/testing/test-broker.ts";
import { previewVillage } from "../../../src/shared/server-contract.ts";
import { tunnelProtocol, tunnelQuery } from "../../../src/tunnel/handshake.ts";
import { tunnelVersion } from "../../../src/tunnel/version.ts";
import { writeTestCertificate } from "../support/certificate.ts";
import {
  apiPortsOf,
  eventually,
  foldersForFile,
  serverForFile,
  serverForTest,
  startupErrorOf,
} from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import {
  type ConnectOptions,
  chatTopic,
  joinPlaza,
  openWebSocket,
} from "../support/plaza-client.ts";
import { fetchPath, statusAt } from "../support/web-client.ts";

const newFolder = foldersForFile();
const server = await serverForFile(
  "--metrics --residents 1 --api 0 --public-url https://nara.example,https://two.example " +
    "--origin https://friend.example --origin https://pal.example --embed-on https://blog.example",
);
const api = { port: apiPortsOf(server)[0] ?? 0 };
const own = `127.0.0.1:${server.port}`;

/**
 * Opens a tunnel, and returns "challenge", or the close code and reason if the server rejects it.
 */
async function startOfTunnel(target: { readonly port: number }, route: ConnectOptions) {
  const at = `/tunnel?version=${tunnelVersion}`;
  const { socket, closed } = openWebSocket(target, { at, ...route }, tunnelProtocol);
  const first = await Promise.race([closed, once(socket, "message").then(() => "challenge")]);
  socket.terminate();
  return first;
}

test.each<Record<string, string>>([
  {},
  { host: "localhost:1" },
  { host: hostname() },
  { host: `${hostname()}.local` },
  { host: "NARA.example" },
  { origin: `http://${own}` },
  { host: "nara.example", origin: "https://nara.example" },
  { origin: "https://two.example" },
  { origin: "https://friend.example" },
  { origin: "https://pal.example" },
])("a request with %j is accepted everywhere", async (headers) => {
  expect(await statusAt(server, "/", { headers })).toBe(200);
  expect(await statusAt(server, "/metrics", { headers })).toBe(200);
  if (headers.origin !== `http://${own}`) expect(await statusAt(api, "/", { headers })).toBe(200);
  (await joinPlaza(server, "alice", { headers })).terminate();
  expect(await startOfTunnel(server, { headers })).toBe("challenge");
});

test.each<[Record<string, string>, number, string]>([
  [{ host: "evil.example" }, 421, "--public-url"],
  [{ host: "evil.example", origin: "http://evil.example" }, 421, "--public-url"],
  [{ host: "evil.example", "x-forwarded-proto": "https" }, 421, "--public-url"],
  [{ host: "evil.example", "x-forwarded-host": "nara.example" }, 421, "--public-url"],
  [{ host: "nara.example.evil.example" }, 421, "--public-url"],
  [{ host: "127.0.0.1.evil.example" }, 421, "--public-url"],
  [{ host: "friend.example" }, 421, "--public-url"],
  [{ origin: "https://evil.example" }, 403, "--origin"],
  [{ origin: "http://127.0.0.1:1" }, 403, "--origin"],
  [{ origin: "http://friend.example" }, 403, "--origin"],
  [{ origin: "https://friend.example.evil.example" }, 403, "--origin"],
  [{ origin: "https://blog.example" }, 403, "--origin"],
  [{ origin: "null" }, 403, ""],
  [
    { host: "localhost:1", origin: "http://localhost:1", "sec-fetch-site": "cross-site" },
    403,
    "rewrites",
  ],
])("a request with %j is rejected everywhere with %i", async (headers, status, option) => {
  const rejection = { status, text: expect.stringContaining(option) };
  for (const path of ["/", "/metrics", "/card/alice.png", "/embed/../metrics"]) {
    const response = await fetchPath(server, path, { headers });
    expect([path, response]).toMatchObject([path, rejection]);
  }
  for (const path of ["/narae.json", "/events"]) {
    expect([path, await statusAt(api, path, { headers })]).toEqual([path, status]);
  }
  // A WebSocket close reason is limited in length, so for a long host name it only refers to the
  // log.
  const closed = { code: 1008, reason: expect.stringMatching(`${option}|log`) };
  for (const at of ["/mqtt", "/mqtt/blog.example"]) {
    expect(await openWebSocket(server, { at, headers }).closed).toEqual(closed);
  }
  expect(await startOfTunnel(server, { headers })).toEqual(closed);
  await eventually(() => expect(server.stderr()).toContain(option));
});

test("a nara that states the host that it has dialled gets a challenge only for one of ours", async () => {
  expect(await startOfTunnel(server, { at: `/tunnel${tunnelQuery("two.example")}` })).toBe(
    "challenge",
  );
  expect(await startOfTunnel(server, { at: `/tunnel${tunnelQuery("evil.example")}` })).toEqual({
    code: 1008,
    reason: expect.stringContaining("--public-url"),
  });
});

test("the page is served for any IP address as host, but a tunnel only for an address of this machine", async () => {
  const headers = { host: "203.0.113.7" };
  expect(await statusAt(server, "/", { headers })).toBe(200);
  expect(await statusAt(server, "/", { headers: { host: "[2001:db8::1]:80" } })).toBe(200);
  expect(await startOfTunnel(server, { headers })).toMatchObject({ code: 1008 });
});

test("other websites may link to a web API, but not load it as an image, script or iframe", async () => {
  const loadAs = (dest: string) => ({
    headers: { "sec-fetch-site": "cross-site", "sec-fetch-dest": dest },
  });
  for (const dest of ["image", "script", "iframe", "empty"]) {
    expect([dest, await statusAt(api, "/narae.json", loadAs(dest))]).toEqual([dest, 403]);
  }
  expect(await statusAt(api, "/narae.json", loadAs("document"))).toBe(200);
  expect(await statusAt(server, "/embed.js", loadAs("script"))).toBe(200);
});

test("only a website of --origin may read a web API", async () => {
  const origin = "https://friend.example";
  const listed = await fetchPath(api, "/narae.json", { headers: { origin } });
  expect(listed.headers["access-control-allow-origin"]).toBe(origin);
  expect((await fetchPath(api, "/narae.json")).headers).not.toHaveProperty(
    "access-control-allow-origin",
  );
});

test("a secondary domain serves the app and the embeds, and sets the recovery cookie", async () => {
  const headers = { host: "two.example", origin: "https://two.example" };
  for (const path of ["/", "/service-worker.js", "/embed.js", "/village/blog.example"])
    expect(await statusAt(server, path, { headers }), path).toBe(200);
  const request = { method: "PUT", headers, body: "a1".repeat(32) };
  const response = await fetchPath(server, "/recovery/cookie/443", request);
  expect(response.headers).toHaveProperty("set-cookie");
});

test("the policy of an embedded nara names the requested and the public origin, for WebKit", async () => {
  const headers = { host: "two.example", "x-forwarded-proto": "https" };
  const response = await fetchPath(server, "/embed/alice", { headers });
  const policy = String(response.headers["content-security-policy"]).split(/; */);
  for (const directive of ["script-src", "style-src", "connect-src"])
    expect(policy).toContain(`${directive} 'self' https://two.example https://nara.example`);
});

test("link previews use the first --public-url", async () => {
  expect((await fetchPath(server, "/nara/alice")).text).toContain(
    "https://nara.example/card/alice.png",
  );
});

test("with --embed-on, only the listed websites get iframes and a village", async () => {
  for (const path of ["/embed/alice", "/village/blog.example"]) {
    const policy = String((await fetchPath(server, path)).headers["content-security-policy"]);
    expect(policy.split(/; */)).toContain(
      "frame-ancestors 'self' https://blog.example https://www.blog.example",
    );
  }
  await joinPlaza(server, "alice", { at: "/mqtt/blog.example" });
  const other = openWebSocket(server, { at: "/mqtt/evil.example" });
  expect(await other.closed).toMatchObject({ code: 1008 });
  await eventually(() => expect(server.stderr()).toContain("--embed-on"));
});

test.each([
  ["", undefined],
  [
    "--embed-on https://www.shop.example:8443,http://127.0.0.1:81",
    "frame-ancestors 'self' https://www.shop.example:8443 https://shop.example:8443 http://127.0.0.1:81",
  ],
])("with the options %j, readers with and without www meet", async (line, ancestors) => {
  const shop = await serverForTest(line, inProcess);
  const policy = String(
    (await fetchPath(shop, "/village/shop.example")).headers["content-security-policy"],
  );
  expect(/frame-ancestors[^;]*/.exec(policy)?.[0]).toBe(ancestors);
  const alice = await joinPlaza(shop, "alice", { at: "/mqtt/shop.example", filter: chatTopic });
  const bob = await joinPlaza(shop, "bob", { at: "/mqtt/www.shop.example", filter: chatTopic });
  bob.publish(chatTopic, "hello");
  await bob.waitForMessage("hello");
  await alice.ping();
  expect(alice.texts()).toContain("hello");
});

test("a website that --embed-on refuses is logged once, with the remedy", async () => {
  const listing = await serverForTest("--embed-on https://blog.example", inProcess);
  const load = (path: string, referer: string, dest = "iframe") =>
    fetchPath(listing, path, { headers: { referer, "sec-fetch-dest": dest } });
  await load("/village/www.blog.example", "https://www.blog.example/");
  await load("/embed/alice", listing.url);
  await load("/embed/alice", "https://links.example/", "document");
  await load("/embed/alice", "https://shop.example/private/path");
  await load("/embed/bob", "https://shop.example/");
  await load("/village/blog.example", "http://blog.example/");
  await listing.stop();
  expect(listing.stderr().match(/refused an embed.*/g)).toEqual(
    ["https://shop.example", "http://blog.example"].map(
      (origin) => `refused an embed on ${origin}. To allow it, add that origin to --embed-on`,
    ),
  );
});

test("with --embed-on, the embed dialog still gets the village for its preview", async () => {
  await joinPlaza(server, "bob", { at: `/mqtt/${previewVillage}` });
});

test("the log suggests --trust-proxy when an untrusted proxy forwards requests", async () => {
  await fetchPath(server, "/", { headers: { "x-forwarded-for": "203.0.113.7" } });
  await eventually(() => expect(server.stderr()).toContain("--trust-proxy"));
});

test("with a certificate, the whole HTTP port uses TLS, and --plaza verifies the certificate", async () => {
  const { certFile, keyFile } = writeTestCertificate(newFolder());
  const secure = await serverForTest(
    `--tls-cert ${certFile} --tls-key ${keyFile} --metrics`,
    inProcess,
  );
  const ca = readFileSync(certFile);
  expect(secure.url).toMatch(/^https:/);
  for (const path of ["/", "/healthz", "/metrics"]) {
    expect([path, await statusAt(secure, path, { ca })]).toEqual([path, 200]);
  }
  await expect(fetchPath(secure, "/")).rejects.toThrow();
  await joinPlaza(secure, "alice", { ca, headers: { origin: secure.url } });
  expect(await startOfTunnel(secure, { ca })).toBe("challenge");
  const forged = { origin: secure.url.replace("https", "http") };
  expect(await statusAt(secure, "/", { ca, headers: forged })).toBe(403);

  const plaza = `--plaza wss://127.0.0.1:${secure.port}/mqtt`;
  expect(await startupErrorOf(plaza, inProcess)).toContain("certificate");
  await joinPlaza(await serverForTest(`${plaza} --plaza-insecure`, inProcess), "bob");
});

async function startTlsListener(options: TlsOptions = {}) {
  const { certFile, keyFile } = writeTestCertificate(newFolder());
  const listener = createServer({
    cert: readFileSync(certFile),
    key: readFileSync(keyFile),
    ...options,
  });
  onTestFinished(() => void listener.close());
  return { port: await listen(listener), certFile };
}

test("if we refuse the broker's certificate, the error says so, with the remedy", async () => {
  const { port, certFile } = await startTlsListener();
  expect(await startupErrorOf(`--plaza tls://127.0.0.1:${port}`, inProcess)).toMatch(
    /nara-tab refused the certificate.*NODE_EXTRA_CA_CERTS.*--plaza-insecure/,
  );
  const env = { NODE_EXTRA_CA_CERTS: certFile };
  expect(await startupErrorOf(`--plaza tls://localhost:${port}`, { env })).toMatch(
    /nara-tab refused the certificate.*Use the host name/,
  );
});

test.each(["TLSv1.2", "TLSv1.3"] as const)(
  "if a broker with %s requires a client certificate, the error says that it refused us",
  async (maxVersion) => {
    const { port } = await startTlsListener({ requestCert: true, maxVersion });
    for (const scheme of ["ssl", "wss"])
      expect(
        await startupErrorOf(`--plaza ${scheme}://127.0.0.1:${port} --plaza-insecure`, inProcess),
      ).toMatch(/the broker at .* refused our TLS handshake.*client certificate/);
  },
);

test("a missing certificate or a mismatched key is rejected with the file name", async () => {
  const [{ certFile }, { keyFile }] = [
    writeTestCertificate(newFolder()),
    writeTestCertificate(newFolder()),
  ];
  expect(await startupErrorOf(`--tls-cert ${certFile} --tls-key ${keyFile}`, inProcess)).toContain(
    keyFile,
  );
  expect(await startupErrorOf(`--tls-cert /no/cert --tls-key ${keyFile}`, inProcess)).toContain(
    "/no/cert",
  );
});
