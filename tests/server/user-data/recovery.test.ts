/** Tests the HTTP routes for wrapped (encrypted) souls and the recovery cookie. */
import { afterAll, expect, test } from "vitest";
import { sha256Hex } from "../../../src/nara/codec/sha256.ts";
import { httpRequest, startRelay } from "../support/relay.ts";
import { publicMesh } from "../support/server.ts";
import { fetchPath, type HttpOptions, statusAt } from "../support/web-client.ts";

const relay = await startRelay([
  "--verbose",
  "--public-url",
  "https://nara.example,http://nara.lan:8080",
  ...(await publicMesh()),
]);
afterAll(relay.stop);
const alice = await relay.join("alice");
const [key, unknownKey, wrappedSoul] = ["a1".repeat(32), "b2".repeat(32), "d3JhcHBlZA=="];
await alice.server.request("recovery.set", { id: sha256Hex(key), wrappedSoul });
const origin = `http://127.0.0.1:${relay.server.port}`;
const path = `/recovery/cookie/${relay.server.port}`;
const cookie = `nara-recovery=${key}`;

const fromPage = (method: string, { headers, ...rest }: HttpOptions = {}) =>
  fetchPath(relay.server, path, { method, headers: { origin, ...headers }, ...rest });

test("scripts can fetch a wrapped soul by the hash of its key", async () => {
  const soulPath = `/recovery/souls/${sha256Hex(key)}`;
  expect(await fetchPath(relay.server, soulPath)).toMatchObject({
    text: wrappedSoul,
    headers: { "cache-control": "no-store" },
  });
  expect(await statusAt(relay.server, soulPath, { headers: { accept: "text/html" } })).toBe(406);
  expect(await statusAt(relay.server, `/recovery/souls/${sha256Hex(unknownKey)}`)).toBe(410);
});

test("the page sets, reads and deletes the cookie, and the key is never logged", async () => {
  expect((await fromPage("PUT", { body: key })).headers).toMatchObject({
    "set-cookie": [`${cookie}; Max-Age=31536000; Path=${path}; HttpOnly; SameSite=Strict`],
    "cache-control": "no-store",
  });
  const read = await fromPage("POST", { headers: { cookie: `other=1; ${cookie}` } });
  expect(JSON.parse(read.text)).toEqual({ key, wrappedSoul });
  expect(read.headers["cache-control"]).toBe("no-store");
  expect(String((await fromPage("DELETE")).headers["set-cookie"])).toContain(
    `nara-recovery=; Max-Age=0; Path=${path}`,
  );
  expect(relay.server.stdout() + relay.server.stderr()).not.toContain(key);
});

test("a missing cookie, a missing soul and an invalid key get different status codes", async () => {
  expect((await fromPage("POST")).status).toBe(204);
  expect(
    (await fromPage("POST", { headers: { cookie: `nara-recovery=${unknownKey}` } })).status,
  ).toBe(410);
  expect((await fromPage("PUT", { body: `${key}; Path=/` })).status).toBe(400);
});

test("a page on plain HTTP gets no cookie, and can delete one that it has", async () => {
  const request = (method: string, body = "") =>
    fetchPath(relay.server, "/recovery/cookie/8080", {
      method,
      body,
      headers: { origin: "http://nara.lan:8080" },
    });
  expect((await request("PUT", key)).headers).not.toHaveProperty("set-cookie");
  expect(String((await request("DELETE")).headers["set-cookie"])).toContain("Max-Age=0");
});

test("behind a proxy that terminates TLS, the cookie is Secure", async () => {
  const { headers } = await fetchPath(relay.server, "/recovery/cookie/443", {
    method: "PUT",
    body: key,
    headers: { origin: "https://nara.example" },
  });
  expect(String(headers["set-cookie"])).toContain("; Secure");
});

test("behind a proxy that rewrites Origin to localhost, the cookie belongs to the public URL", async () => {
  const put = (port: number, headers: Record<string, string>) =>
    fetchPath(relay.server, `/recovery/cookie/${port}`, { method: "PUT", body: key, headers });
  const { headers } = await put(443, { origin });
  expect(String(headers["set-cookie"])).toMatch(/Path=\/recovery\/cookie\/443;.* Secure/);
  expect((await put(443, { origin, "sec-fetch-site": "cross-site" })).status).toBe(403);
  expect((await put(444, { origin })).status).toBe(403);
  await expect.poll(relay.server.stderr).toMatch(/forwarded port.*--public-url URL/);
});

test.each([
  ["no origin", {}],
  ["a sandboxed iframe", { origin: "null" }],
  ["another website", { origin: "https://evil.example" }],
  ["another port", { origin: "http://127.0.0.1:1" }],
  ["another origin of the same site", { origin, "sec-fetch-site": "same-site" }],
])("a request from %s cannot use the cookie", async (_, headers) => {
  for (const method of ["GET", "POST", "PUT", "DELETE"])
    expect(await statusAt(relay.server, path, { method, headers: { ...headers, cookie } })).toBe(
      403,
    );
});

test("a nara on the mesh port of the same host neither receives nor sets cookies", async () => {
  const mallory = await relay.join("mallory", {
    handler: async ({ headers }) => ({
      status: 200,
      headers: new Map([["set-cookie", cookie]]),
      body: Buffer.from(headers.get("cookie") ?? "no cookie"),
    }),
  });
  const response = await httpRequest(mallory.address, { path, headers: { cookie } });
  expect(response.text).toBe("no cookie");
  expect(response.headers).not.toHaveProperty("set-cookie");
});
