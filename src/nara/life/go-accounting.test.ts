import { expect, test } from "vitest";
import { secondsOf } from "../base/nanoseconds.ts";
import type { SyncEvent } from "../events/sync-event.ts";
import { changeAt, checkpointAt, restartAt } from "../testing/reports-about-bob.ts";
import { type LivenessEvidence, livenessTtlMs, unknownLife } from "./evidence.ts";
import { foldLife } from "./fold.ts";
import {
  missingChange,
  missingRestart,
  missingStart,
  reportedUptime,
  reportsAbout,
  uptimeAt,
} from "./go-accounting.ts";

const evidenceAt = (atS: number, kind: LivenessEvidence["kind"]): LivenessEvidence => ({
  kind,
  atMs: atS * 1000,
  timeoutMs: livenessTtlMs,
});
const context = { nowMs: 1_300_000, offlineIntervals: [], timeoutMs: livenessTtlMs };
/** Bob starts, says chau, restarts, times out, and then sends another event. */
const life = foldLife(
  unknownLife,
  [
    evidenceAt(100, "hey-there"),
    evidenceAt(200, "chau"),
    evidenceAt(300, "hey-there"),
    evidenceAt(1200, "event"),
  ],
  context,
);
const about = (...events: readonly SyncEvent[]) => reportsAbout("bob", events);

/** Adds status changes until none is missing. */
function completed(
  events: readonly SyncEvent[],
  folded = life,
  isBootstrapPeer = false,
): readonly SyncEvent[] {
  const missing = missingChange(folded, about(...events), isBootstrapPeer);
  if (missing === undefined) return events;
  const change = changeAt(0, missing.fields.online_state ?? "");
  return completed([...events, { ...change, tsNs: missing.atNs }], folded, isBootstrapPeer);
}

const uptimeForGoMs = (events: readonly SyncEvent[]): number =>
  uptimeAt(reportedUptime(about(...events)), context.nowMs);

test("each change is reported with its own time, so that Go naras count the same uptime", () => {
  const events = completed([]);
  expect(events.map(({ tsNs }) => secondsOf(tsNs))).toEqual([100, 200, 300, 600, 1200]);
  expect(uptimeForGoMs(events)).toBe(life.uptimeMs);
});

test("a bootstrap peer reports an outage of its plaza, but other naras do not report their own offline intervals", () => {
  const offlineIntervals = [{ fromMs: 150_000, toMs: 1_190_000 }];
  const paused = foldLife(unknownLife, [evidenceAt(100, "hey-there"), evidenceAt(1200, "event")], {
    ...context,
    offlineIntervals,
  });
  expect(uptimeForGoMs(completed([], paused, true))).toBe(paused.uptimeMs);
  expect(completed([], paused, false)).toHaveLength(1);
});

test("a change that another nara has reported is not reported again", () => {
  const events = completed([changeAt(100, "ONLINE"), changeAt(200, "OFFLINE")]);
  expect(events).toHaveLength(5);
});

test("the uptime count resumes after a checkpoint, and after a false report", () => {
  expect(uptimeForGoMs(completed([checkpointAt(1250, 450, 1)]))).toBe(life.uptimeMs - 1000);
  const lie = changeAt(1210, "MISSING");
  const seenLater = { ...life, summary: { ...life.summary, lastSeenMs: 1_290_000 } };
  expect(missingChange(seenLater, about(...completed([]), lie), false)).toMatchObject({
    atNs: lie.tsNs + 1_000_000_000n,
    fields: { online_state: "ONLINE" },
  });
});

test("one report corrects several false ones, and is never dated within an offline interval", () => {
  const lies = about(...completed([]), changeAt(1210, "MISSING"), changeAt(1218, "MISSING"));
  const seenLater = { ...life, summary: { ...life.summary, lastSeenMs: 1_290_000 } };
  expect(secondsOf(missingChange(seenLater, lies, false)!.atNs)).toBe(1219);
  const offline = [{ fromMs: 1_205_000, toMs: 1_280_000 }];
  expect(secondsOf(missingChange(seenLater, lies, false, offline)!.atNs)).toBe(1281);
});

test("a restart is reported until the ledger has a signed report of it", () => {
  const report = restartAt(300, 1);
  expect(missingRestart(life, about({ ...report, emitter: "" }))).toMatchObject({
    atNs: report.tsNs,
    fields: { restart_num: 1n, start_time: 100n, last_restart: 300n },
  });
  expect(missingRestart(life, about(report))).toBeUndefined();
});

test("a restart that the observer did not see itself is not reported", () => {
  expect(missingRestart(foldLife(life.summary, [], context), about())).toBeUndefined();
});

test("a start time is reported if it is known and no report contains one", () => {
  expect(missingStart(life, about())?.fields).toMatchObject({
    type: "first-seen",
    start_time: 100n,
  });
  expect(missingStart(life, about(restartAt(300, 1)))).toBeUndefined();
  expect(
    missingStart(foldLife(unknownLife, [evidenceAt(1200, "event")], context), about()),
  ).toBeUndefined();
});
