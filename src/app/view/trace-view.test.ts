import { expect, test } from "vitest";
import type { DropReason } from "../../nara/base/drops.ts";
import { encodeSyncEvent, newSyncEvent, type SyncEvent } from "../../nara/events/sync-event.ts";
import { createTrace } from "../../nara/runtime/trace.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { type TraceBatch, traceLimits, watchTrace } from "./trace-view.ts";

const teaseOf = (reason: string) =>
  newSyncEvent("social", 1n, { type: "tease", actor: "ben", target: "ana", reason });
const tease = teaseOf("comeback");

function startWatching() {
  const clock = createVirtualClock();
  const trace = createTrace(clock, console);
  const personality = { chill: 90, agreeableness: 50, sociability: 50 };
  const batches: TraceBatch[] = [];
  const nara = { name: "ana", personality, trace: trace.listen };
  return {
    trace,
    cancel: watchTrace(nara, clock, (batch) => batches.push(batch)),
    drop(reason: DropReason, count = 1, event: SyncEvent = tease) {
      for (let index = 0; index < count; index++)
        trace.record?.({ type: "dropped", reason, event, origin: { path: "plaza" } });
    },
    async nextBatch() {
      await clock.advance(traceLimits.intervalMs);
      return batches.shift();
    },
  };
}

test("floods do not displace a rare entry", async () => {
  const { drop, nextBatch } = startWatching();
  for (const reason of ["duplicate", "filtered", "outdated", "stale", "ledger_full"] as const)
    drop(reason, 16_000);
  drop("invalid_signature");
  const { entries, omitted } = (await nextBatch())!;
  expect(entries).toHaveLength(traceLimits.entries);
  expect(omitted).toBe(80_001 - entries.length);
  expect(entries[0]).toMatchObject({ reason: "duplicate", event: { source: undefined } });
  expect(entries.at(-1)).toMatchObject({
    reason: "invalid_signature",
    event: { isHearsay: true, source: encodeSyncEvent(tease) },
  });
  expect(await nextBatch()).toBeUndefined();
});

test("long events do not make a batch exceed its size", async () => {
  const { drop, nextBatch } = startWatching();
  drop("invalid_signature", 50, teaseOf("x".repeat(7000)));
  drop("filtered", 1, teaseOf("random"));
  const { entries } = (await nextBatch())!;
  expect(entries.map((entry) => JSON.stringify(entry)).join("").length).toBeLessThanOrEqual(
    traceLimits.characters,
  );
  expect(entries.at(-1)).toMatchObject({ reason: "filtered", event: { objection: "chill" } });
});

test("after cancelling, nothing is recorded or delivered", async () => {
  const { trace, drop, nextBatch, cancel } = startWatching();
  drop("duplicate");
  cancel();
  expect(trace.record).toBeUndefined();
  expect(await nextBatch()).toBeUndefined();
});

test("a dropped event with a sentence in place of a name is not quoted", async () => {
  const { drop, nextBatch } = startWatching();
  drop("filtered", 1, newSyncEvent("social", 1n, { ...tease.payload, actor: "see evil.example" }));
  const batch = await nextBatch();
  expect(batch?.entries).toMatchObject([{ reason: "filtered", message: { kind: "social" } }]);
  expect(JSON.stringify(batch)).not.toContain("evil");
});
