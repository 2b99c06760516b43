/** The verdicts on networks and certificates that a test on one machine cannot have. */
import { expect, test } from "vitest";
import { directToken, reportForwarding } from "../../relay/admission/forwarding-report.ts";
import { parseIpRanges } from "../../relay/base/network-address.ts";
import { forgedAddresses, judgeClientIp } from "./client-ip-check.ts";
import { judgeExpiry, judgePlainHttp } from "./deployment.ts";
import { parseGateways } from "./gateways.ts";

const [user, cdn, proxy] = ["84.1.2.3", "104.16.0.1", "10.0.0.2"];
type Forward = (sent: readonly string[]) => Record<string, string>;
const list = (...entries: string[]) => ({ "x-forwarded-for": entries.join(", ") });
const direct: Forward = (sent) => ({ ...list(...sent), connection: directToken });

test.each<[string, string, string[], Forward, RegExp]>([
  ["no proxy", user, [], direct, /^ok .*84\.1\.2\.3/],
  ["a proxy that appends", proxy, [proxy], (sent) => list(...sent, user), /^ok/],
  ["a trusted CDN", proxy, [proxy, cdn], (sent) => list(...sent, user, cdn), /^ok/],
  ["an untrusted proxy", proxy, [], () => list(user), /^FAIL .*--trust-proxy/],
  ["an untrusted CDN", proxy, [proxy], () => list(user, cdn), /^FAIL .*another proxy/],
  [
    "a proxy that hides the CDN's header",
    proxy,
    [proxy],
    () => ({ ...list(cdn), "cf-connecting-ip": user }),
    /^FAIL .*another proxy/,
  ],
  ["a proxy that prepends", proxy, [proxy], (sent) => list(user, ...sent), /^FAIL .*forge/],
  ["trust in everybody", user, ["0.0.0.0/0"], direct, /^FAIL .*forge/],
  ["a port forward", proxy, [], direct, /^warn .*hides all clients/],
])("the client IP with %s", (_, peer, trusted, forward, expected) => {
  const report = (sent: readonly string[]) =>
    reportForwarding(peer, forward(sent), parseIpRanges(...trusted));
  const { status, text } = judgeClientIp({
    plain: report([]),
    forged: report(forgedAddresses),
    localAddress: "192.168.1.5",
    remoteAddress: "95.1.1.1",
    gateways: ["192.168.1.1"],
  });
  expect(`${status} ${text}`).toMatch(expected);
});

const containerRoutes = [
  `Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT
eth0\t00000000\t010012AC\t0003\t0\t0\t0\t00000000\t0\t0\t0
eth0\t000012AC\t00000000\t0001\t0\t0\t0\t0000FFFF\t0\t0\t0`,
  `${"0".repeat(32)} 00 ${"0".repeat(32)} 00 fd000018000000000000000000000001 00000400 00000001 00000000 00000003 eth0`,
] as const;
const [gateway, caddy] = ["172.18.0.1", "172.18.0.3"];

test.each<[string, string, Forward, RegExp]>([
  ["Caddy", "172.16.0.0/12", () => list(gateway), /^skip .*gateway.*another machine/],
  ["Caddy over IPv6", "172.16.0.0/12", () => list("fd00:18::1"), /^skip/],
  ["a proxy that appends", "172.16.0.0/12", (sent) => list(...sent, gateway), /^skip/],
  ["a second proxy that hides clients", "172.16.0.0/12", () => list("172.18.0.4"), /^warn/],
  ["an untrusted proxy", "127.0.0.1", () => list(gateway), /^FAIL .*--trust-proxy/],
  ["a proxy without the header", "172.16.0.0/12", (sent) => list(...sent), /^FAIL .*no X-Forw/],
  ["trust in everybody", "0.0.0.0/0", (sent) => list(...sent, gateway), /^FAIL .*forge/],
])("the client IP from the server's own container, with %s", (_, trusted, forward, expected) => {
  const report = (sent: readonly string[]) =>
    reportForwarding(caddy, forward(sent), parseIpRanges(trusted));
  const { status, text } = judgeClientIp({
    plain: report([]),
    forged: report(forgedAddresses),
    localAddress: "172.18.0.2",
    remoteAddress: "95.1.1.1",
    gateways: parseGateways(...containerRoutes),
  });
  expect(`${status} ${text}`).toMatch(expected);
});

test("the server withholds the address of a misconfigured proxy", () => {
  for (const headers of [{}, list(user)])
    expect(JSON.stringify(reportForwarding(cdn, headers, []))).not.toContain(cdn);
});

test.each([
  ["http://localhost:8080", "skip"],
  ["http://192.168.1.5:8080", "warn"],
  ["http://nara.example", "FAIL"],
])("plain HTTP at %s is rated %s", (origin, status) => {
  expect(judgePlainHttp(origin).status).toBe(status);
});

test("a certificate gets a warning only when its renewal is overdue", () => {
  const statusIfIssued = (date: string) =>
    judgeExpiry({ valid_from: date, valid_to: "2030-04-05" }, Date.parse("2030-04-01")).status;
  expect(statusIfIssued("2030-01-05")).toBe("warn");
  expect(statusIfIssued("2030-03-30")).toBe("ok");
});
