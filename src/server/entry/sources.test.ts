import { IncomingMessage } from "node:http";
import { Socket } from "node:net";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { createVirtualClock } from "../../nara/testing/virtual-clock.ts";
import { limits } from "../base/limits.ts";
import { createMetrics } from "../base/metrics.ts";
import { ipRangesOf } from "../base/network-address.ts";
import { createSources } from "./sources.ts";
import { createTestSource, emptyBlocklist } from "./testing.ts";

const rate = { perSecond: 10, burst: 100 };

test("a source may keep as many connections as its limit says", () => {
  const { source, exceeded } = createTestSource({ connections: 1 });
  source.sockets.add(new Socket());
  expect(source.mayStay()).toBe(true);
  source.sockets.add(new Socket());
  expect([source.mayStay(), exceeded]).toEqual([false, ["connections"]]);
});

test.for([
  ["requests", "mayRequest", { requests: rate }],
  ["publishing", "mayPublish", { publishedBytes: rate }],
] as const)("the limit for %s allows a burst, and then a steady rate", ([name, may, own]) => {
  const { source, time, exceeded } = createTestSource(own);
  expect([source[may](100), source[may](1)]).toEqual([true, false]);
  time.ms += 1000;
  expect([source[may](10), source[may](1)]).toEqual([true, false]);
  expect(exceeded).toEqual([name, name]);
});

test("a source whose bytes take too long loses its connections, and stays away for a while", () => {
  const { source, time } = createTestSource({ readingMs: rate });
  const socket = new Socket();
  source.sockets.add(socket);
  source.countReading(100);
  expect([socket.destroyed, source.isCutOff()]).toEqual([false, false]);
  source.countReading(1);
  time.ms += 9999;
  expect([socket.destroyed, source.isCutOff()]).toEqual([true, true]);
  time.ms += 1;
  expect(source.isCutOff()).toBe(false);
});

test("the connections of a source share its memory, and get it back when one lets go", () => {
  const all = { bytes: 0 };
  const { source } = createTestSource({ memoryBytes: 100 }, all);
  const [one, other] = [source.hold(), source.hold()];
  expect([one(60), other(40), other(41), source.hasSpareMemory()]).toEqual([
    true,
    true,
    false,
    false,
  ]);
  expect([one(0), other(45), source.hasSpareMemory()]).toEqual([true, true, true]);
  expect(all.bytes).toBe(45);
});

test("while the memory of the server is full, each source still gets one megabyte", () => {
  const hold = createTestSource({}, { bytes: limits.server.memoryBytes }).source.hold();
  expect([hold(2 ** 20), hold(2 ** 20 + 1)]).toEqual([true, false]);
});

test("all sources together never keep more than the hard limit", () => {
  const all = { bytes: 0 };
  for (let count = 0; count < limits.server.connections; count++) {
    const hold = createTestSource({}, all).source.hold();
    if (!hold(limits.server.leastMemoryBytes)) hold(0);
  }
  expect(all.bytes).toBe(limits.server.maxMemoryBytes);
});

test("a source gets its share of each kind of place, at least 16, and a freed place at once", () => {
  const { source } = createTestSource({ share: 0.5 });
  const takeAll = (kind: string, total: number) =>
    Array.from({ length: total }, () => source.takePlace(kind, total) ?? []).flat();
  const taken = takeAll("addresses", 100);
  expect(taken).toHaveLength(50);
  expect(takeAll("villages", 20)).toHaveLength(16);
  for (const giveBack of taken.slice(0, 3)) giveBack();
  expect(takeAll("addresses", 100)).toHaveLength(3);
});

test("the work of a busy source runs in order over several turns, and others do not wait for it", async () => {
  const [busy, quiet] = [createTestSource().source, createTestSource().source];
  const numbers = Array.from({ length: 20 }, (_, index) => index);
  const done: (number | string)[] = [];
  for (const number of numbers) busy.inTurn(() => done.push(number));
  quiet.inTurn(() => done.push("quiet"));
  expect(done).toEqual([]);
  await new Promise<void>(busy.inTurn);
  expect(done).toEqual([...numbers.slice(0, 16), "quiet", ...numbers.slice(16)]);
});

test("slow work ends the turn of its source", async () => {
  const { source, time } = createTestSource();
  const slowWork = (): void => {
    time.ms += 10;
  };
  source.inTurn(slowWork);
  source.inTurn(slowWork);
  await nextTurn();
  expect(time.ms).toBe(10);
  await nextTurn();
  expect(time.ms).toBe(20);
});

const blocked = "203.0.113.66";

function openSources() {
  const warnings: string[] = [];
  const sources = createSources({
    clock: createVirtualClock(),
    warn: (_service, text) => warnings.push(text),
    metrics: createMetrics(),
    trustedProxies: ipRangesOf("10.0.0.0/8"),
    blocklist: { ...emptyBlocklist, hasAddress: (one) => one === blocked },
  });
  const sourceOf = (peer: string, forwardedFor?: string) => {
    const request = new IncomingMessage(new Socket());
    vi.spyOn(request.socket, "remoteAddress", "get").mockReturnValue(peer);
    request.headers["x-forwarded-for"] = forwardedFor;
    return sources.admit(request.socket, { mayBeProxy: true }) && sources.ofRequest(request);
  };
  return { sources, sourceOf, warnings };
}

test("an IPv6 /56 is one source, and so is an IPv4 address in any spelling", () => {
  const { sourceOf } = openSources();
  const home = sourceOf("2001:db8:0:100::1");
  expect(home?.network).toBe("2001:db8:0:100::/56");
  expect(sourceOf("2001:db8:0:1ff::2")).toBe(home);
  expect(sourceOf("2001:db8:0:200::1")?.code).not.toBe(home?.code);
  expect(sourceOf("::ffff:192.0.2.1")).toBe(sourceOf("192.0.2.1"));
});

test.for([
  ["192.0.2.1", "192.0.2.1"],
  ["198.51.100.9, 192.0.2.1, 10.0.0.2", "192.0.2.1"],
  ["192.0.2.1:4711", "192.0.2.1"],
  ["[2001:db8::1]:4711", "2001:db8::/56"],
  ["198.51.100.9, unknown", "10.0.0.1"],
  [undefined, "10.0.0.1"],
])("behind a trusted proxy, X-Forwarded-For %s counts for %s", ([forwardedFor, network]) => {
  expect(openSources().sourceOf("10.0.0.1", forwardedFor)?.network).toBe(network);
});

test("other proxies are not believed, and the operator learns the option for a local one", () => {
  const { sourceOf, warnings } = openSources();
  expect(sourceOf("8.8.8.8", "192.0.2.1")?.network).toBe("8.8.8.8");
  expect(sourceOf("192.168.0.2", "192.0.2.1")?.network).toBe("192.168.0.2");
  expect(warnings).toEqual([expect.stringContaining("--trust-proxy 192.168.0.2")]);
});

test("reading asks the system for the processor time only when a source is near its limit", () => {
  const { sources } = openSources();
  const source = sources.at("192.0.2.1");
  const socket = new Socket();
  sources.measureReading(socket, source);
  let nowMs = performance.now();
  const now = vi.spyOn(performance, "now").mockImplementation(() => ++nowMs);
  const cpuUsage = vi.spyOn(process, "cpuUsage");
  onTestFinished(() => {
    for (const spy of [now, cpuUsage]) spy.mockRestore();
  });
  socket.emit("data", Buffer.alloc(1));
  expect(cpuUsage).not.toHaveBeenCalled();
  source.countReading(limits.source.readingMs.burst / 2);
  socket.emit("data", Buffer.alloc(1));
  expect(cpuUsage).toHaveBeenCalled();
});

test("a blocked address is refused, also behind a proxy", () => {
  const { sourceOf } = openSources();
  expect([sourceOf(blocked), sourceOf("10.0.0.1", blocked)]).toEqual([undefined, undefined]);
});
