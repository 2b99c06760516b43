import type { IncomingHttpHeaders } from "node:http";
import { expect, test } from "vitest";
import { clientWarnings } from "../limits.ts";
import { createEntryRules } from "./entry-rules.ts";

const statusOf = (
  rules: ReturnType<typeof createEntryRules>,
  host: string,
  origin?: string,
): number | undefined => rules.refusalOf({ host, ...(origin !== undefined && { origin }) })?.status;

test("an IP address is accepted as host, because a foreign website has a host name", () => {
  const rules = createEntryRules();
  for (const host of ["127.0.0.1:8080", "[::1]:8080", "203.0.113.7", "localhost:1", "LOCALHOST."]) {
    expect([host, statusOf(rules, host)]).toEqual([host, undefined]);
  }
  expect(statusOf(rules, "nara.example")).toBe(421);
  expect(statusOf(rules, "localhost.evil.example")).toBe(421);
  expect(statusOf(rules, "")).toBe(400);
});

test("behind a proxy that keeps Host, --public-url admits the server's own pages", () => {
  const rules = createEntryRules({ publicUrls: ["https://nara.example"] });
  for (const host of ["nara.example", "nara.example:443", "NARA.example."]) {
    expect([host, statusOf(rules, host, "https://nara.example")]).toEqual([host, undefined]);
  }
  expect(statusOf(rules, "nara.example", "https://other.example")).toBe(403);
  expect(rules.calledHost({ host: "nara.example" })).toEqual({ ok: true, value: "nara.example" });
});

test("behind a proxy that replaces Host, own pages are admitted, and a challenge contains the public host", () => {
  const rules = createEntryRules({ publicUrls: ["https://nara.example"] });
  const headers = { host: "127.0.0.1:8080", origin: "https://nara.example" };
  expect(rules.refusalOf(headers)).toBeUndefined();
  expect(rules.calledHost(headers)).toEqual({ ok: true, value: "nara.example" });
  expect(createEntryRules().refusalOf(headers)?.sentence).toBe(
    "Pages from https://nara.example may not use this server without --origin, " +
      "or --public-url if they are its own.",
  );
});

test("a page from another website gets a challenge for the host that it called", () => {
  const rules = createEntryRules({ origins: ["https://pages.example"] });
  const headers = { host: "localhost:8080", origin: "https://pages.example" };
  expect(rules.refusalOf(headers)).toBeUndefined();
  expect(rules.calledHost(headers)).toEqual({ ok: true, value: "localhost:8080" });
});

test("no challenge contains a foreign address, so a server in between cannot use it", () => {
  const rules = createEntryRules();
  const host = "198.51.100.7:8080";
  expect(rules.calledHost({ host }).ok).toBe(false);
  expect(rules.calledHost({ host, origin: `http://${host}` }).ok).toBe(false);
});

test("a server that does not know its address accepts any IP address, and names behind a proxy with HTTPS", () => {
  const rules = createEntryRules({ isAddressUnknown: true });
  for (const headers of [
    { host: "192.168.1.20:8080", origin: "http://192.168.1.20:8080" },
    { host: "app.example", origin: "https://app.example", "x-forwarded-proto": "https" },
  ]) {
    expect(rules.refusalOfPageRequest(headers)).toBeUndefined();
    expect(rules.refusalOf({ ...headers, "sec-websocket-key": "a" })).toBeUndefined();
    expect(rules.calledHost(headers)).toEqual({ ok: true, value: headers.host });
  }
});

test("a server that does not know its address refuses DNS rebinding too", () => {
  const rules = createEntryRules({ isAddressUnknown: true });
  const headers = { host: "evil.example:8080", origin: "http://evil.example:8080" };
  expect(rules.refusalOf({ ...headers, "sec-websocket-key": "a" })?.status).toBe(421);
  const forged = { host: headers.host, "x-forwarded-proto": "https" };
  expect(rules.refusalOf(forged)?.status).toBe(421);
  expect(rules.refusalOfPageRequest({ ...headers, ...forged })?.status).toBe(421);
  expect(createEntryRules().refusalOfPageRequest(forged)?.status).toBe(421);
});

test("invented host names cannot fill the log, or keep a later unknown name out of it", () => {
  const lines: string[] = [];
  let nowMs = 0;
  const rules = createEntryRules({
    log: ({ text }) => void lines.push(text),
    nowMs: () => nowMs,
  });
  for (let count = 0; count < 1_000; count += 1) statusOf(rules, `invented-${count}.example`);
  expect(lines).toHaveLength(clientWarnings.burst);
  statusOf(rules, "nara.example");
  nowMs += 60_000;
  for (let count = 0; count < 3; count += 1) statusOf(rules, "nara.example");
  expect(lines.slice(clientWarnings.burst)).toEqual([
    "This server does not know the host name nara.example. " +
      "If it is a name of this server, add it with --public-url.",
  ]);
});

test("with TLS, only pages with HTTPS are the server's own, because anybody in the network can forge others", () => {
  const rules = createEntryRules({ usesTls: true });
  expect(statusOf(rules, "localhost", "https://localhost")).toBeUndefined();
  expect(statusOf(rules, "localhost:8443", "https://localhost:8443")).toBeUndefined();
  expect(statusOf(rules, "localhost", "http://localhost")).toBe(403);
});

test("an untrusted proxy is logged once, with the missing option", () => {
  const lines: string[] = [];
  const rules = createEntryRules({ log: ({ text }) => void lines.push(text) });
  const forwarded = { "x-forwarded-for": "203.0.113.7" };
  for (const remoteAddress of ["10.0.0.2", "10.0.0.2", "198.18.0.1", "8.8.8.8"]) {
    rules.sourceOf({ socket: { remoteAddress }, headers: forwarded });
  }
  expect(lines).toEqual([
    expect.stringContaining("--trust-proxy 10.0.0.2."),
    expect.stringContaining("--trust-proxy 198.18.0.1."),
  ]);
});

test("a source with too many requests is refused and counted, and others are not", () => {
  const counted: string[] = [];
  const rules = createEntryRules({ count: (reason) => void counted.push(reason) });
  const mayAsk = rules.limitRequests({ perSecond: 0.001, burst: 3 });
  const from = (remoteAddress: string): boolean => mayAsk({ socket: { remoteAddress } });
  expect(Array.from({ length: 5 }, () => from("203.0.113.7"))).toEqual([
    ...[true, true, true],
    ...[false, false],
  ]);
  expect(from("203.0.113.8")).toBe(true);
  expect(counted).toEqual(Array(2).fill("too many requests from one source"));
});

test("other websites in a visitor's browser cannot use up the visitor's requests", () => {
  const mayAsk = createEntryRules().limitRequests({ perSecond: 0.001, burst: 2 });
  const ask = (headers: IncomingHttpHeaders): boolean =>
    mayAsk({
      socket: { remoteAddress: "203.0.113.7" },
      headers: { host: "127.0.0.1", ...headers },
    });
  const embedded = { "sec-fetch-site": "cross-site", "sec-fetch-dest": "image" };
  expect([ask(embedded), ask({ origin: "https://evil.example" }), ask(embedded)]).toEqual([
    ...[true, true],
    false,
  ]);
  const followedLink = { "sec-fetch-site": "cross-site", "sec-fetch-dest": "document" };
  expect([ask(followedLink), ask({ origin: "http://127.0.0.1" }), ask({})]).toEqual([
    ...[true, true],
    false,
  ]);
});
