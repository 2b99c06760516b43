import { expect, test } from "vitest";
import { utf8 } from "../../codec/utf8.ts";
import type { Payloads } from "../../events/event-kinds.ts";
import { newSyncEvent, type SyncEvent } from "../../events/sync-event.ts";
import { createLedger } from "../../ledger/ledger.ts";
import { createProjections } from "../../projections/projections.ts";
import { addEvent } from "../../testing/add-event.ts";
import { agrees, figuresOf, median } from "./figures.ts";

const nowS = 1_800_000_000n;
const second = 1_000_000_000n;
const dayS = 86_400n;

/** @param trusted names of the observers with standing; by default all have it */
function memory(...trusted: readonly string[]) {
  const standing = { has: (name: string) => trusted.length === 0 || trusted.includes(name) };
  const ledger = createLedger({ capacity: 1000 });
  const giver = { soulText: "", personality: { agreeableness: 50, sociability: 50, chill: 50 } };
  const projections = createProjections(ledger, giver, { nowNs: () => nowS * second });
  const add = (event: SyncEvent, tier: "proven" | "vouched" = "proven"): void => {
    const options = tier === "proven" ? { tier } : { tier, voucher: "mallory" };
    expect(addEvent(ledger, event, options).ok).toBe(true);
  };
  return {
    saw(by: string, seen: Partial<Payloads["observation"]>, agoS = 100n): void {
      const payload = { observer: by, subject: "alice", importance: 3n, ...seen };
      const event = newSyncEvent("observation", (nowS - agoS) * second, payload) as SyncEvent;
      add({ ...event, emitter: by, sig: btoa(String.fromCharCode(...utf8(by))) });
    },
    agreed(figures: readonly [bigint, bigint, bigint], agoS: bigint, tier?: "vouched"): void {
      const [restarts, total_uptime, start_time] = figures;
      const { payload } = newSyncEvent("checkpoint", 0n, {});
      const observation = { ...payload.observation, restarts, total_uptime, start_time };
      const told = { ...payload, subject: "alice", observation, as_of_time: nowS - agoS };
      add(newSyncEvent("checkpoint", (nowS - agoS) * second, told), tier);
    },
    figures: () => figuresOf({ ledger, projections, standing }, "alice", nowS),
  };
}

test("without any events, nothing is known", () => {
  expect(memory().figures()).toEqual({ restarts: 0n, totalUptimeS: 0n, startTimeS: 0n });
});

test("without a checkpoint, the median counts, with one value for each observer", () => {
  const { saw, figures } = memory();
  saw("bob", { type: "restart", start_time: 1_700_000_000n, restart_num: 7n });
  saw("carol", { type: "restart", start_time: 1_700_000_010n, restart_num: 8n });
  for (let at = 1n; at < 20n; at++) {
    saw("mallory", { type: "restart", start_time: 5n * at, restart_num: 900n + at }, at);
  }
  expect(figures()).toMatchObject({ restarts: 8n, startTimeS: 1_700_000_000n });
});

test("only observers with standing change the figures", () => {
  const { saw, figures } = memory("bob");
  saw("bob", { type: "restart", start_time: 1_700_000_000n, restart_num: 7n });
  for (let at = 1n; at < 20n; at++) {
    saw(`sybil-${at}`, { type: "restart", start_time: 5n * at, restart_num: 900n });
  }
  expect(figures()).toMatchObject({ restarts: 7n, startTimeS: 1_700_000_000n });
});

test("the start time comes from the checkpoint, and later restarts are added", () => {
  const { saw, agreed, figures } = memory();
  agreed([40n, 5000n, 1_700_000_000n], dayS);
  saw("mallory", { type: "first-seen", start_time: 5n });
  expect(figures()).toEqual({ restarts: 40n, totalUptimeS: 5000n, startTimeS: 1_700_000_000n });
  saw("bob", { type: "restart", start_time: nowS - 500n, restart_num: 41n });
  saw("carol", { type: "restart", start_time: nowS - 500n, restart_num: 41n }, 99n);
  saw("carol", { type: "restart", start_time: nowS - 300n, restart_num: 42n });
  expect(figures().restarts).toBe(42n);
});

test("restarts that are reported with the time of the birth count, as far as voters tolerate", () => {
  const { saw, agreed, figures } = memory();
  agreed([40n, 5000n, 1_700_000_000n], dayS);
  const report = (restart_num: bigint, agoS: bigint): void => {
    saw("bob", { type: "restart", start_time: 1_700_000_000n, restart_num }, agoS);
    saw("carol", { type: "restart", start_time: 1_700_000_000n, restart_num }, agoS - 1n);
  };
  report(42n, 100n);
  expect(figures().restarts).toBe(42n);
  report(60n, 50n);
  expect(figures().restarts).toBe(45n);
});

test("restarts that only one observer reports are limited to the tolerance", () => {
  const { saw, agreed, figures } = memory();
  agreed([40n, 5000n, 1_700_000_000n], dayS);
  for (let at = 1n; at < 19n; at++) {
    saw("mallory", { type: "restart", start_time: nowS - 1000n + at, restart_num: 40n + at }, at);
  }
  expect(figures().restarts).toBe(45n);
});

test("the uptime is never longer than the time since the start", () => {
  const { saw, agreed, figures } = memory();
  agreed([40n, 5000n, 1_700_000_000n], 1000n);
  saw("mallory", { type: "status-change", importance: 2n, online_state: "ONLINE" }, 900n);
  expect(figures().totalUptimeS).toBe(5900n);
  const young = memory();
  young.saw("bob", { type: "first-seen", start_time: nowS - 100n });
  young.saw("mallory", { type: "status-change", importance: 2n, online_state: "ONLINE" }, 90_000n);
  expect(young.figures().totalUptimeS).toBe(100n);
});

test("an unproven checkpoint is ignored", () => {
  const { agreed, figures } = memory();
  agreed([40n, 5000n, 1_700_000_000n], dayS);
  agreed([900n, 9_000_000n, 5n], 10n, "vouched");
  expect(figures()).toEqual({ restarts: 40n, totalUptimeS: 5000n, startTimeS: 1_700_000_000n });
});

test("figures agree within the tolerance, the limit included", () => {
  const mine = { restarts: 10n, totalUptimeS: 1000n, startTimeS: 5000n };
  expect(agrees({ restarts: 15n, totalUptimeS: 940n, startTimeS: 5060n }, mine)).toBe(true);
  expect(agrees({ ...mine, restarts: 16n }, mine)).toBe(false);
  expect(agrees({ ...mine, totalUptimeS: 1061n }, mine)).toBe(false);
  expect(agrees({ ...mine, startTimeS: 4939n }, mine)).toBe(false);
});

test("the median of an even number is the lower of the two in the middle", () => {
  expect(median([])).toBe(0n);
  expect(median([4n, 1n])).toBe(1n);
  expect(median([9n, 1n, 4n])).toBe(4n);
});
