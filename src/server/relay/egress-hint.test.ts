import { expect, test } from "vitest";
import type { LogLine } from "../../nara/base/ports.ts";
import { warningsTo } from "../testing.ts";
import type { Addressing } from "./addressing.ts";
import { parseAuthority } from "./authority.ts";
import { createEgressHint } from "./egress-hint.ts";
import { createEgressRules } from "./egress-rules.ts";
import { egressLimits } from "./limits.ts";
import { createAnnouncedNarasWith } from "./testing.ts";

const ports: Addressing = { mode: "ports", range: { first: 7500, last: 7999 } };

/** The warnings about these targets. */
function warningsAbout(targets: readonly string[], addressing = ports): readonly string[] {
  const lines: LogLine[] = [];
  const hint = createEgressHint(warningsTo(lines), addressing);
  for (const text of targets) {
    const target = parseAuthority(text);
    if (target === undefined) throw new Error(text);
    hint(target);
  }
  return lines.map(({ text }) => text);
}

test("the first refused call to this machine or a private network explains --allow-egress", () => {
  expect(warningsAbout(["127.0.0.1:9001", "127.0.0.1:9002", "10.0.0.7:7433"])).toEqual([
    "the nara at 127.0.0.1:9001 cannot be called, because its address is on this machine. " +
      "To allow it, use --allow-egress 127.0.0.0/8",
  ]);
  expect(warningsAbout(["192.168.1.7:7433"])).toEqual([
    "the nara at 192.168.1.7:7433 cannot be called, because its address is in a private network. " +
      "To allow it, use --allow-egress 192.168.1.7:7433",
  ]);
});

test("there is no hint for other addresses, or for naras of this server that have left", () => {
  expect(warningsAbout(["169.254.169.254:80", "127.0.0.1:7512"])).toEqual([]);
  const prefix: Addressing = {
    mode: "prefix",
    prefix: { first: 0x7f010000, count: 65_536 },
    port: 7433,
  };
  expect(warningsAbout(["127.1.0.7:7433"], prefix)).toEqual([]);
  expect(warningsAbout(["127.2.0.7:7433"], prefix)).toHaveLength(1);
});

test("the hint is also given for a nara that sent its hey_there before this server started", () => {
  const lines: LogLine[] = [];
  const rules = createEgressRules({
    nowMs: () => 0,
    limits: egressLimits,
    allowed: { authorities: [], ranges: [] },
    announced: createAnnouncedNarasWith(),
    openInternet: async () => () => false,
    resolve: async () => [],
    hint: createEgressHint(warningsTo(lines), ports),
  });
  const ping = { method: "GET", target: "/ping", authority: "127.0.0.1:9001", fields: [] };
  expect(rules.targetOf(ping).ok).toBe(false);
  expect(lines.map(({ text }) => text).join()).toContain("--allow-egress 127.0.0.0/8");
});
