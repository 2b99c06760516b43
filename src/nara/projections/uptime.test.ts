import { expect, test } from "vitest";
import { newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { createUptimes } from "./uptime.ts";

const second = 1_000_000_000n;
const change = (atS: bigint, online_state: string, offsetNs = 0n) =>
  newSyncEvent("observation", atS * second + offsetNs, {
    observer: "bob",
    subject: "alice",
    type: "status-change",
    importance: 2n,
    online_state,
  });
const backfill = (atS: bigint, start_time: bigint) =>
  newSyncEvent("observation", atS * second, {
    observer: "bob",
    subject: "alice",
    type: "restart",
    importance: 3n,
    is_backfill: true,
    start_time,
  });
const checkpoint = (as_of_time: bigint, total_uptime: bigint) => {
  const zero = newSyncEvent("checkpoint", 1n, {}).payload;
  return newSyncEvent("checkpoint", as_of_time * second, {
    subject: "alice",
    as_of_time,
    observation: { ...zero.observation, total_uptime },
  });
};
const after = (...events: readonly SyncEvent[]) => {
  const uptimes = createUptimes();
  for (const event of events) uptimes.add(event);
  return uptimes;
};

test("uptime counts from ONLINE to the next other state, or until now", () => {
  const history = [change(100n, "ONLINE"), change(130n, "MISSING"), change(150n, "ONLINE")];
  expect(after(...history).uptimeOf("alice", 160)).toBe(40);
  expect(after(...history.toReversed()).uptimeOf("alice", 160)).toBe(40);
  expect(after().uptimeOf("alice", 160)).toBe(0);
});

test("changes within one second count in the order of their nanoseconds, not of their arrival", () => {
  const [up, down] = [change(100n, "ONLINE", 1n), change(100n, "OFFLINE", 2n)];
  expect(after(down, up).uptimeOf("alice", 160)).toBe(0);
  expect(after(up, down).uptimeOf("alice", 160)).toBe(0);
});

test("a checkpoint replaces everything before it", () => {
  const history = [change(100n, "ONLINE"), checkpoint(200n, 1000n), change(250n, "ONLINE")];
  const uptimes = after(...history);
  expect(uptimes.uptimeOf("alice", 260)).toBe(1010);
  uptimes.remove(checkpoint(200n, 1000n));
  expect(uptimes.uptimeOf("alice", 260)).toBe(160);
});

test("uptime begins at the start time of a backfill, unless that is later than the backfill itself", () => {
  expect(after(backfill(500n, 100n)).uptimeOf("alice", 600)).toBe(500);
  expect(after(backfill(500n, 561n)).uptimeOf("alice", 600)).toBe(0);
});

test("repeated states, and changes before a checkpoint, are superseded", () => {
  const history = [
    checkpoint(200n, 1000n),
    change(100n, "ONLINE"),
    change(250n, "ONLINE"),
    change(251n, "ONLINE"),
  ];
  const reasons = after(...history).why("alice");
  expect(reasons.map(({ id, status }) => [id, status])).toEqual([
    [history[3]?.id, "superseded"],
    [history[2]?.id, "kept"],
    [history[1]?.id, "superseded"],
    [history[0]?.id, "kept"],
  ]);
});

test("only reports of naras with standing count", () => {
  const trusted = { has: (name: string) => name === "carol", version: () => 1 };
  const uptimes = createUptimes(trusted);
  uptimes.add({ ...change(100n, "ONLINE"), emitter: "bob" });
  uptimes.add({ ...change(150n, "OFFLINE"), emitter: "bob" });
  uptimes.add({ ...backfill(160n, 50n), emitter: "bob" });
  expect(uptimes.uptimeOf("alice", 200)).toBe(0);
  uptimes.add({ ...change(120n, "ONLINE"), emitter: "carol" });
  expect(uptimes.uptimeOf("alice", 200)).toBe(80);
  expect(uptimes.isUp("alice")).toBe(true);
  uptimes.add({ ...change(180n, "OFFLINE"), emitter: "bob" });
  expect(uptimes.uptimeOf("alice", 200)).toBe(80);
  uptimes.add({ ...change(190n, "OFFLINE"), emitter: "carol" });
  expect(uptimes.uptimeOf("alice", 200)).toBe(70);
});

test("an ONLINE that is dated ahead adds nothing until its time", () => {
  expect(after(change(105n, "ONLINE")).uptimeOf("alice", 100)).toBe(0);
});

test("compacted changes still count, and only once if they arrive again", () => {
  const [up, down] = [change(100n, "ONLINE"), change(130n, "OFFLINE")];
  const uptimes = after(up, down);
  uptimes.remove(up, "compaction");
  uptimes.remove(down, "compaction");
  expect(uptimes.lastChangeNs("alice")).toBe(down.tsNs);
  for (const event of [up, down, change(130n, "ONLINE", 1n)]) uptimes.add(event);
  expect(uptimes.uptimeOf("alice", 140)).toBe(40);
});

test("a new checkpoint replaces compacted changes", () => {
  const [up, down] = [change(100n, "ONLINE"), change(130n, "OFFLINE")];
  const proven = after(up, down);
  proven.remove(up, "compaction");
  proven.add(checkpoint(200n, 1000n));
  expect(proven.uptimeOf("alice", 260)).toBe(1000);
});

test("the uptime in a checkpoint still counts if a full ledger forgets the checkpoint", () => {
  const proof = checkpoint(200n, 1000n);
  const uptimes = after(change(100n, "ONLINE"), proof, change(300n, "ONLINE"));
  uptimes.remove(proof, "capacity");
  expect(uptimes.checkpointOf("alice")).toBeUndefined();
  expect(uptimes.uptimeOf("alice", 330)).toBe(1030);
});

const summary = { untilNs: 300n * second, uptimeS: 70, isUp: true };

test("a summary replaces older changes and checkpoints, and later changes are added to it", () => {
  const uptimes = after(checkpoint(50n, 5n), change(100n, "ONLINE"), change(320n, "OFFLINE"));
  uptimes.adoptSummary("alice", summary);
  expect(uptimes.summaryOf("alice")).toEqual({ untilNs: 320n * second, uptimeS: 90, isUp: false });
});

test("a later checkpoint replaces a summary", () => {
  const uptimes = after(checkpoint(400n, 200n));
  uptimes.adoptSummary("alice", summary);
  expect(uptimes.uptimeOf("alice", 400)).toBe(200);
});

test("a summary about a nara that the ledger does not remember is not kept", () => {
  const uptimes = createUptimes(undefined, () => false);
  uptimes.adoptSummary("alice", summary);
  expect(uptimes.names()).toEqual([]);
});

test("an old checkpoint that arrives late does not erase dropped changes after a summary", () => {
  const left = change(320n, "OFFLINE");
  const uptimes = after(left, change(900n, "ONLINE"));
  uptimes.adoptSummary("alice", summary);
  uptimes.remove(left, "compaction");
  uptimes.add(checkpoint(50n, 5n));
  expect(uptimes.uptimeOf("alice", 910)).toBe(100);
});
