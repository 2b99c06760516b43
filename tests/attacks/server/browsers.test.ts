/**
 * Hostile answers of a nara to a browser. The browser trusts the host name of the server's
 * operator.
 */
import { afterEach, beforeEach, expect, test } from "vitest";
import type { MeshResponse } from "../../../src/nara/base/mesh-transport.ts";
import { createWebApiFixture } from "../../../src/nara/testing/web-api-fixture.ts";
import { openTestRelay, sendRaw, type TestRelay } from "../../../src/server/relay/testing.ts";

const dataOnly = {
  "content-security-policy": "sandbox; default-src 'none'",
  "x-content-type-options": "nosniff",
  "cross-origin-resource-policy": "same-origin",
  "cache-control": "no-store",
};

let relay: TestRelay;
let url: string;
let answer: MeshResponse;
beforeEach(async () => {
  relay = await openTestRelay();
  const { address } = await relay.join("mallory", 9, async () => answer);
  url = `http://${address}/`;
});
afterEach(() => relay.stop());

const answerWith = (status: number, headers: Readonly<Record<string, string>> = {}): void => {
  const body = new TextEncoder().encode("<script>alert(document.domain)</script>");
  answer = { status, headers: new Map(Object.entries(headers)), body };
};
const ask = (): Promise<Response> => fetch(url, { redirect: "manual" });
const headersOf = ({ headers }: Response): Readonly<Record<string, string>> =>
  Object.fromEntries(headers);

test("a nara cannot send pages, scripts, pictures or files, and every answer is marked as data", async () => {
  const types = [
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
  ];
  for (const type of types) {
    answerWith(200, { "content-type": type });
    const refused = await ask();
    expect(refused.status, type).toBe(502);
    expect(await refused.text()).toBe("an answer with a content type that naras do not send\n");
    expect(headersOf(refused)).toMatchObject(dataOnly);
  }
  expect(relay.refusals("an answer with a content type that naras do not send")).toBe(types.length);

  for (const type of ["application/json", "application/json; charset=utf-8", "text/plain"]) {
    answerWith(200, { "content-type": type });
    const passed = await ask();
    expect(passed.status).toBe(200);
    expect(headersOf(passed)).toMatchObject({ ...dataOnly, "content-type": type });
  }
  answerWith(200);
  expect((await ask()).headers.get("content-type")).toBe("text/plain; charset=utf-8");
});

test("a nara cannot redirect a browser, set cookies or allow other pages to read its answer", async () => {
  for (const status of [201, 204, 205, 206, 300, 301, 302, 303, 304, 308]) {
    answerWith(status, { location: "https://evil.example/" });
    expect((await ask()).status, String(status)).toBe(502);
  }
  expect(relay.refusals("an answer with a status that naras do not send")).toBe(10);

  const hostile = {
    location: "https://evil.example/",
    refresh: "0; url=https://evil.example/",
    "set-cookie": "a=b",
    "access-control-allow-origin": "*",
    "service-worker-allowed": "/",
    "clear-site-data": '"*"',
    "content-disposition": "attachment; filename=update.exe",
    "strict-transport-security": "max-age=1",
    "www-authenticate": "Basic",
    link: "</x>; rel=preload",
  };
  for (const status of [200, 307, 401]) {
    answerWith(status, { ...hostile, "cache-control": "max-age=31536000", "x-nara-name": "m" });
    const passed = await ask();
    expect(passed.status).toBe(status);
    const headers = headersOf(passed);
    expect(Object.keys(headers).filter((name) => name in hostile)).toEqual([]);
    expect(headers).toMatchObject({ ...dataOnly, "x-nara-name": "m" });
  }
});

test("error answers of the relay are marked as data too", async () => {
  const heard = await sendRaw(url.slice("http://".length, -1), "nonsense\r\n\r\n");
  for (const [name, value] of Object.entries(dataOnly))
    expect(heard).toContain(`${name}: ${value}`);
  const twice = "GET / HTTP/1.1\r\nHost: a\r\nHost: b\r\n\r\n";
  const refused = await sendRaw(url.slice("http://".length, -1), twice);
  for (const [name, value] of Object.entries(dataOnly)) {
    expect(refused).toContain(`${name}: ${value}`);
  }
});

test("dashboards can read the web API at a mesh address", async () => {
  const { api } = createWebApiFixture();
  const { address } = await relay.join("alice", 1, api.handle);
  for (const [path, type] of [
    ["/narae.json", "application/json"],
    ["/api.json", "application/json"],
    ["/social/clout", "application/json"],
    ["/world/journeys", "application/json"],
    ["/network/map", "application/json"],
    ["/api/inspector/events", "application/json"],
    ["/metrics", "text/plain"],
  ] as const) {
    const read = await fetch(`http://${address}${path}`);
    expect(read.status, path).toBe(200);
    expect(read.headers.get("content-type"), path).toContain(type);
  }
});
