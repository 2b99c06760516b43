/**
 * Tests the HTTP routes: static files, link previews, embeds, cards, news streams and the
 * rendezvous.
 */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { readBuildMarker } from "../../../src/shared/build-marker.ts";
import { embedPathOf, shortKeyOf } from "../../../src/shared/embed-paths.ts";
import { seededBytes } from "../../support/seeds/seeded-process.ts";
import { nowNs, residentsOf, serverForFile, signerNamed } from "../support/fixtures.ts";
import { joinPlaza } from "../support/plaza-client.ts";
import { buildFolder } from "../support/server.ts";
import {
  fetchPath,
  getText,
  rawSocket,
  statusAt,
  textUntilClosed,
  upgradeText,
  watch,
} from "../support/web-client.ts";

const server = await serverForFile("--residents 1");
const [resident = ""] = residentsOf(server);
const pageFolder = join(buildFolder, "page");
const script = `/assets/${readdirSync(join(pageFolder, "assets")).find((name) => /^index-.*js$/.test(name))}`;
const labScript = `/lab/assets/${readdirSync(join(pageFolder, "lab/assets")).find((name) => /worker.*js$/.test(name))}`;
const policyAt = async (path: string) =>
  String((await fetchPath(server, path)).headers["content-security-policy"]).split(/; */);

test.each(["/", "/neighbours", "/nara/alice", "/nara/alice/game", "/settings?x=1", "/nara/%E0%"])(
  "the route %s serves the page with its security headers",
  async (path) => {
    const { status, headers, text } = await fetchPath(server, path);
    expect(status).toBe(200);
    expect(text).toContain(script);
    expect(headers).toMatchObject({
      "content-type": expect.stringMatching(/^text\/html; charset=utf-8$/i),
      "cache-control": "no-cache, no-transform",
      "x-content-type-options": "nosniff",
      "referrer-policy": "no-referrer",
      "cross-origin-opener-policy": "same-origin",
      "cross-origin-resource-policy": "same-origin",
      "permissions-policy": expect.stringContaining("camera=(self)"),
    });
  },
);

test("the page may run only its own scripts, may connect to any broker, and may not be framed", async () => {
  const inline = /<script>(.*?)<\/script>/s.exec((await fetchPath(server, "/")).text)?.[1] ?? "";
  const hash = Buffer.from(await crypto.subtle.digest("SHA-256", Buffer.from(inline)));
  expect(await policyAt("/")).toEqual(
    expect.arrayContaining([
      "default-src 'self'",
      `script-src 'self' 'sha256-${hash.toString("base64")}'`,
      "connect-src 'self' ws: wss:",
      "object-src 'none'",
      "base-uri 'none'",
      "frame-ancestors 'none'",
    ]),
  );
});

test("a module comes without the policies of a document, which a worker's script needs", async () => {
  const { headers } = await fetchPath(server, script);
  expect(headers["content-security-policy"]).toBeUndefined();
  expect(headers).toMatchObject({
    "x-content-type-options": "nosniff",
    "cross-origin-resource-policy": "same-origin",
  });
  for (const path of ["/nara-worker.js", "/service-worker.js", "/assets/missing.js"])
    expect(await policyAt(path)).toEqual(await policyAt("/"));
});

test.each([
  [script, "text/javascript", "immutable"],
  [labScript, "text/javascript", "immutable"],
  ["/lab/index.html", "text/html", "no-cache"],
  ["/nara-worker.js", "text/javascript", "no-cache"],
  ["/service-worker.js", "text/javascript", "no-cache"],
  ["/manifest.webmanifest", "application/manifest+json", "no-cache"],
  ["/nara.svg", "image/svg+xml", "no-cache"],
  ["/install/icon-192.png", "image/png", "no-cache"],
])("%s is sent unchanged as %s, and its caching is %s", async (path, type, caching) => {
  const { bytes, headers } = await fetchPath(server, path);
  expect(bytes.equals(readFileSync(join(pageFolder, path)))).toBe(true);
  expect(headers["content-type"]).toContain(type);
  expect(headers["cache-control"]).toContain(caching);
});

test.each(["/", script, labScript])(
  "%s supports compression, revalidation and HEAD",
  async (path) => {
    const plain = await fetchPath(server, path);
    const compressed = await fetchPath(server, path, { headers: { "accept-encoding": "gzip" } });
    expect(compressed.headers["content-encoding"]).toBe("gzip");
    expect(compressed.headers.vary).toMatch(/accept-encoding/i);
    expect(gunzipSync(compressed.bytes).equals(plain.bytes)).toBe(true);
    const known = { "if-none-match": String(plain.headers.etag) };
    expect(await fetchPath(server, path, { headers: known })).toMatchObject({
      status: 304,
      text: "",
    });
    expect(await statusAt(server, path, { headers: { "if-none-match": '"old"' } })).toBe(200);
    expect(await fetchPath(server, path, { method: "HEAD" })).toMatchObject({
      status: 200,
      text: "",
    });
  },
);

test("a browser that accepts Brotli gets Brotli-compressed scripts", async () => {
  const compressed = await fetchPath(server, script, {
    headers: { "accept-encoding": "gzip, br" },
  });
  expect(compressed.headers["content-encoding"]).toBe("br");
  expect(
    brotliDecompressSync(compressed.bytes).equals((await fetchPath(server, script)).bytes),
  ).toBe(true);
});

test("the 404 page links to the app, and pages accept only GET and HEAD", async () => {
  for (const path of ["/nothing", "/assets/old-12345678.js", "/assets/", "/metrics"]) {
    expect([path, await statusAt(server, path)]).toEqual([path, 404]);
  }
  expect((await fetchPath(server, "/nothing")).text).toContain('href="/"');
  const posted = await fetchPath(server, "/", { method: "POST", body: "x" });
  expect(posted).toMatchObject({ status: 405, headers: { allow: "GET, HEAD" } });
});

test.each([
  "/../server/main.js",
  "/%2e%2e/server/main.js",
  "/assets/..%2f..%2fserver%2fmain.js",
  "/assets/..%5c..%5cserver%5cmain.js",
  "/..\\server\\main.js",
  "//etc/passwd",
  "/index.html%00.js",
  "/%",
])("the path %s reads no file", async (path) => {
  expect([400, 404]).toContain(await statusAt(server, path));
});

test.each(["/mqtt", "/mqtt?village=2", "/mqtt/blog.example", "/tunnel"])(
  "%s explains that a request lacks the upgrade headers",
  async (path) => {
    expect(await fetchPath(server, path)).toMatchObject({
      status: 426,
      text: expect.stringContaining("Upgrade and Connection headers"),
    });
  },
);

test("all pages have the same build marker", async () => {
  const markerAt = async (path: string) => readBuildMarker((await fetchPath(server, path)).text);
  const buildId = await markerAt("/index.html");
  expect(buildId).toBeDefined();
  for (const path of ["/", "/lab/", "/embed/alice", "/village/blog.example"])
    expect(await markerAt(path), path).toBe(buildId);
});

test("all pages have their own dark theme, and ask Dark Reader not to recolour the auras", async () => {
  for (const path of ["/", "/lab/", "/embed/alice", "/village/blog.example"])
    expect((await fetchPath(server, path)).text, path).toContain('<meta name="darkreader-lock"');
});

test("the server marks its rejections, so that pages do not mistake them for a login", async () => {
  const headers = { origin: "https://evil.example" };
  expect(await fetchPath(server, "/operator.json", { headers })).toMatchObject({
    status: 403,
    headers: { "nara-server": "1" },
  });
});

test("no other path accepts a WebSocket", async () => {
  const socket = rawSocket(server.port);
  socket.write(upgradeText("/nothing"));
  expect(await textUntilClosed(socket)).toMatch(/^HTTP\/1.1 404/);
});

test("/healthz responds to any host name, also over HTTP/1.0, and is never cached", async () => {
  expect(await fetchPath(server, "/healthz", { headers: { host: "internal" } })).toMatchObject({
    status: 200,
    text: "ok\n",
    headers: { "cache-control": "no-store", date: expect.any(String) },
  });
  const socket = rawSocket(server.port);
  socket.write("GET /healthz HTTP/1.0\r\n\r\n");
  expect(await textUntilClosed(socket)).toMatch(/^HTTP\/1.. 200/);
});

test.each([
  ["two lengths", getText("/", "Content-Length: 1\r\nContent-Length: 2\r\n"), 400],
  ["a length and chunks", getText("/", "Content-Length: 1\r\nTransfer-Encoding: chunked\r\n"), 400],
  ["a huge head", getText("/", `X: ${"x".repeat(40_000)}\r\n`), 431],
])("a request with %s is rejected", async (_, text, status) => {
  const socket = rawSocket(server.port);
  socket.write(text);
  expect(await textUntilClosed(socket)).toContain(`HTTP/1.1 ${status}`);
});

test("the link to a nara has a preview with its card, and cannot inject other text", async () => {
  const { text } = await fetchPath(server, "/nara/alice");
  expect(text).toMatch(/<title>[^<]*alice/);
  expect(text).toContain(`property="og:image" content="${server.url}/card/alice.png"`);
  expect(text).toContain(`${server.url}/oembed?url=`);
  expect((await fetchPath(server, "/nara/%22%3E%3Cmallory%3E")).text).not.toContain("mallory");
  const behindProxy = await fetchPath(server, "/", { headers: { "x-forwarded-proto": "https" } });
  expect(behindProxy.text).toContain(`https://127.0.0.1:${server.port}/install/link-preview.jpg`);
});

test("oEmbed describes the iframe of a nara on this server", async () => {
  const path = `/oembed?url=${encodeURIComponent(`${server.url}/nara/alice`)}`;
  expect(JSON.parse((await fetchPath(server, `${path}&maxwidth=200`)).text)).toMatchObject({
    version: "1.0",
    type: "rich",
    title: "alice",
    width: 200,
    html: expect.stringContaining(`<iframe src="${server.url}/embed/alice?link=none"`),
    thumbnail_url: `${server.url}/card/alice.png`,
  });
  expect(await statusAt(server, `${path}&format=xml`)).toBe(501);
  expect(await statusAt(server, "/oembed?url=https://evil.example/nara/alice")).toBe(404);
});

test("any website may show the iframes, and only the village iframe has an origin", async () => {
  const [ofNara, ofVillage] = [
    await policyAt("/embed/alice"),
    await policyAt("/village/a.example"),
  ];
  const popups = "allow-popups allow-popups-to-escape-sandbox";
  expect(ofNara).toContain(`sandbox allow-scripts ${popups}`);
  expect(ofVillage).toContain(`sandbox allow-scripts allow-same-origin ${popups}`);
  expect([...ofNara, ...ofVillage].join()).not.toContain("frame-ancestors");
  for (const path of ["/embed/alice", "/embed.js", "/embed-frame.js"]) {
    const { status, headers } = await fetchPath(server, path, { headers: { origin: "null" } });
    expect([status, headers["cross-origin-resource-policy"]]).toEqual([200, "cross-origin"]);
    expect(headers).not.toHaveProperty("x-frame-options");
  }
  const worker = await fetchPath(server, "/nara-worker.js");
  expect(worker.headers["cross-origin-embedder-policy"]).toBe("require-corp");
});

test("the lab may be framed, may open no connection, and lends its headers to no other page", async () => {
  expect((await fetchPath(server, "/lab?lang=es")).headers.location).toBe("/lab/?lang=es");
  for (const path of ["/lab/", labScript]) {
    expect(await policyAt(path)).toContain("connect-src 'none'");
    expect((await policyAt(path)).join()).not.toContain("frame-ancestors");
  }
  expect(await policyAt("/lab/../settings")).toContain("frame-ancestors 'none'");
  expect(await statusAt(server, "/lab/..%2findex.html")).toBe(404);
});

test("a known nara has a card, and an unknown one gets a generic image", async () => {
  const news = await watch(server, `/embed/${resident}/news`);
  await news.waitFor('"primary":"#');
  news.close();
  const [known, unknown] = [
    await fetchPath(server, `/card/${resident}.png`),
    await fetchPath(server, "/card/nobody.png"),
  ];
  expect([known.status, unknown.status]).toEqual([200, 404]);
  expect(known.bytes.equals(unknown.bytes)).toBe(false);
  for (const { bytes, headers } of [known, unknown]) {
    expect(bytes.toString("latin1", 1, 4)).toBe("PNG");
    expect(headers).toMatchObject({
      "content-type": "image/png",
      "cross-origin-resource-policy": "cross-origin",
    });
  }
  const svg = await fetchPath(server, `/card/${resident}.svg`);
  expect(svg.headers["content-type"]).toBe("image/svg+xml");
  expect(svg.headers["content-security-policy"]).toContain("default-src 'none'");
  expect(svg.text).toContain("<title>Pim:");
});

async function residentAsEmbedded() {
  const news = await watch(server, `/embed/${resident}/news`);
  await news.waitFor('"primary":"#').finally(news.close);
  return JSON.parse(
    news
      .text()
      .match(/^data: (\{.*\})$/gm)!
      .at(-1)!
      .slice(6),
  );
}

test("a badge is 20 pixels high, and its title says whose opinion its clout is", async () => {
  await residentAsEmbedded();
  const { status, headers, text } = await fetchPath(server, `/badge/${resident}.svg`);
  expect([status, headers["content-type"]]).toEqual([200, "image/svg+xml"]);
  expect(headers["cross-origin-resource-policy"]).toBe("cross-origin");
  expect(text).toMatch(/^<svg [^>]*height="20"/);
  expect(text).toMatch(/<title>Pim has clout [−\d.]+, in the median opinion of .* residents/);
  expect(await statusAt(server, `/badge/${resident}.png`)).toBe(404);
  const unknown = await fetchPath(server, "/badge/%3Cmallory%3E.svg");
  expect(unknown.status).toBe(200);
  expect(unknown.text).not.toMatch(/mallory|clout/);
});

test("a snippet that names a key shows no nara with another key, in any form", async () => {
  const key = shortKeyOf((await residentAsEmbedded()).publicKey);
  const otherKey = shortKeyOf(signerNamed("carol").publicKey);
  // The right key comes first, so that the caches are full.
  for (const named of [key, otherKey, key.slice(0, 4), key]) {
    const isMeant = named === key;
    const pathOf = (part: Parameters<typeof embedPathOf>[0]) =>
      embedPathOf(part, { name: resident, key: named });
    for (const part of ["svg", "badge"] as const)
      expect((await fetchPath(server, pathOf(part))).text.includes("Pim")).toBe(isMeant);
    expect(await statusAt(server, pathOf("png"))).toBe(isMeant ? 200 : 404);
    expect(await statusAt(server, pathOf("pat"), { method: "POST" })).toBe(isMeant ? 204 : 404);
    const news = await watch(server, pathOf("news"));
    await news.waitFor(isMeant ? '"character":"pim"' : "data: null").finally(news.close);
  }
  const oembed = await fetchPath(server, `/oembed?url=${server.url}/nara/${resident}`);
  expect(JSON.parse(oembed.text).html).toContain(`/embed/${resident}?key=${key}&#38;link=none"`);
});

test("link previews call a resident by its character's name", async () => {
  const news = await watch(server, `/embed/${resident}/news`);
  await news.waitFor('"character":"pim"').finally(news.close);
  expect((await fetchPath(server, `/nara/${resident}`)).text).toContain("<title>Pim</title>");
  const oembed = await fetchPath(server, `/oembed?url=${server.url}/nara/${resident}`);
  expect(JSON.parse(oembed.text).title).toBe("Pim");
});

test("a sandboxed iframe can pat a nara, but only one that the residents know", async () => {
  const news = await watch(server, `/embed/${resident}/news`);
  await news.waitFor('"isOnline":true').finally(news.close);
  const pat = { method: "POST", headers: { origin: "null" } };
  const { status, headers } = await fetchPath(server, `/embed/${resident}/pat`, pat);
  expect([status, headers["access-control-allow-origin"]]).toEqual([204, "*"]);
  expect(await statusAt(server, "/embed/nobody/pat", pat)).toBe(404);
  expect(await statusAt(server, `/embed/${resident}/pat`)).toBe(404);
});

test("the news stream of an embedded nara tells any website when it goes online and offline", async () => {
  const news = await watch(server, "/embed/carol/news", { headers: { origin: "null" } });
  expect(news.headers["content-type"]).toContain("text/event-stream");
  expect(news.headers["access-control-allow-origin"]).toBe("*");
  await news.waitFor("data: null\n\n");
  expect(news.text()).toMatch(/event: time\ndata: \d+\n\n/);
  const client = await joinPlaza(server, "carol", { at: "tcp", filter: "nara/plaza/hey_there" });
  await client.waitForMessage(resident);
  client.publish("nara/plaza/hey_there", signerNamed("carol").heyThere(nowNs()));
  await news.waitFor('"isOnline":true');
  client.publish("nara/plaza/chau", signerNamed("carol").chau(nowNs()));
  await news.waitFor('"isOnline":false');
  news.close();
});

const newRendezvousPath = (): string => `/rendezvous/${seededBytes(32).toString("hex")}`;

test("a wrapped soul can be fetched once, by a script but not by a link", async () => {
  const [rendezvous, body] = [newRendezvousPath(), seededBytes(200)];
  expect(await statusAt(server, rendezvous)).toBe(204);
  expect(await statusAt(server, rendezvous, { method: "PUT", body })).toBe(201);
  expect(await statusAt(server, rendezvous, { method: "PUT", body: "another" })).toBe(409);
  expect(await statusAt(server, rendezvous, { headers: { accept: "text/html" } })).toBe(406);
  expect(await statusAt(server, rendezvous, { method: "DELETE" })).toBe(405);
  expect(await statusAt(server, rendezvous, { headers: { origin: "https://evil.example" } })).toBe(
    403,
  );
  expect(await statusAt(server, `${rendezvous}/status`)).toBe(200);
  const { bytes, headers } = await fetchPath(server, rendezvous);
  expect(bytes.equals(body)).toBe(true);
  expect(headers).toMatchObject({
    "content-type": "application/octet-stream",
    "cache-control": "no-store",
    "x-content-type-options": "nosniff",
  });
  expect(await statusAt(server, rendezvous)).toBe(204);
  expect(await statusAt(server, `${rendezvous}/status`)).toBe(204);
});

test("an oversized body is rejected before it is sent, and a partial body is not stored", async () => {
  const rendezvous = newRendezvousPath();
  const huge = { method: "PUT", headers: { "content-length": "2000" } };
  expect(await statusAt(server, rendezvous, huge)).toBe(413);
  const socket = rawSocket(server.port);
  socket.end(`PUT ${rendezvous} HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 10\r\n\r\nhalf`);
  await textUntilClosed(socket);
  expect(await statusAt(server, rendezvous)).toBe(204);
  expect(await statusAt(server, rendezvous, { method: "PUT", body: "whole" })).toBe(201);
});
