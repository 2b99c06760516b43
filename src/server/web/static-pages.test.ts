import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { createStaticPages } from "./static-pages.ts";

let folder = "";
let get = async (_path: string, _init?: RequestInit): Promise<Response> => new Response();

beforeAll(() => {
  const root = mkdtempSync(join(tmpdir(), "nara-pages-"));
  folder = join(root, "page");
  mkdirSync(join(folder, "assets"), { recursive: true });
  mkdirSync(join(folder, ".vite"));
  writeFileSync(join(root, "secret.txt"), "outside");
  writeFileSync(join(folder, ".vite", "manifest.json"), "{}");
  writeFileSync(join(folder, "index.html"), "<!doctype html><title>nara</title>");
  writeFileSync(join(folder, "nara-worker.js"), "export {};");
  writeFileSync(join(folder, "service-worker.js"), "");
  writeFileSync(join(folder, "manifest.webmanifest"), "{}");
  writeFileSync(join(folder, "assets", "index-BkQ1x9_z.js"), `// ${"x".repeat(5000)}`);
  writeFileSync(join(folder, "icon.svg"), "<svg/>");
  writeFileSync(join(folder, "embed.html"), "<!doctype html><title>frame</title>");
  writeFileSync(join(folder, "embed.js"), "");
  writeFileSync(join(folder, "village.html"), "<!doctype html><title>village</title>");
  const pages = createStaticPages(folder);
  if (!pages.ok) throw new Error(pages.refusal);
  const app = pages.value;
  get = async (path, init) => app.request(`http://localhost:8080${path}`, init);
});
afterAll(() => rmSync(join(folder, ".."), { recursive: true }));

test("the page is served at /, and browsers must always ask for a new version", async () => {
  const response = await get("/?x=1");
  expect(response.status).toBe(200);
  expect(await response.text()).toContain("<title>nara</title>");
  expect(response.headers.get("content-type")).toBe("text/html; charset=utf-8");
  expect(response.headers.get("cache-control")).toBe("no-cache");
});

test("every view of the page has an address, with a title for link previews", async () => {
  const response = await get("/nara/a-fox/game");
  expect(response.status).toBe(200);
  expect(await response.text()).toContain("<title>Game with a-fox</title>");
  const etag = response.headers.get("etag") ?? "";
  const again = await get("/nara/a-fox/game", { headers: { "if-none-match": etag } });
  expect(again.status).toBe(304);
});

test("all addresses with a text that cannot be a name have the same page, which is compressed once", async () => {
  const etags = ["x".repeat(1_000), "y".repeat(1_000), "a%20text"].map(async (text) =>
    (await get(`/event/${text}`)).headers.get("etag"),
  );
  expect(new Set(await Promise.all(etags)).size).toBe(1);
});

test("an unknown address leads to the nara", async () => {
  const response = await get("/nara/a-fox/anything");
  expect(response.status).toBe(404);
  expect(response.headers.get("content-type")).toBe("text/html; charset=utf-8");
  expect(await response.text()).toContain('<a href="/">');
});

test("browsers may keep files with a hash in their name, but no others", async () => {
  const asset = await get("/assets/index-BkQ1x9_z.js");
  expect(asset.headers.get("cache-control")).toBe("public, max-age=31536000, immutable");
  expect(asset.headers.get("content-type")).toBe("text/javascript; charset=utf-8");
  for (const path of ["/nara-worker.js", "/service-worker.js", "/manifest.webmanifest"]) {
    const { headers } = await get(path);
    expect([path, headers.get("cache-control")]).toEqual([path, "no-cache"]);
  }
});

test("the manifest of the installed app has its own type", async () => {
  const { headers } = await get("/manifest.webmanifest");
  expect(headers.get("content-type")).toBe("application/manifest+json");
});

test("every answer has the security headers", async () => {
  for (const path of ["/", "/icon.svg", "/nothing"]) {
    const { headers } = await get(path);
    expect(headers.get("x-content-type-options")).toBe("nosniff");
    expect(headers.get("referrer-policy")).toBe("no-referrer");
    const policy = headers.get("content-security-policy") ?? "";
    expect(policy).toContain("default-src 'self'");
    expect(policy).toContain("frame-ancestors 'none'");
    expect(policy).toContain("connect-src 'self' ws: wss:");
    expect(policy).not.toMatch(/script-src|unsafe-eval/);
  }
});

test("other websites may embed the frame of a nara, but not the page", async () => {
  const frame = await get("/embed/%3Cscript%3E");
  expect(await frame.text()).toBe("<!doctype html><title>frame</title>");
  const policy = frame.headers.get("content-security-policy") ?? "";
  expect(policy).not.toContain("frame-ancestors");
  expect(policy).toContain("sandbox allow-scripts");
  expect(policy).not.toContain("allow-same-origin");
  const script = await get("/embed.js");
  expect(script.headers.get("cross-origin-resource-policy")).toBe("cross-origin");
  expect((await get("/")).headers.get("content-security-policy")).toContain(
    "frame-ancestors 'none'",
  );
});

test("other websites may embed a village, whose frame has storage and a worker", async () => {
  const frame = await get("/village/blog.example?count");
  expect(await frame.text()).toBe("<!doctype html><title>village</title>");
  const policy = frame.headers.get("content-security-policy") ?? "";
  expect(policy).not.toContain("frame-ancestors");
  expect(policy).toContain("sandbox allow-scripts allow-same-origin");
  // Otherwise the worker could not start on websites that are isolated from all others.
  for (const { headers } of [frame, await get("/nara-worker.js")])
    expect(headers.get("cross-origin-embedder-policy")).toBe("require-corp");
});

test("no website can show or control the page in which a reader accepts a nara", async () => {
  const { headers } = await get("/bring");
  expect(headers.get("content-security-policy")).toContain("frame-ancestors 'none'");
  expect(headers.get("cross-origin-opener-policy")).toBe("same-origin");
});

test("the operator can decide which websites may embed", async () => {
  const pages = createStaticPages(folder, undefined, ["https://blog.example"]);
  if (!pages.ok) throw new Error(pages.refusal);
  for (const path of ["/embed/alice", "/village/blog.example"]) {
    const { headers } = await pages.value.request(`http://localhost:8080${path}`);
    expect(headers.get("content-security-policy")).toContain(
      "frame-ancestors 'self' https://blog.example",
    );
  }
});

test("files outside the folder and hidden files are never served", async () => {
  const paths = [
    "/../secret.txt",
    "/%2e%2e/secret.txt",
    "/..%2fsecret.txt",
    "/assets/..%2f..%2fsecret.txt",
    "/..\\secret.txt",
    "/%5c..%5csecret.txt",
    "//secret.txt",
    "/assets/",
    "/assets",
    "/.vite/manifest.json",
    "/index.html%00",
    "/%",
    "/__proto__",
  ];
  for (const path of paths) {
    const response = await get(path);
    expect([path, response.status]).toEqual([path, 404]);
    expect(await response.text()).not.toContain("outside");
  }
});

test("an unchanged file is not sent again, and text is compressed", async () => {
  const etag = (await get("/")).headers.get("etag") ?? "";
  expect((await get("/", { headers: { "if-none-match": etag } })).status).toBe(304);
  const packed = await get("/assets/index-BkQ1x9_z.js", {
    headers: { "accept-encoding": "gzip, br" },
  });
  expect(packed.headers.get("content-encoding")).toBe("gzip");
  expect((await packed.arrayBuffer()).byteLength).toBeLessThan(1000);
});

test("pages can only be read", async () => {
  expect((await get("/", { method: "POST", body: "x" })).status).toBe(405);
  const head = await get("/", { method: "HEAD" });
  expect([head.status, await head.text()]).toEqual([200, ""]);
});

test("a folder without a built page is refused by name", () => {
  const empty = join(folder, "assets");
  const pages = createStaticPages(empty);
  expect(pages.ok ? "" : pages.refusal).toBe(`the page is not built: ${empty} has no index.html`);
});
