/** `nara-tab doctor` against a server behind real, mostly misconfigured proxies. */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { startBroker } from "../../e2e/support/broker.ts";
import { freePort } from "../../support/free-ports.ts";
import {
  nginxProxyPass,
  nginxUpgrade,
  type ReverseProxy,
  startCaddy,
  startNginx,
} from "../../support/reverse-proxies.ts";
import { writeTestCertificate } from "../support/certificate.ts";
import { doctor, folderOnDisk } from "../support/doctor.ts";
import { type StartedServer, startServer } from "../support/server.ts";

const folder = folderOnDisk();
let server: StartedServer;
beforeAll(async () => {
  server = await startServer([
    "--data-dir",
    folder.path,
    "--trust-proxy",
    "127.0.0.1",
    "--residents",
    "1",
  ]);
});
afterAll(() => server.stop().then(folder.remove));

async function urlOf(starting: Promise<Pick<ReverseProxy, "url"> & { stop(): Promise<unknown> }>) {
  const { url, stop } = await starting;
  onTestFinished(async () => void (await stop()));
  return url;
}

const upstream = "http://127.0.0.1:8080";
const nginx = (site: string) => urlOf(startNginx(site.replaceAll(upstream, server.url)));
const forward = (extra = "", path = "/") =>
  `location ${path} { ${nginxProxyPass(upstream)} ${nginxUpgrade} ${extra} }`;
const except = (path: string, directives: string) =>
  `${forward()} location ${path} { ${directives} }`;
const rewrite = (rule: string) => forward(`proxy_set_header Accept-Encoding ""; ${rule}`);
const cache = "proxy_cache all; proxy_ignore_headers Cache-Control; proxy_cache_valid any 1h;";

test("the nginx configuration of the hosting guide passes", async () => {
  const [, site] = /```nginx(.*?)```/s.exec(readFileSync("docs/how-to/hosting.md", "utf8"))!;
  const { output } = await doctor([await nginx(site!)]);
  expect(output).not.toMatch(/^(FAIL|warn (?!storage))/m);
  expect(output).toMatch(/ok client IP.*ok timeout/s);
});

test.each([
  ["Caddy", () => urlOf(startCaddy(`encode gzip\nreverse_proxy ${server.url}`))],
  ["a cache that respects Cache-Control", () => nginx(forward("proxy_cache all; gzip on;"))],
])("%s passes", async (_, start) => {
  const { output } = await doctor([await start(), "--quick"]);
  expect(output).not.toMatch(/^(FAIL|warn (?!storage))/m);
});

// biome-ignore format: one row for each misconfiguration
test.each<[string, string, RegExp]>([
  ["a dead upstream", "location / { proxy_pass http://127.0.0.1:1; }", /FAIL server .*cannot reach the server/],
  ["a redirect", "return 301 https://www.nara.example$request_uri;", /FAIL server .*redirected to https:\/\/www/],
  ["another website", "return 200 hello;", /FAIL server .*not from a nara-tab server/],
  ["an unknown Host", forward().replace("$http_host", "backend"), /FAIL server .*backend.*Host header/],
  ["a Host without its port", forward().replace("$http_host", "$host"), /FAIL public URL .*Host header/],
  ["one WebSocket only", except("/tunnel", nginxProxyPass(upstream)), /ok plaza.*\nFAIL tunnel .*Upgrade/],
  ["no WebSocket for websites", except("~ ^/mqtt/", nginxProxyPass(upstream)), /FAIL embeds .*Upgrade/],
  ["a stripped subprotocol", forward('proxy_set_header Sec-WebSocket-Protocol "";'), /FAIL plaza .*subprotocol/],
  ["an injected script", rewrite("sub_filter </head> <script></script></head>;"), /warn files .*HTML is modified/],
  ["a page of another build", rewrite(`sub_filter 'nara-build" content="' 'nara-build" content="1';`), /FAIL files .*build/],
  ["minified scripts", rewrite("sub_filter_types text/javascript; sub_filter 'return ' 'return  ';"), /FAIL files .*minification/],
  ["a missing file", except("= /service-worker.js", "return 404;"), /FAIL files \/service-worker\.js/],
  ["a wrong MIME type", forward() + forward("proxy_hide_header Content-Type; add_header Content-Type text/plain;", "~ js$"), /FAIL files .*MIME/],
  ["long browser caching", forward() + forward("expires 1y;", "~ js$"), /FAIL caching .*max-age/],
  ["a cached page", forward() + forward(cache, "= /"), /FAIL caching \/: .*cache/],
  ["a cached API", forward() + forward(cache, "/rendezvous/"), /FAIL caching \/rendezvous/],
  ["a cache that ignores queries", forward() + forward(`${cache} proxy_cache_key $uri;`, "/diagnostics"), /FAIL caching.*skip client IP.*skip clock/s],
  ["its own health check", except("= /healthz", "return 200;"), /FAIL headers \/healthz/],
  ["a strict policy", forward(`add_header Content-Security-Policy "worker-src 'none'";`), /FAIL headers .*worker-src/],
  ["forbidden frames", forward("add_header X-Frame-Options DENY;"), /FAIL embeds .*X-Frame-Options/],
  ["a body limit", forward("client_max_body_size 500;"), /FAIL requests .*body limit/],
  ["blocked methods", forward("limit_except GET POST { deny all; }"), /FAIL requests DELETE/],
  ["stripped cookies", forward("proxy_hide_header Set-Cookie;"), /FAIL requests .*Set-Cookie/],
  ["a stripped Origin", forward('proxy_set_header Origin "";'), /FAIL requests .*Origin/],
  ["dropped queries", forward('set $args "";'), /FAIL requests .*query/],
  ["no X-Forwarded-For", forward().replace("X-Forwarded-For", "X-Real-IP"), /FAIL client IP .*no X-Forwarded-For.*forge/],
  ["an untrusted address", forward("proxy_bind 127.0.0.2;"), /FAIL client IP .*127\.0\.0\.2 to --trust-proxy/],
])("the doctor names a proxy with %s", async (_, site, expected) => {
  const { code, output } = await doctor([await nginx(site), "--quick"]);
  expect(output).toMatch(expected);
  expect(code, output).toBe(expected.source.includes("FAIL") ? 1 : 0);
});

test("event streams get through nginx over TLS, unless it insists on buffering", async () => {
  const { certFile, keyFile } = writeTestCertificate(folder.path);
  const check = async (extra: string) => {
    const address = `127.0.0.1:${await freePort()}`;
    const tls = `listen ${address} ssl; ssl_certificate ${certFile}; ssl_certificate_key ${keyFile};`;
    await nginx(tls + forward(extra));
    return (await doctor([`https://${address}`, "--quick"])).output;
  };
  expect(await check("")).toContain("ok embeds");
  expect(await check("proxy_ignore_headers X-Accel-Buffering;")).toMatch(/FAIL embeds .*buffering/);
});

test("a short timeout fails", async () => {
  const { output } = await doctor([
    await nginx(forward() + forward("proxy_read_timeout 5s;", "/mqtt")),
  ]);
  expect(output).toMatch(/FAIL timeout .*proxy_read_timeout/);
});

test("a second proxy that discards the first one's header fails", async () => {
  const inner = await urlOf(startCaddy(`reverse_proxy ${server.url}`));
  const { output } = await doctor([await nginx(forward().replace(upstream, inner)), "--quick"]);
  expect(output).toMatch(/FAIL client IP .*trusted_proxies/);
});

test("independent servers behind one load balancer fail", async () => {
  const upstreams = `${server.url} ${await urlOf(startServer())}`;
  const url = await urlOf(startCaddy(`reverse_proxy ${upstreams} {\nlb_policy round_robin\n}`));
  expect((await doctor([url, "--quick"])).output).toMatch(/FAIL server .*--nats/);
});

test("a server that has lost its broker fails", async () => {
  const broker = await startBroker();
  const url = await urlOf(startServer(["--plaza", broker.url]));
  await broker.stop();
  await expect.poll(async () => (await fetch(`${url}/readyz`)).status).toBe(503);
  expect((await doctor([url, "--quick"])).output).toMatch(/FAIL server .*not ready.*plaza/);
});

test("a login proxy is named, and passes with a session", async () => {
  const login =
    "if ($cookie_session != yes) { return 302 https://login.example/?to=$request_uri; }";
  const url = await nginx(login + forward());
  const { output } = await doctor([url, "--quick"]);
  expect(output).toMatch(/FAIL server .*login proxy.*--header/);
  expect(output).not.toMatch(/^ok/m);
  const withSession = await doctor([url, "--quick", "--header", "Cookie: session=yes"]);
  expect(withSession.code, withSession.output).toBe(0);
});
