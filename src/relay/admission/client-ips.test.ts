import { IncomingMessage } from "node:http";
import { Socket } from "node:net";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, test, vi } from "vitest";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { limits } from "../base/limits.ts";
import { noMetrics } from "../base/metrics.ts";
import { parseIpRanges } from "../base/network-address.ts";
import { emptyBlocklist } from "./blocklist.ts";
import { createClientIps } from "./client-ips.ts";
import { createTestClientIp } from "./testing.ts";

const rate = { perSecond: 10, burst: 100 };

test("a client IP may have connections up to its limit", () => {
  const { clientIp, exceeded } = createTestClientIp({ connections: 1 });
  clientIp.sockets.add(new Socket());
  expect(clientIp.isWithinConnectionLimit()).toBe(true);
  clientIp.sockets.add(new Socket());
  expect([clientIp.isWithinConnectionLimit(), exceeded]).toEqual([false, ["connections"]]);
});

test.for([
  ["requests", "mayRequest", { requests: rate }],
  ["publishing", "mayPublish", { publishedBytes: rate }],
] as const)("the limit for %s allows a burst, and then a steady rate", ([name, may, own]) => {
  const { clientIp, time, exceeded } = createTestClientIp(own);
  expect([clientIp[may](100), clientIp[may](1)]).toEqual([true, false]);
  time.ms += 1000;
  expect([clientIp[may](10), clientIp[may](1)]).toEqual([true, false]);
  expect(exceeded).toEqual([name, name]);
});

test("a client IP that exceeds its CPU limit is disconnected and temporarily banned", () => {
  const { clientIp, time } = createTestClientIp({ cpuMs: rate });
  const socket = new Socket();
  clientIp.sockets.add(socket);
  clientIp.chargeCpuTime(100);
  expect([socket.destroyed, clientIp.isBanned()]).toEqual([false, false]);
  clientIp.chargeCpuTime(1);
  time.ms += 9999;
  expect([socket.destroyed, clientIp.isBanned()]).toEqual([true, true]);
  time.ms += 1;
  expect(clientIp.isBanned()).toBe(false);
});

test("the connections of a client IP share its memory limit, and released memory is available again", () => {
  const all = { bytes: 0 };
  const { clientIp } = createTestClientIp({ memoryBytes: 100 }, all);
  const [first, second] = [clientIp.hold(), clientIp.hold()];
  expect([first(60), second(40), second(41), clientIp.hasSpareMemory()]).toEqual([
    true,
    true,
    false,
    false,
  ]);
  expect([first(0), second(45), clientIp.hasSpareMemory()]).toEqual([true, true, true]);
  expect(all.bytes).toBe(45);
});

test("above the server's soft memory limit, each client IP still gets one megabyte", () => {
  const hold = createTestClientIp({}, { bytes: limits.server.memoryBytes }).clientIp.hold();
  expect([hold(2 ** 20), hold(2 ** 20 + 1)]).toEqual([true, false]);
});

test("all client IPs together never exceed the hard memory limit", () => {
  const all = { bytes: 0 };
  for (let count = 0; count < limits.server.connections; count++) {
    const hold = createTestClientIp({}, all).clientIp.hold();
    if (!hold(limits.server.minMemoryBytes)) hold(0);
  }
  expect(all.bytes).toBe(limits.server.maxMemoryBytes);
});

test("a client IP gets its share of each pool, at least 16 slots, and can reuse released slots", () => {
  const { clientIp } = createTestClientIp({ share: 0.5 });
  const takeAll = (kind: string, total: number) =>
    Array.from({ length: total }, () => clientIp.acquireSlot(kind, total) ?? []).flat();
  const taken = takeAll("addresses", 100);
  expect(taken).toHaveLength(50);
  expect(takeAll("villages", 20)).toHaveLength(16);
  for (const release of taken.slice(0, 3)) release();
  expect(takeAll("addresses", 100)).toHaveLength(3);
});

test("the tasks of a busy client IP run in order over several iterations, and do not delay others", async () => {
  const [busy, quiet] = [createTestClientIp().clientIp, createTestClientIp().clientIp];
  const numbers = Array.from({ length: 20 }, (_, index) => index);
  const done: (number | string)[] = [];
  for (const number of numbers) busy.schedule(() => done.push(number));
  quiet.schedule(() => done.push("quiet"));
  expect(done).toEqual([]);
  await new Promise<void>(busy.schedule);
  expect(done).toEqual([...numbers.slice(0, 16), "quiet", ...numbers.slice(16)]);
});

test("a slow task ends the time slice of its client IP", async () => {
  const { clientIp, time } = createTestClientIp();
  const slowWork = (): void => {
    time.ms += 10;
  };
  clientIp.schedule(slowWork);
  clientIp.schedule(slowWork);
  await nextTurn();
  expect(time.ms).toBe(10);
  await nextTurn();
  expect(time.ms).toBe(20);
});

const blocked = "203.0.113.66";

function setUp() {
  const warnings: string[] = [];
  const clientIps = createClientIps({
    clock: createVirtualClock(),
    warn: (_service, text) => warnings.push(text),
    metrics: noMetrics,
    trustedProxies: parseIpRanges("10.0.0.0/8"),
    blocklist: { ...emptyBlocklist, hasAddress: (address) => address === blocked },
  });
  const clientIpOf = (peer: string, forwardedFor?: string) => {
    const request = new IncomingMessage(new Socket());
    vi.spyOn(request.socket, "remoteAddress", "get").mockReturnValue(peer);
    request.headers["x-forwarded-for"] = forwardedFor;
    return clientIps.admit(request.socket, { mayBeProxy: true }) && clientIps.forRequest(request);
  };
  return { clientIps, clientIpOf, warnings };
}

test("an IPv6 /56 is one client IP, and so is an IPv4 address in any notation", () => {
  const { clientIpOf } = setUp();
  const home = clientIpOf("2001:db8:0:100::1");
  expect(home?.network).toBe("2001:db8:0:100::/56");
  expect(clientIpOf("2001:db8:0:1ff::2")).toBe(home);
  expect(clientIpOf("2001:db8:0:200::1")?.code).not.toBe(home?.code);
  expect(clientIpOf("::ffff:192.0.2.1")).toBe(clientIpOf("192.0.2.1"));
});

test.for([
  ["192.0.2.1", "192.0.2.1"],
  ["198.51.100.9, 192.0.2.1, 10.0.0.2", "192.0.2.1"],
  ["192.0.2.1:4711", "192.0.2.1"],
  ["[2001:db8::1]:4711", "2001:db8::/56"],
  ["198.51.100.9, unknown", "10.0.0.1"],
  [undefined, "10.0.0.1"],
])("behind a trusted proxy, X-Forwarded-For %s counts for %s", ([forwardedFor, network]) => {
  expect(setUp().clientIpOf("10.0.0.1", forwardedFor)?.network).toBe(network);
});

test("X-Forwarded-For from an untrusted peer is ignored, and a private peer triggers a hint in the log", () => {
  const { clientIpOf, warnings } = setUp();
  expect(clientIpOf("8.8.8.8", "192.0.2.1")?.network).toBe("8.8.8.8");
  expect(clientIpOf("192.168.0.2", "192.0.2.1")?.network).toBe("192.168.0.2");
  expect(warnings).toEqual([expect.stringContaining("--trust-proxy 192.168.0.2")]);
});

test("a blocked address is rejected, even behind a proxy", () => {
  const { clientIpOf } = setUp();
  expect([clientIpOf(blocked), clientIpOf("10.0.0.1", blocked)]).toEqual([undefined, undefined]);
});
