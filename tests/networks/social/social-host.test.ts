/**
 * Tests the host metrics that a nara publishes, and its quiet hours
 * (docs/reference/protocol/presence-and-life.md §4).
 */
import { expect, test } from "vitest";
import { createAppNara } from "../../../src/app/app-nara.ts";
import { hpke } from "../../../src/app/base/hpke.ts";
import { type HostInfo, noBadges } from "../../../src/nara/identity/host.ts";
import { createIdentity } from "../../../src/nara/identity/identity.ts";
import { defaultPreferences } from "../../../src/nara/identity/preferences.ts";
import { bindSoul } from "../../../src/nara/identity/soul.ts";
import { type AppNetwork, createAppNetwork } from "../../support/app-network.ts";
import { onlineStates } from "../../support/network.ts";

function joinWithHost({ clock, createPorts }: AppNetwork, name: string, host?: HostInfo) {
  const nara = createAppNara({
    hpke,
    identity: createIdentity(bindSoul(new Uint8Array(32).fill(3), name), name),
    ...(host !== undefined && { host }),
    ports: createPorts(name),
  });
  clock.beforeNext(() => nara.runtime.settled());
  nara.start();
  return nara;
}

const statusesOf = ({ published }: AppNetwork, name: string) =>
  published(`nara/newspaper/${name}`).map(({ Status }) => Status as Record<string, unknown>);

test("an unknown host is published as zeros without a badge, except the nara's uptime", async () => {
  const network = createAppNetwork();
  joinWithHost(network, "ana");
  await network.clock.pass({ minutes: 5 });
  const status = statusesOf(network, "ana").at(-1);
  expect(status?.HostStats).toMatchObject({
    LoadAvg: 0,
    MemAllocMB: 0,
    MemSysMB: 0,
    MemHeapMB: 0,
    MemStackMB: 0,
    NumGoroutines: 0,
    NumGC: 0,
    ProcCPUPercent: 0,
  });
  const stats = status?.HostStats as { readonly Uptime: number } | undefined;
  expect(stats?.Uptime).toBeGreaterThan(100);
  expect(status?.Flair).not.toMatch(/🆒|📈|🪟|📱/u);
});

test("a nara on a busy machine is less chatty, and its badge shows why", async () => {
  const network = createAppNetwork();
  let load = 0.05;
  const host: HostInfo = {
    load: () => load,
    metrics: () => ({ memAllocMb: 12.7, procCpuPercent: 3.25 }),
    badges: { ...noBadges, browser: true },
    minuteOfDay: () => undefined,
  };
  const ana = joinWithHost(network, "ana", host);
  await network.clock.pass({ minutes: 10 });
  const idle = ana.view().me;
  expect(idle.flair).toContain("🪟");
  expect(idle.flair).toContain("🆒");
  load = 0.957;
  await network.clock.pass({ minutes: 10 });
  const busy = ana.view().me;
  expect(busy.flair).toContain("📈");
  expect(busy.chattiness - busy.buzz).toBe(0);
  expect(idle.chattiness - idle.buzz).toBe(19);
  expect(statusesOf(network, "ana").at(-1)?.HostStats).toMatchObject({
    LoadAvg: 0.95,
    MemAllocMB: 12,
    ProcCPUPercent: 3.25,
  });
});

test("during quiet hours, a nara publishes only heartbeats and rare newspapers, and is not missing", async () => {
  const network = createAppNetwork();
  const { clock, join, broker } = network;
  const bob = join("bob");
  let minute = 12 * 60;
  const host: HostInfo = {
    load: () => undefined,
    metrics: () => ({}),
    badges: noBadges,
    minuteOfDay: () => minute,
  };
  const ana = joinWithHost(network, "ana", host);
  await clock.pass({ minutes: 10 });
  const { lastStartAtMs } = ana.view().me;
  await ana.setPreferences({
    ...defaultPreferences,
    quietHours: { fromMinute: 22 * 60, toMinute: 7 * 60 },
  });
  expect(ana.view().me.flair).not.toContain("🌙");
  minute = 23 * 60;
  await clock.pass({ minutes: 10 });
  const before = broker.traffic.length;
  const { trend } = ana.view().me;
  await clock.pass({ hours: 3 });
  const published = broker.traffic.slice(before).filter(({ from }) => from === "ana");
  // Allow one newspaper every five minutes, and one heartbeat about every two minutes.
  expect(published.length).toBeLessThanOrEqual(3 * (12 + 32));
  expect(ana.view().me).toMatchObject({ chattiness: 0, trend, lastStartAtMs });
  expect(ana.view().me.flair).toContain("🌙");
  expect(onlineStates(bob).ana).toBe("ONLINE");
  minute = 8 * 60;
  await clock.pass({ seconds: 5 });
  expect(ana.view().me.flair).not.toContain("🌙");
});
