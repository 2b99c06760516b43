import { IncomingMessage } from "node:http";
import { Socket } from "node:net";
import { expect, test, vi } from "vitest";
import { createVirtualClock } from "../../nara/testing/virtual-clock.ts";
import { ipRangesOf } from "../base/ip-ranges.ts";
import { createMetrics } from "../base/metrics.ts";
import { createSources } from "./sources.ts";
import { emptyBlocklist } from "./testing.ts";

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
  return { sourceOf, warnings };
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

test("a blocked address is refused, also behind a proxy", () => {
  const { sourceOf } = openSources();
  expect([sourceOf(blocked), sourceOf("10.0.0.1", blocked)]).toEqual([undefined, undefined]);
});
