/**
 * Whatever a proxy does to `Host`, `Origin` and `X-Forwarded-*`:
 *
 * 1. After following the log's advice at most twice, all requests of a newcomer's page are accepted.
 * 2. The log asks only for values that have not been passed.
 * 3. Other websites stay out.
 */
import type { IncomingHttpHeaders } from "node:http";
import fc from "fast-check";
import { expect, test } from "vitest";
import { portOf } from "../../shared/addresses.ts";
import { noMetrics } from "../base/metrics.ts";
import { createRequestRules } from "./host-and-origin.ts";

const pages = [
  "https://nara.example",
  "https://nara.example:8443",
  "http://nara.example",
  "http://nara.example:8080",
  "http://203.0.113.7:81",
  "http://box.lan:3000",
  "http://localhost:9000",
];
const upstreams = ["localhost:8080", "localhost", "127.0.0.1:8080", "[::1]:8080", "10.0.0.5:8080"];
const upstream = fc.constantFrom(...upstreams, "backend:8080", "backend", "nara.internal:8080");

const deployments = fc.constantFrom(...pages).chain((url) => {
  const page = new URL(url);
  const upstreamOrigin = fc
    .tuple(fc.constantFrom("http", "https"), upstream)
    .map(([scheme, host]) => `${scheme}://${host}`);
  return fc.record({
    page: fc.constant(page),
    host: fc.oneof(fc.constantFrom(page.host, page.hostname), upstream),
    /** Undefined if the proxy forwards the header. */
    origin: fc.oneof(
      fc.constantFrom(undefined, undefined, page.origin, `http://${page.host}`),
      upstreamOrigin,
    ),
    addsOrigin: fc.boolean(),
    forwarded: fc.record(
      {
        "x-forwarded-proto": fc.constantFrom("http", "https"),
        "x-forwarded-host": fc.oneof(fc.constant(page.host), upstream),
        "x-forwarded-port": fc.constantFrom(portOf(page), "8080"),
      },
      { requiredKeys: [] },
    ),
    publicUrl: fc.constantFrom<string[]>([], [page.origin], ["http://old.lan"]),
    isOnPlatform: fc.boolean(),
    usesTls: fc.boolean(),
  });
});
type Deployment = typeof deployments extends fc.Arbitrary<infer Value> ? Value : never;
const runs = { seed: 1, numRuns: 500 };

function start({ publicUrl, isOnPlatform, usesTls }: Deployment, origin: string[] = []) {
  const log: string[] = [];
  const isAddressUnknown = isOnPlatform && publicUrl.length === 0;
  const warn = (_: string, text: string) => void log.push(text);
  const deps = { publicUrl, origin, isAddressUnknown, usesTls, warn, metrics: noMetrics };
  return { log, rules: createRequestRules(deps) };
}

function forward(proxy: Deployment, headers: IncomingHttpHeaders): IncomingHttpHeaders {
  const origin = (headers.origin || proxy.addsOrigin) && (proxy.origin ?? headers.origin);
  return { ...headers, ...proxy.forwarded, host: proxy.host, ...(origin && { origin }) };
}

/** Sends the requests of a newcomer who has followed a link on another website. */
function visit(deployment: Deployment, origins: string[] = []) {
  const { page } = deployment;
  const { rules, log } = start(deployment, origins);
  // Browsers send `Sec-Fetch-*` only in secure contexts, and some omit it with WebSockets.
  const isSecure = page.protocol === "https:" || page.hostname === "localhost";
  const metadata = (site: string, dest: string) =>
    isSecure ? { "sec-fetch-site": site, "sec-fetch-dest": dest } : {};
  const link = forward(deployment, metadata("cross-site", "document"));
  const fetch = forward(deployment, { origin: page.origin, ...metadata("same-origin", "empty") });
  const socket = forward(deployment, { origin: page.origin, "sec-websocket-key": "key" });
  const cookiePage = rules.validatePageRequest(fetch)
    ? undefined
    : rules.findPageOrigin(fetch, portOf(page));
  const results = [
    rules.validatePageRequest(link) === undefined,
    cookiePage !== undefined && portOf(cookiePage) === portOf(page),
    rules.validate(socket) === undefined,
    rules.requestedHost(socket, page.host).ok,
  ];
  return { works: results.every(Boolean), cookiePage, log };
}

/** Returns the values for `--public-url` that a line asks for, as an operator would read it. */
function readAdvice(line: string, { page }: Deployment): string[] {
  const [, value] = /`--public-url (\S+)`/.exec(line) ?? [];
  if (value !== "URL") return value === undefined ? [] : [value];
  if (line.includes("address bar")) return [page.origin];
  const [, host, origin] = /host name (\S+)\. |The origin (\S+) is/.exec(line) ?? [];
  const named = origin ?? (host === page.hostname ? page.origin : `http://${host}`);
  return line.includes("the browser's first") ? [page.origin, named] : [named];
}

function followOnce(deployment: Deployment): Deployment {
  const advised = visit(deployment).log.flatMap((line) => readAdvice(line, deployment));
  return { ...deployment, publicUrl: [...new Set([...deployment.publicUrl, ...advised])] };
}

/** One refusal can hide another: a platform, for example, accepts any name until `--public-url` is set. */
const followAdvice = (deployment: Deployment): Deployment => followOnce(followOnce(deployment));

test("after following the advice, a newcomer gets in, and the log is silent", () => {
  fc.assert(
    fc.property(deployments, (deployment) => {
      expect(visit(followAdvice(deployment))).toMatchObject({ works: true, log: [] });
    }),
    runs,
  );
});

test("the log asks only for values that have not been passed", () => {
  fc.assert(
    fc.property(deployments, (deployment) => {
      for (const line of visit(deployment).log) {
        const advised = readAdvice(line, deployment);
        expect(advised, line).not.toEqual([]);
        for (const url of advised) expect(deployment.publicUrl, line).not.toContain(url);
      }
    }),
    runs,
  );
});

test("after following the advice, other websites stay out", () => {
  const websites = fc.constantFrom("https://evil.example", "http://localhost:3001", "null");
  const sites = fc.constantFrom("cross-site", "same-site");
  fc.assert(
    fc.property(deployments.map(followAdvice), websites, sites, (deployment, origin, site) => {
      const { rules } = start(deployment);
      const headers = { origin, "sec-fetch-site": site, "sec-fetch-dest": "empty" };
      expect(rules.validate(forward(deployment, headers))).toBeDefined();
      expect(rules.validatePageRequest(forward(deployment, headers))).toBeDefined();
      // Without `Sec-Fetch-Site`, the proxy must rewrite only the origin of the server's page.
      const socket = { origin, "sec-websocket-key": "key" };
      expect(rules.validate(forward({ ...deployment, origin: undefined }, socket))).toBeDefined();
    }),
    runs,
  );
});

const keepsHost: Deployment = {
  page: new URL("https://nara.example:8080"),
  host: "nara.example:8080",
  origin: "http://localhost:8080",
  addsOrigin: false,
  forwarded: {},
  publicUrl: ["https://nara.example:8080"],
  isOnPlatform: false,
  usesTls: false,
};

test("the advice spells out a rewritten origin on localhost, and the cookie is the public page's", () => {
  expect(visit(keepsHost).log.join()).not.toContain("--public-url URL");
  expect(visit(followAdvice(keepsHost)).cookiePage).toEqual(keepsHost.page);
});

test("a rewritten origin also works in --origin, if the browser vouches for the page", () => {
  const listedIn = (url: string) =>
    visit({ ...keepsHost, page: new URL(url), host: "nara.example", publicUrl: [url] }, [
      "http://localhost:8080",
    ]);
  expect(listedIn("https://nara.example")).toMatchObject({ works: true, log: [] });
  expect(listedIn("http://nara.example")).toMatchObject({
    works: false,
    log: [expect.stringContaining("`--public-url http://localhost:8080`")],
  });
});

test.each([undefined, "", "null", "localhost"])(
  "if a proxy turns Origin into %j, the log asks to forward it",
  (origin) => {
    const { rules, log } = start(keepsHost);
    const headers = { host: keepsHost.host, origin, "sec-fetch-site": "same-origin" };
    if (rules.validatePageRequest(headers) === undefined) rules.findPageOrigin(headers, "8080");
    expect(log).toEqual([expect.stringMatching(/^[^`]*proxy must forward[^`]*$/)]);
  },
);

test.each(["https://two.example", "https://friend.example", "http://localhost:5173"])(
  "the listed page %s may send cross-site requests",
  (origin) => {
    const publicUrl = ["https://nara.example", "https://two.example"];
    const others = ["https://friend.example", "http://localhost:5173"];
    const { rules } = start({ ...keepsHost, publicUrl }, others);
    const headers = { host: "nara.example", origin, "sec-fetch-site": "cross-site" };
    expect(rules.validate(headers)).toBeUndefined();
  },
);
